"""Actions that give one student other dates, more time or more attempts."""

from datetime import datetime, timedelta
from decimal import Decimal
from typing import Any

from django import forms
from django.db.models import Q

from academy.classes import time_zones
from academy.classes.forms import WallField
from academy.gradebook.standings import Standing
from academy.quiz_management import scheduling
from academy.quiz_management.actions.action import NO_LONGER, Action
from academy.quiz_management.fields import ReasonField, TimeFactorField
from academy.quiz_management.forms import OverrideForm
from academy.quizzes.attempts import lifecycle
from academy.quizzes.models import Mode
from academy.quizzes.rooms import entry
from academy.quizzes.schedules import policy
from academy.site.refusals import Refused

TO_SETTLE = timedelta(minutes=10)  # a make-up is open for this much longer than its time limit
SET_BY_MAKE_UP = ("opens_at", "due_at", "closes_at", "attempts_max")


class RuleAction(Action):
    undo = "You can change or remove the student's own rules later."

    def amend_rules(self, **changes: Any) -> None:
        """The student keeps their other rules."""
        schedule = scheduling.lock(self.schedule)
        rules = scheduling.copy_rules(policy.override_of(schedule, self.student)) | changes
        scheduling.override(schedule, self.student, actor=self.actor, **rules)

    def move_sitting(self, **changes: Any) -> None:
        """New dates must not end an attempt that has just begun."""
        schedule = scheduling.lock(self.schedule)
        if lifecycle.in_progress(self.student, schedule.quiz, schedule.school_class):
            raise Refused(NO_LONGER)
        self.amend_rules(**changes)
        entry.withdraw_admission(schedule, self.student)


class FactorForm(forms.Form):
    time_factor = TimeFactorField()
    reason = ReasonField(initial="You are entitled to extra time.")


class AllowExtraTime(RuleAction):
    key = "factor"
    title = "Allow extra time"
    form_class = FactorForm
    lets_write = True
    hint = "This applies only to this assessment. The student's closing time moves with the limit."

    def fits(self) -> bool:
        standing, own = self.standing, self.standing.override
        is_timed = self.schedule.mode != Mode.PAPER and standing.rules.time_limit_s is not None
        has_own_end = own and (own.due_at or own.closes_at)
        return is_timed and standing.attempt is None and standing.can_begin and not has_own_end

    def suggest(self) -> dict[str, Any]:
        own = self.standing.override and self.standing.override.time_factor
        return {"time_factor": own or self.standing.enrolment.time_factor or Decimal("1.5")}

    def apply(self, data: dict[str, Any]) -> str:
        self.amend_rules(**data)
        minutes = (policy.for_user(self.schedule, self.student).time_limit_s or 0) / 60
        return f"The time limit of {self.name} is now {minutes:g} min."


class MakeUpForm(forms.Form):
    opens_at = WallField(label="Opens")
    closes_at = WallField(label="Closes")
    reason = ReasonField(initial="This is a make-up.")

    def __init__(self, standing: Standing, data: Any) -> None:
        super().__init__(data)
        self.standing, self.zone = standing, standing.schedule.school_class.zone
        opens, closes = self.fields["opens_at"], self.fields["closes_at"]
        opens.required, opens.help_text = True, f"In {self.zone.key}."
        closes.required = standing.rules.time_limit_s is None
        if not closes.required:
            closes.help_text = "Leave it empty for the student's time limit plus 10 minutes."

    def clean_opens_at(self) -> datetime:
        opens_at = time_zones.moment(self.cleaned_data["opens_at"], self.zone)
        if opens_at == self.standing.schedule.opens_at:
            raise forms.ValidationError("The class's own sitting opens then. Choose another time.")
        return opens_at

    def clean_closes_at(self) -> datetime | None:
        opens_at, typed = self.cleaned_data.get("opens_at"), self.cleaned_data["closes_at"]
        if opens_at is None:
            return None
        usual = timedelta(seconds=self.standing.rules.time_limit_s or 0) + TO_SETTLE
        closes_at: datetime = time_zones.moment(typed, self.zone) if typed else opens_at + usual
        if closes_at <= max(opens_at, self.standing.at):
            raise forms.ValidationError("A make-up must close after it opens, and in the future.")
        return closes_at


class SetMakeUp(RuleAction):
    key = "make_up"
    title = "Set a make-up"
    lets_write = suggests_lifting = True
    undo = "You can cancel it until the student begins."
    template = "assessments/actions/make_up.html"

    def fits(self) -> bool:
        return not self.standing.is_writing

    def build_form(self) -> MakeUpForm:
        return MakeUpForm(self.standing, self.data)

    @property
    def is_outranked(self) -> bool:
        return super().is_outranked and not self.standing.is_excused

    @property
    def lifts(self) -> bool:
        """A make-up always takes the place of an excuse."""
        return self.standing.is_excused or super().lifts

    def apply(self, data: dict[str, Any]) -> str:
        changes, used = data | {"due_at": data["closes_at"]}, self.standing.used
        if self.standing.rules.attempts_max and used >= self.standing.rules.attempts_max:
            changes["attempts_max"] = used + 1
        self.move_sitting(**changes)
        is_in_room = self.schedule.mode == Mode.ROOM
        code = " It has its own code, under Show the code." if is_in_room else ""
        return f"The make-up of {self.name} is set.{code}"


class CancelMakeUp(RuleAction):
    key = "cancel_make_up"
    title = "Cancel the make-up"
    hint = "The student's earlier dates apply again. A lifted mark or excuse does not come back."
    undo = "You can set another one."

    def fits(self) -> bool:
        return self.standing.make_up_at is not None

    def apply(self, data: dict[str, Any]) -> str:
        """Goes back to the rules from before every make-up that the student has not sat."""
        is_earlier = Q(opens_at=None)
        if finished_at := self.standing.finished_at:
            is_earlier |= Q(created_at__lt=finished_at, opens_at__lt=finished_at)
        earlier = self.schedule.overrides.filter(is_earlier, user=self.student).first()
        self.move_sitting(**data, **{name: getattr(earlier, name, None) for name in SET_BY_MAKE_UP})
        return f"The make-up of {self.name} is cancelled."


class ChangeRules(RuleAction):
    key = "rules"
    lets_write = True

    def build_form(self) -> OverrideForm:
        own = self.standing.override
        return OverrideForm(self.schedule, own if scheduling.is_different(own) else None, self.data)

    def apply(self, data: dict[str, Any]) -> str:
        self.amend_rules(**self.form.different(), exact=data["exact"], reason=data["reason"])
        return f"{self.name} has rules of their own from now on."


class RemoveRules(RuleAction):
    key = "back"

    def apply(self, data: dict[str, Any]) -> str:
        scheduling.override(self.schedule, self.student, actor=self.actor, **data)
        return f"{self.name} has the same rules as everybody from now on."
