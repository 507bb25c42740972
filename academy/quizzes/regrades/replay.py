"""All graded challenges played again: does every verdict, with its evidence and digest, come out as
it was stored?

The final answer of a challenge is a sealed copy of its run's log, so nothing of what its owner did
later matters. Where it is blank though its student had played, the runs as they were then are
played (`modes.unchosen`). What differs means that the lab, the engine or the judging has
changed without its version saying so, or that somebody has been at the database.
"""

import json
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any

from django.db import transaction

from academy.quizzes.attempts import locks
from academy.quizzes.marking import marks
from academy.quizzes.marking.marks import Graded
from academy.quizzes.models import OVER, AttemptItem, GradeEvent, RegradeDelta
from academy.quizzes.regrades import modes
from academy.quizzes.regrades.modes import CannotMark
from lessons.item_bank import question_store
from lessons.questions.model import Mark

BY_SITE = (GradeEvent.Kind.AUTO, GradeEvent.Kind.REGRADE)


@dataclass(frozen=True, slots=True, kw_only=True)
class Replay:
    """One final answer. `was` none: it has no mark by a replay yet. `cannot`: why it could not be
    played again.
    """

    row: Graded
    was: GradeEvent | None = None
    found: Mark | None = None
    cannot: str = ""
    differences: dict[str, tuple[Any, Any]] = field(default_factory=dict)


def replays(school_class: Any = None, lab: str = "", challenge: str = "") -> Iterator[Replay]:
    """Of a class, or of all and of practice; of one lab or challenge, or of all."""
    items = AttemptItem.objects.filter(dealt__has_key="challenge", attempt__state__in=OVER)
    for name, wanted in (
        ("attempt__school_class", school_class),
        ("dealt__lab", lab),
        ("dealt__challenge", challenge),
    ):
        items = items.filter(**{name: wanted}) if wanted else items
    for pk in items.order_by("attempt__started_at", "pk").values_list("pk", flat=True):
        item = AttemptItem.objects.select_related(
            "attempt__user", "attempt__school_class", "question_version__question"
        ).get(pk=pk)
        row = next(
            row for row in marks.graded([item.attempt])[item.attempt_id] if row.item.pk == pk
        )
        row.item = item
        if row.final is not None:
            yield replay(row)


def replay(row: Graded) -> Replay:
    was = stored(row)
    if was is None:
        return Replay(row=row, cannot="It has no mark yet.")
    try:
        found = modes.mark_by(was.question_version, row)
    except CannotMark as cannot:
        return Replay(row=row, was=was, cannot=str(cannot))
    # no run was looked at then, and none makes another mark
    same_blank = "run" not in was.facts and was.fraction == found.fraction
    return Replay(
        row=row, was=was, found=found, differences={} if same_blank else differences(was, found)
    )


def stored(row: Graded) -> GradeEvent | None:
    """The newest mark that came from a replay."""
    found = [
        event
        for event in row.events
        if event.kind in BY_SITE and event.facts.get("decided_by", "version").startswith("version")
    ]
    return found[-1] if found else None


def differences(was: GradeEvent, found: Mark) -> dict[str, tuple[Any, Any]]:
    """Fact by fact: stored, played again."""
    old = {**was.facts, "fraction": str(was.fraction.normalize())}
    new = {
        **plain(found.facts),
        "fraction": str(found.fraction.quantize(modes.FRACTION).normalize()),
    }
    for name in ("decided_by", modes.SEALED):
        old.pop(name, None)
        new.pop(name, None)
    return {
        name: (old.get(name), new.get(name))
        for name in sorted({*old, *new})
        if old.get(name) != new.get(name)
    }


def plain(facts: Mapping[str, Any]) -> dict[str, Any]:
    """As the database gives them back."""
    return json.loads(json.dumps(dict(facts)))


def correct_mark(one: Replay, reason: str) -> bool:
    """Logs what was played again in place of the stored mark, unless another mark counts. It is no
    rule, because it repairs the mark that all rules start from.
    """
    assert one.was is not None and one.found is not None
    item, mark = one.row.item, one.found
    with transaction.atomic():
        attempt = locks.lock(item.attempt_id)
        if not attempt.is_over or marks.effective(item.grades.order_by("pk")) != one.was:
            return False
        event = marks.event_of(
            item,
            one.row.final,
            mark,
            GradeEvent.Kind.REGRADE,
            question_version=one.was.question_version,
            regrade=one.was.regrade,
            reason=reason.strip()[:300],
        )
        event.facts["decided_by"] = f"version {one.was.question_version.n}"
        event.save()
        for delta in RegradeDelta.objects.filter(item=item, new__has_key="marks"):
            delta.new["marks"] = {}  # so that the rules play it again too
            delta.save(update_fields=["new"])
        marks.settle(attempt)
    return True


def title(one: Replay) -> str:
    """Whose, where."""
    attempt, dealt = one.row.item.attempt, one.row.item.dealt
    where = f"class {attempt.school_class_id}" if attempt.school_class_id else "practice"
    asked = question_store.summarise_prompt(
        question_store.load_question(one.row.item.question_version), 40
    )
    return (
        f"{attempt.user}, {where}, attempt {attempt.number}, "
        f"{dealt.get('lab', '?')}/{dealt.get('challenge', '?')} ({asked})"
    )
