"""The version of the package, which `python -m academy.operations.release` raises."""

VERSION = "0.10.0"


def parse_version(text: str) -> tuple[int, ...]:
    return tuple(map(int, text.split(".")))
