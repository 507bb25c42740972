"""The sheet on which staff enter the marks of an exam on paper."""

from __future__ import annotations

import re
from collections.abc import Collection
from contextlib import suppress
from decimal import Decimal
from typing import Any

from django import forms
from django.db import transaction

from academy.classes import members
from academy.classes.access import access
from academy.classes.names import by_last_name
from academy.gradebook import bulk, cell_values, numbers, paper_marks
from academy.gradebook.cell_values import BY_HAND, State, format_exact
from academy.gradebook.models import GradebookEvent
from academy.gradebook.paper_marks import Score
from academy.quiz_management import overview, paper_totals, scheduling
from academy.quizzes.models import Mode, QuizSchedule, RegradeRun
from academy.quizzes.regrades import corrections
from academy.site.refusals import Refused
from academy.tables.numbers import readings

OUT_OF = re.compile(r"(?<=[\d ])(?:/|(?:out )?of\b)", re.IGNORECASE)


def join_scales(scales: Collection[Decimal]) -> str:
    return " or ".join(map(format_exact, sorted(scales)))


class ScoreField(forms.CharField):
    """Takes "14" or "14/18". A score that was entered keeps its scale unless another is named."""

    def __init__(
        self, scales: Collection[Decimal], saved: Score | None, *, is_outdated: bool, **kwargs: Any
    ) -> None:
        self.current = None if is_outdated else saved
        self.outdated = saved if is_outdated else None
        self.implied = [Decimal(self.current[1])] if self.current else list(scales)
        self.allowed = {*scales, Decimal(saved[1])} if saved else set(scales)
        self.out_of = join_scales(self.implied)
        widget = forms.TextInput({"inputmode": "decimal" if len(self.allowed) == 1 else "text"})
        initial = self.current[0] if self.current else None
        super().__init__(required=False, initial=initial, widget=widget, **kwargs)

    def clean(self, value: Any) -> Score | None:
        try:
            return self.parse_score(text) if (text := super().clean(value)) else None
        except numbers.Unreadable as error:
            raise forms.ValidationError(f"{error.what} Expected: {error.expected}.") from error

    def parse_score(self, text: str, decimal_mark: str = "") -> Score:
        """Raises Unreadable."""
        points, *named = OUT_OF.split(text, maxsplit=1)
        scales = list(self.allowed.intersection(readings(named[0]))) if named else self.implied
        example = f"{max(self.implied) // 2}/{format_exact(max(self.implied))}"
        if not scales:
            what = f"No paper is out of {named[0].strip()[:20]!r}."
            raise numbers.Unreadable(what, f"a total out of {self.out_of}", example)
        if len(scales) > 1:
            what = f"The versions have {self.out_of} points."
            raise numbers.Unreadable(what, f"the total with its maximum, as in {example}", example)
        if not scales[0]:
            what = "Every question of this paper is left out."
            raise numbers.Unreadable(what, "a paper with a question that counts", example)
        total = numbers.parse_points(points, scales[0], mark=decimal_mark)
        return [format_exact(total), format_exact(scales[0])]

    def format_score(self, score: Score) -> str:
        return score[0] if score[1] == self.out_of else "/".join(score)


class MarkSheet(forms.Form):
    """A sheet that is sent back is read with the scores and the rules that it showed. It saves only
    the fields that this marker changed, so several can share one pile.
    """

    last_event = forms.IntegerField(min_value=0, widget=forms.HiddenInput)
    rules = forms.RegexField(r"^[0-9 ]*$", required=False, widget=forms.HiddenInput)
    keep = forms.BooleanField(label="The totals that I leave empty still hold", required=False)
    lift = forms.BooleanField(label="Lift them wherever a total is entered", required=False)

    def __init__(self, schedule: QuizSchedule, data: Any = None) -> None:
        newest, stamp = schedule.column.events.last(), paper_marks.stamp_rules(schedule)
        super().__init__(data, initial={"last_event": newest.pk if newest else 0, "rules": stamp})
        self.schedule, self.stamp = schedule, self.read_hidden("rules")
        self.scores = paper_marks.load_scores(schedule, last_event=self.read_hidden("last_event"))
        is_unstamped = self.is_bound and "rules" not in self.data  # a script's: it marks as before
        if is_unstamped and self.scores:
            self.stamp = paper_marks.get_stamp(next(iter(self.scores.values())))
        self.scales = self.list_scales()
        self.students = by_last_name(overview.students(schedule.school_class))
        self.rows: dict[int, Any] = {}  # the bound ScoreField of each user
        overrides = cell_values.find_overrides(schedule)
        for student in self.students:
            saved = self.scores.get(student.user_id)
            is_outdated = saved is not None and paper_marks.get_stamp(saved) != self.stamp
            self.fields[name := f"score-{student.pk}"] = ScoreField(
                [max(self.scales)] if is_unstamped else self.scales,
                saved,
                is_outdated=is_outdated and not is_unstamped,
                label=student.name,
                help_text=overrides.get(student.user_id, ""),
            )
            self.rows[student.user_id] = self[name]

    def read_hidden(self, name: str) -> Any:
        with suppress(KeyError, forms.ValidationError):
            return self.fields[name].clean(self.data[name])
        return self.initial[name]

    def list_scales(self) -> dict[Decimal, list[int]]:
        rules = corrections.sort_rules(corrections.select_rules(self.schedule))
        shown = [rule for rule in rules if str(rule.pk) in self.stamp.split()]
        scales = paper_totals.list_scales(self.schedule, shown)
        entered = {Decimal(score[1]) for score in self.scores.values()}
        has_dropped = any(rule.mode == RegradeRun.Mode.DROP_ITEM for rule in rules)
        if entered and entered.isdisjoint(scales) and not has_dropped:
            return {points: [] for points in entered}  # its lesson has changed since
        return scales

    @property
    def outdated_count(self) -> int:
        return sum(bool(row.field.outdated) for row in self.rows.values())

    def list_overrides(self) -> list[GradebookEvent]:
        """The grades set by hand that the sheet showed and that still hold."""
        decisions = self.schedule.column.events.filter(state__in=(*BY_HAND, State.LIFTED))
        newest = decisions.order_by("user", "-pk").distinct("user")
        shown = (event for event in newest if event.pk <= self.read_hidden("last_event"))
        return [
            event for event in shown if event.state == State.OVERRIDE and event.user_id in self.rows
        ]

    def lift_overrides(self, actor: Any) -> None:
        scores, reason = paper_marks.load_scores(self.schedule), "The paper’s total counts instead."
        users = {student.user_id: student.user for student in self.students}
        for event in self.list_overrides():
            if event.user_id in scores:
                cell_values.record_decision(
                    self.schedule.column,
                    users[event.user_id],
                    State.LIFTED,
                    actor=actor,
                    reason=reason,
                )

    def list_changes(self) -> dict[int, Score | None]:
        newest = paper_marks.load_scores(self.schedule)
        changes: dict[int, Score | None] = {}
        for user, row in self.rows.items():
            score, current = self.cleaned_data[row.name], row.field.current
            if row.name in self.data and score != (current and current[:2]):
                changes[user] = score and paper_marks.stamp_score(score, self.stamp)
            elif self.cleaned_data["keep"] and newest.get(user, ()) == row.field.outdated:
                changes[user] = paper_marks.stamp_score(newest[user], self.stamp)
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
        count = cell_values.append_events(events)
        if self.cleaned_data["lift"] and access(actor, school_class).manage:
            self.lift_overrides(actor)
        return count
