"""What the site keeps about a person: the table of it, the file they get, and what is left when
they go.
"""

import datetime
import io
import json
from decimal import Decimal

import pytest
from asgiref.sync import async_to_sync
from django.apps import apps
from django.contrib.sessions.models import Session
from django.core.management import CommandError, call_command
from django.db import DatabaseError, connection, transaction
from django.test import AsyncRequestFactory, Client
from django.utils import timezone

from academy.accounts import guests
from academy.accounts.models import User
from academy.audit.models import Entry
from academy.classes import members
from academy.classes.models import Membership, Role, SchoolClass
from academy.gradebook import cell_values, columns, consistency, grid
from academy.gradebook.models import GradebookEvent
from academy.privacy import erasure, export, personal_data, views
from academy.privacy.exported_columns import SHAPES
from academy.privacy.personal_data import DELETED, KEPT, LINES, OF_ACCOUNTS, STAYS, WORDS
from academy.quizzes.attempts import challenges, lifecycle
from academy.quizzes.attempts.lifecycle import Sent
from academy.quizzes.marking import marks
from academy.quizzes.models import (
    Attempt,
    AttemptItem,
    ChallengeAttempt,
    GradeEvent,
    PolicyOverride,
    QuizSchedule,
    Receipt,
    ResponseEvent,
    State,
)
from academy.quizzes.schedules import policy
from academy.site.refusals import Refused
from labs import runs
from labs.models import Run
from lessons.models import (
    Lesson,
)
from lessons.publishing import revisions
from tests.quiz_source import ELECT
from tests.web.privacy.personal_data import (
    ADDRESS,
    DATA,
    DELETE,
    EXPORT,
    KEY,
    NAME,
    QUIZ,
    item_of,
    take,
)

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
PASSWORD = "correct-horse-9"
HOUR = datetime.timedelta(hours=1)
PREDICTED = """\
:::{question} q-predict
:type: predict
:points: 1
:concepts: majority
:lab: raft
:scenario: steady
:jitter_ms: 0
:clients: 0
:nodes: 5
:tell: latency_ms
:script: 2s crash(node=leader)
:show: patience at 2.05s
:measure: leader at 4s
Who leads?
:::
::::
"""


@pytest.fixture
def played(quiz, lesson_source):
    """With questions that are played in a lab, whose dealing takes a while."""
    revisions.take_file(lesson_source(extra=QUIZ.removesuffix("::::\n") + ELECT + PREDICTED))


def numbers():
    """What every gradebook says, by place."""
    return {
        (one.pk, place): (cell.points, cell.max, cell.state, cell.event.pk)
        for one in SchoolClass.objects.all()
        for place, cell in cell_values.load_cells(one).items()
    }


def totals(school_class):
    return sorted((row.total, tuple(row.points)) for row in grid.build_grid(school_class).rows)


def told(user):
    with export.written(user) as file:
        return json.loads(file.read().decode())


def rows_of(line, user):
    """The rows of a line of the table that are the person's."""
    model = personal_data.model_of(line)
    if line in OF_ACCOUNTS:
        return model._base_manager.filter(**{line.column: user})
    target = model._meta.get_field(line.column).related_model
    mine = {
        one.pk
        for other in LINES
        if other != line and other.model == target._meta.label and other.fate in (DELETED, KEPT)
        for one in rows_of(other, user)
    }
    return model._base_manager.filter(**{f"{line.column}__in": mine})


# --- the table ---


@pytest.mark.quick
def test_every_column_that_points_at_an_account_has_a_line_and_every_line_a_column():
    assert personal_data.pointing_at(User) == {(line.model, line.column) for line in OF_ACCOUNTS}


@pytest.mark.quick
def test_so_has_every_column_that_points_at_a_row_of_the_persons():
    pointing = set().union(*(personal_data.pointing_at(model) for model in personal_data.owned()))
    assert pointing == {(line.model, line.column) for line in personal_data.OF_THEIR_ROWS}


