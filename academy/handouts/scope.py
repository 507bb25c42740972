"""Chooses the pages of a lesson's handout: the planned ones, or all that the class may read now."""

from dataclasses import dataclass

from academy.planning.class_reader import ClassReader
from lessons.content.pages import Page
from lessons.course.outlines import load_shape
from lessons.models import Lesson

type StoredPage = tuple[Lesson, Page]  # a page that a class has added is stored in another lesson


@dataclass(frozen=True, slots=True, kw_only=True)
class Scope:
    planned: list[StoredPage]
    readable: list[StoredPage]  # includes the planned ones
    closed: int  # how many of the lesson's pages the class may not read now

    @property
    def unplanned(self) -> list[Page]:
        return [page for lesson, page in self.readable if (lesson, page) not in self.planned]


def find_scope(reader: ClassReader, lesson: Lesson) -> Scope:
    """All pages come in the lesson's order, with an added one after its predecessor in the plan."""
    planned, open_pages = reader.list_planned_pages(lesson), reader.list_open_pages(lesson)
    readable = [(lesson, page) for page in open_pages]
    for position, added in enumerate(planned):
        if added not in readable:
            readable.insert(readable.index(planned[position - 1]) + 1 if position else 0, added)
    closed = len(load_shape(lesson).pages) - len(open_pages)
    return Scope(planned=planned, readable=readable, closed=closed)
