"""The forms of the plan's pages."""

from dataclasses import replace
from datetime import date, timedelta
from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.utils import timezone

from academy.classes.forms import YEARS_OFF_MAX, DayField, check_printable
from academy.classes.models import SchoolClass, Section
from academy.planning import editing
from academy.planning.catalogue import TASKS
from academy.planning.models import NAME_MAX, TASK_WEEKS_MAX, WEEKS_MAX
from academy.planning.terms import GRADED, STATUSES, Entry, Term
from academy.quiz_management import scheduling
from academy.quiz_management.fields import WholeField
from academy.quiz_management.forms import OnTheClassClock
from lessons.routes.files import DEFAULT, list_routes

USUAL_WEEKS = 12
NO_ROUTE = "-"


class FirstDayField(DayField):
    def __init__(self, **kwargs: Any) -> None:
        super().__init__(label="First day", **kwargs)
        self.required = True

    def validate(self, value: date) -> None:
        super().validate(value)
        if abs(value.year - timezone.now().year) > YEARS_OFF_MAX:
            raise ValidationError(
                f"{value.year} is more than {YEARS_OFF_MAX} years away. Expected: a year near this "
                "one."
            )


class StartForm(forms.Form):
    route = forms.ChoiceField(label="Route")
    first_day = FirstDayField(help_text="Every week begins on this weekday.")
    week_count = WholeField(
        1,
        WEEKS_MAX,
        "weeks",
        label="Number of weeks",
        help_text="Without holidays. You add those afterwards.",
    )
    grades_design = forms.BooleanField(required=False)
    has_reached = forms.BooleanField(required=False)  # the page from which the plan is started

    def __init__(self, school_class: SchoolClass, term: Term | None, data: Any = None) -> None:
        super().__init__(data, initial=suggest_start(school_class, term))
        self.fields["route"].choices = [(slug, slug) for slug in (*list_routes(), NO_ROUTE)]  # type: ignore[attr-defined]


def suggest_start(school_class: SchoolClass, term: Term | None) -> dict[str, Any]:
    if term and term.plan.route:
        plan = term.plan
        return {"route": plan.route, "first_day": plan.first_day, "week_count": term.week_count}
    today = timezone.localdate(timezone=school_class.zone)
    first_day = school_class.opens_on or today + timedelta(days=-today.weekday() % 7)
    last_day = school_class.closes_on
    count = (last_day - first_day).days // 7 + 1 if last_day else USUAL_WEEKS
    return {"route": DEFAULT, "first_day": first_day, "week_count": min(max(count, 1), WEEKS_MAX)}


class FirstDayForm(forms.Form):
    first_day = FirstDayField()


class AddForm(forms.Form):
    name = forms.CharField(
        label="Something else that is due",
        required=False,
        max_length=NAME_MAX,
        validators=[check_printable],
        help_text="For example, Project report. It appears in your students’ deadlines.",
    )


class DatesForm(OnTheClassClock):
    """Starts with the section's dates, or else with the class's."""

    def __init__(
        self, school_class: SchoolClass, entry: Entry, section: Section | None, data: Any = None
    ) -> None:
        super().__init__(data)
        usual = entry if entry.schedule or entry.has_own_dates else replace(entry, opens_at=None)
        self.begin(school_class, entry.sections.get(section.pk, usual) if section else usual)
        self.fields["opens_at"].help_text = (
            "This date hides only graded work and held-back lessons. If it is empty, an exam or a "
            "held-back lesson opens with its week."
        )
        del self.fields["closes_at"]

    @property
    def has_new_dates(self) -> bool:
        names = ("opens_at", "due_at")
        return any(self.cleaned_data[name] != getattr(self.before, name) for name in names)

    def clean(self) -> dict[str, Any]:
        data = super().clean() or {}
        for name, text in scheduling.order_problems(data.get("opens_at"), data.get("due_at"), None):
            self.add_error(name, text)
        return data


class ItemForm(DatesForm):
    status = forms.ChoiceField(label="Status", widget=forms.RadioSelect)
    week = forms.TypedChoiceField(label="Week", coerce=int)
    week_count = WholeField(
        1,
        TASK_WEEKS_MAX,
        "weeks",
        label="Weeks of work",
        required=False,
        help_text="With more than one, students are asked to begin in the weeks before.",
    )

    def __init__(self, term: Term, entry: Entry, week_pk: int, data: Any = None) -> None:
        super().__init__(term.school_class, entry, None, data)
        self.initial.update(status=entry.status, week=week_pk, week_count=entry.item.week_count)
        if entry.kind not in TASKS:
            del self.fields["week_count"]
        kind = editing.find_kind(term.school_class, entry)
        can_become_exam = entry.kind == "quiz" and not entry.schedule
        statuses = [
            one
            for one in STATUSES
            if one not in GRADED or one == kind or (one == "exam" and can_become_exam)
        ]
        self.fields["status"].choices = [(one, one.capitalize()) for one in statuses]  # type: ignore[attr-defined]
        self.fields["week"].choices = [  # type: ignore[attr-defined]
            (week.pk, f"{week.title}, {week.days}")
            for week in term.weeks
            if not week.is_holiday or week.pk == week_pk
        ]