@pytest.mark.quick
def test_a_model_of_another_app_would_be_noticed():
    """A many-to-many field at the account, and a model one-to-one with a run: both are columns
    somewhere.
    """
    from django.db import models

    with isolated():

        class Diary(models.Model):  # noqa: DJ008
            readers = models.ManyToManyField(User, related_name="+")

            class Meta:
                app_label = "privacy"

        class Film(models.Model):  # noqa: DJ008
            run = models.OneToOneField(Run, on_delete=models.CASCADE, related_name="+")

            class Meta:
                app_label = "privacy"

        assert ("privacy.Diary_readers", "user") in personal_data.pointing_at(User)
        assert ("privacy.Film", "run") in personal_data.pointing_at(Run)
    assert ("privacy.Film", "run") not in personal_data.pointing_at(Run)


def isolated():
    """Models made inside are forgotten afterwards."""
    from contextlib import contextmanager

    @contextmanager
    def made_and_forgotten():
        before = dict(apps.all_models["privacy"])
        try:
            yield
        finally:
            apps.all_models["privacy"].clear()
            apps.all_models["privacy"].update(before)
            apps.clear_cache()

    return made_and_forgotten()


def test_nothing_is_covered_by_neither():
    for line in LINES:
        assert line.section in {*export.SECTIONS, "account"} or line.why.startswith(
            "not exported: "
        ), line
        assert line.fate in (DELETED, KEPT) or line.why, f"{line} stays, and nobody says why"
    for words in WORDS:
        assert personal_data.model_of(words)._meta.get_field(words.column), words
        assert words.becomes


def test_each_column_of_what_is_exported_is_told_or_has_a_reason_not_to_be():
    exported = {line.model for line in LINES if line.section} | {
        "accounts.User",
        "sessions.Session",
    }
    assert exported == set(SHAPES)
    links = {(line.model, line.column) for line in LINES}
    for model, shape in SHAPES.items():
        columns_ = {one.name for one in apps.get_model(model)._meta.concrete_fields}
        assert set(shape.told) | set(shape.left) <= columns_, model
        assert not set(shape.told) & set(shape.left), model
        assert columns_ - set(shape.told) - set(shape.left) <= {
            column for one, column in links if one == model
        }, model


# --- the file ---

MARKERS = {
    "account": [
        NAME,
        ADDRESS,
        "Zebrafish-First",
        "Zebrafish-Last",
        "Instructors",
        "add_schoolclass",
    ],
    "email_addresses": ["second-zebrafish@stripes.example"],
    "sessions": ["expire_date"],
    "single_sign_on": ["planted-issuer", f"sso-{NAME}"],
    "lms_identities": [f"lms-{NAME}", "planted-course", "Essay", f"No {NAME} here"],
    "calendar_feeds": ["created_at"],
    "second_factors": ["totp"],
    "mail_preferences": ["receipts"],
    "mails": ["planted-mail"],
    "announcements": ["planted-news"],
    "help_requests": ["planted-request"],
    "replies": ["planted-reply"],
    "notices": ["planted-notice"],
    "classes": [
        "First",
        "Second",
        "Empty",
        "planted-listed",
        "planted-invited",
        "planted-student_number",
        "planted-assisted",
    ],
    "join_requests": ["planted-waiting"],
    "removals": ["planted-removal"],
    "opened_classes": ["planted-opened"],
    "code_versions": ["planted-code"],
    "modules": ["cGxhbnRlZC1tb2R1bGU="],
    "tokens": ["planted-token"],
    "submissions": ["planted-code"],
    "achievements": ["planted-tier"],
    "designs": ["planted-drawing"],
    "judgements": ["planted-drawing"],
    "exhibits": ["planted-drawing"],
    "briefs_passed": ["planted-brief", "planted-drawing"],
    "shifts": ["planted-incident"],
    "pending_jobs": ["planted-job"],
    "sections_read": ["planted-section"],
    "guides_done": ["planted-guide"],
    "predictions": ["planted-prediction"],
    "messages": ["planted-reminder"],
    "route": ["planted-route"],
    "shared_results": ["planted-final"],
    "places": ["planted-place"],
    "labs_tried": ["planted-tried"],
    "challenges_passed": ["planted-passed"],
    "runs": ["planted-run-place", "planted-run of", "planted-action", "4242", "branch", "shared"],
    "attempts": [
        "planted free text",
        "planted-verdict",
        "planted-override",
        "receipt",
        "in_progress",
        "abandoned",
    ],
    "homework_help": ["planted-help"],
    "solutions_shown": ["2020-02-20"],
    "exam_rooms": ["192.0.2.1"],
    "arrangements": ["planted-arrangement"],
    "dealt_briefs": ["drawing"],
    "shop_nights": ["planted-drawing"],
    "shop_decisions": ["shop-0"],
    "marks": ["planted-essay"],
    "drafts": ["planted-draft"],
    "form_drafts": ["planted-form"],
    "revisions": ["planted-revision"],
    "questions": ["q_1"],
    "open_editors": ["9.1"],
    "decisions": ["q-word", "Essay", "check-9-1", "best_of"],
    "admin_log": ["lesson"],
    "trail": ["planted-deed"],
}


