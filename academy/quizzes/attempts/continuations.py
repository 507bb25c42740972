"""An attempt and those that continue it are versions of one paper, of which at most one counts."""

from collections.abc import Collection, Iterable
from uuid import UUID

from academy.quizzes import signals
from academy.quizzes.attempts import challenges
from academy.quizzes.models import Attempt, State
from labs.models import Run


def list_versions(attempt: Attempt, among: Collection[Attempt] | None = None) -> list[Attempt]:
    """Including the attempt itself. `among`: the student's attempts, in the order of numbers."""
    if among is None:
        own = Attempt.objects.filter(user=attempt.user_id, quiz=attempt.quiz_id)
        among = list(own.filter(school_class=attempt.school_class_id).order_by("number"))
    originals: dict[UUID | None, UUID] = {}
    for other in among:
        originals[other.pk] = originals.get(other.continues_id, other.pk)
    return [other for other in among if originals[other.pk] == originals[attempt.pk]]


def find_current(versions: Iterable[Attempt]) -> Attempt | None:
    return next((version for version in versions if version.state != State.VOIDED), None)


def move_work(source: Attempt, target: Attempt) -> None:
    """Runs, code, designs and nights on call belong to the version that counts."""
    pairs = list(zip(source.items.all(), target.items.all(), strict=True))
    for old, new in pairs:
        old.runs.update(item=new)
        played = Run.objects.filter(owner=source.user_id, place=challenges.place_of(old))
        played.update(place=challenges.place_of(new))
    signals.reopened.send(sender=Attempt, items={old.pk: new.pk for old, new in pairs})
