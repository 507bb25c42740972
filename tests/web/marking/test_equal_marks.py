"""Equal answers to equal papers get equal grades, however the sittings fall among corrections,
curves and undos. `calculate_grade` follows the manual, and shares no code with the site.
"""

from collections import defaultdict
from dataclasses import dataclass, field
from datetime import timedelta
from decimal import Decimal
from fractions import Fraction
from random import Random

import pytest
from django.utils import timezone

from academy.gradebook import consistency
from academy.quiz_management import curving, scheduling
from academy.quizzes.marking import accepted_answers, interventions, marks, reopening
from academy.quizzes.regrades import requests, wrong_answers
from academy.quizzes.schedules.curves import Curve
from lessons.item_bank import selection
from lessons.models import Question
from lessons.publishing import revisions
from tests import rule_cases as cases
from tests.job_cases import work_off
from tests.quiz_source import ESSAY, LONG, VOTES, WORD, pooled, quiz_of
from tests.tiers import sample
from tests.web.schedules.quiz_steps import publish_as

PAPER = quiz_of(VOTES, cases.NODE, ESSAY, pooled(LONG), pooled(WORD), pick=1)
POINTS = {"votes": 1, "node": 2, "essay": 4, "long": 1, "word": 1}
KEYS = {"votes": "b", "long": "150", "word": "majority"}
OPTIONS = {
    "votes": ["a", "b", "c", None],
    "node": ["A", "node B", "node B"],
    "essay": ["Votes split.", "Votes split.", None],
    "long": ["150", "300", "7"],
    "word": ["majority", "quorum", "most"],
}
ESSAY_POINTS = 3
STUDENTS, DECISIONS = 10, 14


@dataclass
class Sitting:
    answers: dict
    keys: dict
    is_late: bool
    by_hand: dict = field(default_factory=dict)


def calculate_share(name, sitting, rules):
    """Of one question's points, or None if it is left out."""
    if name in sitting.by_hand:
        return sitting.by_hand[name]
    answer, key = sitting.answers[name], sitting.keys.get(name)
    share = Fraction(ESSAY_POINTS * bool(answer), 4) if name == "essay" else int(answer == key)
    is_accepted = is_out = False
    for mode, value in [(mode, value) for about, mode, value in rules if about == name]:
        if mode == "accept_one":
            is_accepted |= value == (answer, key if name == "node" else None)
            continue
        is_out = mode == "drop_item"
        if mode == "full_credit":
            share = 1
        elif not is_out:
            floor = {"new_key": 0, "best_of": share, "accept_both": answer == key}[mode]
            share, key = max(floor, answer == value), value
    return None if is_out else max(share, is_accepted)


def calculate_grade(sitting, rules, curve):
    shares = {name: calculate_share(name, sitting, rules) for name in sitting.answers}
    counted = [name for name, share in shares.items() if share is not None]
    if not counted:
        return 0
    earned = Fraction(sum(shares[name] * POINTS[name] for name in counted))
    percent = 100 * earned / sum(POINTS[name] for name in counted)
    curved = min(100, percent * 100 / curve.get("full", 100) + curve.get("added", 0))
    return curved * (Fraction(4, 5) if sitting.is_late else 1)


