"""Everything the site keeps about a person, as one JSON file in UTF-8.
docs/operating/privacy.md describes its structure.

What the person may not see yet is not in it: of an attempt no key, mark, feedback, seed or deal
before they are released (the same rules as on the attempt's page), of the gradebook no hidden
column and no number before its time. Where something is held back, `withheld` names it. Of what
they did to others it tells that and when, and nothing about those others.

The file is written row by row, from the database as it is at one moment, before the first byte is
sent: a slow reader holds no connection.
"""

import base64
import json
import tempfile
from collections.abc import Callable, Iterable, Iterator
from functools import partial
from itertools import islice
from typing import IO, Any
from uuid import UUID

from django.apps import apps
from django.contrib.auth import SESSION_KEY
from django.contrib.contenttypes.models import ContentType
from django.contrib.sessions.models import Session
from django.db import transaction
from django.db.models import Prefetch, Q, prefetch_related_objects

from academy.accounts.models import User
from academy.audit.models import Entry
from academy.classes import member_details
from academy.classes.models import Invitation, Membership
from academy.exercises.models import StoredModule, Submission
from academy.exercises.modules import unpack
from academy.gradebook import consistency
from academy.gradebook.models import GradebookEvent
from academy.help_requests.models import HelpRequest
from academy.lti.models import Identity, Score
from academy.oncall.models import Night, Shift
from academy.privacy.exported_columns import plain, row
from academy.quizzes.attempts import files, tries
from academy.quizzes.marking import marks
from academy.quizzes.models import (
    Attempt,
    AttemptItem,
    AttemptRun,
    GradeEvent,
    PolicyOverride,
    RegradeRun,
    State,
)
from academy.quizzes.pages import notices, presentation
from academy.quizzes.schedules import policy, visibility
from academy.studio.models import Judgement
from labs.models import Run
from lessons.access.snapshots import use_snapshot
from lessons.item_bank import question_store
from lessons.questions.model import VARIANT

FORMAT = "academy-person"
FORMAT_VERSION = 1
MEMORY_BYTES = 1024 * 1024  # of a file; more goes to the disk
ROWS = 200  # read at a time
ATTEMPTS = 50  # with all their answers
FROM_ROSTER = ("listed_as", *member_details.ALL)
type Rows = Iterable[dict[str, Any]]


def written(user: User) -> IO[bytes]:
    """The file, open at its beginning; it has no name and is gone when it is closed."""
    file = tempfile.SpooledTemporaryFile(MEMORY_BYTES, "w+b")  # noqa: SIM115 - whoever asked closes it
    with transaction.atomic(), use_snapshot():
        consistency.freeze_snapshot()
        for piece in pieces(user):
            file.write(piece.encode())
    file.seek(0)
    return file


def pieces(user: User) -> Iterator[str]:
    head = {
        "format": FORMAT,
        "format_version": FORMAT_VERSION,
        "made_at": policy.now().isoformat(),
        "account": account(user),
    }
    yield text(head)[:-1].rstrip()
    for name, rows in SECTIONS.items():
        yield f',\n"{name}": ['
        for n, one in enumerate(rows(user)):
            yield (",\n" if n else "\n") + text(one)
        yield "]"
    yield "\n}\n"


def text(data: Any) -> str:
    return json.dumps(data, ensure_ascii=False, indent=1, default=str)


def account(user: User) -> dict[str, Any]:
    groups, permissions = (
        apps.get_model("accounts", name)._base_manager
        for name in ("User_groups", "User_user_permissions")
    )
    return {
        **row(user),
        "groups": [row(one)["group"] for one in groups.filter(user=user).select_related("group")],
        "permissions": [
            row(one)["permission"]
            for one in permissions.filter(user=user).select_related("permission")
        ],
    }


