"""How far a student is on their route, and where Next and Continue lead.

Progress belongs to pages, quizzes and tasks and never to a route, so changing routes loses nothing.
A quiz is done once it is submitted, whatever the mark, because review brings wrong answers back.

Next on a step leads to the following step, done or not, so that the same button always goes to the
same place. Continue has no step to start from, so `Path.next` looks at what has been done.
Both pass over a private quiz, and over graded work that is not open.

The plan of a student's class is their route, unless they chose another while they had that plan.

A student's position is the page that they read last after two finished pages in a row, since their
last change of route.
"""

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from functools import cached_property
from itertools import pairwise
from typing import Any

from django.db.models import QuerySet
from django.http import HttpRequest
from django.urls import reverse

from academy.classes.models import Membership
from academy.gradebook.standings import ClassStandings, Summary
from academy.learning import choices
from academy.learning.completion import ALWAYS, NEVER
from academy.learning.models import RouteChoice
from academy.learning.plan_route import (
    PlanRoute,
    is_finished,
    mask_held_back,
    takes_attempts,
)
from academy.learning.results import Results
from academy.planning.skipping import list_skipped
from academy.planning.terms import Entry, Term, has_weekly_work, list_enrolments, list_terms
from academy.quizzes.models.schedules import QuizSchedule
from academy.quizzes.pages import available_quizzes
from academy.quizzes.schedules import policy
from labs.places import Place
from labs.queries import compile_once, take_first
from labs.users import AnyUser
from lessons.access import readers
from lessons.concepts import own_concepts
from lessons.content.concepts import Concept
from lessons.content.front_matter import NUMBER
from lessons.content.route_lines import Line
from lessons.course.addresses import follow_anchor
from lessons.course.outlines import Shape
from lessons.item_bank.quiz_places import name_anchor
from lessons.models import Lesson
from lessons.progress import tracking
from lessons.routes.files import DEFAULT, Edition, Route, list_routes
from lessons.routes.steps import (
    EVERYTHING,
    Outline,
    Step,
    find_step,
    list_edition_pages,
    list_steps,
    make_page_step,
    name_page,
    outline_lessons,
    outline_open_pages,
)

# Reading a page moves the student's position there only after so many finished pages in a row,
# which a look at a later lesson does not reach.
PAGES_IN_A_ROW = 2
BOOKMARK = re.compile(rf"(?P<number>{NUMBER.pattern})/(?P<section>[a-z0-9-]{{1,80}})")


@dataclass(frozen=True, slots=True, kw_only=True)
class Turn:
    """Where the links of a step lead. Without `next`, the route ends here."""

    previous: Step | None = None
    next: Step | None = None
    is_detour: bool = False  # the step is not on the route
    is_resuming: bool = False  # `next` is where the student is, so its button says Continue
    deeper: Step | None = None

    @property
    def url(self) -> str:
        return self.next.url if self.next else reverse("learning:end")


def find_path(request: HttpRequest) -> Path:
    """The asker's, shared by everything that draws this request."""
    if "learning_path" not in request.__dict__:
        cookie = request.COOKIES.get(choices.COOKIE, "")
        bookmark = request.COOKIES.get(tracking.SECTION_COOKIE, "")
        request.__dict__["learning_path"] = Path(request.user, cookie, bookmark)
    return request.__dict__["learning_path"]


@compile_once
def _list_choices(user: int) -> QuerySet[RouteChoice]:
    return RouteChoice.objects.filter(user=user)


