"""The sheet on which staff enter the marks of an exam on paper."""

from __future__ import annotations

from decimal import Decimal
from typing import Any

from django import forms
from django.db import transaction

from academy.classes import members
from academy.classes.names import by_last_name
from academy.gradebook import bulk, cell_values, paper_marks
from academy.gradebook.cell_values import format_exact
from academy.gradebook.models import GradebookEvent
from academy.quiz_management import overview, scheduling
from academy.quiz_management.fields import ExactField
from academy.quizzes.models import Mode, QuizSchedule
from academy.quizzes.schedules import layouts
from academy.site.refusals import Refused


class MarkSheet(forms.Form):
    """It saves only the fields that this marker changed, so several can share one pile."""

    last_event = forms.IntegerField(min_value=0, widget=forms.HiddenInput)

    def __init__(self, schedule: QuizSchedule, data: Any = None) -> None:
        newest = schedule.column.events.last()
        super().__init__(data, initial={"last_event": newest.pk if newest else 0})
        self.schedule = schedule
        self.scores = paper_marks.load_scores(schedule, last_event=self.initial["last_event"])
        earlier = next(iter(self.scores.values()), None)  # a lesson may have changed since
        self.out_of = Decimal(earlier[1]) if earlier else layouts.sum_points(schedule)
        self.students = by_last_name(overview.students(schedule.school_class))
        overrides = cell_values.find_overrides(schedule)
        for student in self.students:
            self.fields[f"score-{student.pk}"] = ExactField(
                Decimal(0),
                self.out_of,
                "points",
                label=student.name,
                required=False,
                initial=self.scores.get(student.user_id, [None])[0],
                help_text=overrides.get(student.user_id, ""),
            )

    def list_changes(self) -> dict[int, paper_marks.Score | None]:
        seen = paper_marks.load_scores(self.schedule, last_event=self.cleaned_data["last_event"])
        changes: dict[int, paper_marks.Score | None] = {}
        for student in self.students:
            points = self.cleaned_data[name := f"score-{student.pk}"]
            score = None if points is None else [format_exact(points), format_exact(self.out_of)]
            if name in self.data and score != seen.get(student.user_id):
                changes[student.user_id] = score
        return changes

    @transaction.atomic
    def save(self, actor: Any) -> int:
        """Returns the number of marks that changed. Raises Refused."""
        members.lock_open(self.schedule.school_class_id)
        schedule = scheduling.lock(self.schedule)
        if schedule.mode != Mode.PAPER:
            raise Refused(f"{schedule.quiz} is no longer taken on paper.")
        school_class, column = bulk.lock_class(schedule.school_class_id), schedule.column
        grades = {
            user: paper_marks.compute_grade(column, schedule, score)
            for user, score in self.list_changes().items()
        }
        events = [
            GradebookEvent(
                school_class=school_class,
                user_id=user,
                column=column,
                points=points,
                max=column.points,
                state=GradebookEvent.State.GRADED,
                why=why,
                actor=actor,
                reason="Marked on paper.",
            )
            for user, (points, why) in grades.items()
        ]
        return cell_values.append_events(events)
