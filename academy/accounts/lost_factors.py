"""Second factors whose secrets did not come back with a restore.

Removing them would let a password alone open those accounts. So they stay, with secrets that nobody
knows, until their owner uses a one-time login.
"""

import secrets
from base64 import b32encode
from typing import Any

from allauth.mfa.models import Authenticator
from django.db.models import QuerySet

from academy.accounts.models import User
from academy.audit.models import record


def mark_lost(factors: QuerySet[Any]) -> None:
    factors.exclude(type=Authenticator.Type.TOTP).delete()
    for pk in factors.values_list("pk", flat=True):
        unknown = b32encode(secrets.token_bytes(20)).decode()
        factors.filter(pk=pk).update(data={"secret": unknown, "is_lost": True})


def is_lost(user: User) -> bool:
    return bool(Authenticator.objects.filter(user=user, data__is_lost=True).exists())


def remove_if_lost(user: User) -> None:
    if is_lost(user):
        Authenticator.objects.filter(user=user).delete()
        record(user, "removed the second factor that a restore had lost")
