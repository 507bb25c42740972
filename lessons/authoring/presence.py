"""Tracks who has a lesson open in the editor. This is a notice and not a lock, and an editor that
sends no heartbeat for a while counts as closed.
"""

from datetime import timedelta

from django.http import HttpRequest, HttpResponse, JsonResponse
from django.utils import timezone
from django.views.decorators.http import require_POST

from labs.users import User
from lessons.access import rights
from lessons.models import Lesson, OpenEditor

BEAT_S = 20
GONE_S = 70  # three beats lost


def record_presence(lesson: Lesson, user: User) -> None:
    OpenEditor.objects.update_or_create(
        lesson=lesson, user=user, defaults={"seen_at": timezone.now()}
    )


def list_other_editors(lesson: Lesson, user: User) -> list[str]:
    """Returns their names, sorted."""
    since = timezone.now() - timedelta(seconds=GONE_S)
    editors = (
        lesson.open_editors.filter(seen_at__gt=since).exclude(user=user).select_related("user")
    )
    return sorted(str(editor.user) for editor in editors)


@require_POST
def receive_heartbeat(request: HttpRequest, lesson: Lesson) -> HttpResponse:
    """Records that the page is still open, and returns the other editors and the published
    revision.
    """
    user = rights.require_writer(request)
    record_presence(lesson, user)
    published = lesson.standing.n if lesson.standing is not None else 0
    response = JsonResponse({"others": list_other_editors(lesson, user), "published": published})
    response["Cache-Control"] = "no-store"
    return response
