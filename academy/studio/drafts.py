"""Making and saving designs. A save names the revision that it started from, so that no page
overwrites another without knowing.
"""

import unicodedata
from collections.abc import Mapping
from typing import Any

from django.db import transaction
from django.utils import timezone

from academy.accounts.models import User
from academy.judging.requests import lock_user
from academy.quizzes.attempts import lifecycle
from academy.quizzes.attempts.refusals import Conflict
from academy.quizzes.pages.drafts import identify
from academy.site.refusals import Refused
from academy.studio.models import NAME_MAX, Design
from academy.studio.workspaces import Workspace
from labs.catalog.studio.design import plain
from labs.studio import library
from labs.users import require_user

DESIGNS_MAX = 200  # of one user, besides the chapters of their shop


@transaction.atomic
def create(user: User, name: str, slug: str, drawing: dict[str, Any], **more: Any) -> Design:
    """A name that the user has already gets a number. Raises Refused."""
    lock_user(user.pk)
    own = Design.objects.filter(user=user, item=None, is_chapter=False, brief={})
    taken = list(own.values_list("name", flat=True))
    if len(taken) >= DESIGNS_MAX:
        raise Refused(f"You have {DESIGNS_MAX} designs, which is the limit. Delete some of them.")
    names = [name[:NAME_MAX], *(f"{name[: NAME_MAX - 6]} ({n + 2})" for n in range(len(taken)))]
    free = next((one for one in names if one not in taken), names[0])
    return Design.objects.create(user=user, name=free, slug=slug, drawing=drawing, **more)


def save(
    workspace: Workspace,
    drawing: dict[str, Any],
    revision: int,
    fields: Mapping[str, Any] | None = None,
) -> int:
    """The new revision. `fields`: those of the request. Raises Conflict, and Over where the attempt
    has ended.
    """
    if item := workspace.design.item:
        brief = workspace.task.brief  # a chapter's start is a whole design, so it is an answer
        blank = not brief.chapter and drawing == plain(library.starter(brief))
        sent = identify(fields or {}, None if blank else drawing, revision)
        return lifecycle.save(
            item.attempt_id, require_user(workspace.user), item.slot, sent
        ).draft_rev
    row = Design.objects.filter(pk=workspace.design.pk)
    outdated = row.filter(revision=revision).exclude(drawing=drawing)
    if outdated.update(drawing=drawing, revision=revision + 1, saved_at=timezone.now()):
        return revision + 1
    if same := row.filter(drawing=drawing).first():
        return same.revision
    raise Conflict([])


def read_name(typed: str) -> str:
    name = " ".join(typed.split())
    if not 0 < len(name) <= NAME_MAX or {"Cc", "Cs"} & set(map(unicodedata.category, name)):
        raise Refused(f"A name needs 1 to {NAME_MAX} characters that can be printed.")
    return name
