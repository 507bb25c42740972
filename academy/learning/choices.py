"""Remembers the choice of a route: in a row for accounts and guests, in a cookie for visitors."""

from typing import Any

from django.http import HttpRequest, HttpResponse

from academy.accounts.models import User
from academy.learning import plan_route
from academy.learning.models import RouteChoice
from academy.site.views import YEAR_SECONDS
from lessons.routes.files import list_routes

COOKIE = "route"


def store_choice(
    request: HttpRequest, response: HttpResponse, slug: str, declined_plans: list[int]
) -> None:
    if slug == plan_route.SLUG:  # the student's own route stays, for the time after the term
        RouteChoice.objects.filter(user=request.user.pk).update(declined_plans=[])
    elif request.user.is_authenticated:
        fields = {"route": slug, "declined_plans": declined_plans}
        RouteChoice.objects.update_or_create(user=request.user, defaults=fields)
        response.delete_cookie(COOKIE)
    else:
        secure = request.is_secure()
        response.set_cookie(
            COOKIE, slug, YEAR_SECONDS, secure=secure, httponly=True, samesite="Lax"
        )


def adopt_cookie(request: HttpRequest | None, user: User, **kwargs: Any) -> None:
    """A visitor who becomes a guest or logs in keeps their route, unless the account has one."""
    slug = request.COOKIES.get(COOKIE, "") if request else ""
    if slug in list_routes():
        RouteChoice.objects.get_or_create(user=user, defaults={"route": slug})
