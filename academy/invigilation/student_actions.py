"""What staff can do for one student from Live."""

from __future__ import annotations

from datetime import datetime, timedelta
from decimal import Decimal
from typing import Any, ClassVar

from django import forms
from django.db import transaction

from academy.audit.models import record
from academy.classes import time_zones
from academy.classes.access import Access
from academy.classes.forms import WallField
from academy.formats.plurals import counted
from academy.gradebook import cell_values
from academy.help_requests import inbox, sending
from academy.help_requests.forms import ReplyForm
from academy.invigilation.seats import Kind, Seat
from academy.quiz_management import extra_time, scheduling
from academy.quiz_management.fields import ExactField, ReasonField
from academy.quiz_management.forms import ReopenForm
from academy.quizzes.attempts import lifecycle
from academy.quizzes.marking import displaced_answers, interventions, reopening
from academy.quizzes.models import Attempt, Mode
from academy.quizzes.models.schedules import TIME_FACTOR_MAX
from academy.quizzes.pages import presentation
from academy.quizzes.rooms import entry
from academy.quizzes.schedules import policy
from academy.site.refusals import Refused

TO_SETTLE = timedelta(minutes=10)  # a make-up is open for this much longer than its time limit
NO_LONGER = "This is no longer possible, because something has changed. Nothing was done."


class Action:
    """`apply` takes the cleaned data of its form, and says what it did, or raises Refused."""

    key: ClassVar[str]
    title: ClassVar[str]
    button: ClassVar[str] = ""  # if it differs from the title
    hint: ClassVar[str] = ""
    template: ClassVar[str] = "parts/form.html"
    form_class: ClassVar[type[forms.Form]] = forms.Form
    is_for_assistants: ClassVar[bool] = False

    def __init__(self, seat: Seat, may: Access, actor: Any, data: Any = None) -> None:
        self.seat, self.may, self.actor = seat, may, actor
        self.schedule, self.student, self.name = (
            seat.schedule,
            seat.enrolment.user,
            seat.enrolment.name,
        )
        self.form = self.build_form(data)
        self.form.auto_id = f"{self.key}-%s"

    @classmethod
    def is_offered(cls, seat: Seat, may: Access) -> bool:
        is_allowed = may.manage or cls.is_for_assistants
        return is_allowed and not seat.schedule.school_class.archived and cls.fits(seat)

    @staticmethod
    def fits(seat: Seat) -> bool:
        raise NotImplementedError

    @property
    def attempt(self) -> Attempt:
        assert self.seat.attempt
        return self.seat.attempt

    def build_form(self, data: Any) -> Any:
        return self.form_class(data, initial=self.suggest())

    def suggest(self) -> dict[str, Any]:
        return {}

    def apply(self, data: dict[str, Any]) -> str:
        raise NotImplementedError

    def copy_own_rules(self) -> dict[str, Any]:
        return {name: getattr(self.seat.override, name, None) for name in scheduling.OVERRIDABLE}

    def decide_cell(self, state: str, reason: str) -> None:
        column = cell_values.add_schedule(self.schedule)
        cell_values.record_decision(column, self.student, state, actor=self.actor, reason=reason)


class Reply(Action):
    key, title, is_for_assistants = "reply", "Reply", True
    template = "invigilation/reply.html"

    @staticmethod
    def fits(seat: Seat) -> bool:
        return bool(seat.asked)

    @property
    def question(self) -> presentation.Row | None:
        return inbox.build_row(self.seat.asked[0], self.actor)

    def build_form(self, data: Any) -> ReplyForm:
        return ReplyForm(self.seat.asked[0], self.schedule if self.may.manage else None, data)

    def apply(self, data: dict[str, Any]) -> str:
        asked, notice = self.seat.asked[0], self.form.build_notice()
        if self.form.data.get("request") != str(asked.pk):
            raise Refused("Somebody else has replied to that message. This is the next one.")
        sending.send_reply(asked, data["text"], author=self.actor, revision="", notice=notice)
        return f"Your reply was sent {'as a notice' if notice else f'to {self.name}'}."


class ReviewForm(forms.Form):
    accept = forms.TypedMultipleChoiceField(
        coerce=int, required=False, error_messages={"invalid_choice": displaced_answers.CHANGED}
    )
    seen_at = forms.DateTimeField()


