"""Graded challenges: whose run counts, and what its replay says.

What a player shows while it plays is advisory. A grade comes from here: the run is computed anew
from lab version, parameters, seed and command log, and its goal is judged on the way. Nothing a
browser sent is believed but the commands themselves.

How far. A goal counts if it is met at or before the last command plus `SPAN_US`, and never beyond
the length of a run. The replay stops at the end of the chunk in which it was met. A run is
judged by the version of the lab that made it. Where that code is gone there is no verdict, which is
nobody's fault.

A run on real servers cannot be replayed. Its goal was judged by the worker that recorded it, and
the verdict is read from the recording.
"""

import json
import uuid
from collections.abc import Collection, Mapping, Sequence
from contextlib import suppress
from dataclasses import asdict, dataclass, replace
from datetime import datetime
from hashlib import blake2b
from typing import Any, Literal

import msgspec
from django.db.models import Max, Q

from labs import runs
from labs.engine import limits
from labs.engine.commands import Command
from labs.engine.definition import ENGINE_VERSION, Lab
from labs.engine.errors import LabError
from labs.engine.events import GoalEvent
from labs.engine.simulation import Simulation
from labs.models import ChallengePassed, LabFault, Run
from labs.runs import RunSpec, copies, faults, recordings, versions, workers
from labs.runs.known_labs import find, is_real
from labs.runs.spec import played
from labs.users import User

SPAN_US = 120_000_000  # virtual: so long after the last command a goal may still be met
SECONDS = 90.0  # on the wall, for one replay
ALONE_US = 5_000_000  # virtual: so far a run is looked at that nobody touches
SEED_WAIT_S = 5.0  # of a request, for workers to try the seeds of its challenges
FAMILY_MAX = 500  # branches of branches
SEEN_MAX = 5  # runs in which a goal was seen to be met that are kept where none was chosen

Outcome = Literal["met", "not_met", "unavailable", "unfinished"]


class Unfinished(LabError):
    """The replay took too long, perhaps since the machine is busy. It can be tried again."""


