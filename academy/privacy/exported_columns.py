"""Of each model in the export: the columns that are told as they are, and those that are not, with
the reason.

Nothing is told by default. A test fails on a column that is in neither, so that a new one is
thought about once.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date, datetime, timedelta
from decimal import Decimal
from typing import Any
from uuid import UUID

from django.db.models import Model
from django.utils.duration import duration_iso_string

OURS = "a number of the site's own"
OTHERS = "somebody else"
OPENS = "opens something"
DEALT = (
    "told with the key of what is over; while it runs, or where the key is not shown, it "
    "would tell the key"
)
MARK = "told where it is released"
ROSTER_DETAILS = (
    "roster_name",
    "student_number",
    "first_name",
    "last_name",
    "section",
    "time_factor",
    "extra_attempts",
    "extra_days",
)


@dataclass(frozen=True, slots=True, kw_only=True)
class ExportedColumns:
    told: tuple[str, ...] = ()
    left: Mapping[str, str] = field(default_factory=dict)


SHAPES: dict[str, ExportedColumns] = {
    "accounts.User": ExportedColumns(
        told=(
            "username",
            "email",
            "first_name",
            "last_name",
            "date_joined",
            "last_login",
            "seen_on",
            "is_guest",
            "is_simulated",
            "is_active",
            "is_staff",
            "is_superuser",
        ),
        left={
            "id": OURS,
            "password": "a hash, which tells nothing to its owner and something to "
            "whoever finds the file",
            "renewal": "hashes of that hash",
        },
    ),
    "accounts.User_groups": ExportedColumns(told=("group",), left={"id": OURS}),
    "accounts.User_user_permissions": ExportedColumns(told=("permission",), left={"id": OURS}),
    "account.EmailAddress": ExportedColumns(
        told=("email", "verified", "primary"), left={"id": OURS}
    ),
    "sessions.Session": ExportedColumns(
        told=("expire_date",), left={"session_key": OPENS, "session_data": OPENS}
    ),
    "admin.LogEntry": ExportedColumns(
        told=("action_time", "content_type", "action_flag"),
        left={"id": OURS, "object_id": OTHERS, "object_repr": OTHERS, "change_message": OTHERS},
    ),
    "audit.Entry": ExportedColumns(
        told=("timestamp", "action", "did", "content_type", "actor_name"),
        left={
            "id": OURS,
            "object_pk": OURS,
            "object_id": OURS,
            "object_repr": "told where it is about the account",
            "changes": "told where it is about the account",
            "changes_text": "empty here",
            "serialized_data": "empty here",
            "cid": "empty here",
            "remote_addr": "empty here",
            "remote_port": "empty here",
            "additional_data": "empty here",
            "actor_email": "empty here",
        },
    ),
    "calendars.Feed": ExportedColumns(told=("created_at",), left={"id": OURS, "token": OPENS}),
    "classes.Membership": ExportedColumns(
        told=(
            "school_class",
            "role",
            "how",
            "listed_as",
            *ROSTER_DETAILS,
            "email",
            "joined_at",
            "agreed_at",
            "dropped_at",
            "is_asked_back",
            "earlier_stays",
            "progress_notice_at",
            "plan_exceptions",
        ),
        left={"id": OURS, "name_is_news": "told on the class's page"},
    ),
    "classes.Invitation": ExportedColumns(
        told=("name", "email", "username", *ROSTER_DETAILS, "created_at", "used_at"),
        left={
            "id": OURS,
            "school_class": "told with the enrolment",
            "token_hash": OPENS,
            "token_expires_at": "it belongs to the link",
            "is_guessed": "the staff's way of matching it",
            "claimed_by": "it is about another account",
        },
    ),
    "classes.JoinRequest": ExportedColumns(
        told=("school_class", "how", "created_at", "declined_at", "is_waiting"),
        left={"id": OURS, "invitation": "not the person's until an instructor says so"},
    ),
    "classes.Removal": ExportedColumns(told=("school_class", "created_at"), left={"id": OURS}),
    "classes.SchoolClass": ExportedColumns(
        told=(
            "name",
            "time_zone",
            "opens_on",
            "closes_on",
            "created_at",
            "archived_at",
            "shows_progress",
            "is_sample",
            "assistants_grant_dates",
        ),
        left={"id": OURS, "join_code": OPENS, "code_expires_at": OPENS, "door_open_until": OPENS},
    ),
    "classes.SectionAssistant": ExportedColumns(told=("section",), left={"id": OURS}),
    "exercises.Achievement": ExportedColumns(
        told=("slug", "kind", "tier", "reached_at"), left={"id": OURS}
    ),
    "exercises.Submission": ExportedColumns(
        told=("slug", "kind", "test", "source", "state", "verdict", "story", "run", "created_at"),
        left=dict.fromkeys(("id", "progress", "first_seed", "case", "digest"), OURS),
    ),
    "exercises.StoredModule": ExportedColumns(
        told=("digest", "uploaded_at"), left={"id": OURS, "data": "told as `wasm_base64`"}
    ),
    "exercises.Token": ExportedColumns(
        told=("name", "reads_practice", "created_at", "used_at"),
        left={"id": OURS, "digest": OPENS, "session_hash": OPENS},
    ),
    "exercises.Version": ExportedColumns(
        told=("slug", "number", "kind", "source", "created_at", "saved_at"), left={"id": OURS}
    ),
    "gradebook.GradebookEvent": ExportedColumns(
        told=("school_class", "column", "points", "max", "state", "why", "reason", "created_at"),
        left={"id": OURS, "actor": OTHERS},
    ),
    "jobs.Job": ExportedColumns(
        told=("kind", "created_at"),
        left=dict.fromkeys(("id", "key", "sender", "turn_at", "due_at", "tries", "claim"), OURS),
    ),
    "labs.ChallengePassed": ExportedColumns(
        told=("lab", "challenge", "run", "t_us", "taken_on", "passed_at"), left={"id": OURS}
    ),
    "labs.LabTried": ExportedColumns(told=("lab", "place", "tried_at"), left={"id": OURS}),
    "labs.Run": ExportedColumns(
        told=(
            "id",
            "lab",
            "lab_version",
            "engine_version",
            "scenario",
            "revision",
            "name",
            "origin",
            "host",
            "place",
            "challenge",
            "parent",
            "branched_at_us",
            "created_at",
            "used_at",
        ),
        left={
            "seed": DEALT,
            "parameters": DEALT,
            "share_key": f"{OPENS}; whether there is one is told as `shared`",
        },
    ),
    "labs.RunCommand": ExportedColumns(
        told=("seq", "at_us", "action", "args", "created_at"), left={"id": OURS, "client_id": OURS}
    ),
    "form_drafts.FormDraft": ExportedColumns(
        told=("content", "saved_at"),
        left={"id": OURS, "version": OURS, "key": f"may name the answer of {OTHERS}"},
    ),
    "learning.SharedReport": ExportedColumns(
        told=("route", "name", "content", "shared_at"), left={"id": OURS, "key": OPENS}
    ),
    "learning.RouteChoice": ExportedColumns(
        told=("route", "declined_plans", "chosen_at"), left={"id": OURS}
    ),
    "lessons.Draft": ExportedColumns(
        told=("lesson", "source", "base", "settles", "note", "saves", "saved_at", "import_report"),
        left={"id": OURS},
    ),
    "lessons.GuideDone": ExportedColumns(told=("lesson", "guide", "done_at"), left={"id": OURS}),
    "lessons.Prediction": ExportedColumns(
        told=("lesson", "question", "choice", "made_at"), left={"id": OURS, "key": OURS}
    ),
    "lessons.LessonPlace": ExportedColumns(
        told=("lesson", "section", "seen_at"), left={"id": OURS}
    ),
    "lessons.LessonRevision": ExportedColumns(
        told=("lesson", "n", "sha256", "origin", "note", "created_at"),
        left={"id": OURS, "source": "the course's text, which it shows itself"},
    ),
    "lessons.OpenEditor": ExportedColumns(told=("lesson", "seen_at"), left={"id": OURS}),
    "lessons.Question": ExportedColumns(
        told=(
            "uid",
            "type",
            "current",
            "is_shared",
            "is_withdrawn",
            "pages",
            "difficulty",
            "words",
        ),
        left=dict.fromkeys(
            (
                "id",
                "lesson",
                "fingerprint",
                "is_private",
                "stands_alone",
                "secret",
                "had_public_runs",
            ),
            OURS,
        ),
    ),
    "lessons.SectionRead": ExportedColumns(
        told=("lesson", "section", "read_at"), left={"id": OURS}
    ),
    "lti.Identity": ExportedColumns(
        told=("issuer", "subject", "first_launch_at"), left={"id": OURS}
    ),
    "lti.Member": ExportedColumns(told=("course", "role", "is_listed"), left={"id": OURS}),
    "lti.Score": ExportedColumns(
        told=("line_item", "points", "max", "state", "answer", "tried_at", "submitted_at"),
        left={"id": OURS, "status": OURS, "tries": OURS, "retry_at": OURS},
    ),
    "mail.Announcement": ExportedColumns(
        told=("school_class", "subject", "text", "is_to_everybody", "created_at"), left={"id": OURS}
    ),
    "mail.Message": ExportedColumns(
        told=("kind", "state", "answer", "created_at", "tried_at"), left={"id": OURS, "about": OURS}
    ),
    "mail.Preferences": ExportedColumns(told=("receipts", "announcements"), left={"id": OURS}),
    "mail.Recipient": ExportedColumns(told=("announcement", "read_at"), left={"id": OURS}),
    "quizzes.AnswerFile": ExportedColumns(left={"id": OURS, "data": "told as `file_base64`"}),
    "quizzes.LateFile": ExportedColumns(left={"id": OURS, "data": "told as `late_file_base64`"}),
    "quizzes.Attempt": ExportedColumns(
        told=(
            "id",
            "quiz",
            "school_class",
            "number",
            "state",
            "started_at",
            "deadline_at",
            "submitted_at",
            "due_at",
            "finalize_reason",
            "continues",
            "reopened_until",
            "first_submitted_at",
            "closed_for",
            "made_up_until",
            "is_review",
            "is_retry",
            "page_slot",
            "final_of",
            "device",
            "awaits_result",
            "is_partial",
        ),
        left={
            "seed": DEALT,
            "submit_key": OPENS,
            "kept_parts": OURS,
            "grading_tries": OURS,
            "grading_error": "for instructors; it may name the key",
        },
    ),
    "quizzes.AttemptItem": ExportedColumns(
        told=("slot", "question_version", "draft", "typed", "draft_rev", "drafted_at", "tries"),
        left={
            "id": OURS,
            "seed": DEALT,
            "dealt": DEALT,
            "has_wrong_key": OURS,
            "earlier_deals": DEALT,
            "draft_event": OURS,
        },
    ),
    "quizzes.AttemptRun": ExportedColumns(told=("run", "created_at"), left={"id": OURS}),
    "quizzes.ChallengeAttempt": ExportedColumns(
        told=(
            "run_uuid",
            "challenge",
            "lab_version",
            "engine_version",
            "commands_digest",
            "outcome",
            "percent",
            "text",
            "evidence",
            "t_us",
            "digest",
            "created_at",
        ),
        left={"id": OURS, "run": "told as `run_uuid`"},
    ),
    "quizzes.GradeEvent": ExportedColumns(
        told=(
            "question_version",
            "grader_version",
            "kind",
            "fraction",
            "points",
            "points_max",
            "reason",
            "created_at",
        ),
        left={
            "id": OURS,
            "feedback": MARK,
            "facts": f"{MARK}, with the key",
            "actor": OTHERS,
            "regrade": "its reason is told as `reason`",
            "response": "the final one",
        },
    ),
    "help_requests.HelpRequest": ExportedColumns(
        told=(
            "school_class",
            "title",
            "url",
            "text",
            "is_regrade",
            "passed_on_at",
            "created_at",
            "run",
            "reply",
            "closed_at",
            "is_unread",
        ),
        left=dict.fromkeys(("id", "place", "question_version"), OURS)
        | dict.fromkeys(("answer", "typed"), "a copy of an answer in `attempts`")
        | {"dealt": "it would tell the key"},
    ),
    "quizzes.Notice": ExportedColumns(
        told=("schedule", "question_version", "is_wording", "source", "sent_at", "withdrawn_at"),
        left={"id": OURS, "html": "told as `source`"},
    ),
    "quizzes.PolicyOverride": ExportedColumns(
        told=(
            "schedule",
            "opens_at",
            "due_at",
            "closes_at",
            "time_limit_s",
            "attempts_max",
            "time_factor",
            "stricter",
            "exact",
            "reason",
            "created_at",
        ),
        left={"id": OURS, "actor": OTHERS},
    ),
    "quizzes.Receipt": ExportedColumns(told=("code", "lines", "created_at"), left={"id": OURS}),
    "quizzes.RegradeRun": ExportedColumns(
        told=(
            "question",
            "school_class",
            "mode",
            "state",
            "created_at",
            "applied_at",
            "reverted_at",
        ),
        left={
            "id": OURS,
            "to_version": OURS,
            "schedule": OURS,
            "adopts": OURS,
            "versions": OURS,
            "accepted": OURS,
            "accepted_key": OURS,
            "accepted_answer": OURS,
            "variants": OURS,
            "swept_to": OURS,
            "error": OURS,
            "reason": OTHERS,
            "revert_reason": OTHERS,
            "actor": OTHERS,
            "reverted_by": OTHERS,
        },
    ),
    "quizzes.ResponseEvent": ExportedColumns(
        told=("seq", "kind", "answer", "typed", "received_at"),
        left={"id": OURS, "client_event_id": OURS, "waited": OURS},
    ),
    "quizzes.Help": ExportedColumns(told=("schedule", "subject", "at"), left={"id": OURS}),
    "quizzes.Disclosure": ExportedColumns(told=("schedule", "at"), left={"id": OURS}),
    "quizzes.RoomEvent": ExportedColumns(
        told=("schedule", "kind", "at", "address", "silent_since"), left={"id": OURS}
    ),
    "mfa.Authenticator": ExportedColumns(
        told=("type", "created_at", "last_used_at"), left={"id": OURS, "data": OPENS}
    ),
    "socialaccount.SocialAccount": ExportedColumns(
        told=("provider", "uid", "extra_data", "date_joined", "last_login"),
        left={"id": OURS},
    ),
    "oncall.Night": ExportedColumns(
        told=(
            *("slug", "is_ours", "origin", "drawing", "tried", "repair", "cost_dollars", "risk"),
            *("created_at", "closed_at"),
        ),
        left=dict.fromkeys(("id", "request", "search", "shift", "board"), OURS)
        | {"finding": "has the hidden cause"},
    ),
    "oncall.Shift": ExportedColumns(
        told=("slug", "actions", "post_mortem", "asked_at", "verdict", "created_at"),
        left=dict.fromkeys(("id", "readings", "replays", "error"), OURS)
        | {"night": "has the hidden cause"},
    ),
    "studio.Commission": ExportedColumns(
        told=("is_easy", "stage", "first_drawing", "choice", "rejected", "cost", "created_at"),
        left={"id": OURS, "code": OURS} | dict.fromkeys(("changed_brief", "change"), "our text"),
    ),
    "studio.Decision": ExportedColumns(
        told=("slug", "choice", "rejected", "cost", "saved_at"), left={"id": OURS}
    ),
    "studio.Design": ExportedColumns(
        told=("name", "slug", "drawing", "estimate", "saved_at", "is_chapter"),
        left={"id": OURS, "revision": OURS, "share_key": OPENS, "brief": OURS},
    ),
    "studio.Exhibit": ExportedColumns(
        told=("seat", "slug", "drawing", "named", "created_at"), left={"id": OURS}
    ),
    "studio.FirstPass": ExportedColumns(
        told=("slug", "passed_at", "drawing", "verdict"),
        left={"id": OURS, "brief": "has the hidden days"},
    ),
    "studio.Judgement": ExportedColumns(
        told=("kind", "drawing", "state", "verdict", "advice", "cost_dollars", "created_at"),
        left=dict.fromkeys(("id", "progress", "conditions", "runs", "first", "digest"), OURS)
        | {"brief": "has the hidden days"},
    ),
}

# What a row that another one points at is called.
NAMES: dict[str, Any] = {
    "auth.Group": lambda one: one.name,
    "auth.Permission": lambda one: one.codename,
    "classes.Membership": lambda one: one.school_class.name,
    "classes.SchoolClass": lambda one: one.name,
    "classes.Section": lambda one: one.name,
    "contenttypes.ContentType": lambda one: one.model,
    "gradebook.Column": lambda one: one.title,
    "labs.Run": lambda one: str(one.pk),
    "lessons.Lesson": lambda one: one.number,
    "lessons.Question": lambda one: one.uid,
    "lessons.QuestionVersion": lambda one: {"question": one.question.uid, "version": one.n},
    "lessons.Quiz": lambda one: one.name,
    "lti.Course": lambda one: one.title,
    "lti.LineItem": lambda one: one.column.title,
    "mail.Announcement": lambda one: row(one),
    "quizzes.Attempt": lambda one: str(one.pk),
    "quizzes.QuizSchedule": lambda one: {
        "quiz": one.quiz.name,
        "school_class": one.school_class.name,
    },
}


def row(one: Model) -> dict[str, Any]:
    """What is told of a row, as plain data."""
    return {name: plain(getattr(one, name)) for name in SHAPES[one._meta.label].told}


def plain(value: Any) -> Any:
    """Numbers that are not whole as text, so that no digit is lost; moments as ISO 8601 in UTC."""
    if isinstance(value, Model):
        return NAMES[value._meta.label](value)
    if isinstance(value, Decimal):
        return format(value, "f")
    if isinstance(value, datetime | date):
        return value.isoformat()
    if isinstance(value, timedelta):
        return duration_iso_string(value)
    return str(value) if isinstance(value, UUID) else value
