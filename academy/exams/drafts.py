"""Reads an exam as a `Draft`, in which each slot has its pool of questions.

No two pools share a question, and the questions of a pool have one profile, so every paper has the
same points, concepts and types. Pools follow the bank until the exam is set, and then they stay.
"""

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal
from functools import cached_property
from typing import Any

from academy.accounts.models import User
from academy.exams import candidates, scope
from academy.exams.candidates import Candidate
from academy.exams.models import Exam, Slot
from academy.quizzes.models import QuizSchedule
from academy.quizzes.regrades import corrections
from academy.site.refusals import Refused
from lessons.concepts import own_concepts
from lessons.content import course_files
from lessons.content.concepts import Concept
from lessons.item_bank import dealing, question_store, selection, skills, variant_stock
from lessons.questions.trials import SURVEY_RUNS

GONE = "has been withdrawn from the bank, or is no longer shared"
TAKEN = "has nothing left to draw, because the exam already asks every question that fits it"


@dataclass(frozen=True, slots=True, kw_only=True)
class Row:
    number: int
    slot: Slot
    pool: list[Candidate]
    problem: str  # why the pool is empty, if it is

    @property
    def uids(self) -> list[str]:
        return [candidate.uid for candidate in self.pool]

    @property
    def points(self) -> Decimal:
        return Decimal((self.slot.get("points") or self.pool[0].version.points) if self.pool else 0)

    @property
    def is_opener(self) -> bool:
        return self.number == 1 and self.slot.get("is_opener", False)

    def build_quiz_slot(self) -> dict[str, Any]:
        settings = {"points": self.slot.get("points"), "is_opener": self.is_opener}
        own = {name: value for name, value in settings.items() if value}
        if len(self.pool) == 1:
            return {"ask": self.uids[0], **own}
        return {"pool": f"question-{self.number}", "pick": 1, "of": self.uids, **own}


@dataclass(frozen=True, kw_only=True)
class Draft:
    exam: Exam
    schedule: QuizSchedule | None
    rows: list[Row]
    user: User

    @cached_property
    def sample(self) -> list[Candidate]:
        """One possible paper, whose figures hold for all."""
        return [row.pool[0] for row in self.rows if row.pool]

    @cached_property
    def questions(self) -> dict[str, Candidate]:
        return {candidate.uid: candidate for row in self.rows for candidate in row.pool}

    @property
    def points(self) -> Decimal:
        return sum((row.points for row in self.rows), Decimal(0))

    @property
    def counted_points(self) -> str:
        """Under the class's rules."""
        if self.schedule:
            return corrections.describe_points(self.schedule)
        return f"{self.points.normalize():f}"

    @cached_property
    def rule_labels(self) -> dict[str, str]:
        versions = (asked.version for asked in self.questions.values())
        return corrections.label_questions(self.schedule, versions)

    @cached_property
    def left_out(self) -> set[str]:
        rules, asked = corrections.list_rules(self.schedule), self.questions
        return {
            uid for uid in asked if corrections.apply_rules(rules, asked[uid].version).is_left_out
        }

    @property
    def memorisable_percent(self) -> int:
        points = (row.points for row in self.rows if row.pool and row.pool[0].can_be_memorised)
        return round(100 * sum(points, Decimal(0)) / (self.points or 1))

    @property
    def homework_percent(self) -> int:
        points = (row.points for row in self.rows if row.pool and row.pool[0].is_about_homework)
        return round(100 * sum(points, Decimal(0)) / (self.points or 1))

    @property
    def asks_about_programs(self) -> bool:
        return any(asked.kind.is_about_programs for asked in self.questions.values())

    @cached_property
    def mix(self) -> skills.Mix:
        return skills.sum_up((row.pool[0].version, row.points) for row in self.rows if row.pool)

    @property
    def estimated_minutes(self) -> int:
        return round(sum(candidate.time_s for candidate in self.sample) / 60)

    @property
    def limit_minutes(self) -> int:
        limit_s = self.schedule.time_limit_s if self.schedule else None
        return limit_s // 60 if limit_s else self.exam.minutes

    @property
    def settings(self) -> QuizSchedule | Exam:
        """The one whose `instructions` and `shuffle` hold."""
        return self.schedule or self.exam

    @property
    def is_short(self) -> bool:
        return self.estimated_minutes < self.limit_minutes * 2 / 3

    @property
    def has_built_in_questions(self) -> bool:
        return not course_files.built_in_questions().isdisjoint(self.questions)

    @property
    def public_task_types(self) -> set[str]:
        return {asked.question.type for asked in self.questions.values() if asked.has_public_task}

    @cached_property
    def covered_concepts(self) -> list[Concept]:
        slugs = {slug for candidate in self.sample for slug in candidate.version.concepts}
        return own_concepts.find_concepts(slugs)

    @property
    def repeated_concepts(self) -> list[Concept]:
        """Those that three or more questions ask about."""
        uses = Counter(slug for candidate in self.sample for slug in candidate.version.concepts)
        return [concept for concept in self.covered_concepts if uses[concept.slug] >= 3]

    @cached_property
    def missing_concepts(self) -> list[Concept]:
        taught = scope.list_taught_concepts(self.exam.pages)
        return [concept for concept in taught if concept not in self.covered_concepts]

    @cached_property
    def uncovered_pages(self) -> list[str]:
        """The titles of those for which a draw has no question that practice does not give away."""
        sections = selection.map_sections()
        offered = (*candidates.list_drawable(self.exam, self.user), *self.questions.values())
        covered = {sections.get(page) for one in offered for page in one.question.pages}
        lessons = scope.list_lessons(self.exam.school_class)
        titles = {name: title for lesson in lessons for name, title in lesson.pages.items()}
        missing = (page for page in self.exam.pages if page in titles and page not in covered)
        return [f"{page.partition('/')[0]} {titles[page]}" for page in missing]

    @property
    def spread(self) -> dict[str, list[tuple[str, int]]]:
        """The number of questions of each part, type and difficulty."""
        parts = Counter({part["title"]: 0 for part in self.exam.parts})
        parts.update(asked.part or "Other pages" for asked in self.sample)
        return {
            "Reading": list(parts.items()),
            "Types": Counter(asked.kind.title for asked in self.sample).most_common(),
            "Difficulty": Counter(asked.question.difficulty for asked in self.sample).most_common(),
        }

    @property
    def digest(self) -> str:
        """Changes with any question that a paper may have."""
        pools = [[candidate.version.pk for candidate in row.pool] for row in self.rows]
        points = [f"{row.number} {row.points}" for row in self.rows if row.slot.get("points")]
        order = [] if self.exam.shuffle else ["in order"]
        return selection.derive_seed(str(pools), *points, *order)

    def prepare_runs(self) -> None:
        """Has workers simulate the runs of its predictions, without waiting for them."""
        runs = variant_stock.RUNS_MAX if self.schedule else SURVEY_RUNS
        dealing.prepare((candidate.version for candidate in self.questions.values()), runs)

    def build_quiz_slots(self) -> list[dict[str, Any]]:
        """The value of `Quiz.slots`. Raises Refused if a paper cannot be dealt."""
        if not self.rows:
            raise Refused("An exam needs at least one question.")
        if problems := [row.problem for row in self.rows if row.problem]:
            raise Refused(" ".join(problems))
        return [row.build_quiz_slot() for row in self.rows]