class Unavailable(LabError):
    """The lab is not here any more in the version of the run, so nothing can be said about it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ChallengeResult:
    """`met` alone passes. `percent` and `text` are those of the goal at the end; `evidence` are
    seqs of events, `t_us` the moment it was met. `digest` is that of the run's chunks up to and
    with that moment (else to the bound), as `python -m labs.catalog` prints it.
    """

    outcome: Outcome
    percent: int = 0
    text: str = ""
    evidence: tuple[int, ...] = ()
    t_us: int | None = None
    digest: str = ""
    commands_digest: str
    lab_version: int
    engine_version: int

    @property
    def met(self) -> bool:
        return self.outcome == "met"

    def facts(self) -> dict[str, Any]:
        """As plain data."""
        return asdict(self) | {"evidence": list(self.evidence)}


# The verdict


def verify(
    run: Run, challenge: str, *, until_us: int | None = None, seconds: float = SECONDS
) -> ChallengeResult:
    """What a replay of this run says of the challenge, up to `until_us` if that is earlier than the
    bound.
    """
    goes_on = run.recorded and recordings.unfinished().filter(pk=run.pk).exists()
    found = verified(RunSpec.of(run), challenge, until_us=until_us, seconds=seconds)
    return replace(found, outcome="unfinished") if goes_on and not found.met else found


def verified(
    one: RunSpec, challenge: str, *, until_us: int | None = None, seconds: float = SECONDS
) -> ChallengeResult:
    """The same of a run that was written down. Raises LookupError for a challenge that its lab does
    not have, and LabFaulty.
    """
    same: dict[str, Any] = {
        "commands_digest": commands_digest(one.commands),
        "lab_version": one.lab_version,
        "engine_version": one.engine_version,
    }
    lab = runs.code_of(one)
    if lab is None:
        text = (
            f"This run was made with version {one.lab_version} of the lab, which is not here "
            f"any more."
        )
        return ChallengeResult(outcome="unavailable", text=text, **same)
    start = {found.name: found.goal.start for found in lab.challenges}[challenge]
    if one.goals is not None:
        recorded = next((goal for goal in one.goals if goal.challenge == challenge), None)
        return result_of(recorded, start, **same)
    bound = bound_us(one.commands)
    bound = bound if until_us is None else min(bound, until_us)
    with faults.contain(identify_replay(one), is_for_marks=True):
        engine, newest = one.begin(), None
        for _, events in played(engine, one.commands, bound + 1, seconds):
            for event in events:
                if (
                    isinstance(event, GoalEvent)
                    and event.challenge == challenge
                    and event.t_us <= bound
                ):
                    newest = event
            if newest is not None and newest.progress >= 1:
                break
        else:
            if engine.frontier_us <= bound and not engine.finished:
                text = (
                    f"The replay came to {engine.frontier_us / 1e6:.0f} s of the run and was "
                    "stopped. The site tries again later."
                )
                return ChallengeResult(outcome="unfinished", text=text, **same)
    return result_of(newest, start, digest=engine.digest, **same)


def identify_replay(spec: RunSpec) -> faults.Subject:
    inputs = spec.seed, commands_digest(spec.commands)
    return faults.identify(runs.lab_of(spec), spec.parameters, faults.REPLAY, *inputs)


def has_failed(run: Run) -> bool:
    """Whether a fault of the lab has ended the replay of this run as it is now."""
    known = LabFault.objects.filter(lab=run.lab)
    return known.exists() and known.filter(**identify_replay(RunSpec.of(run))._asdict()).exists()


def result_of(newest: GoalEvent | None, start: str, **same: Any) -> ChallengeResult:
    if newest is None:
        return ChallengeResult(outcome="not_met", text=start, **same)
    met = newest.progress >= 1
    return ChallengeResult(
        outcome="met" if met else "not_met",
        percent=round(newest.progress * 100),
        text=newest.text,
        evidence=tuple(newest.evidence),
        t_us=newest.t_us if met else None,
        **same,
    )


def bound_us(commands: Sequence[Command]) -> int:
    """The last moment at which a goal may be met."""
    return min((commands[-1].at_us if commands else 0) + SPAN_US, limits.RUN_US_MAX)


def commands_digest(commands: Sequence[Command]) -> str:
    """Of a log: the same for the same commands at the same moments, whoever gave them."""
    written = json.dumps(
        [[c.at_us, c.action, c.args] for c in commands], sort_keys=True, separators=(",", ":")
    )
    return blake2b(written.encode(), digest_size=16).hexdigest()


def meets_itself(
    slug: str, scenario: str, parameters: Mapping[str, Any], seed: int, challenge: str
) -> bool:
    """Whether a run reaches the goal soon without anybody's help, as an unlucky first election may.
    Such a seed is nobody's to be given. Busy labs are not asked: a replay takes a second there, and
    their goals need somebody who acts.
    """
    if is_real(slug):
        return False
    return _play_alone(slug, scenario, dict(parameters), seed, challenge)


@workers.on_live_worker
def _play_alone(
    slug: str, scenario: str, parameters: Mapping[str, Any], seed: int, challenge: str
) -> bool:
    lab = find(slug)
    with faults.contain(faults.identify(lab, parameters, "deal", seed)):
        if Simulation(lab, parameters, seed).flows is not None:
            return False
    script = lab.scenario(scenario).script
    commands = tuple(Command(seq, *entry) for seq, entry in enumerate(script, 1))
    alone = RunSpec(
        lab=slug,
        lab_version=lab.version,
        engine_version=ENGINE_VERSION,
        parameters=parameters,
        seed=seed,
        commands=commands,
    )
    return verified(alone, challenge, until_us=ALONE_US).met


def choose_seed(
    slug: str, scenario: str, parameters: Mapping[str, Any], seeds: Sequence[int], challenge: str
) -> int:
    """The first seed under which somebody has to act. An exam must begin even if the lab has a
    fault or no worker answers, so the seed is then left unchecked. Raises NotReady.
    """
    with workers.limit_wait(SEED_WAIT_S), suppress(faults.LabFaulty):
        for seed in seeds:
            try:
                if not meets_itself(slug, scenario, parameters, seed, challenge):
                    return seed
            except workers.NotReady:
                if workers.is_wait_over():
                    return seed
                raise
    return seeds[0]


# Whose run counts


def lab_for(dealt: Mapping[str, Any]) -> Lab | None:
    """The newest version of the lab in which a challenge can be played as it was dealt."""
    for lab in versions.newest_first(dealt["lab"]):
        if any(one.name == dealt["challenge"] for one in lab.challenges):
            with suppress(runs.RunRequestRefused):
                _, _, parameters = runs.resolve_in(lab, dealt["scenario"], dealt["parameters"])
                if includes(parameters, dealt["parameters"]):
                    return lab
    return None


def includes(parameters: Mapping[str, Any], dealt: Mapping[str, Any]) -> bool:
    """A newer version of a lab may have more parameters than were dealt."""
    return dealt.items() <= parameters.items()


def script_of(run: Run) -> Sequence[tuple[int, str, Mapping[str, Any]]]:
    lab = runs.code_of(run)
    return lab.scenario(run.scenario).script if lab else ()


def why_not(
    run: Run, registered: Collection[uuid.UUID], owner: User, dealt: Mapping[str, Any]
) -> str:
    """Why a run does not count, in words for its owner; nothing where it does. `dealt`: lab,
    scenario, all parameters, seed.

    It counts if it is one of the `registered` runs, or a branch of one, of a branch of one, and so
    on, all of them the owner's. Its log begins with the scenario's script; a branch lacks what was
    to come after the moment it left, as any branch does.
    """
    is_dealt = all(getattr(run, name) == dealt[name] for name in ("lab", "scenario", "seed"))
    if not is_dealt or not includes(run.parameters, dealt["parameters"]):
        return "This run is of another lab, scenario or seed than the one you were given."
    one, left_us = run, limits.RUN_US_MAX
    for _ in range(FAMILY_MAX):
        if one.owner_id != owner.pk:
            return "This run, or one that it branched from, is somebody else's."
        if not copies.counts(one):
            return (
                "This run, or one that it branched from, is a copy or was read from a file. "
                "Only what was done here counts."
            )
        if one.pk in registered:
            return (
                ""
                if keeps_script(run, left_us)
                else "This run does not begin with the commands of its scenario."
            )
        if one.origin != Run.Origin.BRANCH or one.parent is None:
            break
        left_us = min(left_us, one.branched_at_us or 0)
        one = one.parent
    return "This run was not started in this attempt, or the run that it branched from was deleted."


def keeps_script(run: Run, left_us: int) -> bool:
    """Whether the log begins with the scenario's script, as far as that went when a branch left at
    `left_us`.
    """
    kept = [(at_us, action, args) for at_us, action, args in script_of(run) if at_us <= left_us]
    log = [(c.at_us, c.action, c.args) for c in runs.log_of(run)]
    return log[: len(kept)] == kept


# What is kept when an attempt ends


def candidates(
    registered: Collection[uuid.UUID],
    owner: User,
    challenge: str,
    until: datetime | None = None,
) -> list[uuid.UUID]:
    """Where the owner chose no run: the registered ones and branches of them that may have met the
    challenge.

    First those in which a worker saw it met, the newest first; then the one in which the owner
    acted last, which no worker may have computed so far yet. No other shows anything that its owner
    could have seen.
    """
    places = Run.objects.filter(pk__in=registered).values("place")
    own = Run.objects.filter(owner=owner.pk, place__in=places, origin__in=copies.ORIGINS_THAT_COUNT)
    before = Q() if until is None else Q(commands__created_at__lte=until)
    own = own if until is None else own.filter(created_at__lte=until)
    found = list(
        own.annotate(acted_at=Max("commands__created_at", filter=before)).order_by("-created_at")
    )
    met = set(
        ChallengePassed.objects.filter(run__in=found, challenge=challenge).values_list(
            "run", flat=True
        )
    )
    acted = [run for run in found if run.pk not in met and run.acted_at and has_own_commands(run)]
    last = sorted(acted, key=lambda run: run.acted_at, reverse=True)[:1]
    return [run.pk for run in [*[run for run in found if run.pk in met][:SEEN_MAX], *last]]


def has_own_commands(run: Run) -> bool:
    """Whether there is more in its log than its scenario's script."""
    return run.origin == Run.Origin.BRANCH or run.revision > len(script_of(run))


