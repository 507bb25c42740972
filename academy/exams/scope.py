"""The scope of an exam: weeks of the class's plan, or pages of the lessons."""

from collections.abc import Collection
from dataclasses import dataclass, field

from academy.classes.models import SchoolClass
from academy.exams.models import Exam, Part
from academy.planning import openings
from academy.planning.terms import load_term
from lessons.concepts import own_concepts
from lessons.content.concepts import Concept
from lessons.course import outlines
from lessons.item_bank import homework_questions, selection
from lessons.routes.steps import name_page


@dataclass(frozen=True, slots=True, kw_only=True)
class Reading:
    """The pages of a week or of a lesson."""

    title: str
    pages: dict[str, str]  # their titles, by names such as "8.5/election"
    week: int | None = None
    groups: dict[str, str] = field(default_factory=dict)  # of a lesson's pages, by the same names

    @property
    def rows(self) -> list[tuple[str, str, str]]:
        """The name, title and group of each page."""
        return [(name, title, self.groups.get(name, "")) for name, title in self.pages.items()]

    def make_part(self, chosen: Collection[str]) -> Part:
        pages = [page for page in self.pages if page in chosen]
        return Part(title=self.title, week=self.week, pages=pages)


def list_weeks(school_class: SchoolClass) -> list[Reading]:
    """With their required pages, because an exam does not ask about optional reading."""
    term = load_term(school_class)
    weeks = (
        Reading(
            title=week.title,
            week=week.number,
            pages={
                step.name: step.title
                for entry in week.entries
                for step in entry.steps
                if step.kind == "page" and entry.status != "optional"
            },
        )
        for week in (term.weeks if term else ())
    )
    return [reading for reading in weeks if reading.week]


def map_homework(exam: Exam) -> dict[str, str]:
    """The ids of the questions about the homework of its weeks, each with the title of its part."""
    titles = {part["week"]: part["title"] for part in exam.parts if part["week"]}
    term = load_term(exam.school_class) if titles else None
    parts = {
        entry.schedule.quiz.line: titles[week.number]
        for week in (term.weeks if term else ())
        for entry in week.entries
        if week.number in titles and entry.schedule and entry.status == "homework"
    }
    return {uid: parts[line] for uid, line in homework_questions.find_questions(parts).items()}


def list_lessons(school_class: SchoolClass) -> list[Reading]:
    return [
        Reading(
            title=f"Lesson {lesson}",
            pages={name_page(lesson.number, page).name: page.title for page in pages},
            groups={name_page(lesson.number, page).name: page.group for page in pages},
        )
        for lesson in openings.select_lessons(school_class.pk)
        if (pages := outlines.load_shape(lesson).pages)
    ]


def list_taught_concepts(pages: Collection[str]) -> list[Concept]:
    sections = selection.map_sections()
    return [
        concept
        for concept in own_concepts.list_concepts()
        if sections.get(f"{concept.lesson}/{concept.section}") in pages
    ]
