"""The forms of staff for quizzes. Times are typed as clocks in the class's zone show them and come
out as moments in UTC.
"""

from collections.abc import Iterator
from copy import copy
from datetime import datetime
from decimal import Decimal
from typing import Any, cast

from django import forms
from django.db.models import Max

from academy.accounts.models import User
from academy.classes import time_zones
from academy.classes.forms import WALL_FORMAT, WallField
from academy.classes.holds import select_withheld
from academy.classes.models import SchoolClass
from academy.formats.plurals import counted
from academy.gradebook.models import WEIGHT_MAX, Column
from academy.quiz_management import graded_items, scheduling
from academy.quiz_management.fields import ExactField, ReasonField, WholeField
from academy.quizzes.models import Mode, QuizSchedule
from academy.quizzes.models.schedules import (
    ATTEMPTS_MAX,
    TIME_LIMIT_S_MAX,
    FixedKeys,
    Results,
)
from academy.quizzes.rooms.networks import NetworksField
from academy.quizzes.schedules import kept_questions, late_penalty, policy
from lessons.content.route_lines import Line
from lessons.item_bank import task_quizzes
from lessons.models import Lesson, Quiz
from lessons.routes.steps import list_cards

GRACE_S_MAX = 600
REOPENED_MINUTES_MAX = 7 * 24 * 60
DATES = ("opens_at", "due_at", "closes_at")
# The settings of an exam that are stored as they are entered. Their defaults are the model's.
SETTINGS = ("grace_s", "attempts_max", "aggregate", "shuffle", "shuffle_choices", "results")
OF_EXAMS = ("mode", "networks", "time_limit", *SETTINGS)
POINTS_MAX = Decimal("999999.99")


class OnTheClassClock(forms.Form):
    """Moments typed as walls. One that was not touched stays the moment it was, also where the
    clock shows it twice.
    """

    opens_at = WallField(label="Opens")
    due_at = WallField(label="Due")
    closes_at = WallField(label="Closes")

    school_class: SchoolClass
    before: Any = None  # what the form began with

    def begin(self, school_class: SchoolClass, before: Any) -> None:
        self.school_class, self.before = school_class, before
        self.notes: list[str] = []
        for name in DATES:
            self.fields[name].help_text = f"In {school_class.time_zone}."
            at = getattr(before, name, None)
            self.initial.setdefault(
                name,
                time_zones.wall_clock(at, school_class.zone).strftime(WALL_FORMAT) if at else "",
            )

    def clean_opens_at(self) -> datetime | None:
        return self.moment("opens_at")

    def clean_due_at(self) -> datetime | None:
        return self.moment("due_at")

    def clean_closes_at(self) -> datetime | None:
        return self.moment("closes_at")

    def moment(self, name: str) -> datetime | None:
        wall, zone = self.cleaned_data[name], self.school_class.zone
        if wall is None:
            return None
        held = getattr(self.before, name, None)
        if held is not None and time_zones.wall_clock(held, zone).strftime(
            WALL_FORMAT
        ) == wall.strftime(WALL_FORMAT):
            return held
        if time_zones.is_shown_twice(wall, zone):
            self.notes.append(
                f"The clocks in {zone.key} are put back then, so they show "
                f"{wall:%Y-%m-%d %H:%M} twice. The earlier of the two moments was used."
            )
        return time_zones.moment(wall, zone)

    def add_problems(self, rules: dict[str, Any]) -> None:
        for name, text in scheduling.problems(rules):
            self.add_error(name if name in self.fields else None, text)


