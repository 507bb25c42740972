class FormulaError(ValueError):
    """A formula or a variant that cannot be used. The text tells its author why."""


class TooCostly(FormulaError):
    """The budget is spent, so drawing again would not help."""


class Coincidence(FormulaError):
    """Two answers of a variant cannot be told apart."""
