"""What `install` does to the site's data directory, always as the account that owns it."""

import os
import shutil
import subprocess
import tempfile
from argparse import Namespace
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from academy.operations.archive import file, keys
from academy.operations.install.layout import Layout
from academy.operations.launch.configuration import settings_file
from academy.operations.launch.data_directory import DataDirectory
from academy.operations.launch.django_command import is_running
from academy.operations.launch.errors import LaunchError, Stopped
from academy.operations.launch.maintenance import UPGRADE_FAILED
from academy.operations.launch.processes import error_message, processes
from academy.operations.launch.processes.account import Account, own, own_directory
from academy.operations.launch.terminal import complain, say
from academy.operations.upgrade.previous import Plan, parse_plan
from academy.runtime.paths import ROOT


def check_directory(data: DataDirectory, account: Account | None) -> None:
    is_used = data.path.exists() and any(data.path.iterdir())
    if is_used and (account is None or data.path.stat().st_uid != account.uid):
        raise LaunchError(
            f"{data.path} has another account's files. Choose an empty folder with --data, and "
            "bring a site there with --restore."
        )


def check_settings(data: DataDirectory, own_urls: set[str]) -> None:
    values = settings_file.read_values(data.settings_file, complain)
    names: list[str] = [name for name in ("ALLOWED_HOSTS", "HTTPS") if name in values]
    names += ["SITE_URL"] if values.get("SITE_URL") not in {None, *own_urls} else []
    names += ["DEBUG"] if values.get("DEBUG") == "1" else []
    if names:
        raise LaunchError(
            f"{data.settings_file} sets {', '.join(names)}, which does not fit this installation. "
            "Remove that, and run `install` again."
        )


def check_release(layout: Layout, release: Path) -> None:
    """Loads its code, with the site's settings and the school's own labs."""
    if refusal := run_command(layout, "broken_code", release=release):
        raise LaunchError(refusal)
    run_command(layout, "check", release=release)


def upgrade_database(layout: Layout, release: Path, account: Account | None) -> bool:
    """Shows the progress, but not the report's advice, since `install` goes back by itself."""
    lines: list[str] = []

    def show(line: str) -> None:
        lines.append(line)
        if not any(UPGRADE_FAILED in shown for shown in lines):
            complain(line)

    command = layout.format_command(release, "prepare", "--retry")
    with suppress(Stopped), processes() as children:
        environment = layout.build_environment() | {"PYTHONUNBUFFERED": "1"}
        return children.run(command, environment, Path("/"), account=account, on_line=show)[0] == 0
    return False


def plan_rollback(layout: Layout) -> Plan:
    return parse_plan(run_command(layout, "rollback_plan", str(layout.previous.lstat().st_mtime)))


def check_backup(options: Namespace, data: DataDirectory) -> None:
    try:
        with file.reading(options.restore) as (archive, _):
            if options.secret_key:
                keys.unlock_with(archive, options.secret_key)
    except file.ArchiveError as error:
        raise LaunchError(str(error)) from None
    if data.last_start_file.exists() and not options.replace:
        raise LaunchError(
            "This site already has content. To keep it, leave out --restore. To overwrite it, add "
            "--replace, which first backs it up."
        )


def describe_content(data: DataDirectory) -> str:
    """Nobody should be surprised by an empty site with open sign-up at the school's address."""
    for path in (data.secret_key_file, data.last_start_file):
        with suppress(FileNotFoundError, NotADirectoryError):
            with suppress(PermissionError):  # in a dry run without root; `exists` would say no
                path.stat()
            return f"keep the site in {data.path}"
    return f"create a new site in {data.path} (--restore brings an existing one with its settings)"


def describe_login(layout: Layout) -> str:
    try:
        link = run_command(layout, "login_link", "--administrator")
    except LaunchError as error:  # a restored site may have no administrator, and still works
        return f"Warning: {error}"
    return f"Log in with this link, which works once: {link}"


def warn_of_exams(layout: Layout) -> None:
    if not is_running(DataDirectory(Path(layout.choices.data))):
        return
    try:
        exams = run_command(layout, "running_exams").splitlines()
    except LaunchError as error:
        say(f"Warning: the site could not say whether an exam is running. {error}")
        return
    warning = "Warning: stopping the site interrupts these exams, and their clocks keep running:"
    say("\n  - ".join([warning, *exams]) if exams else "No exam is running.")


@contextmanager
def act_as(account: Account | None) -> Iterator[None]:
    """So that root follows no link which that account has made."""
    uid, gid = os.geteuid(), os.getegid()
    os.setegid(account.gid if account else gid)
    os.seteuid(account.uid if account else uid)
    try:
        yield
    finally:
        os.seteuid(uid)
        os.setegid(gid)


def set_address(data: DataDirectory, url: str, account: Account | None) -> None:
    data.path.parent.mkdir(parents=True, exist_ok=True)
    own_directory(data.path, account)
    with act_as(account):
        if settings_file.read_values(data.settings_file).get("SITE_URL") != url:
            settings_file.write_values(data.settings_file, {"SITE_URL": url})


def restore_backup(layout: Layout, options: Namespace, account: Account | None) -> str:
    """From copies, because the site's account cannot read a file in somebody's home. Its own
    files are not copied, because root would follow the links that it has made.
    """
    backup, replace = options.restore, ["--replace"] * options.replace
    is_own = account and backup.lstat().st_uid == account.uid
    if is_own and backup.is_relative_to(layout.choices.data) and not options.secret_key:
        return run_command(layout, "restore", str(backup), *replace)
    with tempfile.TemporaryDirectory(dir=Path(layout.choices.data).parent) as folder:
        arguments = [shutil.copyfile(backup, f"{folder}/site.academy")]
        if options.secret_key:
            arguments += ["--secret-key", shutil.copyfile(options.secret_key, f"{folder}/key")]
        for path in (*Path(folder).iterdir(), Path(folder)):
            own(path, account)
        return run_command(layout, "restore", *arguments, *replace)


def run_command(layout: Layout, *arguments: str, release: Path | None = None) -> str:
    """By default with the service's release. The command switches to the data's owner by itself."""
    release = release or (layout.current if layout.current.exists() else ROOT)
    ended = subprocess.run(
        layout.format_command(release, *arguments),
        env=layout.build_environment(),
        cwd="/",
        capture_output=True,
        encoding="utf-8",
    )
    if ended.returncode:
        raise LaunchError(f"`{arguments[0]}` failed: {error_message(ended.stderr)}")
    return ended.stdout.strip()
