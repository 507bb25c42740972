"""The file `settings.env` in the data directory.

The command line copies its values into the environment once, before `up` or a command on that site
runs. Django's settings read only the environment, so no test, temporary site or worker opens the
file, and a running site is safe from a half-finished edit.
"""
