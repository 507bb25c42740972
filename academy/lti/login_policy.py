"""Answers the login policy's question about the LMS."""

from academy.accounts.models import User
from academy.lti.models import Identity, Platform


def has_lms_login(user: User) -> bool:
    """Whether a launch can log this account in, which it never does for an administrator."""
    issuers = Platform.objects.filter(is_active=True).values("issuer")
    return not user.is_superuser and Identity.objects.filter(user=user, issuer__in=issuers).exists()
