"""The manual is for members of staff and for the teaching assistants of any class."""

from pathlib import Path

from django.contrib.auth.decorators import login_required
from django.core.exceptions import PermissionDenied
from django.http import Http404, HttpResponse
from django.shortcuts import render
from django.views.decorators.cache import cache_control
from django.views.decorators.http import require_safe

from academy.accounts.models import User
from academy.classes.access import STAFF
from academy.classes.models import Membership
from academy.manual import pages
from labs.users import LoggedInRequest


def teaches(user: User) -> bool:
    return user.is_staff or Membership.objects.agreed().filter(user=user, role__in=STAFF).exists()


def file_for(request: LoggedInRequest, name: str) -> Path:
    if not teaches(request.user):
        raise PermissionDenied
    if found := pages.find(name):
        return found
    raise Http404


@login_required
@require_safe
def page(request: LoggedInRequest, slug: str = pages.INDEX) -> HttpResponse:
    source = file_for(request, f"{slug}.md").read_text(encoding="utf-8")
    context = {"page": pages.render(source), "is_index": slug == pages.INDEX}
    return render(request, "manual/page.html", context)


@login_required
@require_safe
@cache_control(private=True, max_age=3600)
def image(request: LoggedInRequest, slug: str) -> HttpResponse:
    content = file_for(request, f"images/{slug}.webp").read_bytes()
    return HttpResponse(content, content_type="image/webp")
