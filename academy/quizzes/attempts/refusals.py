"""Why something is not done with an attempt, in words for whoever asked."""

from academy.quizzes.models import AttemptItem
from academy.site.refusals import Refused


class AttemptOver(Refused):
    """The attempt has ended."""


class Conflict(Refused):
    """Another page has saved something else in the meantime. `items` are as stored."""

    def __init__(self, items: list[AttemptItem]) -> None:
        super().__init__(
            "A different answer was saved in another tab or window. Choose which one to keep; "
            "nothing was changed."
        )
        self.items = items
