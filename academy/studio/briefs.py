"""The briefs that a user can work on: those of the library, and those written into lessons.

A brief is under embargo while its question is (`quizzes.schedules.embargoes`), and for a student
during an attempt that counts. Then the judge runs no hidden day, and designs are not passed on.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator
from dataclasses import dataclass
from typing import Any

from django.db.models import QuerySet

from academy.classes.models import SchoolClass
from academy.quizzes.models import AttemptItem, State
from academy.quizzes.pages.available_quizzes import schedules_of
from academy.quizzes.schedules import closing, policy, visibility
from academy.quizzes.schedules.visibility import Use, Viewer
from labs import clock
from labs.catalog.studio import LAB
from labs.catalog.studio.brief import Brief
from labs.models import Run
from labs.studio import library
from lessons.access import readers
from lessons.course.outlines import may_read_quiz
from lessons.item_bank import question_store
from lessons.models import Lesson, Question, QuestionVersion
from lessons.questions.briefs import brief_of
from lessons.questions.rendering import words

IN_ATTEMPT = "This brief is part of your attempt in class."
FOR_MARKS = "A class takes this brief for marks."
IN_THIS_CLASS = "This class takes this brief for marks."
NOT_PASSED_ON = "Until that is over, its designs cannot be shared, copied, imported or exported."


@dataclass(frozen=True, slots=True)
class Task:
    """A brief, with the sanitised text of the question that asks for it."""

    brief: Brief
    prompt_html: str = ""

    @property
    def story(self) -> str:
        return self.brief.story or words(self.prompt_html)


def asked_by(version: QuestionVersion) -> Task:
    question = question_store.load_question(version)
    return Task(brief_of(question), question.prompt_html)


def offered(user: Any) -> dict[str, Task]:
    tasks = (*map(Task, library.briefs().values()), *from_lessons(user, Question.objects.all()))
    return {task.brief.slug: task for task in tasks}


def find(user: Any, slug: str) -> Task | None:
    if slug in library.briefs():
        return Task(library.briefs()[slug])
    return next(from_lessons(user, Question.objects.filter(uid=slug)), None)


def from_lessons(user: Any, questions: QuerySet[Question]) -> Iterator[Task]:
    """Such a brief has the id of its question as its slug, and is hidden whenever that is."""
    published = questions.filter(lesson__isnull=False, lesson__withdrawn=None)
    versions = QuestionVersion.objects.filter(
        pk__in=published.values("current"), spec__has_key="studio_brief"
    )
    for version in versions.select_related("question__lesson").order_by("question"):
        uid, lesson = version.question.uid, version.question.lesson
        is_readable = lesson is not None and may_read_question(user, lesson, uid)
        if version.spec["studio_brief"] == uid and is_readable and not why_embargoed(user, uid):
            yield asked_by(version)


def may_read_question(user: Any, lesson: Lesson, uid: str) -> bool:
    if not readers.is_waiting(user, lesson):
        return readers.may_read(user, lesson)
    asking = (quiz for quiz in lesson.quizzes.filter(is_asked=True) if uid in quiz.uids)
    return any(may_read_quiz(user, quiz) for quiz in asking)


def why_embargoed(user: Any, slug: str) -> str:
    """Nothing where the brief is open to this user."""
    running = AttemptItem.objects.filter(
        attempt__user=user.pk,
        attempt__state=State.IN_PROGRESS,
        attempt__school_class__isnull=False,
        attempt__quiz__task="",
        dealt__studio_brief=slug,
    )
    if running.exists():
        return IN_ATTEMPT
    asking = Question.objects.filter(versions__spec__studio_brief=slug)
    uids = set(asking.values_list("uid", flat=True))
    return FOR_MARKS if Viewer(user, clock.now()).find_hidden(Use.PRACTICE, uids) else ""


def list_graded(user: Any, slugs: Collection[str]) -> set[str]:
    """Those of the briefs that the user can still hand in for marks, now or once they open, and
    those that a quiz puts under embargo.
    """
    tasks = {f"brief {slug}": slug for slug in slugs}
    assigned = {
        tasks[schedule.quiz.task]
        for schedule in schedules_of(user, quiz__task__in=tasks)
        if policy.for_user(schedule, user).goes_on(policy.now())
    }
    asking = QuestionVersion.objects.filter(spec__studio_brief__in=list(slugs))
    asked = set(asking.values_list("spec__studio_brief", flat=True)) - assigned
    return assigned | {slug for slug in asked if why_embargoed(user, slug)}


def why_gallery_is_closed(user: Any, school_class: SchoolClass, slug: str) -> str:
    """A brief that the plan grades stays public, but the class does not show its own solutions."""
    graded = school_class.quiz_schedules.filter(quiz__task=f"brief {slug}", ungraded_at=None)
    if not school_class.archived and closing.select_open(graded, clock.now()).exists():
        return IN_THIS_CLASS
    return why_embargoed(user, slug)


def why_run_is_embargoed(run: Run) -> str:
    """For LABS_WHY_EMBARGOED: the rule of the quizzes, and that for runs of designs."""
    slug = run.parameters.get("brief", {}).get("slug") if run.lab == LAB.slug else None
    if slug and (why := why_embargoed(run.owner, slug)):
        return f"{why} {NOT_PASSED_ON}"
    return visibility.why_no_sharing(run)
