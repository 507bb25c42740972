"""Fills every hook (`labs.hooks`). The lazy imports keep a start from loading what it may not call.

They cannot stand in an `apps.py`, because Django reads all of its names before the models exist.
"""

from collections.abc import Iterator

from academy.accounts import hooks as accounts
from academy.classes.hooks import review_grades
from academy.gradebook.hooks import find_linked_columns
from academy.quizzes.regrades.hooks import review_marks
from labs.hooks import explain_full_disk
from labs.runs import expiry, rights
from labs.users import User, ensure_user
from lessons import hooks as lessons
from lessons.access import readers
from lessons.content import diagrams
from lessons.content.page_changes import Comparison
from lessons.item_bank import quiz_changes
lazy from academy.accounts import guests
lazy from academy.classes import access, holds, login_policy
lazy from academy.exams import page_changes as exam_pages
lazy from academy.gradebook import grade_changes, predictions
lazy from academy.lectures import presenting
lazy from academy.lti import linked_columns, page_links
lazy from academy.lti.login_policy import has_lms_login
lazy from academy.planning import added_pages, openings, page_changes
lazy from academy.quizzes.attempts import graded_runs
lazy from academy.quizzes.attempts.accounts import is_in_attempt, prepare_adoption
lazy from academy.quizzes.pages import media
lazy from academy.quizzes.rooms import writers
lazy from academy.quizzes.schedules import uses
lazy from academy.site import full_disk
lazy from academy.studio import briefs
lazy from lessons.diagrams import store


def fill_hooks() -> None:
    ensure_user.fill(lambda: guests.ensure_user)
    explain_full_disk.fill(lambda: full_disk.explain_full_disk)
    expiry.match_graded_runs.fill(lambda: graded_runs.match_graded_runs)
    rights.is_spectator.fill(lambda: presenting.may_watch)
    rights.why_no_sharing.fill(lambda: briefs.why_no_sharing)

    diagrams.load_drawing.fill(lambda: store.load_drawing)
    lessons.count_other_planners.fill(lambda: openings.count_other_planners)
    lessons.follow_pages.fill(lambda: follow_pages)
    lessons.list_page_uses.fill(lambda: list_page_uses)
    lessons.may_see_question_file.fill(lambda: media.may_see)
    lessons.plan_added_pages.fill(lambda: added_pages.plan_published)
    lessons.teach_together.fill(lambda: holds.teach_together)
    quiz_changes.count_answerers.fill(lambda: uses.count_answerers)
    quiz_changes.describe_uses.fill(lambda: uses.of)
    readers.load_openings.fill(lambda: openings.list_openings)

    accounts.find_invitation.fill(lambda: login_policy.find_invitation)
    accounts.has_lms_login.fill(lambda: has_lms_login)
    accounts.is_in_attempt.fill(lambda: is_in_attempt)
    accounts.prepare_adoption.fill(lambda: prepare_adoption)
    accounts.select_class_staff.fill(lambda: login_policy.select_staff)
    accounts.select_students.fill(lambda: access.students_of)
    accounts.select_writing.fill(lambda: writers.select_writing)

    find_linked_columns.fill(lambda: linked_columns.find)
    review_grades.fill(lambda: grade_changes.review)
    review_marks.fill(lambda: predictions.review)


def follow_pages(comparison: Comparison) -> None:
    page_changes.follow_pages(comparison)
    exam_pages.follow_pages(comparison)


def list_page_uses(number: str, asker: User | None) -> Iterator[tuple[str, str]]:
    yield from page_changes.list_uses(number, asker)
    yield from page_links.list_uses(number, asker)
