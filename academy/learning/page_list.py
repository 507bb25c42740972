"""A lesson's list of pages for one reader, with the pages that their class has added to it."""

from collections.abc import Collection
from dataclasses import dataclass
from typing import NamedTuple

from academy.learning.paths import Path
from lessons.content.pages import Page
from lessons.routes.steps import Step, make_page_step


class Row(NamedTuple):
    url: str
    title: str
    group: str
    minutes: int
    is_read: bool
    is_current: bool
    # The ids by which the browser ticks it. None if another lesson than the open one stores it.
    sections: str | None


@dataclass(frozen=True, slots=True, kw_only=True)
class PageList:
    taken: list[Row]  # on the reader's route
    deeper: list[Row]
    skipped: list[Row]  # by the class's instructor
    differs: bool  # from the main pages, whose time is the lesson's own

    @property
    def minutes(self) -> int:
        return sum(row.minutes for row in self.taken)

    @property
    def minutes_left(self) -> int:
        return sum(row.minutes for row in self.taken if not row.is_read)

    @property
    def read(self) -> int:
        return sum(row.is_read for row in self.taken)

    @property
    def is_on_route(self) -> bool:
        return any(row.is_current for row in self.taken)

    @property
    def is_on_skipped(self) -> bool:
        return any(row.is_current for row in self.skipped)


def build_page_list(
    path: Path, number: str, *, open_number: str, open_page: Page | None, done: Collection[str]
) -> PageList:
    """Lists lesson `number`. `done` are the sections that have been read in the open lesson, which
    is another one on an added page.
    """

    def make_row(step: Step) -> Row:
        assert step.page is not None
        ids, is_open = step.page.sections, step.lesson == open_number
        return Row(
            url=step.url,
            title=step.title,
            group=step.page.group,
            minutes=step.page.minutes,
            is_read=all(id in done if is_open else (step.lesson, id) in path.read for id in ids),
            is_current=is_open and step.page == open_page,
            sections=" ".join(ids) if is_open else None,
        )

    taken, pages = path.list_pages(number), list_all_pages(path, number)
    on_route = {step.line for step in taken}
    main = {step.line for step in pages if step.page and not (step.page.optional or step.host)}
    others = [step for step in pages if step.line not in on_route]
    skipped = [step for step in others if taken and step.name in path.skipped]
    return PageList(
        taken=[make_row(step) for step in taken],
        deeper=[make_row(step) for step in others if step not in skipped],
        skipped=[make_row(step) for step in skipped],
        differs=bool(taken) and on_route != main,
    )


def list_all_pages(path: Path, number: str) -> list[Step]:
    lesson = next(lesson for lesson in path.course if lesson.number == number)
    added = {
        step.line: step
        for term in path.terms
        for step in term.steps
        if step.host == number and step.kind == "page"
    }
    return [*(make_page_step(lesson, page) for page in lesson.shape.pages), *added.values()]
