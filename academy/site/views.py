import sys
from typing import Any

from django.db import InterfaceError, OperationalError
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import redirect, render
from django.template import loader
from django.templatetags.static import static
from django.utils.http import url_has_allowed_host_and_scheme
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET, require_POST, require_safe
from kombu.exceptions import OperationalError as BrokerError
from redis.exceptions import RedisError

from academy.brand.memory import brand_memory
from academy.site.context import THEMES
from academy.site.full_disk import explain_full_disk
from academy.site.health import readiness
from labs.runs.workers import NotReady
from lessons.access import readers
from lessons.course import embeds
from lessons.models import Lesson

# Redis, Celery's broker, PostgreSQL
AWAY = (RedisError, BrokerError, OperationalError, InterfaceError, NotReady)
AGAIN_S = 5
WAIT = (
    "Part of the site is not responding at the moment, so your request was not carried out. "
    "Wait a few seconds and try again."
)
YEAR_SECONDS = 365 * 24 * 3600
LAST_RESORT = (
    "<!doctype html><title>Error</title><h1>Something went wrong on our side</h1><p>The "
    "error has been logged. Try again in a minute.</p>"
)


@require_safe
def home(request: HttpRequest) -> HttpResponse:
    player = embeds.render_player(embeds.HOME_LAB, request, place="home", described=set())
    listed = Lesson.objects.exclude(published=None).filter(added_after__isnull=True)
    lessons = readers.keep_readable(request.user, listed)
    return render(request, "site/home.html", {"player": player, "lessons": lessons})


@require_POST
def theme(request: HttpRequest) -> HttpResponse:
    """Remember light, dark or auto. The button works without JavaScript; with it the page changes
    in place and this only stores.
    """
    chosen = request.POST.get("theme", "")
    if chosen not in THEMES:
        return bad_request(request)
    back = request.POST.get("next", "")
    if not url_has_allowed_host_and_scheme(
        back, {request.get_host()}, require_https=request.is_secure()
    ):
        back = "/"
    response = HttpResponse(status=204) if request.headers.get("HX-Request") else redirect(back)
    response.set_cookie(
        "theme",
        chosen,
        max_age=YEAR_SECONDS,
        samesite="Lax",
        secure=request.is_secure(),
        httponly=True,
    )
    return response


@require_safe
def favicon(request: HttpRequest) -> HttpResponse:
    """Asked for by browsers where no page names an icon."""
    return redirect(static("icon.svg"))


@require_safe
def healthz(request: HttpRequest) -> HttpResponse:
    return HttpResponse("ok\n", content_type="text/plain")


@never_cache
@require_GET
def readyz(request: HttpRequest) -> HttpResponse:
    parts = readiness(with_redis=request.GET.get("exclude") != "redis")
    ready = all(said == "ok" for said in parts.values())
    return JsonResponse(
        {"ready": ready} | parts, status=200 if ready else 503, json_dumps_params={"indent": 2}
    )


def bad_request(request: HttpRequest, exception: Any = None) -> HttpResponse:
    return render(request, "400.html", status=400)


def forbidden(request: HttpRequest, exception: Any = None) -> HttpResponse:
    return render(request, "403.html", status=403)


def csrf_failed(request: HttpRequest, reason: str = "") -> HttpResponse:
    return render(request, "403_csrf.html", status=403)


def not_found(request: HttpRequest, exception: Any = None) -> HttpResponse:
    return render(request, "404.html", status=404)


def server_error(request: HttpRequest) -> HttpResponse:
    """No request, no context processors, no database: whatever broke may be any of them."""
    if text := explain_full_disk(sys.exception()):
        return wait(request, text, title="The disk is full", status=507)
    if isinstance(sys.exception(), AWAY):
        return wait(request)
    return HttpResponse(static_page("500.html"), status=500)


def wait(
    request: HttpRequest, text: str = WAIT, title: str = "", status: int = 503
) -> HttpResponse:
    """Replies to a request that a server behind the site could not carry out. A page that was only
    being read reloads itself.
    """
    if "application/json" in request.headers.get("Accept", ""):
        response: HttpResponse = JsonResponse({"code": "unavailable", "text": text}, status=status)
    else:
        retries = request.method == "GET"
        page = static_page("503.html", text=text, title=title, status=status, retries=retries)
        response = HttpResponse(page, status=status)
    response["Retry-After"] = str(AGAIN_S)
    if request.method == "GET":
        response["Refresh"] = str(AGAIN_S)
    return response


def static_page(template: str, **words: object) -> str:
    try:
        return str(loader.render_to_string(template, words | {"brand": brand_memory.last}))
    except Exception:  # the page that tells of failures must not fail
        return LAST_RESORT
