"""What questions ask of runs: a run is replayed, looked at, and perhaps played afterwards by who
answered.

A question names a lab, a scenario, parameters, a script of its own, tables to show and a quantity
to measure; the seed is the student's. `look` computes what is shown and what is asked for, `play`
makes a run of it. All that goes in and out is plain data, since it is kept with attempts and
grades.
"""

import json
import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from functools import lru_cache
from hashlib import sha256
from math import isfinite
from typing import Any

import msgspec
from django.core.cache import cache
from django.db import transaction

from labs import releases, runs
from labs.catalog import find
from labs.engine.commands import Command
from labs.engine.definition import Arg, Lab
from labs.engine.diagrams import Diagram
from labs.engine.errors import LabError, ParameterError
from labs.engine.measures import Dealer, Given, Measure, Measured, Moment, Table, Unclear
from labs.live.checkpoints import code_digest
from labs.models import Run, RunCommand
from labs.releases import installed
from labs.runs import faults, versions, workers
from labs.users import AnyUser, require_user

CALL = re.compile(r"(?P<action>[a-z][a-z0-9_]*)\((?P<args>[^()]*)\)")
CALL_EXAMPLE = "crash(node=n3)"
LOOKS_KEPT = 256  # of a process
SHARED_S = 6 * 3600  # longer than an exam
Line = tuple[int, str, dict[str, Any]]  # at_us, action, args


class Unavailable(LabError):
    """The lab is not here any more in the version a question was dealt under, so its run cannot be
    computed again.
    """


@dataclass(frozen=True, slots=True, kw_only=True)
class Asked:
    """What a question asks of one run. `script`: lines `[at_us, action, args]`; `shows` and
    `measure`: `[name, at_us]`, 0 where the moment does not matter. `parameters` are those that
    differ from the scenario's.
    """

    lab: str
    scenario: str | None
    parameters: Mapping[str, Any]
    seed: int
    script: Sequence[Sequence[Any]]
    shows: Sequence[Sequence[Any]]
    measure: Sequence[Any]


@dataclass(frozen=True, slots=True, kw_only=True)
class Observation:
    """What was found. `digest` is that of the run's chunks up to and with the last moment, as
    `python -m labs.catalog` prints it.
    """

    tables: tuple[Table, ...]
    measured: Measured
    digest: str


def look(asked: Asked, lab: Lab | None = None) -> Observation:
    """Replay the run and look, in this version of the lab or else the installed one. Raises Unclear
    where its answer does not follow from what is shown, ParameterError or runs.RunRequestRefused
    where what is asked does not fit the lab, and LabFaulty. A request asks a worker and waits, so
    it can also get NotReady.
    """
    written = json.dumps([getattr(asked, name) for name in Asked.__slots__], sort_keys=True)
    lab = lab or _installed(asked.lab)
    if workers.current.get() is None:
        return _look(written, lab)
    version = {"lab_version": lab.version, "engine_version": releases.engine_version_of(lab)}
    return _decode_observation(_look_on_worker(written, {"lab": lab.slug, **version}))


@workers.on_live_worker
def _look_on_worker(written: str, version: Mapping[str, Any]) -> dict[str, Any]:
    observation = _look(written, lab_of(version))
    encoded: dict[str, Any] = json.loads(msgspec.json.encode(observation))
    for table, fields in zip(observation.tables, encoded["tables"], strict=True):
        fields["kind"] = type(getattr(table, "diagram", None)).__name__
    return encoded


def _decode_observation(encoded: Mapping[str, Any]) -> Observation:
    diagrams = {kind.__name__: kind for kind in Diagram.__subclasses__()}
    tables = tuple(
        Table(
            title=table["title"],
            columns=tuple(table["columns"]),
            rows=tuple(map(tuple, table["rows"])),
            diagram=diagrams[table["kind"]](**table["diagram"]) if table.get("diagram") else None,
        )
        for table in encoded["tables"]
    )
    measured = msgspec.convert(encoded["measured"], Measured)
    return Observation(tables=tables, measured=measured, digest=encoded["digest"])


def share(lab: Lab, inputs: Any, replay: Callable[[], dict[str, Any]]) -> dict[str, Any]:
    """What `replay` returns, from the site's cache if any process has computed it with this code.

    A class is dealt a few hundred runs, and each web process and marking worker would replay them.
    """
    identity = [code_digest(), lab.slug, lab.version, releases.engine_version_of(lab), inputs]
    key = f"prediction:{sha256(json.dumps(identity, sort_keys=True).encode()).hexdigest()}"
    if (found := cache.get(key)) is None:
        found = replay()
        cache.set(key, found, SHARED_S)
    return found


