"""The pages of the exercises, and the pieces that htmx asks for. `actions` changes things."""

import uuid
from functools import cache
from io import BytesIO
from typing import Any
from zipfile import ZIP_DEFLATED, ZipFile

from django.core.exceptions import PermissionDenied
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from academy.exercises import modules, progress, solutions, stories, versions
from academy.exercises.access import exercise_or_404, in_workspace, may_read_solutions
from academy.exercises.models import Submission
from academy.exercises.workspaces import Workspace
from academy.quizzes.attempts import challenges, endings
from academy.quizzes.pages import assignments
from labs.exercises import program_files, registry, starters
from labs.exercises.solutions import read_annotations, split_solution
from labs.exercises.starter_folders import build_folder
from labs.live import sandbox_workers
from labs.pages.cards import Card
from labs.pages.player import player_context
from labs.places import Kind, Place
from labs.sandbox.student import INTERFACE
from labs.users import AnyUser
from lessons.questions.programs import find_module


def list_cards(user: AnyUser) -> list[Card]:
    return [card(standing) for standing in progress.standings(user).values()]


def card(standing: progress.ExerciseProgress) -> Card:
    exercise = standing.exercise
    return Card(
        kind="exercise",
        slug=exercise.slug,
        url=reverse("exercises:editor", args=[exercise.slug]),
        title=exercise.title,
        summary=exercise.summary,
        lessons=exercise.lessons,
        state=standing.words,
        done=standing.passed,
        is_bug=standing.is_bug,
    )


@require_safe
@in_workspace
def editor(request: HttpRequest, workspace: Workspace) -> HttpResponse:
    if workspace.item and endings.finalize(workspace.item.attempt_id):
        return redirect("quizzes:attempt", workspace.item.attempt_id)
    return render(request, "exercises/editor.html", editor_context(workspace))


def editor_context(workspace: Workspace) -> dict[str, Any]:
    source, schedule = workspace.source, Submission.Kind.SCHEDULE
    page = context(workspace) | {
        "source": source,
        "base": versions.digest(source),
        "interface": INTERFACE,
        "is_module": bool(find_module(source)),
        "takes_modules": modules.is_accepted(workspace.exercise),
        "go": starters.LANGUAGES["go"],
        "upload_bytes_max": program_files.FILE_BYTES_MAX,
        "submission": workspace.submissions.exclude(kind=schedule).first(),
        "may_read_solutions": may_read_solutions(workspace.user),
    }
    if workspace.bug and not workspace.item:
        slug = workspace.bug.lab.slug
        page |= player_context(workspace.user, slug, place=Place.at(Kind.LAB, slug))
        page["schedule"] = workspace.submissions.filter(kind=schedule).first()
    return page


def context(workspace: Workspace) -> dict[str, Any]:
    exercise = workspace.exercise
    page = {"workspace": workspace, "exercise": exercise, "sandbox": sandbox_workers.status()}
    if workspace.item:
        return page | {"attempt": workspace.item.attempt}
    return page | {
        "standing": lambda: progress.standings(workspace.user)[exercise.slug],  # only if shown
        "solution_refusal": cache(lambda: solutions.explain_refusal(workspace.user, exercise)),
        "following": progress.following(exercise.slug),
    }


@require_safe
@in_workspace
def result(request: HttpRequest, workspace: Workspace, id: uuid.UUID) -> HttpResponse:
    """The place in the queue, the progress or the verdict. It asks again while there is none."""
    page = context(workspace) | {"submission": get_object_or_404(workspace.submissions, pk=id)}
    response = render(request, "exercises/parts/result.html", page)
    return response if page["submission"].is_open else assignments.announce_result(response)


@require_safe
@in_workspace
def player(request: HttpRequest, workspace: Workspace, id: uuid.UUID) -> HttpResponse:
    submission = get_object_or_404(workspace.submissions, pk=id)
    run, example = submission.run, submission.verdict.get("counterexample", {})
    if run is None:
        raise Http404("The recording was deleted.")
    # a player remembers its moment by name, and the one that streamed this run stood elsewhere
    name = "counterexample" if example else "recording"
    page = player_context(
        request.user, run.lab, run.scenario, name=name, run=run, opens_at_us=example.get("at_us")
    )
    page |= {"example": example, "submission": submission} | stories.lay_out(submission)
    return render(request, "exercises/parts/player.html", page)


@require_safe
@in_workspace
def version_list(request: HttpRequest, workspace: Workspace) -> HttpResponse:
    return render(request, "exercises/parts/versions.html", {"workspace": workspace})


@require_safe
@in_workspace
def difference(request: HttpRequest, workspace: Workspace, id: uuid.UUID) -> HttpResponse:
    version = get_object_or_404(workspace.history, pk=id)
    changes = versions.difference(workspace.source, version.source)
    return render(request, "exercises/parts/difference.html", {"changes": changes})


@require_safe
@never_cache
def solution(request: HttpRequest, slug: str) -> HttpResponse:
    exercise = exercise_or_404(slug)
    is_staff = may_read_solutions(request.user)
    if not is_staff and (refusal := solutions.explain_refusal(request.user, exercise)):
        raise PermissionDenied(refusal)
    page: dict[str, Any] = {
        "exercise": exercise,
        "is_staff": is_staff,
        "annotations": read_annotations(exercise),
        "passages": split_solution(exercise),
    }
    if bug := registry.bugs().get(slug):
        page["steps"] = challenges.steps_in_words(bug.lab, bug.solution)
        page["changes"] = versions.difference(exercise.starter.text, exercise.reference.text)
    return render(request, "exercises/solution.html", page)


@require_safe
@never_cache
def download_starter(request: HttpRequest, slug: str) -> HttpResponse:
    """The archive is the same for everybody: it has no token and none of the student's code."""
    exercise, language = exercise_or_404(slug), request.GET.get("language", "python")
    if language not in starters.languages(exercise):
        raise Http404("The exercise has no starter in this language.")
    files, data = build_folder(exercise, language, site=request.build_absolute_uri("/")), BytesIO()
    with ZipFile(data, "w", ZIP_DEFLATED) as archive:
        for path, text in files.items():
            archive.writestr(f"{slug}/{path}", text)
    headers = {"Content-Disposition": f'attachment; filename="{slug}-{language}.zip"'}
    return HttpResponse(data.getvalue(), content_type="application/zip", headers=headers)
