"""What the site keeps about a person: one line for each column that points at an account, or at a
row that belongs to one.

`section` is where the rows are in the file of `export` ("": nowhere, `why` says why not), `fate` is
what `erasure` does with them. A test finds every such column through the models and fails on one
that has no line here, and on a line whose column is gone.
"""

from enum import StrEnum
from typing import Any, NamedTuple

from django.apps import apps
from django.db.models import Model


class Fate(StrEnum):
    """What becomes of the rows when the account is deleted."""

    DELETED = "deleted"
    KEPT = "kept under a pseudonym where a class must keep it, else deleted"
    EMPTIED = "the row stays, the column is emptied"
    STAYS = "stays as it was written"


DELETED, KEPT, EMPTIED, STAYS = Fate
KEPT_BY_OTHERS = (
    "what was decided about somebody else stays theirs; nobody's name stands beside it any more"
)
NOT_ASKED_YET = "not exported: it has the key of a coming exam, whose attempt tells it afterwards"


class Line(NamedTuple):
    model: str
    column: str
    section: str
    fate: Fate
    why: str = ""


OF_ACCOUNTS = (
    Line("accounts.User_groups", "user", "account", DELETED),
    Line("accounts.User_user_permissions", "user", "account", DELETED),
    Line("account.EmailAddress", "user", "email_addresses", DELETED),
    Line(
        "admin.LogEntry",
        "user",
        "admin_log",
        DELETED,
        "of the admin pages; the audit trail tells the same",
    ),
    Line(
        "audit.Entry",
        "actor",
        "trail",
        STAYS,
        "the trail would be none if whoever is in it could take themselves out",
    ),
    Line("calendars.Feed", "user", "calendar_feeds", DELETED),
    Line(
        "classes.Membership",
        "user",
        "classes",
        KEPT,
        "an enrolment with marks keeps its line in the gradebook",
    ),
    Line("classes.JoinRequest", "user", "join_requests", DELETED),
    Line("classes.Removal", "user", "removals", DELETED),
    Line("classes.Vacancy", "taken_by", "", EMPTIED, "not exported: it is about another account"),
    Line(
        "classes.SchoolClass",
        "created_by",
        "opened_classes",
        EMPTIED,
        "a class belongs to all who are in it",
    ),
    Line("exercises.Achievement", "user", "achievements", DELETED),
    Line("lectures.Lecture", "presenter", "", DELETED, "not exported: the slide on show now"),
    Line("exercises.StoredModule", "user", "modules", KEPT, "one that was handed in is an answer"),
    Line("exercises.Token", "user", "tokens", DELETED),
    Line("exercises.Submission", "user", "submissions", DELETED, "a mark keeps its own verdict"),
    Line("exercises.ProgramQuestion", "user", "", DELETED, NOT_ASKED_YET),
    Line("exercises.Version", "user", "code_versions", DELETED),
    Line("form_drafts.FormDraft", "author", "form_drafts", DELETED),
    Line(
        "gradebook.GradebookEvent",
        "user",
        "marks",
        KEPT,
        "the class must be able to explain its grades",
    ),
    Line("gradebook.GradebookEvent", "actor", "decisions", EMPTIED, KEPT_BY_OTHERS),
    Line("jobs.Job", "user", "pending_jobs", DELETED, "the marking for a class has no user"),
    Line("labs.ChallengePassed", "user", "challenges_passed", DELETED),
    Line("labs.LabFault", "owner", "", DELETED, "not exported: it describes the code of a lab"),
    Line("labs.LabTried", "user", "labs_tried", DELETED),
    Line(
        "labs.Run",
        "owner",
        "runs",
        DELETED,
        "what a challenge was marked by is kept with its answer, not as a run",
    ),
    Line("learning.RouteChoice", "user", "route", DELETED),
    Line("learning.SharedReport", "user", "shared_results", DELETED),
    Line("lessons.Draft", "author", "drafts", DELETED),
    Line("lessons.GuideDone", "user", "guides_done", DELETED),
    Line("lessons.Lesson", "held_by", "", EMPTIED, "not exported: it is the course's"),
    Line("lessons.LessonPlace", "user", "places", DELETED),
    Line(
        "lessons.LessonRevision",
        "author",
        "revisions",
        EMPTIED,
        "a text that readers were shown can always be shown again",
    ),
    Line("lessons.OpenEditor", "user", "open_editors", DELETED),
    Line("lessons.Prediction", "user", "predictions", DELETED),
    Line(
        "lessons.Question",
        "owner",
        "questions",
        EMPTIED,
        "deleted, unless it is shared or an exam has it",
    ),
    Line("lessons.SectionRead", "user", "sections_read", DELETED),
    Line("lti.Identity", "user", "lms_identities", DELETED),
    Line("mail.Announcement", "author", "announcements", EMPTIED, "it belongs to the class"),
    Line("mail.Message", "user", "mails", DELETED),
    Line("mail.Preferences", "user", "mail_preferences", DELETED),
    Line("mail.Recipient", "user", "messages", DELETED),
    Line(
        "quizzes.Attempt",
        "user",
        "attempts",
        KEPT,
        "marks are made of what was handed in; what was not handed in is deleted",
    ),
    Line("quizzes.GradeEvent", "actor", "decisions", EMPTIED, KEPT_BY_OTHERS),
    Line("help_requests.HelpRequest", "user", "help_requests", DELETED),
    Line("help_requests.HelpRequest", "closed_by", "replies", EMPTIED, KEPT_BY_OTHERS),
    Line("quizzes.Notice", "author", "notices", EMPTIED, "it belongs to the class's quiz"),
    Line(
        "quizzes.PolicyOverride",
        "user",
        "arrangements",
        KEPT,
        "by which dates and limits the marks came about",
    ),
    Line("quizzes.PolicyOverride", "actor", "decisions", EMPTIED, KEPT_BY_OTHERS),
    Line("quizzes.RegradeRun", "actor", "decisions", EMPTIED, KEPT_BY_OTHERS),
    Line("quizzes.RegradeRun", "reverted_by", "decisions", EMPTIED, KEPT_BY_OTHERS),
    Line("quizzes.Disclosure", "user", "solutions_shown", DELETED),
    Line("quizzes.Help", "user", "homework_help", DELETED),
    Line("quizzes.RoomEvent", "user", "exam_rooms", DELETED),
    Line("mfa.Authenticator", "user", "second_factors", DELETED),
    Line("socialaccount.SocialAccount", "user", "single_sign_on", DELETED),
    Line("studio.Design", "user", "designs", DELETED, "one that was handed in stays as an answer"),
    Line("studio.Exhibit", "user", "exhibits", DELETED),
    Line("studio.Decision", "user", "shop_decisions", DELETED),
    Line("studio.Commission", "user", "dealt_briefs", DELETED),
    Line("studio.FirstPass", "user", "briefs_passed", DELETED),
    Line("oncall.Night", "user", "shop_nights", DELETED),
    Line("oncall.Shift", "user", "shifts", DELETED),
    Line("studio.Judgement", "user", "judgements", DELETED, "a mark keeps its own verdict"),
)
# Rows that point at such rows go, and stay, with them.
OF_THEIR_ROWS = (
    Line(
        "account.EmailConfirmation",
        "email_address",
        "",
        DELETED,
        "not exported: a key, which the site never makes",
    ),
    Line("classes.Invitation", "used_by", "classes", DELETED, "unless it was theirs by a guess"),
    Line(
        "classes.Invitation",
        "claimed_by",
        "",
        EMPTIED,
        "not exported: the line is not theirs until an instructor says so",
    ),
    Line(
        "classes.Invitation_ruled_out",
        "invitation",
        "",
        DELETED,
        "not exported: whom staff took for somebody else",
    ),
    Line(
        "classes.Invitation_ruled_out",
        "membership",
        "",
        KEPT,
        "not exported: whom staff took for somebody else",
    ),
    Line("classes.JoinRequest", "invitation", "join_requests", EMPTIED, "their own are deleted"),
    Line(
        "classes.JoinRequest_vacancies",
        "joinrequest",
        "",
        DELETED,
        "not exported: it is about another account",
    ),
    Line("classes.SectionAssistant", "membership", "classes", DELETED),
    Line("exercises.ProgramQuestion", "submission", "", DELETED, NOT_ASKED_YET),
    Line("exercises.Submission", "item", "submissions", DELETED),
    Line("exercises.Submission", "run", "submissions", EMPTIED, "their own rows are deleted"),
    Line("exercises.Submission", "version", "submissions", EMPTIED, "their own rows are deleted"),
    Line("exercises.Version", "item", "code_versions", DELETED),
    Line("help_requests.HelpRequest", "item", "help_requests", DELETED),
    Line(
        "help_requests.HelpRequest", "run", "help_requests", EMPTIED, "their own rows are deleted"
    ),
    Line("labs.ChallengePassed", "run", "challenges_passed", EMPTIED, "their own rows are deleted"),
    Line("labs.RecordedChunk", "recording", "", DELETED, "not exported: what simulated nodes did"),
    Line("labs.Recording", "run", "", DELETED, "not exported: how far a run was recorded"),
    Line("labs.Run", "parent", "runs", EMPTIED, "branches are runs of the same owner"),
    Line("labs.RunCommand", "run", "runs", DELETED),
    Line("lectures.Lecture", "run", "", DELETED, "not exported: which run a class is shown now"),
    Line("lectures.Lecture", "shift", "", DELETED, "not exported: which night a class is shown"),
    Line("lti.Member", "identity", "lms_identities", DELETED),
    Line("lti.Score", "member", "lms_identities", DELETED, "the LMS keeps what it was sent"),
    Line("quizzes.AnswerFile", "item", "attempts", KEPT, "it is the work that was marked"),
    Line("quizzes.LateFile", "item", "attempts", KEPT, "an instructor may still accept it"),
    Line("quizzes.Attempt", "continues", "attempts", KEPT),
    Line("quizzes.AttemptItem", "attempt", "attempts", KEPT),
    Line("quizzes.AttemptRun", "item", "attempts", DELETED),
    Line("quizzes.AttemptRun", "run", "attempts", DELETED),
    Line("quizzes.ChallengeAttempt", "item", "attempts", KEPT),
    Line(
        "quizzes.ChallengeAttempt",
        "run",
        "attempts",
        EMPTIED,
        "what a replay said stays when the run goes",
    ),
    Line("quizzes.GradeEvent", "item", "attempts", KEPT),
    Line("quizzes.GradeEvent", "response", "attempts", KEPT),
    Line("quizzes.Receipt", "attempt", "attempts", KEPT),
    Line(
        "quizzes.RegradeDelta",
        "item",
        "",
        KEPT,
        "not exported: what a regrade would change; what it did change is among the marks",
    ),
    Line(
        "quizzes.ResponseEvent",
        "item",
        "attempts",
        KEPT,
        "free text as well: it is the work that was marked",
    ),
    Line("socialaccount.SocialToken", "account", "", DELETED, "not exported: never stored"),
    Line("oncall.Night", "board", "shop_nights", EMPTIED, "their own rows are deleted"),
    Line("oncall.Night", "search", "shop_nights", EMPTIED, "their own rows are deleted"),
    Line("oncall.Night", "shift", "shop_nights", DELETED),
    Line("oncall.Shift", "attempt", "shifts", DELETED),
    Line("studio.Commission", "design", "dealt_briefs", DELETED),
    Line("studio.Design", "item", "designs", DELETED),
    Line("studio.Exhibit", "seat", "exhibits", DELETED),
    Line("studio.Judgement", "design", "judgements", EMPTIED, "their own rows are deleted"),
    Line("studio.Judgement", "exhibit", "judgements", EMPTIED, "their own rows are deleted"),
    Line("studio.Judgement", "item", "judgements", DELETED),
)
LINES = OF_ACCOUNTS + OF_THEIR_ROWS


