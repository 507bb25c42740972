"""The command log of a run: what was done to it, and when.

A command is in PostgreSQL before anybody is told that it was accepted. It is added to the revision
it was meant for or not at all, so two tabs cannot both be right.
"""

import json
import uuid
from collections.abc import Mapping
from contextlib import suppress
from copy import copy as shallow_copy
from dataclasses import dataclass
from typing import Any, NoReturn

from django.db import transaction

from labs.engine import limits
from labs.engine.commands import Command
from labs.models import Run, RunCommand
from labs.queries import fetch_rows
from labs.runs import recordings
from labs.runs.checks import RunRequestRefused, check_action, check_room
from labs.runs.creation import copy_of
from labs.runs.rights import rights
from labs.users import User

FIELDS = [field.attname for field in Run._meta.fields]
RUN = f"""
SELECT {", ".join(FIELDS)},
    (SELECT at_us FROM labs_runcommand WHERE run_id = run.id AND seq = run.revision)
FROM labs_run run WHERE id = %(run)s
"""  # noqa: S608 - the names are the model's
LOG = """
SELECT seq, at_us, action, args FROM labs_runcommand
WHERE run_id = %(run)s AND seq > %(after)s ORDER BY seq
"""
# The revision counts the command, the log has it, and what was met later has not happened
# (labs/runs/progress.py): all or nothing, in one question. The row is held first, so that the
# second statement sees what whoever held it before has done.
HOLD = "SELECT 1 FROM labs_run WHERE id = %(run)s FOR UPDATE"
ADD = """
WITH counted AS (
    UPDATE labs_run SET revision = revision + 1
    WHERE id = %(run)s AND revision = %(revision)s AND owner_id = %(owner)s AND NOT EXISTS (
        SELECT 1 FROM labs_runcommand
        WHERE run_id = %(run)s AND seq = %(revision)s AND at_us > %(at_us)s
    ) AND NOT EXISTS (
        SELECT 1 FROM labs_runcommand used JOIN labs_run own ON own.id = used.run_id
        WHERE own.owner_id = %(owner)s AND used.client_id = %(client_id)s)
    RETURNING id, revision, host
), undone AS (
    DELETE FROM labs_challengepassed
    WHERE run_id IN (SELECT id FROM counted WHERE host <> 'real') AND t_us >= %(at_us)s
)
INSERT INTO labs_runcommand (run_id, seq, client_id, at_us, action, args, created_at)
SELECT id, revision, %(client_id)s, %(at_us)s, %(action)s, %(args)s, now() FROM counted
RETURNING seq
"""


@dataclass(frozen=True, slots=True, kw_only=True)
class Accepted:
    """Where a command went: `run` differs from the one asked where it made a branch."""

    run: uuid.UUID
    seq: int
    revision: int
    at_us: int


def log_of(run: Run, after: int = 0) -> list[Command]:
    """The command log in order, without its first `after` commands."""
    rows = fetch_rows(LOG, given={"run": run.pk, "after": after})
    return [Command(seq, at_us, action, json.loads(args)) for seq, at_us, action, args in rows]


def head(run_id: uuid.UUID) -> tuple[Run | None, int]:
    """The run, and the moment of its last command."""
    for *values, last_us in fetch_rows(RUN, given={"run": run_id}):
        run = Run.from_db("default", FIELDS, values)
        run.parameters = json.loads(run.parameters)
        return run, last_us or 0
    return None, 0


