"""Mails each alert's beginning and end to every administrator. It bypasses the site's outbox, which
needs the database and a worker.
"""

import logging
from contextlib import suppress
from datetime import timedelta
from smtplib import SMTPDataError, SMTPRecipientsRefused

from django.conf import settings
from django.core.mail import EmailMessage, get_connection
from django.db import Error
from django.template.loader import render_to_string
from django.utils import timezone

from academy.accounts.models import User
from academy.brand.memory import brand_memory
from academy.monitoring.alerts.state import Alert, State, save_state
from academy.runtime.log_masking import masked
from academy.web import outside

logger = logging.getLogger(__name__)
RETRY_AFTER = timedelta(minutes=2)
END_RETRIED_FOR = timedelta(days=3)
ERROR_LENGTH_MAX = 300


def refresh_recipients(state: State) -> None:
    administrators = User.objects.filter(is_superuser=True, is_active=True).exclude(email="")
    with suppress(Error):
        state.recipients = sorted(set(administrators.values_list("email", flat=True)))
        brand_memory.get()


def list_unmailed(state: State, alert: Alert) -> list[str]:
    is_expired = alert.ended_at and timezone.now() - alert.ended_at > END_RETRIED_FOR
    if is_expired or not settings.EMAIL_HOST:
        return []
    return [address for address in state.recipients if address not in alert.mailed_to]


def send_due_mail(state: State) -> None:
    if state.mail_failed_at and abs(timezone.now() - state.mail_failed_at) < RETRY_AFTER:
        return
    state.mail_error, state.mail_failed_at = "", None
    alerts = [*state.ended, *state.active.values()]
    if due := [(alert, address) for alert in alerts for address in list_unmailed(state, alert)]:
        try:
            deliver(state, due)
        except OSError as error:  # smtplib's errors too
            record_failure(state, error)
    state.ended = [alert for alert in state.ended if list_unmailed(state, alert)]
    save_state(state)


def deliver(state: State, due: list[tuple[Alert, str]]) -> None:
    with outside.call(settings.EMAIL_HOST), get_connection() as connection:
        for alert, address in due:
            try:
                connection.send_messages([compose_mail(alert, address)])
            except (SMTPRecipientsRefused, SMTPDataError, ValueError) as error:
                record_failure(state, error)  # the others still get theirs
            else:
                alert.mailed_to.append(address)
                save_state(state)


def record_failure(state: State, error: Exception) -> None:
    state.mail_error, state.mail_failed_at = masked(str(error))[:ERROR_LENGTH_MAX], timezone.now()
    logger.warning("A warning could not be mailed: %s", type(error).__name__)


def compose_mail(alert: Alert, address: str) -> EmailMessage:
    site_name = " ".join(brand_memory.last.name.split())
    subject = f"[{site_name}] {'Resolved' if alert.ended_at else 'Warning'}: {alert.title}"
    text = render_to_string("monitoring/alert.txt", {"alert": alert, "site_url": settings.SITE_URL})
    return EmailMessage(subject, text, to=[address], headers={"Auto-Submitted": "auto-generated"})
