from celery import shared_task

from academy.form_drafts import store


@shared_task
def expire_form_drafts() -> None:
    store.expire()
