"""Says whether a step is done, for one student or for a whole class.

Each table is read once for all the students, and only when a step needs it, so a class costs as
many queries as one student. Every time is that of the first success, which repeating a step does
not move.

Whether a class's graded work is done is for `gradebook.standings` to say. Practice never does it.
"""

from collections.abc import Collection, Mapping, Sequence
from datetime import UTC, datetime
from functools import cached_property, reduce
from itertools import repeat
from math import inf
from typing import Any, NamedTuple

from django.contrib.postgres.aggregates import ArrayAgg
from django.db.models import Exists, FloatField, Func, OuterRef, Q, QuerySet, Subquery, Value

from academy.exercises.models import Achievement
from academy.oncall.models import HANDLED, OWN, SOLVED, Night, Shift
from academy.quizzes.models import OVER, Attempt, AttemptItem
from academy.studio.models import FirstPass
from labs.models import ChallengePassed, LabTried
from labs.queries import compile_once, match_any
from labs.runs import known_labs
from labs.studio.incidents.files import OWN_SHOP, load_library
from lessons.content.quiz_display import Display
from lessons.course.outlines import Shape
from lessons.models import SectionRead
from lessons.routes.steps import Step

ALWAYS = datetime.min.replace(tzinfo=UTC)  # when a goal without any part was reached
NEVER = datetime.max.replace(tzinfo=UTC)
# By user, in seconds since the epoch, because a class has too many times to make datetimes of them.
type Seconds = Mapping[int, float]
NOBODY: Seconds = {}
# Review brings a wrong answer back, but never a challenge, so practice needs one of these items.
IS_CHALLENGE = Q(question_version__question__type="challenge")
ITEMS = AttemptItem.objects.filter(attempt=OuterRef("pk")).order_by()
COUNTING_ITEMS = ITEMS.filter(~IS_CHALLENGE | Q(grades__points__gt=0))
FINISHED_QUIZZES = Attempt.objects.alias(counting=Subquery(COUNTING_ITEMS.values("pk")[:1])).filter(
    Q(school_class__isnull=False)
    | ~Exists(ITEMS.filter(IS_CHALLENGE))  # spares a class most of the look-ups of `counting`
    | Q(counting__isnull=False),
    state__in=OVER,
    is_review=False,
)


class Times:
    """When each student first did each thing."""

    def __init__(self, by_part: Mapping[Any, Seconds]) -> None:
        self.by_part = by_part
        self.by_user: dict[int, dict[Any, datetime]] = {}

    def __getitem__(self, user: int | None) -> dict[Any, datetime]:
        """By what was done. None, the key of an anonymous visitor, has done nothing."""
        if user is None:
            return {}
        if user not in self.by_user:
            self.by_user[user] = {
                part: to_datetime(seconds[user])
                for part, seconds in self.by_part.items()
                if user in seconds
            }
        return self.by_user[user]

    def get_seconds(self, part: Any) -> Seconds:
        return self.by_part.get(part, NOBODY)


class Goal(NamedTuple):
    """What a step asks for. It is worked out once, and then checked for each student."""

    times: Times
    parts: Sequence[Any]  # keys of `times`, all of which are needed

    def reached_at(self, user: int) -> datetime | None:
        last = max(map(self.times[user].get, self.parts, repeat(NEVER)), default=ALWAYS)
        return None if last is NEVER else last

    def map_reached(self, users: Collection[int]) -> Seconds:
        """Like `reached_at`, for those of a whole class who have reached it."""
        if not self.parts:
            return dict.fromkeys(users, -inf)
        first, *others = map(self.times.get_seconds, self.parts)
        if not others:
            return first
        done = list(set(first).intersection(*others))
        columns = (map(seconds.__getitem__, done) for seconds in (first, *others))
        return dict(zip(done, map(max, *columns), strict=True))

    def list_missing(self, user: int) -> list[Any]:
        return [part for part in self.parts if user not in self.times.get_seconds(part)]


def define_first_times(rows: QuerySet[Any], time: str, *names: str) -> cached_property[Times]:
    """A property of `Completion`: the earliest `time` of these rows, by the fields in `names`."""

    @compile_once
    def list_times(users: list[int]) -> QuerySet[Any]:
        own = rows.filter(match_any("user", users, "bigint"), **{f"{time}__isnull": False})
        groups = own.order_by().values_list(*names)
        return groups.annotate(users=ArrayAgg("user"), times=ArrayAgg(in_seconds(time)))

    def find_first(completion: Completion) -> Times:
        found = {}
        for *key, users, times in list_times(completion.users) if completion.users else ():
            first = dict(zip(users, times, strict=True))
            if len(first) < len(users):
                first = dict(sorted(zip(users, times, strict=True), reverse=True))
            found[tuple(key) if len(key) > 1 else key[0]] = first
        return Times(found)

    return cached_property(find_first)


def keep_earlier(one: Seconds, other: Seconds) -> Seconds:
    return {**one, **{user: at for user, at in other.items() if at < one.get(user, inf)}}


class Completion:
    def __init__(self, users: Collection[int]) -> None:
        self.users = list(users)
        self.sections: Times | None = None

    read = define_first_times(SectionRead.objects.all(), "read_at", "lesson__number", "section")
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
    incidents = define_first_times(Shift.objects.filter(OWN, SOLVED), "asked_at", "slug")
    nights = define_first_times(Night.objects.filter(HANDLED), "closed_at", "shift__slug")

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
            times = dict(self.read.by_part)
            for name, answered in self.answered.by_part.items():
                if place := places.get(name):
                    times[place] = keep_earlier(times.get(place, NOBODY), answered)
            self.sections = Times(times)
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
        a route before it had that step stay finished. Likewise, the incident whose place the night
        at one's own shop has taken counts for it, which also helps where that night is withheld.
        """
        if slug == OWN_SHOP:
            done = keep_earlier(self.nights.get_seconds(slug), self.incidents.get_seconds("bank"))
            return Goal(Times({slug: done}), [slug])
        incident = load_library().get(slug)
        if incident is None or not incident.introductory:
            return Goal(self.incidents, [slug])
        solved = reduce(keep_earlier, self.incidents.by_part.values(), NOBODY)
        return Goal(Times({slug: solved}), [slug])

    def find_inline_goal(self, name: str, shape: Shape) -> Goal:
        """Such a quiz is also done once each of its questions was checked in the page."""
        size = shape.quizzes[name].size if name in shape.quizzes else 1  # its page is held back
        in_page = Goal(self.checked, [(name, slot) for slot in range(1, size + 1)])
        done = keep_earlier(self.answered.get_seconds(name), in_page.map_reached(self.users))
        return Goal(Times({name: done}), [name])


def in_seconds(time: str) -> Func:
    return Func(Value("epoch"), time, function="date_part", output_field=FloatField())


def to_datetime(seconds: float) -> datetime:
    return ALWAYS if seconds == -inf else datetime.fromtimestamp(seconds, UTC)
