"""The ways in which a lesson shows a quiz block."""

import re
from enum import StrEnum

GENERATED_NAME = re.compile(r"(quiz|check)-(\d+)-(\d+)(?:-(\d+))?")  # by the editor


class Display(StrEnum):
    CARD = "card"  # a link to the quiz's own page
    INLINE = "inline"  # its questions, which are answered in place
    NONE = "none"  # nothing, although a class can set it and other blocks can ask its questions


def is_listed(display: str, title: str) -> bool:
    """Inline questions without a title are part of their page, and not offered as a quiz."""
    return display != Display.INLINE or bool(title)


def make_title(name: str) -> str:
    """Puts the name of a quiz without a title into words, such as "Quiz 2 of lesson 8.11"."""
    if match := GENERATED_NAME.fullmatch(name):
        noun, module, lesson, n = match.groups()
        return f"{noun.capitalize()}{f' {n}' if n else ''} of lesson {module}.{lesson}"
    return f"Quiz {name}"
