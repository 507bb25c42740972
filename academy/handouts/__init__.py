"""Prints a page or a lesson like a textbook, as one class may see it."""
