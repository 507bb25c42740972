"""Toy cryptography. It works as the real thing does, but its numbers protect nothing.

Diffie-Hellman uses a prime that is small enough to follow by hand. RSA has 60-bit keys and no
padding. The cipher is a SHAKE-256 key stream with an HMAC, and stands in for AES-GCM.
"""

import hmac
from functools import lru_cache
from hashlib import sha256, shake_256
from itertools import count
from math import isqrt

PRIME, GENERATOR = 47, 5
EXPONENT = 65537
TAG_BYTES = 16


def share(secret: int) -> int:
    return pow(GENERATOR, secret, PRIME)


def session_key(their_share: int, secret: int) -> int:
    return pow(their_share, secret, PRIME)


@lru_cache(maxsize=256)
def key_pair(owner: str) -> tuple[int, int]:
    """The modulus, which is the public key, and the private exponent."""
    p, q = (prime_above(2**29 + digest(f"{owner} {which}") % 2**29) for which in "pq")
    return p * q, pow(EXPONENT, -1, (p - 1) * (q - 1))


def prime_above(start: int) -> int:
    """The next one for which `EXPONENT` has an inverse."""
    odd = (n for n in count(start | 1, 2) if (n - 1) % EXPONENT)
    return next(n for n in odd if all(n % divisor for divisor in range(3, isqrt(n) + 1, 2)))


def digest(text: str) -> int:
    return int.from_bytes(sha256(text.encode()).digest(), "big")


def sign(owner: str, text: str) -> int:
    modulus, private = key_pair(owner)
    return pow(digest(text), private, modulus)


def verify(public_key: int, text: str, signature: int) -> bool:
    return pow(signature, EXPONENT, public_key) == digest(text) % public_key


def encrypt(key: int, nonce: int, plaintext: str) -> str:
    """The ciphertext and its authentication tag, in hexadecimal."""
    ciphertext = masked(key, nonce, plaintext.encode())
    return (ciphertext + tag(key, nonce, ciphertext)).hex()


def decrypt(key: int, nonce: int, sealed: str) -> str | None:
    """None if the key is wrong or a bit was changed."""
    data = bytes.fromhex(sealed)
    ciphertext, given = data[:-TAG_BYTES], data[-TAG_BYTES:]
    if not hmac.compare_digest(given, tag(key, nonce, ciphertext)):
        return None
    return masked(key, nonce, ciphertext).decode()


def masked(key: int, nonce: int, data: bytes) -> bytes:
    stream = shake_256(f"stream {key} {nonce}".encode()).digest(len(data))
    return bytes(a ^ b for a, b in zip(data, stream, strict=True))


def tag(key: int, nonce: int, ciphertext: bytes) -> bytes:
    return hmac.digest(f"tag {key} {nonce}".encode(), ciphertext, "sha256")[:TAG_BYTES]
