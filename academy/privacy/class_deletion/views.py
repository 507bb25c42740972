from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET, require_http_methods, require_safe
from django_htmx.http import HttpResponseClientRedirect

from academy.accounts.recent_login import ask_for_login
from academy.classes.gates import require_instructor
from academy.classes.models import SchoolClass
from academy.privacy.class_deletion import deletion, export, records
from academy.privacy.class_deletion.forms import ConfirmationForm
from academy.quizzes.models import Attempt
from academy.site.refusals import Refused
from labs.users import LoggedInRequest


def find_archived_class(request: HttpRequest, pk: int) -> SchoolClass:
    school_class = require_instructor(request, pk)
    if not school_class.archived:
        raise Http404(deletion.NOT_ARCHIVED)
    return school_class


@login_required
@require_GET
@never_cache
def export_records(request: HttpRequest, pk: int) -> HttpResponse:
    school_class = find_archived_class(request, pk)
    name = f"{school_class.file_name}-records.zip"
    return HttpResponse(
        export.export_records(school_class),
        content_type="application/zip",
        headers={"Content-Disposition": f'attachment; filename="{name}"'},
    )


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
def delete_class(request: HttpRequest, pk: int) -> HttpResponse:
    """Shows the preview, or deletes the class once its name has been typed."""
    school_class = find_archived_class(request, pk)
    form = ConfirmationForm(school_class, request.POST if request.method == "POST" else None)
    if form.is_valid():
        if question := ask_for_login(request):
            return question
        try:
            deletion.delete_class(pk)
        except Refused as refused:
            form.add_error(None, str(refused))
        else:
            if SchoolClass.objects.filter(pk=pk).exists():
                return redirect("class_deletion:progress", pk)
            return report_deletion(request, school_class.name)
    page = {"class": school_class, "form": form, "counts": records.count_records(school_class)}
    return render(request, "privacy/delete_class.html", page, status=422 if form.errors else 200)


@login_required
@require_safe
@never_cache
def show_progress(request: LoggedInRequest, pk: int) -> HttpResponse:
    """Only for whoever asked for the deletion, because the class has no members any more."""
    entry = deletion.find_entry(pk)
    if entry is None or entry.actor_id != request.user.pk:
        raise Http404("You have not deleted this class.")
    if not SchoolClass.objects.filter(pk=pk).exists():
        return report_deletion(request, entry.object_repr)
    counts: Any = entry.changes
    total, left = int(counts[records.ATTEMPTS][0]), Attempt.objects.filter(school_class=pk).count()
    page = {"name": entry.object_repr, "done": total - left, "total": total}
    return render(request, "privacy/deleting_class.html", page)


def report_deletion(request: HttpRequest, name: str) -> HttpResponse:
    messages.success(request, f"{name} and its records were deleted.")
    url = reverse("classes:classes")
    return HttpResponseClientRedirect(url) if "HX-Request" in request.headers else redirect(url)
