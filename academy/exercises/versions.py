"""Saving code without losing any.

The last save wins, and what it replaces stays as a version. The one exception is ordinary typing,
which is collected into one version for some minutes. A page names the digest of the code that it
started from, so it never overwrites the version of another page.
"""

from datetime import timedelta
from difflib import unified_diff
from hashlib import blake2b

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import F, Max, Q
from django.utils import timezone

from academy.exercises import modules
from academy.exercises.models import Submission, Version
from academy.exercises.workspaces import Workspace
from academy.judging.models import State
from academy.judging.requests import lock_user
from academy.quizzes.attempts import lifecycle
from academy.quizzes.models import AttemptItem
from academy.quizzes.pages import presentation
from academy.site.refusals import Refused
from academy.web.save_order import OVERTAKEN, UNORDERED, SaveOrder
from labs import clock
from labs.users import require_user

VERSIONS_MAX = 100  # in one workspace
RECENT = 20  # versions that stay, whatever their kind
COMPARED_LINES_MAX = 1000
TYPING = timedelta(minutes=5)
TYPED_LINES_MAX = 2  # a save that changes or removes more lines is not ordinary typing

Kind = Version.Kind


def digest(source: str) -> str:
    return blake2b(source.encode(), digest_size=12).hexdigest()


def save(
    workspace: Workspace, source: str, kind: str, base: str = "", order: SaveOrder = UNORDERED
) -> Version:
    """Make `source` the code of the workspace. Raises Over where its attempt has ended, and Refused
    where its page has saved again since.
    """

    def read(held: AttemptItem) -> lifecycle.Sent:
        # A save that is too late must not displace an earlier one that counts.
        if order.is_overtaken(will_store=held.attempt.surely_runs_at(clock.now())):
            raise Refused(OVERTAKEN)
        return as_answer(held, source)

    if item := workspace.item:
        before = workspace.source
        saved = lifecycle.save_read(item.attempt_id, require_user(workspace.user), item.slot, read)
        item.draft = saved.draft
        if before != workspace.exercise.starter.text:  # perhaps typed on the page of the attempt
            keep(workspace, before, Kind.AUTOMATIC)
    return keep(workspace, source, kind, base, order)


def restore(workspace: Workspace, id: str) -> Version:
    """The code of a version becomes the newest; without an id, the starter file. Raises Refused."""
    try:
        source = workspace.history.get(pk=id).source if id else workspace.exercise.starter.text
    except (Version.DoesNotExist, ValidationError) as error:
        raise Refused("This version is no longer stored.") from error
    if modules.is_missing(require_user(workspace.user), source):
        raise Refused(modules.GONE)
    return save(workspace, source, Kind.RESTORED)


def as_answer(item: AttemptItem, source: str) -> lifecycle.Sent:
    fields = {name: [value] for name, value in (item.draft or {}).items()} | {"source": [source]}
    return lifecycle.Sent(answer=presentation.read(item, fields), base_rev=item.draft_rev)


@transaction.atomic
def keep(
    workspace: Workspace, source: str, kind: str, base: str = "", order: SaveOrder = UNORDERED
) -> Version:
    lock_user(require_user(workspace.user).pk)
    if order.is_overtaken():
        raise Refused(OVERTAKEN)
    newest = workspace.versions.first()
    if newest and (newest.source == source or is_typing(newest, source, base)):
        if newest.kind == Kind.AUTOMATIC or kind == Kind.SAVED:
            newest.source, newest.kind, newest.saved_at = source, kind, timezone.now()
            newest.save()
        return newest
    number = workspace.versions.aggregate(last=Max("number", default=0))["last"] + 1
    made = Version.objects.create(**workspace.columns, number=number, kind=kind, source=source)
    prune(workspace)
    return made


def is_typing(newest: Version, source: str, base: str) -> bool:
    gone = set(newest.source.splitlines()) - set(source.splitlines())
    return (
        newest.kind == Kind.AUTOMATIC
        and base == digest(newest.source)
        and timezone.now() - newest.created_at < TYPING
        and len(gone) <= TYPED_LINES_MAX
    )


def prune(workspace: Workspace) -> None:
    """Old automatic versions go first, and those that the student saved go last."""
    older = workspace.versions.exclude(pk__in=workspace.versions.values("pk")[:RECENT])
    ranked = older.alias(automatic=Q(kind=Kind.AUTOMATIC), saved=Q(kind=Kind.SAVED))
    spare = ranked.order_by("automatic", "-saved", "-saved_at")[VERSIONS_MAX - RECENT :]
    Version.objects.filter(pk__in=spare.values("pk")).delete()


def history(workspace: Workspace) -> list[tuple[Version, Submission | None]]:
    """Newest first, each with the last run of the tests on it."""
    done = workspace.submissions.filter(kind=Submission.Kind.TESTS, state=State.DONE)
    tested = {one.version_id: one for one in done.defer("source", "story").reverse()}
    listed = workspace.history.defer("source").annotate(attempt=F("item__attempt__number"))
    return [(one, tested.get(one.pk)) for one in listed]


def difference(old: str, new: str) -> str:
    """A unified diff, without the names of files."""
    before, after = old.splitlines(), new.splitlines()
    if max(len(before), len(after)) > COMPARED_LINES_MAX:
        return f"Files of more than {COMPARED_LINES_MAX} lines are not compared."
    return "\n".join(list(unified_diff(before, after, lineterm=""))[2:])
