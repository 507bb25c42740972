"""The arguments of `exercise`. Each subcommand is imported only when it is used."""

import argparse
import signal
from importlib import import_module
from pathlib import Path

from academy.operations.launch.errors import LaunchError
from academy.operations.launch.terminal import complain
from academy.runtime.paths import COMMAND
from labs.engine.errors import LabError
from labs.exercises.site_client import explain_os_error, find_program

BAD_INPUT = 2  # as argparse has it; 1 is for a failed test and a refused submission
NODE = "a .py file, a .wasm module, or a folder with node.py or node.wasm"


def main(arguments: list[str]) -> int:
    options = build_parser().parse_args(arguments)
    try:
        return int(import_module(f"{__package__}.{options.module}").run(options))
    except KeyboardInterrupt:
        complain("")
        return 128 + signal.SIGINT
    except BrokenPipeError:
        raise
    except OSError as error:
        problem = explain_os_error(error)
    except (LaunchError, LabError) as error:
        problem = str(error)
    complain(f"{COMMAND} exercise {options.command}: {problem}")
    return BAD_INPUT


def build_parser() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(
        prog=f"{COMMAND} exercise", description="Work on an exercise in your own editor."
    )
    commands = parser.add_subparsers(dest="command", required=True)

    def add(name: str, module: str, does: str, epilog: str = "") -> argparse.ArgumentParser:
        command = commands.add_parser(name, help=does, description=does, epilog=epilog)
        command.set_defaults(module=module)
        return command

    start = add("start", "starting", "Write a folder with the task and a starter.")
    start.add_argument("slug", nargs="?", help="the exercise; without it, all are listed")
    start.add_argument("folder", nargs="?", type=Path, help="a new folder (default: the slug)")
    start.add_argument("--language", default="python", type=str.lower, help="python or go")

    statuses = "Exit status: 0 passed, 1 failed, 2 bad input, 3 no verdict."
    test = add("test", "testing", "Judge a node on this machine.", statuses)
    test.add_argument("slug", help="the exercise")
    test.add_argument("file", type=read_program, help=NODE)
    cases = test.add_mutually_exclusive_group()
    cases.add_argument("--repeat", type=Path, metavar="RUN", help="only the case of a saved run")
    cases.add_argument("--first-seed", type=read_seed, default=1, metavar="N", help="other cases")
    test.add_argument("--trace", action="store_true", help="print the events of a failure")

    statuses = (
        "The token comes from ACADEMY_TOKEN, or you are asked for it once. "
        "Exit status: 0 passed or saved, 1 failed or refused, 2 bad input, 3 no verdict."
    )
    submit = add("submit", "submitting", "Send a node to a site for marks.", statuses)
    submit.add_argument("slug", help="the exercise")
    submit.add_argument("file", type=read_program, help=NODE)
    submit.add_argument("--site", metavar="URL", help="default: ACADEMY_SITE, else the last one")
    submit.add_argument("--to", default="", metavar="NAME", help="an assignment, or `practice`")
    submit.add_argument("--new-token", action="store_true", help="ask for a token again")
    submit.add_argument(
        "--source",
        nargs="*",
        type=Path,
        metavar="FILE",
        help="a module's source files (default: the .go files beside it)",
    )
    return parser


def read_program(text: str) -> Path:
    return find_program(Path(text))


def read_seed(text: str) -> int:
    if not (text.isdecimal() and len(text) <= 9):
        raise argparse.ArgumentTypeError("expected a whole number of up to nine digits")
    return int(text)
