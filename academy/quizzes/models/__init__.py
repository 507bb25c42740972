"""What quizzes store: the rules of a class, attempts with their answers and marks, and regrades."""

from academy.quizzes.models.attempts import (
    OVER,
    AnswerFile,
    Attempt,
    AttemptItem,
    AttemptRun,
    ChallengeAttempt,
    EndReason,
    GradeEvent,
    LateFile,
    Log,
    Receipt,
    ResponseEvent,
    State,
)
from academy.quizzes.models.disclosures import Disclosure
from academy.quizzes.models.homework import Help
from academy.quizzes.models.notices import Notice
from academy.quizzes.models.outages import Heartbeat, Outage, WebHost
from academy.quizzes.models.papers import PreparedItem, PreparedPaper
from academy.quizzes.models.regrades import RegradeDelta, RegradeRun
from academy.quizzes.models.rooms import RoomEvent
from academy.quizzes.models.schedules import Mode, PolicyOverride, QuizSchedule
from academy.quizzes.models.sections import SectionDates

__all__ = [
    "OVER",
    "AnswerFile",
    "Attempt",
    "AttemptItem",
    "AttemptRun",
    "ChallengeAttempt",
    "Disclosure",
    "EndReason",
    "GradeEvent",
    "Heartbeat",
    "Help",
    "LateFile",
    "Log",
    "Mode",
    "Notice",
    "Outage",
    "PolicyOverride",
    "PreparedItem",
    "PreparedPaper",
    "QuizSchedule",
    "Receipt",
    "RegradeDelta",
    "RegradeRun",
    "ResponseEvent",
    "RoomEvent",
    "SectionDates",
    "State",
    "WebHost",
]
