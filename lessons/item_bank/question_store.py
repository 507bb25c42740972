"""Stores the questions of a published lesson, and reads a stored version back as a question."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Sequence
from dataclasses import replace
from functools import lru_cache
from typing import Any

from django.db.models import QuerySet

from labs.queries import compile_once
from lessons.access import readers
from lessons.content import blocks, quizzes, text_limits
from lessons.content.problems import Problem
from lessons.content.text import Text, inner
from lessons.course.outlines import may_read_quiz
from lessons.item_bank.twins import fingerprint_question
from lessons.models import Lesson, Question, QuestionVersion, Quiz
from lessons.questions import model, registry, rendering

CACHED_MAX = 2_000  # questions read back, in a process


def publish_quizzes(lesson: Lesson, text: Text) -> None:
    """Stores the questions and quizzes of a text that readers see from now on. The caller holds the
    lesson's row.
    """
    store_questions(lesson, text.questions)
    asked = [question.uid for question in text.questions]
    Question.objects.filter(lesson=lesson).exclude(uid__in=asked).update(lesson=None)
    for order, block in enumerate(text.quizzes):
        title = rendering.words(block.title)[:300]
        settings = {
            "lesson": lesson,
            "title": title,
            "slots": build_slots(block),
            "order": order,
            "is_asked": True,
            "is_exam": block.exam,
        }
        Quiz.objects.update_or_create(name=block.name, defaults=settings)
    Quiz.objects.filter(lesson=lesson).exclude(
        name__in=[block.name for block in text.quizzes]
    ).update(is_asked=False)


def withdraw_quizzes(lesson: Lesson) -> None:
    """Withdraws a lesson's quizzes, except those that a class has scheduled."""
    Quiz.objects.filter(lesson=lesson, schedules=None).update(is_asked=False)


def store_questions(lesson: Lesson | None, questions: Sequence[model.Question]) -> None:
    """Give each question its row, with this text as the current version. A text that was asked
    before is the version it was. The number of queries does not grow with the questions.
    """
    Question.objects.bulk_create(
        [Question(uid=question.uid, type=question.type) for question in questions],
        ignore_conflicts=True,
    )
    rows = Question.objects.in_bulk([question.uid for question in questions], field_name="uid")
    versions = QuestionVersion.objects.filter(question__in=rows.values())
    known = set(versions.values_list("question", "sha256"))
    newest = dict(versions.order_by("n").values_list("question", "n"))
    wanted = {(rows[question.uid].pk, hash_question(question)): question for question in questions}
    QuestionVersion.objects.bulk_create(
        QuestionVersion(
            question_id=row,
            n=newest.get(row, 0) + 1,
            source=question.source,
            spec=question.spec,
            key=question.key,
            rule=question.rule,
            points=question.points,
            concepts=list(question.concepts),
            sha256=sha256,
        )
        for (row, sha256), question in wanted.items()
        if (row, sha256) not in known
    )
    stored = {(row, sha): pk for row, sha, pk in versions.values_list("question", "sha256", "pk")}
    changed = []
    for key, question in wanted.items():
        row = rows[question.uid]
        if (row.current_id, row.lesson_id) != (stored[key], lesson and lesson.pk):
            row.current_id, row.lesson = stored[key], lesson
            row.fingerprint = fingerprint_question(question)
            changed.append(row)
    Question.objects.bulk_update(changed, ["current", "lesson", "fingerprint"])


def store_fingerprints() -> None:
    """Gives one to each question that was stored before there were any."""
    rows = list(Question.objects.filter(fingerprint="").select_related("current__question"))
    for row in rows:
        if row.current and row.type in registry.types():
            row.fingerprint = fingerprint_question(load_question(row.current))
    Question.objects.bulk_update(rows, ["fingerprint"])


