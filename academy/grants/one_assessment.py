"""Grants for one assessment. They are stored as the student's override, or as an exemption."""

from collections.abc import Iterator
from datetime import datetime, timedelta
from typing import Any

from django.http import QueryDict

from academy.classes import members
from academy.classes.access import Access
from academy.classes.models import Membership
from academy.formats.plurals import counted
from academy.gradebook import cautions, cell_values, standings
from academy.gradebook.cell_values import State
from academy.gradebook.standings import Standing
from academy.grants.forms import NOTHING, GrantForm
from academy.quiz_management import scheduling
from academy.quizzes.homework import help
from academy.quizzes.models import Mode, PolicyOverride, QuizSchedule
from academy.quizzes.models.schedules import ATTEMPTS_MAX
from academy.quizzes.rooms import entry
from academy.quizzes.schedules import placements, policy
from academy.quizzes.schedules.policy import Policy
from academy.quizzes.templatetags.quiz_words import duration, share
from academy.site.refusals import Refused
from academy.tables.notes import listed
from labs.users import User

TO_SETTLE = timedelta(minutes=10)  # a make-up is open for this much longer than its time limit


class AssessmentForm(GrantForm):
    def __init__(
        self, student: Membership, schedule: QuizSchedule, may: Access, data: QueryDict | None
    ) -> None:
        self.student, self.schedule, self.may = student, schedule, may
        self.standing = self.load_standing()
        self.placement = placements.of_user(schedule, student.user_id)[0]
        self.usual = policy.of_schedule(schedule, None, self.placement)
        own, mark = self.standing.override, self.mark_by_hand
        extra = (self.standing.rules.attempts_max or 0) - (self.usual.attempts_max or 0)
        initial = {
            "time_factor": own and own.time_factor,
            "extra_attempts": extra if extra > 0 else None,
            "lift": mark is not None and mark.points == 0,  # which stood in for missing work
        }
        super().__init__(schedule.school_class, list(self.list_offered()), data, initial)
        if mark and may.manage:
            name = cautions.name_decision(mark)
            self.fields["lift"].label = f"Lift the {name}, so that the student’s work counts"
        if "opens_at" in self.fields and self.usual.time_limit_s:
            self.fields["until"].help_text += " A make-up needs none."

    def load_standing(self) -> Standing:
        return standings.load_standings(self.schedule, [self.student])[0]

    @property
    def mark_by_hand(self) -> Any:
        return None if self.standing.is_excused else self.standing.decision

    @property
    def has_grants(self) -> bool:
        return self.standing.is_excused or scheduling.is_different(self.standing.override)

    def list_offered(self) -> Iterator[str]:
        yield from ("until", "reason")
        if not self.may.manage:
            return
        if not self.standing.is_excused:
            yield "excuse"
        if self.mark_by_hand:
            yield "lift"
        if not self.schedule.is_homework:
            yield "opens_at"
        if not self.schedule.is_homework and self.schedule.mode != Mode.PAPER:
            placed = self.placement.applied(self.schedule)
            if placed.time_limit_s or placements.measure_window_s(placed):
                yield "time_factor"
            if placed.attempts_max:
                yield "extra_attempts"

    def lock(self) -> None:
        """Reads the standing again, and refuses a form that saw another decision."""
        members.lock_open(self.schedule.school_class_id)
        self.schedule, seen = scheduling.lock(self.schedule), self.data.get("decision", "")
        self.standing = self.load_standing()
        if seen != str(self.standing.decision.pk if self.standing.decision else ""):
            raise Refused(
                "The grade was set or lifted in the meantime. Look again, and repeat this."
            )

    def grant(self, actor: User) -> list[str]:
        self.lock()
        data, changes = self.cleaned_data, self.plan_rules()
        if not (changes or data.get("excuse")):
            raise Refused(NOTHING)
        if changes:
            self.override(actor, scheduling.copy_rules(self.standing.override) | changes)
        if data.get("excuse"):
            self.decide(actor, State.EXEMPT)
        elif data.get("lift") or (self.standing.is_excused and self.may.manage):
            self.decide(actor, State.LIFTED)
        return self.describe(self.load_standing())

    def take_back(self, actor: User) -> list[str]:
        self.lock()
        if not self.has_grants:
            raise Refused("Nothing is granted here any more.")
        if scheduling.is_different(self.standing.override):
            self.override(actor, {})
        if self.standing.is_excused:
            self.decide(actor, State.LIFTED)
        return self.describe(self.load_standing())

    def override(self, actor: User, rules: dict[str, Any]) -> None:
        user, reason = self.student.user, self.require_reason()
        scheduling.override(self.schedule, user, actor=actor, reason=reason, **rules)
        if policy.for_user(self.schedule, user).opens_at != self.standing.rules.opens_at:
            entry.withdraw_admission(self.schedule, user)  # it was for another sitting

    def decide(self, actor: User, state: str) -> None:
        column, reason = cell_values.add_schedule(self.schedule), self.require_reason()
        cell_values.record_decision(column, self.student.user, state, actor=actor, reason=reason)

    def plan_rules(self) -> dict[str, Any]:
        """The fields of the override that change."""
        data, own, rules = self.cleaned_data, self.standing.override, self.standing.rules
        changes: dict[str, Any] = {}
        if "extra_attempts" in self.changed_data:
            extra, usual = data["extra_attempts"], self.usual.attempts_max or 0
            changes["attempts_max"] = min(usual + extra, ATTEMPTS_MAX) if extra else None
        if "time_factor" in self.changed_data:
            changes["time_factor"] = data["time_factor"]
        planned = PolicyOverride(**scheduling.copy_rules(own) | changes)
        longer = policy.of_schedule(self.schedule, planned, self.placement)
        if data.get("opens_at"):
            return changes | self.plan_make_up(data["opens_at"], data["until"], longer)
        if until := data["until"]:
            if not (later := postpone_dates(rules, until)):
                raise Refused(f"{self.student.name} has until then already. Choose a later date.")
            return changes | later
        gained_s = (longer.time_limit_s or 0) - (rules.time_limit_s or 0)
        if own and own.closes_at and gained_s > 0:  # a factor moves only the class's dates
            return changes | postpone_dates(rules, own.closes_at + timedelta(seconds=gained_s))
        return changes

    def plan_make_up(
        self, opens_at: datetime, until: datetime | None, rules: Policy
    ) -> dict[str, Any]:
        if self.standing.is_writing:
            raise Refused("An attempt is in progress. Add time to it under Live, or end it first.")
        if opens_at == self.schedule.opens_at:
            raise Refused("The class's own sitting opens then. Choose another time.")
        if until is None and rules.time_limit_s:
            until = opens_at + timedelta(seconds=rules.time_limit_s) + TO_SETTLE
        if until is None or until <= max(opens_at, self.standing.at):
            raise Refused("A make-up needs a new date after its opening, and in the future.")
        dates: dict[str, Any] = {"opens_at": opens_at, "due_at": until, "closes_at": until}
        is_used_up = rules.attempts_max and self.standing.used >= rules.attempts_max
        return dates | {"attempts_max": self.standing.used + 1} if is_used_up else dates

    def describe(self, standing: Standing) -> list[str]:
        """Says what the work can earn."""
        name, rules = self.student.name, standing.rules
        if standing.is_excused:
            return [f"{name} is excused, so {self.schedule.quiz} does not count for them."]
        if not rules.goes_on(standing.at):
            assert rules.closes_at
            return [
                f"It closed for {name} on {self.format(rules.closes_at)}, so no new work counts."
            ]
        if not (standing.can_begin or standing.is_writing):
            return [f"{name} has no attempt left, so they can earn nothing more without one."]
        sentences = [
            self.describe_credit(rules, standing.at),
            *self.describe_sitting(standing),
            cautions.warn_of_decision(standing),
            "" if self.schedule.is_homework else cautions.warn_of_solutions(standing),
        ]
        if help.load_times(self.schedule, self.student.user_id):
            sentences.append("The help that they have taken still halves those answers.")
        return list(filter(None, sentences))

    def describe_credit(self, rules: Policy, now: datetime) -> str:
        ends_at = rules.due_at if rules.cut_offs else rules.closes_at
        steps = [
            f"{share(kept)} until {self.format(at)}" for at, kept in rules.cut_offs if at > now
        ]
        if ends_at is None or ends_at > now:
            steps.insert(0, f"full marks until {self.format(ends_at)}" if ends_at else "full marks")
        return f"{self.student.name} can earn {listed(steps) or 'nothing, because it is too late'}."

    def describe_sitting(self, standing: Standing) -> Iterator[str]:
        rules = standing.rules
        if rules.opens_at and rules.opens_at > standing.at:
            yield f"It opens for them on {self.format(rules.opens_at)}."
        if standing.make_up_at and rules.mode == Mode.ROOM:
            yield "The make-up has its own code, under Show the code."
        if rules.attempts_max and rules.mode != Mode.PAPER and not standing.is_writing:
            each = f" of {duration(rules.time_limit_s)}" if rules.time_limit_s else ""
            yield f"They have {counted(rules.attempts_max - standing.used, 'attempt')}{each} left."
        elif rules.time_limit_s:
            yield f"Their time limit is {duration(rules.time_limit_s)}."


def postpone_dates(rules: Policy, until: datetime) -> dict[str, datetime]:
    """One date moves both the due date and the closing, and neither to an earlier time."""
    dates = {"due_at": rules.due_at, "closes_at": rules.closes_at}
    return {name: until for name, at in dates.items() if at and at < until}
