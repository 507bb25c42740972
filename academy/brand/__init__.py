"""The name and logo that a school gives to its site."""
