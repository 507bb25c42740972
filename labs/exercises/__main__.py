"""Judge a node. The exit status is 0 if it passes, 1 if it fails, 3 if that is unknown."""

import argparse
import sys
from collections.abc import Sequence
from pathlib import Path

import msgspec

from labs.exercises import program_files, registry, report
from labs.exercises.definition import Exercise
from labs.exercises.judge import judge
from labs.exercises.site_client import explain_os_error
from labs.sandbox.student.programs import Source


def arguments() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(prog="python -m labs.exercises", description=__doc__)
    parser.add_argument("slug", nargs="?", help="an exercise or a bug; without it, all are listed")
    parser.add_argument("file", nargs="?", help="the node; without it, the brief is printed")
    parser.add_argument("--own", metavar="NAME", help="starter, reference or a wrong solution")
    parser.add_argument("--jail", action="store_true", help="run --own in jails, like a file")
    parser.add_argument("--first-seed", type=int, default=1, metavar="N", help="for other cases")
    output = parser.add_mutually_exclusive_group()
    output.add_argument("--trace", action="store_true", help="print a counterexample's events")
    output.add_argument("--json", action="store_true", help="print the verdict as JSON")
    return parser


def source_of(exercise: Exercise, options: argparse.Namespace) -> Source:
    if options.file:
        return program_files.load(Path(options.file))
    own = {"starter": exercise.starter, "reference": exercise.reference}
    own |= {one.name: exercise.reference.replaced(one.replacements) for one in exercise.wrong}
    if options.own not in own:
        raise ValueError(f"--own is one of {', '.join(own)}")
    return own[options.own].text if options.jail else own[options.own]


def main(argv: Sequence[str] | None = None) -> int:
    parser = arguments()
    options = parser.parse_args(argv)
    slugs = (*registry.exercises(), *registry.bugs())
    if options.slug is None:
        print("\n".join(f"{slug:24} {registry.find(slug).title}" for slug in slugs))
        return 0
    if options.slug not in slugs:
        parser.error(f"there is no exercise {options.slug!r}; there are {', '.join(slugs)}")
    exercise = registry.find(options.slug)
    if not options.file and not options.own:
        plans = (f"{test.title}: {' '.join(test.plan)}" for test in exercise.tests)
        print(exercise.brief, *plans, sep="\n")
        return 0
    try:
        source = source_of(exercise, options)
    except OSError as error:
        parser.error(explain_os_error(error))
    except (program_files.UnreadableFile, ValueError) as error:
        parser.error(str(error))
    verdict = judge(exercise, source, first_seed=options.first_seed, timed=False)
    if options.trace and (found := verdict.counterexample):
        print(*report.trace(exercise, source, found), sep="\n")
    if options.json:
        print(msgspec.json.encode(verdict).decode())
    else:
        print(report.explain(exercise, source, verdict))
    return report.STATUS[verdict.outcome]


if __name__ == "__main__":
    sys.exit(main())
