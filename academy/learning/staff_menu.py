"""The staff's menu on a lesson. It acts for one of their classes, which a cookie remembers.

The menu only hides entries, and each entry's view checks access itself. It finds the staff in the
enrolments that a page loads for its route anyway, so it costs a student no query.
"""

from dataclasses import dataclass
from functools import cached_property

from django.http import HttpRequest

from academy.classes.access import STAFF, access
from academy.classes.models import SchoolClass
from academy.learning.paths import Path, find_path
from academy.planning.catalogue import load_course
from academy.planning.class_reader import ClassReader
from academy.planning.reach import describe_reach
from academy.planning.skipping import find_skip
from academy.planning.terms import Term, TermWeek, has_weekly_work, load_shared_term, select_section
from labs.users import AnyUser
from lessons.access import rights
from lessons.content.pages import Page
from lessons.course.outlines import load_shape
from lessons.models import Lesson

COOKIE = "taught_class"  # the id of a class, or NO_CLASS; static/js/taught_class.js sets it too
NO_CLASS = "0"


def list_taught_classes(request: HttpRequest) -> list[SchoolClass]:
    """The open classes on whose staff the user is: the newest first, and sample classes last."""
    enrolments = find_path(request).enrolments
    classes = [enrolment.school_class for enrolment in enrolments if enrolment.role in STAFF]
    return sorted(classes, key=lambda taught: (taught.is_sample, -taught.pk))


def find_taught_class(request: HttpRequest) -> SchoolClass | None:
    """The class that the user last opened or chose in the menu, or else their first."""
    classes = list_taught_classes(request)
    if not classes or (chosen := request.COOKIES.get(COOKIE)) == NO_CLASS:
        return None
    return next((taught for taught in classes if str(taught.pk) == chosen), classes[0])


def load_taught_term(school_class: SchoolClass | None) -> Term | None:
    plan = getattr(school_class, "plan", None)
    return load_shared_term(plan, load_course()) if plan else None


def find_lesson_path(request: HttpRequest) -> Path:
    """The path for a lesson's list of pages and its Next. Staff follow the plan of their class
    there, so that they see what they have changed, unless they follow one as a student.
    """
    if "lesson_path" not in request.__dict__:
        path = find_path(request)
        if not path.plan and (term := load_taught_term(find_taught_class(request))):
            path = Path(path.user, path.cookie)
            path.terms = [select_section(term, None)]
        request.__dict__["lesson_path"] = path
    return request.__dict__["lesson_path"]


@dataclass(frozen=True, kw_only=True)
class StaffMenu:
    user: AnyUser
    classes: list[SchoolClass]
    school_class: SchoolClass | None
    lesson: Lesson
    page: Page | None  # None on the overview and the whole text of a divided lesson

    @property
    def may_edit(self) -> bool:
        return rights.may_write(self.user)

    @cached_property
    def may_plan(self) -> bool:
        return self.school_class is not None and access(self.user, self.school_class).manage

    @property
    def may_add(self) -> bool:
        return self.may_plan and rights.may_publish(self.user)

    @property
    def page_name(self) -> str:
        return f"{self.lesson.number}/{self.page.id}" if self.page else ""

    @property
    def reach(self) -> str:
        return describe_reach(self.user, self.lesson, self.page)

    @cached_property
    def term(self) -> Term | None:
        return load_taught_term(self.school_class)

    @cached_property
    def week(self) -> TermWeek | None:
        """The week in which the class reads the page."""
        if self.term and (entry := self.term.find_page(self.page_name)):
            return next(week for week in self.term.weeks if entry in week.entries)
        return None

    @cached_property
    def is_skipped(self) -> bool:
        is_absent = self.page is not None and self.week is None
        return bool(is_absent and self.term and find_skip(self.term.plan, self.page_name))

    @property
    def has_plan(self) -> bool:
        return self.term is not None and has_weekly_work(self.term)

    @cached_property
    def is_open(self) -> bool:
        """Whether the class may read this page now, or without a page any part of the lesson."""
        pages = ClassReader(self.school_class).list_open_pages(self.lesson)
        return self.page in pages if self.page else bool(pages)


def build_menu(request: HttpRequest, lesson: Lesson, page: Page | None) -> StaffMenu | None:
    """None for those who neither teach a class nor write lessons."""
    classes = list_taught_classes(request)
    if not (classes or rights.may_write(request.user)):
        return None
    shape = load_shape(lesson)
    return StaffMenu(
        user=request.user,
        classes=classes,
        school_class=find_taught_class(request),
        lesson=lesson,
        page=page if shape.is_divided else shape.pages[0],
    )
