"""The school's login policy (docs/operating/accounts.md).

The policy is applied to every request and not only to a login, so it also covers sessions that
began before it, and people who become staff. A session that falls short is *held*: it opens only
the pages on which its owner can make up for that.
"""

import hashlib
from enum import Enum, auto

from allauth.mfa.models import Authenticator
from allauth.socialaccount.models import SocialAccount
from django.conf import settings
from django.contrib.sessions.backends.base import SessionBase

from academy.accounts import hooks, logins
from academy.accounts.models import User
from academy.accounts.sso import domains
from labs.users import AnyUser, require_user

IS_OUTSIDER = "login_is_outsider"  # its single sign-on does not count as the school's login


class Hold(Enum):
    GUEST = auto()
    SCHOOL_LOGIN = auto()
    SECOND_FACTOR = auto()


def allows_signup() -> bool:
    return bool(settings.ALLOW_SIGNUP and not settings.REQUIRE_SCHOOL_LOGIN)


def allows_guests() -> bool:
    return bool(settings.ALLOW_GUESTS and not settings.REQUIRE_SCHOOL_LOGIN)


def find_hold(user: AnyUser, session: SessionBase) -> Hold | None:
    if not user.is_authenticated:
        return None
    if user.is_guest:
        return None if allows_guests() else Hold.GUEST
    if not logins.is_by_password(session):
        is_outsider = session.get(IS_OUTSIDER) and session[logins.METHOD] == logins.Method.SSO
        return Hold.SCHOOL_LOGIN if is_outsider and settings.REQUIRE_SCHOOL_LOGIN else None
    if settings.REQUIRE_SCHOOL_LOGIN:
        return Hold.SCHOOL_LOGIN
    if not session.get(logins.GAVE_CODE) and needs_second_factor(user):
        return Hold.SECOND_FACTOR
    return None


def note_identity(session: SessionBase, identity: SocialAccount) -> None:
    session[IS_OUTSIDER] = not domains.read_admission(identity.extra_data)


def needs_second_factor(user: User) -> bool:
    return bool(settings.REQUIRE_STAFF_MFA) and counts_as_staff(user)


def counts_as_staff(user: AnyUser) -> bool:
    """Teaching assistants do, because they see grades."""
    if user.is_staff or user.is_superuser:
        return True
    if hasattr(user, "is_class_staff"):  # `backends` loads it together with the user
        return bool(user.is_class_staff)
    return hooks.select_class_staff().filter(user=user).exists()


def has_second_factor(user: AnyUser) -> bool:
    return bool(Authenticator.objects.filter(user=user, type=Authenticator.Type.TOTP).exists())


def has_sso_login(user: AnyUser) -> bool:
    """Whether the account has an identity that counts as the school's login."""
    identities = domains.select_identities().filter(user=user)
    return any(domains.read_admission(identity.extra_data) for identity in identities)


def explain_refused_password(user: AnyUser) -> str:
    """Empty if the password still has a use. A connected account refuses it, because a thief could
    otherwise connect their own school login too.
    """
    if not settings.REQUIRE_SCHOOL_LOGIN:
        return ""
    if has_sso_login(user):
        return f"A password no longer opens this account. Log in with {settings.OIDC_NAME}."
    if hooks.has_lms_login(require_user(user)):
        return "A password no longer opens this account. Open a link in your course in the LMS."
    return ""


def hash_credentials(user: User) -> str:
    """A personal token works while this stays the same. So it ends with the password, and one that
    a password may have created ends when the school's login becomes required.
    """
    own: str = user.get_session_auth_hash()
    return hashlib.sha256(own.encode()).hexdigest() if settings.REQUIRE_SCHOOL_LOGIN else own
