"""Installing a newer record without a newer program: fetch, check, compare, switch."""
