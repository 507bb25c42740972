"""What the nodes send. An `id` names one attempt, and is higher for a later one."""

import msgspec

from labs.engine.node import Message

# Logging in at the shop


class Hello(Message, frozen=True):
    id: int


class Prompt(Message, frozen=True):
    id: int
    method: str
    challenge: str


class Credentials(Message, frozen=True):
    id: int
    password: str = ""
    code: str = ""
    signature: int = 0


class Verdict(Message, frozen=True):
    id: int
    method: str
    refusal: str  # empty if the caller is now logged in


# Single sign-on


class IdToken(msgspec.Struct, frozen=True, array_like=True):
    """The claims of OpenID Connect, with times in microseconds."""

    iss: str
    sub: str
    aud: str
    iat: int
    exp: int
    signature: int = 0


class Visit(Message, frozen=True):
    password: str = ""
    token: IdToken | None = None


class Page(Message, frozen=True):
    shows: str  # content, form, redirect or refusal


class Authorise(Message, frozen=True):
    application: str
    password: str  # empty if the browser has a session at the provider


class Issued(Message, frozen=True):
    application: str
    token: IdToken | None


# Files and buckets


class Call(Message, frozen=True):
    id: int
    action: str
    resource: str
    data: str = ""


class Answer(Message, frozen=True):
    id: int
    allowed: bool
    data: str = ""
