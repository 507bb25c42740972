from django.conf import settings
from django.http import HttpRequest

from academy.accounts import clear_text, policy


def connections(request: HttpRequest) -> dict[str, object]:
    """Which of the school's systems the operator has configured, and the login policy."""
    return {
        "sends_mail": bool(settings.MAIL_HOST),
        "sso_name": settings.OIDC_NAME if settings.OIDC_ISSUER else "",
        "allows_signup": policy.allows_signup(),
        "allows_guests": policy.allows_guests(),
        "requires_school_login": settings.REQUIRE_SCHOOL_LOGIN,
        "is_unencrypted": lambda: clear_text.is_unencrypted(request),
    }
