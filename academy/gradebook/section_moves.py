"""Says what changes of section do to students' dates, for `grade_changes.review`."""

from collections import defaultdict
from datetime import datetime

from academy.classes.models import SchoolClass
from academy.classes.time_zones import format_moment
from academy.quizzes.models import QuizSchedule
from academy.quizzes.schedules import policy
from academy.quizzes.schedules.policy import Policy
from academy.tables.notes import listed

WORDS = {"opens_at": "opens", "due_at": "is due", "closes_at": "closes"}


class DatesBySection:
    """The students' sections at one moment, and their rules for the work whose dates differ."""

    def __init__(self, school_class: SchoolClass) -> None:
        self.school_class, self.at = school_class, policy.now()
        schedules = school_class.quiz_schedules.filter(ungraded_at=None).exclude(section_dates=None)
        self.rules = {one: policy.of_students(one) for one in schedules.select_related("quiz")}
        self.students = school_class.memberships.agreed().select_related("user")
        self.sections = dict(self.students.values_list("pk", "section")) if self.rules else {}

    def describe_moves(self) -> list[str]:
        """Compares them with the present, in one sentence for all the students who fare alike."""
        moved = [
            student
            for student in (self.students if self.rules else ())
            if student.section_id != self.sections.get(student.pk, student.section_id)
        ]
        names = defaultdict(list)
        for schedule, find_old in self.rules.items() if moved else ():
            find_new = policy.of_students(schedule)
            pins = schedule.overrides.filter(created_at__gte=self.at)
            pinned = set(pins.values_list("user", flat=True))
            for student in moved:
                old, new = find_old(student.user_id), find_new(student.user_id)
                if student.user_id in pinned:
                    names[self.describe_pin(schedule, new)].append(student.name)
                elif new.goes_on(self.at) and (text := self.describe_change(schedule, old, new)):
                    names[text].append(student.name)
        return [f"{listed(students)}: {text}" for text, students in names.items()]

    def describe_pin(self, schedule: QuizSchedule, rules: Policy) -> str:
        if not rules.goes_on(self.at):
            return f"“{schedule.quiz}” has closed for them, and stays closed."
        return f"“{schedule.quiz}” keeps its dates, and closes {self.format(rules.closes_at)}."

    def describe_change(self, schedule: QuizSchedule, old: Policy, new: Policy) -> str:
        changes = [
            f"{word} {self.format(getattr(new, name))} instead of {self.format(getattr(old, name))}"
            for name, word in WORDS.items()
            if getattr(old, name) != getattr(new, name)
            if name != "closes_at" or (old.due_at, new.due_at) != (old.closes_at, new.closes_at)
        ]
        return f"“{schedule.quiz}” {listed(changes)}." if changes else ""

    def format(self, at: datetime | None) -> str:
        return f"on {format_moment(at, self.school_class.zone)}" if at else "at no set time"
