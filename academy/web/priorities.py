"""Which requests go first when the site is busy, and how long each may wait.

This is decided before Django sees a request, so only its method, path and headers are known.
"""

import hashlib
import re
import uuid
from dataclasses import dataclass
from typing import Any

# The launcher needs only `REPLY_S_MAX`, and would hold 10 MB of Django for as long as it runs.
lazy from django.conf import settings
lazy from django.http import parse_cookie


@dataclass(frozen=True, slots=True)
class Priority:
    rank: int  # lower goes first
    wait_s_max: float  # after that, the site replies that it is busy
    keeps_place: bool = False  # or else it has the browser send the request again: see `busy`
    is_urgent: bool = False  # labs and marking pause for a queue of these: see `rush`
    is_repeatable: bool = False  # its view recognises a request that it has had before


# It still counts if the browser has given up by then.
ANSWER = Priority(0, 300, is_urgent=True, is_repeatable=True)
# Many proxies give up after 60 s, and their error page does not retry.
INVIGILATION = Priority(0, 50, keeps_place=True)
EXAM = Priority(1, 50, keeps_place=True, is_urgent=True)
# A class polls most in its last minutes, when receipts matter more. The next poll follows anyway.
POLL = Priority(2, 3)
BEGIN = Priority(3, 50, keeps_place=True, is_urgent=True, is_repeatable=True)
ENTRY = Priority(4, 50, keeps_place=True)
ORDINARY = Priority(4, 50)
# What a proxy must wait for a reply, and a supervisor for a process to stop: see `lifespan`.
REPLY_S_MAX = ANSWER.wait_s_max + 30

ATTEMPT = r"/attempts/([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})/"
SAVES = "draft|upload|lab/choose|code/(?:save|upload)|design/save"
ON_CALL = "on-call/[0-9a-f-]{36}/(?:act|post-mortem)"
ANSWERS = re.compile(ATTEMPT + rf"(?:submit|drafts|\d+/(?:{SAVES})|{ON_CALL})/")
HAND_INS = re.compile(r"/exercises/[^/]+/hand-in/upload/")  # the view finds the attempt
POLLS = re.compile(ATTEMPT + "clock/")
# Extra time and notices are posted here, and must not wait behind a class that opens its pages.
STAFF_ACTIONS = re.compile(r"/classes/\d+/quizzes/\d+/(?:live|notices|wording)/")
# An attempt's clock is already running, and staff give extra time on a class's quiz pages.
EXAM_PAGES = re.compile(r"/attempts/(?!.*/status/)|/classes/\d+/(?:quizzes|assessments)/")
BEGINNINGS = re.compile(r"/quizzes/[^/]+/begin/")
ENTRIES = re.compile(r"/$|/(?:accounts|lti|quizzes)/")  # the way there


def classify(scope: Any) -> Priority:
    if find_line(scope):
        return ANSWER
    if scope["method"] == "POST" and STAFF_ACTIONS.match(scope["path"]):
        return INVIGILATION
    if POLLS.fullmatch(scope["path"]):
        return POLL
    if EXAM_PAGES.match(scope["path"]):
        return EXAM
    if scope["method"] == "POST" and BEGINNINGS.fullmatch(scope["path"]):
        return BEGIN
    return ENTRY if ENTRIES.match(scope["path"]) else ORDINARY


def identify_visitor(scope: Any) -> int:
    """A hash of the sender's session, token or else CSRF cookie. It is never the address, which a
    whole class may share. All requests without any of these count as one visitor.
    """
    headers = dict(scope["headers"])
    cookies = parse_cookie(headers.get(b"cookie", b"").decode("latin-1"))
    scheme, _, token = headers.get(b"authorization", b"").partition(b" ")
    return hash(
        cookies.get(settings.SESSION_COOKIE_NAME)
        or (scheme.lower() == b"bearer" and token.strip())
        or cookies.get(settings.CSRF_COOKIE_NAME, "")
    )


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