def _installed(slug: str) -> Lab:
    return runs.resolve(slug, None, None)[0]


@lru_cache(maxsize=LOOKS_KEPT)
def _look(written: str, lab: Lab) -> Observation:
    asked = Asked(**dict(zip(Asked.__slots__, json.loads(written), strict=True)))
    _, scenario, parameters = runs.resolve_in(lab, asked.scenario, asked.parameters)
    shown = [(given_of(lab, name), at_us) for name, at_us in asked.shows]
    measure, measured_us = measure_of(lab, asked.measure[0]), asked.measure[1]
    tables: dict[int, Table] = {}
    found: list[Measured] = []

    def take(moment: Moment) -> None:
        for number, (given, at_us) in enumerate(shown):
            if at_us == moment.at_us:
                tables[number] = given.show(moment)
        if measured_us == moment.at_us:
            found.append(measure.take(moment))

    commands = _log(lab, scenario.name, asked.parameters, asked.script)
    with faults.contain(faults.identify(lab, parameters, "prediction", written)):
        digest = releases.module(lab, "engine.measures").replay(
            lab,
            parameters,
            asked.seed,
            commands,
            dict.fromkeys([*(at_us for _, at_us in shown), measured_us], take),
        )
    return Observation(
        tables=tuple(tables[number] for number in sorted(tables)), measured=found[0], digest=digest
    )


def measure_of(lab: Lab, name: str) -> Measure:
    return _named(lab, "measure", name, lab.measures)


def given_of(lab: Lab, name: str) -> Given:
    return _named(lab, "given", name, lab.givens)


def dealer_of(lab: Lab, name: str) -> Dealer:
    dealer: Dealer = _named(lab, "dealer", name, lab.dealers)
    return dealer


def _named(lab: Lab, what: str, name: str, of: Sequence[Any]) -> Any:
    found = next((one for one in of if one.name == name), None)
    if found is None:
        raise ParameterError(
            f"{lab.title} has no {what} {name[:60]!r}; it has "
            f"{', '.join(one.name for one in of) or 'none'}."
        )
    return found


# The script


def line(slug: str, at_us: int, written: str, parameters: Mapping[str, Any]) -> Line:
    """What stands in a question as a step's name, `crash-leader`, or as an action of the lab,
    `partition(nodes=n1+leader)`: arguments apart by semicolons, nodes by plus signs. Raises
    ParameterError.
    """
    lab = find(slug)
    step = next((one for one in lab.steps if one.name == written), None)
    if step is not None:
        return at_us, step.action, dict(step.args)
    call = CALL.fullmatch(written)
    if not call:
        raise ParameterError(
            f"{lab.title} has no step {written[:60]!r}; an action is written as {CALL_EXAMPLE}."
        )
    accepted = (*lab.actions, *getattr(lab, "retired_actions", ()))  # as in `runs.check_action`
    action = next((one for one in accepted if one.name == call["action"]), None)
    if action is None:
        raise ParameterError(
            f"There is no action {call['action'][:60]!r}; expected one of "
            f"{', '.join(a.name for a in lab.actions)}."
        )
    pairs = dict(
        part.strip().partition("=")[::2] for part in call["args"].split(";") if part.strip()
    )
    known = {arg.name: arg for arg in action.args}
    args = {name: _value(value, known.get(name)) for name, value in pairs.items()}
    return at_us, action.name, lab.check_action(action.name, args, lab.check_parameters(parameters))


def _value(written: str, arg: Arg | None) -> Any:
    if arg is not None and arg.type == "nodes":
        return written.split("+")
    if arg is not None and arg.type == "int":
        return int(written) if re.fullmatch(r"-?\d{1,9}", written) else written
    return written


def log(
    slug: str, scenario: str | None, parameters: Mapping[str, Any], script: Sequence[Sequence[Any]]
) -> tuple[Command, ...]:
    """The scenario's script and the question's, as the log of one run. Raises
    runs.RunRequestRefused, ParameterError.
    """
    return _log(_installed(slug), scenario, parameters, script)