def test_the_file_has_what_was_planted_of_every_model(zebra):
    for line in LINES:
        assert rows_of(line, zebra).exists(), f"nothing was planted of {line.model}.{line.column}"
    file = told(zebra)
    assert (file["format"], file["format_version"]) == ("academy-person", 1)
    assert set(MARKERS) == {*export.SECTIONS, "account"}
    for section, planted in MARKERS.items():
        text = json.dumps(file[section], ensure_ascii=False)
        for word in planted:
            assert word in text, f"{word} is not in {section}"
    whole = json.dumps(file)
    for others in ("about alice", "alice", "ines", "kept-link"):
        assert f'"{others}' not in whole


def test_the_numbers_in_it_are_those_of_the_log(zebra):
    file = told(zebra)
    events = list(GradebookEvent.objects.filter(user=zebra).order_by("pk"))
    assert [(one["points"], one["state"]) for one in file["marks"]] == [
        (format(e.points, "f"), e.state) for e in events
    ]
    first = next(one for one in file["attempts"] if one["state"] == "graded")
    grades = {one["question_version"]["question"]: one["grades"] for one in first["questions"]}
    assert [(one["kind"], one["counts"], one["points"]) for one in grades["q-votes"]] == [
        ("auto", True, "1.00000000")
    ]
    words = next(
        one for one in first["questions"] if one["question_version"]["question"] == "q-word"
    )
    assert [one["answer"] for one in words["responses"] if one["kind"] == "final"] == [
        "planted free text"
    ]
    assert first["receipt"]["code"] == Receipt.objects.get(attempt=first["id"]).code


def test_who_is_logged_in_gets_it_as_a_file(as_user, zebra):
    response = as_user(zebra).post(EXPORT)
    assert response.status_code == 200
    assert response["Content-Type"] == "application/json"
    assert response["Content-Disposition"].startswith('attachment; filename="academy-data-')
    assert response["Cache-Control"] == "no-store"
    assert response.streaming
    assert json.loads(response.getvalue().decode())["account"]["username"] == NAME


def test_a_server_that_serves_many_at_once_gets_it_in_pieces(person):
    request = AsyncRequestFactory().post(EXPORT)
    request.user = person("Åsa")
    response = views.export(request)
    assert response.is_async

    async def received():
        return [piece async for piece in response.streaming_content]

    whole = b"".join(async_to_sync(received)())
    assert json.loads(whole.decode())["account"]["username"] == "Åsa"
    assert "Åsa".encode() in whole


@pytest.mark.quick
def test_a_guest_has_a_file_too(client):
    client.post("/accounts/guest/")
    guest = User.objects.get(is_guest=True)
    runs.create(guest, "raft", place="planted-by-a-guest")
    file = json.loads(client.post(EXPORT).getvalue())
    assert file["account"]["is_guest"] is True
    assert file["runs"][0]["place"] == "planted-by-a-guest"


