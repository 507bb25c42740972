"""Saving and deleting form drafts. A page names the version that it last saw, and it can replace
or delete only that version.
"""

import uuid
from datetime import timedelta

from django.db import transaction
from django.db.models import QuerySet
from django.http import HttpRequest
from django.utils import timezone

from academy.accounts.models import User
from academy.form_drafts.models import FormDraft
from academy.site.refusals import Refused
from labs.users import AnyUser

DRAFTS_MAX = 1000  # of one author
KEPT_FOR = timedelta(days=180)
VERSION_FIELD = "draft_version"


class Conflict(Exception):
    """Another page has saved different content."""

    def __init__(self, draft: FormDraft) -> None:
        super().__init__("saved elsewhere")
        self.draft = draft


def drafts_of(author: AnyUser) -> QuerySet[FormDraft]:
    return FormDraft.objects.filter(author=author.pk)


@transaction.atomic
def save(author: User, key: str, content: str, version: str) -> str:
    """Returns the new version. Empty content deletes the draft, whose version is then "".
    Raises Conflict or Refused.
    """
    # There may be no draft to lock yet, so the author's pages queue on the account.
    User.objects.select_for_update(no_key=True).get(pk=author.pk)
    draft = drafts_of(author).filter(key=key).first()
    if draft is not None and draft.content == content:
        return str(draft.version)  # a retry after a lost reply
    if draft is not None and str(draft.version) != version:
        raise Conflict(draft)
    if not content:
        drafts_of(author).filter(key=key).delete()
        return ""
    if draft is None and drafts_of(author).count() >= DRAFTS_MAX:
        raise Refused(f"You have {DRAFTS_MAX} unfinished forms. Finish or discard some of them.")
    draft = draft or FormDraft(author=author, key=key)
    draft.content, draft.version = content, uuid.uuid4()
    draft.save()
    return str(draft.version)


def finish(request: HttpRequest, key: str) -> None:
    """Deletes the draft of a form that was accepted, unless another page has changed it since."""
    try:
        version = uuid.UUID(request.POST.get(VERSION_FIELD, ""))
    except ValueError:
        return  # the page had no draft
    drafts_of(request.user).filter(key=key, version=version).delete()


def expire() -> None:
    FormDraft.objects.filter(saved_at__lt=timezone.now() - KEPT_FOR).delete()
