"""The poll on a lecture's page. Each view answers with that part of the page."""

from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.exceptions import ValidationError
from django.http import HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET, require_POST

from academy.classes.gates import require_member, require_staff_member_of_open_class
from academy.lectures import poll_store, polls, totals
from academy.lectures.poll_forms import PollForm
from academy.lectures.poll_pages import describe_poll, may_vote, open_poll
from academy.question_bank import tryouts
from labs.engine.errors import LabError
from labs.users import LoggedInRequest
from lessons.questions.positions import Places

TOO_LATE = "Your answer came too late: that vote no longer takes answers."
VOTE_LENGTH_MAX = 10_000


@login_required
@require_GET
@never_cache
def show_poll(request: LoggedInRequest, pk: int) -> HttpResponse:
    """Answers 204 if the page already shows this `state`, so that nothing typed is lost."""
    context = describe_poll(request, pk)
    if request.GET.get("state") == context["state"]:
        return HttpResponse(status=204)
    return render(request, "lectures/poll.html", context)


@login_required
@require_POST
def draw_question(request: LoggedInRequest, pk: int) -> HttpResponse:
    """The bank's page posts here too, and goes on to the lecture."""
    require_staff_member_of_open_class(request, pk)
    last, refusal = poll_store.load_poll(pk), ""
    try:
        form = PollForm(request.POST)
        question = form.choose_question(request.user, last.version_id if last else None)
        assert question.current is not None
        poll_store.begin_poll(pk, question.current)
    except ValidationError as error:
        refusal = error.messages[0]
    except LabError as error:
        refusal = str(error)
    if "HX-Request" in request.headers:
        return render_poll(request, pk, refusal=refusal)
    if refusal:
        messages.error(request, refusal)
    return redirect("lectures:lecture", pk)


@login_required
@require_POST
def ask_unplanned(request: LoggedInRequest, pk: int) -> HttpResponse:
    require_staff_member_of_open_class(request, pk)
    poll_store.ask_unplanned(pk, resumes="resumes" in request.POST)
    return render_poll(request, pk)


@login_required
@require_POST
def advance_poll(request: LoggedInRequest, pk: int) -> HttpResponse:
    """A move `from` a stage that is over does nothing, so a double click goes no further."""
    require_staff_member_of_open_class(request, pk)
    poll, posted = poll_store.load_poll(pk), request.POST
    if poll and poll.id == posted.get("poll") and poll.stage == posted.get("from", poll.stage):
        poll_store.move_poll(pk, poll, posted.get("stage", ""))
    return render_poll(request, pk)


@login_required
@require_POST
def submit_vote(request: LoggedInRequest, pk: int) -> HttpResponse:
    """A vote names its stage, because one that was sent again may arrive in the next round."""
    school_class, may = require_member(request, pk)
    poll, posted = poll_store.load_poll(pk), request.POST
    is_current = poll and (poll.id, poll.stage) == (
        posted.get("poll"),
        posted.get("from", poll.stage),
    )
    opened = open_poll(poll, school_class) if poll and is_current and may_vote(poll, may) else None
    if poll is None or opened is None:
        return render_poll(request, pk, refusal=TOO_LATE)
    if len(posted.urlencode()) > VOTE_LENGTH_MAX:
        return render_poll(request, pk, refusal="This answer is too long.")
    tryout = opened[0]
    tryouts.check_answer(tryout, posted)
    if tryout.error or tryout.answer is None:
        return render_poll(request, pk, view=tryout.view, error=tryout.error or "Give an answer.")
    vote = polls.Vote(
        answer=tryout.answer,
        letters=totals.name_choices(tryout, posted),
        words=describe_answer(tryout),
        is_right=tryout.is_right,
    )
    assert request.user.pk is not None
    poll_store.cast_vote(pk, poll, request.user.pk, vote)
    return render_poll(request, pk)


def describe_answer(tryout: tryouts.Tryout) -> str:
    """An order is too long to quote, so its steps go by their numbers in the key above."""
    if isinstance(tryout.kind, Places):
        numbers = (tryout.key["order"].index(step["html"]) + 1 for step in tryout.view["steps"])
        return " → ".join(map(str, numbers))
    return tryout.kind.answer_in_words(tryout.question, tryout.answer)


def render_poll(request: LoggedInRequest, pk: int, **context: Any) -> HttpResponse:
    return render(request, "lectures/poll.html", describe_poll(request, pk) | context)
