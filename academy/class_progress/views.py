"""The Progress tab of a class. As in the gradebook, an assistant starts with their own sections
and may look at the others.
"""

from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from academy.audit.models import record
from academy.class_progress import sharing, standings, table
from academy.class_progress.forms import MessageForm
from academy.classes import members, paging
from academy.classes.gates import require_instructor_of_open_class, require_staff
from academy.classes.models import SchoolClass
from academy.form_drafts import store as form_drafts
from academy.formats.plurals import counted
from academy.gradebook import section_filter
from academy.gradebook.section_filter import SectionFilter
from academy.mail import mailings, outbox
from academy.site.refusals import Refused
from academy.tables.downloads import download
from academy.web.local_addresses import keep_local
from labs.users import LoggedInRequest

REMINDER = {
    "subject": "Catching up",
    "text": "Some of your work for this class is overdue. Your home page lists it and shows where "
    "to go on.\n\nIf something is in your way, please tell me, and we will find a solution.",
}


def choose_section(
    request: LoggedInRequest, school_class: SchoolClass
) -> tuple[list[SectionFilter], SectionFilter]:
    offered = section_filter.list_filters(school_class, request.user)
    return offered, section_filter.find_filter(
        offered, request.GET.get("section", section_filter.MINE)
    )


@login_required
@require_safe
@never_cache
def show_class(request: LoggedInRequest, pk: int) -> HttpResponse:
    found, may = require_staff(request, pk)
    offered, section = choose_section(request, found)
    progress = standings.load_section(found, section)
    order, search = request.GET.get("sort", ""), paging.read_search(request)
    ordered = progress.sort(order) if progress else []
    rows = [standing for standing in ordered if paging.is_found(standing.enrolment, search, may)]
    page = {
        "class": found,
        "may": may,
        "progress": progress,
        "rows": paging.select_page(request, rows),
        "search": search,
        "order": order if order in ("name", "active") else "",
        "sections": offered,
        "section": section,
    }
    return render(request, "class_progress/class.html", page)


@login_required
@require_safe
@never_cache
def show_student(request: HttpRequest, pk: int, enrolment: int) -> HttpResponse:
    found, may = require_staff(request, pk)
    student = get_object_or_404(sharing.list_students(found), pk=enrolment)
    progress = standings.load(found, [student])
    if progress is None:
        return redirect("class_progress:class", pk)
    page = {"class": found, "may": may, "progress": progress, "standing": progress.standings[0]}
    return render(request, "class_progress/student.html", page)


@login_required
@require_safe
@never_cache
def export(request: LoggedInRequest, pk: int) -> HttpResponse:
    found, _ = require_staff(request, pk)
    progress = standings.load_section(found, choose_section(request, found)[1])
    if progress is None:
        return redirect("class_progress:class", pk)
    record(found, "exported its progress")
    rows = [table.list_cells(progress, one) for one in progress.standings]
    return download(request, f"{found.file_name}-progress", table.list_heads(progress), rows)


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
def write(request: LoggedInRequest, pk: int) -> HttpResponse:
    """To those who are behind in a `section`, or to one `student`."""
    found = require_instructor_of_open_class(request, pk)
    only = request.GET.get("student", "")
    section = section_filter.EVERYBODY if only else choose_section(request, found)[1]
    progress = standings.load_section(found, section)
    if progress is None:
        return redirect("class_progress:class", pk)
    draft_key = f"reminder:{pk}:{only[:20]}"
    students = [one.enrolment for one in progress.standings]
    data = request.POST if request.method == "POST" else None
    form = MessageForm(students, data, initial=None if only else REMINDER)
    if form.is_valid() and send(request, found, form):
        form_drafts.finish(request, draft_key)
        return redirect("mail:announcements", pk)
    wanted = {only} if only else {str(one.enrolment.pk) for one in progress.behind}
    ticked = wanted if data is None else set(data.getlist("to"))
    readers = mailings.subscribers("announcements").filter(school_class=found)
    page: dict[str, Any] = {
        "class": found,
        "form": form,
        "rows": [one for one in progress.sort("") if str(one.enrolment.pk) in wanted | ticked],
        "ticked": {one.pk for one in students if str(one.pk) in ticked},
        "is_mailed": outbox.is_on(),
        "readers": set(readers.values_list("pk", flat=True)),
        "draft_key": draft_key,
    }
    return render(request, "class_progress/write.html", page)


def send(request: LoggedInRequest, school_class: SchoolClass, form: MessageForm) -> bool:
    try:
        mailed = mailings.announce(school_class, request.user, **form.cleaned_data)
    except Refused as refused:
        form.add_error(None, str(refused))
        return False
    count = counted(len(form.cleaned_data["to"]), "student")
    by_mail = f" It is being mailed to {mailed} of them." if outbox.is_on() else ""
    messages.success(request, f"Your message is on the home page of {count}.{by_mail}")
    return True


@login_required
@require_POST
def switch(request: HttpRequest, pk: int) -> HttpResponse:
    found = require_instructor_of_open_class(request, pk)
    on = request.POST.get("show") == "on"
    try:
        sharing.switch(found, on=on)
    except Refused as refused:
        messages.error(request, str(refused))
    else:
        shown = "Progress is on. Each student appears here once they have seen the notice."
        messages.success(request, shown if on else "Progress is off, and private again.")
    return redirect("class_progress:class", pk)


@login_required
@require_POST
def confirm_notice(request: HttpRequest, pk: int) -> HttpResponse:
    uninformed = sharing.list_uninformed(request)
    for enrolment in (one for one in uninformed if one.school_class_id == pk):
        members.note_progress_notice(enrolment)
    return redirect(keep_local(request.POST.get("next", "")) or "home")