@pytest.mark.quick
def test_a_stranger_gets_nothing_and_a_look_makes_no_file(client, as_user, alice):
    assert client.post(EXPORT)["Location"].startswith("/accounts/login/")
    assert client.get(DATA)["Location"].startswith("/accounts/login/")
    assert as_user(alice).get(EXPORT).status_code == 405


def test_files_are_counted(as_user, alice):
    client = as_user(alice)
    assert [client.post(EXPORT).status_code for _ in range(4)] == [200, 200, 200, 429]


def test_it_is_nobody_elses(as_user, zebra, bob):
    file = as_user(bob).post(EXPORT).getvalue().decode()
    assert "zebra" not in file.lower()
    assert "planted" not in file


# What is not to be seen yet


def test_what_is_not_released_is_not_in_the_file(played, scheduled, alice):
    schedule, column = scheduled(alice, results="release", released_at=None)
    guess = lambda item: item.dealt["options"][0]  # noqa: E731
    attempt = take(alice, schedule, {"q-votes": "b", "q-word": KEY.lower(), "q-predict": guess})
    one = told(alice)["attempts"][0]
    assert one["withheld"] == ["score", "feedback", "key", "questions"]
    assert all(
        each["grades"] == [] and "dealt" not in each and "seed" not in each
        for each in one["questions"]
    )
    assert told(alice)["marks"] == [
        {"school_class": "Systems", "column": column.title, "withheld": ["log"]}
    ]
    text = json.dumps(told(alice))
    assert KEY not in text
    assert "SAID-TO-THE-ANSWER" not in text
    assert measured(attempt) not in text
    assert not any(secret in text for secret in secrets_of(attempt))
    QuizSchedule.objects.update(released_at=timezone.now(), omitted=sorted(schedule.uids))
    one = told(alice)["attempts"][0]
    assert one["withheld"] == ["feedback", "key"]
    assert [len(each["grades"]) for each in one["questions"]] == [1, 1, 1, 1]
    assert told(alice)["marks"][0]["points"]
    text = json.dumps(told(alice))
    assert "SAID-TO-THE-ANSWER" not in text
    assert not any(secret in text for secret in secrets_of(attempt))
    QuizSchedule.objects.update(omitted=[])
    text = json.dumps(told(alice))
    assert told(alice)["attempts"][0]["withheld"] == []
    assert "SAID-TO-THE-ANSWER" in text and measured(attempt) in text
    assert all(secret in text for secret in secrets_of(attempt))


def measured(attempt):
    """What the answer of a prediction was computed from, as the file would have it."""
    facts = GradeEvent.objects.get(item=item_of(attempt, "q-predict")).facts
    assert facts["digest"]
    return facts["digest"]


def secrets_of(attempt):
    seeds = [str(one.dealt["seed"]) for one in attempt.items.all() if "seed" in one.dealt]
    assert len(seeds) == 2
    return [attempt.seed, *attempt.items.values_list("seed", flat=True), *seeds]


def test_an_attempt_in_progress_keeps_its_secrets(played, scheduled, alice):
    schedule, _ = scheduled(alice)
    attempt = lifecycle.begin(alice, schedule.quiz, schedule.school_class)
    lifecycle.save(
        attempt.pk,
        alice,
        item_of(attempt, "q-word").slot,
        Sent(answer="a first thought", base_rev=0),
    )
    run = challenges.begin(item_of(attempt, "q-elect"), alice)
    runs.copy_of(run, alice, Run.Origin.BRANCH, 1)
    file = told(alice)
    text = json.dumps(file)
    assert not any(secret in text for secret in secrets_of(attempt))
    assert KEY not in text
    assert "a first thought" in text
    assert [one["withheld"] for one in file["runs"]] == [["seed", "parameters"]] * 2
    assert file["attempts"][0]["withheld"] == ["score", "feedback", "key"]
    shown = next(
        one["shown"]
        for one in file["attempts"][0]["questions"]
        if one["question_version"]["question"] == "q-votes"
    )
    assert [one["html"] for one in shown["choices"]]


