"""The predictions and quiz questions of some weeks that the class got wrong.

A graded quiz counts the attempts in the class, which the staff can read anyway. Predictions and
practice count only for students who share their progress. The two are never mixed in one total,
because subtracting the known answers would reveal the others.
"""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from json import loads
from typing import Any

from django.db import connection

from academy.accounts.models import User
from academy.class_progress import sharing
from academy.class_progress.totals import GROUP_SIZE, Answer, Total, add_up
from academy.classes.models import SchoolClass
from academy.insight.first_attempts import EFFECTIVE, FIRST_CHECK, LISTED_ANSWER
from academy.planning.catalogue import Course
from academy.planning.terms import Entry, Term, TermWeek
from academy.quizzes.models import OVER
from academy.quizzes.schedules.visibility import find_hidden
from lessons.concepts import own_concepts
from lessons.course.outlines import Shape
from lessons.item_bank import question_store
from lessons.models import Prediction, QuestionVersion
from lessons.questions.model import Question
from lessons.questions.value_answers import LINE

WORDS_MAX = 200
type Count = Callable[[Sequence[Answer]], Total | None]  # a question without a total is left out

# Each student's first attempt at each quiz. In practice an answer can be checked and then changed,
# and the one that was checked first says what the student believed. Of several variants, only the
# last has a mark. Each question in a page is an attempt of its own.
ANSWERS = f"""
WITH firsts AS (
  SELECT DISTINCT ON (a.quiz_id, a.user_id, a.page_slot) a.id, a.user_id, a.submitted_at, q.name
  FROM quizzes_attempt a JOIN lessons_quiz q ON q.id = a.quiz_id
  WHERE a.state = ANY(%(over)s) AND (NOT a.is_review OR a.page_slot IS NOT NULL) AND (
    a.school_class_id = %(class)s AND q.name = ANY(%(graded)s) AND a.user_id = ANY(%(students)s)
    OR a.school_class_id IS NULL AND q.name = ANY(%(practised)s) AND a.user_id = ANY(%(sharing)s)
  )
  ORDER BY a.quiz_id, a.user_id, a.page_slot, a.submitted_at
)
SELECT f.name, f.user_id, g.question_version_id,
  g.fraction < 1 OR COALESCE(c.answer <> i.draft, false),
  CASE WHEN c.answer <> i.draft AND g.facts ? '{LINE}' THEN NULL
    ELSE COALESCE({LISTED_ANSWER}, c.answer, i.draft) END
FROM firsts f
JOIN quizzes_attemptitem i ON i.attempt_id = f.id
{EFFECTIVE}
{FIRST_CHECK}
WHERE g.points_max > 0 AND COALESCE(c.answer, i.draft) <> 'null'
ORDER BY f.submitted_at, f.id
"""  # noqa: S608 - built of constants


@dataclass(frozen=True, slots=True, kw_only=True)
class Topic:
    id: str
    words: str
    total: Total
    source: Entry
    block: str  # the key of its guide, or the name of its quiz
    figure: str  # as `8.5#raft-first`; empty if no figure shows it
    # Only one of these is set: what happens in a guide, or a quiz's question.
    outcome: str = ""
    question: Question | None = None
    version: QuestionVersion | None = None  # of `question`

    @property
    def key_lines(self) -> list[str]:
        assert self.question is not None
        return list(question_store.get_question_type(self.question).key_lines(self.question))


def list_recent_weeks(term: Term, at: datetime) -> list[TermWeek]:
    """The last two weeks with any items that have begun, or the first one before the term."""
    filled = [week for week in term.weeks if week.entries]
    return [week for week in filled if week.starts_at <= at][-2:] or filled[:1]


def list_topics(
    term: Term, weeks: Sequence[TermWeek], course: Course, viewer: User, at: datetime
) -> list[Topic]:
    """The worst first, by both the share and the number of wrong answers."""
    entries = [entry for week in weeks for entry in week.entries if not entry.is_missing]
    topics = count_topics(term.school_class, entries, course, viewer, add_up)
    return sorted(topics, key=lambda topic: (-topic.total.share * topic.total.wrong, topic.id))


def count_topics(
    school_class: SchoolClass,
    entries: Sequence[Entry],
    course: Course,
    viewer: User,
    count: Count,
) -> list[Topic]:
    students = list(sharing.list_students(school_class))
    if len(students) < GROUP_SIZE:
        return []
    shared = [one.user_id for one in students if sharing.is_shared(school_class, one)]
    shapes = {lesson.number: lesson.shape for lesson in course}
    quizzes = map_quizzes(entries, shapes)
    answers = read_answers(school_class, quizzes, [one.user_id for one in students], shared)
    return [
        *list_predictions(entries, shapes, shared, count),
        *list_questions(quizzes, shapes, answers, viewer, count),
    ]