class Words(NamedTuple):
    """A column without a link in which a person's name or words may stand, and what becomes of
    them.
    """

    model: str
    column: str
    becomes: str


FROM_ROSTER = ("roster_name", "student_number", "first_name", "last_name", "email")
WORDS = (
    Words("accounts.User", "username", "replaced by a pseudonym, or gone with the row"),
    Words("accounts.User", "email", "emptied, or gone with the row"),
    Words("accounts.User", "first_name", "emptied, or gone with the row"),
    Words("accounts.User", "last_name", "emptied, or gone with the row"),
    Words(
        "admin.LogEntry",
        "object_repr",
        "emptied where the entry is about the account or about a row of its own",
    ),
    Words(
        "admin.LogEntry",
        "change_message",
        "emptied where the entry is about the account or about a row of its own",
    ),
    Words("audit.Entry", "actor_name", "stays: see docs/operating/privacy.md"),
    Words("audit.Entry", "object_repr", "stays: see docs/operating/privacy.md"),
    Words(
        "audit.Entry",
        "changes",
        "stays: see docs/operating/privacy.md; addresses and secrets never were in it",
    ),
    *(
        Words("classes.Invitation", column, "deleted with the invitation the account came by")
        for column in ("name", "username", *FROM_ROSTER)
    ),
    Words("classes.Vacancy", "hashes", "stays with the class, to recognise who comes back"),
    *(
        Words("classes.Membership", column, "emptied in enrolments that are kept")
        for column in ("listed_as", *FROM_ROSTER)
    ),
    Words(
        "gradebook.GradebookEvent",
        "reason",
        "stays: the log is never changed, and the reason is why the number is what it is",
    ),
    Words("exercises.StoredModule", "data", "stays in work that was handed in, else deleted"),
    Words("exercises.Token", "name", "deleted"),
    Words("exercises.ProgramQuestion", "dealt", "deleted"),
    Words("exercises.Submission", "source", "deleted"),
    Words("exercises.Submission", "story", "deleted"),
    Words("exercises.Version", "source", "deleted"),
    Words("form_drafts.FormDraft", "content", "deleted"),
    Words("help_requests.HelpRequest", "text", "deleted"),
    Words("help_requests.HelpRequest", "reply", "deleted with the student who asked"),
    Words("labs.Run", "name", "deleted with the run; copies that others made never had it"),
    Words("lessons.Draft", "source", "deleted"),
    Words("lessons.LessonRevision", "note", "stays with the text it is about"),
    Words("lessons.LessonRevision", "source", "stays: it is the course's text"),
    Words("lessons.QuestionVersion", "source", "stays if it is shared or in an exam, else deleted"),
    Words("lti.Identity", "subject", "deleted"),
    Words("lti.Score", "answer", "deleted"),
    Words("mail.Announcement", "text", "stays, unless it was written to this person alone"),
    Words("lessons.Prediction", "question", "deleted"),
    Words("lessons.Prediction", "choice", "deleted"),
    Words("quizzes.AnswerFile", "data", "stays in work that was handed in, else deleted"),
    Words("quizzes.LateFile", "data", "stays in work that was handed in, else deleted"),
    Words("quizzes.Attempt", "device", "emptied in attempts that are kept"),
    Words("quizzes.AttemptItem", "draft", "stays in work that was handed in, else deleted"),
    Words("quizzes.AttemptItem", "typed", "stays in work that was handed in, else deleted"),
    Words("quizzes.GradeEvent", "reason", "stays: the log is never changed"),
    Words("quizzes.Notice", "source", "stays: it was written to the class"),
    Words("quizzes.Notice", "html", "stays: it was written to the class"),
    Words(
        "quizzes.PolicyOverride",
        "reason",
        "stays where its class keeps marks: the log is never changed",
    ),
    Words("quizzes.RegradeRun", "accepted_answer", "stays: it is part of a key, and has no author"),
    Words("quizzes.RegradeRun", "reason", "stays: it is about a question"),
    Words("quizzes.ResponseEvent", "answer", "stays in work that was handed in, else deleted"),
    Words("quizzes.ResponseEvent", "typed", "stays in work that was handed in, else deleted"),
    Words("sessions.Session", "session_data", "deleted, every session of the account"),
    Words("socialaccount.SocialAccount", "extra_data", "deleted"),
    Words("socialaccount.SocialAccount", "uid", "deleted"),
    Words("oncall.Night", "drawing", "deleted"),
    Words("oncall.Night", "risk", "deleted"),
    Words("studio.Commission", "choice", "deleted"),
    Words("studio.Commission", "rejected", "deleted"),
    Words("studio.Commission", "cost", "deleted"),
    Words("studio.Commission", "first_drawing", "deleted"),
    Words("studio.Decision", "choice", "deleted"),
    Words("studio.Decision", "rejected", "deleted"),
    Words("studio.Decision", "cost", "deleted"),
    Words("studio.Design", "name", "deleted; copies that others made by its link stay theirs"),
    Words("studio.Design", "drawing", "deleted; copies and runs that others made stay theirs"),
    Words("studio.Design", "estimate", "deleted"),
    Words("learning.SharedReport", "name", "deleted"),
    Words("learning.SharedReport", "content", "deleted"),
    Words("studio.Exhibit", "drawing", "deleted"),
    Words("studio.FirstPass", "drawing", "deleted"),
    Words("studio.Judgement", "drawing", "deleted"),
)


def model_of(line: Line | Words) -> Any:
    return apps.get_model(line.model)


def pointing_at(model: type[Model]) -> set[tuple[str, str]]:
    """(model, column) of every foreign key at `model`, those of the tables behind many-to-many
    fields included.
    """
    found: Any = model._meta.get_fields(include_hidden=True)
    keys = [
        one
        for one in found
        if one.auto_created and not one.concrete and (one.one_to_many or one.one_to_one)
    ]
    return {(one.related_model._meta.label, one.field.name) for one in keys}


def owned() -> set[type[Model]]:
    """The models whose rows belong to the person, and do not merely mention who did something."""
    return {model_of(line) for line in LINES if line.fate in (DELETED, KEPT)}
