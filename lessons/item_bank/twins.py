"""Finds twins: questions with different ids that ask the same and have the same right answer.

Privacy goes by id, so it does not stop anybody from practising the twin of an exam's question.
"""

import hashlib
import re
import unicodedata
from collections.abc import Collection, Iterator

from django.db.models import Q, QuerySet

from labs.users import AnyUser
from lessons.content.problems import Problem
from lessons.content.text import Text
from lessons.models import Audience, Lesson, Question, Quiz
from lessons.questions import model, rendering

# Spaces, quotation marks, and punctuation unless a digit follows, as in 1.5
TRIVIAL = re.compile(r"[\s\"'“”‘’]|[.,;:!?](?!\d)")
PUBLIC = Q(audience=Audience.EVERYONE)


def fingerprint_question(question: model.Question) -> str:
    """Leaves out the wrong choices, the order of the right ones, case, spacing and markup."""
    right = (fold_text(one.html) + fold_text(one.pair_html) for one in question.items if one.right)
    words = "\n".join([fold_text(question.prompt_html), *sorted(right)])
    return hashlib.sha256(words.encode()).hexdigest()


def fold_text(html: str) -> str:
    return TRIVIAL.sub("", unicodedata.normalize("NFKC", rendering.words(html)).casefold())


def find_asked(questions: QuerySet[Question], lessons: Q) -> Iterator[tuple[Question, Quiz]]:
    """Those of the questions that one of these published lessons asks, each with its quiz."""
    published = Lesson.objects.filter(lessons).exclude(published=None)
    found = list(questions.filter(lesson__in=published).exclude(fingerprint="").order_by("uid"))
    quizzes = Quiz.objects.filter(lesson__in={one.lesson_id for one in found}, is_asked=True)
    for quiz in quizzes.select_related("lesson"):
        yield from ((question, quiz) for question in found if question.uid in quiz.uids)


def find_open_twins(uids: Collection[str], lessons: Q) -> list[tuple[str, Question, Quiz]]:
    """For these ids, each twin that readers of the `lessons` can practise, with its quiz."""
    own = Question.objects.filter(uid__in=uids)
    others = Question.objects.filter(fingerprint__in=own.values("fingerprint")).exclude(
        uid__in=uids
    )
    return [
        (one.uid, twin, quiz)
        for twin, quiz in find_asked(others, lessons)
        for one in own
        if one.fingerprint == twin.fingerprint and not quiz.is_exam
    ]


def check_twins(lesson: Lesson, text: Text, author: AnyUser | None) -> Iterator[Problem]:
    """Warns where a private question of the text has a twin that more people can practise, and the
    other way round. Of other lessons' private questions it compares only the author's own, so that
    a warning confirms nothing about a colleague's exam.
    """
    here = [
        (fingerprint_question(one), one, quiz) for quiz in text.quizzes for one in quiz.questions
    ]
    others = Question.objects.filter(fingerprint__in=[mark for mark, *_ in here]).exclude(
        lesson=lesson
    )
    own = Q(held_by=author) | Q(published__author=author) if author else Q(pk=None)
    own_pks = set(Lesson.objects.filter(own).values_list("pk", flat=True))
    elsewhere = [
        (twin.fingerprint, twin.uid, quiz.lesson, quiz.is_exam)
        for twin, quiz in find_asked(others, PUBLIC | own)
        if quiz.lesson and (not quiz.is_exam or quiz.lesson_id in own_pks)
    ]
    known = [*elsewhere, *((mark, one.uid, lesson, quiz.exam) for mark, one, quiz in here)]
    for fingerprint, question, quiz in here:
        for other, uid, place, is_exam in known:
            # An exam is the most private, and then a lesson that is limited to classes.
            ours, theirs = (quiz.exam, lesson.is_limited), (is_exam, place.is_limited)
            if other != fingerprint or ours == theirs or (quiz.exam and is_exam):
                continue
            if ours > theirs:
                what = f"Readers can practise this question as {uid} in lesson {place.number}"
            elif place != lesson:
                what = f"Your private question {uid} in lesson {place.number} is the same as this"
            else:
                continue
            yield Problem(
                line=question.line,
                what=f"{what}, which gives its answer away.",
                expected="a private question that differs from every public one.",
                example="the same question with other numbers",
                advice=f"{what}, which gives its answer away. Change one of them.",
            )
