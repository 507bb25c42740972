"""Writes a class's corrected key into the original question, in the bank or in its lesson."""

from django.contrib import messages
from django.db import transaction

from academy.accounts.models import User
from academy.quizzes.marking import accepted_answers
from academy.quizzes.models import RegradeRun
from academy.site.refusals import Refused
from labs.users import LoggedInRequest
from lessons.access import rights
from lessons.authoring import checklist
from lessons.content.blocks import options_of
from lessons.conversion import refusal
from lessons.item_bank import standalone
from lessons.models import Question, QuestionVersion
from lessons.publishing import revisions
from lessons.publishing.standalone_checks import check_questions
from lessons.questions import written

EDITED = "It has been edited since, or you may no longer change it."


def locate_original(key: QuestionVersion, user: User) -> str:
    """Names the place where this user can correct it, or is empty. An original that has been
    edited since is not offered, because the class's key would overwrite that edit.
    """
    question = key.question
    if key.corrects_id is None or key.corrects_id != question.current_id:
        return ""
    if question.stands_alone:
        return "the question bank" if question.owner_id == user.pk else ""
    lesson = question.lesson
    if lesson and lesson.published_id and rights.may_publish(user, lesson):
        return f"lesson {lesson.number}"
    return ""


def correct_and_report(request: LoggedInRequest, key: QuestionVersion) -> None:
    label = key.question.label
    try:
        correct_original(key, request.user)
    except (Refused, refusal.Refused) as refused:
        messages.warning(request, f"The original of {label} was not corrected. {refused}")
    else:
        messages.success(request, f"Corrected the original of {label} for everybody.")


def correct_original(key: QuestionVersion, user: User) -> None:
    """Raises the Refused of the site, or that of the bank."""
    key.question.refresh_from_db()
    if key.corrects is None or not locate_original(key, user):
        raise Refused(EDITED)
    if key.question.stands_alone:
        [question] = check_questions([written.read(key.question.uid, key.source)])
        with transaction.atomic():
            standalone.revise_question(key.question, question, str(key.corrects.n), user)
            keep_accepted_answers(key, key.corrects)
    else:
        publish_in_lesson(key, key.corrects, user)


def publish_in_lesson(key: QuestionVersion, original: QuestionVersion, user: User) -> None:
    uid, lesson = key.question.uid, key.question.lesson
    assert lesson is not None and lesson.published is not None
    before, block, after = lesson.published.source.partition(f" {uid}\n{original.source}")
    pool = options_of(original.source)[0].get("pool")  # which a class's key lacks
    head = f" {uid}\n:pool: {pool}\n" if pool else f" {uid}\n"
    source = before + head + key.source + after
    if not block or checklist.find_errors(lesson, source):
        raise Refused(f"Correct it in the editor of lesson {lesson.number}, and choose Check.")
    base, note = lesson.published.n, f"Corrected the key of {uid}"
    try:
        with transaction.atomic():
            revisions.publish_edit(lesson, source, author=user, base=base, note=note)
            keep_accepted_answers(key, original)
    except revisions.Stale as stale:
        raise Refused(EDITED) from stale


def keep_accepted_answers(key: QuestionVersion, original: QuestionVersion) -> None:
    """A new key ends an acceptance, but not in the classes that already had both."""
    current = Question.objects.get(pk=key.question_id).current_id
    rules = RegradeRun.objects.filter(question=key.question_id)
    classes = rules.filter(to_version__source=key.source).values("school_class")
    for rule in rules.filter(school_class__in=classes).exclude(accepted="").order_by("pk"):
        if accepted_answers.covers_version(rule, original):
            rules.filter(pk=rule.pk).update(versions=[*rule.versions, current])
