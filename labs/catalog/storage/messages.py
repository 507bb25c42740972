"""The messages of all three topics."""

from labs.engine.node import Message

# The distributed file system


class Heartbeat(Message, frozen=True):
    blocks: tuple[int, ...]  # its block report


class Locate(Message, frozen=True):
    block: int
    to_write: bool


class Locations(Message, frozen=True):
    block: int
    to_write: bool
    nodes: tuple[str, ...]


class Write(Message, frozen=True):
    block: int
    pipeline: tuple[str, ...]  # who gets it next; a client comes last, and gets the confirmation


class Written(Message, frozen=True):
    block: int


class Read(Message, frozen=True):
    block: int


class Data(Message, frozen=True):
    block: int


class Replicate(Message, frozen=True):
    block: int
    target: str


class Delete(Message, frozen=True):
    block: int


# Object storage


class Reads(Message, frozen=True):
    """A month of the trace: the gigabytes that were read, by the age of the objects."""

    month: int
    read_gb: tuple[int, ...]


# Data models


class Query(Message, frozen=True):
    query: str


class Answer(Message, frozen=True):
    answer: str
