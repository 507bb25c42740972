"""The report of a failed upgrade, with the commands for the way in which this site is run."""

import json
import os
import re
import sys
import traceback
from dataclasses import dataclass
from pathlib import Path
from shlex import quote

from academy.operations.launch.data_directory import DataDirectory
from academy.operations.launch.environments import CHECKOUT
from academy.operations.launch.maintenance import UPGRADE_FAILED
from academy.operations.upgrade.checkout import ask_git, read_version
from academy.operations.upgrade.previous import read_previous
from academy.operations.upgrade.record import Record
from academy.runtime.paths import INSTALLED, ROOT, SERVICE_COMMAND, default_data_directory
from academy.version import VERSION

KUBECTL = "kubectl -n academy"
LATER_BACKUP = "An earlier attempt had migrated before it failed. Any work since then is only in"


@dataclass(frozen=True, kw_only=True, slots=True)
class Commands:
    enter: list[str]  # before either way
    old_code: list[str]
    restore: list[str]
    retry: list[str]
    start: list[str]
    rollback: str = ""  # does the work of `old_code`, `restore` and `start`
    git: str = "git"
    manage: str = ""  # runs a command in the operator's terminal, which {} stands for


def describe_failure(record: Record, data: DataDirectory, is_migrated: bool) -> str:
    commands = choose_commands(record, data, is_migrated)
    restore = commands.restore if is_migrated else []
    way_back = [*commands.old_code, *restore, *commands.start]
    old_version = read_version(record.old_revision)
    lines = [
        f"{UPGRADE_FAILED} in {record.step}:",
        *indent(record.error),
        "The database is already migrated, so going back restores the backup."
        if is_migrated
        else "The database was not changed, so no work is lost and nothing needs to be restored.",
        *([f"The backup from before the upgrade is in {record.backup}"] if record.backup else []),
        *([f"{LATER_BACKUP} {record.later_backup}"] if record.later_backup else []),
        f"This code (version {VERSION}) does not try again by itself, even after a restart.",
        "If in doubt, go back and send this log to Academy's maintainers.",
        f"1. Go back to the code that ran before{old_version and f' (version {old_version})'}:",
        *indent(*commands.enter, *([commands.rollback] if commands.rollback else way_back)),
    ]
    if commands.git and not commands.rollback:
        branch = quote(ask_git("branch", "--show-current") or "-")
        lines.append(f"   When you next upgrade, begin with: {commands.git} checkout {branch}")
    lines += [
        "2. If the cause is on your side, such as a full disk or something that you added to the "
        "database, remove it and try again:",
        *indent(*commands.enter, *commands.retry, *commands.start),
    ]
    if commands.manage and (migration := re.fullmatch(r"the migration (\w+)\.(\w+)", record.step)):
        lines.append("   These commands show the migration's SQL and open the database:")
        for words in (migration.expand(r"sqlmigrate \1 \2"), "dbshell"):
            lines += indent(commands.manage.replace("{}", words))
    return "\n".join(lines)


def describe_error(error: Exception) -> str:
    """A traceback without the libraries' frames, which would bury the report."""
    own = tuple(f"{ROOT / package}/" for package in ("academy", "labs", "lessons"))
    frames = [
        f"{frame.filename}:{frame.lineno} in {frame.name}"
        for frame in traceback.extract_tb(error.__traceback__)
        if frame.filename.startswith(own)
    ]
    details = indent(*frames, *f"{type(error).__name__}: {error}".splitlines())
    return "\n".join(["Details for Academy's maintainers:", *details])


def indent(*lines: str) -> list[str]:
    return [f"     {line}" for line in lines]


def choose_commands(record: Record, data: DataDirectory, is_migrated: bool) -> Commands:
    if control := os.environ.get("ACADEMY_COMMAND"):
        return build_for_service(record, control, is_migrated)
    if os.environ.get("ACADEMY_PYTHON") != "system" or data.last_start_file.exists():
        return build_for_terminal(record, data)
    if os.environ.get("KUBERNETES_SERVICE_HOST"):
        return build_for_kubernetes(record)
    return build_for_compose(record)


def format_checkout(record: Record, git: str = "git") -> str:
    if record.old_revision:
        return f"{git} checkout --detach {quote(record.old_revision)}"
    return f"{git} checkout --detach COMMIT  # the one that ran before; see `{git} reflog`"