def test_what_waits_for_its_mark_shows_no_key_yet(scheduled, alice):
    schedule, _ = scheduled(alice, released_at=timezone.now())
    attempt = take(alice, schedule, {}, grade=False)
    assert told(alice)["attempts"][0]["withheld"] == ["score", "feedback", "key"]
    assert attempt.seed not in json.dumps(told(alice))


def test_a_hidden_column_is_not_told_of(taught, instructor, alice):
    made = taught(alice)
    for title, hidden in (("Essay", False), ("Conduct", True)):
        column = columns.add_column(
            made, title=title, points=Decimal(10), weight=Decimal(1), hidden_from_students=hidden
        )
        cell_values.record_decision(
            column, alice, "override", actor=instructor, reason=f"why {title}", points=Decimal(3)
        )
    text = json.dumps(told(alice))
    assert "why Essay" in text
    assert "Conduct" not in text


# --- deleting ---


def test_the_page_says_what_goes_and_what_stays_and_a_look_changes_nothing(as_user, zebra):
    before = everything()
    client = as_user(zebra)
    for path in (DATA, DELETE):
        assert client.get(path).status_code == 200
        assert client.head(path).status_code == 200
    words = " ".join(client.get(DELETE).content.decode().split())
    for said in (
        "<b>First</b>: your marks in 2 columns of the gradebook, and 3 attempts",
        "<b>Second</b>: your marks in 1",
        "1 graded attempt is in progress, and will be submitted",
        "audit trail",
        "former student 7f3a9c",
    ):
        assert said in words
    assert "<b>Empty</b>" not in words
    assert before == everything()


def everything():
    """How many rows there are of each model, sessions and what counts days and hits aside."""
    return {
        model._meta.label: model._base_manager.count()
        for model in apps.get_models()
        if model is not Session
    }


def test_a_stranger_deletes_nothing(client, zebra):
    assert client.post(DELETE, {"password": PASSWORD})["Location"].startswith("/accounts/login/")
    assert User.objects.filter(username=NAME).exists()


def test_it_comes_with_a_token_of_the_page(zebra):
    client = Client(enforce_csrf_checks=True)
    client.force_login(zebra)
    assert client.post(DELETE, {"password": PASSWORD}).status_code == 403
    assert client.post(EXPORT).status_code == 403


@pytest.mark.parametrize("posted", [{}, {"password": "wrong"}, {"password": ""}, {"name": NAME}])
def test_without_the_password_nothing_happens(as_user, zebra, posted):
    before = everything()
    client = as_user(zebra)
    response = client.post(DELETE, posted)
    assert response.status_code == 422
    assert "errorlist" in response.content.decode()
    assert before == everything()
    assert client.get("/").context["user"] == zebra


def test_passwords_are_not_guessed_there(as_user, alice):
    client = as_user(alice)
    for _ in range(5):
        client.post(DELETE, {"password": "wrong"})
    response = client.post(DELETE, {"password": PASSWORD})
    assert response.status_code == 422
    assert "Too many wrong passwords" in response.content.decode()
    assert User.objects.filter(username="alice").exists()


def traces(word):
    """Every column of every table in which the word is still found, as "table.column"."""
    with connection.cursor() as cursor:
        cursor.execute(
            "SELECT table_name, column_name FROM information_schema.columns JOIN "
            "information_schema.tables USING (table_schema, table_name)"
            " WHERE table_schema = 'public' AND table_type = 'BASE TABLE'"
            " AND data_type IN ('text', 'character varying', 'character', 'jsonb', 'json', "
            "'ARRAY', 'tsvector')"
        )
        found = []
        for name, column in cursor.fetchall():
            cursor.execute(
                f'SELECT count(*) FROM "{name}" WHERE "{column}"::text ILIKE %s', [f"%{word}%"]
            )
            if cursor.fetchone()[0]:
                found.append(f"{name}.{column}")
    return sorted(found)