class Review(Action):
    key, title = "review", "Review the answers from another device"
    button = "Save the decision"
    hint = "A ticked answer replaces the saved one. The others stay in the log and do not count."
    template = "invigilation/review.html"

    @staticmethod
    def fits(seat: Seat) -> bool:
        return bool(seat.displaced)

    def build_form(self, data: Any) -> Any:
        form: Any = ReviewForm(data)
        form.fields["accept"].choices = [(answer.event.pk, "") for answer in self.seat.displaced]
        return form

    def list_pairs(self) -> list[tuple[Any, ...]]:
        """Each event, with its question as it is saved and as the other device answered it."""
        pairs = []
        for answer in self.seat.displaced:
            event, item = answer.event, answer.item
            sent = lifecycle.Sent(answer=event.answer, typed=event.typed, base_rev=item.draft_rev)
            pairs.append((event, presentation.asked(item), presentation.asked(item, sent)))
        return pairs

    def apply(self, data: dict[str, Any]) -> str:
        accepted, seen_at = set(data["accept"]), min(data["seen_at"], self.seat.at)
        displaced_answers.decide(
            self.schedule, self.attempt, accepted, seen_at=seen_at, actor=self.actor
        )
        if not accepted:
            return f"The saved answers of {self.name} stay as they are."
        advice = " Ask them to reload the page." if self.seat.is_writing else ""
        return f"Accepted {counted(len(accepted), 'answer')} from {self.name}.{advice}"


class AddTime(Action):
    key, title, form_class = "time", "Add time", extra_time.ExtraTimeForm
    hint = "The student's clock changes within seconds, even past the closing time."
    template = "invigilation/add_time.html"

    @staticmethod
    def fits(seat: Seat) -> bool:
        return seat.ends_at is not None

    def suggest(self) -> dict[str, Any]:
        lost = self.seat.lost_minutes
        reason = "Time was lost to a technical problem." if lost else "Extra time was given."
        return {
            "minutes": min(lost or self.seat.short_minutes or 5, extra_time.MINUTES_MAX),
            "reason": reason,
        }

    def apply(self, data: dict[str, Any]) -> str:
        extra_time.give(self.schedule, self.attempt, actor=self.actor, **data)
        return f"Added {counted(data['minutes'], 'minute')} for {self.name}."


class FactorForm(forms.Form):
    time_factor = ExactField(
        Decimal(1), TIME_FACTOR_MAX, "a number", label="Time limit multiplied by"
    )
    reason = ReasonField(initial="You are entitled to extra time.")


class AllowExtraTime(Action):
    key, title, form_class = "factor", "Allow extra time", FactorForm
    hint = "This applies only to this assessment. The student's closing time moves with the limit."

    @staticmethod
    def fits(seat: Seat) -> bool:
        is_timed = seat.schedule.mode != Mode.PAPER and seat.rules.time_limit_s is not None
        is_ahead = seat.attempt is None and seat.rules.goes_on(seat.at)
        has_own_end = seat.override and (seat.override.due_at or seat.override.closes_at)
        return is_timed and is_ahead and not has_own_end

    def suggest(self) -> dict[str, Any]:
        present = self.copy_own_rules()["time_factor"] or self.seat.enrolment.time_factor
        return {"time_factor": present or Decimal("1.5")}

    def apply(self, data: dict[str, Any]) -> str:
        own = self.copy_own_rules() | data
        own["exact"] = bool(self.seat.override and self.seat.override.exact)
        scheduling.override(self.schedule, self.student, actor=self.actor, **own)
        minutes = (policy.for_user(self.schedule, self.student).time_limit_s or 0) / 60
        return f"The time limit of {self.name} is now {minutes:g} min."


class Admit(Action):
    key, title, is_for_assistants = "admit", "Admit", True
    hint = (
        "The student can begin or change device once without the code, from any address. "
        "Make sure that you know where they are."
    )

    @staticmethod
    def fits(seat: Seat) -> bool:
        return seat.may_enter and not seat.is_admitted

    def apply(self, data: dict[str, Any]) -> str:
        entry.record(self.schedule, self.student, Kind.ADMITTED)
        record(self.seat.enrolment, "admitted to an exam", {"exam": ["None", str(self.schedule)]})
        return f"{self.name} is admitted, and can go on without the code."


class WithdrawAdmission(Action):
    key, title, is_for_assistants = "unadmit", "Withdraw the admission", True

    @staticmethod
    def fits(seat: Seat) -> bool:
        return seat.may_enter and seat.is_admitted

    def apply(self, data: dict[str, Any]) -> str:
        entry.withdraw_admission(self.schedule, self.student)
        return f"{self.name} needs the code again."


class EndForm(forms.Form):
    reason = ReasonField()


