"""Files that students hand in. A question holds one, which the next upload replaces.

The answer in the logs names the file and its hash. Both change under the attempt's lock, so the
file that is kept is always the one that the final answer names.
"""

import hashlib
import uuid
from typing import Any

from django.core.files.uploadedfile import UploadedFile
from django.db import transaction
from django.template.defaultfilters import filesizeformat

from academy.quizzes.attempts import lifecycle
from academy.quizzes.attempts.refusals import AttemptOver
from academy.quizzes.models import AnswerFile, AttemptItem, LateFile
from academy.quizzes.schedules.visibility import is_mere_practice
from academy.site.refusals import Refused
from labs.users import User

NOT_IN_PRACTICE = "Files are collected only when a class takes the quiz."
TOO_LATE = "The attempt is over, so this change to your file does not count."


def takes_file(item: AttemptItem) -> bool:
    return "takes_file" in item.dealt


def store(item: AttemptItem, user: User, file: UploadedFile) -> AttemptItem:
    """Raises Refused, which is AttemptOver if the time is up."""
    if is_mere_practice(item.attempt):  # nobody would read it, and anybody could fill the database
        raise Refused(NOT_IN_PRACTICE)
    name, size = file.name or "", file.size or 0
    check(name, size, **item.dealt["takes_file"])
    data = file.read()
    answer = {"name": name, "size": size, "sha256": hashlib.sha256(data).hexdigest()}
    return replace(item.attempt_id, user, item.slot, answer, data)


def check(name: str, size: int, *, accept: list[str], bytes_max: int) -> None:
    if size > bytes_max:
        raise Refused(
            f"{name} has {filesizeformat(size)}, and the limit is {filesizeformat(bytes_max)}."
        )
    if not size:
        raise Refused(f"{name} is empty.")
    endings = tuple(f".{one}" for one in accept)
    if endings and not name.lower().endswith(endings):
        raise Refused(f"This question takes only {', '.join(endings)} files, so not {name}.")


def remove(item: AttemptItem, user: User) -> AttemptItem:
    """Raises AttemptOver."""
    return replace(item.attempt_id, user, item.slot, None, b"")


def replace(pk: uuid.UUID, user: User, slot: int, answer: Any, data: bytes) -> AttemptItem:
    with transaction.atomic():
        try:
            item = lifecycle.save_read(
                pk, user, slot, lambda held: lifecycle.Sent(answer=answer, base_rev=held.draft_rev)
            )
        except AttemptOver:  # this request may have ended the attempt, and that must be committed
            if answer:
                held = AttemptItem.objects.get(attempt=pk, slot=slot)
                LateFile.objects.update_or_create(item=held, defaults={"data": data})
        else:
            AnswerFile.objects.filter(item=item).delete()
            if answer:
                AnswerFile.objects.create(item=item, data=data)
            return item
    raise AttemptOver(TOO_LATE)


def content(item: AttemptItem) -> bytes | None:
    found = AnswerFile.objects.filter(item=item).first() if takes_file(item) else None
    return bytes(found.data) if found else None


def read_late(item: AttemptItem) -> bytes | None:
    found = LateFile.objects.filter(item=item).first() if takes_file(item) else None
    return bytes(found.data) if found else None


def copy(item: AttemptItem, to: AttemptItem) -> None:
    if data := content(item):
        AnswerFile.objects.create(item=to, data=data)
