"""The forms of the gradebook. Numbers are read by `numbers`; what is wrong says what was expected
and what came, and stays as typed.
"""

from contextlib import suppress
from dataclasses import replace
from decimal import Decimal
from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.utils.html import escape

from academy.classes.forms import check_printable
from academy.classes.models import SchoolClass
from academy.formats.plurals import counted
from academy.gradebook import categories, letters, numbers
from academy.gradebook.cell_values import State
from academy.gradebook.columns import POINTS_MAX
from academy.gradebook.final_grades import FinalGrade
from academy.gradebook.models import COLUMNS_MAX, WEIGHT_MAX, Category, Column
from academy.gradebook.numbers import CENT
from academy.site.refusals import Refused

REASON_MAX = 300
BY_TITLE = "by_title"


class NumberField(forms.CharField):
    """Points or a weight, from `least` to `most`."""

    def __init__(self, *, most: Decimal, least: Decimal = Decimal(0), **kwargs: Any) -> None:
        widget = forms.TextInput(attrs={"inputmode": "decimal", "autocomplete": "off", "size": 8})
        super().__init__(max_length=30, widget=widget, **kwargs)
        self.most, self.least = most, least

    def clean(self, value: Any) -> Any:
        text = super().clean(value)
        if not text:
            return None
        try:
            return self.parse(text)
        except numbers.Unreadable as error:
            raise ValidationError(str(error)) from error

    def parse(self, text: str) -> Decimal:
        return numbers.parse_points(text, self.most, self.least)

    def prepare_value(self, value: Any) -> Any:
        return numbers.format_points(value) if isinstance(value, Decimal) else value


class MarkField(NumberField):
    def parse(self, text: str) -> Decimal:
        return numbers.parse_mark(text, self.most)


def make_extra_credit_field(what: str) -> forms.BooleanField:
    errors = {"required": "This is more than the maximum. Tick this box, or correct the points."}
    return forms.BooleanField(label=f"Count {what} as extra credit", error_messages=errors)


class WeightField(NumberField):
    """A syllabus gives weights in percent, and 40 % is simply a weight of 40."""

    def to_python(self, value: Any) -> Any:
        return (super().to_python(value) or "").removesuffix("%").strip()


class ReasonField(forms.CharField):
    def __init__(self, **kwargs: Any) -> None:
        errors = {
            "required": "Give a reason. It is kept with the number and the student can read it."
        }
        super().__init__(
            max_length=REASON_MAX, validators=[check_printable], error_messages=errors, **kwargs
        )


class ColumnForm(forms.Form):
    title = forms.CharField(label="Title", max_length=120, validators=[check_printable])
    points = NumberField(
        label="Points", most=POINTS_MAX, least=CENT, help_text="The maximum number of points."
    )
    weight = WeightField(
        label="Weight",
        most=WEIGHT_MAX,
        help_text="How much this column counts compared with the others, or with the others in its "
        "category. With 0, it is shown and does not count.",
    )
    hidden_from_students = forms.BooleanField(label="Hidden from students", required=False)

    def __init__(
        self,
        *args: Any,
        column: Column | None = None,
        school_class: SchoolClass | None = None,
        **kwargs: Any,
    ) -> None:
        initial: dict[str, Any] = {"points": Decimal(100)}
        if column is not None:
            initial = {
                name: getattr(column, name)
                for name in ("title", "points", "weight", "hidden_from_students")
            }
            initial["category"], school_class = column.category_id or "", column.school_class
        super().__init__(*args, **{"initial": initial, **kwargs})
        if column is None:
            self.fields["weight"].required = False
            self.fields["weight"].help_text += " Leave this empty to weigh it like the others."
        if school_class is not None and school_class.categories.exists():
            self.school_class = school_class
            choices = [
                (str(category.pk), category.name) for category in school_class.categories.all()
            ]
            if column is None:
                choices.insert(0, (BY_TITLE, "Choose by the title"))
                self.initial["category"] = BY_TITLE
            self.fields["category"] = forms.ChoiceField(
                label="Category", required=False, choices=[*choices, ("", "None")]
            )
            self.order_fields(["title", "points", "category"])

    def clean_category(self) -> Category | None:
        chosen, title = self.cleaned_data["category"], self.cleaned_data.get("title", "")
        if chosen == BY_TITLE:
            kind = categories.classify_title(title)
            return categories.choose_category(self.school_class, kind, title)
        return self.school_class.categories.filter(pk=chosen).first() if chosen else None


