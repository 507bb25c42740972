"""The page on which an instructor decides undecided cells, a group at a time."""

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from academy.classes.gates import require_instructor_of_open_class
from academy.formats.plurals import counted
from academy.gradebook import grade_changes, undecided
from academy.site.refusals import Refused
from labs.users import LoggedInRequest

TITLES = {"zero": "Count the work as 0", "exempt": "Exempt from the work"}


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
def decide_cells(request: LoggedInRequest, pk: int) -> HttpResponse:
    """The page of final grades posts its groups here too, with `finalising`."""
    school_class = require_instructor_of_open_class(request, pk)
    if request.method != "POST":
        page = {"class": school_class, "groups": undecided.list_groups(school_class)}
        return render(request, "gradebook/undecided.html", page)
    digest, choice = request.POST.get("group", ""), request.POST.get("choice", "")
    is_finalising, title = "finalising" in request.POST, TITLES.get(choice, "Decide the cells")
    try:
        with grade_changes.review(request, school_class, title=title, confirms_one_cell=True):
            count = undecided.decide_group(
                school_class, digest, choice, actor=request.user, is_finalising=is_finalising
            )
    except Refused as refused:
        messages.error(request, str(refused))
    else:
        messages.success(request, f"Decided {counted(count, 'cell')}.")
    return redirect("gradebook:final" if is_finalising else "gradebook:undecided", pk)
