"""The requests of `static/js/drafts/draft.js`."""

from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, JsonResponse
from django.middleware.csrf import get_token
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST, require_safe

from academy.classes.models import Membership, Role
from academy.form_drafts import store
from academy.form_drafts.models import KEY_MAX
from academy.site.refusals import Refused
from labs.users import AnyUser, require_user

CONTENT_MAX = 200_000


@require_safe
@never_cache
def session(request: HttpRequest) -> JsonResponse:
    """Who is logged in now, and the token for forms, which a login in another tab changes."""
    return JsonResponse({"user": request.user.pk, "csrf": get_token(request)})


def is_staff_anywhere(user: AnyUser) -> bool:
    teaching = Membership.objects.filter(user=user.pk).exclude(role=Role.STUDENT)
    return bool(user.is_authenticated and (user.is_staff or teaching.exists()))


@require_POST
@never_cache
def save(request: HttpRequest) -> JsonResponse:
    """200 {version}, 409 {version, content} with the other page's draft, or 422 {text}."""
    # `user` is whose page it is: somebody else may have logged in with this browser since.
    if request.POST.get("user") != str(request.user.pk) or not is_staff_anywhere(request.user):
        raise PermissionDenied
    key, content, version = (request.POST.get(name, "") for name in ("key", "content", "version"))
    try:
        if not 0 < len(key) <= KEY_MAX:
            raise Refused("The request does not name a form. Reload the page.")
        if len(content) > CONTENT_MAX:
            raise Refused(f"A form can keep up to {CONTENT_MAX:,} characters.")
        return JsonResponse(
            {"version": store.save(require_user(request.user), key, content, version)}
        )
    except store.Conflict as conflict:
        theirs = {"version": conflict.draft.version, "content": conflict.draft.content}
        return JsonResponse(theirs, status=409)
    except Refused as refused:
        return JsonResponse({"text": str(refused)}, status=422)
