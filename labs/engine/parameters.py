"""The values that a run starts with. Labs declare them as settings (`labs.engine.settings`)."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import Any, Literal

from labs.engine.errors import DefinitionError, ParameterError


@dataclass(frozen=True, slots=True, kw_only=True)
class Parameter:
    """A bounded value. `unit` is shown after it; `choices` is for type choice. A `document` is a
    JSON object: `read` gives it in its normal form, or raises ParameterError.
    """

    name: str
    type: Literal["int", "bool", "choice", "document"]
    label: str
    default: Any
    unit: str = ""
    min: int | None = None
    max: int | None = None
    choices: tuple[Any, ...] = ()
    labels: Mapping[str, str] = field(default_factory=dict, hash=False)  # of its choices
    help: str = ""
    read: Callable[[Any], Any] | None = None

    def __post_init__(self) -> None:
        if self.type == "int" and (self.min is None or self.max is None):
            raise DefinitionError(f"Parameter {self.name} is an int without min and max.")
        self.check(self.default)

    def check(self, value: Any) -> Any:
        """The value, or a ParameterError that says what was expected."""
        if self.read:
            return self.read(value)
        if self.type == "bool" and isinstance(value, bool):
            return value
        if self.type == "choice" and value in self.choices and not isinstance(value, bool):
            return value
        if self.type == "int" and isinstance(value, int) and not isinstance(value, bool):
            assert self.min is not None
            assert self.max is not None
            if self.min <= value <= self.max:
                return value
        raise ParameterError(f"{self.label} must be {self.expected()}; got {str(value)[:60]!r}.")

    def expected(self) -> str:
        if self.type == "bool":
            return "true or false"
        if self.type == "choice":
            return "one of " + ", ".join(map(str, self.choices))
        return f"a whole number from {self.min} to {self.max} {self.unit}".strip()


# Short forms for labs that list `parameters` instead of `settings`


def number(
    name: str, label: str, default: int, low: int, high: int, unit: str = "", help: str = ""
) -> Parameter:
    return Parameter(
        name=name, type="int", label=label, default=default, min=low, max=high, unit=unit, help=help
    )


def choice(
    name: str, label: str, default: str, choices: tuple[str, ...], help: str = ""
) -> Parameter:
    return Parameter(
        name=name, type="choice", label=label, default=default, choices=choices, help=help
    )


def rule(name: str, label: str, help: str) -> Parameter:
    """Something that is on and can be turned off."""
    return Parameter(name=name, type="bool", label=label, default=True, help=help)