class CategoryForm(forms.Form):
    name = forms.CharField(label="Name", max_length=120, validators=[check_printable])
    weight = WeightField(
        label="Weight",
        most=WEIGHT_MAX,
        help_text="How much the category counts in the total. If all weights add up to 100, they "
        "are percentages.",
    )
    drop_lowest = forms.IntegerField(
        label="Lowest scores to drop",
        min_value=0,
        max_value=COLUMNS_MAX,
        help_text="This many of each student’s scores in the category do not count.",
    )

    def __init__(self, category: Category, data: Any = None) -> None:
        columns = category.school_class.columns.filter(removed_at=None).select_related("category")
        initial = {name: getattr(category, name) for name in self.base_fields}
        initial["columns"] = [column.pk for column in columns if column.category == category]
        super().__init__(data, initial=initial)
        self.fields["columns"] = forms.TypedMultipleChoiceField(
            required=False,
            coerce=int,
            widget=forms.CheckboxSelectMultiple,
            choices=[
                (
                    column.pk,
                    column.title
                    if column.category in (None, category)
                    else f"{column} (now in {column.category})",
                )
                for column in columns
            ],
        )


class ScaleForm(forms.Form):
    scale = forms.CharField(
        label="Scale",
        required=False,
        max_length=2_000,
        widget=forms.Textarea(attrs={"rows": 6, "placeholder": letters.EXAMPLE}),
        help_text="One line for each grade, with the lowest percentage that earns it, such as "
        "“B+ 87”. Leave the field empty to have no letter grades.",
    )

    def clean_scale(self) -> dict[Decimal, str]:
        try:
            return letters.parse_scale(self.cleaned_data["scale"])
        except Refused as refused:
            raise ValidationError(str(refused)) from refused


class SetForm(forms.Form):
    reason = ReasonField(label="Why")

    def __init__(self, column: Column, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        errors = {
            "required": "Type the points. To leave the column out of this student's sums, exempt "
            "them."
        }
        points = MarkField(
            label=f"Points, of {numbers.format_points(column.points)}",
            most=column.points,
            error_messages=errors,
        )
        self.fields = {"points": points, **self.fields}
        with suppress(numbers.Unreadable):
            if (extra := points.parse(self.data.get("points", "")) - column.points) > 0:
                what = f"the {numbers.format_points(extra)} above the maximum"
                self.fields["is_extra_credit"] = make_extra_credit_field(what)
        self.use_required_attribute = "is_extra_credit" not in self.fields  # it may be a typo

    def clean(self) -> dict[str, Any]:
        self.cleaned_data.pop("is_extra_credit", None)
        return self.cleaned_data


class ReasonForm(forms.Form):
    """Why something is exempt, or a decision taken back."""

    reason = ReasonField(label="Why")


class ImportForm(ReasonForm):
    def __init__(self, *args: Any, extra_count: int, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if extra_count:
            what = f"{counted(extra_count, 'mark')} above the maximum"
            self.fields["is_extra_credit"] = make_extra_credit_field(what)


class FinaliseForm(ReasonForm):
    """Confirms final grades. Only an update of released grades needs a reason."""

    def __init__(self, data: Any, *, is_update: bool, has_unreleased: bool, has_late: bool) -> None:
        super().__init__(data)
        if has_late:
            self.fields["despite_late"] = forms.BooleanField(
                label="Finalise without the late answers that are waiting",
                error_messages={"required": "Accept or decline them first, or tick this box."},
            )
        if has_unreleased:
            self.fields["despite_unreleased"] = forms.BooleanField(
                label="Count these exams, although their marks stay hidden",
                error_messages={"required": "Release the exams first, or tick this box."},
            )
        if not is_update:
            del self.fields["reason"]


class FinalGradeForm(ReasonForm):
    percent = WeightField(label="Override in percent", most=Decimal(100), required=False)

    def __init__(self, grade: FinalGrade, data: Any) -> None:
        decision = grade.decision
        initial = {"state": decision.state, "percent": decision.points} if decision else {}
        super().__init__(data, initial=initial)
        self.fields["state"] = forms.ChoiceField(
            widget=forms.RadioSelect,
            choices=[
                (State.LIFTED, f"As the gradebook calculates it: {replace(grade, decision=None)}"),
                (State.EXEMPT, "Incomplete"),
                (State.OVERRIDE, "Override"),
            ],
        )
        steps = (
            f"{step.letter} from {numbers.format_points(step.percent_min)} %"
            for step in grade.scale
        )
        self.fields["percent"].help_text = escape(", ".join(steps))

    def clean(self) -> dict[str, Any]:
        data = super().clean() or {}
        if data.get("state") == State.OVERRIDE and "percent" in data and data["percent"] is None:
            self.add_error("percent", "Enter the percentage that replaces the calculated one.")
        return data


class LmsFileForm(forms.Form):
    """The options of a grade file for Canvas or Moodle."""

    values = forms.ChoiceField(
        label="Grades as",
        choices=[("percentages", "Percentages"), ("points", "Points")],
        initial="percentages",
        help_text="A new grade item in Moodle has a maximum of 100, so it needs percentages. "
        "Choose points if your grade items exist and have the same maximum as the columns here.",
    )
    skip_linked = forms.BooleanField(
        label="Leave out the columns that the LMS already receives", initial=True, required=False
    )
