"""Reads the course as a whole class may see it now, for lectures and handouts."""

from functools import cached_property

from django.contrib.auth.models import AnonymousUser

from academy.classes.models import SchoolClass
from academy.planning.openings import list_class_openings
from academy.planning.terms import load_term
from lessons.access import readers
from lessons.content.pages import Page
from lessons.course.outlines import load_open_shape
from lessons.models import Lesson


class ClassReader(AnonymousUser):
    """Stands for all students of a class wherever a function asks what a user may read. Like a
    visitor, it has no rights or answers of its own. Without a class, it sees only the public
    course.
    """

    def __init__(self, school_class: SchoolClass | None) -> None:
        self.school_class = school_class

    @cached_property
    def lesson_openings(self) -> dict[str, readers.Opening]:
        return list_class_openings(self.school_class) if self.school_class else {}

    def list_open_pages(self, lesson: Lesson) -> tuple[Page, ...]:
        """The pages that the class may read now, whether or not its plan has them."""
        is_open = lesson.published_id and readers.may_read(self, lesson)
        return load_open_shape(self, lesson).pages if is_open else ()

    def list_planned_pages(self, lesson: Lesson) -> list[tuple[Lesson, Page]]:
        """The open pages of a lesson as the class reads it: without the skipped pages, and with the
        added ones, each beside the lesson that stores it. All open pages if the plan has none.
        """
        term = load_term(self.school_class) if self.school_class else None
        lessons = {stored.number: stored for stored in readers.list_published()}
        planned = [
            (lessons[step.lesson], step.page)
            for step in (term.steps if term else ())
            if step.kind == "page" and step.page and lesson.number in (step.lesson, step.host)
        ]
        if not planned:
            return [(lesson, page) for page in self.list_open_pages(lesson)]
        return [(stored, page) for stored, page in planned if page in self.list_open_pages(stored)]
