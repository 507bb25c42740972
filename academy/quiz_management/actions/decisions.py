"""Actions on a student's cell in the gradebook."""

from typing import Any

from django import forms

from academy.quiz_management.actions.action import Action
from academy.quiz_management.fields import ReasonField


class DecisionForm(forms.Form):
    reason = ReasonField(help_text="The student can read it in the gradebook.")


class LiftExcuse(Action):
    key = "unexcuse"
    title = "Count it again"
    form_class = DecisionForm
    undo = "You can excuse the student again."

    def fits(self) -> bool:
        return self.standing.is_excused

    def apply(self, data: dict[str, Any]) -> str:
        self.lift_decision(data["reason"])
        return f"{self.name} is no longer excused."


class LiftMark(Action):
    key = "lift"
    title = "Lift the mark by hand"
    form_class = DecisionForm
    hint = "The student's own work counts again. To keep the mark, set it again under Grades."
    undo = "The mark stays in the log, and you can set it again."

    def fits(self) -> bool:
        return self.standing.decision is not None and not self.standing.is_excused

    def apply(self, data: dict[str, Any]) -> str:
        return self.lift_decision(data["reason"])
