"""The command line. It runs one of the commands in `OWN`, and passes any other to Django."""

import os
import signal
import sys
from pathlib import Path
from typing import NoReturn

from academy.operations.launch.errors import LaunchError, Stopped
from academy.operations.launch.owner import stays_root, work_as_owner
from academy.operations.launch.terminal import complain, say
from academy.runtime import open_files
from academy.runtime.paths import COMMAND, INSTALLED, OWN_FOLDERS, data_directory
from academy.version import VERSION

OWN = {
    "up": "start the site on this machine; Ctrl-C stops it",
    "install": "run the site as a service with HTTPS, on a Debian or Ubuntu server",
    "rollback": "go back to the version before the last upgrade",
    "test": "run the tests, with throw-away servers",
    "start-lab": "write a small working lab into a new folder",
    "test-lab": "check the lab in a folder, and run its tests",
    "exercise": "start, test or submit an exercise from your own editor",
    "drill": "end parts of a throw-away site while a class works, and report what was lost",
    "bench": "measure a throw-away site under load",
    "maelstrom": "test your own program, which speaks Maelstrom's protocol, as a cluster",
    "real": "play a scenario or your own commands on real etcd, Valkey or PostgreSQL",
    "replay": "play an exported run of any release, without a site",
    "remove": "list what the site keeps on this machine; with --yes, delete it",
}
WITHOUT_A_SITE = ("exercise", "maelstrom", "replay", "start-lab", "--version")
DATA = "where the site keeps its data"
HELP = ("help", "--help", "-h")


def installed() -> NoReturn:
    """The command `academy` of an installed package."""
    try:
        sys.exit(main(sys.argv))
    except KeyboardInterrupt:
        sys.exit(130)


def main(argv: list[str]) -> int:
    try:
        argv = [*argv[:1], *take_data(argv[1:])]
        settle_own_folders()
        if "".join(argv[1:2]) not in WITHOUT_A_SITE and not stays_root(argv[1:]):
            work_as_owner(data_directory())
    except LaunchError as error:
        complain(f"{COMMAND}: {error}")
        return 2
    open_files.raise_limit()  # for the servers, and for the clients of `bench` and `drill`
    name, rest = (argv[1], argv[2:]) if len(argv) > 1 else ("help", [])
    if name in HELP and rest and rest[0] in OWN:
        name, rest = rest[0], ["--help"]
    try:
        try:
            return dispatch(name, rest, argv)
        finally:
            print(end="", flush=True)  # now, because at exit a closed pipe would not be handled
    except BrokenPipeError:  # the reader has seen enough, as with `| head`
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
        return 128 + signal.SIGPIPE
    except LaunchError as error:
        complain(f"{COMMAND} {name}: {error}")
        return 1
    except Stopped:
        complain("\nThe command was stopped before the site was ready.")
        return 130
    except OSError as error:
        if os.environ.get("ACADEMY_TRACEBACK"):
            raise
        where = f": {error.filename}" if error.filename else ""
        complain(f"{COMMAND} {name}: {error.strerror or error}{where}. {hint(error)}")
        return 1


def dispatch(name: str, rest: list[str], argv: list[str]) -> int:
    """Each command is imported only when it is used, since some need packages of the tests."""
    if name == "up":
        from academy.operations.launch import up

        return up.main(rest)
    if name == "install":
        from academy.operations.install import main as install

        return install.main(rest)
    if name == "rollback":
        from academy.operations.install import rollback

        return rollback.main(rest)
    if name == "test":
        from academy.operations.testing import test_run

        return test_run.main(rest)
    if name == "start-lab":
        from academy.operations import lab_start

        return lab_start.main(rest)
    if name == "test-lab":
        from academy.operations.testing import lab_test

        return lab_test.main(rest)
    if name == "exercise":
        from academy.operations.exercise import main as exercise

        return exercise.main(rest)
    if name == "bench":
        from academy.operations.bench import main as bench

        return bench.main(rest)
    if name == "drill":
        from academy.operations.drill import main as drill

        return drill.main(rest)
    if name == "maelstrom":
        from labs.sandbox.maelstrom import main as maelstrom

        return maelstrom.main(rest, f"{COMMAND} maelstrom")
    if name == "real":
        from labs.real import command

        os.environ["ACADEMY_LOCAL"] = str(data_directory())  # downloads may go there
        return command.main(rest, f"{COMMAND} real")
    if name == "replay":
        from labs.releases import replay

        return replay.main(rest, f"{COMMAND} replay")
    if name == "remove":
        from academy.operations.launch import removal

        return removal.main(rest)
    if name == "--version":
        say(f"Academy {VERSION}")
        return 0
    if name == "environment":
        say(sys.executable)
        return 0
    if name in HELP and not rest:
        say(f"Commands of Academy (`{COMMAND} up --help` explains one of them):\n")
        say("\n".join(f"    {own:10}{does}" for own, does in OWN.items()))
        say(f"\nEvery command takes --data DIRECTORY: {DATA}.")
        say(f"`{COMMAND} --version` shows the version of Academy.")
        say("\nCommands of Django:")
    from academy.operations.launch import django_command

    return django_command.run(argv)


def take_data(arguments: list[str]) -> list[str]:
    """The arguments without `--data DIRECTORY`, which every process of the site learns by the
    environment. What follows `--` is for another program.
    """
    end = arguments.index("--") if "--" in arguments else len(arguments)
    for at, argument in enumerate(arguments[:end]):
        option, equals, directory = argument.partition("=")
        if option != "--data":
            continue
        after = at + 1 if equals else at + 2
        directory = directory if equals else "".join(arguments[at + 1 : min(after, end)])
        if not directory:
            raise LaunchError("--data needs a directory, as in --data /srv/academy")
        os.environ["ACADEMY_LOCAL"] = str(Path(directory).expanduser().resolve())
        return arguments[:at] + arguments[after:]
    return arguments


def settle_own_folders() -> None:
    """Relative paths are from the folder where the command was typed; processes of the site run
    elsewhere.
    """
    for name in OWN_FOLDERS:
        paths = filter(None, os.environ.get(name, "").split(os.pathsep))
        if settled := os.pathsep.join(str(Path(path).expanduser().absolute()) for path in paths):
            os.environ[name] = settled


def hint(error: OSError) -> str:
    if isinstance(error, PermissionError) and os.environ.get("ACADEMY_COMMAND"):
        return f"The site runs as the owner of {data_directory()}, who needs access to that path."
    if isinstance(error, PermissionError):
        return (
            "The directory belongs to another account. Run the command as that account, or "
            "name a directory of your own with --data."
            if INSTALLED
            else "The directory `.local` of this checkout belongs to another account. Run the "
            "command as that account, or use a checkout of your own."
        )
    if isinstance(error, FileExistsError | NotADirectoryError):
        return (
            "The site needs a directory in this place, and there is a file. Move that file "
            "away, or name another directory with ACADEMY_LOCAL."
        )
    if error.errno == 28:
        return "Free some space on that disk and start again."
    return "Set ACADEMY_TRACEBACK=1 to see where it happened."