class ExamDay:
    """Each generator is one person's doings, and yields wherever somebody else may act."""

    def __init__(self, dice, schedule, instructor):
        self.dice, self.schedule = dice, schedule
        self.by = {"actor": instructor, "reason": "Decided."}
        self.sittings, self.rules, self.curve = {}, {}, {}

    def sit(self, student, answers, is_late):
        if is_late:
            due_at = timezone.now() - timedelta(hours=1)
            scheduling.override(self.schedule, student, due_at=due_at, **self.by)
        attempt = cases.begin(self.schedule, student)
        answers = {name: answers[name] for name in cases.map_items(attempt)}
        sitting = Sitting(answers, KEYS | {"node": cases.read_node_key(attempt)}, is_late)
        yield
        cases.submit(attempt, **answers)
        yield
        marks.grade(attempt.pk)
        yield
        items, twist = cases.map_items(attempt), self.dice.randrange(7)
        if answers["essay"]:
            marks.decide(items["essay"], "manual", fraction=Decimal(ESSAY_POINTS) / 4, **self.by)
        self.sittings[student] = sitting
        if twist < 2:
            interventions.mark(items["votes"], Decimal("0.5"), **self.by)
            sitting.by_hand["votes"] = Fraction(1, 2)
        if twist == 1:
            yield
            interventions.take_back(items["votes"], **self.by)
            sitting.by_hand.clear()
        elif twist == 2:
            interventions.void(attempt.pk, **self.by)
            del self.sittings[student]
            yield
            interventions.restore(attempt.pk, **self.by)
            self.sittings[student] = sitting
        elif twist == 3:
            again = reopening.reopen(attempt, minutes=30, **self.by)
            yield
            cases.submit(again, **answers)

    def correct(self):
        name = self.dice.choice([*POINTS, "votes", "votes", "node"])
        run, value = self.plan_acceptance(name) or self.plan_method(name)
        yield
        work_off("grading")
        requests.apply(run.pk, **self.by)
        self.rules[run.pk] = (name, run.mode, value)
        if self.dice.random() < 0.4:
            yield
            work_off("grading")
            requests.revert(run.pk, **self.by)
            del self.rules[run.pk]

    def plan_acceptance(self, name):
        question = cases.find_question(name)
        groups = wrong_answers.list_groups(self.schedule.school_class, question, self.schedule)
        if not groups or (name != "node" and self.dice.random() < 0.7):
            return None
        group = self.dice.choice(groups)
        row = group.rows[0]
        scope = {
            "accepted": group.fingerprint,
            "accepted_key": accepted_answers.describe_text_key(row),
        }
        run = cases.plan_rule(self.schedule, name, "accept_one", to_version=group.version, **scope)
        return run, (
            row.final.answer,
            cases.read_node_key(row.item.attempt) if name == "node" else None,
        )

    def plan_method(self, name):
        if name not in KEYS or self.dice.random() < 0.3:
            mode = self.dice.choice(["drop_item", "drop_item", "full_credit"])
            return cases.plan_rule(self.schedule, name, mode), None
        key = self.dice.choice([one for one in OPTIONS[name] if one not in (None, KEYS[name])])
        version = cases.store_key(self.schedule, name, {"right": key, "text-0": key})
        mode = self.dice.choice(["new_key", "best_of", "accept_both"])
        return cases.plan_rule(self.schedule, name, mode, to_version=version), key

    def change_curve(self):
        for _ in range(3):
            self.curve = self.dice.choice([{}, {"added": 15}, {"added": 4}, {"full": 85}])
            curve = Curve(**{name: Decimal(value) for name, value in self.curve.items()})
            curving.set_curve(self.schedule, curve, **self.by)
            yield

    def audit(self):
        """Returns the grades by paper and answers."""
        work_off("grading")
        grades, alike = cases.read_grades(self.schedule, *self.sittings), defaultdict(list)
        for sitting, grade in zip(self.sittings.values(), grades, strict=True):
            expected = calculate_grade(sitting, self.rules.values(), self.curve)
            assert abs(Fraction(grade) - expected) < 1e-7, (sitting, self.rules, self.curve)
            alike[repr(sitting)].append(grade)
        return alike.values()


@pytest.mark.parametrize("seed", sample(range(40)))
def test_equal_answers_get_equal_grades_whenever_they_are_handed_in(
    db, seed, lesson_source, taught, person, instructor, monkeypatch
):
    dice = Random(seed)
    monkeypatch.setattr(selection, "generate_seed", lambda: dice.randbytes(16).hex())
    revisions.take_file(lesson_source(extra=PAPER))
    Question.objects.update(secret=f"{seed:032}")
    students, absent = [person(f"s{n}") for n in range(STUDENTS)], person("absent")
    due_at = timezone.now() + timedelta(days=1)
    schedule = cases.set_exam(taught(*students, absent), due_at=due_at, late=[[24, 80]])
    day = ExamDay(dice, schedule, instructor)

    def edit_feedback():
        yield publish_as(
            instructor, lesson_source(extra=PAPER.replace("than needed", "than enough"))
        )

    sheets = [{name: dice.choice(options) for name, options in OPTIONS.items()} for _ in range(2)]
    waiting = [day.sit(student, sheets[n % 2], n % 2) for n, student in enumerate(students)]
    waiting += [*(day.correct() for _ in range(DECISIONS)), day.change_curve(), edit_feedback()]
    dice.shuffle(waiting)
    while waiting:
        actor = dice.choice(waiting[:8])
        if next(actor, StopIteration) is StopIteration:
            waiting.remove(actor)
        if dice.random() < 0.25:
            day.audit()

    alike = day.audit()
    assert len(day.sittings) == STUDENTS > len(alike)
    assert all(len(set(grades)) == 1 for grades in alike)
    assert cases.read_grades(schedule, absent) == [None]
    assert consistency.check_class(schedule.school_class).differences == []
