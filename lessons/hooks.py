"""Hooks into the site, because lessons know nothing of classes, plans or attempts."""

from collections.abc import Iterator

from labs.hooks import Hook
from labs.users import AnyUser, User
from lessons.content.page_changes import Comparison
from lessons.models import Lesson


@Hook
def teach_together(user: User, other: User) -> bool:
    """Whether both are instructors of one class that is not archived."""
    raise NotImplementedError


@Hook
def count_other_planners(lesson: Lesson, user: User) -> int:
    """Counts the classes of other instructors that have the lesson in their plan."""
    raise NotImplementedError


@Hook
def may_see_question_file(user: AnyUser, name: str) -> bool:
    """Whether the user may see a question that shows this file."""
    raise NotImplementedError


@Hook
def list_page_uses(number: str, asker: User | None) -> Iterator[tuple[str, str]]:
    """Pairs of a page's name and the words for the plan or the link that uses it."""
    raise NotImplementedError


@Hook
def follow_pages(comparison: Comparison) -> None:
    """Updates whatever stores pages by name, within the transaction that publishes them."""
    raise NotImplementedError


@Hook
def plan_added_pages(lesson: Lesson) -> None:
    """Puts the new pages that a class has added into its plan."""
    raise NotImplementedError
