from typing import Any


class FormulaError(ValueError):
    """A formula or a variant that cannot be used. The text tells its author why."""

    def __init__(self, text: str, variant: Any = None) -> None:
        super().__init__(text)
        self.variant = variant  # if it could be filled, and then failed its check


class TooCostly(FormulaError):
    """The budget is spent, so drawing again would not help."""


class Coincidence(FormulaError):
    """Two answers of a variant cannot be told apart."""
