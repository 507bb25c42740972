"""Invitations: make their links, take them along as one file, say whose they are, and withdraw
them.
"""

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET, require_POST

from academy.accounts import redirects
from academy.audit import bulk
from academy.audit.models import record
from academy.classes import matching, member_details, members, names, paging
from academy.classes.gates import require_instructor_of_open_class
from academy.classes.models import Invitation, SchoolClass
from academy.classes.staff_views import review_moves
from academy.formats.plurals import counted
from academy.site.refusals import Refused
from academy.tables.downloads import download
from academy.web.parameters import to_non_negative_int
from academy.web.public_address import build_public_url

LINKS_MAX = 200  # on a page; the file has them all
HEAD = ("name", "username", "email", "link", "valid until", *member_details.EXPORTED)


def address(request: HttpRequest, token: str) -> str:
    return build_public_url(request, reverse("classes:invited", args=[token]))


@never_cache
@login_required
@require_POST
def links(request: HttpRequest, pk: int) -> HttpResponse:
    """Links for one invitation, or for those that have none. They are on this page and nowhere
    else.
    """
    found = require_instructor_of_open_class(request, pk)
    if chosen := request.POST.get("invitation", ""):
        asked = matching.select_unproven(found).filter(pk=to_non_negative_int(chosen))
        get_object_or_404(asked)
        return show_new_links(request, found, asked)
    return show_new_links(request, found, matching.waiting(found).filter(token_hash=None))


def show_new_links(
    request: HttpRequest, found: SchoolClass, wanted: QuerySet[Invitation]
) -> HttpResponse:
    keys = list(wanted.values_list("pk", flat=True))
    asked = wanted.filter(pk__in=keys[:LINKS_MAX])
    rows = [(one, address(request, token)) for one, token in members.make_links(found, asked)]
    bulk.record_all((one for one, _ in rows), "made an invitation's link")
    page = {
        "class": found,
        "rows": rows,
        "days": members.INVITATION_DAYS,
        "left": len(keys[LINKS_MAX:]),
        "invitations": matching.waiting(found),
        "has_addresses": any(one.email for one, _ in rows),
    }
    return render(request, "classes/links.html", page)


@never_cache
@login_required
@require_POST
def export(request: HttpRequest, pk: int) -> HttpResponse:
    """A new link for every open invitation, as a file. Links that were given out before open
    nothing any more.
    """
    found = require_instructor_of_open_class(request, pk)
    made = members.make_links(found, matching.waiting(found))
    record(found, f"made {counted(len(made), 'invitation link')} as a file")
    rows = [
        (
            one.name,
            one.username,
            one.email,
            address(request, token),
            until(one),
            *member_details.exported(one),
        )
        for one, token in made
    ]
    return download(request, f"{found.file_name}-invitations", HEAD, rows)


def until(one: Invitation) -> str:
    at, zone = one.token_expires_at, one.school_class.zone
    return f"{at.astimezone(zone):%Y-%m-%d %H:%M} {zone.key}" if at else ""


@login_required
@require_GET
def who(request: HttpRequest, pk: int, invitation: int) -> HttpResponse:
    """Which member of the class an open invitation is about, to choose by hand."""
    found = require_instructor_of_open_class(request, pk)
    line = get_object_or_404(matching.waiting(found), pk=invitation)
    enrolments = names.by_last_name(matching.unknown(found))
    return render(
        request, "classes/who.html", {"class": found, "line": line, "enrolments": enrolments}
    )


def read_pairs(request: HttpRequest) -> list[tuple[int, int]]:
    """`pair` is "12:34", or many of them with spaces between: a form has at most 1,000 fields."""
    sent = request.POST.get("pair", "").split()[: members.MEMBERS_MAX]
    return [
        (to_non_negative_int(first), to_non_negative_int(second))
        for first, _, second in (one.partition(":") for one in sent)
    ]


def read_holder(request: HttpRequest) -> int | None:
    """The member who held the invitation when the instructor saw the conflict about it."""
    return to_non_negative_int(request.POST.get("holder", "")) or None


def go_back(request: HttpRequest, pk: int) -> HttpResponse:
    return redirect(redirects.read_next(request) or reverse("classes:people", args=[pk]))


@login_required
@require_POST
def match(request: HttpRequest, pk: int) -> HttpResponse:
    """An invitation and a member are the same person; with `do` "no" they are not."""
    found = require_instructor_of_open_class(request, pk)
    pairs = read_pairs(request)
    same = request.POST.get("do") != "no"
    try:
        with review_moves(request, found):
            done = members.match(found, pairs, same=same, holder=read_holder(request))
    except Refused as refused:
        messages.error(request, str(refused))
        return redirect("classes:people", pk)
    if done and same:
        matched = counted(done, "member")
        messages.success(
            request, f"Matched {matched} with the roster. Each account keeps its work."
        )
    elif done:
        messages.success(request, "You said that these are two people.")
    if done < len(pairs) or not pairs:
        messages.info(
            request,
            "Nothing was chosen, so nothing was changed."
            if not pairs
            else "Somebody else decided about the other invitations in the meantime, so they were "
            "not changed.",
        )
    return go_back(request, pk)


@login_required
@require_POST
def withdraw(request: HttpRequest, pk: int, invitation: int) -> HttpResponse:
    found = require_instructor_of_open_class(request, pk)
    get_object_or_404(matching.waiting(found), pk=invitation).delete()
    messages.success(request, "Withdrew the invitation. Its link no longer works.")
    return paging.return_to_list(request, "classes:people", pk)