class Path:
    """Of one student or visitor, for one request. Everything is read when first needed."""

    def __init__(self, user: AnyUser, cookie: str = "", bookmark: str = "") -> None:
        self.user = user
        self.user_id: Any = user.pk  # a request's user is a lazy object, which is slow to ask
        self.cookie = cookie
        self.bookmark = bookmark  # a visitor's, such as "8.5/majority"
        self.results = Results(user)
        self.completion = self.results.completion
        self.practice: dict[str, bool] = {}  # by quiz, whether it is open
        self.done_at: dict[Line, datetime | None] = {}
        self.standings: dict[int, ClassStandings] = {}  # by class

    @cached_property
    def choice(self) -> RouteChoice | None:
        known = self.user.is_authenticated
        return take_first(_list_choices(self.user_id)) if known else None

    @cached_property
    def now(self) -> datetime:
        return policy.now()

    @cached_property
    def enrolments(self) -> list[Membership]:
        return list_enrolments(self.user)

    @cached_property
    def terms(self) -> list[Term]:
        terms = list_terms(self.user, outline_lessons(self.published), self.enrolments)
        return [mask_held_back(term, self.shapes) for term in terms]

    @cached_property
    def offered_plan(self) -> PlanRoute | None:
        planned = filter(has_weekly_work, self.terms)
        running = [one for one in planned if not is_finished(one.school_class, one, self.now)]
        return PlanRoute(terms=running) if running else None

    @cached_property
    def plan(self) -> PlanRoute | None:
        """The offered plan, if the student follows it."""
        plan = self.offered_plan
        if plan and self.choice and set(plan.classes) <= set(self.choice.declined_plans):
            return None
        return plan

    @cached_property
    def skipped(self) -> set[str]:
        """The names of the pages that an instructor has taken out of that plan."""
        return list_skipped([term.plan for term in self.plan.terms]) if self.plan else set()

    @cached_property
    def route(self) -> Route:
        if self.plan:
            return self.plan.route
        routes = list_routes()
        return routes.get(self.choice.route if self.choice else self.cookie, routes[DEFAULT])

    @cached_property
    def published(self) -> list[Lesson]:
        return tracking.list_published()

    @cached_property
    def lessons(self) -> list[Lesson]:
        return readers.keep_readable(self.user, self.published)

    @cached_property
    def course(self) -> tuple[Outline, ...]:
        return outline_open_pages(self.user, self.lessons)

    @cached_property
    def shapes(self) -> dict[str, Shape]:
        return {lesson.number: lesson.shape for lesson in self.course}

    @cached_property
    def concepts(self) -> list[Concept]:
        return own_concepts.list_concepts()

    @cached_property
    def steps(self) -> tuple[Step, ...]:
        return self.list_steps_of(self.route)

    def list_steps_of(self, route: Route) -> tuple[Step, ...]:
        """Without the steps that are optional for this student."""
        plan = self.offered_plan
        if plan is None or route != plan.route:
            optional = self.list_new_steps(route)
            steps = (step for step in list_steps(route, self.course) if step not in optional)
            return (*steps, *self.list_lost_steps(route))
        return tuple(step for _, step in plan.required.values())

    def list_new_steps(self, route: Route) -> list[Step]:
        """A student who has read the pages of a route's former edition stays finished. These are
        the steps that it has gained since, and each joins their steps once it is done.
        """
        editions = route.former_editions if self.user.is_authenticated else ()
        gained = {line for edition in editions for line in self.find_additions(route, edition)}
        steps = list_steps(route, self.course) if gained else ()
        return [step for step in steps if step.line in gained and not self.is_done(step)]

    def list_lost_steps(self, route: Route) -> list[Step]:
        """The tasks that this student did in a former edition, and that the route has lost."""
        editions = route.former_editions if self.user.is_authenticated else ()
        read = (one for one in editions if one.lost_tasks and self.find_additions(route, one))
        lines = dict.fromkeys(line for edition in read for line in edition.lost_tasks)
        steps = (find_step(line, self.course) for line in lines)
        return [step for step in steps if step and self.is_done(step)]

    def find_additions(self, route: Route, edition: Edition) -> set[Line]:
        """What the route has gained since this edition, or nothing if the student has not read it.
        Whoever did one of its later tasks on the way follows the present route, and keeps them all.
        """
        former = replace(route, lines=edition.pages or route.lines)
        pages = list_edition_pages(former, self.course)
        if not pages or not all(map(self.is_done, pages)):
            return set()
        steps = list_steps(route, self.course)
        known = {(step.lesson, step.page) for step in list_steps(former, self.course)}
        gained = [step for step in steps if step.page and (step.lesson, step.page) not in known]
        tasks = [step for step in steps if step.line in edition.later_tasks]
        finished_at = max(self.find_done_at(step) or ALWAYS for step in pages)
        if all((self.find_done_at(step) or NEVER) > finished_at for step in tasks):
            gained += tasks
        return {step.line for step in gained}

    # --- what has been done ---

    @cached_property
    def read(self) -> dict[tuple[str, str], datetime]:
        """When each section was read, by lesson number and id."""
        return self.completion.read[self.user_id]

    @property
    def has_begun(self) -> bool:
        """Playing the story on the home page is not yet a beginning."""
        done, user = self.completion, self.user_id
        if self.read or done.answered[user] or self.choice or done.challenges[user]:
            return True
        pages = (Place(place).page for place, _ in done.tried[user])
        return bool(done.briefs[user]) or any(map(NUMBER.match, pages))

    def has_read_about(self, concept: Concept) -> bool:
        shape = self.shapes.get(concept.lesson)
        return bool(shape and (concept.lesson, shape.within.get(concept.section)) in self.read)

    @cached_property
    def last_place(self) -> tuple[str, str] | None:
        """The number of the lesson and the id of the section in which the reader stopped."""
        if self.user.is_authenticated:
            place = tracking.find_last_place(self.user)
            return (place.lesson.number, place.section) if place else None
        found = BOOKMARK.fullmatch(self.bookmark)
        return (found["number"], found["section"]) if found else None

    def list_unread(self, step: Step) -> list[str]:
        missing = self.completion.find_goal(step, self.shapes).list_missing(self.user_id)
        return [id for _, id in missing]

    def is_done(self, step: Step) -> bool:
        if self.user_id is None:
            return False
        if graded := self.list_graded(step):
            return all(map(self.has_submitted, graded))
        return bool(self.find_done_at(step))

    def find_done_at(self, step: Step) -> datetime | None:
        if step.line not in self.done_at:
            goal = self.completion.find_goal(step, self.shapes)
            self.done_at[step.line] = goal.reached_at(self.user_id)
        return self.done_at[step.line]

    def map_questions(self, step: Step) -> dict[str, bool]:
        """By its anchor, whether each question in a page has been answered, rightly or not."""
        if step.kind != "page" or step.page is None or step.lesson not in self.shapes:
            return {}
        shape, done, user = self.shapes[step.lesson], self.completion, self.user_id
        return {
            name_anchor(name, slot): (name, slot) in done.checked[user]
            or name in done.answered[user]
            for name in shape.list_inline_quizzes(step.page)
            for slot in range(1, shape.quizzes[name].size + 1)
        }

    def list_graded(self, step: Step) -> list[Entry]:
        """The entries for which the plans that the student follows grade this step."""
        return self.plan.graded.get(step.line, []) if self.plan else []

    def find_standing(self, schedule: QuizSchedule) -> Summary:
        pk = schedule.school_class_id
        if pk not in self.standings:
            self.standings[pk] = ClassStandings(pk, [self.user_id], self.now)
        return self.standings[pk].summarise(schedule, self.user_id)

    def has_submitted(self, entry: Entry) -> bool:
        """Or has a mark for it, and in both cases no make-up to sit."""
        return entry.schedule is not None and self.find_standing(entry.schedule).is_done

    def is_excused(self, entry: Entry) -> bool:
        return self.find_standing(entry.schedule).is_excused if entry.schedule else entry.is_excused

    # --- what comes next ---

    def may_practise(self, name: str) -> bool:
        if name not in self.practice:
            found = available_quizzes.open_quizzes(self.user, name)
            self.practice[name] = bool(found)
        return self.practice[name]

    def is_open(self, step: Step) -> bool:
        """Graded work from which the student is excused counts as closed."""
        if graded := self.list_graded(step):
            return any(takes_attempts(one, self.now) and not self.is_excused(one) for one in graded)
        return step.kind != "quiz" or self.may_practise(step.name)

    def find_open(self, steps: Iterable[Step]) -> Step | None:
        return next(filter(self.is_open, steps), None)

    @cached_property
    def position(self) -> int:
        """The index of the step that was reached last while following the route, or else 0."""
        pages = [(n, step) for n, step in enumerate(self.steps) if step.kind == "page"]
        done = [self.is_done(step) for _, step in pages]
        found = [
            (at, n)
            for count, (n, step) in enumerate(pages)
            if step.page and all(done[max(0, count - PAGES_IN_A_ROW) : count])
            for id in step.page.sections
            if (at := self.read.get((step.lesson, id)))
            and (self.plan or self.choice is None or at >= self.choice.chosen_at)
        ]
        return self.skip_passed(*max(found)) if found else 0

    def skip_passed(self, since: datetime, position: int) -> int:
        """Moves on to the furthest step that the student has worked on since then, but not beyond
        an unread page. The quizzes and tasks on the way were skipped on purpose.
        """
        for n, step in enumerate(self.steps[position:], position):
            if (at := self.find_done_at(step)) and at > since:
                position = n
            elif step.kind == "page" and not at:
                return n if n > position + 1 and self.is_reading(step) else position
        return position

    def is_reading(self, step: Step) -> bool:
        if self.last_place is None or step.page is None:
            return False
        number, section = self.last_place
        return number == step.lesson and section in step.page.anchors

    @cached_property
    def next(self) -> Step | None:
        """The first step from the student's position that is not done, and after the last one the
        pages that were left out. A quiz or task that was skipped holds nobody up. Before a week
        that has not begun, a plan comes back to its unread pages.
        """
        if not self.user.is_authenticated:
            return self.follow_bookmark() or self.find_open(self.steps)
        behind, ahead = self.steps[: self.position], self.steps[self.position :]
        steps = [*ahead, *(step for step in behind if step.kind == "page")]
        if plan := self.plan:
            steps.sort(key=lambda one: not plan.has_begun(one, self.now))
        step = self.find_open(one for one in steps if not self.is_done(one))
        return self.resume_page(step) if step and step.kind == "page" else step

    @property
    def resumption(self) -> Turn:
        """Where Continue leads, on whichever page it stands."""
        return Turn(next=self.next, is_resuming=True)

    def follow_bookmark(self) -> Step | None:
        """The page on which a visitor stopped, or the step after it if the route leaves it out."""
        if self.last_place is None:
            return None
        number, section = follow_anchor(self.shapes, *self.last_place)
        shape = self.shapes.get(number)
        if shape is None or (page := shape.page_of(section)) is None:
            return None
        line = name_page(number, page)
        if step := next((step for step in self.steps if step.line == line), None):
            return replace(step, url=shape.address(number, section))
        turn = self.find_passing_turn(line)
        return turn.next if turn else None

    def resume_page(self, step: Step) -> Step:
        """The same step, leading to its first unread section."""
        unread = self.list_unread(step)
        if step.page is None or not step.page.sections or unread[0] == step.page.sections[0]:
            return step
        return replace(step, url=self.shapes[step.lesson].address(step.lesson, unread[0]))

    @property
    def has_unread_pages(self) -> bool:
        pages = (step for step in self.steps if step.kind == "page")
        return self.user.is_authenticated and not all(map(self.is_done, pages))

    def find_turn(self, line: Line) -> Turn:
        """The route's last task can be opened from Practice, long before the final is due."""
        at = next((n for n, step in enumerate(self.steps) if step.line == line), None)
        if at is not None:
            turn = self.turn_between(self.steps[:at], self.steps[at + 1 :])
            if turn.next or line.kind in ("page", "quiz") or not self.has_unread_pages:
                return turn
            return replace(turn, next=self.next, is_resuming=True)
        if self.plan and (earlier := self.plan.list_before(line)) is not None:
            before = [step for step in self.steps if step.line in earlier]
            return self.turn_between(before, [one for one in self.steps if one.line not in earlier])
        return self.find_way_back(line)

    def turn_between(self, before: Sequence[Step], after: Sequence[Step]) -> Turn:
        return Turn(previous=self.find_open(reversed(before)), next=self.find_open(after))

    def find_way_back(self, line: Line) -> Turn:
        """From a page or a quiz off the route, to where the route passes it. A task is often opened
        from Practice, so it leads to wherever the student is, if the site knows that.
        """
        is_located = self.user.is_authenticated or self.last_place is not None
        follows_course = line.kind in ("page", "quiz") or not is_located
        turn = self.find_passing_turn(line) if follows_course else None
        return replace(turn or self.resumption, is_detour=True)

    def find_passing_turn(self, line: Line) -> Turn | None:
        """Between the route's steps before and after this line, in the order of the course."""
        everything = list_steps(EVERYTHING, self.course)
        order = {step.line: n for n, step in enumerate(everything)}
        if self.plan:  # it may take the lessons in any order, so only this lesson tells where it is
            lesson = everything[order[line]].lesson if line in order else None
            order = {step.line: order[step.line] for step in everything if step.lesson == lesson}
        if line in order:
            for at, step in enumerate(self.steps):
                if order.get(step.line, -1) > order[line]:
                    return self.turn_between(self.steps[:at], self.steps[at:])
        return None

    def find_deeper(self, line: Line) -> Step | None:
        """The page after this one in its lesson, if the route leaves it out without a skip."""
        for lesson in self.course:
            for page, following in pairwise(lesson.shape.pages):
                if name_page(lesson.number, page) == line:
                    step = make_page_step(lesson, following)
                    is_taken = step in self.list_pages(lesson.number)
                    return None if is_taken or step.name in self.skipped else step
        return None

    def list_pages(self, number: str) -> list[Step]:
        """The route's pages in a lesson, with those that a class has added to it."""
        steps = (step for step in self.steps if number in (step.lesson, step.host))
        return [step for step in steps if step.kind == "page"]

    def enter_lesson(self, number: str) -> Turn:
        """From an overview to the route's first unread page of that lesson, or to its first page
        if the route has none there.
        """
        pages = self.list_pages(number)
        if not pages:
            lesson = next(one for one in self.course if one.number == number)
            return Turn(next=make_page_step(lesson, lesson.shape.pages[0]))
        unread = [step for step in pages if not self.is_done(step)]
        return self.turn_between(self.steps[: self.steps.index(pages[0])], unread or pages)

    def leave_lesson(self, number: str) -> Turn:
        """From a lesson's whole text to what follows its pages."""
        pages = [self.steps.index(step) for step in self.list_pages(number)]
        if not pages:
            return self.find_way_back(name_page(number, self.shapes[number].pages[-1]))
        return self.turn_between(self.steps[: pages[0]], self.steps[pages[-1] + 1 :])
