"""Tells the students who are writing that a question no longer counts, or that it counts again.

The notice leaves out the rule's reason, which may give the answer away.
"""

from academy.accounts.models import User
from academy.quizzes.models import Attempt, QuizSchedule, RegradeRun, State
from academy.quizzes.models.notices import FULL_MARKS, LEFT_OUT
from academy.quizzes.models.regrades import IN_FORCE
from academy.quizzes.schedules import policy
from lessons.models import QuestionVersion

TEXTS: dict[str, str] = {
    RegradeRun.Mode.DROP_ITEM: LEFT_OUT,
    RegradeRun.Mode.FULL_CREDIT: FULL_MARKS,
}
COUNTS_AGAIN = "This question counts again. Please answer it."


def update_notice(schedule: QuizSchedule, version: QuestionVersion, actor: User | None) -> None:
    """Call it after a rule about this question was applied or undone."""
    in_force = schedule.rules.filter(question=version.question_id, state__in=IN_FORCE, accepted="")
    text, now = "", policy.now()
    for rule in sorted(in_force, key=lambda rule: rule.position):
        keeps_full_marks = rule.mode == rule.Mode.BEST_OF and text == TEXTS[rule.Mode.FULL_CREDIT]
        text = text if keeps_full_marks else TEXTS.get(rule.mode, "")
    shown = schedule.notices.filter(
        question_version__question=version.question_id,
        source__in=[*TEXTS.values(), COUNTS_AGAIN],
        withdrawn_at=None,
    )
    if shown.filter(source=text or COUNTS_AGAIN).exists():
        return
    running = Attempt.objects.filter(
        quiz=schedule.quiz_id, school_class=schedule.school_class_id, state=State.IN_PROGRESS
    )
    if shown.update(withdrawn_at=now) and running.exists():
        text = text or COUNTS_AGAIN
    if text:
        schedule.notices.create(
            question_version=version, source=text, html=f"<p>{text}</p>", author=actor, sent_at=now
        )
