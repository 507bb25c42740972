"""What the buttons of the editor do. Each of them saves the code first."""

import uuid
from dataclasses import replace
from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponse, JsonResponse, QueryDict
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.http import require_POST

from academy.accounts.guests import ensure_user
from academy.exercises import progress, uploads, versions
from academy.exercises.access import in_workspace
from academy.exercises.models import Submission, Version
from academy.exercises.submissions import submit
from academy.exercises.views import editor_context
from academy.exercises.workspaces import Workspace
from academy.judging import requests
from academy.site.refusals import Refused
from academy.web.save_order import SaveOrder, read_order
from labs.models import Run
from lessons.questions.model import Unreadable
from lessons.questions.programs import find_module, read_source

OTHER_PAGE = "Different code was saved in another tab or window. It is under Versions."
OTHER_USER = "You are no longer logged in as before. Log in again, then reload this page."


@require_POST
@in_workspace
def save(request: HttpRequest, workspace: Workspace) -> HttpResponse:
    """Fields: `source`, `base`, `user`, and perhaps a button: `save`, `run` or `restore`.

    Scripts get 200 {base, number, user, text} with `result` or `source`, or 422 {text}.
    """
    by_script = request.headers.get("X-Requested-With") == "fetch"
    try:
        if request.POST.get("user", "") not in ("", str(request.user.pk)):
            raise Refused(OTHER_USER)
        if "source" not in request.POST:
            raise Refused("No code arrived. Reload the page.")
        source = read_source(request.POST["source"])
        workspace = replace(workspace, user=ensure_user(request))
        answer = act(workspace, source, request.POST, read_order(request))
    except (Refused, Unreadable) as error:
        if by_script:
            return JsonResponse({"text": str(error)}, status=422)
        typed = {"source": request.POST.get("source", workspace.source), "refusal": str(error)}
        page = editor_context(workspace) | typed
        return render(request, "exercises/editor.html", page, status=422)
    if by_script:
        return JsonResponse(answer)
    messages.info(request, answer["text"])
    return redirect(workspace.url)


def act(workspace: Workspace, source: str, fields: QueryDict, order: SaveOrder) -> dict[str, Any]:
    base, before = fields.get("base", ""), workspace.source
    known = before in (source, workspace.exercise.starter.text) or base == versions.digest(before)
    answer: dict[str, Any] = {"user": workspace.user.pk, "text": "" if known else OTHER_PAGE}
    kinds = {"save": Version.Kind.SAVED, "run": Version.Kind.SUBMITTED}
    kind = next((kinds[button] for button in kinds if button in fields), Version.Kind.AUTOMATIC)
    version = versions.save(workspace, source, kind, base, order)
    try:
        if "restore" in fields:
            version = versions.restore(workspace, fields.get("restore", ""))
            answer["source"] = version.source
            answer["is_module"] = bool(find_module(version.source))
        elif "run" in fields:
            answer["result"] = result_url(workspace, run(workspace, version, fields.get("run", "")))
    except Refused as refused:
        answer["text"] = str(refused)
    return answer | {"base": versions.digest(version.source), "number": version.number}


@require_POST
@in_workspace
def upload(request: HttpRequest, workspace: Workspace) -> HttpResponse:
    """Field: `files`. They become the code of the editor, and the tests run on it."""
    workspace = replace(workspace, user=ensure_user(request))
    try:
        version = uploads.save(workspace, uploads.read_code(request, workspace))
        messages.success(request, f"Your upload is saved as version {version.number}.")
        run(workspace, version, "")
    except Refused as refused:
        messages.error(request, str(refused))
    return redirect(workspace.url)


def run(workspace: Workspace, version: Version, test: str) -> Submission:
    """One run of a test, or all tests if none is named."""
    if test and test not in (one.name for one in workspace.exercise.tests):
        raise Refused("The exercise has no such test. Reload the page.")
    if progress.must_break_first(workspace):
        how = "in the lab of this question" if workspace.item else "and check your schedule"
        raise Refused(f"First break the original node {how}. Then you can run your repair.")
    kind = Submission.Kind.ONCE if test else Submission.Kind.TESTS
    return submit(workspace, kind, test=test, version=version, source=version.source)


@require_POST
@in_workspace
def check_schedule(request: HttpRequest, workspace: Workspace) -> HttpResponse:
    try:
        made = submit(workspace, Submission.Kind.SCHEDULE, run=played(workspace))
    except Refused as refused:
        if request.headers.get("HX-Request"):
            return render(request, "exercises/parts/refusal.html", {"refusal": refused})
        messages.error(request, str(refused))
        return redirect(workspace.url)
    return show(request, workspace, made)


def played(workspace: Workspace) -> Run:
    """The student's run that was seen to break the node, else the newest. Copies do not count."""
    if workspace.bug is None:
        raise Refused("This exercise has no planted bug.")
    own = Run.objects.filter(
        owner=workspace.user.pk,
        lab=workspace.bug.lab.slug,
        lab_version=workspace.bug.lab.version,
        origin__in=(Run.Origin.NEW, Run.Origin.BRANCH),
    )
    found = own.exclude(challenges_passed=None).first() or own.first()
    if found is None:
        raise Refused("You have no schedule yet. Do something to the cluster first.")
    return found


@require_POST
@in_workspace
def cancel(request: HttpRequest, workspace: Workspace, id: uuid.UUID) -> HttpResponse:
    submission = get_object_or_404(workspace.submissions, pk=id)
    requests.cancel(workspace.submissions.filter(pk=id))
    return show(request, workspace, submission)


def show(request: HttpRequest, workspace: Workspace, submission: Submission) -> HttpResponse:
    piece = request.headers.get("HX-Request")
    return redirect(result_url(workspace, submission) if piece else workspace.url)


def result_url(workspace: Workspace, submission: Submission) -> str:
    return f"{workspace.url}submissions/{submission.pk}/"
