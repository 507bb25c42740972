"""Says whether a step is done, for one student or for a whole class.

Each table is read once for all the students, and only when a step needs it, so a class costs as
many queries as one student. Every time is that of the first success, which repeating a step does
not move.

Whether a class's graded work is done is for `gradebook.standings` to say. Practice never does it.
"""

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from datetime import UTC, datetime
from functools import cached_property
from itertools import repeat
from typing import Any, NamedTuple

from django.contrib.postgres.aggregates import ArrayAgg
from django.db.models import FloatField, Func, Min, OuterRef, Q, QuerySet, Subquery, Value

from academy.exercises.models import Achievement
from academy.oncall.models import SOLVED, Shift
from academy.quizzes.models import OVER, Attempt, AttemptItem
from academy.studio.models import FirstPass
from labs.models import ChallengePassed, LabTried
from labs.queries import compile_once, match_any
from labs.runs import known_labs
from labs.studio.incidents.files import load_library
from lessons.content.quiz_display import Display
from lessons.course.outlines import Shape
from lessons.models import SectionRead
from lessons.routes.steps import Step

# By user, and then by what was done. A user who has done nothing has an empty dictionary.
Times = defaultdict[int, dict[Any, datetime]]
ALWAYS = datetime.min.replace(tzinfo=UTC)  # when a goal without any part was reached
NEVER = datetime.max.replace(tzinfo=UTC)
# Review brings a wrong answer back, but never a challenge, so practice needs one of these items.
COUNTING_ITEMS = AttemptItem.objects.filter(
    ~Q(question_version__question__type="challenge") | Q(grades__points__gt=0),
    attempt=OuterRef("pk"),
)
FINISHED_QUIZZES = Attempt.objects.alias(
    counting=Subquery(COUNTING_ITEMS.order_by().values("pk")[:1])
).filter(Q(school_class__isnull=False) | Q(counting__isnull=False), state__in=OVER, is_review=False)


class Goal(NamedTuple):
    """What a step asks for. It is worked out once, and then checked for each student."""

    times: Times
    parts: Sequence[Any]  # keys of a student's `times`, all of which are needed

    def reached_at(self, user: int) -> datetime | None:
        last = max(map(self.times[user].get, self.parts, repeat(NEVER)), default=ALWAYS)
        return None if last is NEVER else last

    def list_missing(self, user: int) -> list[Any]:
        return [part for part in self.parts if part not in self.times[user]]


def define_first_times(rows: QuerySet[Any], time: str, *names: str) -> cached_property[Times]:
    """A property of `Completion`: the earliest `time` of these rows, by the fields in `names`."""

    @compile_once
    def list_first(users: list[int]) -> QuerySet[Any]:
        own = rows.filter(match_any("user", users, "bigint")).order_by()
        return own.values_list("user", *names).annotate(first=in_seconds(Min(time)))

    def find_first(completion: "Completion") -> Times:
        found: Times = defaultdict(dict)
        for user, *key, at_s in list_first(completion.users) if completion.users else ():
            at = datetime.fromtimestamp(at_s, UTC)
            found[user][tuple(key) if len(key) > 1 else key[0]] = at
        return found

    return cached_property(find_first)


@compile_once
def list_sections_read(users: list[int]) -> QuerySet[Any]:
    rows = SectionRead.objects.filter(match_any("user", users, "bigint"))
    groups = rows.values_list("user", "lesson__number")
    return groups.annotate(ids=ArrayAgg("section"), at=ArrayAgg(in_seconds("read_at")))


