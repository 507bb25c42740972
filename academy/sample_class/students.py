"""Takes one simulated student through the past weeks of a sample's term."""

import secrets
from bisect import bisect
from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from decimal import Decimal
from functools import cached_property
from random import Random
from typing import Any

from academy.accounts.models import User
from academy.classes.admission import enrolling, new_enrolment
from academy.classes.models import JoinMethod
from academy.insight.simulation.students import Clock, Sitting, Student
from academy.planning.terms import Term, TermWeek
from academy.quizzes.attempts import lifecycle
from academy.quizzes.homework import jobs as homework
from academy.quizzes.marking import interventions
from academy.quizzes.models import Attempt, QuizSchedule
from academy.sample_class import midterm
from academy.sample_class.plan import WEEKS_PAST
from lessons.item_bank import question_store
from lessons.models import Lesson, SectionRead
from lessons.questions import rubrics
from lessons.questions.model import Question

SEED = "sample"  # with it, the answers cast doubt on the wrong key and on no other
WEEKS_DONE = {10: 3, 16: 5}  # by the numbers of the students who are behind
UNMARKED = 12  # the student whose essay is left to the instructor
ESSAY_ABILITIES = (-1, -0.4, 0.5)  # at which a student writes the next better essay


class SampleStudent(Student):
    @property
    def essay(self) -> dict[str, Any]:
        return dict(midterm.read_paper()["essays"][bisect(ESSAY_ABILITIES, self.ability)])

    def thoughts(
        self, question: Question, dealt: Mapping[str, Any], rng: Random, number: int = 1
    ) -> list[Any]:
        if question.uid == midterm.ESSAY:
            return [self.essay["text"]]
        is_homework = question.uid not in midterm.read_paper()["questions"]
        # An open book helps as much as two earlier attempts do.
        return super().thoughts(question, dealt, rng, number + 2 * is_homework)


class PastSitting(Sitting):
    """Homework is practised, and then copied to the class."""

    @cached_property
    def schedule(self) -> QuizSchedule:
        return self.school_class.quiz_schedules.get(quiz=self.quiz)

    def begin_attempt(self) -> Attempt:
        school_class = None if self.schedule.is_homework else self.school_class
        return lifecycle.begin(self.user, self.quiz, school_class)

    def take(self) -> Attempt:
        attempt = super().take()
        if self.schedule.is_homework and attempt.submitted_at:
            with Clock(attempt.submitted_at).instead():
                homework.collect(self.schedule, self.user.pk)
        return attempt

    def begins(self) -> datetime:
        schedule = self.schedule
        rng = self.student.rng("begins", self.quiz.title)
        if schedule.opens_at:
            return schedule.opens_at + timedelta(minutes=rng.uniform(0, 4))
        return (schedule.due_at or super().begins()) - timedelta(hours=rng.uniform(2, 60))

    def believed(self, question: Question) -> Question:
        """The id seeds the answers, so without its prefix every sample has the same midterm."""
        name = question.uid.removeprefix(self.school_class.sample_prefix)
        return super().believed(replace(question, uid=name))


def simulate_student(term: Term, number: int) -> None:
    student, user = SampleStudent(seed=SEED, number=number), enrol_student(term, number)
    done = term.weeks[: WEEKS_DONE.get(number, WEEKS_PAST)]
    read_pages(student, user, done)
    for week in term.weeks[:WEEKS_PAST]:
        for quiz in (entry.schedule.quiz for entry in week.entries if entry.schedule):
            if not (quiz.is_exam or week in done):
                continue
            attempt = PastSitting(
                student=student,
                user=user,
                quiz=quiz,
                school_class=term.school_class,
                truths={midterm.DOUBTFUL: midterm.TRUTH},
            ).take()
            if quiz.is_exam and number != UNMARKED:
                mark_essay(attempt, student.essay, term.school_class.created_by)


def enrol_student(term: Term, number: int) -> User:
    sample, at = term.school_class, term.weeks[0].starts_at
    username = f"{sample.sample_prefix}{number:02}"
    if User.objects.filter(username__iexact=username).exists():
        username += f"_{secrets.token_hex(4)}"
    user = User.objects.create_user(
        username, first_name="Simulated", last_name=f"student {number:02}", is_simulated=True
    )
    with enrolling(sample, [user]):
        new_enrolment(sample, user, JoinMethod.ROSTER, "", at, progress_notice_at=at)
    user.memberships.update(joined_at=at)
    return user


def read_pages(student: Student, user: User, weeks: Sequence[TermWeek]) -> None:
    lessons = dict(Lesson.objects.values_list("number", "pk"))
    for week in weeks:
        rows = SectionRead.objects.bulk_create(
            SectionRead(user=user, lesson_id=lessons[step.lesson], section=section)
            for entry in week.entries
            for step in entry.steps
            if entry.kind == "page" and step.page
            for section in step.page.sections or ("",)
        )
        at = week.starts_at + timedelta(days=student.rng("reads", week.number).uniform(0.5, 6.5))
        SectionRead.objects.filter(pk__in=[row.pk for row in rows]).update(read_at=at)


def mark_essay(attempt: Attempt, essay: Mapping[str, Any], instructor: User | None) -> None:
    assert instructor
    item = attempt.items.get(question_version__question__type="essay")
    scores = {criterion: Decimal(points) for criterion, points in essay["scores"].items()}
    question = question_store.load_question(item.question_version)
    mark = rubrics.mark_of(question, scores, essay["comment"])
    interventions.mark_by_rubric(item, mark, actor=instructor, replaces=None)
