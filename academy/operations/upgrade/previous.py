"""What `rollback` needs to know: which commit ran before, and which backup fits it."""

from contextlib import suppress

import msgspec

from academy.operations.launch.data_directory import DataDirectory, write_private
from academy.operations.upgrade.checkout import ask_git, find_revision_at


class Previous(msgspec.Struct, frozen=True):
    revision: str
    since: float  # its last start, so any later backup of an upgrade belongs to newer code


class Plan(msgspec.Struct, frozen=True, kw_only=True):
    backup: str = ""  # a name in the folder of backups; empty if the database can stay
    made_at: str = ""
    lost: dict[str, int] = {}
    was_restored: bool = False  # by the newer code, which migrates without an upgrade's backup


def parse_plan(output: str) -> Plan:
    """From the output of `rollback_plan`, which may have to fetch a server first and say so."""
    return msgspec.json.decode(output.splitlines()[-1], type=Plan)


def read_previous(data: DataDirectory) -> Previous | None:
    with suppress(OSError, msgspec.DecodeError):
        return msgspec.json.decode(data.previous_file.read_bytes(), type=Previous)
    return None


def find_previous(data: DataDirectory) -> Previous | None:
    """The commit that last started if the checkout has newer code, else the one that was stored."""
    if data.last_start_file.exists():
        since = data.last_start_file.stat().st_mtime
        revision = find_revision_at(since)
        if revision and ask_git("rev-list", "-1", f"{revision}..HEAD"):
            return Previous(revision, since)
    return read_previous(data)


def remember_previous(data: DataDirectory) -> None:
    if (previous := find_previous(data)) != read_previous(data):
        write_private(data.previous_file, msgspec.json.encode(previous).decode())
