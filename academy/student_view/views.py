from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.views.decorators.http import require_POST

from academy.classes.gates import require_staff
from academy.student_view.middleware import SESSION_KEY
from academy.web.local_addresses import keep_local


@login_required
@require_POST
def start(request: HttpRequest, pk: int) -> HttpResponse:
    """Begins the student view, or changes its section."""
    school_class, _ = require_staff(request, pk)
    sections = {"": None} | {str(one.pk): one.pk for one in school_class.sections.all()}
    section = request.POST.get("section", "")
    if section not in sections:
        raise Http404("The class has no such section.")
    request.session[SESSION_KEY] = [pk, sections[section]]
    if back := keep_local(request.POST.get("next", "")):
        return redirect(back)
    return redirect("classes:class", pk)


@login_required
@require_POST
def stop(request: HttpRequest, pk: int) -> HttpResponse:
    request.session.pop(SESSION_KEY, None)
    return redirect("classes:class", pk)
