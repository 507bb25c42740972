"""Runs that nobody uses do not stay for ever. Their chunks are gone from Redis an hour after the
last look; this is about their logs.
"""

from datetime import timedelta
from itertools import batched

from django.db.models import Q, QuerySet
from django.utils import timezone

from labs.hooks import Hook
from labs.models import Poster, Run

IDLE_DAYS = 90
POSTERS_MAX = 2000  # about 25 KB each; the shipped course has about 220
BATCH = 200  # at a time, so that no transaction is long


@Hook
def match_graded_runs() -> Q:
    """Matches the runs on which a mark rests."""
    raise NotImplementedError


def select_disposable() -> QuerySet[Run]:
    """The runs that the site may delete by itself, because no mark rests on them."""
    return Run.objects.exclude(match_graded_runs())


def expire_runs(days: int = IDLE_DAYS) -> int:
    """Delete runs without a name that were not played for `days` days; a name says that somebody
    wants to keep it. Returns how many.

    A shared copy is kept with its name, or while its link is followed.
    """
    is_idle, expired = Q(name="", used_at__lt=timezone.now() - timedelta(days=days)), 0
    idle = Run.objects.filter(is_idle).order_by().values_list("pk", flat=True)
    for batch in batched(idle, BATCH, strict=False):
        ids = list(select_disposable().filter(is_idle, pk__in=batch).values_list("pk", flat=True))
        Run.objects.filter(pk__in=ids).delete()
        expired += len(ids)
    return expired


def expire_posters() -> None:
    """Previews and earlier versions of labs leave posters behind. If a page still needs one that is
    deleted here, it orders it again.
    """
    oldest = Poster.objects.order_by("-pk").values("pk")[POSTERS_MAX:]
    Poster.objects.filter(pk__in=oldest).delete()