def minutes_field(**kwargs: Any) -> WholeField:
    return WholeField(1, TIME_LIMIT_S_MAX // 60, "minutes", required=False, **kwargs)


def seconds(minutes: int | None, before: int | None) -> int | None:
    """What was typed in minutes; an odd number of seconds that was not touched stays."""
    if minutes is None:
        return None
    return before if before is not None and before // 60 == minutes else minutes * 60


class SittingForm(OnTheClassClock):
    """How and when an assessment is taken."""

    mode = forms.ChoiceField(
        choices=Mode.choices, required=False, initial=Mode.TAKE_HOME, widget=forms.RadioSelect
    )
    networks = NetworksField()

    def read_mode(self) -> dict[str, Any]:
        """Fields of the schedule. A form that is sent without a mode changes neither."""
        data = self.cleaned_data
        return {"mode": data["mode"], "networks": data["networks"]} if data.get("mode") else {}


class ScheduleForm(SittingForm, forms.ModelForm):
    closes_now = False  # whether what was typed closes a quiz that is open
    quiz = forms.ChoiceField(
        label="Quiz",
        error_messages={
            "required": "Choose what to set.",
            "invalid_choice": "This is already set for the class, or no published lesson "
            "contains it. Choose another.",
        },
    )
    close_now = forms.BooleanField(label="Close it now", required=False)
    due_at_closing = forms.BooleanField(required=False, widget=forms.HiddenInput)
    time_limit = minutes_field(
        label="Time limit in minutes", help_text="For one attempt. Leave this empty for no limit."
    )
    grace_s = WholeField(
        0,
        GRACE_S_MAX,
        "seconds",
        label="Grace period in seconds",
        help_text="Answers that arrive within this time after the end still count.",
    )
    attempts_max = WholeField(
        1,
        ATTEMPTS_MAX,
        "attempts",
        label="Attempts",
        required=False,
        help_text="Leave this empty for any number.",
    )
    late_unit = forms.ChoiceField(
        label="Count lateness in",
        choices=[("days", "calendar days"), ("hours", "hours")],
        required=False,
        initial="days",
        help_text="A calendar day ends at the time of day at which the work is due, also when the "
        "clocks change.",
    )
    points = ExactField(
        Decimal("0.01"),
        POINTS_MAX,
        "points",
        label="Points",
        initial=Decimal(100),
        help_text="The maximum that a student can get in the gradebook.",
    )
    weight = ExactField(
        Decimal(0),
        WEIGHT_MAX,
        "a weight",
        label="Weight",
        help_text="How much it counts compared with the others in its category. With 0, it is "
        "shown and does not count.",
    )

    class Meta:
        model = QuizSchedule
        fields = SETTINGS
        labels = {
            "aggregate": "Which attempt counts",
            "shuffle": "Shuffle the questions and their choices in each attempt",
            "shuffle_choices": "Shuffle the choices even if the questions keep their order",
            "results": "Show the results",
        }
        help_texts = {"shuffle": ""}

    def __init__(
        self,
        school_class: SchoolClass,
        *args: Any,
        schedule: QuizSchedule | None = None,
        column: Column | None = None,
        quiz: str = "",
        is_homework: bool = False,
        **kwargs: Any,
    ) -> None:
        kwargs["initial"] = initial_of(schedule, column) | {"quiz": quiz}
        kwargs["instance"] = copy(schedule) or QuizSchedule()  # validation changes it
        super().__init__(*args, **kwargs)
        self.begin(school_class, schedule)
        self.is_homework = schedule.is_homework if schedule else is_homework
        self.quizzes = {} if schedule else {str(one.pk): one for one in free_quizzes(school_class)}
        if schedule is None:
            self.offer_work()
        else:
            del self.fields["quiz"]
        self.adapt_fields(schedule)
        in_days = self.data.get("late_unit") == "days" or (
            not self.data.get("late_unit") and schedule is not None and schedule.late_zone
        )
        self.unit = "days" if in_days else "hours"  # of what was sent
        for place in range(1, scheduling.LATE_ROWS_MAX + 1):
            held = (
                schedule.late[place - 1]
                if schedule is not None and place <= len(schedule.late)
                else (None, None)
            )
            self.fields[f"late_{place}"] = WholeField(
                1,
                scheduling.LATE_MAX[self.unit],
                self.unit,
                required=False,
                initial=held[0],
                label=f"Row {place}: most days or hours after the due date",
            )
            self.fields[f"kept_{place}"] = WholeField(
                0,
                100,
                "percent",
                required=False,
                initial=held[1],
                label=f"Row {place}: percent of the mark that is kept",
            )

    def offer_work(self) -> None:
        quizzes = [
            (pk, named(quiz))
            for pk, quiz in self.quizzes.items()
            if not (quiz.is_exam and self.is_homework)
        ]
        groups = {"Quizzes": quizzes} | (
            list_free_tasks(self.school_class) if self.is_homework else {}
        )
        field = cast(forms.ChoiceField, self.fields["quiz"])
        field.choices = [("", "Choose"), *((name, own) for name, own in groups.items() if own)]
        field.label = "Quiz or task" if self.is_homework else "Quiz"
        self.has_choices = any(groups.values())
        self.fields["weight"].required = False
        usual = "like the other homework" if self.is_homework else "by its minutes"
        self.fields["weight"].help_text += f" Leave this empty to weigh it {usual}."

    def adapt_fields(self, schedule: QuizSchedule | None) -> None:
        closes_when_due = schedule and schedule.due_at and schedule.due_at == schedule.closes_at
        if self.is_homework:
            for name in OF_EXAMS:
                del self.fields[name]
            self.fields["due_at"].required = schedule is None or schedule.due_at is not None
            self.fields[
                "closes_at"
            ].help_text += (
                " Leave this empty to close it when it is due, or after the last row below."
            )
            if closes_when_due:
                self.initial["closes_at"] = ""
        elif schedule is None:
            self.fields["closes_at"].help_text += " Leave this empty to close it when it is due."
        elif schedule.quiz.task:
            del self.fields["mode"]
        elif closes_when_due and schedule.quiz.is_exam:
            self.initial.update(due_at="", due_at_closing=True)
            self.fields["due_at"].help_text = "If this is empty, the exam is due when it closes."

    def find_quiz(self) -> Quiz:
        """The one that was chosen. That of a task is stored here."""
        key = self.cleaned_data["quiz"]
        quiz = self.quizzes.get(key) or task_quizzes.publish_quiz(Line._make(key.split(" ", 1)))
        assert quiz
        return quiz

    def check_results(self) -> None:
        data = self.cleaned_data
        quiz = self.quizzes.get(data.get("quiz", ""))
        exam = self.before or (quiz and QuizSchedule(school_class=self.school_class, quiz=quiz))
        is_at_once = data.get("results") == Results.AT_ONCE and data.get("mode") != Mode.PAPER
        if exam and is_at_once and kept_questions.find_fixed_keys(exam) == FixedKeys.QUICK:
            self.add_error(
                "results",
                "This exam has questions that are the same for everybody, so a mark would give "
                "their answers away. Choose a later moment.",
            )

    @property
    def late_rows(self) -> Iterator[tuple[Any, Any]]:
        """The two fields of each row, for the page."""
        for place in range(1, scheduling.LATE_ROWS_MAX + 1):
            yield self[f"late_{place}"], self[f"kept_{place}"]

    def clean(self) -> dict[str, Any]:
        data = super().clean() or {}
        places, rows = [], []
        for place in range(1, scheduling.LATE_ROWS_MAX + 1):
            hours, percent = data.get(f"late_{place}"), data.get(f"kept_{place}")
            if {f"late_{place}", f"kept_{place}"} & set(self.errors):
                continue
            if (hours is None) != (percent is None):
                missing, words = (
                    (f"late_{place}", self.unit) if hours is None else (f"kept_{place}", "percent")
                )
                self.add_error(missing, f"Expected: {words} as well, or nothing in the row.")
            elif hours is not None:
                places.append(place)
                rows.append([hours, percent])
        data["late"] = rows
        data["late_zone"] = self.school_class.time_zone if self.unit == "days" else ""
        self.check_results()
        if set(DATES) & set(self.errors):
            return data
        if data["due_at_closing"]:
            data["due_at"] = data["due_at"] or data["closes_at"]
        if data["due_at"] and not data["closes_at"] and (self.is_homework or not self.before):
            last = late_penalty.cut_offs(data["due_at"], data["late"][-1:], data["late_zone"])
            data["closes_at"] = last[0][0] if last else data["due_at"]
        for name, text in scheduling.problems(
            {name: data.get(name) for name in (*DATES, "late", "late_zone")}
        ):
            self.add_error(
                f"late_{places[int(name[5:]) - 1]}" if name.startswith("late_") else name, text
            )
        self.check_closing(data.get("closes_at"), data["close_now"])
        return data

    def check_closing(self, closes: datetime | None, is_sure: bool) -> None:
        """Nothing new begins with a closing that has passed, and what is open is asked about."""
        at = policy.now()
        if closes is None or closes > at:
            return
        zone = self.school_class.zone
        passed = f"{time_zones.format_moment(closes, zone)} has passed."
        if self.before is None:
            name = "due_at" if closes == self.cleaned_data["due_at"] else "closes_at"
            self.add_error(name, f"{passed} Expected: a time in the future.")
            return
        self.closes_now = self.before.closes_at is None or self.before.closes_at > at
        if self.closes_now and not is_sure:
            said = "This closes the homework now."
            if not self.is_homework:
                said = "This closes the exam now: attempts in progress end."
            self.add_error(
                "closes_at",
                f"{passed} {said} Tick “{self.fields['close_now'].label}” if you want that, or "
                "choose a time in the future.",
            )

    def rules(self) -> dict[str, Any]:
        """Fields of the schedule."""
        data = self.cleaned_data
        same = (*DATES, *SETTINGS, "late", "late_zone")
        if self.is_homework:
            return graded_items.HOMEWORK_RULES | {name: data[name] for name in same if name in data}
        return {name: data[name] for name in same} | {
            **self.read_mode(),
            "time_limit_s": seconds(data["time_limit"], getattr(self.before, "time_limit_s", None)),
        }


def initial_of(schedule: QuizSchedule | None, column: Column | None) -> dict[str, Any]:
    if schedule is None:
        return {}
    found: dict[str, Any] = {"mode": schedule.mode, "networks": schedule.networks}
    found["time_limit"] = schedule.time_limit_s // 60 if schedule.time_limit_s else None
    found["late_unit"] = "hours" if schedule.late and not schedule.late_zone else "days"
    return found if column is None else found | {"points": column.points, "weight": column.weight}


def free_quizzes(school_class: SchoolClass) -> list[Quiz]:
    """Those that lessons ask and the class does not have."""
    taken = QuizSchedule.objects.filter(school_class=school_class).values("quiz")
    return list(
        Quiz.objects.filter(Quiz.LISTED, is_asked=True, lesson__withdrawn=None)
        .exclude(pk__in=taken)
        .exclude(lesson__in=select_withheld(school_class))
        .select_related("lesson")
    )


def list_free_tasks(school_class: SchoolClass) -> dict[str, list[tuple[str, str]]]:
    """By their kind, the lines and titles of those that can still become homework."""
    taken = set(school_class.quiz_schedules.values_list("quiz__task", flat=True))
    return {
        f"{title}s": [
            (str(line), card.title)
            for slug, card in list_cards(kind).items()
            if str(line := Line(kind, slug)) not in taken
            and graded_items.find_kind(line) == "homework"
        ]
        for kind, title in task_quizzes.KINDS.items()
    }


def list_lessons_with_untitled(author: User) -> list[Lesson]:
    """Those that the author published last, and whose questions cannot be set without a title."""
    untitled = Quiz.objects.filter(~Quiz.LISTED, is_asked=True).values("lesson")
    edited = Lesson.objects.filter(revisions__author=author, withdrawn=None)
    found = edited.filter(pk__in=untitled).annotate(edited_at=Max("revisions__created_at"))
    return list(found.order_by("-edited_at")[:3])


def named(quiz: Quiz) -> str:
    size = f"{'private, ' if quiz.is_exam else ''}{counted(quiz.size, 'question')}"
    return f"Lesson {quiz.lesson and quiz.lesson.number}: {quiz} ({size})"


class ReasonForm(forms.Form):
    reason = ReasonField()


class ReopenForm(forms.Form):
    minutes = WholeField(
        1,
        REOPENED_MINUTES_MAX,
        "minutes",
        label="Minutes from now",
        help_text="If the rules leave the student more time than this, the student has that time.",
    )
    reason = ReasonField()


class MarkForm(forms.Form):
    """A mark by hand for one question, in its points."""

    reason = ReasonField()

    def __init__(self, most: Decimal, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.most = most
        self.fields["points"] = ExactField(Decimal(0), most, "points", label="Points")
        self.order_fields(["points", "reason"])