def append(
    user: User,
    run_id: uuid.UUID,
    *,
    client_id: uuid.UUID,
    revision: int,
    at_us: int,
    action: str,
    args: Mapping[str, Any],
    branch: bool,
    known: Run | None = None,
) -> Accepted:
    """Add a command to the log, or to a branch of it. The same `client_id` again gets the same
    answer. Raises RunRequestRefused.

    Somebody waits for it, and on a busy machine each question to the database is a wait of its own:
    two are enough. What was read without a lock still holds when the command is added, since it is
    added to that revision or not at all. A caller that has read the run before (`known`) mostly
    needs only one question.
    """
    if known is not None and not (branch or known.recorded) and rights(user, known).act:
        known = shallow_copy(known)
        known.revision = revision
        with suppress(RunRequestRefused):  # the run as it is now decides on the reason
            _check(known, at_us, action, args)
            if _add(known, client_id, at_us, action, args):
                return Accepted(run=run_id, seq=revision + 1, revision=revision + 1, at_us=at_us)
    run, last_us = head(run_id)
    if run is None or not rights(user, run).act:
        raise RunRequestRefused(
            "denied", "This run is not yours to change. Start one of your own from the lab's page."
        )
    if run.recorded:
        at_us = _present_us(run)
    elif branch:
        return _branch(run, client_id, revision, at_us, action, args)
    if revision == run.revision:
        _check(run, at_us, action, args)
        if at_us < last_us:
            raise RunRequestRefused(
                "past",
                f"There is already a later command, at {last_us / 1e6:.2f} s. If you act "
                "here, you start a new try.",
                revision,
            )
        if _add(run, client_id, at_us, action, args):
            return Accepted(run=run.pk, seq=revision + 1, revision=revision + 1, at_us=at_us)
    return _already_done(run, client_id) or _stale(run)


def _present_us(run: Run) -> int:
    """A run in real time takes commands while it lasts, and only for the present."""
    recording = recordings.unfinished().filter(pk=run.pk).first()
    if recording is None or run.host not in (Run.Host.WALL_CLOCK, Run.Host.REAL):
        raise RunRequestRefused(
            "unavailable", "This is a recording. You can watch it, but not change it."
        )
    return recording.until_us


def _add(run: Run, client_id: uuid.UUID, at_us: int, action: str, args: Mapping[str, Any]) -> bool:
    """The next line of the log, and all that goes with it. False where the run has a newer
    revision, a later command or another owner, or its owner used the id before.
    """
    given: dict[str, Any] = {
        "run": run.pk,
        "revision": run.revision,
        "owner": run.owner_id,
        "client_id": client_id,
        "at_us": at_us,
        "action": action,
    }
    return bool(fetch_rows(HOLD, ADD, given=given | {"args": json.dumps(args)}))


def _branch(
    run: Run, client_id: uuid.UUID, revision: int, at_us: int, action: str, args: Mapping[str, Any]
) -> Accepted:
    """A new run with the log up to this moment, and the command. The parent's row is held, so that
    a retry makes no second one.
    """
    with transaction.atomic():
        run = Run.objects.select_for_update().order_by().get(pk=run.pk)
        done = _already_done(run, client_id)
        if done is not None:
            return done
        if revision != run.revision:
            _stale(run)
        _check(run, at_us, action, args)
        check_room(run.owner)
        copy = copy_of(run, run.owner, Run.Origin.BRANCH, at_us, host=run.host)
        _add(copy, client_id, at_us, action, args)
        return Accepted(run=copy.pk, seq=copy.revision + 1, revision=copy.revision + 1, at_us=at_us)


def _stale(run: Run) -> NoReturn:
    newest = Run.objects.filter(pk=run.pk).values_list("revision", flat=True).first()
    raise RunRequestRefused(
        "stale",
        "This run was changed elsewhere, perhaps in another tab. It is up to date now; try again.",
        newest,
    )


def _already_done(run: Run, client_id: uuid.UUID) -> Accepted | None:
    before = RunCommand.objects.filter(client_id=client_id, run__owner_id=run.owner_id).order_by(
        "seq"
    )
    found = before.values_list("run_id", "seq", "at_us", "run__revision", "run__parent_id")[:1]
    for held, seq, at_us, revision, parent in found:
        if held != run.pk and parent != run.pk:
            raise RunRequestRefused("bad_args", "This command id was already used in another run.")
        return Accepted(run=held, seq=seq, revision=revision, at_us=at_us)
    return None


def _check(run: Run, at_us: int, action: str, args: Mapping[str, Any]) -> None:
    if run.revision >= limits.COMMANDS_MAX:
        raise RunRequestRefused(
            "limit", f"A run takes at most {limits.COMMANDS_MAX} commands. Start a new one."
        )
    if not run.recorded and not 0 <= at_us < limits.RUN_US_MAX:
        raise RunRequestRefused(
            "limit",
            f"A run lasts {limits.RUN_US_MAX // 1_000_000} s of its own time. Go back and branch, "
            f"or start a new one.",
        )
    check_action(run, action, args)
