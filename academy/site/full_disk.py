"""Recognises a request that failed because the disk is full."""

from django.conf import settings
from django.db import InterfaceError, OperationalError

from academy.runtime.disk_space import is_space_error, measure_disks

MESSAGE = (
    "The site's disk is full, so your request was not carried out. Work that was saved earlier "
    "is safe. Tell the people who run the site, and try again when they have made room."
)


def is_disk_full() -> bool:
    return any(disk.is_full() for disk in measure_disks(settings.LOCAL_DIR))


def explain_full_disk(error: BaseException | None) -> str:
    """Returns the message for the user, or "" if the error has another cause. A full disk can also
    stop PostgreSQL, and then the error says only that the connection failed.
    """
    is_database_error = isinstance(error, OperationalError | InterfaceError)
    if is_database_error and is_disk_full():
        return MESSAGE
    return MESSAGE if is_space_error(error) else ""
