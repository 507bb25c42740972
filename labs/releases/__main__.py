"""`python -m labs.releases`: freeze the simulation code of this checkout, or check that it is."""

import argparse
import sys

from labs.releases import freezing


def main(argv: list[str]) -> int:
    parser = argparse.ArgumentParser(prog="python -m labs.releases", description=__doc__)
    parser.add_argument(
        "--freeze", action="store_true", help="archive the code, replacing any unreleased archive"
    )
    options = parser.parse_args(argv)
    if changed := freezing.find_changed_archives():
        print(f"A sealed archive must never change. Restore {', '.join(changed)} from git.")
        return 1
    if options.freeze:
        path = freezing.freeze()
        print(f"Wrote {path}" if path else "The last release already has this code.")
    elif missing := freezing.find_unfrozen_labs():
        print(f"No archive holds the current version of {', '.join(missing)}. Use --freeze.")
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
