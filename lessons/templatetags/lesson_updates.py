from django import template

from labs.users import AnyUser
from lessons.access import rights
from lessons.content import merge
from lessons.models import Lesson
from lessons.publishing.revisions import compare_with_file

register = template.Library()


@register.filter
def can_be_updated_by(lesson: Lesson, user: AnyUser) -> bool:
    """Whether one click can merge the waiting course file with the edits."""
    return rights.may_publish(user, lesson) and not merge.conflicts(compare_with_file(lesson))