def list_code_commands(record: Record, sudo: str = "") -> list[str]:
    if INSTALLED:
        reinstall = f"{sudo}{quote(sys.executable)} -m pip install --force-reinstall ."
        return ["# In the checkout that you installed from:", format_checkout(record), reinstall]
    if not (CHECKOUT / ".git").exists():
        return ["# Put the files of the previous release back here, and keep .local and .venv."]
    return [format_checkout(record, f"{sudo}git")]


def locate_command() -> tuple[list[str], str]:
    """The change of directory that the site's command needs, and that command."""
    if INSTALLED:
        return [], quote(str(Path(sys.executable).with_name("academy")))
    return [f"cd {quote(str(CHECKOUT))}"], "python3 manage.py"


def build_for_terminal(record: Record, data: DataDirectory) -> Commands:
    enter, manage = locate_command()
    option = "" if data.path == default_data_directory() else f" --data {quote(str(data.path))}"
    can_roll_back = read_previous(data) is not None
    if data.last_start_file.exists() or record.up_options:
        start = [f"{manage} up{option} {record.up_options}".strip()]
    else:
        start = [f"{manage} prepare{option}", "# Start the site in your usual way."]
    return Commands(
        enter=["# If the site is still running, stop it first (Ctrl-C).", *enter],
        old_code=list_code_commands(record),
        restore=[f"{manage} restore {quote(record.backup)} --replace{option}"],
        retry=[f"{manage} prepare --retry{option}"],
        start=start,
        rollback=f"{manage} rollback{option} {record.up_options}".strip() if can_roll_back else "",
        manage=f"{manage} {{}}{option}",
    )


def build_for_service(record: Record, control: str, is_migrated: bool = False) -> Commands:
    """`control` is `sudo academyctl`, or that command's path in the folder of a trial."""
    enter, manage = locate_command()
    prefix = control.removesuffix(str(SERVICE_COMMAND))
    sudo, option = ("sudo ", "") if prefix == control else ("", f" --prefix {prefix}")
    install = f"install --yes{option}"
    restore = f" --restore {record.backup} --replace" if is_migrated else ""
    old_manage = manage.replace("python3 ", "python3.15 ")  # which does not look for its Python
    can_roll_back = ROOT != CHECKOUT and ROOT.with_name("previous").exists()
    return Commands(
        enter=enter,
        old_code=[*list_code_commands(record, sudo), f"{sudo}{old_manage} {install}{restore}"],
        restore=[],
        retry=[f"{control} prepare --retry", f"{sudo}{manage} {install}"],
        start=[],
        rollback=f"{control} rollback" if can_roll_back else "",
        git=f"{sudo}git",
        manage=f"{control} {{}}",
    )


def build_for_compose(record: Record) -> Commands:
    manage = "docker compose run --rm prepare python manage.py"
    return Commands(
        enter=["# On the host, in the folder of compose.yaml:"],
        old_code=[format_checkout(record), "docker compose build prepare"],
        restore=[
            "docker compose --profile real stop",
            f"{manage} restore {quote(record.backup)} --replace",
        ],
        retry=[f"{manage} prepare --without-static --retry"],
        start=["docker compose up --detach"],
    )


def build_for_kubernetes(record: Record) -> Commands:
    return Commands(
        enter=[f"{KUBECTL} delete job prepare"],
        old_code=[
            f"{KUBECTL} get replicasets -o wide  # shows the previous image",
            "# Put its tag back into deploy/kubernetes/kustomization.yaml.",
        ],
        restore=[
            f"{KUBECTL} set image cronjob/backups academy=PREVIOUS_IMAGE",
            f"{KUBECTL} delete scaledobjects,deployments --all",
            *list_job_commands("restore", record.backup, "--replace"),
        ],
        retry=list_job_commands("prepare", "--without-static", "--retry"),
        start=["kubectl apply -k deploy/kubernetes"],
        git="",
    )


def list_job_commands(*arguments: str) -> list[str]:
    """Runs manage.py in a copy of the CronJob, which has the settings and the backups' volume."""
    container = {"name": "academy", "command": ["python", "manage.py", *arguments]}
    patch = json.dumps({"spec": {"template": {"spec": {"containers": [container]}}}})
    return [
        f"{KUBECTL} create job repair --from=cronjob/backups --dry-run=client -o yaml | "
        f"kubectl patch --local -f - -o yaml -p {quote(patch)} | {KUBECTL} create -f -",
        f"{KUBECTL} wait --for=condition=Ready pod -l job-name=repair --timeout=5m",
        f"{KUBECTL} logs --follow job/repair",
        f"{KUBECTL} delete job repair",
    ]
