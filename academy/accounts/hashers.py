"""How passwords are hashed.

A hash names its parameters, so accounts with others log in as well; a log-in renews their hashes.
"""

from django.contrib.auth import hashers
from nacl.exceptions import InvalidkeyError
from nacl.pwhash import argon2id


class Argon2PasswordHasher(hashers.Argon2PasswordHasher):
    """One of the equally strong choices in OWASP's Password Storage Cheat Sheet.

    One thread, so that many people can log in at once. 19 MiB used twice take a third of the time
    of 46 MiB used once, which mostly goes into getting the memory.
    """

    time_cost = 2
    memory_cost = 19_456  # KiB, in use while one password is checked
    parallelism = 1

    def verify(self, password: str, encoded: str) -> bool:
        """libsodium computes the same hash a third faster, with the CPU's widest vectors."""
        stored = encoded.removeprefix("argon2").encode()
        if not stored.startswith(argon2id.STRPREFIX) or len(stored) > argon2id.PWHASH_SIZE:
            return super().verify(password, encoded)
        try:
            return argon2id.verify(stored, password.encode())
        except InvalidkeyError:
            return False
