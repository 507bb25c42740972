"""Changes a class's plan from a page of a lesson, which `?page=8.5/election` names.

A GET asks for confirmation. It is where the instructor returns after they have started a plan.
"""

from collections.abc import Callable
from dataclasses import dataclass
from functools import wraps

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST

from academy.classes.gates import require_instructor_of_open_class
from academy.classes.models import SchoolClass
from academy.gradebook import grade_changes
from academy.planning import added_pages, skipping
from academy.planning.terms import Term, has_weekly_work, load_term
from academy.site.refusals import Refused
from labs.users import LoggedInRequest
from lessons.access import readers, rights
from lessons.content.page_changes import CoursePage
from lessons.course.outlines import load_open_shape
from lessons.models import Lesson


@dataclass(frozen=True, slots=True, kw_only=True)
class Target:
    school_class: SchoolClass
    lesson: Lesson
    page: CoursePage
    url: str

    def load_followed_term(self) -> Term | None:
        """None if the class has no plan that its students follow."""
        term = load_term(self.school_class)
        return term if term and has_weekly_work(term) else None


def act_on_page(
    view: Callable[[LoggedInRequest, Target], HttpResponse],
) -> Callable[..., HttpResponse]:
    """Admits only the class's instructors, and shows a refusal on the page."""

    @login_required
    @require_http_methods(["GET", "HEAD", "POST"])
    @never_cache
    @wraps(view)
    def answer(request: LoggedInRequest, pk: int) -> HttpResponse:
        target = find_target(request, require_instructor_of_open_class(request, pk))
        try:
            return view(request, target)
        except Refused as refused:
            messages.error(request, str(refused))
            return redirect(target.url)

    return answer


def find_target(request: HttpRequest, school_class: SchoolClass) -> Target:
    number, _, id = request.GET.get("page", "").partition("/")
    if lesson := readers.find_readable(request.user, number):
        shape = load_open_shape(request.user, lesson)
        for page in shape.pages:
            if page.id == id:
                url, named = shape.page_address(number, page), CoursePage(number, page)
                return Target(school_class=school_class, lesson=lesson, page=named, url=url)
    raise Http404("This page is no longer in its lesson.")


def offer_plan(request: HttpRequest, target: Target) -> HttpResponse:
    query = {"next": request.get_full_path(), "back": target.url, "page": target.page.name}
    return redirect(reverse("planning:start", args=[target.school_class.pk], query=query))


@act_on_page
def skip_page(request: HttpRequest, target: Target) -> HttpResponse:
    """Asks first if the skip affects graded work."""
    school_class, term = target.school_class, target.load_followed_term()
    if term is None:
        return offer_plan(request, target)
    if term.find_page(target.page.name) is None:
        messages.info(request, f"The plan of {school_class} leaves this page out already.")
        return redirect(target.url)
    work = skipping.find_graded_work(term, target.page)
    needs_consent = (work.on_page or work.relying) and "confirmed" not in request.POST
    if request.method != "POST" or needs_consent:
        context = {"class": school_class, "target": target, "work": work}
        return render(request, "planning/skip_page.html", context)
    keeps = request.POST.get("graded") != "remove"
    with grade_changes.review(request, school_class, title="Skip the page"):
        messages.success(request, skipping.skip_page(school_class, target.page, keeps_graded=keeps))
    return redirect(target.url)


@require_POST
@act_on_page
def include_page(request: HttpRequest, target: Target) -> HttpResponse:
    with grade_changes.review(request, target.school_class, title="Include the page"):
        messages.success(request, skipping.include_page(target.school_class, target.page))
    return redirect(target.url)


@act_on_page
def add_page(request: LoggedInRequest, target: Target) -> HttpResponse:
    rights.require_publisher(request)
    school_class = target.school_class
    if target.load_followed_term() is None:
        return offer_plan(request, target)
    if request.method != "POST":
        return render(request, "planning/add_page.html", {"class": school_class, "target": target})
    lesson = added_pages.ensure_lesson(school_class, request.user, target.lesson.module)
    id = added_pages.draft_page(school_class, lesson, request.user, target.page.name)
    return redirect(reverse("admin:lessons_lesson_change", args=[lesson.pk], query={"at": id}))
