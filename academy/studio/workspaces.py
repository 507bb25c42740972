"""A design as one user has it open, and who may open which."""

import uuid
from collections.abc import Callable
from dataclasses import dataclass
from functools import cached_property, wraps
from typing import Any

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.views.decorators.cache import never_cache

from academy.accounts.models import User
from academy.classes.access import access, is_somebody
from academy.quizzes.homework import help
from academy.quizzes.models import OVER, AttemptItem, State
from academy.quizzes.pages.lost_session import LoginNeeded
from academy.quizzes.schedules import visibility
from academy.site.refusals import Refused
from academy.studio import briefs
from academy.studio.chapters.gains import find_start_percent
from academy.studio.chapters.shops import find_start
from academy.studio.models import Design
from labs.catalog.studio.brief import Brief
from labs.catalog.studio.design import plain, read
from labs.catalog.studio.free_play import FREE_PLAY
from labs.places import Kind, Place
from labs.runs import copies
from labs.studio import library
from labs.users import AnyUser
from lessons.content.route_lines import Line
from lessons.item_bank.task_quizzes import name_quiz
from lessons.questions.briefs import has_brief

type View = Callable[..., HttpResponse]


@dataclass(frozen=True)
class Workspace:
    user: AnyUser
    design: Design
    url: str  # of the page; the addresses of its actions go on from it
    is_own: bool = False

    @cached_property
    def task(self) -> briefs.Task:
        """Free play stands in for a brief that is withdrawn or private."""
        if self.design.brief:
            return briefs.Task(read(self.design.brief, Brief))
        if item := self.design.item:
            return briefs.asked_by(item.question_version, item.dealt)
        return briefs.find(self.user, self.design.slug) or briefs.Task(FREE_PLAY)

    @property
    def is_dealt(self) -> bool:
        """Whether it answers a brief that was dealt to an attempt."""
        return self.design.item is not None and has_brief(self.design.item.dealt)

    @cached_property
    def why_limited(self) -> str:
        return "" if self.is_dealt else briefs.why_limited(self.user, self.design.slug)

    @property
    def why_private(self) -> str:
        if self.is_dealt:
            return briefs.STAYS_IN_ATTEMPT
        return self.why_limited and f"{self.why_limited} {briefs.NOT_PASSED_ON}"

    @property
    def quiz_name(self) -> str:
        """Of the quiz through which this work can be homework."""
        item = self.design.item
        return item.attempt.quiz.name if item else name_quiz(Line("brief", self.design.slug))

    @cached_property
    def is_marked(self) -> bool:
        """Whether a mark means anything to its user: in an attempt, or as open homework."""
        return bool(self.design.item or visibility.list_open_homework(self.user, self.quiz_name))

    def grant_help(self, *, is_confirmed: bool) -> bool:
        slug = self.design.slug
        return help.grant_help(self.user, self.quiz_name, slug, is_confirmed=is_confirmed)

    @property
    def start_percent(self) -> int:
        return find_start_percent(self.task.brief, self.design.item)

    @property
    def judged_brief(self) -> Brief:
        return self.task.brief.public() if self.why_limited else self.task.brief

    @property
    def drawing(self) -> dict[str, Any]:
        if item := self.design.item:
            return item.draft or self.start
        return self.design.drawing

    @cached_property
    def start(self) -> dict[str, Any]:
        brief = self.task.brief
        return plain(find_start(self.user, brief.slug) or library.starter(brief))

    @property
    def revision(self) -> int:
        return self.design.item.draft_rev if self.design.item else self.design.revision

    @property
    def save_url(self) -> str:
        """An answer's address names its attempt, so that a busy site saves it first."""
        if item := self.design.item:
            return reverse("studio:save_answer", args=[item.attempt_id, item.slot])
        return f"{self.url}save/"

    @property
    def can_change(self) -> bool:
        item = self.design.item
        return self.is_own and (item is None or item.attempt.state == State.IN_PROGRESS)

    def withdraw_runs(self, owner_id: int) -> None:
        """Withdraws the runs that viewers have started from the design's link."""
        copies.withdraw([Place.at(Kind.DESIGN, self.design.pk)], owner_id)

    def check_not_private(self) -> None:
        if self.why_private:
            raise Refused(self.why_private)

    def check_changeable(self) -> None:
        if not self.can_change:
            raise Refused("The attempt is over. Make a copy to keep working on this design.")


def own(user: User, id: uuid.UUID) -> Workspace:
    design = get_object_or_404(Design, pk=id)
    if design.user_id != user.pk:
        if design.item and not is_somebody(user):
            raise LoginNeeded(design.item.attempt_id)
        raise Http404("This design does not exist, or it is not yours.")
    if design.item and (why := visibility.why_closed(design.item.attempt, is_saving=True)):
        raise Http404(why)
    return Workspace(user, design, design.get_absolute_url(), is_own=True)


def own_answer(user: User, pk: uuid.UUID, slot: int) -> Workspace:
    return own(user, get_object_or_404(Design, item__attempt=pk, item__slot=slot).pk)


def shared(user: User, key: str) -> Workspace:
    design = get_object_or_404(Design, share_key=key)
    found = Workspace(user, design, reverse("studio:shared", args=[key]))
    if found.why_private or briefs.why_limited(design.user, design.slug):
        raise Http404(f"{briefs.PRIVATE} {briefs.NOT_PASSED_ON}")
    return found


def handed_in(user: AnyUser, attempt: uuid.UUID, slot: int) -> Workspace:
    """An answer, for the staff of the class in which it was given."""
    items = AttemptItem.objects.filter(dealt__has_key="studio_brief", attempt__state__in=OVER)
    item = get_object_or_404(items, attempt=attempt, slot=slot)
    school_class, student = item.attempt.school_class, item.attempt.user
    if school_class is None or not access(user, school_class).roster:
        raise Http404("There is no such answer in your classes.")
    stored = Design.objects.filter(item=item).first()
    design = stored or Design(item=item, slug=item.dealt["studio_brief"])
    design.name = f"Design of {school_class.name_of(student)}"
    return Workspace(user, design, reverse("studio:handed_in", args=[attempt, slot]))


def move_to_reopened(sender: Any, items: dict[int, int], **kwargs: Any) -> None:
    """A design and its estimate go along when an attempt is reopened."""
    for was, now in items.items():
        Design.objects.filter(item=was).update(item=now)


def in_workspace(view: View) -> View:
    """Gives the view the workspace that its address names. `opened`: one of those above."""

    @never_cache
    @wraps(view)
    def found(request: HttpRequest, opened: Callable[..., Workspace], **names: Any) -> HttpResponse:
        workspace = opened(request.user, **names)
        item = workspace.design.item if workspace.is_own and request.method != "POST" else None
        if item and visibility.is_sealed(item.attempt):
            raise Http404(visibility.SEALED)
        return view(request, workspace)

    return found
