from argparse import ArgumentTypeError, RawDescriptionHelpFormatter
from collections.abc import Callable
from typing import Any

from django.contrib.auth.password_validation import validate_password
from django.core.exceptions import ValidationError
from django.core.management.base import BaseCommand, CommandError, CommandParser
from django.urls import reverse

from academy.formats.plurals import counted
from academy.insight.simulation import demonstration
from academy.insight.simulation.students import Sitting, Student
from academy.quizzes.attempts import lifecycle
from academy.quizzes.marking import marks
from academy.quizzes.models import OVER, Attempt, State
from academy.site.refusals import Refused
from lessons.item_bank import question_store
from lessons.models import Question, Quiz
from lessons.questions.model import Unreadable

STUDENTS_MAX = 500
HELP = """
Make a demonstration class whose simulated students take a quiz, or continue one.

The students differ in ability, leave questions blank, take their time and change their answers.
They use the same functions as people do, so every log, mark and cell of the gradebook is real.
Their attempts lie in the last two days. The students know the right answers from the keys.
--truth q-8-5-silent=wait names the right answer to one question, whatever its key says. In this
way you can see how a wrong key shows in the statistics.

The students play the challenges in labs with the solution that the lab declares. Students who do
not know the solution play at most half of it. The site marks each challenge at once by a replay.
In a busy lab this takes up to half a minute if the goal is not met, so start with few students.

The class is called "Demonstration: ..." and its students demo-CLASS-NUMBER. The same seed makes
students of the same ability who give the same answers to the same questions. The site draws the
questions of a pool at random for each attempt. A second call continues where the first stopped.
"""


def between(low: int, high: int) -> Callable[[str], int]:
    def whole(text: str) -> int:
        if not text.isascii() or not text.isdecimal() or not low <= int(text) <= high:
            raise ArgumentTypeError(
                f"expected a whole number from {low} to {high}, got {text[:20]!r}"
            )
        return int(text)

    return whole


class Command(BaseCommand):
    help = HELP

    def create_parser(self, prog_name: str, subcommand: str, **kwargs: Any) -> CommandParser:
        return super().create_parser(
            prog_name, subcommand, formatter_class=RawDescriptionHelpFormatter, **kwargs
        )

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument(
            "--quiz",
            required=True,
            metavar="NAME",
            help="the name of a quiz block, such as check-8-5",
        )
        parser.add_argument(
            "--students",
            type=between(1, STUDENTS_MAX),
            default=30,
            metavar="N",
            help="number of students (default 30)",
        )
        parser.add_argument(
            "--attempts",
            type=between(1, 20),
            default=1,
            metavar="N",
            help="attempts of each student (default 1)",
        )
        parser.add_argument(
            "--class",
            dest="school_class",
            metavar="NAME",
            help="name of the class (default: the title of the quiz)",
        )
        parser.add_argument("--seed", default="7", help="a different seed makes different students")
        parser.add_argument(
            "--truth",
            action="append",
            default=[],
            metavar="UID=CHOICE",
            help="the right answer to a question, whatever its key says",
        )
        parser.add_argument(
            "--instructor",
            default="",
            metavar="NAME",
            help="the instructor of the class (default: the first instructor of the site)",
        )
        parser.add_argument(
            "--password",
            help="the password of the simulated accounts; without one, nobody can log in to them",
        )
        parser.add_argument(
            "--yes", action="store_true", help="allow this also on a site that has other classes"
        )

    def handle(self, *args: Any, **options: Any) -> None:
        try:
            self.simulate(options)
        except (Refused, Unreadable) as refused:
            raise CommandError(str(refused)) from refused

    def simulate(self, options: dict[str, Any]) -> None:
        quiz, password = quiz_of(options["quiz"]), checked(options["password"])
        truths = truths_of(options["truth"])
        if demonstration.real_classes() and not options["yes"]:
            raise Refused(
                "This site has other classes. Add --yes to create a class of simulated "
                "students beside them."
            )
        owner = demonstration.instructor(options["instructor"], password)
        school_class = demonstration.class_of(options["school_class"] or str(quiz), owner)
        schedule = demonstration.schedule(school_class, quiz)
        taken = 0
        for number in range(1, options["students"] + 1):
            user = demonstration.student(school_class, number, password)
            sitting = Sitting(
                student=Student(seed=options["seed"], number=number),
                user=user,
                quiz=quiz,
                school_class=school_class,
                truths=truths,
            )
            while lifecycle.counted(user, quiz, school_class) < options["attempts"]:
                sitting.take()
                taken += 1
        self.report(schedule, options["students"], taken)

    def report(self, schedule: Any, students: int, taken: int) -> None:
        over = Attempt.objects.filter(
            quiz=schedule.quiz, school_class=schedule.school_class, state__in=OVER
        )
        scores = [
            marks.score(rows).fraction * 100
            for rows in marks.graded(over.filter(state=State.GRADED)).values()
        ]
        waiting = over.exclude(state=State.GRADED).count()
        mean = f", {sum(scores) / len(scores):.0f} % right on average" if scores else ""
        waits = f", {counted(waiting, 'waits', 'wait')} for marks" if waiting else ""
        sat, made = counted(students, "student"), counted(taken, "new attempt")
        self.stdout.write(
            f"{schedule.school_class}: {sat}, {made} at {schedule.quiz.name}{mean}{waits}."
        )
        self.stdout.write(reverse("insight:quiz", args=[schedule.school_class_id, schedule.pk]))


def quiz_of(name: str) -> Quiz:
    found = Quiz.objects.filter(name=name, is_asked=True).first()
    if found is None:
        known = ", ".join(Quiz.objects.filter(is_asked=True).values_list("name", flat=True)[:12])
        raise CommandError(
            "Expected the name of a quiz "
            f"({known or 'there is none: `content import` brings the course'}), got "
            f"{name[:40]!r}."
        )
    return found


def checked(password: str | None) -> str | None:
    if password is not None:
        try:
            validate_password(password)
        except ValidationError as error:
            raise CommandError(" ".join(error.messages)) from error
    return password


def truths_of(written: list[str]) -> dict[str, str]:
    """Each looked at beside its question as it is now."""
    found = dict(one.partition("=")[::2] for one in written)
    for uid, truth in found.items():
        row = Question.objects.filter(uid=uid).select_related("current__question").first()
        if row is None or row.current is None:
            raise Refused(
                f"Expected --truth UID=CHOICE with a question of the bank; got {uid[:40]!r}."
            )
        question = question_store.load_question(row.current)
        question_store.get_question_type(question).with_truth(question, truth)
    return found