class Completion:
    def __init__(self, users: Collection[int]) -> None:
        self.users = list(users)
        self.sections: Times | None = None

    @cached_property
    def read(self) -> Times:
        """By lesson number and section id."""
        found: Times = defaultdict(dict)
        for user, number, ids, at_s in list_sections_read(self.users) if self.users else ():
            times = map(datetime.fromtimestamp, at_s, repeat(UTC))
            found[user].update(zip(zip(repeat(number), ids), times, strict=True))
        return found

    # By the quiz's name, in practice or in any class.
    answered = define_first_times(FINISHED_QUIZZES, "submitted_at", "quiz__name")
    # By the name of an inline quiz and the position of its question.
    checked = define_first_times(
        Attempt.objects.exclude(page_slot=None), "submitted_at", "quiz__name", "page_slot"
    )
    tried = define_first_times(LabTried.objects.all(), "tried_at", "place", "lab")
    labs = define_first_times(LabTried.objects.all(), "tried_at", "lab")
    challenges = define_first_times(
        ChallengePassed.objects.filter(taken_on=True), "passed_at", "lab", "challenge"
    )
    # By exercise or planted bug.
    exercises = define_first_times(
        Achievement.objects.filter(kind=Achievement.Kind.HOLDS), "reached_at", "slug"
    )
    briefs = define_first_times(FirstPass.objects.all(), "passed_at", "slug")
    # For incidents that were solved outside a quiz.
    incidents = define_first_times(Shift.objects.filter(SOLVED, attempt=None), "asked_at", "slug")

    def find_sections(self, shapes: Mapping[str, Shape]) -> Times:
        """Like `read`. Whoever leaves a section for its quiz may never see its end, so the quiz
        finishes it too.
        """
        if self.sections is None:
            places = {
                name: (number, quiz.section)
                for number, shape in shapes.items()
                for name, quiz in shape.quizzes.items()
                if quiz.display != Display.NONE
            }
            self.sections = defaultdict(dict)
            for user in self.users:
                times = self.sections[user] = self.read[user].copy()
                for name, at in self.answered[user].items():
                    if name in places and at < times.get(places[name], NEVER):
                        times[places[name]] = at
        return self.sections

    def find_goal(self, step: Step, shapes: Mapping[str, Shape]) -> Goal:
        """`shapes` are those of the lessons, by number."""
        if step.kind == "page":
            ids = (step.page.sections or ("",)) if step.page else ()  # see `progress.opened`
            return Goal(self.find_sections(shapes), [(step.lesson, id) for id in ids])
        if step.display == Display.INLINE and step.lesson in shapes:
            return self.find_inline_goal(step.name, shapes[step.lesson])
        if step.kind == "quiz":
            return Goal(self.answered, [step.name])
        if step.kind == "lab":
            wanted = [(step.name, one.name) for one in known_labs.find(step.name).challenges]
            return Goal(self.challenges, wanted) if wanted else Goal(self.labs, [step.name])
        if step.kind == "incident":
            return self.find_incident_goal(step.name)
        return Goal(self.briefs if step.kind == "brief" else self.exercises, [step.name])

    def find_incident_goal(self, slug: str) -> Goal:
        """A student who has solved any incident needs no introductory one. So those who finished
        a route before it had that step stay finished.
        """
        incident = load_library().get(slug)
        if incident is None or not incident.introductory:
            return Goal(self.incidents, [slug])
        times: Times = defaultdict(dict)
        for user in self.users:
            times[user][slug] = min(self.incidents[user].values(), default=NEVER)
        return Goal(times, [slug])

    def find_inline_goal(self, name: str, shape: Shape) -> Goal:
        """Such a quiz is also done once each of its questions was checked in the page."""
        size = shape.quizzes[name].size if name in shape.quizzes else 1  # its page is held back
        in_page = Goal(self.checked, [(name, slot) for slot in range(1, size + 1)])
        times: Times = defaultdict(dict)
        for user in self.users:
            times[user][name] = min(
                in_page.reached_at(user) or NEVER, self.answered[user].get(name, NEVER)
            )
        return Goal(times, [name])


def in_seconds(time: str | Min) -> Func:
    """A class has 100,000 timestamps, and Django's parser for them is written in Python."""
    return Func(Value("epoch"), time, function="date_part", output_field=FloatField())
