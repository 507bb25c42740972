"""Prepares a release: archives the simulation code for good and raises the package's version."""

import argparse
import re
import sys
from pathlib import Path

from academy import version
from academy.runtime.paths import INSTALLED
from academy.version import parse_version
from labs import catalog
from labs.releases import freezing

VERSION_FILE = Path(version.__file__)


def main(argv: list[str]) -> int:
    parser = argparse.ArgumentParser(
        prog="python -m academy.operations.release", description=__doc__
    )
    parser.add_argument("version", help=f"three numbers; the current version is {version.VERSION}")
    new, old = parser.parse_args(argv).version, version.VERSION
    if not re.fullmatch(r"(0|[1-9][0-9]*)(\.(0|[1-9][0-9]*)){2}", new):
        parser.error(f"a version has three numbers, such as {old}")
    if parse_version(new) <= parse_version(old):
        parser.error(f"the version must be higher than {old}, or pip would skip the upgrade")
    if INSTALLED:
        parser.error("a release is made in a checkout, and this is an installed package")
    if outside := catalog.__path__[1:]:
        parser.error(f"the labs in {outside[0]} would be archived too; release without them")
    if archive := freezing.seal(new):
        print(f"Wrote {archive}")
    VERSION_FILE.write_text(VERSION_FILE.read_text().replace(f'"{old}"', f'"{new}"'))
    print(f"The version is now {new}. Commit the changes and tag the commit v{new}.")
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