def test_with_marks_the_name_goes_and_the_numbers_stay(as_user, zebra, alice):
    first = SchoolClass.objects.get(name="First")
    before, sums, entries = numbers(), totals(first), Entry.objects.count()
    assert len(traces(NAME)) > 10
    elsewhere, client = as_user(zebra), as_user(zebra)
    response = client.post(DELETE, {"password": PASSWORD})
    assert response["Location"] == "/"
    left = User.objects.get(pk=zebra.pk)
    assert erasure.PSEUDONYM.fullmatch(left.username)
    assert f"“{left.username}”" in client.get("/").content.decode()

    assert [
        one
        for one in traces(NAME) + traces("stripes.example")
        if not one.startswith("audit_entry.")
    ] == []
    assert Entry.objects.count() == entries + 1
    last = Entry.objects.latest("pk")
    assert (last.actor_id, last.actor_name, last.object_repr, last.did) == (
        None,
        "",
        left.username,
        "deleted their own account",
    )

    assert numbers() == before
    assert totals(first) == sums
    assert marks.grade(Attempt.objects.get(state=State.SUBMITTED).pk)
    for one in SchoolClass.objects.all():
        assert consistency.check_class(one).differences == []
    row = next(row for row in grid.build_grid(first).rows if row.enrolment.user_id == left.pk)
    assert row.name == left.username
    assert (
        as_user(User.objects.get(username="ines"))
        .get(f"/classes/{first.pk}/gradebook/")
        .status_code
        == 200
    )

    assert (left.email, left.first_name, left.last_name, left.last_login, left.seen_on) == (
        "",
        "",
        "",
        None,
        None,
    )
    assert not (left.is_active or left.is_staff or left.is_superuser or left.has_usable_password())
    for each in (client, elsewhere):
        assert not each.get("/").context["user"].is_authenticated
    assert not any(
        one.get_decoded().get("_auth_user_id") == str(left.pk) for one in Session.objects.all()
    )


def test_each_line_of_the_table_holds(zebra):
    name = erasure.erase(zebra.pk, "test")
    assert name
    for line in OF_ACCOUNTS:
        left = rows_of(line, zebra).count()
        assert left > 0 if line.fate in (KEPT, STAYS) else left == 0, line
    classes_ = {"First", "Second"}
    assert (
        set(Membership.objects.filter(user=zebra).values_list("school_class__name", flat=True))
        == classes_
    )
    assert set(
        PolicyOverride.objects.filter(user=zebra).values_list(
            "schedule__school_class__name", flat=True
        )
    ) == {"Second"}
    kept = Attempt.objects.filter(user=zebra)
    assert set(kept.values_list("school_class__name", "state")) == {
        ("First", "graded"),
        ("First", "submitted"),
        ("Second", "graded"),
    }
    assert ResponseEvent.objects.filter(
        item__attempt__in=kept, answer="planted free text", kind="final"
    ).exists()
    assert Receipt.objects.filter(attempt__in=kept).count() == 4
    assert ChallengeAttempt.objects.get().run is None
    assert not Run.objects.exists()
    # What was done to others stands, without the name.
    assert GradeEvent.objects.filter(reason="about alice", actor=None).exists()
    assert GradebookEvent.objects.filter(reason="about alice", actor=None).exists()
    assert Lesson.objects.get().revisions.filter(note="planted-revision", author=None).exists()
    assert SchoolClass.objects.get(name="planted-opened").created_by is None


def test_the_logs_refuse_more_than_that(zebra):
    """What erasure may empty is what the database lets go, and nothing else."""
    for rows, change in (
        (GradebookEvent.objects, {"reason": ""}),
        (PolicyOverride.objects, {"reason": ""}),
        (Entry.objects, {"actor_name": ""}),
    ):
        with pytest.raises(DatabaseError), transaction.atomic():
            rows.update(**change)


