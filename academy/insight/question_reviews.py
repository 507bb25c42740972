"""Each question's results for the Marking part of an assessment, with the doubtful ones first.

Unlike the statistics, these cover every submitted attempt, however small the class is.
"""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal
from uuid import UUID

from academy.formats.plurals import counted
from academy.insight import first_attempts, key_review, measures
from academy.insight.first_attempts import Answer
from academy.quiz_management import marking
from academy.quizzes.marking import marks
from academy.quizzes.models import AttemptItem, QuizSchedule, RegradeRun
from academy.quizzes.regrades import class_keys, corrections, effects, requests, wrong_answers
from academy.quizzes.schedules import layouts
from lessons.item_bank import question_store
from lessons.models import QuestionVersion

WRONG_SHOWN = 3
ANSWERS_MIN = 3  # fewer equal mistakes say nothing about the key


@dataclass(frozen=True, slots=True, kw_only=True)
class Review:
    progress: marking.Progress
    number: str  # such as "3.2" in a pool, and empty if it is no longer asked
    points: Decimal
    spread: effects.Spread
    unmarked: int  # answers that `spread` lacks
    wrong: list[wrong_answers.Group]  # the most frequent
    doubts: list[str]
    regrades: list[RegradeRun]
    can_correct: bool
    key: str  # the one in force, unless each student has another

    @property
    def words(self) -> str:
        return question_store.summarise_prompt(self.progress.question, 300)


def review_questions(schedule: QuizSchedule, questions: Sequence[marking.Progress]) -> list[Review]:
    submitted = first_attempts.list_all_answers(schedule)
    marked_by = measures.versions_of(answer.version for answer in submitted)
    answers = defaultdict(list)
    for answer in submitted:
        answers[marked_by[answer.version].question.uid].append(answer)
    mistakes = load_mistakes(submitted, marked_by)
    doubts = find_doubts(schedule, submitted, marked_by)
    slots, versions = layouts.list_slots(schedule), marking.published_versions(schedule)
    numbers, rules = number_questions(slots), list(schedule.rules.order_by("pk"))
    reviews = []
    for progress in questions:
        uid = progress.question.uid
        grades = [
            (answer.points, answer.most)
            for answer in answers[uid]
            if answer.points is not None and answer.most is not None
        ]
        spread = effects.spread(grades)
        wrong = wrong_answers.group_answers(mistakes[uid], across_variants=True)
        regrades = [rule for rule in rules if rule.question_id == versions[uid].question_id]
        if progress.answers is None and not any(rule.is_in_force for rule in regrades):
            doubts[uid] += list_symptoms(spread, wrong)
        reviews.append(
            Review(
                progress=progress,
                number=numbers.get(uid, ""),
                points=question_store.get_points(versions[uid], layouts.deal_points(slots, uid)),
                spread=spread,
                unmarked=len(answers[uid]) - len(grades),
                wrong=wrong[:WRONG_SHOWN],
                doubts=doubts[uid],
                regrades=regrades,
                can_correct=class_keys.can_correct(versions[uid]),
                key=describe_key(versions[uid], regrades),
            )
        )
    return sorted(reviews, key=lambda review: (not review.doubts, not review.progress.waiting))


def describe_key(version: QuestionVersion, regrades: Sequence[RegradeRun]) -> str:
    rules = sorted((rule for rule in regrades if rule.is_in_force), key=lambda rule: rule.position)
    keys = map(corrections.describe_key, corrections.apply_rules(rules, version).keys)
    return " or ".join(dict.fromkeys(filter(None, keys)))


def number_questions(slots: Sequence[layouts.Slot]) -> dict[str, str]:
    return {
        uid: f"{number}.{place}" if "of" in slot else str(number)
        for number, slot in enumerate(slots, 1)
        for place, uid in enumerate(layouts.list_uids(slot), 1)
    }


def load_mistakes(
    answers: Sequence[Answer], versions: Mapping[int, QuestionVersion]
) -> dict[str, list[marks.Graded]]:
    """By the id of the question, the answers that lost points and may be listed as wrong."""
    kinds = measures.kinds(versions)
    lost = [
        answer.item
        for answer in answers
        if answer.points != answer.most and (kinds[answer.version].shared_key or not answer.answer)
    ]
    mistakes = defaultdict(list)
    for row in marks.load_answers(AttemptItem.objects.filter(pk__in=lost)):
        if row.grade and row.grade.question_version_id in versions:
            row.grade.question_version = versions[row.grade.question_version_id]
        mistakes[row.item.question_version.question.uid].append(row)
    return mistakes


def find_doubts(
    schedule: QuizSchedule, answers: Sequence[Answer], versions: Mapping[int, QuestionVersion]
) -> dict[str, list[str]]:
    """Keys that the statistics speak against, or that their author has changed since."""
    papers: dict[UUID, list[Answer]] = {
        first.attempt: [] for first in first_attempts.taken(schedule)
    }
    for answer in answers:
        if answer.attempt in papers:
            papers[answer.attempt].append(answer)
    doubts = defaultdict(list)
    for pk, doubt in key_review.doubts(papers.values(), measures.kinds(versions)).items():
        doubts[versions[pk].question.uid].append(measures.reason(versions[pk], doubt))
    for offer in requests.offered(schedule.school_class, quiz=schedule.quiz_id):
        if schedule.quiz_id in offer.quizzes:
            doubts[offer.question.uid].append(
                f"The {offer.what} changed after answers were {offer.since}, so regrade it."
            )
    return doubts


def list_symptoms(spread: effects.Spread, wrong: Sequence[wrong_answers.Group]) -> Iterator[str]:
    if spread.wrong >= ANSWERS_MIN and not (spread.right or spread.partly):
        yield "Nobody got any points, so check the key."
    elif wrong and len(wrong[0].rows) >= max(ANSWERS_MIN, spread.right + 1):
        yield "One wrong answer is more common than the right one, so check the key."
    if unreadable := sum(len(group.rows) for group in wrong if group.is_unreadable):
        yield f"The site could not read {counted(unreadable, 'answer')}."
