"""The table of pages, and the static build."""
