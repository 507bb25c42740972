"""A question from the bank that a whole class answers at once, for no marks.

The poll and its votes are kept in Redis, like the cues, and expire with them. Every function that
reads or writes them can raise RedisError.
"""

import secrets
import uuid
from collections import Counter
from dataclasses import dataclass
from typing import Any, Literal

import msgspec

from academy.lectures.cues import KEEP_SECONDS
from labs.live import stream
from lessons.item_bank import dealing, selection
from lessons.models import QuestionVersion

Stage = Literal["preview", "open", "revealed"]
OTHER_ANSWERS = "Other answers (rare ones stay private)"
QUOTED_MAX = 8


class Poll(msgspec.Struct, kw_only=True):
    id: str
    version_id: int
    dealt: dict[str, Any]
    stage: Stage = "preview"

    @property
    def votes_key(self) -> str:
        return f"lecture:votes:{self.id}"


class Vote(msgspec.Struct, frozen=True, kw_only=True):
    posted: str  # the form's fields, URL-encoded
    words: str
    is_right: bool


@dataclass(frozen=True, slots=True)
class Bar:
    words: str
    is_right: bool
    votes: int


def name_key(class_id: int) -> str:
    return f"lecture:{class_id}:poll"


def name_parked_key(class_id: int) -> str:
    return f"lecture:{class_id}:parked"


def decode_poll(stored: Any) -> Poll | None:
    return msgspec.json.decode(stored, type=Poll) if stored else None


def load_poll(class_id: int) -> Poll | None:
    return decode_poll(stream.connection().get(name_key(class_id)))


def select_voting(class_ids: list[int]) -> set[int]:
    stored: Any = stream.connection().mget(map(name_key, class_ids)) if class_ids else ()
    found = zip(class_ids, map(decode_poll, stored), strict=True)
    return {class_id for class_id, poll in found if poll and poll.stage == "open"}


def store_poll(class_id: int, poll: Poll) -> None:
    stream.connection().set(name_key(class_id), msgspec.json.encode(poll), ex=KEEP_SECONDS)


def deal_poll(version: QuestionVersion, stage: Stage, dealt: dict[str, Any] | None = None) -> Poll:
    """Deals one practice variant for everybody, so they can discuss it. Raises LabError."""
    dealt = dealt or dealing.deal(version, selection.generate_seed(), dealing.Purpose.PRACTICE)
    return Poll(id=secrets.token_hex(8), version_id=version.pk, dealt=dealt, stage=stage)


def begin_poll(class_id: int, version: QuestionVersion) -> None:
    poll = deal_poll(version, "preview")
    close_poll(class_id)
    store_poll(class_id, poll)


def close_poll(class_id: int) -> None:
    if poll := load_poll(class_id):
        stream.connection().delete(name_key(class_id), poll.votes_key)


def park_poll(class_id: int, lecture_id: uuid.UUID) -> None:
    """Takes the poll off the screens, and keeps it with its votes for a return to its slide."""
    poll: Any = stream.connection().get(name_key(class_id))
    pipe = stream.connection().pipeline()
    pipe.hset(name_parked_key(class_id), lecture_id.hex, poll or "")
    pipe.expire(name_parked_key(class_id), KEEP_SECONDS)
    pipe.delete(name_key(class_id))
    pipe.execute()


def load_parked(class_id: int, lecture_id: uuid.UUID) -> Poll | None:
    return decode_poll(stream.connection().hget(name_parked_key(class_id), lecture_id.hex))


def close_all(class_id: int) -> None:
    close_poll(class_id)
    parked: Any = stream.connection().hvals(name_parked_key(class_id))
    votes = (poll.votes_key for poll in map(decode_poll, parked) if poll)
    stream.connection().delete(name_parked_key(class_id), *votes)


def cast_vote(poll: Poll, user_id: int, vote: Vote) -> None:
    pipe = stream.connection().pipeline()
    pipe.hset(poll.votes_key, str(user_id), msgspec.json.encode(vote).decode())
    pipe.expire(poll.votes_key, KEEP_SECONDS)
    pipe.execute()


def load_votes(poll: Poll) -> dict[int, Vote]:
    stored: Any = stream.connection().hgetall(poll.votes_key)
    return {int(user): msgspec.json.decode(vote, type=Vote) for user, vote in stored.items()}


def tally_votes(votes: dict[int, Vote]) -> list[Bar]:
    """Quotes the most frequent answers. The totals go on the projector, so an answer that only one
    student gave is not quoted, unless it is the only right one.
    """
    counts = Counter((vote.words, vote.is_right) for vote in votes.values())
    bars = [Bar(words, is_right, count) for (words, is_right), count in counts.most_common()]
    right = [bar for bar in bars if bar.is_right]
    if len(right) > 1:  # such as numbers within the tolerance
        right = [Bar(f"{len(right)} different answers", True, sum(bar.votes for bar in right))]
    quoted = right + [bar for bar in bars if not bar.is_right and bar.votes > 1][:QUOTED_MAX]
    others = len(votes) - sum(bar.votes for bar in quoted)
    return [*quoted, Bar(OTHER_ANSWERS, False, others)] if others else quoted


def describe_state(poll: Poll | None, votes: int, is_staff: bool) -> str:
    """A text that changes whenever this member's page must change. Empty if it shows no poll."""
    if poll is None or (poll.stage == "preview" and not is_staff):
        return ""
    return f"{poll.id}-{poll.stage}-{votes if is_staff else 0}"
