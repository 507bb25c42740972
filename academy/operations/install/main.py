"""`manage.py install`: check, show the steps, ask, and only then change the machine."""

import os
import shutil
import sys
from argparse import Namespace
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from academy.operations.install import (
    contents,
    owned_files,
    programs,
    proxy_check,
    releases,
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
from academy.operations.launch.environments import CHECKOUT
from academy.operations.launch.errors import LaunchError
from academy.operations.launch.terminal import ask_to_go_ahead, complain, say
from academy.operations.upgrade.checkout import ask_git, find_old_revision
from academy.operations.upgrade.record import Record, read_record
from academy.operations.upgrade.report import build_for_service, indent
from academy.runtime.paths import COMMAND, INSTALLED, ROOT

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
        with explain_way_back(layout, data, options):
            site_data.check_settings(data, {layout.choices.url, (earlier or layout.choices).url})
            check_machine(machine, data, options)
    if options.check:
        if data.last_start_file.exists() and not options.restore:
            site_data.check_release(layout, ROOT)
        say("This version finds nothing to refuse. Nothing was changed.")
    elif options.upgrade:
        pull(layout, arguments, options)
    else:
        release = releases.locate(layout)
        if confirm(layout, list_steps(machine, data, files, release, options), options):
            return install(machine, data, files, release, options)
    return 0


@contextmanager
def explain_way_back(layout: Layout, data: DataDirectory, options: Namespace) -> Iterator[None]:
    """For a service that ran from the checkout itself, and was stopped before the pull."""
    try:
        yield
    except LaunchError as error:
        is_pulled = not (options.check or options.upgrade or layout.current.exists())
        if not is_pulled or is_running(data) or not (revision := find_old_revision(data)):
            raise
        way = build_for_service(Record(old_schema="", old_revision=revision), layout.typed)
        advice = (
            "The site is stopped. Correct that and run `install` again, or start the old version:"
        )
        lines = [str(error), advice, *indent(*way.enter, *way.old_code)]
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
    machine: Machine, data: DataDirectory, files: dict[Path, str], release: Path, options: Namespace
) -> list[str]:
    choices = machine.layout.choices
    steps = machine.describe_preparation()
    if release != machine.layout.current.resolve():
        steps.append(f"switch to the release {release}" + f", a copy of {ROOT}" * (release != ROOT))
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
    ask_to_go_ahead(options.yes)
    return True


def pull(layout: Layout, arguments: list[str], options: Namespace) -> None:
    """Then the new code installs itself. The site runs on meanwhile, from its release."""
    if not ask_git("rev-parse", "--abbrev-ref", "@{upstream}"):
        raise LaunchError(
            f"{ROOT} is not on a branch that git can pull. Nothing was changed. In {CHECKOUT}, "
            "check out a branch such as main and run `python3 manage.py install --upgrade`, or "
            "update the code yourself and leave out --upgrade."
        )
    steps = [
        "pull the new version, and build and check its release while the site runs",
        "stop the site, back it up and upgrade its database",
        "start the new release, or the present one if that upgrade fails",
    ]
    if confirm(layout, steps, options):
        others = [word for word in arguments if not word.startswith("--up")]  # may be abbreviated
        os.umask(0o022)
        programs.run("git", "pull", "--ff-only", "--no-rebase", directory=str(ROOT))
        # Outside .venv, so that manage.py provides the new requirements first.
        python = Path(sys.executable).resolve()
        os.execv(python, (python, ROOT / "manage.py", "install", "--yes", *others))  # noqa: S606


def install(
    machine: Machine, data: DataDirectory, files: dict[Path, str], release: Path, options: Namespace
) -> int:
    os.umask(0o022)  # the services' accounts must be able to enter the new folders
    layout, failure = machine.layout, ""
    with releases.lock(layout):
        machine.prepare()
        # A release that installs itself is going back, and a package may be new in the same place.
        is_new_code = INSTALLED or release not in (ROOT, layout.current.resolve())
        is_upgrade = is_new_code and data.last_start_file.exists()
        with explain_way_back(layout, data, options):
            if not release.exists():
                say(f"Building the release {release.name}.")
                releases.build(layout, release)
            if is_upgrade and not options.restore:
                site_data.check_release(layout, release)
        if is_upgrade and releases.remember_current(layout, data) and not options.restore:
            failure = upgrade_site(machine, data, release)
        if not failure:
            set_up(machine, data, files, release, options)
    if failure:
        complain(f"{failure}\nStarting the release that ran before. No work is lost.")
    start(machine, data)
    if failure:
        raise LaunchError(f"{failure}\nThe site was not upgraded.")
    return 0


def upgrade_site(machine: Machine, data: DataDirectory, release: Path) -> str:
    """Returns the reason if it fails. The database is then as it was, and nobody has used it."""
    layout = machine.layout
    say("Stopping the site to upgrade it. If this is interrupted, run `install` again to go on.")
    say(f"To go back, then or later, run: {layout.typed} rollback")
    machine.stop_site()
    if site_data.upgrade_database(layout, release, machine.find_account()):
        return ""
    record = read_record(data)
    if backup := site_data.plan_rollback(layout).backup:
        say(site_data.run_command(layout, "restore", str(data.backups / backup), "--replace"))
    if record and record.error:
        return f"The upgrade failed in {record.step}: {record.error}"
    return "The upgrade failed or was interrupted."


def set_up(
    machine: Machine, data: DataDirectory, files: dict[Path, str], release: Path, options: Namespace
) -> None:
    layout, account = machine.layout, machine.find_account()
    site_data.set_address(data, layout.choices.url, account)
    machine.stop_site()
    releases.switch(layout, release)
    for path, text in files.items():
        owned_files.write_own(path, text)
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
    steps += [f"delete {path}" for path in (*own, machine.layout.releases)]
    steps += [f"keep {path}, which was edited" for path in filter(owned_files.is_foreign, paths)]
    if confirm(machine.layout, steps, options):
        machine.remove(own)
        shutil.rmtree(machine.layout.releases, ignore_errors=True)
        say(f"The services are removed. The data in {machine.layout.choices.data} is untouched.")
        if machine.layout.choices.domain:
            say(f"To serve it again: {COMMAND} install {format_options(machine.layout)}")
