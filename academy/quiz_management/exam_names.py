"""Names the quiz of an exam, as "exam_STEM_SUFFIX". An author's names have no underscore.

A copy of a class shares the quiz. Whichever class changes the exam then gets a quiz of its own with
the same stem, by which the links in an LMS course still find it.
"""

import secrets

from academy.quizzes.models import QuizSchedule

PREFIX = "exam_"


def generate_name(former: str = "") -> str:
    return f"{get_stem(former) or PREFIX + secrets.token_hex(6)}_{secrets.token_hex(3)}"


def get_stem(name: str) -> str:
    """The whole name of any other quiz."""
    return name.rpartition("_")[0] if name.startswith(PREFIX) else name


def find_successor(name: str, school_class_id: int) -> str | None:
    """The exam's current name in the class. None for any other quiz."""
    if not name.startswith(PREFIX):
        return None
    schedules = QuizSchedule.objects.filter(
        school_class=school_class_id, quiz__name__startswith=f"{get_stem(name)}_"
    )
    return schedules.values_list("quiz__name", flat=True).first()
