"""From the platform's link to a verified launch in a window of the site's own, or to the picker.

In a window, the login's secret is a cookie. In a frame, where cookies may be blocked, it is in the
frame's session storage or in the platform's storage. Neither comes with the platform's POST, so the
site answers that with a page that posts the launch once more, from the site's own origin.

A verified launch becomes a signed ticket that lasts 30 minutes. In a frame, a button posts it into
a new window, where `/lti/enter/` logs the person in. No page in a frame has a session, and only the
registered platform may frame a launch. Forms there are protected by the `Origin` header instead of
a CSRF cookie.
"""

from typing import Any

from django.conf import settings
from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse, HttpResponseRedirect
from django.shortcuts import redirect
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_http_methods, require_POST

from academy.classes.models import SchoolClass
from academy.gradebook.models import Column
from academy.lti import content, grades, page_links, plan_links
from academy.lti.models import Course, Platform, origin_of
from academy.lti.pages import frames
from academy.lti.pages.frames import explains_refusals, framed
from academy.lti.protocol import launches
from academy.lti.protocol.launches import Launch, Login
from academy.site.refusals import Refused

COOKIE_PATH = "/lti/"
TICKET_COOKIE = "lti_ticket"
SAVE_LINKS_S = 900  # the platform creates the line items only when the instructor saves its form


@csrf_exempt
@require_http_methods(["GET", "POST"])
@explains_refusals
def login(request: HttpRequest) -> HttpResponse:
    parameters = (request.POST or request.GET).dict()
    begun, secret, url = launches.begin(parameters, frames.tool_addresses(request).launch)
    response: HttpResponse = HttpResponseRedirect(url)
    if frames.is_in_frame(request):
        page = storage_of(begun) | {"secret": secret, "url": url}
        response = framed(request, "lti/login.html", page, begun.platform.origins)
    set_cookie(response, begun.name, secret, launches.LOGIN_S)
    return response


def storage_of(begun: Login) -> dict[str, str]:
    origin = origin_of(begun.platform.auth_url)
    return {"name": begun.name, "target": begun.storage_target, "platform_origin": origin}


def set_cookie(response: HttpResponse, name: str, value: str, seconds: int) -> None:
    secure = settings.SESSION_COOKIE_SECURE
    response.set_cookie(
        name, value, seconds, path=COOKIE_PATH, secure=secure, httponly=True, samesite="Lax"
    )


@csrf_exempt
@require_POST
@explains_refusals
def launch(request: HttpRequest) -> HttpResponse:
    form = request.POST
    if "error" in form:
        reason = form.get("error_description") or form["error"]
        raise Refused(f"The LMS did not log you in. It says: {str(reason)[:300]}")
    begun = launches.resume(form.get("state", ""))
    platform, is_second_post = begun.platform, "secret" in form
    shown = [request.COOKIES.get(begun.name, "")]
    shown += [form.get("secret", "")] if frames.is_from_own_page(request) else []
    has_secret = any(map(begun.began_with, shown))
    if not (has_secret or is_second_post):
        page = storage_of(begun) | {name: form.get(name, "") for name in ("state", "id_token")}
        return framed(request, "lti/repost.html", page, platform.origins)
    verified = launches.finish(begun, form.get("id_token", ""), has_secret=has_secret)
    response = proceed(request, platform, verified)
    response.delete_cookie(begun.name, COOKIE_PATH)
    return response


def proceed(request: HttpRequest, platform: Platform, verified: Launch) -> HttpResponse:
    page: dict[str, Any] = {"ticket": launches.ticket_of(verified), "launch": verified}
    if verified.picker is not None:
        page["groups"] = list_offers(verified)
        page["has_class"] = class_of(verified) is not None
        return framed(request, "lti/picker.html", page, platform.origins)
    if frames.is_in_frame(request):
        return framed(request, "lti/open.html", page, platform.origins)
    return admit(page["ticket"])


def admit(ticket: str) -> HttpResponse:
    """In a cookie, because a session would be lost when a guest logs in on the way."""
    response = redirect("lti:enter")
    set_cookie(response, TICKET_COOKIE, ticket, launches.TICKET_S)
    return response


def posted_launch(request: HttpRequest) -> tuple[Launch, Platform]:
    if not frames.is_from_own_page(request):
        raise Refused("This form was sent from another site.")
    return launches.launch_of(request.POST.get("ticket", ""))


@csrf_exempt
@require_POST
@explains_refusals
def open_window(request: HttpRequest) -> HttpResponse:
    if posted_launch(request)[0].picker is not None:
        raise Refused("This launch was for choosing content.")
    return admit(request.POST.get("ticket", ""))


@csrf_exempt
@require_POST
@explains_refusals
def pick(request: HttpRequest) -> HttpResponse:
    """Sends the chosen links back to the platform. None at all means that it was cancelled."""
    verified, platform = posted_launch(request)
    picker = verified.picker
    if picker is None:
        raise Refused("This launch was not for choosing content.")
    pages = set() if "cancel" in request.POST else set(request.POST.getlist("page"))
    chosen = [
        item for group in list_offers(verified).values() for item in group if item.page in pages
    ]
    points, url = points_of_quizzes(verified), frames.tool_addresses(request).launch
    links = [
        content.link_to(
            item,
            url,
            content.fit_maximum(points.get(item.quiz, content.POINTS), picker.product)
            if item.quiz and picker.takes_line_items
            else None,
        )
        for item in (chosen if picker.takes_many else chosen[:1])
    ]
    page_links.record_links(find_course(verified).first(), [item.page for item in chosen])
    if any("lineItem" in link for link in links):
        grades.ask_for_links(find_course(verified), after_s=SAVE_LINKS_S)
    page = {
        "url": picker.return_url,
        "jwt": launches.deep_linking_response(platform, verified, links),
    }
    posts_to = [origin_of(picker.return_url), *platform.origins]
    return framed(request, "lti/picked.html", page, platform.origins, posts_to=posts_to)


def list_offers(verified: Launch) -> dict[str, list[content.Item]]:
    """The class's plan comes first. A quiz that is graded in it is listed only there."""
    pk = class_of(verified)
    planned = plan_links.list_offers(SchoolClass.objects.get(pk=pk)) if pk else {}
    pages = {item.page for group in planned.values() for item in group}
    return planned | {
        heading: [item for item in group if item.page not in pages]
        for heading, group in content.offered(pk).items()
    }


def find_course(verified: Launch) -> QuerySet[Course]:
    return Course.objects.filter(
        platform=verified.platform_id,
        deployment_id=verified.deployment_id,
        context_id=verified.context_id,
    )


def class_of(verified: Launch) -> int | None:
    """The id of the class to which the launch's course is connected."""
    return find_course(verified).values_list("school_class", flat=True).first()


def points_of_quizzes(verified: Launch) -> dict[str, Any]:
    columns = Column.objects.filter(school_class=class_of(verified))
    return dict(columns.exclude(schedule=None).values_list("schedule__quiz__name", "points"))