def list_replies(user: User) -> Rows:
    """Without the students' messages, which are theirs."""
    for asked in HelpRequest.objects.filter(closed_by=user).iterator(ROWS):
        yield {"title": asked.title, "reply": asked.reply, "closed_at": plain(asked.closed_at)}


def simple(model: str, column: str, user: User) -> Rows:
    """All rows of a model that point at the person, the rest of them as it is."""
    found = apps.get_model(model)._base_manager.filter(**{column: user}).order_by("pk")
    keys = [
        one.name
        for one in found.model._meta.concrete_fields
        if one.is_relation and one.name != column
    ]
    return map(row, found.select_related(*keys).iterator(ROWS) if keys else found.iterator(ROWS))


def list_questions(user: User) -> Rows:
    """Those that the person wrote without a lesson, with the text of every version."""
    own = apps.get_model("lessons.Question").objects.filter(owner=user).order_by("pk")
    for question in own.select_related("current__question").prefetch_related("versions"):
        texts = [version.source for version in question.versions.all() if not version.corrects_id]
        yield {**row(question), "versions": texts}


def sessions(user: User) -> Rows:
    """Browsers that are logged in, as far as the site knows them."""
    return (
        row(one)
        for one in Session.objects.iterator(ROWS)
        if one.get_decoded().get(SESSION_KEY) == str(user.pk)
    )


def trail(user: User) -> Rows:
    """What the audit trail says they did, and what was done to the account and its enrolments; of
    others not even the names.
    """
    kinds = ContentType.objects.get_for_models(User, Membership)
    enrolments = Membership.with_dropped.filter(user=user).values("pk")
    own = Q(content_type=kinds[User], object_id=user.pk) | Q(
        content_type=kinds[Membership], object_id__in=enrolments
    )
    found = (
        Entry.objects.filter(own | Q(actor=user))
        .annotate(is_own=own)
        .order_by("pk")
        .select_related("content_type")
    )
    for entry in found.iterator(ROWS):
        told = row(entry) | {
            "action": entry.get_action_display(),
            "by_you": entry.actor_id == user.pk,
        }
        if not told["by_you"]:
            told["actor_name"] = ""
        changes = entry.changes
        if changes and entry.content_type == kinds[Membership]:  # a match may have been wrong
            changes |= dict.fromkeys(changes.keys() & FROM_ROSTER, ("not shown", "not shown"))
        yield told | ({"what": entry.object_repr, "changes": changes} if entry.is_own else {})


def classes(user: User) -> Rows:
    enrolments = Membership.with_dropped.filter(user=user)
    for enrolment in enrolments.select_related("school_class").order_by("pk"):
        told = row(enrolment)
        if enrolment.guessed_line:
            told |= dict.fromkeys(FROM_ROSTER) | {"withheld": list(FROM_ROSTER)}
        proven = Invitation.objects.filter(used_by=enrolment, is_guessed=False)
        yield told | {
            "invitations": [row(one) for one in proven],
            "assists": [row(one)["section"] for one in enrolment.assists.order_by("pk")],
        }


def lms_identities(user: User) -> Rows:
    """With the grades that were meant for each course. One that is not released has no points."""
    shown = Score.objects.filter(line_item__column__hidden_from_students=False)
    scores = Prefetch("members__scores", shown.select_related("line_item__column"))
    for identity in Identity.objects.filter(user=user).prefetch_related("members__course", scores):
        courses = [
            row(member) | {"scores": [row(score) for score in member.scores.all()]}
            for member in identity.members.all()
        ]
        yield row(identity) | {"courses": courses}


