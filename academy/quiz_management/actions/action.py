"""An action has one form, one set of warnings and one effect, wherever it is offered."""

from functools import cached_property
from typing import Any, ClassVar

from django import forms
from django.core.exceptions import PermissionDenied
from django.db import transaction

from academy.accounts.models import User
from academy.classes.access import Access, access
from academy.classes.members import ARCHIVED
from academy.gradebook import cautions, cell_values, grade_changes, standings
from academy.gradebook.standings import Standing
from academy.quiz_management.forms import ReasonForm
from academy.site.refusals import Refused
from labs.ids import ClassId

NO_LONGER = "This is no longer possible, because something has changed. Nothing was done."
OWN_WORK = "This work is your own. Another member of the staff has to decide about it."


class Action:
    key: ClassVar[str]
    title: ClassVar[str]
    button: ClassVar[str] = ""  # if it differs from the title
    hint: ClassVar[str] = ""
    undo: ClassVar[str] = "There is no undo."
    template: ClassVar[str] = "parts/form.html"
    form_class: ClassVar[type[forms.Form]] = ReasonForm
    is_for_assistants: ClassVar[bool] = False
    lets_write: ClassVar[bool] = False  # so it warns of solutions, and of a mark by hand
    restores_result: ClassVar[bool] = False  # so it warns of a mark by hand
    suggests_lifting: ClassVar[bool] = False

    def __init__(
        self, standing: Standing, may: Access, actor: User, data: Any = None, prefix: str = ""
    ) -> None:
        self.standing, self.may, self.actor = standing, may, actor
        self.data, self.prefix, self.schedule = data, prefix, standing.schedule
        self.student, self.name = standing.enrolment.user, standing.enrolment.name

    def fits(self) -> bool:
        raise NotImplementedError

    def apply(self, data: dict[str, Any]) -> str:
        """Takes the form's cleaned data, and says what it did. Raises Refused."""
        raise NotImplementedError

    def suggest(self) -> dict[str, Any]:
        return {}

    def build_form(self) -> Any:
        return self.form_class(self.data, initial=self.suggest())

    def warn(self) -> str:
        return cautions.warn_of_solutions(self.standing) if self.lets_write else ""

    @cached_property
    def form(self) -> Any:
        form = self.build_form()
        form.auto_id, form.prefix = f"{self.key}-%s", self.prefix
        return form

    def is_allowed(self, may: Access) -> bool:
        return may.roster if self.is_for_assistants else may.manage

    def check_right(self) -> None:
        """Raises PermissionDenied. It looks the actor up, whatever the caller says of them."""
        if not self.is_allowed(access(self.actor, self.schedule.school_class)):
            raise PermissionDenied

    @property
    def obstacle(self) -> str:
        """Why even somebody with the right cannot do it. Empty if they can."""
        if self.schedule.school_class.archived:
            return ARCHIVED
        return OWN_WORK if self.actor == self.student else ""

    @property
    def is_offered(self) -> bool:
        return self.is_allowed(self.may) and not self.obstacle and self.fits()

    @property
    def is_outranked(self) -> bool:
        """Whether a decision in the gradebook would hide the result of this action."""
        return self.standing.decision is not None and (self.lets_write or self.restores_result)

    @property
    def warnings(self) -> list[str]:
        hidden = cautions.warn_of_decision(self.standing) if self.is_outranked else ""
        return [text for text in (self.warn(), hidden) if text]

    @property
    def offers_lifting(self) -> bool:
        return self.is_outranked and self.may.manage

    @property
    def lifts(self) -> bool:
        """The tick names the decision that was shown, so it never lifts a newer one."""
        if not (self.standing.decision and self.offers_lifting):
            return False
        if self.data is None:
            return self.suggests_lifting
        return bool(self.data.get("lift") == str(self.standing.decision.pk))

    def carry_out(self) -> str:
        """Says what was done, or returns "" and leaves the reason in the form's errors. It repeats
        the warnings, because the form may be older than their cause. Raises PermissionDenied.
        """
        self.check_right()
        if self.form.is_bound and self.obstacle:
            self.form.add_error(None, self.obstacle)
        if not self.form.is_valid():
            return ""
        data, warning = self.form.cleaned_data, self.warn()
        grades = grade_changes.Snapshot(self.schedule.school_class, self.student)
        try:
            with transaction.atomic():
                sentences = [self.apply(data), self._settle_decision(data), warning]
        except Refused as refused:
            self.form.add_error(None, str(refused))
            return ""
        sentences.append(grades.find_changes().describe())
        return " ".join(filter(None, sentences))

    def _settle_decision(self, data: dict[str, Any]) -> str:
        if self.lifts:
            return self.lift_decision(data.get("reason", "Your attempt counts instead."))
        return cautions.warn_of_decision(self.standing) if self.is_outranked else ""

    def lift_decision(self, reason: str) -> str:
        decision = self.standing.decision
        cell_values.lock_enrolment(ClassId(self.schedule.school_class_id), self.student.pk)
        if decision is None or not standings.load_decisions(pk=decision.pk):
            raise Refused(NO_LONGER)
        column, state = cell_values.add_schedule(self.schedule), cell_values.State.LIFTED
        cell_values.record_decision(column, self.student, state, actor=self.actor, reason=reason)
        return f"The {cautions.name_decision(decision)} of {self.name} is lifted."
