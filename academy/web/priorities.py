"""Which requests go first when the site is busy, and how long each may wait.

This is decided before Django sees a request, so only its method, path and headers are known.
"""

import hashlib
import re
import uuid
from dataclasses import dataclass
from typing import Any


@dataclass(frozen=True, slots=True)
class Priority:
    rank: int  # lower goes first
    wait_s_max: float  # after that, the site replies that it is busy


ANSWER = Priority(0, 300)  # it still counts if the browser has given up by then
ATTEMPT_PAGE = Priority(1, 50)  # the questions, whose clock is already running, or the receipt
EXAM = Priority(2, 50)  # many proxies give up after 60 s, and their error page does not retry
ORDINARY = Priority(3, 50)  # as long, since a refused request would return to the end of the queue
POLL = Priority(3, 3)  # the next one follows anyway
# What a proxy must wait for a reply, and a supervisor for a process to stop: see `lifespan`.
REPLY_S_MAX = ANSWER.wait_s_max + 30

ATTEMPT = r"/attempts/([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})/"
SAVES = "draft|upload|lab/choose|code/(?:save|upload|submit/upload)|design/save"
ON_CALL = "on-call/[0-9a-f-]{36}/(?:act|post-mortem)"
ANSWERS = re.compile(ATTEMPT + rf"(?:submit|drafts|\d+/(?:{SAVES})|{ON_CALL})/")
HAND_INS = re.compile(r"/exercises/[^/]+/hand-in/upload/")  # the view finds the attempt
POLLS = re.compile(ATTEMPT + "clock/")
# The pages on which students reach and take an exam, and on which staff give extra time.
EXAM_PAGES = re.compile(
    r"/$|/(?:static|accounts|form-drafts|lti|quizzes)/|/attempts/(?!.*/status/)|/classes/\d+/quizzes/"
    r"|/exercises/[^/]+/submit/$"
)


def classify(scope: Any) -> Priority:
    if find_line(scope):
        return ANSWER
    if re.fullmatch(ATTEMPT, scope["path"]):
        return ATTEMPT_PAGE
    if POLLS.fullmatch(scope["path"]):
        return POLL
    return EXAM if EXAM_PAGES.match(scope["path"]) else ORDINARY


def find_line(scope: Any) -> uuid.UUID | str | None:
    """What `arrivals` lists an answer under: its attempt, or else the hash of its sender's token.
    None if the request is not an answer.
    """
    if scope["method"] == "POST" and HAND_INS.fullmatch(scope["path"]):
        token = dict(scope["headers"]).get(b"authorization", b"").partition(b" ")[2].strip()
        return hashlib.sha256(token).hexdigest() if token else None
    return find_answered_attempt(scope)


def find_answered_attempt(scope: Any) -> uuid.UUID | None:
    """The attempt that this request saves an answer to, or hands in."""
    found = ANSWERS.fullmatch(scope["path"]) if scope["method"] == "POST" else None
    return uuid.UUID(found[1]) if found else None
