"""Inspects the site of `made_with_0.4.0/`. It runs in that site's `manage.py shell`."""

from allauth.mfa.models import Authenticator

from academy.classes.models import SchoolClass
from academy.exams.models import Exam
from academy.gradebook import consistency
from academy.help_requests.models import HelpRequest
from academy.learning.models import SharedReport
from academy.quizzes.attempts import lifecycle
from academy.quizzes.marking import marks
from academy.quizzes.models import Attempt, State
from academy.quizzes.regrades import modes
from lessons.course.outlines import load_shapes
from lessons.models import Question
from tests.compatibility.upgraded_site import report as report
from tests.compatibility.upgraded_term import CLASS, get, page, points, table


def open_pages():
    exam = f"{CLASS}exams/{Exam.objects.get().pk}/"
    for name, address, words in (
        ("ines", exam, "Midterm"),
        ("ines", f"{exam}print/keys/?version=1&version=2", "How long is a round trip?"),
        ("ines", f"{CLASS}plan/", "Getting started"),
        ("ines", f"{CLASS}inbox/{HelpRequest.objects.get().pk}/", "Because messages get lost."),
        ("bob", CLASS, "Spring term"),
        ("bob", f"{CLASS}marks/", "Essay"),
        ("bob", f"/path/shared/{SharedReport.objects.get().key}/", "Alice"),
    ):
        assert words in get(name, address).text, address
    for question in Question.objects.exclude(owner=None):
        get("ines", f"/bank/questions/{question.uid}/")
    for attempt in Attempt.objects.filter(page_slot=None):
        get(attempt.user.username, f"/attempts/{attempt.pk}/")
    for lesson_page in load_shapes()["8.0"].pages:
        get("alice", f"/lessons/8.0/page/{lesson_page.id}/")


def mark_again():
    """Marks each stored answer by the variant that was dealt with it."""
    attempts = Attempt.objects.filter(state=State.GRADED, page_slot=None)
    return {
        str(pk): [float(modes.mark_by(row.item.question_version, row).fraction) for row in rows]
        for pk, rows in marks.graded(attempts).items()
    }


def finish_exam():
    """Cleo finds her drafts, of which one is unreadable and one was accepted for everybody."""
    attempt = Attempt.objects.get(user__username="cleo")
    fields = page("cleo", f"/attempts/{attempt.pk}/").select("input[type=text][name$='-value']")
    lifecycle.submit(attempt.pk, attempt.user, attempt.submit_key, {})
    assert marks.grade(attempt.pk)
    drafts = sorted(field["value"] for field in fields if field.get("value"))
    return {"drafts": drafts, "points": sum(points(attempt).values())}


def survey():
    open_pages()
    recovery_codes = Authenticator.objects.get(type="recovery_codes").wrap()
    return {
        "recovery_code": recovery_codes.get_unused_codes()[0],
        "marks": mark_again(),
        "grades": table(f"{CLASS}gradebook/grades.csv"),
        "differences": consistency.check_class(SchoolClass.objects.get()).differences,
        "open_attempt": finish_exam(),
        "final_grades": table(f"{CLASS}gradebook/final/grades.csv"),
    }
