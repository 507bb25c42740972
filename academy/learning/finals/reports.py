"""Builds the report on a route's last page.

A report is plain data, because the links of earlier releases store a copy. Those must stay
readable, so only ever add fields, each with a default.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import date
from statistics import fmean
from typing import Any

import msgspec

from academy.learning.finals import deciders, designs, evidence
from academy.learning.finals.answers import Sample, collect_answers
from academy.learning.finals.evidence import RIGHT_FROM, Answer
from academy.learning.finals.papers import Final
from academy.learning.summaries import Summary
from academy.quizzes.marking.mastery import MASTERED, ON_THE_WAY, TO_REPEAT
from lessons.content.concepts import Concept
from lessons.routes.steps import list_cards

REVISITS = 3
REASONS = {
    TO_REPEAT: "Lost marks in practice.",
    ON_THE_WAY: "Practised, but not asked in the self-test.",
    None: "Not tested yet.",
    MASTERED: "Mastered in practice, but not asked in the self-test.",
}


class Subject(msgspec.Struct, frozen=True, kw_only=True):
    """The result in one lesson."""

    title: str
    is_shown: bool
    questions: int
    percent: int
    concepts: list[str]  # the names of those that were answered correctly
    is_undecided: bool = False


class Revisit(msgspec.Struct, frozen=True, kw_only=True):
    name: str
    reason: str
    url: str


class Report(msgspec.Struct, frozen=True, kw_only=True):
    title: str
    day: date  # of the newest final that counts
    percent: int
    chance_percent: int
    beats_guessing: bool
    questions: int
    finals_counted: int
    finals_taken: int
    steps_done: int
    steps: int
    subjects: list[Subject]
    exercises: list[str]
    incidents: list[str]
    design: dict[str, Any] | None
    revisits: list[Revisit]
    pages_read: int = 0
    pages: int = 0
    practice_answered: int = 0  # of the questions in those pages
    practice: int = 0

    @property
    def abilities(self) -> list[Subject]:
        return [subject for subject in self.subjects if subject.is_shown]

    @property
    def gaps(self) -> list[Subject]:
        decided = (subject for subject in self.subjects if not subject.is_undecided)
        return [subject for subject in decided if not subject.is_shown]

    @property
    def undecided(self) -> list[Subject]:
        return [subject for subject in self.subjects if subject.is_undecided]


def build_report(final: Final, sample: Sample) -> Report | None:
    """None until a final has been marked."""
    if not (answers := sample.answers):
        return None
    summary, newest = final.summary, sample.attempts[0]
    done, user = summary.path.completion, summary.path.user.pk
    judgement = designs.find_judgement(summary)
    return Report(
        title=summary.route.title,
        day=(newest.submitted_at or newest.started_at).date(),
        percent=measure_percent(answers),
        chance_percent=round(100 * evidence.measure_shares(answers)[1]),
        beats_guessing=evidence.beats_guessing(answers, len(final.submitted)),
        questions=len(answers),
        finals_counted=sum(not attempt.is_decider for attempt in sample.attempts),
        finals_taken=len(final.submitted),
        steps_done=summary.done,
        steps=len(summary.steps),
        pages_read=summary.reading.done,
        pages=summary.reading.total,
        practice_answered=summary.answering.done,
        practice=summary.answering.total,
        subjects=list(list_subjects(final, sample)),
        exercises=[
            card.title
            for card in list_cards("exercise").values()
            if card.slug in done.exercises[user]
        ],
        incidents=[
            card.title
            for card in list_cards("incident").values()
            if card.slug in done.incidents[user]
        ],
        design=designs.describe_design(judgement) if judgement else None,
        revisits=choose_revisits(summary, answers),
    )


def measure_percent(answers: Sequence[Answer]) -> int:
    """Weighted by points, like the mark of an attempt."""
    earned = sum(answer.share * answer.points for answer in answers)
    return round(100 * earned / sum(answer.points for answer in answers)) if answers else 0


def measure_concepts(answers: Sequence[Answer]) -> dict[str, float]:
    """The mean share of the marks, by slug."""
    shares = defaultdict(list)
    for answer in answers:
        for slug in answer.concepts:
            shares[slug].append(answer.share)
    return {slug: fmean(earned) for slug, earned in shares.items()}


def map_subjects(final: Final) -> dict[str, Subject]:
    """By lesson number, and empty until a final has been marked."""
    sample = collect_answers(final)
    if not sample.answers:
        return {}
    return dict(zip(final.lessons, list_subjects(final, sample), strict=True))


def list_subjects(final: Final, sample: Sample) -> Iterator[Subject]:
    answers, undecided = sample.answers, deciders.find_candidates(final, sample)
    titles = {lesson.number: lesson.title for lesson in final.summary.path.published}
    shares = measure_concepts(answers)
    for number in final.lessons:
        own = [answer for answer in answers if answer.lesson == number]
        right = {slug for answer in own for slug in answer.concepts if shares[slug] >= RIGHT_FROM}
        yield Subject(
            title=titles[number],
            is_shown=evidence.shows_ability(number, answers, len(final.submitted)),
            is_undecided=number in undecided,
            questions=len(own),
            percent=measure_percent(own),
            concepts=[
                concept.name for concept in final.summary.path.concepts if concept.slug in right
            ],
        )


def choose_revisits(summary: Summary, answers: Sequence[Answer]) -> list[Revisit]:
    """The weakest concepts of the finals, and then of practice. No two share a page or a question,
    and of those with the same reason, one from another lesson comes first.
    """
    shares = measure_concepts(answers)
    missed = [concept for concept in summary.concepts if shares.get(concept.slug, 1) < RIGHT_FROM]
    missed.sort(key=lambda concept: shares[concept.slug])
    reasons: list[tuple[Concept, str]] = [
        (concept, "Lost marks in the self-test.") for concept in missed
    ]
    for level, reason in REASONS.items():  # the most advanced concepts first
        reasons += [
            (concept, reason)
            for concept in reversed(summary.levels[level])
            if concept.slug not in shares
        ]
    revisits: list[Revisit] = []
    lessons: set[str] = set()
    while reasons and len(revisits) < REVISITS:
        reason = reasons[0][1]
        equals = (concept for concept, why in reasons if why == reason)
        chosen = min(equals, key=lambda concept: concept.lesson in lessons)
        url = summary.path.shapes[chosen.lesson].address(chosen.lesson, chosen.section)
        revisits.append(Revisit(name=chosen.name, reason=reason, url=url))
        lessons.add(chosen.lesson)
        related = find_related(chosen, summary, answers)
        reasons = [(concept, why) for concept, why in reasons if concept.slug not in related]
    return revisits


def find_related(concept: Concept, summary: Summary, answers: Sequence[Answer]) -> set[str]:
    """The slugs of the concepts on its page, and in the questions about it that lost marks."""
    find_page = summary.path.shapes[concept.lesson].page_of
    neighbours = {
        other.slug
        for other in summary.concepts
        if other.lesson == concept.lesson and find_page(other.section) == find_page(concept.section)
    }
    missed = (answer.concepts for answer in answers if answer.share < RIGHT_FROM)
    return neighbours.union(*(slugs for slugs in missed if concept.slug in slugs))
