"""The roster in and out: upload, look at what would happen, apply; take the list home as CSV."""

from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET, require_http_methods

from academy.audit.models import record
from academy.classes import matching, member_details, names, roster, roster_import, typed_roster
from academy.classes.gates import require_instructor_of_open_class, require_staff
from academy.classes.invitation_views import show_new_links
from academy.classes.models import SchoolClass
from academy.classes.staff_views import review_moves
from academy.site.refusals import Refused
from academy.tables import UPLOAD
from academy.tables.downloads import Cell, download
from academy.tables.preview import receive_choices, receive_file

# What happens to people, before and after it is done.
WOULD = {
    "joins": "would be asked to join",
    "binds": "would be matched with their account",
    "invites": "would get an invitation",
    "renames": "would get another name",
    "updates": "would get other details",
    "same": "would stay as before",
    "left": "would be left out",
}
DONE = {
    "joins": "asked to join",
    "binds": "matched with their account",
    "invites": "invited",
    "renames": "renamed",
    "updates": "updated",
    "same": "as before",
}


@never_cache
@login_required
@require_http_methods(["GET", "POST"])
def upload(request: HttpRequest, pk: int) -> HttpResponse:
    """Previews a file or typed addresses line by line, and then applies them. The people go to the
    browser and back and are checked again.
    """
    found = require_instructor_of_open_class(request, pk)
    if request.method != "POST":
        return page_of(request, found)
    read = read_roster(request)
    if read.problems:
        return page_of(request, found, problems=read.problems, preview=read.preview)
    if request.POST.get("do") == "apply":
        return apply(request, found, read)
    plans = roster_import.plan(found, read.rows) + roster_import.left_out(found, read.left_out)
    return page_of(
        request,
        found,
        plans=sorted(plans, key=lambda one: (one.kind in ("stays", "waits"), one.row.line)),
        notes=read.notes,
        preview=read.preview,
        details=any(row.student_number or row.last_name or row.section for row in read.rows),
        text=roster.text_of(read.rows),
    )


def read_roster(request: HttpRequest) -> roster.Roster:
    if (data := receive_file(request, UPLOAD)) is not None:
        return roster.read(data, receive_choices(request))
    if "addresses" in request.POST:
        return typed_roster.read(request.POST["addresses"].strip("\r\n"))
    return roster.read(request.POST.get("text", ""))


def page_of(request: HttpRequest, found: SchoolClass, **what: Any) -> HttpResponse:
    status = 400 if what.get("problems") and "HX-Request" not in request.headers else 200
    plans = what.get("plans", [])
    left = sum(one.kind == "left" for one in plans)
    counts = told(roster_import.counts(plans) | {"left": left}, WOULD)
    addresses = request.POST.get("addresses", "").strip("\r\n")
    context = {"class": found, "counts": counts, "addresses": addresses, **what}
    return render(request, "classes/roster.html", context, status=status)


def told(counts: dict[str, int], words: dict[str, str]) -> str:
    """Only what happens to somebody."""
    people = counts | {"same": counts["stays"] + counts["waits"]}
    return ", ".join(f"{people[kind]} {said}" for kind, said in words.items() if people[kind])


def apply(request: HttpRequest, found: SchoolClass, read: roster.Roster) -> HttpResponse:
    try:
        with review_moves(request, found):
            done = roster_import.apply(found, read.rows)
    except Refused as refused:
        messages.error(request, str(refused))
        return redirect("classes:roster", found.pk)
    messages.success(request, f"{told(done, DONE)}.")
    # Programs that post a roster expect the redirect, and ask for the links themselves.
    if done["invites"] and "with_links" in request.POST:
        return show_new_links(request, found, matching.waiting(found).filter(token_hash=None))
    return redirect("classes:people", found.pk)


@login_required
@require_GET
def export(request: HttpRequest, pk: int) -> HttpResponse:
    """The roster as it is. Emails for instructors only: an assistant needs none to help."""
    found, may = require_staff(request, pk)
    record(found, "exported the roster")
    return download(request, found.file_name, *build_table(found, emails=may.manage))


def build_table(school_class: SchoolClass, *, emails: bool) -> tuple[list[str], list[list[Cell]]]:
    head = ["username", "name", "role", "joined"] + (["email"] if emails else [])
    rows: list[list[Cell]] = []
    for enrolment in names.by_last_name(school_class.memberships.select_related("user", "section")):
        user = enrolment.user
        # asked, and not in it yet
        joined = (
            enrolment.agreed_at.astimezone(school_class.zone).date().isoformat()
            if enrolment.agreed_at
            else ""
        )
        row = [user.username, enrolment.real_name, enrolment.role, joined]
        email = [enrolment.contact_email] if emails else []
        rows.append([*row, *email, *member_details.exported(enrolment)])
    return [*head, *member_details.EXPORTED], rows
