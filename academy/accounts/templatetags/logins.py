from typing import Any

from django import template

from academy.accounts import policy

register = template.Library()


@register.filter
def needs_password(user: Any) -> bool:
    """Whether somebody who came by a one-time link has no way to log in again."""
    return not (
        user.has_usable_password() or policy.has_sso_login(user) or policy.has_lms_login(user)
    )
