"""Mails each alert's beginning and end to every administrator. It bypasses the site's outbox, which
needs the database and a worker.

An SMTP reply of 5xx is permanent, and repeating a wrong password can lock the mailbox. Such a mail
is therefore tried again only once a day, or when the mail settings have changed.
"""

import logging
from contextlib import suppress
from datetime import timedelta
from smtplib import SMTPDataError, SMTPRecipientsRefused, SMTPResponseException

from django.conf import settings
from django.core.mail import EmailMessage, mailers
from django.db import Error
from django.template.loader import render_to_string
from django.utils import timezone
from django.utils.crypto import salted_hmac

from academy.accounts.models import User
from academy.brand.memory import brand_memory
from academy.monitoring.alerts.state import Alert, State, save_state
from academy.runtime.log_masking import masked
from academy.web import outside

logger = logging.getLogger(__name__)
RETRY_AFTER = timedelta(minutes=2)
REFUSAL_RETRY_AFTER = timedelta(days=1)
END_RETRIED_FOR = timedelta(days=3)
ERROR_LENGTH_MAX = 300


def refresh_recipients(state: State) -> None:
    administrators = User.objects.filter(is_superuser=True, is_active=True).exclude(email="")
    with suppress(Error):
        state.recipients = sorted(set(administrators.values_list("email", flat=True)))
        brand_memory.get()


def list_unmailed(state: State, alert: Alert) -> list[str]:
    is_expired = alert.ended_at and timezone.now() - alert.ended_at > END_RETRIED_FOR
    if is_expired or not settings.MAIL_HOST:
        return []
    return [address for address in state.recipients if address not in alert.mailed_to]


def send_due_mail(state: State) -> None:
    if state.mail_failed_at and abs(timezone.now() - state.mail_failed_at) < RETRY_AFTER:
        return
    alerts = [*state.ended, *state.active.values()]
    forget_outdated_refusals(state, alerts)
    unmailed = [(alert, address) for alert in alerts for address in list_unmailed(state, alert)]
    due = [(alert, address) for alert, address in unmailed if address not in alert.refused_at]
    state.mail_failed_at = None
    if due == unmailed:  # otherwise the refusal stays on the monitoring page
        state.mail_error = ""
    if due:
        try:
            deliver(state, due)
        except (OSError, UnicodeError) as error:  # smtplib's errors too
            record_failure(state, error, due)
    state.ended = [alert for alert in state.ended if list_unmailed(state, alert)]
    save_state(state)


def forget_outdated_refusals(state: State, alerts: list[Alert]) -> None:
    values = repr([settings.MAILERS, settings.DEFAULT_FROM_EMAIL])
    digest = salted_hmac(__name__, values, algorithm="sha256").hexdigest()
    for alert in alerts:
        alert.refused_at = {
            address: at
            for address, at in alert.refused_at.items()
            if digest == state.mail_settings and abs(timezone.now() - at) < REFUSAL_RETRY_AFTER
        }
    state.mail_settings = digest


def deliver(state: State, due: list[tuple[Alert, str]]) -> None:
    with outside.call(settings.MAIL_HOST), mailers.default as connection:
        for alert, address in due:
            try:
                connection.send_messages([compose_mail(alert, address)])
            except (SMTPRecipientsRefused, SMTPDataError, ValueError) as error:
                record_failure(state, error, [(alert, address)])  # the others still get theirs
            else:
                alert.mailed_to.append(address)
                save_state(state)


def is_permanent(error: Exception) -> bool:
    if isinstance(error, SMTPRecipientsRefused):
        return all(code >= 500 for code, _ in error.recipients.values())
    if isinstance(error, SMTPResponseException):
        return error.smtp_code >= 500
    return isinstance(error, ValueError)  # an address that is not valid


def record_failure(state: State, error: Exception, mails: list[tuple[Alert, str]]) -> None:
    if is_permanent(error):
        for alert, address in mails:
            alert.refused_at[address] = timezone.now()
    state.mail_error, state.mail_failed_at = masked(str(error))[:ERROR_LENGTH_MAX], timezone.now()
    logger.warning("A warning could not be mailed: %s", type(error).__name__)


def compose_mail(alert: Alert, address: str) -> EmailMessage:
    site_name = " ".join(brand_memory.last.name.split())
    subject = f"[{site_name}] {'Resolved' if alert.ended_at else 'Warning'}: {alert.title}"
    text = render_to_string("monitoring/alert.txt", {"alert": alert, "site_url": settings.SITE_URL})
    return EmailMessage(subject, text, to=[address], headers={"Auto-Submitted": "auto-generated"})
