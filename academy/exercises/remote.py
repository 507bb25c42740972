"""The requests of `labs.exercises.site_client`, which carry a token and ignore cookies.

`hand_in` saves the files as the answer in an exam that is in progress, which a busy site does
first. Otherwise it tests them as practice, which is also how homework is done. It answers with
`text` and `path`, or with `text` alone if it refuses, and is safe to repeat.

If the token may read verdicts, the receipt of practice also names the address of `read_verdict` in
`verdict`. The receipt of an exam has the question's number in `answers`. No other answer
contains a verdict, and none contains a mark or a file.
"""

import uuid
from contextlib import suppress
from dataclasses import replace
from functools import wraps
from typing import Any

import msgspec
from django.http import Http404, HttpRequest, HttpResponse, JsonResponse
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.cache import never_cache
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_POST, require_safe

from academy.accounts.models import User
from academy.exercises import actions, stories, tokens, uploads, verdicts
from academy.exercises.access import View, exercise_or_404
from academy.exercises.models import Submission, Token
from academy.exercises.workspaces import Workspace
from academy.quizzes.homework.jobs import list_homework
from academy.quizzes.models import Attempt, AttemptItem, State
from academy.quizzes.pages import assignments
from academy.quizzes.rooms import writers
from academy.site.refusals import Refused
from labs.exercises import registry, report
from labs.exercises.verdicts import ExerciseVerdict
from labs.users import LoggedInRequest
from lessons.content.route_lines import Line
from lessons.item_bank.task_quizzes import name_quiz

PRACTICE = "practice"
IN_EXAM = "Tokens do not work while you write an exam in a room. Answer on the page of the exam."
UNKNOWN = "The site does not know this token. It may have been revoked. Create another at"


def with_token(view: View) -> View:
    @csrf_exempt
    @never_cache
    @wraps(view)
    def authorised(request: HttpRequest, **arguments: Any) -> HttpResponse:
        token = tokens.find(request)
        if token is None:
            text = f"{UNKNOWN} {request.build_absolute_uri(reverse('exercises:tokens'))}"
            return JsonResponse({"text": text}, status=401, headers={"WWW-Authenticate": "Bearer"})
        if writers.find_writing(token.user):
            return JsonResponse({"text": IN_EXAM}, status=423)
        Token.objects.filter(pk=token.pk).update(used_at=timezone.now())
        request.user = token.user
        try:
            return view(request, **arguments)
        except (Refused, Http404) as error:
            status = 404 if isinstance(error, Http404) else 422
            return JsonResponse({"text": str(error)}, status=status)

    return authorised


@require_POST
@with_token
def hand_in(request: LoggedInRequest, slug: str) -> HttpResponse:
    """Fields: `files`, and `to` if it could go to more than one question of an exam."""
    workspace = Workspace(user=request.user, exercise=exercise_or_404(slug))
    source = uploads.read_code(request, workspace)
    if (item := find_item(request.user, slug, request.POST.get("to", ""))) is None:
        return practise(request, workspace, source)
    uploads.save(replace(workspace, item=item), source)
    text = (
        f"Saved as your answer to question {item.slot} of {item.attempt.quiz}. The attempt is "
        "still open. Submit it at"
    )
    path = reverse("quizzes:attempt", args=[item.attempt_id])
    return JsonResponse({"text": text, "path": path, "answers": item.slot})


def find_item(user: User, slug: str, wanted: str) -> AttemptItem | None:
    """None for practice. Naming a class whose homework it is means that too. Raises Refused."""
    running = Attempt.objects.filter(user=user, state=State.IN_PROGRESS).exclude(school_class=None)
    items = AttemptItem.objects.filter(attempt__in=running, dealt__program=slug).order_by("pk")
    found = {
        f"class-{item.attempt.school_class_id}/{item.attempt.quiz.name}/{item.slot}": item
        for item in items.select_related("attempt__quiz", "attempt__school_class")
    }
    homework = list_homework(user.pk, name_quiz(Line("exercise", slug)))
    if wanted in (PRACTICE, *(f"class-{one.school_class_id}" for one in homework)):
        return None
    if wanted in found or (not wanted and len(found) <= 1):
        return found.get(wanted) or next(iter(found.values()), None)
    lines = [
        f"    --to {name}  ({item.attempt.school_class}: {item.attempt.quiz}, question {item.slot})"
        for name, item in found.items()
    ]
    choose = "Nothing was submitted. Choose where your code should go:"
    raise Refused("\n".join([choose, *lines, f"    --to {PRACTICE}  (practice and homework)"]))


def practise(request: HttpRequest, workspace: Workspace, source: str) -> HttpResponse:
    version = uploads.save(workspace, source)
    text = f"Saved as version {version.number}."
    for offer in assignments.list_offers(request, name_quiz(Line("exercise", version.slug))):
        counts = f"A pass counts for your homework in {offer.schedule.school_class}."
        text += f" {offer.refused or counts}"
    try:
        submission = actions.run(workspace, version, "")
    except Refused as refused:
        raise Refused(f"{text} {refused}") from refused
    answer = {"text": f"{text} The site is testing it at", "path": workspace.url}
    if may_read_verdicts(request):
        answer["verdict"] = reverse("exercises:verdict", args=[submission.slug, submission.pk])
    return JsonResponse(answer)


def may_read_verdicts(request: HttpRequest) -> bool:
    token = tokens.find(request)
    return token is not None and token.reads_practice


@require_safe
@with_token
def read_verdict(request: LoggedInRequest, slug: str, id: uuid.UUID) -> HttpResponse:
    """The progress of a practice run, and at last its report with `outcome`."""
    if not may_read_verdicts(request):
        return JsonResponse({"text": "This token may not read verdicts."}, status=403)
    workspace = Workspace(user=request.user, exercise=exercise_or_404(slug))
    submission = workspace.submissions.filter(pk=id, kind=Submission.Kind.TESTS).first()
    if submission is None:
        raise Http404("You have no such practice run.")
    return JsonResponse(describe_submission(submission) | {"path": workspace.url})


def describe_submission(submission: Submission) -> dict[str, str]:
    progress, verdict = submission.progress, submission.verdict
    if submission.is_open:
        text = progress.get("failure") or progress.get("text")
        if tests := verdicts.list_results(submission):
            passed = sum(test["outcome"] == "holds" for test in tests)
            text = f"{passed} of {len(tests)} tests passed. {text}"
        return {"text": text or f"Position {submission.place} in the queue"}
    if not verdict:
        return {"outcome": "unknown", "text": "The run was cancelled, or newer code replaced it."}
    text = verdict["text"]
    with suppress(msgspec.ValidationError):  # if the judge gave up, there is only the text
        found = msgspec.convert(verdict, ExerciseVerdict)
        exercise, story = registry.find(submission.slug), stories.read_story(submission)
        text = report.describe(exercise, found, story, submission.source)
    return {"outcome": verdict["outcome"], "text": text}
