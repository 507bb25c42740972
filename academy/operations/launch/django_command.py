"""Runs one of Django's commands. It uses the servers of the running site if there is one, and
otherwise starts the private servers for as long as the command takes.
"""

import gc
import io
import os
import sys
from pathlib import Path

from academy.operations.launch.configuration.loading import load_settings
from academy.operations.launch.data_directory import DataDirectory
from academy.operations.launch.errors import LaunchError
from academy.operations.launch.terminal import complain
from academy.runtime.paths import HERE, SERVICE_COMMAND, command_line
from labs.engine.garbage import collect_seldom

NEEDED = ("DATABASE_URL", "REDIS_URL", "SECRET_KEY")
WITHOUT_SERVERS = {
    "help",
    "--help",
    "-h",
    "version",
    "broken_code",
    "check",
    "collectstatic",
    "findstatic",
    "diffsettings",
    "questions",
    "startapp",
    "tables",
}
# These only read a file, so they run without Django's setup. Each names the app that has it.
WITHOUT_APPS = {
    ("content", "read"): "lessons",
    ("incidents",): "academy.oncall",
    ("itemstats",): "academy.insight",
    ("questions", "read"): "lessons",
}
WITHOUT_TABLES = {"makemigrations", "migrate", "prepare", "restore", "showmigrations", "sqlmigrate"}


def run(argv: list[str]) -> int:
    name = argv[1] if len(argv) > 1 else "help"
    data = DataDirectory()
    warn_of_service(data)
    if os.access(data.path, os.X_OK):  # a container may have no data directory
        load_settings(data, data.running() if is_running(data) else {})
    if os.environ.get("ACADEMY_PYTHON") == "system" or all(
        os.environ.get(needed) for needed in NEEDED
    ):
        return django(argv)
    data.wait_while_abandoned()
    needs_servers = not (name in WITHOUT_SERVERS or find_lone_app(argv))
    if data.locked() and (needs_servers or data.running()):
        return join(data, argv)
    data.path.mkdir(parents=True, exist_ok=True)
    if not needs_servers:
        os.environ.setdefault("SECRET_KEY", data.secret_key())
        return django(argv)
    return run_with_servers(data, name, argv)


def warn_of_service(data: DataDirectory) -> None:
    """On a server, a plain `backup` would otherwise save an empty site without a word."""
    if SERVICE_COMMAND.exists() and not os.environ.get("ACADEMY_LOCAL"):
        complain(
            f"Warning: this uses the site in {data.path}. For the one that runs as a service, "
            f"type: sudo {SERVICE_COMMAND.name}"
        )


def is_running(data: DataDirectory) -> bool:
    return os.access(data.lock_file, os.W_OK) and data.locked() and not data.abandoned()


def run_with_servers(data: DataDirectory, name: str, argv: list[str]) -> int:
    from academy.operations.launch.processes import Supervisor, processes
    from academy.operations.launch.servers import services

    with data.lock(name) as lock, processes(lock) as children:
        environment = services.start(data, Supervisor(children))
        if name not in WITHOUT_TABLES and not has_tables(environment["DATABASE_URL"]):
            migrate = command_line("migrate", "--no-input", "--verbosity", "0")
            if code := children.foreground(migrate, environment, Path.cwd()):
                return code
        return children.foreground(command_line(*argv[1:]), environment, Path.cwd())


def has_tables(database_url: str) -> bool:
    import psycopg

    with psycopg.connect(database_url, connect_timeout=5) as connection:
        return connection.execute("SELECT to_regclass('django_migrations')").fetchone() != (None,)


def join(data: DataDirectory, argv: list[str]) -> int:
    running = data.running()
    if not running:
        raise LaunchError(
            f"The servers of {HERE} are just being started or stopped by another command. "
            "Try again in a moment."
        )
    for name in running.keys() - {"ADDRESS"}:  # which is true only while the file exists
        os.environ.setdefault(name, running[name])
    return django(argv)


def django(argv: list[str]) -> int:
    from django.core.management import execute_from_command_line

    if isinstance(sys.stdout, io.TextIOWrapper) and sys.stdout.encoding == "ascii":
        sys.stdout.reconfigure(encoding="utf-8")  # commands print people's text in any locale
    collect_seldom()  # imports and migrations make many objects that stay
    if app := find_lone_app(argv):
        run_alone(app, argv)
    else:
        execute_from_command_line(argv)
    gc.freeze()  # or the interpreter would search all modules for garbage as it exits
    return 0


def run_alone(app: str, argv: list[str]) -> None:
    from django.core.management import load_command_class
    from django.db import connections

    # Or Django would import the settings at the end, only to find no connection to close.
    connections.settings = {}
    load_command_class(app, argv[1]).run_from_argv(argv)


def find_lone_app(argv: list[str]) -> str | None:
    return WITHOUT_APPS.get(tuple(argv[1:2])) or WITHOUT_APPS.get(tuple(argv[1:3]))
