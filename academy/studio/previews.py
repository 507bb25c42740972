"""The briefs that are dealt for marks, for those who teach. No page shows our designs for them."""

import secrets

from django.contrib.auth.decorators import login_required
from django.core.exceptions import PermissionDenied
from django.http import Http404, HttpResponse
from django.shortcuts import render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from academy.classes.access import STAFF
from academy.classes.models import Membership
from academy.studio import briefs
from labs.studio.dealt import pools
from labs.users import LoggedInRequest
from lessons.access.rights import may_write


@login_required
@require_safe
@never_cache
def dealt(request: LoggedInRequest) -> HttpResponse:
    """The instance `?brief=` as students read it, and a list of the whole pool."""
    taught = Membership.objects.agreed().filter(user=request.user.pk, role__in=STAFF)
    if not (may_write(request.user) or taught.exists()):
        raise PermissionDenied
    pool = pools.list_graded()
    codes = [instance.code for instance in pool]
    code = request.GET.get("brief", codes[0])
    if code not in codes:
        raise Http404("The pool has no such brief.")
    shown = pool[codes.index(code)]
    page = {
        "pool": pool,
        "shown": shown,
        "task": briefs.Task(shown.make_brief()),
        "another": secrets.choice(pools.list_unfamiliar(pool, [code])),
    }
    return render(request, "studio/dealt.html", page)
