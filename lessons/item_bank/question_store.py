"""Stores the questions of a published lesson, and reads a stored version back as a question."""

import hashlib
import json
from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from decimal import Decimal
from typing import Any

from django.db.models import F, Q, QuerySet
from django.dispatch import Signal

from labs.queries import compile_once, match_any
from labs.users import AnyUser, User
from lessons.access import readers
from lessons.content import blocks, quizzes, text_limits
from lessons.content.expiry import expiring_cache
from lessons.content.problems import Problem
from lessons.content.text import Text, render_in_question
from lessons.course.outlines import may_read_quiz
from lessons.diagrams.store import store_drawings
from lessons.item_bank import fixed_predictions, public_questions
from lessons.item_bank.borrowing import locate_questions, resolve_references
from lessons.item_bank.twins import fingerprint_question
from lessons.models import Lesson, Question, QuestionVersion, Quiz
from lessons.questions import model, registry, rendering
from lessons.questions.variants.variant import remove_feedback

OWN_POINTS = "own_points"  # in what is dealt, if the assessment sets the question's points
INDEXED = ("fingerprint", "words", "pages", "difficulty")
CACHED_MAX = 8_000  # in a process, at about 4 KB each; an exam for 300 has up to 6,000 variants
NO_VARIANT = "<p>This question cannot be asked until its author corrects its formulas.</p>"

# `changes`: by the id of each question, the keys of its former and its new current version.
# `editor`: whose edit it is, or None for that of a file.
versions_changing = Signal()
# `quiz` is about to get these `slots`, from `editor`
slots_changing = Signal()
# `uids`: questions that have new versions, keys or quizzes now, or None after an import
questions_changed = Signal()


def publish_quizzes(lesson: Lesson, text: Text, editor: User | None = None) -> None:
    """Stores the questions and quizzes of a text that readers see from now on. The caller holds the
    lesson's row.
    """
    store_questions(lesson, locate_questions(text), editor)
    asked = [question.uid for question in text.questions]
    Question.objects.filter(lesson=lesson).exclude(uid__in=asked).update(lesson=None)
    private = [one.uid for block in text.quizzes if block.exam for one in block.questions]
    Question.objects.filter(lesson=lesson).update(is_private=Q(uid__in=private))
    stored = Quiz.objects.in_bulk([block.name for block in text.quizzes], field_name="name")
    for order, block in enumerate(text.quizzes):
        title = rendering.words(block.title)[:300]
        settings = {
            "lesson_id": lesson.pk,
            "title": title,
            "slots": build_slots(block, text),
            "order": order,
            "is_asked": True,
            "is_exam": block.exam,
            "display": block.display,
        }
        quiz = stored.get(block.name)
        if quiz and quiz.slots != settings["slots"]:
            slots_changing.send(Quiz, quiz=quiz, slots=settings["slots"], editor=editor)
        if quiz is None or any(getattr(quiz, name) != new for name, new in settings.items()):
            Quiz.objects.update_or_create(name=block.name, defaults=settings)
    Quiz.objects.filter(lesson=lesson).exclude(
        name__in=[block.name for block in text.quizzes]
    ).update(is_asked=False)
    taken = Quiz.objects.filter(lesson=lesson, is_asked=True).exclude(schedules=None)
    if uids := {uid for quiz in taken for uid in quiz.uids}:
        questions_changed.send(Question, uids=uids)


def withdraw_quizzes(lesson: Lesson) -> None:
    """Withdraws a lesson's quizzes, except those that a class has scheduled."""
    Quiz.objects.filter(lesson=lesson, schedules=None).update(is_asked=False)


