from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.exceptions import PermissionDenied
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST, require_safe
from django_htmx.http import HttpResponseClientRedirect

from academy.classes.access import may_open_classes
from academy.classes.gates import require_instructor
from academy.classes.models import SchoolClass
from academy.privacy.class_deletion import deletion
from academy.sample_class import building
from academy.site.refusals import Refused
from labs.users import LoggedInRequest


def find_managed_sample(request: HttpRequest, pk: int) -> SchoolClass:
    sample = require_instructor(request, pk)
    if not sample.is_sample:
        raise Http404("This is not a sample class.")
    return sample


@login_required
@require_POST
def explore(request: LoggedInRequest) -> HttpResponse:
    if not may_open_classes(request.user):
        raise PermissionDenied
    try:
        return redirect("sample_class:progress", building.open_sample(request.user).pk)
    except Refused as refused:
        messages.error(request, str(refused))
        return redirect("classes:classes")


@login_required
@require_safe
@never_cache
def show_progress(request: HttpRequest, pk: int) -> HttpResponse:
    """Leads on to the class as soon as it is complete."""
    sample = find_managed_sample(request, pk)
    is_building, done = building.is_building(sample), building.count_students(sample)
    if done >= building.STUDENTS:
        url = reverse("classes:class", args=[pk])
        return HttpResponseClientRedirect(url) if "HX-Request" in request.headers else redirect(url)
    page = {"sample": sample, "is_building": is_building, "done": done, "total": building.STUDENTS}
    return render(request, "sample_class/progress.html", page)


@login_required
@require_POST
def remove(request: HttpRequest, pk: int) -> HttpResponse:
    deletion.delete_class(find_managed_sample(request, pk).pk)
    messages.success(request, "The sample class and its simulated students were removed.")
    return redirect("classes:classes")