def hash_question(question: model.Question) -> str:
    """SHA-256 of what a version keeps, as canonical JSON."""
    fields = {
        "type": question.type,
        "source": question.source,
        "spec": question.spec,
        "key": question.key,
        "rule": question.rule,
        "points": str(question.points.normalize()),
        "concepts": list(question.concepts),
    }
    return hashlib.sha256(
        json.dumps(fields, sort_keys=True, separators=(",", ":"), ensure_ascii=False).encode()
    ).hexdigest()


def build_slots(block: blocks.QuizBlock) -> list[dict[str, Any]]:
    """Returns the value of `Quiz.slots`. A pool stands where its first question does."""
    slots: list[dict[str, Any]] = []
    pools: dict[str, list[str]] = {}
    for question in block.questions:
        if not question.pool:
            slots.append({"ask": question.uid})
        elif question.pool in pools:
            pools[question.pool].append(question.uid)
        else:
            pools[question.pool] = [question.uid]
            slots.append(
                {
                    "pool": question.pool,
                    "pick": block.picks.get(question.pool, 1),
                    "of": pools[question.pool],
                }
            )
    return slots


def list_quizzes(user: Any, name: str | None = None) -> list[Quiz]:
    """Those of the lessons that the user may read, or only the one with this name."""
    asked = _list_asked() if name is None else _list_named(name)
    return [quiz for quiz in asked if quiz.lesson and may_read_quiz(user, quiz)]


def _select_asked() -> QuerySet[Quiz]:
    return Quiz.objects.filter(is_asked=True, lesson__withdrawn=None).select_related("lesson")


_list_asked = compile_once(_select_asked)


@compile_once
def _list_named(name: str) -> QuerySet[Quiz]:
    return _select_asked().filter(name=name)


def find_concept_quizzes(slug: str, user: Any = readers.VISITOR) -> list[tuple[Quiz, int]]:
    """Finds the quizzes that may ask about a concept, and counts their questions about it."""
    uids = set(
        Question.objects.filter(current__concepts__contains=[slug]).values_list("uid", flat=True)
    )
    counts = []
    for quiz in list_quizzes(user):
        counts += [(quiz, len(quiz.uids & uids))] if quiz.uids & uids else []
    return counts


def load_question(version: QuestionVersion) -> model.Question:
    """Returns the question as it was asked. Its spec, key and rule are those stored with the
    version, whatever its source would mean today.
    """
    question = parse_question(version.question.uid, version.source)
    return replace(
        question, spec=version.spec, key=version.key, rule=version.rule, points=version.points
    )


def extract_prompt(version: QuestionVersion) -> str:
    """Returns the Markdown of the text that students read, without the answers or a
    design's brief.
    """
    raw = make_raw_question(version.question.uid, version.source)
    return registry.parsed(raw, registry.type_of(version.question.type)).prompt.strip("\r\n")


@lru_cache(maxsize=CACHED_MAX)
def parse_question(uid: str, source: str) -> model.Question:
    return registry.read(make_raw_question(uid, source))


def make_raw_question(uid: str, source: str) -> model.Raw:
    options, body, used = blocks.options_of(source)
    return model.Raw(
        uid=uid,
        options=options,
        body=body,
        line=1,
        body_line=used + 1,
        source=source,
        render=lambda words, line: inner(words, line, Text()),
    )


def read_block(block: str) -> tuple[model.Question | None, list[Problem]]:
    """One question with its fences, outside any lesson but within the limits of a lesson's text."""
    text = Text(problems=list(text_limits.too_large(block)))
    if text.problems:
        return None, text.problems
    raw = blocks.Raw(kind="quiz", argument="", options={}, body=block, line=1, body_line=1)
    questions = quizzes.read(raw, text.problems, lambda words, line: inner(words, line, text))
    return next(iter(questions), None), text.problems


def get_question_type(question: model.Question) -> model.QuestionType:
    return registry.type_of(question.type)


def summarise_prompt(question: model.Question, most: int = 120) -> str:
    """Returns the prompt as plain text of limited length, for lists."""
    words = rendering.words(question.prompt_html)
    return words if len(words) <= most else words[: most - 1].rstrip() + "…"
