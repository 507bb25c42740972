"""The briefs that a user can work on: those of the library, and those written into lessons.

A brief is limited for a student while they write an exam that asks it, and a private question's own
brief is limited for everybody but staff. The judge then runs no hidden scenario and suggests no
remedy, and designs are not passed on. The pool of dealt briefs serves later classes too, so their
designs and runs are never passed on.
"""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from django.db.models import QuerySet
from django.db.models.fields.json import KT
from msgspec import UNSET
from msgspec.structs import replace

from academy.quizzes.models import AttemptItem, State
from academy.quizzes.schedules import visibility
from labs.catalog.studio import LAB
from labs.catalog.studio.brief import Brief
from labs.models import Run
from labs.queries import compile_once
from labs.studio import library
from labs.studio.dealt import pools
from labs.users import AnyUser
from lessons.access import readers
from lessons.course.outlines import may_read_quiz
from lessons.item_bank import question_store
from lessons.models import Lesson, Question, QuestionVersion
from lessons.questions.briefs import brief_of
from lessons.questions.rendering import words

IN_EXAM = "This brief is part of the exam that you are writing."
PRIVATE = "This brief belongs to an exam."
NOT_PASSED_ON = "Its designs cannot be copied, shared, imported or exported."
STAYS_IN_ATTEMPT = "A design for a dealt brief stays in its attempt, since others get that brief."


@dataclass(frozen=True, slots=True)
class Task:
    """A brief, with the sanitised text of the question that asks for it."""

    brief: Brief
    prompt_html: str = ""

    @property
    def story(self) -> str:
        return self.brief.story or words(self.prompt_html)


def asked_by(version: QuestionVersion, dealt: Mapping[str, Any] | None = None) -> Task:
    question = question_store.load_question(version)
    return Task(brief_of(question, dealt), question.prompt_html)


def offered(user: AnyUser) -> dict[str, Task]:
    tasks = (*map(Task, library.briefs().values()), *from_lessons(user, Question.objects.all()))
    return {task.brief.slug: task for task in tasks}


def find(user: AnyUser, slug: str) -> Task | None:
    if slug in library.briefs():
        return Task(library.briefs()[slug])
    return next(from_lessons(user, Question.objects.filter(uid=slug)), None)


def from_lessons(user: AnyUser, questions: QuerySet[Question]) -> Iterator[Task]:
    """Such a brief has the id of its question as its slug, and is hidden whenever that is."""
    published = questions.filter(lesson__isnull=False, lesson__withdrawn=None)
    versions = QuestionVersion.objects.filter(
        pk__in=published.values("current"), spec__has_key="studio_brief"
    ).exclude(key={})
    for version in versions.select_related("question__lesson").order_by("question"):
        uid, lesson = version.question.uid, version.question.lesson
        is_readable = lesson is not None and may_read_question(user, lesson, uid)
        if (
            version.spec["studio_brief"] == uid
            and is_readable
            and not visibility.find_hidden(user, [uid])
        ):
            yield asked_by(version)


def may_read_question(user: AnyUser, lesson: Lesson, uid: str) -> bool:
    if not readers.is_waiting(user, lesson):
        return readers.may_read(user, lesson)
    asking = (quiz for quiz in lesson.quizzes.filter(is_asked=True) if uid in quiz.uids)
    return any(may_read_quiz(user, quiz) for quiz in asking)


def why_limited(user: AnyUser, slug: str) -> str:
    """Nothing where the brief is open to this user."""
    if _list_running(user.pk, slug):
        return IN_EXAM
    return PRIVATE if slug not in library.briefs() and visibility.find_hidden(user, [slug]) else ""


@compile_once
def _list_running(user: int | None, slug: str) -> QuerySet[AttemptItem, Any]:
    running = AttemptItem.objects.alias(brief=KT("dealt__studio_brief")).filter(
        attempt__user=user,
        attempt__state=State.IN_PROGRESS,
        attempt__school_class__isnull=False,
        attempt__quiz__task="",
        brief=slug,
    )
    return running.order_by().values_list("pk")


def drop_secrets(brief: Brief) -> Brief:
    """Without its hints and seeds, because the owner of a run can read its parameters."""
    chapter = replace(brief.chapter, hints=()) if brief.chapter else UNSET
    return replace(brief, chapter=chapter, seeds=UNSET)


def why_no_sharing(run: Run) -> str:
    """The rule of the quizzes, and that for runs of designs."""
    slug = run.parameters.get("brief", {}).get("slug") if run.lab == LAB.slug else None
    if slug == pools.SLUG:
        return STAYS_IN_ATTEMPT
    if slug and (why := why_limited(run.owner, slug)):
        return f"{why} {NOT_PASSED_ON}"
    return visibility.why_no_sharing(run)
