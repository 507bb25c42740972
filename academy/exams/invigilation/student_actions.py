"""The actions that Live offers, and those among them that need to know about the room."""

from typing import Any

from django import forms

from academy.audit.models import record
from academy.classes import members
from academy.exams.invigilation.seats import Kind, Seat, load_seats, select_students
from academy.formats.plurals import counted
from academy.help_requests import inbox, remarking
from academy.help_requests.forms import ReplyForm
from academy.quiz_management import extra_time
from academy.quiz_management.actions import attempts, decisions
from academy.quiz_management.actions.action import NO_LONGER, Action
from academy.quizzes.attempts import lifecycle, locks
from academy.quizzes.marking import displaced_answers
from academy.quizzes.pages import presentation
from academy.quizzes.rooms import entry
from academy.site.refusals import Refused


class SeatAction(Action):
    standing: Seat


class Reply(SeatAction):
    key = "reply"
    title = "Reply"
    is_for_assistants = True
    undo = "You can replace the reply in the inbox."
    template = "invigilation/reply.html"

    def fits(self) -> bool:
        return bool(self.standing.asked)

    @property
    def question(self) -> presentation.Row | None:
        return inbox.build_row(self.standing.asked[0], self.actor)

    def build_form(self) -> ReplyForm:
        asked, schedule = self.standing.asked[0], self.schedule if self.may.manage else None
        return ReplyForm(asked, schedule, self.data, remarking.find_answer(asked, self.may))

    @property
    def is_outranked(self) -> bool:
        return bool(self.standing.decision and self.form.answer)

    def apply(self, data: dict[str, Any]) -> str:
        form: ReplyForm = self.form
        if form.data.get("request") != str(form.asked.pk):
            raise Refused("Somebody else has replied to that message. This is the next one.")
        return form.send(self.actor, revision="")


class ReviewForm(forms.Form):
    accept = forms.TypedMultipleChoiceField(
        coerce=int, required=False, error_messages={"invalid_choice": displaced_answers.CHANGED}
    )
    seen_at = forms.DateTimeField()


class Review(SeatAction):
    key = "review"
    title = "Review the answers from another device"
    button = "Save the decision"
    restores_result = True
    hint = "A ticked answer replaces the saved one. The others stay in the log and do not count."
    template = "invigilation/review.html"

    def fits(self) -> bool:
        return bool(self.standing.displaced)

    def build_form(self) -> Any:
        form: Any = ReviewForm(self.data)
        form.fields["accept"].choices = [
            (answer.event.pk, "") for answer in self.standing.displaced
        ]
        return form

    def list_pairs(self) -> list[tuple[Any, ...]]:
        """Each event, with its question as it is saved and as the other device answered it."""
        pairs = []
        for answer in self.standing.displaced:
            event, item = answer.event, answer.item
            sent = lifecycle.Sent(answer=event.answer, typed=event.typed, base_rev=item.draft_rev)
            pairs.append((event, presentation.asked(item), presentation.asked(item, sent)))
        return pairs

    def apply(self, data: dict[str, Any]) -> str:
        accepted, seen_at = set(data["accept"]), min(data["seen_at"], self.standing.at)
        assert self.standing.attempt
        displaced_answers.decide(
            self.schedule, self.standing.attempt, accepted, seen_at=seen_at, actor=self.actor
        )
        if not accepted:
            return f"The saved answers of {self.name} stay as they are."
        advice = " Ask them to reload the page." if self.standing.is_writing else ""
        return f"Accepted {counted(len(accepted), 'answer')} from {self.name}.{advice}"


class AddLostTime(attempts.AddTime):
    standing: Seat

    def suggest(self) -> dict[str, Any]:
        lost, suggested = self.standing.lost_minutes, super().suggest()
        if minutes := lost or self.standing.short_minutes:
            suggested["minutes"] = min(minutes, extra_time.MINUTES_MAX)
        if lost:
            suggested["reason"] = "Time was lost to a technical problem."
        return suggested


