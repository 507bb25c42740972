"""Fields in which staff type numbers and reasons. Their errors say what was expected."""

from decimal import Decimal
from typing import Any

from django import forms

from academy.classes.forms import check_printable
from academy.classes.models import TIME_FACTOR_MAX

CODES = (
    "required",
    "invalid",
    "min_value",
    "max_value",
    "max_digits",
    "max_decimal_places",
    "max_whole_digits",
)


class AsciiDigits(forms.Field):
    """Digits of other scripts, which Python would read as well, are no number here: nobody could
    say what was typed.
    """

    def to_python(self, value: Any) -> Any:
        if isinstance(value, str) and not value.strip().isascii():
            said = (
                f"{self.error_messages['invalid']} Use the digits 0 to 9; got "
                f"{value.strip()[:20]!r}."
            )
            raise forms.ValidationError(said, code="invalid")
        return super().to_python(value)


class WholeField(AsciiDigits, forms.IntegerField):
    """A whole number between two; whatever else is typed is told both."""

    def __init__(self, low: int, high: int, unit: str, **kwargs: Any) -> None:
        said = f"Expected: a whole number of {unit} from {low} to {high}."
        super().__init__(
            min_value=low, max_value=high, error_messages=dict.fromkeys(CODES, said), **kwargs
        )


class ExactField(AsciiDigits, forms.DecimalField):
    """A number between two with at most two decimals."""

    def __init__(self, low: Decimal, high: Decimal, unit: str, **kwargs: Any) -> None:
        said = (
            f"Expected: {unit} from {low.normalize():f} to {high.normalize():f}, with at most "
            f"two decimals."
        )
        messages = dict.fromkeys(CODES, said)
        super().__init__(
            min_value=low,
            max_value=high,
            max_digits=8,
            decimal_places=2,
            error_messages=messages,
            **kwargs,
        )


class TimeFactorField(ExactField):
    """A time factor, which can also be written as 2x, 2× or 1,5."""

    widget = forms.TextInput(attrs={"inputmode": "decimal", "autocomplete": "off", "size": 8})

    def __init__(self, **kwargs: Any) -> None:
        label = "Time multiplied by"
        super().__init__(Decimal(1), TIME_FACTOR_MAX, "a number", label=label, **kwargs)

    def to_python(self, value: Any) -> Any:
        if isinstance(value, str) and (number := value.strip().strip("xX×").strip()):
            value = number.replace(",", ".")
        return super().to_python(value)

    def prepare_value(self, value: Any) -> Any:
        return f"{value.normalize():f}" if isinstance(value, Decimal) else value


class ReasonField(forms.CharField):
    def __init__(self, **kwargs: Any) -> None:
        said = {"required": "Give a reason. It is kept, and the student can read it."}
        super().__init__(
            label="Reason",
            max_length=300,
            validators=[check_printable],
            error_messages=said,
            **kwargs,
        )
