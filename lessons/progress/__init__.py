"""A reader's progress through the lessons, as it is stored."""

from typing import TYPE_CHECKING

from labs.moved_modules import former_names

if not TYPE_CHECKING:
    __getattr__ = former_names(__name__, "lessons.progress.tracking")