def sealed(
    run_id: uuid.UUID,
    registered: Collection[uuid.UUID],
    owner: User,
    dealt: Mapping[str, Any],
    until: datetime | None = None,
) -> dict[str, Any]:
    """A run as plain data, as it is now (or was at `until`): what its owner does later, or deletes,
    changes nothing. `refused` says why it does not count.
    """
    run = Run.objects.filter(pk=run_id).select_related("parent").first()
    if run is None:
        return {"run": str(run_id), "refused": "This run no longer exists."}
    if reason := why_not(run, registered, owner, dealt):
        return {"run": str(run_id), "refused": reason}
    one = RunSpec.of(run, until)
    return {
        "run": str(run.pk),
        "refused": "",
        "lab_version": one.lab_version,
        "engine_version": one.engine_version,
        "log": [[c.at_us, c.action, c.args] for c in one.commands],
    } | (
        {} if one.goals is None else {"goals": msgspec.json.decode(msgspec.json.encode(one.goals))}
    )


def unsealed(kept: Mapping[str, Any], dealt: Mapping[str, Any]) -> RunSpec:
    """The run that `sealed` wrote down and did not refuse. `dealt` is what it was sealed under."""
    return RunSpec(
        lab=dealt["lab"],
        lab_version=kept["lab_version"],
        engine_version=kept["engine_version"],
        parameters=dealt["parameters"],
        seed=dealt["seed"],
        commands=tuple(Command(seq, *entry) for seq, entry in enumerate(kept["log"], 1)),
        goals=msgspec.convert(kept.get("goals"), list[GoalEvent] | None),
    )
