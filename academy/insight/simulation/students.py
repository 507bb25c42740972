"""Simulated students: how able they are, and how one of them takes a quiz.

Ability and difficulty are on one scale, as in item response theory: who is as able as a question is
difficult knows it every other time (Rasch; here with a slope). All rng are thrown from a seed, the
student's number and the question, so the same seed makes the same class; what a quiz deals to an
attempt is drawn by the site itself and differs.
"""

import math
import uuid
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from random import Random
from typing import Any

from django.db import transaction

from academy.accounts.models import User
from academy.classes.models import SchoolClass
from academy.quizzes.attempts import challenges, lifecycle
from academy.quizzes.attempts.lifecycle import Sent
from academy.quizzes.attempts.refusals import AttemptOver
from academy.quizzes.marking import marks
from academy.quizzes.models import Attempt, AttemptItem
from academy.quizzes.schedules import policy
from labs import runs
from labs.models import Run
from labs.runs import known_labs
from lessons.item_bank import question_store
from lessons.models import Quiz
from lessons.questions.model import Question, SimulatedStudent

SLOPE = 1.8  # how sharply a question tells the able from the others
EASE = 0.5  # how much easier questions are than the mean student is able
SPREAD = 0.8  # of difficulties; abilities have 1
LEARNED = 0.5  # more ability in each further attempt
# chance of no answer, and how much more of it where there is no chance to know
BLANK, BLANK_UNABLE = 0.02, 0.12
SECOND_THOUGHTS = 0.15
SECONDS, SECONDS_SPREAD, SPEED_SPREAD = 40, 0.5, 0.25  # median of a question; spreads of logarithms
HOURS = 48  # ago, at most, an attempt began
LATE_US = 400_000  # at most, in a lab: by so much a student acts later than its solution says

type Scripted = tuple[int, str, Mapping[str, Any]]  # at_us, action, args


@dataclass(frozen=True, slots=True, kw_only=True)
class Student:
    """`number` 1, 2, 3 ... within the class."""

    seed: str
    number: int

    def rng(self, *words: object) -> Random:
        return Random("/".join(map(str, (self.seed, self.number, *words))))  # noqa: S311 - a simulation

    @property
    def ability(self) -> float:
        return self.rng("ability").gauss(0, 1)

    @property
    def slowness(self) -> float:
        return math.exp(self.rng("speed").gauss(0, SPEED_SPREAD))

    def chance(self, uid: str, number: int = 1) -> float:
        """To know a question in the attempt of this number."""
        return 1 / (
            1
            + math.exp(
                -SLOPE * (self.ability + LEARNED * (number - 1) - difficulty(self.seed, uid))
            )
        )

    def thoughts(
        self, question: Question, dealt: Mapping[str, Any], rng: Random, number: int = 1
    ) -> list[Any]:
        """What the student answers, and answers again; the last counts. Nothing: a blank. To know
        is to answer by the question's key.
        """
        chance = self.chance(question.uid, number)
        if rng.random() < BLANK + BLANK_UNABLE * (1 - chance):
            return []
        knows = rng.random() < chance
        minds = [not knows, knows] if rng.random() < SECOND_THOUGHTS else [knows]
        kind = question_store.get_question_type(question)
        return [
            kind.simulated_answer(
                question,
                dealt,
                SimulatedStudent(
                    knows=mind,
                    dice=rng,
                    likes=lambda choice: attraction(self.seed, question.uid, choice),
                ),
            )
            for mind in minds
        ]


@dataclass(slots=True)
class Clock:
    """Stands in for the database's clock while a simulated attempt is made, so that its log tells
    of minutes and not of milliseconds.
    """

    at: datetime

    def __call__(self) -> datetime:
        return self.at

    def wait(self, seconds: float) -> None:
        self.at += timedelta(seconds=seconds)

    @contextmanager
    def instead(self) -> Iterator[None]:
        """In this process, and nowhere else."""
        real, policy.now = policy.now, self
        try:
            yield
        finally:
            policy.now = real


