"""The last page of a route. It shows only the asker's own results."""

from urllib.parse import urlencode

from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST, require_safe

from academy.accounts.guests import ensure_user
from academy.learning.finals import deciders, papers
from academy.learning.finals.answers import collect_answers
from academy.learning.finals.papers import Final
from academy.learning.finals.reports import build_report
from academy.learning.paths import find_path
from academy.learning.summaries import sum_up_routes
from academy.site.refusals import Refused
from lessons.access.snapshots import use_snapshot


def find_requested_final(request: HttpRequest) -> Final:
    """That of the route which the address names, or else of the asker's route."""
    path, key = find_path(request), request.GET.get("route")
    final = papers.find_final(path, key) if key else papers.find_current_final(path)
    if final is None:
        raise Http404(
            "This route does not exist, or it is the plan of a class that you are not in."
        )
    return final


def locate_end(final: Final) -> str:
    return f"{reverse('learning:end')}?{urlencode({'route': final.key})}"


@require_safe
@never_cache
@use_snapshot()
def show_end(request: HttpRequest) -> HttpResponse:
    """Offers the final, and shows the report once there is one."""
    path, final = find_path(request), find_requested_final(request)
    if not final.summary.steps:
        return redirect("learning:path")
    sample = collect_answers(final)
    own_routes = (path.route, final.summary.route)
    page = {
        "path": path,
        "final": final,
        "summary": final.summary,
        "report": build_report(final, sample),
        "repeats": sample.repeats,
        "other_finals": papers.list_other_finals(final),
        "others": [
            other for other in sum_up_routes(path) if other.route not in own_routes and other.left
        ],
        "last": path.find_open(reversed(final.summary.steps)),
    }
    return render(request, "learning/end.html", page)


@require_POST
def begin_final(request: HttpRequest) -> HttpResponse:
    """Makes a visitor a guest, as any practice does."""
    ensure_user(request)
    final = find_requested_final(request)
    begin = deciders.begin_deciders if "decide" in request.POST else papers.begin_final
    try:
        attempt = begin(final)
    except Refused as refused:
        messages.error(request, str(refused))
        return redirect(locate_end(final))
    return redirect("quizzes:attempt", attempt.pk)
