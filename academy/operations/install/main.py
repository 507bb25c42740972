"""`manage.py install`: check, show the steps, ask, and only then change the machine."""

import os
import sys
from argparse import Namespace
from pathlib import Path

from academy.operations.install import (
    contents,
    owned_files,
    preflight,
    programs,
    proxy_check,
    site_data,
)
from academy.operations.install.layout import Layout
from academy.operations.install.options import (
    format_options,
    load_choices,
    parse_options,
    settle_choices,
)
from academy.operations.install.server import Server
from academy.operations.install.trial import Trial
from academy.operations.launch.configuration import login_policy, settings_file
from academy.operations.launch.data_directory import DataDirectory
from academy.operations.launch.django_command import is_running
from academy.operations.launch.errors import LaunchError
from academy.operations.launch.terminal import say
from academy.operations.upgrade.checkout import ask_git, find_old_revision
from academy.operations.upgrade.record import Record, read_record
from academy.operations.upgrade.report import build_for_service, indent
from academy.runtime.paths import COMMAND, ROOT

Machine = Server | Trial


def main(arguments: list[str]) -> int:
    options = parse_options(arguments)
    earlier = load_choices(options.prefix)
    layout = Layout(settle_choices(options, earlier), options.prefix)
    machine = Trial(layout) if layout.is_trial else Server(layout)
    data, files = DataDirectory(Path(layout.choices.data)), contents.render_files(layout)
    if not options.dry_run:
        machine.require_rights()
    if options.undo:
        undo(machine, list(files), options)
        return 0
    if foreign := [str(path) for path in files if owned_files.is_foreign(path)]:
        raise LaunchError(
            f"Somebody else wrote or edited {', '.join(foreign)}. Nothing was changed. Move that "
            "away first. To adjust a unit, use `systemctl edit`, which keeps your changes apart."
        )
    if options.dry_run:
        for path, text in files.items():
            say(f"==> {path}\n{owned_files.seal(text)}")
    else:
        check_site(machine, data, {layout.choices.url, (earlier or layout.choices).url}, options)
    if options.check:
        say("This version finds nothing to refuse. Nothing was changed.")
    elif options.upgrade:
        upgrade(machine, arguments, options)
    elif confirm(layout, list_steps(machine, data, files, options), options):
        set_up(machine, data, files, options)
        start(machine, data)
    return 0


def check_site(
    machine: Machine, data: DataDirectory, own_urls: set[str], options: Namespace
) -> None:
    old_revision = "" if options.check or options.upgrade else find_old_revision(data)
    try:
        site_data.check_settings(data, own_urls)
        check_machine(machine, data, options)
        if (
            (options.check or old_revision)
            and data.last_start_file.exists()
            and not options.restore
        ):
            site_data.check_own_code(machine.layout)
    except LaunchError as error:
        if not old_revision or is_running(data):
            raise
        # The operator has stopped the site and pulled the new version by hand.
        way = build_for_service(
            Record(old_schema="", old_revision=old_revision), machine.layout.typed
        )
        advice = (
            "The site is stopped. Correct that and run `install` again, or start the old version:"
        )
        lines = [str(error), advice, *indent(*way.enter, *way.old_code, *way.start)]
        raise LaunchError("\n".join(lines)) from None


def check_machine(machine: Machine, data: DataDirectory, options: Namespace) -> None:
    machine.require_room()
    if not machine.layout.is_trial:
        site_data.check_directory(data, machine.find_account())
    if machine.layout.choices.certificate:
        proxy_check.check_certificate(machine.layout.choices)
        proxy_check.check_chain(machine.layout.choices, is_new=bool(options.certificate))
    if options.restore:
        site_data.check_backup(options, data)


def list_steps(
    machine: Machine, data: DataDirectory, files: dict[Path, str], options: Namespace
) -> list[str]:
    choices = machine.layout.choices
    steps = machine.describe_preparation()
    steps += [f"write {path}" for path, text in files.items() if owned_files.read_own(path) != text]
    steps.append(f"set SITE_URL={choices.url} in {data.settings_file}")
    if options.restore:
        steps.append(f"replace the site's content with {options.restore}")
    else:
        steps.append(site_data.describe_content(data))
    if not (choices.certificate or machine.layout.is_trial):
        steps.append("let Caddy get certificates from a public authority, and accept its terms")
    return [*steps, machine.describe_start()]


