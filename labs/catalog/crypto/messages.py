"""What the nodes send. `id` names a connection, and is the nonce of its one message."""

import msgspec

from labs.catalog.crypto.certificates import Chain
from labs.engine.node import Message

# TLS and logins


class ClientHello(Message, frozen=True):
    id: int
    share: int


class ServerHello(Message, frozen=True):
    id: int
    share: int
    chain: Chain
    signature: int


class Data(Message, frozen=True):
    """`payload` is hexadecimal. With mutual TLS, the client's certificate comes along."""

    id: int
    payload: str
    chain: Chain = ()
    signature: int = 0


class Revoked(Message, frozen=True):
    serials: tuple[int, ...]


class Login(Message, frozen=True):
    id: int
    user: str
    password: str


class Welcome(Message, frozen=True):
    id: int
    accepted: bool


# Encryption at rest


class WrappedKey(msgspec.Struct, frozen=True, array_like=True):
    """A data key, encrypted with this version of the master key."""

    version: int
    nonce: int
    sealed: str


class Record(msgspec.Struct, frozen=True, array_like=True):
    user: str
    value: str
    key: WrappedKey | None = None


class Put(Message, frozen=True):
    row: Record


class Select(Message, frozen=True):
    user: str


class Selected(Message, frozen=True):
    user: str
    row: Record | None


class GenerateKey(Message, frozen=True):
    credential: int
    user: str


class NewKey(Message, frozen=True):
    user: str
    key: int
    wrapped: WrappedKey


class DecryptKey(Message, frozen=True):
    credential: int
    user: str
    wrapped: WrappedKey


class DataKey(Message, frozen=True):
    user: str
    key: int


class ReEncryptKey(Message, frozen=True):
    credential: int
    user: str
    wrapped: WrappedKey


class ReEncrypted(Message, frozen=True):
    user: str
    wrapped: WrappedKey


class Denied(Message, frozen=True):
    user: str


class Rotated(Message, frozen=True):
    version: int
