"""The forms for a copy of a class and for a section's dates."""

from typing import Any

from django import forms

from academy.classes.forms import TimeZoneField, check_printable
from academy.classes.models import SchoolClass
from academy.planning import copies, section_dates
from academy.planning.plan_forms import FirstDayField
from academy.quiz_management.forms import OnTheClassClock
from academy.quizzes.models import QuizSchedule, SectionDates


class CopyForm(forms.Form):
    name = forms.CharField(label="Name", max_length=120, validators=[check_printable])
    opens_on = FirstDayField()
    time_zone = TimeZoneField()
    sections = forms.BooleanField(label="Copy the sections and their dates", required=False)
    archive = forms.BooleanField(label="Archive the old class now", required=False)

    def __init__(self, source: SchoolClass, data: Any = None) -> None:
        initial = {"name": f"{source.name[:110]} (copy)", "time_zone": source.time_zone}
        super().__init__(data, initial=initial | {"sections": True})
        if day := copies.first_day(source):
            self.fields["opens_on"].help_text = (
                f"This day takes the place of {day:%A}, {day.day} {day:%B %Y}. Choose another "
                f"{day:%A} to keep every date on its weekday."
            )
        if not source.sections.exists():
            del self.fields["sections"]
        if source.archived:
            del self.fields["archive"]


class SectionDatesForm(OnTheClassClock):
    """Starts with the section's dates, or else with the class's."""

    def __init__(self, schedule: QuizSchedule, own: SectionDates | None, data: Any = None) -> None:
        super().__init__(data)
        self.schedule = schedule
        self.begin(schedule.school_class, own or schedule)

    def clean(self) -> dict[str, Any]:
        data = super().clean() or {}
        for name, text in [] if self.errors else section_dates.problems(self.schedule, data):
            self.add_error(name, text)
        return data
