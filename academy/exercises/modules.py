"""The WebAssembly modules that students upload.

The code of such a node is still a text: a line that names the module, then the source files that
came with it (`lessons.questions.programs`). So versions, answers, late answers and regrades treat
it like Python. A name is looked up among the student's own modules only.

The web process never parses a module. That happens in a jail, on a sandbox worker.
"""

import zlib
from collections.abc import Iterable
from typing import Any

from django.db import transaction
from django.db.models import Q, QuerySet, Sum
from django.db.models.fields.json import KT
from django.db.models.functions import Left, Length
from django.utils import timezone

from academy.accounts.models import User
from academy.exercises.models import StoredModule, Submission, Version
from academy.judging.requests import lock_user
from academy.quizzes.models import Attempt, AttemptItem, ResponseEvent
from academy.site.refusals import Refused
from labs.exercises import registry, starters
from labs.exercises.definition import Exercise
from labs.exercises.rules import Undecided
from labs.sandbox.student.programs import Module, Source
from lessons.questions.programs import MODULE_LINE_MAX, find_module

RECENT = 10  # modules of one student that stay although nothing needs them
STORED_BYTES_MAX = 300_000_000  # of one student, compressed; about 300 modules in Go
GONE = "The module of this version is no longer stored. Upload it again."


def is_accepted(exercise: Exercise) -> bool:
    return "go" in starters.languages(exercise)


def store(user: User, module: Module) -> None:
    """Raises Refused."""
    data, own = zlib.compress(module.data, 3), StoredModule.objects.filter(user=user)
    with transaction.atomic():
        lock_user(user.pk)
        if own.filter(digest=module.digest).update(uploaded_at=timezone.now()):
            return
        old = own.exclude(pk__in=own.order_by("-uploaded_at").values("pk")[: RECENT - 1])
        old.exclude(digest__in=list_needed(user.pk)).delete()
        used = own.aggregate(size=Sum(Length("data"), default=0))["size"]
        if used + len(data) > STORED_BYTES_MAX:
            raise Refused(
                f"The modules in your attempts take up {used // 10**6} MB, which is the limit. "
                "Ask your instructor."
            )
        StoredModule.objects.create(user=user, digest=module.digest, data=data)


def list_needed(user_id: int) -> set[str]:
    """The modules in answers, in the queue, and in the newest version of each workspace."""
    versions = Version.objects.filter(user=user_id).order_by("slug", "item_id", "-saved_at")
    return (
        list_answered(Attempt.objects.filter(user=user_id))
        | find_named(versions.distinct("slug", "item_id"), "source")
        | find_named(Submission.unfinished().filter(user=user_id), "source")
    )


def list_answered(attempts: QuerySet[Attempt]) -> set[str]:
    """The modules that a mark, a regrade or the acceptance of a late answer can need."""
    kinds = Q(
        kind__in=(ResponseEvent.Kind.FINAL, ResponseEvent.Kind.LATE, ResponseEvent.Kind.ASIDE)
    )
    events = ResponseEvent.objects.filter(kinds, item__attempt__in=attempts)
    items = AttemptItem.objects.filter(attempt__in=attempts)
    return find_named(events, KT("answer__source")) | find_named(items, KT("draft__source"))


def find_named(rows: QuerySet[Any], source: Any) -> set[str]:
    heads: Iterable[str | None] = rows.values_list(Left(source, MODULE_LINE_MAX), flat=True)
    return {find_module(head) for head in heads if head} - {""}


def is_missing(user: User, source: str) -> bool:
    digest = find_module(source)
    return bool(digest) and not StoredModule.objects.filter(user=user, digest=digest).exists()


def load_program(submission: Submission) -> Source:
    """The program to judge. A module compiles once, so use one result for a whole job. Raises
    Undecided.
    """
    digest = find_module(submission.source)
    if not digest or not is_accepted(registry.find(submission.slug)):
        return submission.source
    stored = StoredModule.objects.filter(user=submission.user_id, digest=digest).first()
    if stored is None:
        raise Undecided(GONE)
    return Module(unpack(stored))


def unpack(stored: StoredModule) -> bytes:
    return zlib.decompress(stored.data)
