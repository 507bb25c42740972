from django import template

from academy.accounts import hooks, policy
from academy.accounts.models import User

register = template.Library()


@register.filter
def needs_password(user: User) -> bool:
    """Whether somebody who came by a one-time link has no way to log in again."""
    return not (
        user.has_usable_password() or policy.has_sso_login(user) or hooks.has_lms_login(user)
    )