def _log(
    lab: Lab, scenario: str | None, parameters: Mapping[str, Any], script: Sequence[Sequence[Any]]
) -> tuple[Command, ...]:
    _, chosen, settings = runs.resolve_in(lab, scenario, parameters)
    own = [
        (at_us, action, lab.check_action(action, args, settings)) for at_us, action, args in script
    ]
    merged = sorted([*chosen.script, *own], key=lambda entry: entry[0])
    return tuple(
        Command(seq, at_us, action, args) for seq, (at_us, action, args) in enumerate(merged, 1)
    )


# What is kept, and what becomes of it


def is_current(kept: Mapping[str, Any]) -> bool:
    """Whether the installed lab has the version that this was dealt under."""
    lab = installed.lab(kept["lab"])
    return lab is not None and lab.version == kept["lab_version"]


def lab_of(kept: Mapping[str, Any]) -> Lab:
    """The lab in the version that this was dealt under. Raises Unavailable."""
    if lab := versions.find(kept["lab"], kept["lab_version"], kept["engine_version"]):
        return lab
    raise Unavailable(
        f"This was asked of version {kept['lab_version']} of the lab {kept['lab']}, which is gone."
    )


def facts(asked: Asked, looked: Observation, lab: Lab | None = None) -> dict[str, Any]:
    """What is kept with a grade: enough to compute the very run again, and what came out of it."""
    lab, scenario, _ = runs.resolve_in(
        lab or _installed(asked.lab), asked.scenario, asked.parameters
    )
    return {
        "lab": lab.slug,
        "lab_version": lab.version,
        "engine_version": releases.engine_version_of(lab),
        "scenario": scenario.name,
        "parameters": dict(asked.parameters),
        "seed": asked.seed,
        "script": [list(entry) for entry in asked.script],
        "measure": asked.measure[0],
        "at_us": asked.measure[1],
        "measured": looked.measured.value,
        "why": looked.measured.why,
        "rows": list(getattr(looked.measured, "rows", ())),  # older engines have none
        "mistakes": _select_mistakes(measure_of(lab, asked.measure[0]), looked.measured),
        "opens_us": _find_opening_us(asked),
        "digest": looked.digest,
    }


def _select_mistakes(measure: Measure, measured: Measured) -> dict[str, str]:
    """Return the feedback by wrong answer. A count and its set share one `Measured`, so the number
    3 and the row "3" are told apart by their types.
    """
    selected: dict[str, str] = {}
    for answer, feedback in getattr(measured, "mistakes", ()):  # older engines have none
        if isinstance(answer, str):
            if measure.kind == "set" or (measure.kind != "number" and answer != measured.value):
                selected.setdefault(answer, feedback)
        elif measure.kind == "number" and isfinite(answer):
            number = round(float(answer), 6)
            if number != float(measured.value):
                selected.setdefault(str(number), feedback)
    return selected


def _find_opening_us(asked: Asked) -> int:
    """Where the events that decide the answer begin: at the state that was shown, or else at the
    script's last action, or else at the start.
    """
    shown_us = [at_us for _, at_us in asked.shows if 0 < at_us < asked.measure[1]]
    acted_us = [at_us for at_us, *_ in asked.script if at_us <= asked.measure[1]]
    return int(max(shown_us or acted_us, default=0))


@transaction.atomic
def play(user: AnyUser, facts: Mapping[str, Any], place: str) -> Run:
    """The run a question asked about, for its student to play; `facts["opens_us"]` is where to
    open it. It is a copy of what the question did, so it counts for no challenge. Raises
    runs.RunRequestRefused, Unavailable.
    """
    lab, scenario, parameters = lab_of(facts), facts["scenario"], facts["parameters"]
    commands = _log(lab, scenario, parameters, facts["script"])
    owner = require_user(user)
    run = runs.create(owner, lab.slug, scenario, parameters, facts["seed"], place, version=lab)
    run.origin, run.revision = Run.Origin.COPY, len(commands)
    run.save(update_fields=["origin", "revision"])
    run.commands.all().delete()
    RunCommand.objects.bulk_create(
        RunCommand(run=run, seq=c.seq, at_us=c.at_us, action=c.action, args=c.args)
        for c in commands
    )
    return run


__all__ = [
    "Asked",
    "Observation",
    "Unavailable",
    "Unclear",
    "dealer_of",
    "facts",
    "given_of",
    "is_current",
    "lab_of",
    "line",
    "log",
    "look",
    "measure_of",
    "play",
    "share",
]