@dataclass(slots=True, kw_only=True)
class Sitting:
    """One student's attempt. `truths`: uid -> the choice that is right, whatever the key says."""

    student: Student
    user: User
    quiz: Quiz
    school_class: SchoolClass
    truths: Mapping[str, str] = field(default_factory=dict)

    def take(self) -> Attempt:
        """Begin, answer, hand in, and be marked. Raises attempts.Refused, Unreadable."""
        with transaction.atomic():  # nobody else's sweeper sees an attempt that began yesterday
            made = self.answered()
        marks.grade(made.pk)
        made.refresh_from_db()
        return made

    def begin_attempt(self) -> Attempt:
        return lifecycle.begin(self.user, self.quiz, self.school_class)

    def answered(self) -> Attempt:
        clock = Clock(self.begins())
        with clock.instead():
            attempt = self.begin_attempt()
            try:
                for item in attempt.items.select_related("question_version__question").order_by(
                    "slot"
                ):
                    self.answer(attempt, item, clock)
                clock.wait(self.student.rng("end", attempt.number).uniform(5, 60))
                lifecycle.submit(attempt.pk, self.user, attempt.submit_key, {})
            except AttemptOver:  # its time was up
                pass
        return attempt

    def begins(self) -> datetime:
        """Some hours ago, and while the quiz was open."""
        now = policy.now()
        done = (
            Attempt.objects.filter(user=self.user, quiz=self.quiz, school_class=self.school_class)
            .order_by("-number")
            .first()
        )
        rng = self.student.rng("begins", self.quiz.name, done.number if done else 0)
        schedule = self.school_class.quiz_schedules.get(quiz=self.quiz)
        earliest = now - timedelta(hours=HOURS)
        bounds = [schedule.opens_at, done.submitted_at if done else None]
        earliest = max([earliest, *(bound for bound in bounds if bound)])
        latest = min(now - timedelta(hours=1), schedule.closes_at or now)
        return (
            earliest + (latest - earliest) * rng.random()
            if earliest < latest
            else max(earliest, latest)
        )

    def answer(self, attempt: Attempt, item: AttemptItem, clock: Clock) -> None:
        question = self.believed(question_store.load_question(item.question_version, item.dealt))
        rng = self.student.rng("answer", question.uid, attempt.number)
        clock.wait(self.seconds(question, rng) * (0.4 if rng.random() < SECOND_THOUGHTS else 1))
        rev = item.draft_rev
        for said in self.student.thoughts(question, item.dealt, rng, attempt.number):
            if challenges.is_challenge(item):
                if known_labs.is_real(item.dealt["lab"]):
                    return  # it would take a real cluster, so the question stays blank
                said = self.played(item, said, rng.randrange(LATE_US), clock.at)
            if said is not None:
                rev = lifecycle.save(
                    attempt.pk, self.user, item.slot, Sent(answer=said, base_rev=rev)
                ).draft_rev
                clock.wait(rng.uniform(2, 15))

    def played(
        self, item: AttemptItem, script: Sequence[Scripted], late_us: int, at: datetime
    ) -> dict[str, str]:
        """The answer: a run begun from the attempt, with these commands in its log as the player
        sends them, all so much later; no two students act at the same moments. The run says that it
        was begun at `at`.
        """
        run = challenges.begin(item, self.user)
        for at_us, action, args in script:
            last_us = max((command.at_us for command in runs.log_of(run)), default=0)
            moment_us = at_us + late_us
            done = runs.append(
                self.user,
                run.pk,
                client_id=uuid.uuid4(),
                revision=run.revision,
                at_us=moment_us,
                action=action,
                args=args,
                branch=moment_us < last_us,
            )
            run = Run.objects.get(pk=done.run)
        Run.objects.filter(place=run.place, owner=self.user, created_at__gt=at).update(
            created_at=at
        )
        return {"run": str(run.pk)}

    def believed(self, question: Question) -> Question:
        truth = self.truths.get(question.uid)
        if truth is None:
            return question
        return question_store.get_question_type(question).with_truth(question, truth)

    def seconds(self, question: Question, rng: Random) -> float:
        return (
            SECONDS
            * question_store.get_question_type(question).slowness
            * self.student.slowness
            * math.exp(rng.gauss(0, SECONDS_SPREAD))
        )


def difficulty(seed: str, uid: str) -> float:
    return Random(f"{seed}/difficulty/{uid}").gauss(-EASE, SPREAD)  # noqa: S311 - a simulation


def attraction(seed: str, uid: str, choice: str) -> float:
    """Some wrong answers are more tempting than others."""
    return 0.2 + Random(f"{seed}/attraction/{uid}/{choice}").random()  # noqa: S311 - a simulation