def test_again_it_changes_nothing(zebra):
    name = erasure.erase(zebra.pk, "test")
    before, counted, sums = everything(), Entry.objects.count(), numbers()
    assert erasure.erase(zebra.pk, "test") == name
    assert (everything(), Entry.objects.count(), numbers()) == (before, counted, sums)


def test_without_marks_nothing_is_left(as_user, alice, taught):
    taught(alice)
    runs.create(alice, "raft")
    client = as_user(alice)
    response = client.post(DELETE, {"password": PASSWORD}, follow=True)
    assert "Your account is deleted." in response.content.decode()
    assert not User.objects.filter(pk=alice.pk).exists()
    assert Membership.objects.filter(role=Role.STUDENT).count() == 0
    assert [one for one in traces("alice") if not one.startswith("audit_entry.")] == []
    assert Entry.objects.latest("pk").object_repr == f"account {alice.pk}"
    assert erasure.erase(alice.pk, "test") == ""


def test_a_guest_leaves_and_is_deleted(client):
    client.post("/accounts/guest/")
    guest = User.objects.get(is_guest=True)
    runs.create(guest, "raft")
    page = client.get(DELETE).content.decode()
    assert "Leave and delete" in page
    assert client.post(DELETE, {"name": "guest-somebody-else"}).status_code == 422
    assert client.post(DELETE, {"name": f" {guest.username} "})["Location"] == "/"
    assert not User.objects.exists()
    assert not Run.objects.exists()
    assert traces(guest.username) == []
    assert not client.get("/").context["user"].is_authenticated


def test_an_attempt_whose_time_is_up_ends_as_the_clock_would_have_ended_it(scheduled, alice):
    schedule, column = scheduled(alice, time_limit_s=60)
    running = lifecycle.begin(alice, schedule.quiz, schedule.school_class)
    Attempt.objects.filter(pk=running.pk).update(
        started_at=policy.now() - HOUR, deadline_at=policy.now() - HOUR
    )
    AttemptItem.objects.filter(pk=item_of(running, "q-votes").pk).update(draft="b", draft_rev=1)
    assert erasure.erase(alice.pk, "test")
    running.refresh_from_db()
    assert (running.state, running.finalize_reason) == (State.SUBMITTED, "time")
    assert marks.grade(running.pk)
    assert column.events.get(user=alice).points > 0


def test_who_left_the_class_is_kept_in_its_log_without_an_enrolment(taught, instructor, alice):
    made = taught(alice)
    column = columns.add_column(made, title="Essay", points=Decimal(10), weight=Decimal(1))
    cell_values.record_decision(
        column, alice, "override", actor=instructor, reason="good", points=Decimal(9)
    )
    members.leave(Membership.objects.get(user=alice))
    before = numbers()
    assert erasure.erase(alice.pk, "test")
    assert numbers() == before
    assert not Membership.objects.filter(user=alice).exists()


# --- who is needed ---


def test_the_only_instructor_of_a_class_stays_until_there_is_another(
    as_user, instructor, taught, person
):
    made = taught(name="Systems")
    client = as_user(instructor)
    words = client.get(DELETE).content.decode()
    assert (
        "Systems: This is the only instructor of the class. Make somebody else an "
        "instructor first, or archive the class." in words
    )
    assert '<button class="button">Delete' not in words
    assert client.post(DELETE, {"password": PASSWORD}).status_code == 409
    assert User.objects.filter(pk=instructor.pk).exists()
    with pytest.raises(Refused, match="only instructor"):
        erasure.erase(instructor.pk, "test")
    members.archive(made)
    assert erasure.erase(instructor.pk, "test") == ""
    assert SchoolClass.objects.get().created_by is None


def test_the_last_administrator_stays(as_user, administrator, person):
    person("gone", is_superuser=True, is_active=False)
    response = as_user(administrator).post(DELETE, {"password": PASSWORD})
    assert response.status_code == 409
    assert "only administrator" in response.content.decode()
    other = person("another", is_superuser=True)
    assert erasure.erase(administrator.pk, "test") == ""
    with pytest.raises(Refused, match="only administrator"):
        erasure.erase(other.pk, "test")


