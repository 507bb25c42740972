"""The forms of classes. Times are typed as clocks in the class's zone show them and come out as
moments in UTC.
"""

from datetime import datetime
from typing import Any

from django import forms
from django.core.exceptions import ValidationError

from academy.classes import names, sections, time_zones
from academy.classes.access import STAFF
from academy.classes.models import Membership, Role, SchoolClass, Section
from academy.classes.roster import NAME_MAX, problem_of_text
from labs import clock

WALL_FORMAT = "%Y-%m-%dT%H:%M"
WALL_INPUTS = [WALL_FORMAT, "%Y-%m-%d %H:%M"]
YEARS_OFF_MAX = 20


def check_printable(value: str) -> None:
    if not value.isprintable():
        raise ValidationError(
            "This text has characters that cannot be printed. Expected: plain text."
        )


class WallField(forms.CharField):
    """A date and time as a wall clock shows it: naive, and without a zone until the form knows the
    class's.
    """

    def __init__(self, **kwargs: Any) -> None:
        widget = forms.TextInput(attrs={"type": "datetime-local"})
        super().__init__(required=False, max_length=25, widget=widget, **kwargs)

    def clean(self, value: Any) -> Any:
        text = super().clean(value)
        if not text:
            return None
        for pattern in WALL_INPUTS:
            try:
                wall = datetime.strptime(text, pattern)  # naive: its zone is the class's
            except ValueError:
                continue
            if abs(wall.year - clock.now().year) > YEARS_OFF_MAX:
                raise ValidationError(
                    f"{wall.year} is more than {YEARS_OFF_MAX} years away. Expected: a year "
                    "near this one."
                )
            return wall
        raise ValidationError(
            f"{text[:25]!r} is not a date and time. Expected: year-month-day hour:minute. "
            "Example: 2027-03-01 18:00"
        )


class TimeZoneField(forms.CharField):
    def __init__(self, help_text: str = "") -> None:
        super().__init__(
            label="Time zone",
            max_length=64,
            validators=[time_zones.check_name],
            widget=forms.TextInput(attrs={"list": "zones", "autocomplete": "off"}),
            help_text=help_text,
        )

    def to_python(self, value: Any) -> str:
        return time_zones.complete_name(super().to_python(value) or "")


class DayField(forms.DateField):
    def __init__(self, **kwargs: Any) -> None:
        said = {"invalid": "This is not a date. Expected: year-month-day. Example: 2027-03-01"}
        super().__init__(
            required=False,
            widget=forms.DateInput(attrs={"type": "date"}, format="%Y-%m-%d"),
            error_messages=said,
            **kwargs,
        )


class ClassForm(forms.ModelForm):
    name = forms.CharField(
        label="Name",
        max_length=120,
        validators=[check_printable],
        help_text="Systems, autumn 2027.",
    )
    time_zone = TimeZoneField(
        help_text="For example Europe/Berlin. Dates are entered and shown in this time zone. If "
        "you change it later, each date stays the same moment.",
    )
    opens_on = DayField(label="First day")
    closes_on = DayField(label="Last day")

    class Meta:
        model = SchoolClass
        fields = ["name", "time_zone", "opens_on", "closes_on", "assistants_grant_dates"]

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if self.instance.pk is None:
            del self.fields["assistants_grant_dates"]
        for name in ("opens_on", "closes_on") if hasattr(self.instance, "plan") else ():
            self.fields[name].disabled = True
            self.fields[name].help_text = "It follows the plan."

    def clean(self) -> dict[str, Any]:
        data = super().clean() or {}
        first, last = data.get("opens_on"), data.get("closes_on")
        if first and last and first > last:
            self.add_error(
                "closes_on",
                f"The last day ({last}) comes before the first ({first}). Expected: the same day "
                f"or a later one.",
            )
        return data


def section_field(school_class: SchoolClass, label: str, none: str) -> forms.Field:
    """Its cleaned value is a section of the class, or None."""
    by_id = {str(one.pk): one for one in sections.in_order(school_class.sections.all())}
    return forms.TypedChoiceField(
        label=label,
        required=False,
        choices=[("", none), *((pk, one.name) for pk, one in by_id.items())],
        coerce=by_id.__getitem__,
        empty_value=None,
    )


class CodeForm(forms.Form):
    expires_at = WallField(label="Expires")

    def __init__(self, school_class: SchoolClass, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.school_class = school_class

    def clean_expires_at(self) -> datetime | None:
        wall = self.cleaned_data["expires_at"]
        at = time_zones.moment(wall, self.school_class.zone) if wall else None
        if at is not None and at <= clock.now():
            raise ValidationError("This time has passed. Expected: a time in the future, or none.")
        return at


def check_name(value: str) -> None:
    """As the roster takes names."""
    if problem := problem_of_text(1, "name", value):
        raise ValidationError(f"{problem.what} Expected: {problem.expected}")


class NameForm(forms.Form):
    name = forms.CharField(required=False, max_length=NAME_MAX, validators=[check_name])


class DetailsForm(forms.Form):
    """What a roster would say about one student."""

    student_number, first_name, last_name = (
        forms.CharField(label=label, required=False, max_length=NAME_MAX, validators=[check_name])
        for label in ("Student number", "First name", "Last name")
    )
    email = forms.EmailField(
        label="Email",
        required=False,
        max_length=NAME_MAX,
        help_text="If this is empty, exports use the address of the account.",
    )

    def __init__(self, enrolment: Membership, data: Any = None) -> None:
        initial = {name: getattr(enrolment, name) for name in self.base_fields}
        super().__init__(data, initial=initial | {"section": enrolment.section_id})
        self.fields["section"] = section_field(enrolment.school_class, "Section", "No section")


class SectionNameForm(forms.Form):
    name = forms.CharField(label="Name", max_length=NAME_MAX, validators=[check_name])


class SectionForm(SectionNameForm):
    def __init__(self, section: Section, data: Any = None) -> None:
        assistants = list(section.assistants.values_list("membership", flat=True))
        super().__init__(data, initial={"name": section.name, "assistants": assistants})
        staff = section.school_class.memberships.filter(role__in=STAFF).select_related("user")
        self.fields["assistants"] = forms.TypedMultipleChoiceField(
            required=False,
            coerce=int,
            choices=[(one.pk, one.name) for one in names.by_last_name(staff)],
            widget=forms.CheckboxSelectMultiple,
        )


class AddForm(forms.Form):
    username = forms.CharField(label="User name", max_length=150, validators=[check_printable])
    role = forms.ChoiceField(label="Role", choices=Role.choices, initial=Role.STUDENT)
