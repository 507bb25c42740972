"""Two rights: `lessons.change_lesson` writes drafts, `lessons.publish_lesson` decides what readers
see. A lesson that somebody is holding back is theirs to publish, and their fellow instructors'.
"""

from django.core.exceptions import PermissionDenied
from django.http import HttpRequest

from labs.users import AnyUser, User, require_user
from lessons import hooks
from lessons.models import Lesson


def may_write(user: AnyUser) -> bool:
    return bool(user.is_active and user.is_staff and user.has_perm("lessons.change_lesson"))


def may_publish(user: AnyUser, lesson: Lesson | None = None) -> bool:
    is_publisher = may_write(user) and bool(user.has_perm("lessons.publish_lesson"))
    return is_publisher and not (lesson and is_held_from(user, lesson))


def is_held_from(user: AnyUser, lesson: Lesson) -> bool:
    """Somebody who cannot publish holds nothing back, because their lesson would be stuck."""
    if not lesson.is_held or lesson.held_by_id in (None, user.pk) or user.is_superuser:
        return False
    assert lesson.held_by
    return may_publish(lesson.held_by) and not hooks.teach_together(
        require_user(user), lesson.held_by
    )


def take_hold(user: User, lesson: Lesson) -> None:
    """Call it before a lesson is limited or withdrawn. One that is held keeps its holder."""
    if not lesson.is_held or lesson.held_by_id is None:
        lesson.held_by = user
        lesson.save(update_fields=["held_by"])


def require_writer(request: HttpRequest) -> User:
    if not may_write(request.user):
        raise PermissionDenied
    return require_user(request.user)


def require_publisher(request: HttpRequest, lesson: Lesson | None = None) -> None:
    if not may_publish(request.user, lesson):
        raise PermissionDenied
