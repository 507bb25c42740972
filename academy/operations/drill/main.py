"""`manage.py drill` ends each kind of process of a site while a class works, and fills the disk.
Then it reports what the class saw and which of its data the site kept.

The class is simulated. The site is real and is started with `manage.py up`, as anybody starts it.
The exit code is 1 if data that the site accepted is lost or stored twice, if a run that is computed
again differs from what was shown, if pages or labs are not back within a minute, or if a log holds
a password, a session or the secret of a link. It is 2 if the drill could not begin.
"""

import argparse
import asyncio
import json
import sys
import tempfile
from contextlib import redirect_stdout
from pathlib import Path

from academy.operations.bench.main import between
from academy.operations.drill import report
from academy.operations.drill.site import KINDS, LAUNCHER, Site, small_disk
from academy.operations.drill.students import School
from academy.operations.launch.errors import LaunchError
from academy.operations.launch.terminal import complain, say

CALM_S = 4  # at work, before the first failure and between two
FIRST_START_S_MAX = 900  # it migrates and imports the course, perhaps on a busy machine
BACK_S_MAX = 60
FULL_S = 8  # how long the disk stays full


class NotBegun(Exception):
    """Nothing was made to fail yet, so this says nothing about the site's recovery."""


def main(arguments: list[str]) -> int:
    parser = argparse.ArgumentParser(
        prog="manage.py drill",
        description=__doc__,
        formatter_class=argparse.RawDescriptionHelpFormatter,
    )
    parser.add_argument("--students", type=between(int, 1, 1000), default=25)
    parser.add_argument(
        "--only",
        action="append",
        choices=[*KINDS, LAUNCHER, "disk"],
        help="cause only this failure; can be given more than once",
    )
    parser.add_argument("--json", action="store_true", help="print the report as JSON")
    options = parser.parse_args(arguments)
    with (
        tempfile.TemporaryDirectory(prefix="academy-drill-") as directory,
        small_disk(Path(directory)) as is_small,
        redirect_stdout(sys.stderr if options.json else sys.stdout),
    ):
        chosen = options.only or [*KINDS, LAUNCHER, "disk"]
        try:
            found = asyncio.run(drill(Path(directory), options.students, chosen, is_small))
        except NotBegun as error:
            complain(f"The drill could not begin. {error}")
            return 2
    print(json.dumps(found, indent=2) if options.json else report.text(found), flush=True)
    return 1 if report.is_bad(found) else 0


async def drill(
    directory: Path, students: int, chosen: list[str], is_small: bool
) -> dict[str, object]:
    site = Site(directory / "site")
    school = School(site, students)
    try:
        try:
            await site.start(FIRST_START_S_MAX)
            say(f"{students} students log in and begin to work.")
            await school.begin()
        except LaunchError as error:
            raise NotBegun(error) from error
        failures = []
        for what in chosen:
            if what == "disk" and not is_small:
                say(
                    "  disk: not filled. That needs a small disk of its own, which only root can "
                    "make here (Linux)."
                )
                continue
            await asyncio.sleep(CALM_S)
            failures.append(await fail(site, school, what))
            say(f"  {report.line(failures[-1])}")
        await asyncio.sleep(CALM_S)
        say("All students stop. The data of the site is compared with what the site confirmed.")
        await school.end()
        return report.made(
            school,
            failures,
            await site.run("academy.operations.drill.reconciliation", school.told()),
        )
    finally:
        school.is_over = True  # its threads would go on, and hold this process
        await site.end()


async def fail(site: Site, school: School, what: str) -> report.Failure:
    """Let one thing fail, and wait until the whole class is served again."""
    at, reading = school.look_out(), 0
    if what == "disk":
        with site.full_disk():
            await asyncio.sleep(FULL_S)
            reading = school.pages_failed_since(at)
        at = school.look_out()
    elif what == LAUNCHER:
        await site.kill_launcher()
    else:
        site.kill(what)
    pages, labs = await school.back(at, BACK_S_MAX)
    return report.Failure(
        what=what,
        pages_back_s=pages,
        labs_back_s=labs,
        error_pages=school.errors_since(at),
        failed_reading=reading if what == "disk" else 0,
    )


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