# --- the commands ---


def out_of(*command):
    out = io.StringIO()
    call_command(*command, stdout=out)
    return out.getvalue()


def test_the_command_says_what_it_would_do_and_does_it_with_yes(zebra):
    before = everything()
    said = out_of("delete_account", NAME)
    assert (
        "First would keep this without the name: 3 attempts submitted, 2 columns of the gradebook."
        in said
    )
    assert "--yes" in said
    assert before == everything()
    assert "is deleted. Its work that classes keep now has the name 'former student " in out_of(
        "delete_account", NAME.upper(), "--yes"
    )
    assert "Nothing was done." in out_of("delete_account", NAME, "--yes")


def test_the_command_refuses_as_the_page_does(administrator):
    with pytest.raises(CommandError, match="only administrator"):
        call_command("delete_account", "adam", "--yes")


def test_the_command_writes_the_file(zebra, tmp_path):
    assert json.loads(out_of("export_data", NAME))["account"]["email"] == ADDRESS
    target = tmp_path / "zebra.json"
    call_command("export_data", NAME, "--out", str(target))
    assert json.loads(target.read_text())["account"]["email"] == ADDRESS
    with pytest.raises(CommandError, match="not there yet"):
        call_command("export_data", NAME, "--out", str(target))
    with pytest.raises(CommandError, match="no account named"):
        call_command("export_data", "nobody")


# --- by law ---


def test_what_the_trail_keeps_can_be_taken_out_by_law_as_written_down(zebra, root):
    """The statements in the docs, run as they stand there but for the two values."""
    pk, name = zebra.pk, erasure.erase(zebra.pk, "test")
    text = (root / "docs/operating/privacy.md").read_text()
    statements = (
        text.split("```sql\n")[1].split("```")[0].replace("4711", str(pk)).replace("old-name", NAME)
    )
    with connection.cursor() as cursor:
        cursor.execute("SET CONSTRAINTS ALL IMMEDIATE")
        for statement in statements.replace("BEGIN;", "").replace("COMMIT;", "").split(";\n"):
            if statement.strip():
                cursor.execute(statement)
    assert traces(NAME) == []
    assert name
    with pytest.raises(DatabaseError), transaction.atomic():
        Entry.objects.update(did="")


def test_links_lead_there(as_user, alice, client):
    assert f'href="{DATA}"' in as_user(alice).get("/accounts/password/change/").content.decode()
    client.post("/accounts/guest/")
    assert f'href="{DELETE}"' in client.get("/accounts/logout/").content.decode()
    assert guests.IDLE_DAYS == 30  # "after a month", as that page says


# --- the administration ---


def test_the_administration_deletes_no_account_and_says_which_door_does(
    as_user, administrator, alice, quiz
):
    """Practice that no gradebook protects would go with the row, and no trail would say so."""
    lifecycle.begin(alice, quiz)
    client = as_user(administrator)
    users = "/admin/accounts/user/"
    assert client.get(f"{users}{alice.pk}/delete/").status_code == 403
    assert client.post(f"{users}{alice.pk}/delete/", {"post": "yes"}).status_code == 403
    chosen = {"action": "delete_selected", "_selected_action": [alice.pk], "post": "yes"}
    client.post(users, chosen)
    assert User.objects.filter(pk=alice.pk).exists()
    assert "delete_selected" not in client.get(users).content.decode()
    shown = client.get(f"{users}{alice.pk}/change/").content.decode()
    assert f"{users}{alice.pk}/delete/" not in shown
    assert "python3 manage.py delete_account alice</code>" in shown
    alice.username = "al ice$(x)"
    alice.save()
    assert (
        "delete_account &#x27;al ice$(x)&#x27;"
        in client.get(f"{users}{alice.pk}/change/").content.decode()
    )
