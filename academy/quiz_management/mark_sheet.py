"""The sheet on which staff enter the marks of an exam on paper.

`EX` in a field exempts its student, as it does in the gradebook's import. Only an instructor can
decide that. An assistant's `EX` asks for it.
"""

import re
from collections.abc import Collection
from contextlib import suppress
from decimal import Decimal
from typing import Any

from django import forms
from django.db import transaction

from academy.accounts.models import User
from academy.classes import members
from academy.classes.access import access
from academy.classes.models import Membership
from academy.classes.names import by_last_name
from academy.gradebook import (
    bulk,
    cell_values,
    numbers,
    paper_marks,
    standings,
    undecided,
)
from academy.gradebook.cell_values import BY_HAND, State, format_exact
from academy.gradebook.marks_table import is_excused
from academy.gradebook.models import GradebookEvent
from academy.gradebook.paper_marks import Score
from academy.quiz_management import overview, paper_totals, scheduling
from academy.quizzes.models import Mode, QuizSchedule, RegradeRun
from academy.quizzes.regrades import corrections
from academy.site.refusals import Refused
from academy.tables.notes import listed
from academy.tables.numbers import readings

OUT_OF = re.compile(r"(?<=[\d ])(?:/|(?:out )?of\b)", re.IGNORECASE)


def join_scales(scales: Collection[Decimal]) -> str:
    return " or ".join(map(format_exact, sorted(scales)))


class ScoreField(forms.CharField):
    """Takes "14", "14/18" or "EX". A saved score keeps its scale unless another is named."""

    def __init__(
        self,
        scales: Collection[Decimal],
        saved: Score | None,
        *,
        is_outdated: bool,
        make_up: int | None,
        **kwargs: Any,
    ) -> None:
        """`make_up` is the id of the rules under which the student sits the paper again."""
        self.make_up = make_up
        self.current = None if is_outdated or make_up else saved
        self.outdated = saved if is_outdated and not make_up else None
        self.implied = [Decimal(self.current[1])] if self.current else list(scales)
        self.allowed = {*scales, Decimal(saved[1])} if saved else set(scales)
        self.out_of = join_scales(self.implied)
        widget = forms.TextInput({"inputmode": "decimal" if len(self.allowed) == 1 else "text"})
        initial = self.current[0] if self.current else None
        super().__init__(required=False, initial=initial, widget=widget, **kwargs)

    def clean(self, value: Any) -> Score | None:
        """An exemption leaves the score as it is, so that lifting it brings the score back."""
        if is_excused(text := super().clean(value)):
            return self.current and self.current[:2]
        try:
            return self.parse_score(text) if text else None
        except numbers.Unreadable as error:
            raise forms.ValidationError(f"{error.what} Expected: {error.expected}.") from error

    def parse_score(self, text: str, decimal_mark: str = "", is_computed: bool = False) -> Score:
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
        total = numbers.parse_points(points, scales[0], mark=decimal_mark, is_computed=is_computed)
        return [format_exact(total), format_exact(scales[0])]

    def format_score(self, score: Score) -> str:
        return score[0] if score[1] == self.out_of else "/".join(score)


class MarkSheet(forms.Form):
    """A sheet that is sent back is read with the scores and the rules that it showed. It saves only
    the fields that this marker changed, so several can share one pile.
    """

    last_event = forms.IntegerField(min_value=0, widget=forms.HiddenInput)
    rules = forms.RegexField(r"^[0-9 ]*$", required=False, widget=forms.HiddenInput)
    make_ups = forms.RegexField(r"^[0-9 ]*$", required=False, widget=forms.HiddenInput)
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
        exemptions = standings.load_decisions(column__schedule=schedule, state=State.EXEMPT)
        self.exempt = {exemption.user_id for exemption in exemptions}
        make_ups = self.map_make_ups()
        for student in self.students:
            saved = self.scores.get(student.user_id)
            is_outdated = saved is not None and paper_marks.get_stamp(saved) != self.stamp
            note = overrides.get(student.user_id, "")
            if saved and student.user_id in self.exempt:
                note = "The student is exempt, so this total does not count."
            elif saved and student.user_id in make_ups:
                earlier = f"{saved[0]} of {saved[1]}"
                note = f"Enter the make-up’s total. Until then, it stays {earlier}. {note}".strip()
            self.fields[name := f"score-{student.pk}"] = ScoreField(
                [max(self.scales)] if is_unstamped else self.scales,
                saved,
                is_outdated=is_outdated and not is_unstamped,
                make_up=make_ups.get(student.user_id),
                label=student.name,
                help_text=note,
            )
            self.rows[student.user_id] = self[name]

    def read_hidden(self, name: str) -> Any:
        with suppress(KeyError, forms.ValidationError):
            return self.fields[name].clean(self.data[name])
        return self.initial[name]

    def map_make_ups(self) -> dict[int, int]:
        """By user, the rules of each make-up that had opened when the sheet was shown, and that
        replaces a total.
        """
        current = {
            standing.enrolment.user_id: standing.override.pk
            for standing in standings.load_standings(self.schedule, self.students)
            if standing.override and standing.paper_marked_at
            if standing.make_up_at and standing.make_up_at <= standing.at
        }
        self.initial["make_ups"] = " ".join(map(str, current.values()))
        shown = [int(key) for key in self.read_hidden("make_ups").split() if len(key) < 19]
        return dict(self.schedule.overrides.filter(pk__in=shown).values_list("user", "pk"))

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

    def lift_overrides(self, actor: User) -> None:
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

    def list_exempted(self) -> list[Membership]:
        """The students with `EX` in their field who were not exempt yet."""
        return [
            student
            for student in self.students
            if is_excused(str(self.rows[student.user_id].value() or "").strip())
            and student.user_id not in self.exempt
        ]

    def describe_exemptions(self, *, may_exempt: bool, is_saved: bool) -> str:
        """Empty if the sheet has none."""
        if not (students := self.list_exempted()):
            return ""
        names = listed([student.name for student in students])
        if may_exempt:
            return f"Exempted {names}." if is_saved else f"Saving exempts {names}."
        asks = "Asked" if is_saved else "Saving asks"
        return f"{asks} an instructor to exempt {names}. Until then, the grade is undecided."

    def save_exemptions(self, actor: User) -> None:
        """The caller holds the enrolments. Raises Refused."""
        cells = [(student.user_id, self.schedule.column, None) for student in self.list_exempted()]
        bulk.override_cells(
            self.schedule.school_class, cells, actor=actor, reason="Excused on the mark sheet."
        )

    def list_changes(self) -> dict[int, Score | None]:
        newest = paper_marks.load_scores(self.schedule)
        changes: dict[int, Score | None] = {}
        for user, row in self.rows.items():
            score, current = self.cleaned_data[row.name], row.field.current
            if row.name in self.data and score != (current and current[:2]):
                if score and row.field.make_up:
                    score = paper_marks.stamp_make_up(score, row.field.make_up)
                changes[user] = score and paper_marks.stamp_score(score, self.stamp)
            elif self.cleaned_data["keep"] and newest.get(user, ()) == row.field.outdated:
                changes[user] = paper_marks.stamp_score(newest[user], self.stamp)
        return changes

    @transaction.atomic
    def save(self, actor: User) -> int:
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
        if access(actor, school_class).manage:
            self.save_exemptions(actor)
            if self.cleaned_data["lift"]:
                self.lift_overrides(actor)
        else:
            users = [student.user_id for student in self.list_exempted()]
            undecided.ask_for_exemptions(column, users, actor=actor)
        return count
