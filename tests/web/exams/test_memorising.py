"""A student who remembers every answer from practice, and understands nothing, takes a midterm on
the built-in course. Guesses count with their expected mark, so luck plays no part in them.
"""

from collections import Counter, defaultdict
from random import Random
from statistics import mean

import pytest
from django.db.models import UUIDField
from django.db.models.functions import MD5, Cast
from django.utils import timezone

from academy.exams import editing, papers, scope
from academy.exams.drafts import load_draft
from academy.planning import editing as planning
from lessons.item_bank import dealing, question_store, variant_stock
from lessons.item_bank.selection import derive_seed, draw_paper
from lessons.models import Question, Quiz
from lessons.questions import registry, rendering
from lessons.questions.trials import SURVEY_RUNS
from lessons.routes.files import list_routes
from tests.course import put_course
from tests.tiers import repeats

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
ROUNDS = 10
STUDENTS = 20
GAIN_MAX = 15  # points in 100


class Variant:
    def __init__(self, version, dealt):
        self.question, self.dealt = question_store.load_question(version, dealt), dealt
        self.kind, self.id = registry.type_of(self.question.type), dealing.get_variant_id(dealt)
        self.key = self.kind.describe_key(self.question, dealt)
        self.has_fixed_key = version.has_fixed_key

    def guess(self):
        options, dice = self.dealt.get("options"), Random(0)
        if self.dealt.get("kind") == "set":
            return mean(self.grade([o for o in options if dice.random() < 0.5]) for _ in range(64))
        if options:
            return 1 / len(options)
        return float(self.kind.worth(self.question).get("guess", 0))

    def recall(self, seen):
        """The mark for the most frequent key from practice that can be given here."""
        if any(self.has_fixed_key or earlier.id == self.id for earlier in seen):
            return 1
        counts = Counter(earlier.key for earlier in seen)
        marks = map(self.mark, sorted(seen, key=lambda earlier: -counts[earlier.key]))
        return next((mark for mark in marks if mark is not None), self.guess())

    def mark(self, earlier):
        """None if its key is not among the choices."""
        if (key := earlier.key) == self.key:
            return 1
        if "choices" in self.question.spec:
            texts = {item.id: rendering.words(item.html) for item in self.question.items}
            ids = [id for id, text in texts.items() if f"; {text}; " in f"; {key}; "]
            if not ids:
                return None
            return self.grade(ids if self.kind.has_several_keys else ids[0])
        if self.dealt.get("kind") == "set":
            rows = set(earlier.dealt["facts"]["rows"]) & set(self.dealt["options"])
            return self.grade(sorted(rows)) if rows else None
        if "puzzle" in self.dealt:
            moves = key.split("; ")
            is_offered = set(moves) <= set(map(" ".join, self.dealt["moves"]))
            return self.grade(moves[: self.dealt["steps_max"]]) if is_offered else None
        if self.kind.simulates:
            return self.grade(key) if key in (self.dealt["options"] or [key]) else None
        return int(self.kind.accepts_key(self.question, key))

    def grade(self, answer):
        return float(self.kind.grade(self.question, self.dealt, answer).fraction)


def practise(draft, student):
    """Every quiz of the course, not only those of the six weeks. Questions that the exam cannot
    ask are of no use, so they are not dealt.
    """
    seen = defaultdict(list)
    for quiz in Quiz.objects.filter(is_asked=True):
        for n in range(ROUNDS):
            seed = derive_seed(quiz.name, str(student), str(n))
            for uid in sorted(draft.questions.keys() & draw_paper(quiz.slots, seed, False)):
                version = draft.questions[uid].version
                dealt = dealing.deal(version, derive_seed(seed, uid), dealing.Purpose.PRACTICE)
                seen[version.pk].append(Variant(version, dealt))
    return seen


def measure_gain(draft, student):
    seen, gain = practise(draft, student), 0
    versions = {asked.version.pk: asked.version for asked in draft.questions.values()}
    for pk, dealt in papers.deal_paper(draft, student, "test").items:
        variant = Variant(versions[pk], dealt)
        gain += float(variant.question.points) * (variant.recall(seen[pk]) - variant.guess())
    return 100 * gain / float(draft.points)


def simulate_runs(draft):
    for version in variant_stock.select_simulated().filter(question__uid__in=draft.questions):
        stock = variant_stock.open_stock(version)
        while stock.runs < repeats(20, SURVEY_RUNS):
            variant_stock.add_run(stock)


@pytest.mark.parametrize(
    "route", ["essentials", pytest.param("whole-module", marks=pytest.mark.full)]
)
def test_memory_gains_little_over_guessing(route, taught, instructor, monkeypatch):
    put_course(searchable=False)
    Question.objects.update(secret=Cast(MD5("uid"), UUIDField()))
    school = taught()
    planning.start(school, list_routes()[route], timezone.now().date(), 12)
    parts = [week.make_part(week.pages) for week in scope.list_weeks(school)[:6] if week.pages]
    gains = []
    for seed in map(str, range(repeats(1, 3))):
        monkeypatch.setattr(editing, "generate_seed", lambda seed=seed: seed)
        exam = editing.create_exam(school, instructor, title="Midterm", minutes=45, parts=parts)
        exam.seed = seed
        simulate_runs(load_draft(exam, instructor))
        draft = load_draft(exam, instructor)
        gain = mean(measure_gain(draft, student) for student in range(STUDENTS))
        print(f"{route}: gain {gain:.1f}, fixed {draft.memorisable_percent} %, {draft.spread}")
        print(draft.mix)
        gains.append(gain)
        assert 38 <= draft.estimated_minutes <= 45
        assert {asked.part for asked in draft.sample} == {part["title"] for part in parts}
        assert {"puzzle", "predict"} < {asked.question.type for asked in draft.sample}
        assert not (draft.mix.lacks_reasoning or draft.mix.has_excess_calculation)
        assert draft.sample[0].is_easy
        orders = [draw_paper(draft.build_quiz_slots(), str(n), True) for n in range(STUDENTS)]
        assert {order[0] for order in orders} <= set(draft.rows[0].uids)
        assert len({order[1] for order in orders}) > 3
        points = [row.points for row in sorted(draft.rows, key=lambda row: row.pool[0].time_s)]
        assert points == sorted(points)
        concepts = Counter(slug for asked in draft.sample for slug in asked.version.concepts)
        assert max(concepts.values()) < 3
    assert max(gains) <= GAIN_MAX
