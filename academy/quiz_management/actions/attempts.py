"""Actions on one attempt, which its page and Live both offer."""

from functools import cached_property
from typing import Any

from academy.formats.plurals import counted
from academy.gradebook import cautions
from academy.gradebook.numbers import format_points
from academy.quiz_management import extra_time
from academy.quiz_management.actions.action import NO_LONGER, Action
from academy.quiz_management.forms import ReopenForm
from academy.quizzes.marking import interventions, marks, reopening
from academy.quizzes.models import Attempt, Mode, State
from academy.quizzes.rooms import entry
from academy.quizzes.schedules import visibility


class AttemptAction(Action):
    @cached_property
    def target(self) -> Attempt | None:
        """The page of an attempt sets this to its own."""
        return self.standing.attempt

    @property
    def attempt(self) -> Attempt:
        assert self.target
        return self.target

    @property
    def is_offered(self) -> bool:
        return self.target is not None and super().is_offered

    def carry_out(self) -> str:
        """A form that is sent twice must not reach the student's next attempt."""
        if self.data and self.data.get("attempt") not in (None, str(self.attempt.pk)):
            self.form.add_error(None, NO_LONGER)
        return super().carry_out()


class AddTime(AttemptAction):
    key = "time"
    title = "Add time"
    form_class = extra_time.ExtraTimeForm
    lets_write = True
    hint = (
        "The student's clock changes within seconds, even past the closing time, and the work does "
        "not become late. A longer time limit also holds for further attempts."
    )
    undo = "There is no undo, but you can end the attempt."
    template = "assessments/actions/add_time.html"

    def fits(self) -> bool:
        return self.attempt.state == State.IN_PROGRESS and self.attempt.deadline_at is not None

    def suggest(self) -> dict[str, Any]:
        return {"minutes": 5, "reason": "Extra time was given."}

    def apply(self, data: dict[str, Any]) -> str:
        extra_time.give(self.schedule, self.attempt, actor=self.actor, **data)
        return f"Added {counted(data['minutes'], 'minute')} for {self.name}."


class End(AttemptAction):
    key = "end"
    title = "End the attempt"
    hint = "The saved answers are submitted and marked."
    undo = "You can reopen the attempt later."

    def fits(self) -> bool:
        return self.attempt.state == State.IN_PROGRESS

    def apply(self, data: dict[str, Any]) -> str:
        interventions.end(self.attempt.pk, actor=self.actor, **data)
        return f"The attempt of {self.name} has ended."


class Reopen(AttemptAction):
    key = "reopen"
    title = "Reopen"
    form_class = ReopenForm
    is_for_assistants = lets_write = suggests_lifting = True
    hint = (
        "The student continues with the same questions and answers, even after the closing time. "
        "This uses up no attempt and does not make the work late."
    )
    undo = "An instructor can go back to the earlier attempt."
    template = "assessments/actions/reopen.html"

    def fits(self) -> bool:
        return self.attempt.is_over

    def suggest(self) -> dict[str, Any]:
        return {"minutes": 10, "reason": "The attempt ended too early."}

    def warn(self) -> str:
        if warning := cautions.warn_of_solutions(self.standing, is_reopening=True):
            return warning
        shown = visibility.disclose(self.standing.rules, self.standing.at)
        if not self.schedule.quiz.task and (shown["score"] or shown["feedback"]):
            return f"{self.name} can already see which answers were wrong."
        return ""

    @cached_property
    def needs_code(self) -> bool:
        """Once the solutions are out, an exam in a room goes on only in front of the staff."""
        is_in_room = self.schedule.mode == Mode.ROOM
        return is_in_room and self.standing.find_exposure(is_reopening=True) is not None

    def apply(self, data: dict[str, Any]) -> str:
        reopened = reopening.reopen(self.attempt, actor=self.actor, **data)
        self.target = reopened
        if self.needs_code:
            code = entry.require_new_code(self.schedule, reopened)
            return f"{self.name} can continue with the code {code}."
        return f"{self.name} can continue after reloading the page."


class GoBack(AttemptAction):
    key = "go_back"
    title = "Go back to the earlier attempt"
    button = "Go back"
    restores_result = True
    undo = "To undo it, exclude the earlier attempt and include the later one again."
    template = "assessments/actions/go_back.html"

    @cached_property
    def target(self) -> Attempt | None:
        return self.standing.attempt or self.standing.excluded

    def fits(self) -> bool:
        is_current = self.attempt.state != State.VOIDED or self.standing.is_excluded(self.attempt)
        return self.attempt.continues_id is not None and is_current

    def suggest(self) -> dict[str, Any]:
        return {"reason": "Your earlier submission counts."}

    @cached_property
    def scores(self) -> list[str]:
        """Of the earlier attempt and of this one."""
        versions = list(filter(None, (self.attempt.continues, self.attempt)))
        graded = marks.graded(versions)
        return [
            "not marked yet"
            if score.open
            else f"{format_points(score.points)} of {format_points(score.max)} points"
            for score in (marks.score(graded[version.pk]) for version in versions)
        ]

    def apply(self, data: dict[str, Any]) -> str:
        reopening.undo(self.attempt, actor=self.actor, **data)
        score, self.target = self.scores[0], self.attempt.continues
        return f"Attempt {self.attempt.label} of {self.name} counts again ({score})."


class Exclude(AttemptAction):
    key = "void"
    title = "Exclude this attempt"
    button = "Exclude it"
    hint = "It no longer counts for the grade or as an attempt, but keeps its answers and marks."
    undo = "You can include it again."

    def fits(self) -> bool:
        return self.attempt.is_over

    @property
    def frees_attempt(self) -> bool:
        return self.standing.rules.goes_on(self.standing.at)

    @property
    def is_outranked(self) -> bool:
        return self.standing.decision is not None and self.frees_attempt

    def warn(self) -> str:
        sentences = []
        if self.attempt.continues:
            label = self.attempt.continues.label
            sentences.append(f"Attempt {label} counts again only if you go back to it.")
        if self.frees_attempt:
            sentences.append(f"{self.name} can begin a new attempt in its place.")
            sentences.append(cautions.warn_of_solutions(self.standing))
        return " ".join(sentences).strip()

    def apply(self, data: dict[str, Any]) -> str:
        interventions.void(self.attempt.pk, actor=self.actor, **data)
        return f"Attempt {self.attempt.label} of {self.name} does not count any more."


class Include(AttemptAction):
    key = "restore"
    title = "Include this attempt again"
    button = "Let it count"
    undo = "You can exclude it again."
    restores_result = True

    @cached_property
    def target(self) -> Attempt | None:
        return self.standing.excluded

    def fits(self) -> bool:
        return self.standing.is_excluded(self.attempt)

    def apply(self, data: dict[str, Any]) -> str:
        interventions.restore(self.attempt.pk, actor=self.actor, **data)
        return f"Attempt {self.attempt.label} of {self.name} counts again."