def cell_log(user: User) -> Rows:
    """The log of the person's cells. Of a column whose number is not released only that it is
    there.
    """
    at, shown, held = policy.now(), {}, set()
    log = GradebookEvent.objects.filter(
        user=user, column__hidden_from_students=False
    ).select_related("column__schedule", "school_class")
    for event in log.order_by("pk").iterator(ROWS):
        schedule = event.column.schedule
        if schedule is not None and schedule.pk not in shown:
            shown[schedule.pk] = visibility.disclose(policy.for_user(schedule, user), at)
        if schedule is None or shown[schedule.pk]["feedback"]:
            yield row(event)
        elif shown[schedule.pk]["score"]:  # a regrade's reason may name a key
            yield row(event) | {"reason": "", "withheld": ["reason"]}
        elif schedule.pk not in held:
            held.add(schedule.pk)
            yield {
                name: value
                for name, value in row(event).items()
                if name in ("school_class", "column")
            } | {"withheld": ["log"]}


def runs(user: User) -> Rows:
    """With their logs. What was dealt for a challenge that is still being worked on is not told."""
    running = Attempt.objects.filter(user=user, state=State.IN_PROGRESS).values_list(
        "pk", flat=True
    )
    secret = set(running)
    for run in (
        Run.objects.filter(owner=user)
        .select_related("parent")
        .prefetch_related("commands")
        .order_by("pk")
        .iterator(ROWS)
    ):
        told = row(run) | {"shared": run.shared}
        if run.place.attempt in secret:
            told["withheld"] = ["seed", "parameters"]
        else:
            told |= {"seed": run.seed, "parameters": run.parameters}
        yield told | {"commands": [row(one) for one in run.commands.all()]}


def submissions(user: User) -> Rows:
    """The verdict behind a mark is told with its attempt, when it is released."""
    found = Submission.objects.filter(user=user).exclude(kind=Submission.Kind.MARK)
    return map(row, found.select_related("run").iterator(ROWS))


def modules(user: User) -> Rows:
    for one in StoredModule.objects.filter(user=user).order_by("pk").iterator(1):
        yield row(one) | {"wasm_base64": base64.b64encode(unpack(one)).decode()}


def judgements(user: User) -> Rows:
    """Without those behind marks, like `submissions`."""
    return map(row, Judgement.objects.filter(user=user, item=None).iterator(ROWS))


def shifts(user: User) -> Rows:
    """Without those behind marks, whose actions and post-mortems are among the answers."""
    return map(row, Shift.objects.filter(user=user, attempt=None).iterator(ROWS))


def shop_nights(user: User) -> Rows:
    return map(row, Night.objects.filter(user=user).iterator(ROWS))


def attempts(user: User) -> Rows:
    found = (
        Attempt.objects.filter(user=user)
        .select_related("quiz", "school_class", "receipt")
        .order_by("started_at", "pk")
    )
    rows = found.iterator(ATTEMPTS)
    while batch := list(islice(rows, ATTEMPTS)):
        papers = load_papers(batch)
        sent = notices.load_notices([one for one in batch if not one.practice])
        for one in batch:
            one.user = user
            yield attempt(one, papers[one.pk], sent.get(one.pk, notices.Notices()))


def load_papers(batch: list[Attempt]) -> dict[UUID, list[marks.Graded]]:
    """With all that is exported about them, in a fixed number of queries."""
    papers = marks.graded(batch)
    for one in batch:
        one.uids = [each.item.question_version.question.uid for each in papers[one.pk]]
    answers = [each for paper in papers.values() for each in paper]
    with_runs = Prefetch("runs", AttemptRun.objects.select_related("run"))
    prefetch_related_objects(
        [each.item for each in answers], "responses", with_runs, "challenge_attempts"
    )
    events = [event for each in answers for event in each.events]
    prefetch_related_objects(events, "regrade", "question_version__question")
    return papers


def attempt(one: Attempt, graded: list[marks.Graded], sent: notices.Notices) -> dict[str, Any]:
    is_marked = one.is_over and not presentation.waits(one)
    shows = (
        presentation.releases(one) if is_marked else visibility.disclose(visibility.SHOWS_NOTHING)
    )
    told: dict[str, Any] = (
        row(one)
        | ({"seed": one.seed} if shows["key"] else {})
        | {"withheld": [what for what in presentation.SHOWN if not shows[what]]}
    )
    hidden = bool(visibility.why_closed(one))
    told["withheld"] += ["questions"] if hidden else []
    receipt = getattr(one, "receipt", None)
    return told | {
        "receipt": row(receipt) if receipt else None,
        "notices": [] if hidden else [row(each) for each in sent.shown],
        "questions": [question(each, shows, hidden) for each in graded],
    }


