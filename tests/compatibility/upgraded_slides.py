"""Inspects the site of `made_with_0.7.0/`. It runs in that site's `manage.py shell`."""

from academy.classes.models import SchoolClass
from academy.gradebook import grid
from academy.quizzes.models import Attempt
from labs.models import Run
from lessons.content.blocks import PictureBlock
from lessons.content.text import parse
from lessons.models import Lesson
from tests.compatibility.upgraded_course import list_unread_pages
from tests.compatibility.upgraded_room import replay_run
from tests.compatibility.upgraded_site import report as report
from tests.compatibility.upgraded_site import watch
from tests.compatibility.upgraded_term import CLASS, digest, get, page, user, words


def read_slides(lesson):
    """The text of each slide, and the digests of its steps."""
    pictures = [one for one in parse(lesson.published.source).parts if type(one) is PictureBlock]
    assert all(one.is_slide for one in pictures)
    return [
        [
            one.alt,
            *(digest(get("ines", f"/media/{step.name}").content) for step in (*one.steps, one)),
        ]
        for one in pictures
    ]


def read_cell(lesson):
    shown = page("cleo", f"/lessons/{lesson.number}/page/rights/")
    assert "In practice" in words(shown)
    return list(shown.select_one(".prose td:has(br)").stripped_strings)


def read_grades():
    cells = grid.load_class_cells(SchoolClass.objects.get()).cells
    return [
        "exempt" if cell.exempt else float(cell.points)
        for name in ("alice", "bob")
        for (student, _), cell in cells.items()
        if student == user(name).pk
    ]


def survey():
    lesson, review = Lesson.objects.get(title="Leases"), Attempt.objects.get(user=user("cleo"))
    assert "everybody else" in get("alice", f"{CLASS}lecture/").text
    return {
        "slides": read_slides(lesson),
        "cell": read_cell(lesson),
        "grades": read_grades(),
        "review": len(page("cleo", f"/attempts/{review.pk}/").select("[data-draft]")),
        "unread": list_unread_pages(user("cleo")),
        "watched": dict(watch(owner=user("alice"))),
        "digests": {run.lab: replay_run(run) for run in Run.objects.filter(owner=user("alice"))},
    }
