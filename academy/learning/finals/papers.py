"""Draws the final of a route from the public questions about its pages."""

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property

from django.db.models import QuerySet

from academy.learning import reviews
from academy.learning.paths import Path
from academy.learning.plan_route import PlanRoute
from academy.learning.summaries import Summary, sum_up_route
from academy.planning.terms import has_weekly_work
from academy.quizzes.models import OVER, Attempt, AttemptItem, State
from academy.site.refusals import Refused
from labs.queries import compile_once
from labs.users import require_user
from lessons.access.snapshots import read_once
from lessons.item_bank import selection
from lessons.item_bank.ranking import Candidate, choose_opener, rank_candidates
from lessons.models import Question
from lessons.routes.files import list_routes

QUESTIONS_MAX = 22  # two for each built-in lesson
QUESTIONS_MIN = 4  # with fewer, even full marks could be a guess
QUESTION_S = 120  # a rule of thumb, which has not been measured with students
PLAN_PREFIX = "class/"
TOO_FEW = "This route has too few open questions for a self-test at the moment."


@read_once
@compile_once
def _list_attempts(user: int | None, key: str) -> QuerySet[Attempt]:
    return Attempt.objects.filter(user=user, final_of=key)


@dataclass(frozen=True, kw_only=True)
class Final:
    """One student's final of one route. Everything is read when first needed."""

    key: str  # as in `Attempt.final_of`: a route's slug, or "class/" and the classes of a plan
    summary: Summary
    plan: PlanRoute | None = None

    @cached_property
    def attempts(self) -> list[Attempt]:
        """Newest first."""
        return _list_attempts(self.summary.path.user.pk, self.key)

    @property
    def submitted(self) -> list[Attempt]:
        """Without the attempts that ask deciding questions."""
        return [attempt for attempt in self.finished if not attempt.is_decider]

    @property
    def finished(self) -> list[Attempt]:
        return [attempt for attempt in self.attempts if attempt.state in OVER]

    @property
    def running(self) -> Attempt | None:
        return self.find_attempt(State.IN_PROGRESS)

    @property
    def unmarked(self) -> Attempt | None:
        return self.find_attempt(State.SUBMITTED)

    def find_attempt(self, state: State) -> Attempt | None:
        return next((attempt for attempt in self.attempts if attempt.state == state), None)

    @cached_property
    def pages(self) -> dict[str, str]:
        """The number of each page's lesson, in the order of the route."""
        return {step.name: step.lesson for step in self.summary.steps if step.kind == "page"}

    @cached_property
    def lessons(self) -> list[str]:
        return list(dict.fromkeys(self.pages.values()))

    def find_lesson(self, question: Question) -> str:
        """The last lesson of the route that the question needs, or "" if there is none. An answer
        still counts for its lesson after its page has left the route.
        """
        needed = {self.sections.get(section, "").partition("/")[0] for section in question.pages}
        return next((number for number in reversed(self.lessons) if number in needed), "")

    @cached_property
    def sections(self) -> dict[str, str]:
        return selection.map_sections()

    @cached_property
    def uids(self) -> list[str]:
        """Of the questions that it may ask."""
        path, read = self.summary.path, set(selection.list_sections(self.pages))
        untaught = {concept.slug for concept in path.concepts}
        untaught -= {concept.slug for concept in self.summary.concepts}
        return [
            question.uid
            for question in reviews.list_reviewable(path.user)
            if question.is_covered_by(read) and untaught.isdisjoint(question.concepts)
        ]

    @cached_property
    def candidates(self) -> list[Candidate]:
        questions = Question.objects.filter(uid__in=self.uids).select_related("current__question")
        return [
            Candidate(version=version, part=self.find_lesson(question))
            for question in questions.order_by("pk")
            if (version := question.current)
        ]

    @property
    def size(self) -> int:
        """The number of its questions, which is 0 if the bank has too few."""
        available = len(self.uids)
        return min(available, QUESTIONS_MAX) if available >= QUESTIONS_MIN else 0

    @property
    def minutes(self) -> int:
        return 5 * round(self.size * QUESTION_S / 60 / 5)

    @property
    def has_unopened_pages(self) -> bool:
        terms = self.plan.terms if self.plan else ()
        return any(entry.lesson and not entry.url for term in terms for entry in term.entries)


def find_current_final(path: Path) -> Final:
    if path.plan:
        return make_plan_final(path, path.plan)
    return Final(key=path.route.slug, summary=sum_up_route(path, path.route))


def find_final(path: Path, key: str) -> Final | None:
    """Also finds that of a route which the student has left, or of a plan whose term is over."""
    if route := list_routes().get(key):
        return Final(key=key, summary=sum_up_route(path, route))
    classes = key.removeprefix(PLAN_PREFIX).split("-")
    terms = [term for term in path.terms if str(term.school_class.pk) in classes]
    final = make_plan_final(path, PlanRoute(terms=list(filter(has_weekly_work, terms))))
    return final if final.summary.steps and final.key == key else None


def make_plan_final(path: Path, plan: PlanRoute) -> Final:
    steps = [step for _, step in plan.required.values()]
    return Final(
        key=PLAN_PREFIX + "-".join(map(str, sorted(plan.classes))),
        summary=Summary(path=path, route=plan.route, steps=steps),
        plan=plan,
    )


def list_other_finals(final: Final) -> list[Final]:
    """The finals that the student has begun on other routes."""
    path = final.summary.path
    attempts = Attempt.objects.filter(user=path.user.pk).exclude(final_of__in=("", final.key))
    keys = attempts.order_by("final_of").values_list("final_of", flat=True).distinct()
    return [other for key in keys if (other := find_final(path, key))]


def begin_final(final: Final) -> Attempt:
    """Returns the attempt in progress, or else a new one. Raises Refused."""
    if final.running:
        return final.running
    if not final.size:
        raise Refused(TOO_FEW)
    user = require_user(final.summary.path.user)
    items = AttemptItem.objects.filter(attempt__user=user).exclude(attempt__final_of="")
    asked = Counter(items.values_list("question_version__question__uid", flat=True))
    paper = draw_paper(final.candidates, asked, selection.generate_seed())
    opener = paper[0] if paper[0].is_easy else None
    paper.sort(key=lambda candidate: (candidate is not opener, final.lessons.index(candidate.part)))
    return reviews.ask_questions(user, [candidate.uid for candidate in paper], final_of=final.key)


def draw_paper(
    candidates: Sequence[Candidate], asked: Mapping[str, int], seed: str
) -> list[Candidate]:
    """After an easy one, gives each lesson a question in turn. It avoids those that earlier finals
    `asked`.
    """
    paper = choose_opener(candidates, [], seed, asked)
    left = {candidate.uid: candidate for candidate in candidates if candidate not in paper}
    while left and len(paper) < QUESTIONS_MAX:
        counts = Counter(candidate.part for candidate in paper)
        fewest = min(counts[candidate.part] for candidate in left.values())
        due = (candidate for candidate in left.values() if counts[candidate.part] == fewest)
        paper.append(left.pop(rank_candidates(due, paper, seed, asked)[0].uid))
    return paper
