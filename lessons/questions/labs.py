"""What questions about labs share: the lab they name, its scenario, its parameters.

A parameter may be written as alternatives, `:nodes: 3|5|7`: each student gets one of them, drawn
from the item's seed.
"""

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import replace
from hashlib import blake2b
from typing import Any

from labs import catalog, runs
from labs.engine.definition import Lab
from labs.engine.errors import LabError
from lessons.content.blocks import LabBlock
from lessons.content.lab_references import range_of, values_of, wrong_lab
from lessons.content.problems import Problem, one_of
from lessons.questions.forms import Field, Options, select
from lessons.questions.model import LabInfo, Question, Raw
from lessons.questions.registry import COMMON
from lessons.questions.workers import NotReady

EXAMPLE = ":lab: raft"
APART = "|"
PARAMETERS = "Parameters of the lab"
_trial_runs = ContextVar("trial_runs", default=True)


def setting(raw: Raw, own: Collection[str]) -> dict[str, Any]:
    """The run a question is about. Options that are nobody's are parameters of the lab."""
    reserved = {*COMMON, *own, "lab", "scenario", "seed"}
    parameters = {name: value for name, value in raw.options.items() if name not in reserved}
    return {
        "lab": raw.options.get("lab", ""),
        "scenario": raw.options.get("scenario"),
        "parameters": parameters,
    }


def run_in_words(spec: Mapping[str, Any]) -> str:
    """For authors: where the key comes from."""
    scenario = f", scenario {spec['scenario']}" if spec["scenario"] else ""
    return f"A run of the lab {spec['lab']}{scenario}, with the student's own seed."


def no_seed(raw: Raw) -> list[Problem]:
    if "seed" not in raw.options:
        return []
    what, expected = (
        "The question names a seed.",
        "none: each student gets a seed of their own, drawn with the attempt.",
    )
    return [Problem(line=raw.line, what=what, expected=expected, example=EXAMPLE)]


def alternatives(written: str) -> list[str]:
    """`3|5|7`: three; most values are the only one."""
    return [one.strip() for one in written.split(APART)]


def covering(parameters: Mapping[str, str]) -> Iterator[dict[str, str]]:
    """Choices of one alternative each, as few as it takes for every alternative to be among
    them.
    """
    options = {name: alternatives(written) for name, written in parameters.items()}
    for number in range(max(map(len, options.values()), default=1)):
        yield {name: of[number % len(of)] for name, of in options.items()}


def wrong_setting(
    question: Question, lab_info: LabInfo
) -> tuple[list[Problem], Mapping[str, Any] | None]:
    """What is wrong with the run under any of its alternatives, and what its lab declares."""
    wanted = question.spec
    info = lab_info(wanted["lab"]) if wanted["lab"] else None
    found: dict[Problem, None] = {}
    for chosen in covering(wanted["parameters"]):
        block = LabBlock(
            line=question.line,
            lab=wanted["lab"],
            name=question.uid,
            scenario=wanted["scenario"],
            parameters=chosen,
        )
        found |= dict.fromkeys(wrong_lab(block, info))
    if not wanted["lab"]:
        return [replace(problem, advice="Choose a lab.") for problem in found], info
    return list(found), info


def unknown(
    question: Question, what: str, name: str, known: Collection[str], example: str
) -> Problem:
    expected = one_of(name, sorted(known)) if known else f"a lab that has {what}s."
    return Problem(
        line=question.line,
        what=f"The lab {question.spec['lab']} has no {what} {name[:40]!r}.",
        expected=expected,
        example=example,
        advice="" if name else f"Choose a {what}." if known else f"Choose a lab that has {what}s.",
    )


# The author's form


def chosen(options: Options) -> Mapping[str, Any]:
    """What the lab of a question declares. Empty until one is chosen."""
    slug = options.get("lab", "")
    return runs.lab(slug).info() if slug in catalog.slugs() else {}


def titles(info: Mapping[str, Any], of: str) -> tuple[tuple[str, str], ...]:
    return tuple((one["name"], one["title"]) for one in info.get(of, ()))


def fields(info: Mapping[str, Any], needs: str, *own: Field) -> tuple[Field, ...]:
    """A choice of the labs that declare `needs`. Once one is chosen, the rest follows."""
    every = (runs.lab(slug).info() for slug in catalog.slugs())
    lab = select("lab", "Lab", ((one["slug"], one["title"]) for one in every if one[needs]))
    if not info:
        return (lab,)
    scenario = select("scenario", "Scenario", titles(info, "scenarios"), "The usual one")
    return (lab, scenario, *own, *map(parameter_field, info["parameters"]))


def parameter_field(parameter: Mapping[str, Any]) -> Field:
    return Field(
        name=parameter["name"],
        label=parameter["label"],
        placeholder="as in the scenario",
        help=range_of(parameter),
        group=PARAMETERS,
    )


# What is dealt


def number_of(seed: str, *purpose: object) -> int:
    """64 bits for a purpose, the same for the same seed everywhere."""
    return int.from_bytes(
        blake2b("/".join((seed, *map(str, purpose))).encode(), digest_size=8).digest(), "big"
    )


def run_seed(seed: str, number: int = 0) -> int:
    """The seed of a run; the next one where that run is of no use."""
    return number_of(seed, "run", number) % (runs.SEED_MAX + 1)


def drawn(parameters: Mapping[str, str], seed: str) -> dict[str, str]:
    """One alternative of each parameter, as written."""
    options = {name: alternatives(written) for name, written in parameters.items()}
    return {name: of[number_of(seed, "parameter", name) % len(of)] for name, of in options.items()}


def values(lab: Lab, written: Mapping[str, str]) -> dict[str, Any]:
    """Parameters as the lab takes them, of those that stand in a text."""
    return values_of(written, lab.info())


def in_words(lab: Lab, values: Mapping[str, Any], names: Iterable[str]) -> list[list[str]]:
    """`[label, value]` of these parameters, for who has to reason with them."""
    known = {one.name: one for one in lab.parameters}
    words = {True: "on", False: "off"}
    return [
        [
            known[name].label,
            words[values[name]]
            if known[name].type == "bool"
            else f"{values[name]} {known[name].unit}".strip(),
        ]
        for name in names
    ]


@contextmanager
def trial_runs(wanted: bool) -> Iterator[None]:
    """Whether `tried` simulates runs in this block. They are most of the time of a check."""
    before = _trial_runs.set(wanted)
    try:
        yield
    finally:
        _trial_runs.reset(before)


def are_trials_wanted() -> bool:
    return _trial_runs.get()


def report_pending(question: Question) -> Problem:
    what = "The site is still trying this question's lab runs. Try again in a minute."
    advice = "The site is trying this question's variants. You can keep writing."
    return Problem(
        line=question.line, what=what, expected="", example="", advice=advice, is_pending=True
    )


def tried(
    question: Question, what: Callable[[], Any], expected: str, example: str
) -> list[Problem]:
    """What a lab refuses, as a problem of the question."""
    if not are_trials_wanted():
        return []
    try:
        what()
    except NotReady:
        return [report_pending(question)]
    except LabError as error:
        return [
            Problem(
                line=question.line,
                what=str(error),
                expected=expected,
                example=example,
                advice=str(error),
            )
        ]
    return []
