"""What differs between two versions of a question, as far as it decides about marks, in words."""

import difflib
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from lessons.item_bank import question_store
from lessons.models import QuestionVersion
from lessons.questions import registry, rendering, rubrics
from lessons.questions.registry import FORMULAS

WORDS_MAX = 300  # characters of one side of a change


@dataclass(frozen=True, slots=True, kw_only=True)
class Change:
    """`what`: the key, the rule, the points, the parts. `was` and `becomes` in words."""

    what: str
    was: str
    becomes: str


UNCHOSEN = Change(
    what="rule",
    was="only a run that its student chose counts",
    becomes="a run that met the challenge counts where none was chosen",
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Line:
    """Of the difference between two sources. `mark`: what a screen reader hears."""

    sign: str
    text: str

    @property
    def mark(self) -> str:
        return {"+": "added", "-": "removed"}.get(self.sign, "")


def changes(old: QuestionVersion, new: QuestionVersion) -> list[Change]:
    """What makes another mark possible. Another wording or another feedback is none of it, except
    in a rubric, whose words the staff mark by.
    """
    found: list[Change] = []
    if (FORMULAS in old.key) != (FORMULAS in new.key):  # neither can judge the other's answers
        return found
    if old.points != new.points:
        found.append(Change(what="points", was=plain(old.points), becomes=plain(new.points)))
    if registry.type_of(new.question.type).by_hand:
        return [*found, *of_rubric(old, new)]
    if old.rule != new.rule:
        words = registry.type_of(new.question.type).rule_words
        was, becomes = (words.get(one.rule, one.rule) for one in (old, new))
        found.append(Change(what="rule", was=was, becomes=becomes))
    if old.key != new.key:
        found += list(of_key(old, new))
    if ids(old.spec) != ids(new.spec):
        found.append(
            Change(
                what="parts",
                was=listed(sorted(ids(old.spec)), {}),
                becomes=listed(sorted(ids(new.spec)), {}),
            )
        )
    is_rule_retired = old.rule in registry.type_of(new.question.type).former_rules
    return [] if is_rule_retired and [change.what for change in found] == ["rule"] else found


def of_rubric(old: QuestionVersion, new: QuestionVersion) -> Iterator[Change]:
    before, after = criteria_of(old), criteria_of(new)
    for name in before | after:
        was, becomes = before.get(name), after.get(name)
        if was != becomes:
            guided = bool(was and becomes and was.guidance_html != becomes.guidance_html)
            yield Change(
                what="rubric",
                was=describe_criterion(was, guided) if was else "without this criterion",
                becomes=describe_criterion(becomes, guided)
                if becomes
                else "without this criterion",
            )


def criteria_of(version: QuestionVersion) -> dict[str, rubrics.Criterion]:
    question = question_store.load_question(version)
    return {one.id: one for one in rubrics.criteria(question)} if question.items else {}


def describe_criterion(criterion: rubrics.Criterion, with_guidance: bool) -> str:
    points = f"{plain(criterion.points)} point{'' if criterion.points == 1 else 's'}"
    guidance = rendering.words(criterion.guidance_html) if with_guidance else ""
    return f"{rendering.quoted([criterion.html])}, {points}{guidance and ': '}{guidance}"


def of_key(old: QuestionVersion, new: QuestionVersion) -> Iterator[Change]:
    names = [texts(version.spec) for version in (old, new)]
    if all(FORMULAS in version.key for version in (old, new)):  # the rest is only a sample's
        before, after = ("; ".join(version.key[FORMULAS]) for version in (old, new))
        if before != after:
            before, after = name_formulas(old, new), name_formulas(new, old)
            yield Change(what="key", was=said(before, {}), becomes=said(after, {}))
        return
    for part in [*old.key, *(one for one in new.key if one not in old.key)]:
        was, becomes = old.key.get(part), new.key.get(part)
        if was != becomes:
            what = "key" if len(new.key) == 1 else f"key, {part}"
            yield Change(what=what, was=said(was, names[0]), becomes=said(becomes, names[1]))


def name_formulas(version: QuestionVersion, other: QuestionVersion) -> str:
    """The lines of a template's key that differ, with each choice's words in place of its id."""
    template = registry.find_template(question_store.load_question(version))
    names = (
        {answer.id: answer.written for answer in template.answers if answer.id} if template else {}
    )
    own = version.key[FORMULAS]
    changed = [line for line in own if line not in other.key[FORMULAS]] or own
    split = (line.partition(" if ") for line in changed)
    return "; ".join(
        (f"“{names[id]}”" if id in names else id) + word + rest for id, word, rest in split
    )


def said(value: Any, names: Mapping[str, str]) -> str:
    """A part of a key in one line: ids with the words they stand for."""
    text = "nothing" if value in (None, [], {}) else listed(value, names)
    return text if len(text) <= WORDS_MAX else text[: WORDS_MAX - 1] + "…"


def listed(value: Any, names: Mapping[str, str]) -> str:
    if isinstance(value, Mapping):
        return ", ".join(f"{one} {listed(entry, {})}" for one, entry in value.items())
    if isinstance(value, list):
        return ("; " if any(isinstance(one, list | dict) for one in value) else ", ").join(
            listed(one, names) for one in value
        )
    if value not in names:
        return str(value)
    letter = f"{value} " if len(value) == 1 else ""  # the editor's random ids mean nothing
    return f"{letter}“{names[value]}”"


def plain(value: Any) -> str:
    text = format(value, "f")
    return text.rstrip("0").rstrip(".") if "." in text else text


def parts(spec: Any) -> Iterator[Mapping[str, Any]]:
    """Everything in a spec that has an id, however deep."""
    if isinstance(spec, Mapping):
        if isinstance(spec.get("id"), str):
            yield spec
        spec = list(spec.values())
    if isinstance(spec, list):
        for one in spec:
            yield from parts(one)


def ids(spec: Any) -> set[str]:
    return {part["id"] for part in parts(spec)}


def texts(spec: Any) -> dict[str, str]:
    return {part["id"]: part["text"] for part in parts(spec) if part.get("text")}


def difference(old: QuestionVersion, new: QuestionVersion) -> list[Line]:
    """Of the sources, line by line, with what stands around each change."""
    lines = list(
        difflib.unified_diff(old.source.splitlines(), new.source.splitlines(), n=2, lineterm="")
    )
    return [
        Line(sign="", text="…") if line[0] == "@" else Line(sign=line[0], text=line[1:])
        for line in lines[2:]
    ]
