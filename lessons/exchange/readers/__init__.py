"""One reader for each format. Each yields the entries of a file in their order."""
