"""Asks whether a guest's work belongs to the account that has logged in after it, because the two
may be different people at one computer.

The same question covers a visitor's reading progress. Only the browser knows whether there is any,
so it is asked when the browser first tries to upload some (`static/js/reading_progress.js`).
"""

from collections.abc import Callable

from django.apps import apps
from django.conf import settings
from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from academy.accounts import guests, redirects
from academy.accounts.models import User
from labs.users import LoggedInRequest

type View = Callable[[HttpRequest], HttpResponse]
GUEST = "guest_to_adopt"
PROGRESS, UNDECIDED, DECLINED = "visitor_progress", "undecided", "declined"  # a key and its values
STEPS_OF_A_LOGIN, ACCOUNT_PAGES = ("/accounts/", "/lti/"), "/accounts/data/"
COUNTED = {  # model -> its column, and what one of its rows is called
    "labs.Run": ("owner", "run"),
    "quizzes.Attempt": ("user", "practice attempt"),
    "studio.Design": ("user", "design"),
    "exercises.Version": ("user", "saved code version"),
    "lessons.SectionRead": ("user", "finished section"),
}


def offer(request: HttpRequest, user: User) -> None:
    request.session[PROGRESS] = UNDECIDED
    guest = getattr(request, "guest", None)
    if guest is None or guest.pk == user.pk:
        return
    if guests.has_work(guest):
        request.session[GUEST] = guest.pk
    else:
        guests.adopt(guest, user)


def ask_first(get_response: View) -> View:
    """A middleware. The question waits while its reader is in an exam's room."""

    def middleware(request: HttpRequest) -> HttpResponse:
        if "X-Visitor-Progress" in request.headers and PROGRESS in request.session:
            if request.session[PROGRESS] == DECLINED:
                return HttpResponse(status=410)
            query = {"next": redirects.find_way_back(request)}
            return JsonResponse({"url": reverse("adopt_guest", query=query)}, status=409)
        if (
            settings.SESSION_COOKIE_NAME in request.COOKIES
            and GUEST in request.session
            and redirects.is_navigation(request)
            and not is_step_of_login(request.path_info)
            and not getattr(request.user, "writing", None)
        ):
            return redirect(reverse("adopt_guest", query={"next": request.get_full_path()}))
        return get_response(request)

    return middleware


def is_step_of_login(path: str) -> bool:
    return path.startswith(STEPS_OF_A_LOGIN) and not path.startswith(ACCOUNT_PAGES)


@never_cache
@login_required
@require_http_methods(["GET", "HEAD", "POST"])
def decide(request: LoggedInRequest) -> HttpResponse:
    """Work that is turned down stays with its guest, until that expires."""
    user = request.user
    guest = User.objects.filter(pk=request.session.get(GUEST, 0), is_guest=True).first()
    is_open = guest or request.session.get(PROGRESS) == UNDECIDED
    if is_open and request.method != "POST":
        work = count_work(guest) if guest else []
        page = {"guest": guest, "work": work, "next": redirects.read_next(request)}
        return render(request, "account/adopt_guest.html", page)
    if is_open and "adopt" in request.POST:
        if guest:
            guests.adopt(guest, user)
            messages.success(request, "The guest's work is now in your account.")
        request.session.pop(PROGRESS, None)
    elif is_open:
        request.session[PROGRESS] = DECLINED
    request.session.pop(GUEST, None)
    return redirects.follow_next(request)


def count_work(guest: User) -> list[tuple[int, str]]:
    counts = (
        (apps.get_model(model).objects.filter(**{column: guest}).count(), name)
        for model, (column, name) in COUNTED.items()
    )
    return [(count, name) for count, name in counts if count]
