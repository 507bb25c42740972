"""The experiments of the home page and the first lesson."""
