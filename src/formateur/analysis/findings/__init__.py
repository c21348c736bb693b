"""What is so on a day: each kind of finding, beside the function that finds it."""
