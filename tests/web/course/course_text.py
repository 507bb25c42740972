"""The lessons of the course, and the text that their readers see."""

from lessons.content import blocks, course_files
from lessons.content.text import Prose

LESSONS = course_files.read_all()
QUESTIONS = [question for lesson in LESSONS for question in lesson.text.questions]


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