def store_questions(
    lesson: Lesson | None, questions: Sequence[model.Question], editor: User | None = None
) -> None:
    """Give each question its row, with this text as the current version. A text that was asked
    before is the version it was. The number of queries does not grow with the questions.
    """
    store_drawings(question.source for question in questions)
    Question.objects.bulk_create(
        [Question(uid=question.uid, type=question.type) for question in questions],
        ignore_conflicts=True,
    )
    rows = Question.objects.in_bulk([question.uid for question in questions], field_name="uid")
    versions = QuestionVersion.objects.filter(question__in=rows.values())
    known = set(versions.values_list("question", "sha256"))
    newest = dict(versions.order_by("n").values_list("question", "n"))
    wanted = {
        (rows[question.uid].pk, hash_question(question)): question
        for question in questions
        if not (question.problems and rows[question.uid].current_id)  # it keeps its last version
    }
    QuestionVersion.objects.bulk_create(
        build_version(rows[question.uid], question, newest.get(row, 0) + 1)
        for (row, sha256), question in wanted.items()
        if (row, sha256) not in known
    )
    stored = {(row, sha): pk for row, sha, pk in versions.values_list("question", "sha256", "pk")}
    changes = {
        question.uid: (former, stored[key])
        for key, question in wanted.items()
        if (former := rows[question.uid].current_id) not in (None, stored[key])
    }
    if changes:
        versions_changing.send(Question, changes=changes, editor=editor)
    changed = []
    for key, question in wanted.items():
        row = rows[question.uid]
        place = (stored[key], lesson and lesson.pk, list(question.pages))
        if (row.current_id, row.lesson_id, row.pages) != place:
            row.current_id, row.lesson = stored[key], lesson
            changed.append(index_question(row, question))
    Question.objects.bulk_update(changed, ["current", "lesson", *INDEXED])
    if changes:
        questions_changed.send(Question, uids=changes)


def build_version(row: Question, question: model.Question, n: int = 0) -> QuestionVersion:
    return QuestionVersion(
        question=row,
        n=n,
        source=question.source,
        spec=question.spec,
        key=question.key,
        rule=question.rule,
        points=question.points,
        concepts=list(question.concepts),
        sha256=hash_question(question),
        has_fixed_key=has_fixed_key(question),
    )


def has_fixed_key(question: model.Question) -> bool:
    kind = registry.type_of(question.type)
    if kind.simulates:
        return fixed_predictions.is_listed(question)  # `variant_stock` surveys the others
    if kind.has_pool(question):
        return False
    template = registry.find_template(question)
    return template is None or template.has_fixed_key


def index_question(row: Question, question: model.Question) -> Question:
    """If the same source is ever rendered as other words, a migration must index its rows again."""
    row.fingerprint, row.words = (
        fingerprint_question(question),
        rendering.summarise(question.prompt_html),
    )
    row.pages, row.difficulty = list(question.pages), question.difficulty or "medium"
    return row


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


def build_slots(block: blocks.QuizBlock, text: Text | None = None) -> list[dict[str, Any]]:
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
    return slots + resolve_references(block, text or Text())[0]


def list_quizzes(user: AnyUser, name: str | None = None) -> list[Quiz]:
    """Those of the lessons that the user may read, or only the one with this name."""
    asked = public_questions.list_asked_quizzes() if name is None else _list_named(name)
    return [quiz for quiz in asked if may_read_quiz(user, quiz)]


@compile_once
def _list_named(name: str) -> QuerySet[Quiz]:
    return public_questions.select_asked_quizzes().filter(name=name)


def find_concept_quizzes(slug: str, user: AnyUser = readers.VISITOR) -> list[tuple[Quiz, int]]:
    """Finds the quizzes that may ask about a concept, and counts their questions about it."""
    uids = set(
        Question.objects.filter(current__concepts__contains=[slug]).values_list("uid", flat=True)
    )
    counts = []
    for quiz in list_quizzes(user):
        counts += (
            [(quiz, len(quiz.uids & uids))]
            if quiz.is_listed and not quiz.is_exam and quiz.uids & uids
            else []
        )
    return counts


def load_versions(uids: Collection[str], kept: Mapping[str, int]) -> dict[str, QuestionVersion]:
    """The current version of each question, unless `kept` names another."""
    versions = _list_current([uid for uid in uids if uid not in kept])
    if older := [kept[uid] for uid in uids if uid in kept]:
        versions += QuestionVersion.objects.filter(pk__in=older).select_related("question")
    return {version.question.uid: version for version in versions}


