"""The frames that the site sends on a run's socket, besides chunks.

    welcome    the reply to `hello`
    marks      follows it: {revision, chunks: [[index, revision, [events]]]} for the timeline
    accepted   the command is stored; `run` is a new run if the command created a branch
    refused    it is not; `id` is null if the frame was no command or could not be parsed
    rewound    {revision, from_us, index}: the chunks of a new revision replace all from there on
    behind     the player's queue was full, so it must send `hello` again with its last chunk
    verdict    {revision, until_us, verdicts}: the reply to `judge`, null if no worker had time
    busy       {eta_ms}: the workers or Redis are not ready, and the player should ask again
    queued     {position, eta_ms}: waiting for admission or a real cluster; repeated on each change
    admitted   the wait is over, and the player should ask again
    ended      {until_us, text}: follows the last chunk of a recording
    gone       {text}: the run was deleted, a fault of its lab ended it, or its code is missing

The code of a refusal is malformed, denied, unavailable, unknown_action, bad_args, limit, or:

    stale        the run has a newer revision, which the reply names
    past         a later command exists, so the player can ask for a branch
    no_sandbox   no sandbox worker can continue this run on real processes now
"""

import uuid
from typing import Any

from labs import runs
from labs.engine import limits
from labs.engine.events import SCHEMA_VERSION
from labs.live import processes
from labs.models import Run
from labs.runs.rights import Rights


def welcome(run: Run, may: Rights, ahead_us_max: int) -> dict[str, Any]:
    """What the run is and what was done to it, as this browser may see it."""
    shows_parent = run.parent_id and may.manage and not run.shared
    return {
        "kind": "welcome",
        "schema_version": SCHEMA_VERSION,
        "run": str(run.pk),
        "lab": run.lab,
        "lab_version": run.lab_version,
        "host": processes.host_of(run),
        "recorded": run.recorded,
        "seed": run.seed,
        "parameters": run.parameters,
        "challenge": run.challenge,
        "parent": str(run.parent_id) if shows_parent else None,
        "revision": run.revision,
        "commands": [
            {"seq": one.seq, "at_us": one.at_us, "action": one.action, "args": one.args}
            for one in runs.log_of(run)
        ],
        "verdicts": [],
        "rights": {"act": may.act and runs.code_of(run) is not None},
        "limits": {"until_us_max": limits.RUN_US_MAX, "ahead_us_max": ahead_us_max},
    }


def acceptance(done: runs.Accepted, id: uuid.UUID) -> dict[str, Any]:
    """The command with this id is in the log."""
    return {
        "kind": "accepted",
        "id": str(id),
        "run": str(done.run),
        "seq": done.seq,
        "revision": done.revision,
        "at_us": done.at_us,
    }


def refusal(
    code: str, text: str, revision: int | None, id: uuid.UUID | None = None
) -> dict[str, Any]:
    """What was asked is not carried out; `id` is that of a command."""
    return {
        "kind": "refused",
        "id": str(id) if id else None,
        "code": code,
        "text": text,
        "revision": revision,
    }
