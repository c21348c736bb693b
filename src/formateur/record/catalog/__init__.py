"""Where the record is: the release in use, its files and countries, and the cache."""