def question(graded: marks.Graded, released: visibility.Disclosed, hidden: bool) -> dict[str, Any]:
    item = graded.item
    shows = released.narrow(item.question_version)
    told = (
        row(item)
        | {"tries": tries.omit_mark(item.tries)}
        | ({} if hidden else asked(item, hides_ids=not shows["key"]))
        | ({"seed": item.seed, "dealt": describe_dealt(item)} if shows["key"] else {})
    )
    if data := files.content(item):
        told["file_base64"] = base64.b64encode(data).decode()
    if data := files.read_late(item):
        told["late_file_base64"] = base64.b64encode(data).decode()
    return told | {
        "responses": [row(one) for one in item.responses.all()],
        "grades": [grade(one, graded, shows) for one in graded.events] if shows["score"] else [],
        "runs": [row(one) for one in item.runs.all()],
        "verdicts": [] if hidden else [row(one) for one in item.challenge_attempts.all()],
    }


def describe_dealt(item: AttemptItem) -> dict[str, Any]:
    """Without a variant's source, which has all its feedback, and its brief with the seeds."""
    parts = item.dealt.get(VARIANT, {}).items()
    variant = {name: part for name, part in parts if name not in ("source", "brief")}
    return {**item.dealt, **({VARIANT: variant} if variant else {})}


def asked(item: AttemptItem, hides_ids: bool) -> dict[str, Any]:
    """The question as it was shown, which is never its key."""
    version = question_store.load_question(item.question_version, item.dealt)
    told: dict[str, Any] = {"asked": version.prompt_html}
    try:
        shown = question_store.get_question_type(version).view(version, item.dealt, None)
    # a lab or a type that is not there any more; the person's own part is told all the same
    except Exception:
        return told
    for choice in shown.get("choices", ()) if hides_ids and VARIANT in item.dealt else ():
        choice["id"] = choice["alias"]  # the right choice can have the same id in all variants
    return told | {"shown": shown}


def grade(event: GradeEvent, graded: marks.Graded, shows: dict[str, bool]) -> dict[str, Any]:
    told = row(event) | {"counts": event is graded.grade}
    if event.regrade:  # its reason may name the key
        told["reason"] = (event.reason or event.regrade.reason) if shows["feedback"] else ""
    if shows["feedback"]:
        told["feedback"] = event.feedback
    if shows["feedback"] and shows["key"]:  # what was measured in a run is the key of a prediction
        told["facts"] = event.facts
    return told


def arrangements(user: User) -> Rows:
    found = PolicyOverride.objects.filter(user=user).select_related(
        "schedule__quiz", "schedule__school_class"
    )
    return map(row, found.order_by("pk"))


def decisions(user: User) -> Rows:
    """What they decided about others: that, and when."""
    for what, found, of in DECISIONS:
        for one in found(user):
            told = row(one)
            yield {"what": what} | {name: told[name] for name in of}


