"""JSON and the wire format of Protocol Buffers (protobuf.dev/programming-guides/encoding).

A field is a tag, which holds its number and wire type, followed by a varint or by a length and so
many bytes. As in proto3, a field that has its default value is not sent.
"""

import json
from collections.abc import Iterable, Iterator
from typing import Any

VARINT, LENGTH_DELIMITED = 0, 2

Value = int | str | bytes  # bytes: a nested message


def to_json(value: Any) -> bytes:
    return json.dumps(value, separators=(",", ":"), ensure_ascii=False).encode()


def varint(number: int) -> bytes:
    """Seven bits in each byte, the lowest first. The top bit says that another byte follows."""
    number &= (1 << 64) - 1
    encoded = bytearray()
    while number > 0x7F:
        encoded.append(number & 0x7F | 0x80)
        number >>= 7
    return bytes([*encoded, number])


def encode(fields: Iterable[tuple[int, Value]]) -> bytes:
    return b"".join(encode_field(number, value) for number, value in fields if value not in (0, ""))


def encode_field(number: int, value: Value) -> bytes:
    if isinstance(value, int):
        return varint(number << 3 | VARINT) + varint(value)
    data = value.encode() if isinstance(value, str) else value
    return varint(number << 3 | LENGTH_DELIMITED) + varint(len(data)) + data


def decode(data: bytes) -> Iterator[tuple[int, int | bytes]]:
    """Each field's number and raw value. Only a schema can say what they mean."""
    at = 0
    while at < len(data):
        tag, at = read_varint(data, at)
        value, at = read_varint(data, at)
        if tag & 7 == VARINT:
            yield tag >> 3, value
        else:
            yield tag >> 3, data[at : at + value]
            at += value


def read_varint(data: bytes, at: int) -> tuple[int, int]:
    """The number, and the position after it."""
    end = next(i for i in range(at, len(data)) if data[i] < 0x80) + 1
    return sum((byte & 0x7F) << 7 * i for i, byte in enumerate(data[at:end])), end


def grpc_frame(message: bytes) -> bytes:
    """gRPC puts a compression flag and the length before each message."""
    return b"\0" + len(message).to_bytes(4, "big") + message
