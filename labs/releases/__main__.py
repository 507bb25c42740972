"""`python -m labs.releases`: freeze the simulation code of this checkout, or check that it is."""

from __future__ import annotations

import argparse
import sys

from labs import releases
from labs.engine.definition import ENGINE_VERSION
from labs.releases import archive, installed


def unfrozen() -> list[str]:
    """The installed labs whose version no archive holds."""
    same_engine = [one for one in releases.shipped() if one.engine_version == ENGINE_VERSION]
    frozen = {version for one in same_engine for version in one.labs.items()}
    return [slug for slug, _ in sorted(installed.versions().items() - frozen)]


def main(argv: list[str]) -> int:
    parser = argparse.ArgumentParser(prog="python -m labs.releases", description=__doc__)
    parser.add_argument(
        "--freeze", action="store_true", help="add an archive if a lab has a new version"
    )
    options, missing = parser.parse_args(argv), unfrozen()
    if missing and not options.freeze:
        print(f"No archive holds the current version of {', '.join(missing)}. Use --freeze.")
        return 1
    if missing:
        path = releases.ARCHIVES / f"{len(releases.shipped()) + 1:03}.zip"
        path.write_bytes(archive.packed(installed.files(), ENGINE_VERSION, installed.versions()))
        print(f"Wrote {path}")
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
