"""The form for every exception. Its subclasses keep the fields that apply, and do the granting."""

from collections.abc import Collection
from datetime import datetime
from decimal import Decimal
from typing import Any

from django import forms
from django.http import QueryDict

from academy.classes import time_zones
from academy.classes.forms import DayField, WallField
from academy.classes.models import EXTRA_ATTEMPTS_MAX, EXTRA_DAYS_MAX, SchoolClass
from academy.quiz_management.fields import ReasonField, TimeFactorField, WholeField
from academy.site.refusals import Refused
from labs.users import User

NOTHING = "This changes nothing. Enter what you want to grant."


class GrantForm(forms.Form):
    time_factor = TimeFactorField(required=False, help_text="With 1.5, 60 minutes become 90.")
    extra_attempts = WholeField(
        0, EXTRA_ATTEMPTS_MAX, "attempts", label="Extra attempts", required=False
    )
    extra_days = WholeField(
        0, EXTRA_DAYS_MAX, "days", label="Extra days for homework", required=False
    )
    first = DayField(label="Work that is due from")
    last = DayField(label="Up to")
    opens_at = WallField(label="Make-up opens", help_text="For a sitting of their own.")
    until = WallField(label="New date", help_text="It is due then, and stays open until then.")
    excuse = forms.BooleanField(label="Excuse the student instead", required=False)
    lift = forms.BooleanField(required=False)
    reason = ReasonField(required=False, help_text="The student can read it.")

    def __init__(
        self,
        school_class: SchoolClass,
        offered: Collection[str],
        data: QueryDict | None,
        initial: dict[str, Any],
    ) -> None:
        super().__init__(data, initial=initial)
        self.school_class = school_class
        self.fields = {name: field for name, field in self.fields.items() if name in offered}

    def clean_time_factor(self) -> Decimal | None:
        factor: Decimal | None = self.cleaned_data["time_factor"]
        return None if factor == 1 else factor

    def clean_opens_at(self) -> datetime | None:
        return self.read_moment("opens_at")

    def clean_until(self) -> datetime | None:
        return self.read_moment("until")

    def read_moment(self, name: str) -> datetime | None:
        wall = self.cleaned_data[name]
        return time_zones.moment(wall, self.school_class.zone) if wall else None

    def clean(self) -> dict[str, Any]:
        data = super().clean() or {}
        if data.get("excuse") and (data.get("until") or data.get("opens_at")):
            self.add_error("excuse", "Choose either a date or an excuse.")
        return data

    def require_reason(self) -> str:
        """An accommodation needs none, because its grounds are private."""
        if not (reason := str(self.cleaned_data["reason"])):
            raise Refused("Give a reason. It is kept, and the student can read it.")
        return reason

    def format(self, at: datetime) -> str:
        return time_zones.format_moment(at, self.school_class.zone)

    def grant(self, actor: User) -> list[str]:
        """Returns what the student has afterwards. Call it in a transaction. Raises Refused."""
        raise NotImplementedError

    def take_back(self, actor: User) -> list[str]:
        """Like `grant`."""
        raise NotImplementedError
