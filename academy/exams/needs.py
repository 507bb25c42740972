"""Lists the decisions that others' edits and upgrades leave to a class's instructors."""

from collections.abc import Iterator
from typing import NamedTuple

from django.urls import reverse

from academy.accounts.models import User
from academy.classes.models import SchoolClass
from academy.formats.plurals import counted
from academy.planning import openings
from academy.quizzes.models import QuizSchedule
from academy.quizzes.models.schedules import FixedKeys
from academy.quizzes.regrades import question_changes
from academy.quizzes.schedules import closing, kept_questions, policy
from lessons.access import rights
from lessons.item_bank import question_store
from lessons.models import Question, Quiz
from lessons.questions.registry import is_quick


class Need(NamedTuple):
    url: str
    title: str
    text: str


def list_needs(school_class: SchoolClass, user: User) -> Iterator[Need]:
    pk = school_class.pk
    exams = school_class.quiz_schedules.filter(is_homework=False, ungraded_at=None)
    coming = set(closing.select_open(exams, policy.now()).values_list("pk", flat=True))
    for exam in exams.select_related("quiz"):
        is_coming = exam.pk in coming
        has_news = kept_questions.digest_changes(exam) not in ("", exam.declined)
        if has_news and (is_coming or would_change_marks(exam)):
            url = reverse("quiz_management:changes", args=[pk, exam.pk])
            yield Need(
                url, f"New versions of questions in {exam.quiz}", "It asks them as you set them."
            )
        if is_coming and (count := count_practised(exam)):
            yield Need(
                reverse("quiz_management:content", args=[pk, exam.pk]),
                f"Students can practise {counted(count, 'question')} of {exam.quiz}",
                "Practice shows their answers. Consider a drafted exam in its place.",
            )
    for quiz in list_publishable(user):
        url = reverse("exams:publish_quiz", args=[pk, quiz.name])
        yield Need(url, f"Publish {quiz.label} again?", "An upgrade made it private.")
    for lesson in openings.list_withdrawn(school_class):
        text = "Your students cannot read it. Take it out of the plan, or ask an administrator."
        yield Need(reverse("planning:plan", args=[pk]), f"Lesson {lesson} was withdrawn", text)


def would_change_marks(exam: QuizSchedule) -> bool:
    """As a corrected key does. A regrade is offered only once the exam has the new version."""
    uids = exam.uids & exam.kept_versions.keys()
    kept = question_store.load_versions(uids, exam.kept_versions)
    current = question_store.load_versions(uids, {})
    return any(question_changes.changes(kept[uid], current[uid]) for uid in uids)


def count_practised(exam: QuizSchedule) -> int:
    """Of an exam that an upgrade made of a public quiz. Any other had them added by hand."""
    if exam.quiz.is_from_bank or exam.fixed_keys != FixedKeys.QUICK:
        return 0
    uids = exam.uids.difference(exam.left_out)
    if exam.quiz.is_exam:
        uids -= exam.quiz.borrowed_uids
    fixed = Question.objects.filter(uid__in=uids, is_private=False, current__has_fixed_key=True)
    return sum(map(is_quick, fixed.values_list("type", flat=True)))


def list_publishable(user: User) -> list[Quiz]:
    """Those that an upgrade made private, once no class is still to be asked their questions."""
    private = Quiz.objects.filter(is_exam=True, is_asked=True).exclude(public_display="")
    own = [
        quiz for quiz in private.select_related("lesson") if rights.may_publish(user, quiz.lesson)
    ]
    exams = QuizSchedule.objects.filter(is_homework=False, school_class__archived_at=None)
    coming = closing.select_open(exams, policy.now()).select_related("quiz") if own else ()
    asked = {uid for exam in coming for uid in exam.uids}
    return [quiz for quiz in own if asked.isdisjoint(quiz.uids - quiz.borrowed_uids)]
