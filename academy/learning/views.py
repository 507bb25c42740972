"""The learner's pages. They show only the asker's own progress, and a visitor has none."""

import uuid

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils.cache import add_never_cache_headers
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from academy.learning import choices, reviews, staff_menu
from academy.learning.finals.papers import find_current_final
from academy.learning.finals.reports import map_subjects
from academy.learning.paths import find_path
from academy.learning.progress import Progress
from academy.learning.summaries import make_count, sum_up_route, sum_up_routes
from academy.quizzes.pages import attempts
from academy.site import views as site
from academy.site.refusals import Refused
from academy.web.local_addresses import keep_local
from lessons.access.snapshots import use_snapshot
from lessons.routes.files import list_routes

get_or_post = require_http_methods(["GET", "HEAD", "POST"])


@require_safe
@use_snapshot()
def home(request: HttpRequest) -> HttpResponse:
    """The progress of a student who has begun a lesson or has work, else the first story."""
    if request.user.is_authenticated:
        progress = Progress(find_path(request))
        if progress.has_class_work or progress.path.has_begun or progress.path.plan:
            return render_progress(request, progress)
    return site.home(request)


@require_safe
@use_snapshot()
def show_progress(request: HttpRequest) -> HttpResponse:
    return render_progress(request, Progress(find_path(request)))


def render_progress(request: HttpRequest, progress: Progress) -> HttpResponse:
    mine = progress.path
    subjects = map_subjects(find_current_final(mine)) if request.user.is_authenticated else {}
    passed = [subject.is_shown for subject in subjects.values()]
    page = {
        "path": mine,
        "subjects": subjects,
        "passed": make_count(passed, "subject", "subjects", "passed"),
        "undecided": sum(subject.is_undecided for subject in subjects.values()),
        "summary": sum_up_route(mine, mine.route),
        "progress": progress,
        "review": reviews.offer(mine.results),
    }
    response = render(request, "learning/progress.html", page)
    add_never_cache_headers(response)
    return response


@require_safe
@never_cache
def start(request: HttpRequest) -> HttpResponse:
    """Where a newcomer goes on from the story on the home page."""
    step = find_path(request).next
    return redirect(step.url if step else "home")


@require_safe
@never_cache
@use_snapshot()
def next_step(request: HttpRequest) -> HttpResponse:
    """Continue in the bar leads here, so that no page pays for working out the next step."""
    return redirect(find_path(request).resumption.url)


@get_or_post
@never_cache
def routes(request: HttpRequest) -> HttpResponse:
    """Compares the routes, and stores the choice of one."""
    mine = find_path(request)
    back = keep_local(request.GET.get("next", ""))
    if request.method != "POST":
        page = {"path": mine, "routes": sum_up_routes(mine), "back": back}
        return render(request, "learning/routes.html", page)
    plan = mine.offered_plan
    offered = {**list_routes(), **({plan.route.slug: plan.route} if plan else {})}
    route = offered.get(request.POST.get("route", ""))
    if route is None:
        messages.error(request, "That route does not exist any more. Choose one of these.")
        return redirect(request.get_full_path())
    response = redirect(back or "learning:path")
    if route != mine.route:
        choices.store_choice(request, response, route.slug, plan.classes if plan else [])
        messages.success(request, f"Your route is now {route.title}.")
    return response


@login_required
@require_POST
def choose_class(request: HttpRequest) -> HttpResponse:
    """Stores the class for which the staff's menu acts."""
    ids = [staff_menu.NO_CLASS, *(taught.pk for taught in staff_menu.list_taught_classes(request))]
    if request.POST.get("class", "") not in map(str, ids):
        raise Http404("You are not on the staff of this class.")
    response = redirect(keep_local(request.POST.get("next", "")) or "home")
    response.set_cookie(staff_menu.COOKIE, request.POST["class"], site.YEAR_SECONDS, samesite="Lax")
    return response


@get_or_post
@never_cache
def review(request: HttpRequest) -> HttpResponse:
    """Says what is due, and begins a review."""
    if request.method != "POST":
        offer = reviews.offer(find_path(request).results)
        return render(request, "learning/review.html", {"review": offer})
    if not request.user.is_authenticated:
        return redirect("account_login")
    try:
        attempt = reviews.begin(request.user, early="early" in request.POST)
    except Refused as refused:
        messages.info(request, str(refused))
        return redirect("learning:review")
    return redirect("quizzes:attempt", attempt.pk)


@require_POST
def retry(request: HttpRequest, pk: uuid.UUID) -> HttpResponse:
    """Asks the wrong answers of one of the asker's attempts again."""
    try:
        again = reviews.begin_retry(attempts.own(request, pk))
    except Refused as refused:
        messages.info(request, str(refused))
        return redirect("learning:review")
    return redirect("quizzes:attempt", again.pk)