def list_predictions(
    entries: Sequence[Entry], shapes: Mapping[str, Shape], users: Collection[int], count: Count
) -> Iterator[Topic]:
    planned = {
        (step.lesson, key): entry
        for entry in entries
        for step in entry.steps
        if step.kind == "page" and step.page
        for key, asked in shapes[step.lesson].predictions.items()
        if f"guide-{asked.guide}" in step.page.anchors
    }
    questions = [shapes[number].predictions[key].question for number, key in planned]
    rows = Prediction.objects.filter(user__in=users, question__in=questions).order_by("pk")
    chosen: dict[tuple[str, str], dict[int, str]] = defaultdict(dict)
    fields = ("lesson__number", "user", "key", "question", "choice")
    for number, user, key, question, choice in rows.values_list(*fields):
        if number in shapes:
            present = find_present_key(shapes[number], key, question, choice)
            chosen[number, present].setdefault(user, choice)
    for (number, key), entry in planned.items():
        asked = shapes[number].predictions[key]
        choices = chosen[number, key].values()
        if total := count([Answer(one not in asked.right, one) for one in choices]):
            yield Topic(
                id=key,
                words=asked.question,
                total=total,
                source=entry,
                block=asked.guide,
                figure=f"{number}#{asked.lab}",
                outcome="; ".join(asked.right),
            )


def find_present_key(shape: Shape, key: str, question: str, choice: str) -> str:
    """An answer counts for as long as the lesson asks its question and offers its choice."""
    if key in shape.predictions:
        return key
    asked = shape.predictions.items()
    return next(
        (new for new, one in asked if one.question == question and choice in one.choices), key
    )


# By the quiz's name and the question's version: whether each answer was wrong, and its JSON.
type Answers = Mapping[tuple[str, int], Sequence[tuple[bool, str]]]


def map_quizzes(entries: Sequence[Entry], shapes: Mapping[str, Shape]) -> dict[str, Entry]:
    """By name, the quizzes that are planned, or that are answered in a planned page."""
    inline = {
        name: entry
        for entry in entries
        for step in entry.steps
        if step.kind == "page" and step.page
        for name in shapes[step.lesson].list_inline_quizzes(step.page)
    }
    return inline | {entry.name: entry for entry in entries if entry.kind == "quiz"}


def read_answers(
    school_class: SchoolClass, quizzes: Mapping[str, Entry], students: list[int], shared: list[int]
) -> Answers:
    values: dict[str, Any] = {
        "class": school_class.pk,
        "over": [str(state) for state in OVER],
        "graded": [name for name, entry in quizzes.items() if entry.is_exam],
        "practised": [name for name, entry in quizzes.items() if not entry.is_exam],
        "students": students,
        "sharing": shared,
    }
    found: dict[tuple[str, int], dict[int, tuple[bool, str]]] = defaultdict(dict)
    with connection.cursor() as cursor:
        cursor.execute(ANSWERS, values)
        for quiz, user, version, is_wrong, answer in cursor.fetchall():
            found[quiz, version].setdefault(user, (is_wrong, answer))
    return {key: list(by_user.values()) for key, by_user in found.items()}


def list_questions(
    quizzes: Mapping[str, Entry],
    shapes: Mapping[str, Shape],
    answers: Answers,
    viewer: User,
    count: Count,
) -> Iterator[Topic]:
    counted = [key for key, given in answers.items() if count([Answer(one) for one, _ in given])]
    if not counted:
        return
    versions = QuestionVersion.objects.select_related("question").in_bulk([pk for _, pk in counted])
    taught = {one.slug: (one.lesson, one.section) for one in own_concepts.list_concepts()}
    hidden = find_hidden(viewer, {version.question.uid for version in versions.values()})
    for quiz, pk in counted:
        version, entry = versions[pk], quizzes[quiz]
        if version.question.uid in hidden:
            continue
        question = question_store.load_question(version)
        if total := count(spell_answers(question, answers[quiz, pk])):
            places = [taught[slug] for slug in version.concepts if slug in taught]
            places += [(step.lesson, step.page.id) for step in entry.steps if step.page]
            yield Topic(
                id=f"{quiz}-{pk}",
                words=question_store.summarise_prompt(question, WORDS_MAX),
                total=total,
                source=entry,
                figure=find_figure(places, shapes),
                block=quiz,
                question=question,
                version=version,
            )


def spell_answers(question: Question, given: Sequence[tuple[bool, str]]) -> list[Answer]:
    kind = question_store.get_question_type(question)
    comparable = {answer for is_wrong, answer in given if is_wrong and kind.shared_key}
    comparable = {answer for answer in comparable if answer and loads(answer) != {LINE: None}}
    words = {answer: kind.answer_in_words(question, loads(answer)) for answer in comparable}
    return [Answer(is_wrong, words.get(answer, "")) for is_wrong, answer in given]


def find_figure(places: Sequence[tuple[str, str]], shapes: Mapping[str, Shape]) -> str:
    """The first figure on the pages of these places, each a lesson's number and a heading."""
    for number, heading in places:
        page = shapes[number].page_of(heading) if number in shapes else None
        for name, _ in shapes[number].labs if page else ():
            if page and f"lab-{name}" in page.anchors:
                return f"{number}#{name}"
    return ""