# What it is called, the rows, and the columns told; the others are about whom it was decided.
DECISIONS: tuple[tuple[str, Callable[[User], Iterable[Any]], tuple[str, ...]], ...] = (
    (
        "a mark by hand",
        lambda user: (
            GradeEvent.objects.filter(actor=user)
            .select_related("question_version__question")
            .order_by("pk")
        ),
        ("kind", "question_version", "created_at"),
    ),
    (
        "a cell of a gradebook",
        lambda user: (
            GradebookEvent.objects.filter(actor=user)
            .select_related("column", "school_class")
            .order_by("pk")
        ),
        ("school_class", "column", "state", "created_at"),
    ),
    (
        "an arrangement",
        lambda user: (
            PolicyOverride.objects.filter(actor=user)
            .select_related("schedule__quiz", "schedule__school_class")
            .order_by("pk")
        ),
        ("schedule", "created_at"),
    ),
    (
        "a regrade",
        lambda user: (
            RegradeRun.objects.filter(Q(actor=user) | Q(reverted_by=user))
            .select_related("question", "school_class")
            .order_by("pk")
        ),
        ("question", "school_class", "mode", "state", "created_at", "applied_at", "reverted_at"),
    ),
)

# In the order of the file. The names are those of `table`.
SECTIONS: dict[str, Callable[[User], Rows]] = {
    "email_addresses": partial(simple, "account.EmailAddress", "user"),
    "sessions": sessions,
    "single_sign_on": partial(simple, "socialaccount.SocialAccount", "user"),
    "second_factors": partial(simple, "mfa.Authenticator", "user"),
    "lms_identities": lms_identities,
    "calendar_feeds": partial(simple, "calendars.Feed", "user"),
    "tokens": partial(simple, "exercises.Token", "user"),
    "mail_preferences": partial(simple, "mail.Preferences", "user"),
    "mails": partial(simple, "mail.Message", "user"),
    "announcements": partial(simple, "mail.Announcement", "author"),
    "messages": partial(simple, "mail.Recipient", "user"),
    "help_requests": partial(simple, "help_requests.HelpRequest", "user"),
    "replies": list_replies,
    "notices": partial(simple, "quizzes.Notice", "author"),
    "classes": classes,
    "join_requests": partial(simple, "classes.JoinRequest", "user"),
    "removals": partial(simple, "classes.Removal", "user"),
    "opened_classes": partial(simple, "classes.SchoolClass", "created_by"),
    "sections_read": partial(simple, "lessons.SectionRead", "user"),
    "guides_done": partial(simple, "lessons.GuideDone", "user"),
    "predictions": partial(simple, "lessons.Prediction", "user"),
    "route": partial(simple, "learning.RouteChoice", "user"),
    "shared_results": partial(simple, "learning.SharedReport", "user"),
    "places": partial(simple, "lessons.LessonPlace", "user"),
    "labs_tried": partial(simple, "labs.LabTried", "user"),
    "challenges_passed": partial(simple, "labs.ChallengePassed", "user"),
    "runs": runs,
    "code_versions": partial(simple, "exercises.Version", "user"),
    "modules": modules,
    "submissions": submissions,
    "achievements": partial(simple, "exercises.Achievement", "user"),
    "designs": partial(simple, "studio.Design", "user"),
    "judgements": judgements,
    "shop_decisions": partial(simple, "studio.Decision", "user"),
    "dealt_briefs": partial(simple, "studio.Commission", "user"),
    "briefs_passed": partial(simple, "studio.FirstPass", "user"),
    "exhibits": partial(simple, "studio.Exhibit", "user"),
    "shifts": shifts,
    "shop_nights": shop_nights,
    "pending_jobs": partial(simple, "jobs.Job", "user"),
    "attempts": attempts,
    "homework_help": partial(simple, "quizzes.Help", "user"),
    "solutions_shown": partial(simple, "quizzes.Disclosure", "user"),
    "exam_rooms": partial(simple, "quizzes.RoomEvent", "user"),
    "arrangements": arrangements,
    "marks": cell_log,
    "drafts": partial(simple, "lessons.Draft", "author"),
    "form_drafts": partial(simple, "form_drafts.FormDraft", "author"),
    "revisions": partial(simple, "lessons.LessonRevision", "author"),
    "questions": list_questions,
    "open_editors": partial(simple, "lessons.OpenEditor", "user"),
    "decisions": decisions,
    "admin_log": partial(simple, "admin.LogEntry", "user"),
    "trail": trail,
}