def confirm(layout: Layout, steps: list[str], options: Namespace) -> bool:
    say("\n  - ".join(["This would:" if options.dry_run else "This will:", *steps]))
    site_data.warn_of_exams(layout)
    if options.dry_run:
        say("Nothing was changed.")
        return False
    try:
        if options.yes or input("Go ahead? [y/N] ").strip().lower() in ("y", "yes"):
            return True
    except EOFError:
        say()
    raise LaunchError("Nothing was changed. To go ahead, answer y or add --yes.")


def upgrade(machine: Machine, arguments: list[str], options: Namespace) -> None:
    """The site and its files stay as they are until the new code has accepted the site."""
    if not ask_git("rev-parse", "--abbrev-ref", "@{upstream}"):
        raise LaunchError(
            f"{ROOT} is not on a branch that git can pull. Nothing was changed. Check out a branch "
            "such as main, or update the code yourself and run `install` without --upgrade."
        )
    steps = [
        f"fetch the new version, and let a copy of it beside {ROOT} check your settings and labs",
        "stop the site, if that check passes",
        "install the new version and start it",
    ]
    if confirm(machine.layout, steps, options):
        others = [word for word in arguments if not word.startswith("--up")]  # may be abbreviated
        programs.run("git", "fetch", directory=str(ROOT))
        revision = ask_git("rev-parse", "@{upstream}")
        say("Checking the site with the new version.")
        preflight.check_revision(revision, machine.layout, others)
        machine.stop_site()
        programs.run("git", "merge", "--ff-only", revision, directory=str(ROOT))
        # Outside .venv, so that manage.py updates the requirements first.
        python = Path(sys.executable).resolve()
        os.execv(python, (python, ROOT / "manage.py", "install", "--yes", *others))  # noqa: S606


def set_up(
    machine: Machine, data: DataDirectory, files: dict[Path, str], options: Namespace
) -> None:
    os.umask(0o022)  # the services' accounts must be able to enter the new folders
    machine.prepare()
    layout, account = machine.layout, machine.find_account()
    site_data.set_address(data, layout.choices.url, account)
    for path, text in files.items():
        owned_files.write_own(path, text)
    machine.stop_site()
    if options.restore:
        say(f"Restoring {options.restore}.")
        try:
            say(site_data.restore_backup(layout, options, account))
        except LaunchError as error:
            advice = "The site is stopped. To start it as it is, run `install` without --restore."
            raise LaunchError(f"{error}\n{advice}") from None


def start(machine: Machine, data: DataDirectory) -> None:
    layout, before = machine.layout, data.read_last_start()
    say("Starting the site. The first start takes a minute or two.")
    with machine.start() as finish:
        if failure := read_record(data):
            raise LaunchError(f"The site is down for maintenance.\n{failure.report}")
        say("Checking it through the proxy.")
        if problem := proxy_check.await_site(layout):
            raise LaunchError(f"{problem} {machine.advice}")
        say(f"\nAcademy is at {layout.choices.url}/ and answers through the proxy.")
        say(site_data.describe_login(layout))
        for line in login_policy.describe_change(before, data.read_last_start()):
            say(line)
        say(f"Settings are in {data.settings_file}.")
        if settings_file.read_values(data.settings_file).get("BACKUP_KEEP") != "0":
            say(f"Nightly backups go to {data.backups}/nightly. Copy them to another machine.")
            say(f"Keep a copy of {data.secret_key_file} elsewhere. It decrypts their secrets.")
        say(f"To run a command on this site, type for example: {layout.typed} backup")
        proxy_check.warn_of_old_caddy(layout.caddy)
        for line in site_data.run_command(layout, "missing_features").splitlines():
            say(f"Warning: {line}")
        finish()


def undo(machine: Machine, paths: list[Path], options: Namespace) -> None:
    own = [path for path in paths if owned_files.read_own(path) is not None]
    if not own:
        say("Nothing is installed.")
        return
    steps = [] if machine.layout.is_trial else ["stop and disable the site and its proxy"]
    steps += [f"delete {path}" for path in own]
    steps += [f"keep {path}, which was edited" for path in filter(owned_files.is_foreign, paths)]
    if confirm(machine.layout, steps, options):
        machine.remove(own)
        say(f"The services are removed. The data in {machine.layout.choices.data} is untouched.")
        if machine.layout.choices.domain:
            say(f"To serve it again: {COMMAND} install {format_options(machine.layout)}")
