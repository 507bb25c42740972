"""The lessons of the course, and the text that their readers see."""

from lessons.content import blocks, course_files
from lessons.content.pages import divide, section_at
from lessons.content.text import Prose
from lessons.routes.files import list_routes

LESSONS = course_files.read_all()
QUESTIONS = [question for lesson in LESSONS for question in lesson.text.questions]


def list_essential_parts():
    """The labs and guides on the pages of Essentials."""
    steps = {line.name for line in list_routes()["essentials"].lines if line.kind == "page"}
    parts = []
    for lesson in LESSONS:
        pages = [page for page in divide(lesson.text) if f"{lesson.number}/{page.id}" in steps]
        sections = {section for page in pages for section in page.sections}
        labs = [p for p in lesson.text.parts if isinstance(p, blocks.LabBlock | blocks.GuideBlock)]
        parts += [part for part in labs if section_at(lesson.text, part.line) in sections]
    return parts


def html_of(parts):
    """All that a reader sees, labs excepted."""
    for part in parts:
        if isinstance(part, Prose):
            yield part.html
        elif isinstance(part, blocks.FigureBlock | blocks.LabBlock):
            yield part.caption
        elif isinstance(part, blocks.NoteBlock):
            yield part.html
        elif isinstance(part, blocks.GuideBlock):
            yield from (step.question + step.html + step.result for step in part.steps)
