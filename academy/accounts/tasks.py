"""What is done for accounts from time to time."""

from celery import shared_task

from academy.accounts import guests
from academy.accounts.sessions import SessionStore


@shared_task
def expire_guests() -> None:
    guests.expire_guests()


@shared_task
def expire_sessions() -> None:
    SessionStore.clear_expired()