class ReopenForOwedTime(attempts.Reopen):
    standing: Seat

    def suggest(self) -> dict[str, Any]:
        if minutes := self.standing.owed_minutes:
            return {"minutes": minutes, "reason": "You are entitled to extra time."}
        return super().suggest()


class MatchForm(forms.Form):
    line = forms.IntegerField(widget=forms.HiddenInput)
    holder = forms.IntegerField(widget=forms.HiddenInput, required=False)
    reopen = forms.BooleanField(required=False, initial=True)


class RuleOutMatch(SeatAction):
    key = "mismatch"
    title = "This is somebody else"
    form_class = MatchForm
    template = "invigilation/match.html"
    undo = "You can still match them under People."

    def fits(self) -> bool:
        return self.standing.guess is not None

    def suggest(self) -> dict[str, Any]:
        assert self.standing.guess
        line = self.standing.guess.invitation
        return {"line": line.pk, "holder": line.used_by_id}

    def match(self, data: dict[str, Any], *, same: bool) -> None:
        pair = (data["line"], self.standing.enrolment.pk)
        if not members.match(self.schedule.school_class, [pair], same=same, holder=data["holder"]):
            raise Refused(NO_LONGER)

    def apply(self, data: dict[str, Any]) -> str:
        self.match(data, same=False)
        return f"{self.name} keeps the time of the class."


class ConfirmMatch(RuleOutMatch):
    key = "match"
    title = "Confirm the match"
    undo = "You can undo it under People."

    def apply(self, data: dict[str, Any]) -> str:
        school_class = members.lock_open(self.schedule.school_class_id)
        locks.keep_rules(self.schedule.quiz, school_class)  # before the attempt, for a reopening
        self.match(data, same=True)
        [seat] = load_seats(self.schedule, select_students(self.schedule).filter(user=self.student))
        done = f"{self.student} is {seat.enrolment.name}, and gets {seat.enrolment.accommodation}."
        if not (data["reopen"] and seat.owed_minutes):
            return done
        reopening = ReopenForOwedTime(seat, self.may, self.actor)
        return " ".join([done, reopening.apply(reopening.suggest()), reopening.warn()]).strip()


class Admit(SeatAction):
    key = "admit"
    title = "Admit"
    is_for_assistants = True
    form_class = forms.Form
    lets_write = True
    undo = "You can withdraw the admission until it is used."
    hint = (
        "The student can begin or change device once without the code, from any address. "
        "Make sure that you know where they are."
    )

    def fits(self) -> bool:
        return self.standing.may_enter and not self.standing.is_admitted

    def apply(self, data: dict[str, Any]) -> str:
        entry.record(self.schedule, self.student, Kind.ADMITTED)
        record(
            self.standing.enrolment, "admitted to an exam", {"exam": ["None", str(self.schedule)]}
        )
        return f"{self.name} is admitted, and can go on without the code."


class WithdrawAdmission(SeatAction):
    key = "unadmit"
    title = "Withdraw the admission"
    is_for_assistants = True
    form_class = forms.Form
    undo = "You can admit the student again."

    def fits(self) -> bool:
        return self.standing.may_enter and self.standing.is_admitted

    def apply(self, data: dict[str, Any]) -> str:
        entry.withdraw_admission(self.schedule, self.student)
        return f"{self.name} needs the code again."


IN_ORDER: tuple[type[Action], ...] = (
    ConfirmMatch,
    RuleOutMatch,
    Reply,
    Review,
    AddLostTime,
    Admit,
    WithdrawAdmission,
    attempts.End,
    ReopenForOwedTime,
    attempts.GoBack,
    attempts.Exclude,
    attempts.Include,
    decisions.LiftExcuse,
    decisions.LiftMark,
)
ACTIONS = {action.key: action for action in IN_ORDER}