class End(Action):
    key, title, form_class = "end", "End the attempt", EndForm
    hint = "The saved answers are submitted and marked. You can reopen the attempt later."

    @staticmethod
    def fits(seat: Seat) -> bool:
        return seat.is_writing

    def apply(self, data: dict[str, Any]) -> str:
        interventions.end(self.attempt.pk, actor=self.actor, **data)
        return f"The attempt of {self.name} has ended."


class Reopen(Action):
    key, title, form_class, is_for_assistants = "reopen", "Reopen", ReopenForm, True
    hint = "The student continues with the same questions and answers, even after the closing time."

    @staticmethod
    def fits(seat: Seat) -> bool:
        return seat.attempt is not None and seat.attempt.is_over

    def suggest(self) -> dict[str, Any]:
        return {"minutes": 10, "reason": "The attempt ended too early."}

    def apply(self, data: dict[str, Any]) -> str:
        reopening.reopen(self.attempt, actor=self.actor, **data)
        return f"{self.name} can continue after reloading the page."


class MakeUpForm(forms.Form):
    opens_at = WallField(label="Opens")
    closes_at = WallField(label="Closes")
    reason = ReasonField(initial="This is a make-up.")

    def __init__(self, seat: Seat, data: Any) -> None:
        super().__init__(data)
        self.seat, self.zone = seat, seat.schedule.school_class.zone
        opens, closes = self.fields["opens_at"], self.fields["closes_at"]
        opens.required, opens.help_text = True, f"In {self.zone.key}."
        closes.required = seat.rules.time_limit_s is None
        if not closes.required:
            closes.help_text = "Leave it empty for the student's time limit plus 10 minutes."

    def clean_opens_at(self) -> datetime:
        opens_at = time_zones.moment(self.cleaned_data["opens_at"], self.zone)
        if opens_at == self.seat.schedule.opens_at:
            raise forms.ValidationError("The class's own sitting opens then. Choose another time.")
        return opens_at

    def clean_closes_at(self) -> datetime | None:
        opens_at, typed = self.cleaned_data.get("opens_at"), self.cleaned_data["closes_at"]
        if opens_at is None:
            return None
        usual = timedelta(seconds=self.seat.rules.time_limit_s or 0) + TO_SETTLE
        closes_at: datetime = time_zones.moment(typed, self.zone) if typed else opens_at + usual
        if closes_at <= max(opens_at, self.seat.at):
            raise forms.ValidationError("A make-up must close after it opens, and in the future.")
        return closes_at


class SetMakeUp(Action):
    key, title = "make_up", "Set a make-up"
    template = "invigilation/make_up.html"

    @staticmethod
    def fits(seat: Seat) -> bool:
        return not seat.is_writing

    def build_form(self, data: Any) -> MakeUpForm:
        return MakeUpForm(self.seat, data)

    @transaction.atomic
    def apply(self, data: dict[str, Any]) -> str:
        seat, held = self.seat, scheduling.lock(self.schedule)
        if lifecycle.in_progress(self.student, held.quiz, held.school_class):
            raise Refused(NO_LONGER)
        own = self.copy_own_rules() | data | {"due_at": data["closes_at"]}
        if seat.rules.attempts_max and seat.used >= seat.rules.attempts_max:
            own["attempts_max"] = seat.used + 1
        scheduling.override(held, self.student, actor=self.actor, **own)
        entry.withdraw_admission(held, self.student)
        if seat.is_excused:
            self.decide_cell(cell_values.State.LIFTED, data["reason"])
        code = " It has its own code, under Show the code." if held.mode == Mode.ROOM else ""
        return f"The make-up of {self.name} is set.{code}"


class ExcuseForm(forms.Form):
    reason = ReasonField(help_text="The student can read it in the gradebook.")


class Excuse(Action):
    key, title, form_class = "excuse", "Excuse", ExcuseForm
    hint = "The student's grade is calculated without this assessment."

    @staticmethod
    def fits(seat: Seat) -> bool:
        return not seat.is_excused

    def apply(self, data: dict[str, Any]) -> str:
        self.decide_cell(cell_values.State.EXEMPT, data["reason"])
        return f"{self.name} is excused."


class LiftExcuse(Action):
    key, title, form_class = "unexcuse", "Count it again", ExcuseForm

    @staticmethod
    def fits(seat: Seat) -> bool:
        return seat.is_excused

    def apply(self, data: dict[str, Any]) -> str:
        self.decide_cell(cell_values.State.LIFTED, data["reason"])
        return f"{self.name} is no longer excused."


ACTIONS = {action.key: action for action in Action.__subclasses__()}
