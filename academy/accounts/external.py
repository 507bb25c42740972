"""Accounts for people whom another system vouches for: an LMS or a single sign-on provider."""

from allauth.account.adapter import get_adapter
from allauth.account.internal.emailkit import valid_email_or_none

from academy.accounts.forms import NAME_LENGTH_MAX
from academy.accounts.models import User

NAME_PART_MAX = 150


def unsaved_account(
    *, name: str = "", first_name: str = "", last_name: str = "", email: str = "", login: str = ""
) -> User:
    """A student's account with a free user name and no password. An existing account is never
    returned, whatever its address, because neither side can prove that an address is the person's.
    """
    if not (first_name or last_name):
        first_name, _, last_name = name.strip().rpartition(" ")
    # Without the domain, because the audit trail keeps user names after an account is deleted.
    wishes = [login.partition("@")[0], email.partition("@")[0], f"{first_name} {last_name}"]
    stems = [wish.strip(" ._+-")[: NAME_LENGTH_MAX - 6] for wish in wishes]
    user = User(
        username=get_adapter().generate_unique_username([*stems, "student"]),
        first_name=first_name[:NAME_PART_MAX],
        last_name=last_name[:NAME_PART_MAX],
        email=valid_email_or_none(email) or "",
    )
    user.set_unusable_password()
    return user