def load_draft(exam: Exam, user: User, *, is_changed: bool = False) -> Draft:
    """`is_changed`: the slots have been edited, so even a set exam needs new pools."""
    schedule = exam.find_schedule()
    known = load_candidates(exam, schedule, user)
    draws = [[uid for uid in slot["candidates"] if uid in known] for slot in exam.slots]
    pools = draws if schedule and not is_changed else divide_slots(exam.slots, draws, known)
    rows = [
        Row(
            number=n,
            slot=slot,
            pool=[known[uid] for uid in pool],
            problem="" if pool else f"Question {n} {TAKEN if draw else GONE}. Swap or remove it.",
        )
        for n, (slot, draw, pool) in enumerate(zip(exam.slots, draws, pools, strict=True), 1)
    ]
    return Draft(exam=exam, schedule=schedule, rows=rows, user=user)


def load_candidates(exam: Exam, schedule: QuizSchedule | None, user: User) -> dict[str, Candidate]:
    uids = {uid for slot in exam.slots for uid in slot["candidates"]}
    asked = uids & schedule.quiz.uids if schedule else set()
    available = asked | candidates.find_available(exam.school_class, user, uids - asked)
    versions = question_store.load_versions(available, schedule.kept_versions if schedule else {})
    described = candidates.describe_versions(exam, versions.values())
    return {candidate.uid: candidate for candidate in described}


def divide_slots(
    slots: Sequence[Slot], draws: Sequence[list[str]], known: Mapping[str, Candidate]
) -> list[list[str]]:
    """The first division finds each draw a question of its own, which decides its profile. The
    second shares out the other questions of that profile. A draw that runs short gets nothing.
    """
    pools = {n: draw for n, draw in enumerate(draws) if slots[n]["is_pinned"]}
    pinned = [uid for pool in pools.values() for uid in pool]
    drawn = [n for n in range(len(draws)) if n not in pools]
    while True:
        try:
            shares = selection.divide_candidates([draws[n] for n in drawn], pinned)
            break
        except selection.Shortage as shortage:
            del drawn[shortage.position]
    alike = [
        candidates.list_alike(known[share[0]], (known[uid] for uid in draws[n]))
        for n, share in zip(drawn, shares, strict=True)
    ]
    pools.update(zip(drawn, selection.divide_candidates(alike, pinned), strict=True))
    return [pools.get(n, []) for n in range(len(draws))]