@compile_once
def _list_current(uids: list[str]) -> QuerySet[QuestionVersion]:
    rows = QuestionVersion.objects.filter(match_any("question__uid", uids, "text"))
    return rows.filter(question__current=F("pk")).select_related("question").order_by()


def load_question(
    version: QuestionVersion, dealt: Mapping[str, Any] | None = None
) -> model.Question:
    """Returns the question as it was asked. Its spec, key and rule are those stored with the
    version, whatever its source would mean today. Of a template, it returns the variant that was
    `dealt`, or else a sample that is only for staff.
    """
    if dealt and (source := dealt.get(model.VARIANT, {}).get("source")):
        return apply_points(parse_question(version.question.uid, source), dealt)
    question = parse_question(version.question.uid, version.source)
    if any(problem.is_computed for problem in question.problems):
        question = replace(question, prompt_html=NO_VARIANT)
    # A template's sample is computed anew, so its key must be too.
    keyed = question if question.is_template else version
    stored = replace(
        question, spec=keyed.spec, key=keyed.key, rule=version.rule, points=version.points
    )
    return apply_points(stored, dealt or {})


def load_unanswered(version: QuestionVersion, dealt: Mapping[str, Any]) -> model.Question:
    """The question for showing it and reading an answer. Each student's variant is rendered anew,
    so it comes without its feedback, which takes two thirds of that time.
    """
    if source := dealt.get(model.VARIANT, {}).get("source"):
        return apply_points(parse_question(version.question.uid, remove_feedback(source)), dealt)
    return apply_points(load_question(version), dealt)


def load_variant(question: model.Question, dealt: Mapping[str, Any]) -> model.Question:
    source = dealt.get(model.VARIANT, {}).get("source")
    return parse_question(question.uid, source) if source else question


def get_points(version: QuestionVersion, dealt: Mapping[str, Any]) -> Decimal:
    return Decimal(dealt.get(OWN_POINTS, version.points))


def apply_points(question: model.Question, dealt: Mapping[str, Any]) -> model.Question:
    return replace(question, points=Decimal(dealt[OWN_POINTS])) if OWN_POINTS in dealt else question


def extract_prompt(version: QuestionVersion) -> str:
    """Returns the Markdown of the text that students read, without the answers or a
    design's brief.
    """
    if template := registry.find_template(load_question(version)):
        return template.written_prompt.strip("\r\n")
    raw = make_raw_question(version.question.uid, version.source)
    return registry.parsed(raw, registry.type_of(version.question.type)).prompt.strip("\r\n")


@expiring_cache(maxsize=CACHED_MAX)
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
        render=lambda words, line: words and render_words(words),
    )


@expiring_cache(maxsize=CACHED_MAX // 2)
def render_words(words: str) -> str:
    """The variants of a question share most of their choices and feedback."""
    return render_in_question(words, 1, Text())


def read_block(block: str, into: Text | None = None) -> tuple[model.Question | None, list[Problem]]:
    """One question with its fences, outside any lesson but within the limits of a lesson's text.
    `into` collects its links, pictures and warnings. Without it, no diagram is drawn, so that no
    database is needed.
    """
    text = into or Text(diagrams_left=0)
    text.problems.extend(text_limits.too_large(block))
    if text.problems:
        return None, text.problems
    raw = blocks.Raw(kind="quiz", argument="", options={}, body=block, line=1, body_line=1)
    questions = quizzes.read(
        raw, text.problems, lambda words, line: render_in_question(words, line, text)
    )
    return next(iter(questions), None), text.problems


def get_question_type(question: model.Question) -> model.QuestionType:
    return registry.type_of(question.type)


def summarise_prompt(question: model.Question, most: int = 120) -> str:
    """Returns the prompt as plain text of limited length, for lists."""
    words = rendering.summarise(question.prompt_html)
    return words if len(words) <= most else words[: most - 1].rstrip() + "…"
