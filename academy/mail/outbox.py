"""The job that hands a message to the mail server.

Only a refusal (5xx) that blames the recipient's address or the text ends the job. Everything else
is retried for three days, because the operator can repair a login, a sender or a relay rule, and a
quota passes. A worker that dies just after the server accepted a message sends it twice.
"""

import re
import smtplib
from collections.abc import Sequence
from datetime import timedelta

from django.conf import settings
from django.core.cache import cache
from django.core.mail import mailers
from django.utils import timezone

from academy.jobs.models import Job
from academy.jobs.queue import job_kind
from academy.jobs.retry_policy import Failed
from academy.mail import letters
from academy.mail.models import ANSWER_LENGTH_MAX, Message
from academy.mail.smtp import Unsendable
from academy.runtime.log_masking import masked
from academy.web import outside

State = Message.State
RETRIED_FOR = timedelta(days=3)
KEPT_FOR = timedelta(days=90)
# After a timeout no message is tried for a while, or each of 300 would hold a worker as long.
SILENT, SILENT_S = "mail:silent", 60
NO_ANSWER = "The mail server does not answer."
ADDRESS = re.compile(r"[^\s<>]+@[^\s<>]+")
# Enhanced status codes (RFC 3463) that no retry can cure: no such mailbox, too large, bad content.
HOPELESS_STATUS = re.compile(r"5\.(?:1\.(?:[1236]|10)|2\.[13]|3\.4|4\.1|6\.\d+)\b")
# The sender's address, a full mailbox, a quota, the server's own state, and its policy.
REPAIRABLE_STATUS = re.compile(r"5\.(?:1\.(?:[78]|90)|2\.2|4\.5|[37]\.\d+)\b")
# For servers that send no such code, or a vague one.
REPAIRABLE_WORDS = re.compile(
    r"sender|send ?as|relay|quota|(?:rate|sending|daily) limit|too many|authenticat", re.IGNORECASE
)


def is_on() -> bool:
    return bool(settings.MAIL_HOST)


def queue(messages: Sequence[Message], sender: str) -> None:
    """In the caller's transaction. Senders take turns, so a reset never waits for a whole class."""
    Message.objects.bulk_create(messages)
    send.enqueue_all([Job(key=str(message.pk), sender=sender) for message in messages])


def queue_again(keys: Sequence[int]) -> None:
    """They count as new, so they are retried for the whole time again."""
    Message.objects.filter(pk__in=keys).update(state=State.WAITING, created_at=timezone.now())
    cache.delete(SILENT)
    send.enqueue_all([Job(key=str(key), sender="operator") for key in keys])


@job_kind("mail", queue="default", service="mail server")
def send(job: Job) -> None:
    waiting = Message.objects.filter(pk=job.key, state=State.WAITING)
    message = waiting.select_related("user").first()
    if message is None:
        return
    state, answer = deliver(message) if is_on() else (State.DROPPED, "")
    if state == State.WAITING and message.created_at < timezone.now() - RETRIED_FOR:
        state = State.FAILED
    # A server may quote the address, or a link that it dislikes.
    answer = ADDRESS.sub("address", masked(answer))[:ANSWER_LENGTH_MAX]
    waiting.update(state=state, answer=answer, tried_at=timezone.now())
    if state == State.WAITING:
        raise Failed(answer)


def deliver(message: Message) -> tuple[str, str]:
    """The message's new state, and what went wrong."""
    if cache.get(SILENT):
        return State.WAITING, NO_ANSWER
    state: str = State.WAITING
    try:
        # Connects first, because composing replaces an invitation's link.
        with outside.call(settings.MAIL_HOST), mailers.default as connection:
            mail = letters.compose(message)
            state = State.SENT if mail and connection.send_messages([mail]) else State.DROPPED
    except OSError as error:  # smtplib's errors too
        if state == State.WAITING:  # otherwise only the goodbye failed
            return outcome_of(error)
    except Unsendable as error:
        return State.FAILED, str(error)
    except UnicodeError:
        return State.WAITING, "The login in EMAIL_URL may contain only ASCII characters."
    return state, ""


def outcome_of(error: OSError) -> tuple[str, str]:
    if isinstance(error, smtplib.SMTPRecipientsRefused):
        code, text = next(iter(error.recipients.values()))
    elif isinstance(error, smtplib.SMTPResponseException):
        code, text = error.smtp_code, error.smtp_error  # type: ignore[assignment]
    elif isinstance(error, TimeoutError) or isinstance(error.__context__, TimeoutError):
        cache.set(SILENT, True, SILENT_S)
        return State.WAITING, NO_ANSWER
    else:
        return State.WAITING, f"The mail server could not be reached: {error.strerror or error}"
    words = text.decode(errors="replace") if isinstance(text, bytes) else text
    is_about_message = isinstance(error, smtplib.SMTPRecipientsRefused | smtplib.SMTPDataError)
    state = State.FAILED if is_about_message and is_final(code, words) else State.WAITING
    return state, f"The mail server answered: {code} {' '.join(words.split())}"


def is_final(code: int, words: str) -> bool:
    """The step of the dialogue does not tell, since Postfix refuses a sender only at RCPT."""
    if code < 500 or code == 530:  # 530 asks for a login or for TLS
        return False
    if HOPELESS_STATUS.match(words):
        return True
    return not (REPAIRABLE_STATUS.match(words) or REPAIRABLE_WORDS.search(ADDRESS.sub("", words)))


def expire() -> None:
    Message.objects.filter(created_at__lt=timezone.now() - KEPT_FOR).delete()
