"""`manage.py missing_features`, which `install` ends with.

It asks the running workers about their jails. `check` probes from the operator's shell, where the
restrictions of a service do not apply.
"""

import os
from typing import Any

from django.core.management.base import BaseCommand

from academy.mail import outbox
from academy.operations.launch.site_programs import real_clusters
from labs.live import sandbox_workers
from labs.runs import real_queue

NO_MAIL = (
    "There is no mail server, so nobody is told by mail when backups fail or the disk fills, and "
    "the site sends no invitations or password resets. Set EMAIL_URL and EMAIL_FROM; see "
    "docs/operating/mail.md."
)


class Command(BaseCommand):
    help = "Say whether the running site lacks student code, real labs or mail, and what to do."
    requires_system_checks = ()

    def handle(self, *args: Any, **options: Any) -> None:
        jails = {"Student code does not run.": sandbox_workers.status()}
        if real_clusters(os.environ) != 0:
            jails["Real labs only play recordings."] = real_queue.status()
        for effect, jail in jails.items():
            if not jail:
                self.stdout.write(" ".join(f"{effect} {jail.reason} {jail.remedy}".split()))
        if not outbox.is_on():
            self.stdout.write(NO_MAIL)
