"""The version of the package, which `python -m academy.operations.release` raises."""

VERSION = "0.7.1"
