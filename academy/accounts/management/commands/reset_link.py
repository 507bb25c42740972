from typing import Any

from django.conf import settings
from django.core.management.base import CommandError, CommandParser

from academy.accounts import one_time_links
from academy.accounts.models import User
from academy.audit.models import record
from academy.runtime.commands import UncheckedCommand


class Command(UncheckedCommand):
    help = (
        "Print a one-time link (valid 3 days) with which the user sets a new password. Hand "
        "it over in person or by a channel you trust."
    )

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("username")
        parser.add_argument(
            "--base",
            default=settings.SITE_URL or settings.ADDRESS,
            help="address of the site, put before the path: https://academy.example.org",
        )

    def handle(self, *args: Any, **options: Any) -> None:
        user = User.objects.filter(username__iexact=options["username"]).order_by("pk").first()
        if user is None:
            raise CommandError(f"There is no user named {options['username']!r}.")
        if user.is_guest or not user.is_active:
            raise CommandError(
                f"{user.username!r} is a guest or is not active, so there is no password to set."
            )
        record(user, "made a one-time password link on the server")
        base = options["base"].rstrip("/")
        self.stdout.write(base + one_time_links.reset_path(user))
        if not base:
            self.stderr.write(
                "Put the address of your site before this path, as in "
                "https://academy.example.org/accounts/..., or name the address with --base."
            )
