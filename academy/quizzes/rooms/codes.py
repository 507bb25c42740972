"""The code that an instructor projects.

Students for whom the exam opens at the same moment are one sitting, and each sitting has its own
code. So a make-up, a section with its own dates and next term's copy never share one.
"""

from copy import copy
from datetime import datetime, timedelta

from django.utils.crypto import constant_time_compare, salted_hmac

from academy.quizzes.models import Attempt, QuizSchedule

DIGITS = 6
OVERLAP = timedelta(seconds=30)  # a projector may show a replaced code until its page refreshes


def name_sitting(schedule: QuizSchedule, opens_at: datetime | None) -> str:
    """The class's own code stays when its instructor opens the exam a little earlier or later."""
    if opens_at == schedule.opens_at:
        return "class"
    return f"{opens_at.timestamp():.6f}".removesuffix(".000000") if opens_at else "open"


def derive_code(
    schedule: QuizSchedule, opens_at: datetime | None, attempt: Attempt | None = None
) -> str:
    """An attempt that awaits a device has its own, because its student knows the sitting's."""
    sitting = attempt.pk if attempt and attempt.awaits_device else name_sitting(schedule, opens_at)
    source = f"{schedule.pk}:{schedule.code_version}:{sitting}"
    number = int(salted_hmac("room code", source, algorithm="sha256").hexdigest(), 16)
    return f"{number % 10**DIGITS:0{DIGITS}}"


def list_valid(
    schedule: QuizSchedule, opens_at: datetime | None, attempt: Attempt | None, at: datetime
) -> list[str]:
    valid = [derive_code(schedule, opens_at, attempt)]
    if schedule.code_replaced_at and at < schedule.code_replaced_at + OVERLAP:
        earlier = copy(schedule)
        earlier.code_version -= 1
        valid.append(derive_code(earlier, opens_at, attempt))
    return valid


def is_right(typed: str, code: str) -> bool:
    digits = "".join(str(int(sign)) for sign in typed[:50] if sign.isdecimal())
    return constant_time_compare(digits, code)
