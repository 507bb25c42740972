"""The poll on a lecture's page. Each view answers with that part of the page."""

from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse, QueryDict
from django.shortcuts import redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET, require_POST

from academy.classes.access import STAFF
from academy.classes.gates import require_member, require_staff_member_of_open_class
from academy.classes.models import SchoolClass
from academy.lectures import polls
from academy.lectures.poll_forms import PollForm
from academy.planning.class_reader import ClassReader
from academy.question_bank import tryouts
from academy.quizzes.inline.questions import load_readable
from academy.quizzes.schedules.visibility import Use, Viewer
from labs.engine.errors import LabError
from lessons.models import QuestionVersion
from lessons.questions.positions import Places

NEXT_STAGES: dict[str, polls.Stage] = {"preview": "open", "open": "revealed"}
VOTE_LENGTH_MAX = 10_000


@login_required
@require_GET
@never_cache
def show_poll(request: HttpRequest, pk: int) -> HttpResponse:
    """Answers 204 if the page already shows this `state`, so that nothing typed is lost."""
    context = describe_poll(request, pk)
    if request.GET.get("state") == context["state"]:
        return HttpResponse(status=204)
    return render(request, "lectures/poll.html", context)


@login_required
@require_POST
def draw_question(request: HttpRequest, pk: int) -> HttpResponse:
    """The bank's page posts here too, and goes on to the lecture."""
    require_staff_member_of_open_class(request, pk)
    last, refusal = polls.load_poll(pk), ""
    try:
        form = PollForm(request.POST)
        question = form.choose_question(request.user, last.version_id if last else None)
        assert question.current is not None
        polls.begin_poll(pk, question.current)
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
def advance_poll(request: HttpRequest, pk: int) -> HttpResponse:
    require_staff_member_of_open_class(request, pk)
    poll = polls.load_poll(pk)
    if poll and poll.id == request.POST.get("poll"):
        if request.POST.get("stage") == "closed":
            polls.close_poll(pk)
        elif (stage := NEXT_STAGES.get(poll.stage)) and stage == request.POST.get("stage"):
            poll.stage = stage
            polls.store_poll(pk, poll)
    return render_poll(request, pk)


@login_required
@require_POST
def submit_vote(request: HttpRequest, pk: int) -> HttpResponse:
    context = describe_poll(request, pk)
    poll = context.get("poll")
    if not (poll and context["may_vote"] and poll.id == request.POST.get("poll")):
        return render_poll(request, pk, refusal="This question no longer takes answers.")
    tryout, posted = context["tryout"], request.POST.copy()
    posted.pop("csrfmiddlewaretoken", None)
    if len(posted.urlencode()) > VOTE_LENGTH_MAX:
        return render_poll(request, pk, refusal="This answer is too long.")
    tryouts.check_answer(tryout, posted)
    if tryout.error or tryout.answer is None:
        return render_poll(request, pk, view=tryout.view, error=tryout.error or "Give an answer.")
    words = describe_answer(tryout)
    vote = polls.Vote(posted=posted.urlencode(), words=words, is_right=tryout.is_right)
    assert request.user.pk is not None
    polls.cast_vote(poll, request.user.pk, vote)
    return render_poll(request, pk)


def describe_answer(tryout: tryouts.Tryout) -> str:
    """An order is too long to quote, so its steps go by their numbers in the key above."""
    if isinstance(tryout.kind, Places):
        numbers = (tryout.key["order"].index(step["html"]) + 1 for step in tryout.view["steps"])
        return " → ".join(map(str, numbers))
    return tryout.kind.answer_in_words(tryout.question, tryout.answer)


def render_poll(request: HttpRequest, pk: int, **context: Any) -> HttpResponse:
    return render(request, "lectures/poll.html", describe_poll(request, pk) | context)


def describe_poll(request: HttpRequest, pk: int) -> dict[str, Any]:
    """The template gets feedback and the key only once the answer is revealed."""
    school_class, may = require_member(request, pk)
    poll, is_staff = polls.load_poll(pk), may.role in STAFF
    votes = polls.load_votes(poll) if poll else {}
    state = polls.describe_state(poll, len(votes), is_staff)
    context: dict[str, Any] = {"class": school_class, "may": may, "state": state}
    if poll is None or not state or (version := find_open_version(poll, school_class)) is None:
        return context
    tryout, vote = tryouts.load_tryout(version, poll.dealt), votes.get(request.user.pk or 0)
    if vote or poll.stage == "revealed":
        tryouts.check_answer(tryout, QueryDict(vote.posted if vote else ""))
    if poll.stage == "revealed":
        context |= {"said": tryout.said, "key": tryout.key, "bars": polls.tally_votes(votes)}
        if is_staff:
            tryout.view = {**tryout.view, "blank": False, "is_key_only": True}
    return context | {
        "poll": poll,
        "tryout": tryout,
        "question": tryout.question,
        "version": version,
        "view": tryout.view,
        "vote": vote,
        "votes": len(votes),
        "may_vote": poll.stage == "open" and not is_staff,
        "is_revealed": poll.stage == "revealed",
    }


def find_open_version(poll: polls.Poll, school_class: SchoolClass) -> QuestionVersion | None:
    """None if the question has come under embargo since it was drawn, or its page has closed."""
    versions = QuestionVersion.objects.filter(pk=poll.version_id).select_related("question__lesson")
    version = versions.exclude(question__uid__in=Viewer().find_hidden(Use.PUBLIC)).first()
    if version and version.question.lesson and version.question.lesson.is_held:
        return version if load_readable(ClassReader(school_class), [version.question.uid]) else None
    return version
