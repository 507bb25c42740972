"""What the nodes send. A request keeps its random id on every hop."""

import msgspec

from labs.catalog.access.shop import Order
from labs.engine.node import Message


class Request(Message, frozen=True):
    id: int
    method: str
    path: str
    fields: dict[str, str] = {}
    headers: dict[str, str] = {}


class Response(Message, frozen=True):
    """`by`, `statement` and `steps` explain the response to the student. No node acts on them."""

    id: int
    status: int
    text: str
    by: str
    rows: tuple[Order, ...] = ()
    addresses: int = 0
    statement: str = ""
    headers: dict[str, str] = {}
    body: str = ""
    steps: tuple[tuple[str, str], ...] = ()


class Select(Message, frozen=True):
    id: int
    user: str
    where: str
    values: tuple[int | str, ...] = ()


class Export(Message, frozen=True):
    """Asks for the next batch of the customer table."""

    id: int


class Scan(Message, frozen=True):
    """A search that reads every row."""

    id: int


class Review(Message, frozen=True):
    """Stores a concert's latest review, or asks for it if there is no text."""

    id: int
    concert: str
    author: str
    text: str


class Update(Message, frozen=True):
    id: int
    record: str
    value: str
    add: bool = False


class Lookup(Message, frozen=True):
    id: int
    session: str


class Found(Message, frozen=True):
    id: int
    user: str  # empty if there is no such session


class Refresh(Message, frozen=True):
    session: str  # serves as the refresh token


class Refreshed(Message, frozen=True):
    session: str
    token: str  # empty if the session was revoked


class Upload(Message, frozen=True):
    addresses: int


class Loot(Message, frozen=True):
    """What an injected script could read in Alice's browser."""

    secrets: tuple[str, ...]


class Capture(Message, frozen=True):
    """A copy of the bytes that Mallory got from a wire or a server, for an experiment's score."""

    target: str
    payload: str
    rows: int


class Denied(Message, frozen=True):
    addresses: int


# The authorisation code flow


class Flow(msgspec.Struct, frozen=True, array_like=True):
    """`id` is OAuth's `state`. The other fields direct the simulation."""

    id: int
    credit: int  # how many more messages may be sent before the student must step
    intercepted: bool = False
    replay: int = -1
    step: int = 0


class Authorise(Message, frozen=True):
    flow: Flow
    challenge: str
    method: str
    session: str = ""


class Code(Message, frozen=True):
    flow: Flow
    code: str
    challenge: str = ""  # what an app on the same device has seen of the first request


class Redeem(Message, frozen=True):
    flow: Flow
    code: str
    verifier: str


class Tokens(Message, frozen=True):
    """Both are empty for the error `invalid_grant`."""

    flow: Flow
    access_token: str
    id_token: str


OAuth = Authorise | Code | Redeem | Tokens
