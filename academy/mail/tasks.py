from celery import shared_task

from academy.mail import mailings, outbox


@shared_task
def expire_messages() -> None:
    outbox.expire()


@shared_task
def send_release_reminders() -> None:
    mailings.send_release_reminders()
