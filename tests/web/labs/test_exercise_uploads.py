"""Code from a student's own editor: uploads, tokens, `exercise submit` and saved runs."""

import base64
import gzip
import json
import re
from datetime import timedelta
from decimal import Decimal
from io import BytesIO
from zipfile import ZipFile

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.core.handlers.asgi import ASGIRequest
from django.test import Client
from django.utils import timezone

from academy.accounts.guests import new_guest
from academy.exercises import modules, tokens, verdicts
from academy.exercises.models import Achievement, StoredModule, Submission, Token, Version
from academy.gradebook import grid
from academy.privacy import erasure, export
from academy.quiz_management import graded_items, scheduling, similarity
from academy.quizzes.attempts import lifecycle
from academy.quizzes.models import Attempt, QuizSchedule, ResponseEvent
from academy.quizzes.pages.uploaders import is_uploader
from academy.runtime.log_masking import masked
from academy.web import arrivals
from labs.exercises import case_run, recording_file, registry
from labs.exercises.rules import Undecided
from labs.models import Run
from labs.runs import recordings
from lessons.content.route_lines import Line
from lessons.models import Quiz
from lessons.publishing import revisions
from tests.exercise_cases import ECHO, PAGE, RIGHT, WRONG, question, save
from tests.job_cases import work_off
from tests.quiz_source import quiz_of

pytestmark = [pytest.mark.slow, pytest.mark.django_db, pytest.mark.usefixtures("sandbox")]

PYTHON = {"node.py": RIGHT.encode()}


def module(mark="", source="package main"):
    """The site stores it without looking inside."""
    return {"node.wasm": b"\0asm\1\0\0\0" + str(mark).encode(), "main.go": source.encode()}


def form_of(files):
    return {"files": [SimpleUploadedFile(*one) for one in files.items()]}


def upload(client, files, page=PAGE):
    return client.post(f"{page}upload/", form_of(files), follow=True).text


def holder(user, **rights):
    """A client that has a token, and neither a session nor a CSRF token."""
    header = {"Authorization": f"Bearer {tokens.create(user, 'laptop', **rights)}"}
    return Client(headers=header, enforce_csrf_checks=True)


def begin(user):
    """Begins the exam, and returns the address of its editor."""
    schedule = QuizSchedule.objects.get()
    attempt = lifecycle.begin(user, schedule.quiz, schedule.school_class)
    return f"/attempts/{attempt.pk}/1/code/"


def is_accepted(client):
    return client.post(f"{PAGE}hand-in/upload/").status_code != 401


def submit(client, files=PYTHON, to=""):
    """As the command does."""
    fields = {"to": to} | form_of(files)
    return client.post(f"{PAGE}hand-in/upload/", fields).json()["text"]


@pytest.fixture
def school(taught, alice, bob):
    return taught(alice, bob)


@pytest.fixture
def exam(school, lesson_source):
    revisions.take_file(lesson_source(extra=quiz_of(question())))
    return scheduling.set_quiz(school, Quiz.objects.get(), rules={}, points=Decimal(4))


def hand_in(user, files):
    """Writes the whole exam."""
    begin(user)
    submit(holder(user), files)
    attempt = user.attempts.get()
    lifecycle.submit(attempt.pk, user, attempt.submit_key, {})


@pytest.mark.quick
def test_a_submission_reaches_the_gradebook_as_homework(school, alice):
    due_at, hers = timezone.now() + timedelta(days=1), holder(alice)
    graded_items.grade(school, Line("exercise", "echo"), due_at=due_at)
    for source in (WRONG, RIGHT):
        assert "counts for your homework in Systems" in submit(hers, {"node.py": source.encode()})
    for queue in ("sandbox", "grading"):
        work_off(queue)
    assert list(grid.build_grid(school).rows[0].points) == [100]
    assert [one.source for one in Version.objects.filter(item=None).reverse()] == [WRONG, RIGHT]


def test_a_refused_submission_saves_nothing(alice, as_user):
    assert "Saved" not in submit(holder(alice), {})
    assert "maelstrom --bin 'python3 a.py'" in submit(holder(alice), {"a.py": b"input()"})
    assert "does not know this token" in submit(as_user(alice))
    assert not Version.objects.exists()


def test_an_answer_counts_as_of_its_arrival(exam, alice, monkeypatch):
    hers, closed_at = holder(alice), timezone.now() - timedelta(seconds=30)
    begin(alice)
    Attempt.objects.update(started_at=closed_at - timedelta(hours=1), deadline_at=closed_at)
    QuizSchedule.objects.update(closes_at=closed_at)
    monkeypatch.setattr(arrivals, "measure_wait", lambda: timedelta(seconds=200))
    assert "Saved as your answer" in submit(hers)
    assert Attempt.objects.get().items.get().draft == {"source": RIGHT}


def test_after_the_deadline_code_is_kept_as_a_late_answer_and_earns_nothing(exam, as_user, alice):
    editor = begin(alice)
    closed = {"closes_at": timezone.now() - timedelta(minutes=5)}
    scheduling.change(exam, rules=closed, points=Decimal(4), weight=Decimal(1))
    assert "does not count" in upload(as_user(alice), module(), editor)
    answers = dict(ResponseEvent.objects.values_list("kind", "answer"))
    assert answers["final"] is None and "package main" in answers["late"]["source"]
    assert modules.list_needed(alice) == {StoredModule.objects.get().digest}


def test_where_nothing_is_graded_a_submission_is_practice(alice):
    assert "homework" not in submit(holder(alice))
    work_off("sandbox")
    assert Achievement.objects.get().user == alice and not Attempt.objects.exists()


def test_a_submission_answers_an_exam_in_progress_which_stays_open(exam, alice):
    hers = holder(alice)
    begin(alice)
    assert len(re.findall(r"--to (\S+)", submit(hers, to="elsewhere"))) == 2
    assert "still open" in submit(hers)
    attempt = Attempt.objects.get()
    assert (attempt.items.get().draft, attempt.state) == ({"source": RIGHT}, "in_progress")


@pytest.mark.quick
def test_a_token_is_shown_once_and_only_its_owner_revokes_it(as_user, alice, bob, client):
    hers = as_user(alice)
    page = hers.post("/accounts/tokens/", {"name": "<b>laptop"}).text
    secret, token = re.search(r"academy_[\w-]+", page)[0], Token.objects.get()
    assert "&lt;b&gt;laptop" in page and secret[8:] not in hers.get("/accounts/tokens/").text
    assert secret[8:] not in str(Token.objects.values()) + masked(f"Bearer {secret}")
    remote = Client(headers={"Authorization": f"Bearer {secret}"})
    revoke = f"/accounts/tokens/{token.pk}/revoke/"
    assert as_user(bob).post(revoke).status_code == 404 and "login" in client.post(revoke).url
    assert "laptop" not in as_user(bob).get("/accounts/tokens/").text
    assert is_accepted(remote) and Token.objects.get().used_at
    hers.post(revoke)
    assert not is_accepted(remote)


def test_a_token_ends_with_the_password_and_the_account_and_guests_get_none(as_user, alice, bob):
    hers, his = holder(alice), holder(bob)
    alice.set_password("another-horse-9")
    alice.save()
    bob.is_active = False
    bob.save()
    assert not is_accepted(hers) and not is_accepted(his)
    assert "Sign up first" in as_user(new_guest()).post("/accounts/tokens/").text


def test_a_token_only_submits_and_only_for_its_owner(exam, as_user, alice, bob):
    hers = holder(alice)
    editor, path = begin(alice), f"{PAGE}hand-in/upload/"
    save(as_user(alice), "# mine", editor)
    for page in (editor, f"{editor}versions/", "/accounts/tokens/", "/accounts/data/", path):
        assert hers.get(page).status_code in (302, 404, 405), page
    assert hers.post("/accounts/tokens/").status_code == 403
    assert "Saved as version 1" in submit(holder(bob))
    assert as_user(alice).post(path, form_of(PYTHON)).status_code == 401
    assert Attempt.objects.get(user=alice).items.get().draft == {"source": "# mine"}
    assert hers.post(path, form_of(PYTHON)).json()["answers"] == 1


def send_practice(client, files=PYTHON):
    fields = {"to": "practice", "paths": list(files)} | form_of(files)
    return client.post(f"{PAGE}hand-in/upload/", fields).json()


def test_a_token_reads_only_its_owners_practice_and_only_by_choice(exam, as_user, alice, bob):
    as_user(alice).post("/accounts/tokens/")
    as_user(alice).post("/accounts/tokens/", {"reads_practice": "on"})
    assert [token.reads_practice for token in Token.objects.all()] == [False, True]
    plain, reader = holder(alice), holder(alice, reads_practice=True)
    replaced = send_practice(reader)["verdict"]
    assert send_practice(plain).keys() == {"text", "path"}
    files = {"echo.py": b"import parts.node", "parts/node.py": WRONG.encode()}
    address = send_practice(reader, files)["verdict"]
    assert "cancelled" in reader.get(replaced).json()["text"]
    assert "outcome" not in reader.get(address).json() and not Attempt.objects.exists()
    work_off("sandbox")
    assert "The rule same-value breaks" in reader.get(address).json()["text"]
    others = (plain, holder(bob, reads_practice=True), as_user(alice))
    assert [client.get(address).status_code for client in others] == [403, 404, 401]
    begin(alice)
    Submission.objects.update(item=Attempt.objects.get().items.get())
    assert reader.get(address).status_code == 404
    Submission.objects.update(item=None, kind="mark")
    assert reader.get(address).status_code == 404


def test_a_starter_names_the_site_and_is_the_same_for_everybody(client, as_user, alice):
    def download(client):
        archive = ZipFile(BytesIO(client.get(f"{PAGE}starter/?language=go").content))
        return {name: archive.read(name) for name in archive.namelist()}

    submit(holder(alice))
    files = download(as_user(alice))
    assert files == download(client) and {"echo/main.go", "echo/exercise.py"} < files.keys()
    assert json.loads(files["echo/exercise.json"])["site"] == "http://testserver/"
    assert client.get(f"{PAGE}starter/?language=cobol").status_code == 404


def test_only_an_account_or_a_token_may_send_a_large_body(as_user, alice):
    def admits(path, **headers):
        pairs = [(name.encode(), value.encode()) for name, value in headers.items()]
        scope = {"method": "POST", "path": f"{PAGE}{path}", "headers": pairs}
        return is_uploader(ASGIRequest(scope, BytesIO()))

    def cookie_of(user):
        return f"sessionid={as_user(user).session.session_key}"

    bearer = f"Bearer {tokens.create(alice, '')}"
    assert admits("upload/", cookie=cookie_of(alice))
    assert admits("hand-in/upload/", authorization=bearer)
    assert not admits("hand-in/upload/", cookie=cookie_of(alice))
    assert not admits("upload/", cookie=cookie_of(new_guest()), authorization=bearer)
    assert not admits("hand-in/upload/", cookie=cookie_of(alice), authorization=f"{bearer}x")


@pytest.mark.quick
def test_an_upload_is_a_version_on_which_the_tests_run(client):
    page = upload(client, {"node.py": RIGHT.replace("\n", "\r\n").encode("utf-16")})
    assert "saved as version 1" in page and Version.objects.get().source == RIGHT
    work_off("sandbox")
    assert "You have passed" in client.get(PAGE).text


def test_a_refused_upload_changes_nothing(client, as_user, alice, settings, monkeypatch):
    settings.ACCOUNT_RATE_LIMITS = settings.ACCOUNT_RATE_LIMITS | {"upload_code": "3/h/user"}
    hers, bug = as_user(alice), f"/exercises/{next(iter(registry.bugs()))}/"
    assert "the limit is 100,000" in upload(hers, {"node.py": b"#" * 100_001})
    assert "takes only Python" in upload(hers, module(), bug)
    assert "sign up to upload" in upload(client, module())
    monkeypatch.setattr(modules, "STORED_BYTES_MAX", 1)
    assert "which is the limit" in upload(hers, module())
    assert "too often" in upload(hers, PYTHON)
    assert not Version.objects.exists() and not StoredModule.objects.exists()


def test_a_module_runs_for_its_owner_only(as_user, alice, bob):
    page = upload(as_user(alice), module())
    assert "package main" in page and 'name="source" readonly' in page
    assert modules.load_program(Submission.objects.get()).data == module()["node.wasm"]
    save(as_user(bob), Version.objects.get().source, run="")
    with pytest.raises(Undecided, match="no longer stored"):
        modules.load_program(Submission.objects.get(user=bob))


def test_old_modules_go_unless_they_are_an_answer_or_the_current_code(
    exam, as_user, alice, monkeypatch
):
    monkeypatch.setattr(modules, "RECENT", 1)
    hers = as_user(alice)
    hand_in(alice, module("answer"))
    Version.objects.all().delete()
    upload(hers, module("current"), "/exercises/counter/")
    for number in range(3):
        upload(hers, module(number))
    kept = {modules.unpack(one)[8:] for one in StoredModule.objects.all()}
    assert kept == {b"answer", b"current", b"1", b"2"}
    first = Version.objects.get(slug="echo", number=1)
    assert "no longer stored" in save(hers, "# typed", restore=first.pk)["text"]


@pytest.mark.parametrize(("is_copied", "expected"), [("source", 1), ("module", 1), ("nothing", 0)])
def test_modules_are_similar_by_their_source_or_by_their_bytes(
    exam, alice, bob, is_copied, expected
):
    source = "".join(f"func f() {{ return a {a} b {b} c }}\n" for a in "+-*%&" for b in "<>|^")
    disguised = source.replace("a ", "x /* mine */ ").replace("\n", " // # it's new\n")
    hand_in(alice, module("a", source))
    copies = {"source": module("b", disguised), "module": module("a"), "nothing": module("b")}
    hand_in(bob, copies[is_copied])
    likes = similarity.alike([Attempt.objects.get(user=alice)])
    assert [like.percent for some in likes.values() for like in some] == [100] * expected


def test_modules_and_tokens_are_exported_and_only_an_answer_outlives_the_account(exam, alice):
    hand_in(alice, module("answer"))
    submit(holder(alice), module("practice"))
    text = "".join(export.pieces(alice))
    file, token = json.loads(text), Token.objects.first()
    assert base64.b64decode(file["modules"][1]["wasm_base64"]).endswith(b"practice")
    assert file["tokens"][0]["name"] == "laptop" and token.digest not in text
    erasure.erase(alice.pk, "asked")
    assert modules.unpack(StoredModule.objects.get()).endswith(b"answer")
    assert not Token.objects.exists()


def test_a_saved_run_becomes_a_recording_and_a_damaged_one_is_refused(as_user, alice):
    def send(data):
        return as_user(alice).post("/runs/import/", {"file": SimpleUploadedFile("a.run", data)})

    case = ECHO.tests[0].case(1)
    chunks = list(case_run.chunks(ECHO, ECHO.reference, case))
    data, _ = recording_file.encode(ECHO, case, 1500, chunks)
    text = gzip.decompress(data)
    for old, new in [
        (b'"exercise":"echo"', b'"exercise":"none"'),
        (b'"lab_version":', b'"lab_version":99'),
        (b'"events":[', b'"events":[1,'),
        (b'"to_us":', b'"to_us":-'),
        (b'"digest":"', b'"digest":"\\"'),
    ]:
        assert send(gzip.compress(text.replace(old, new))).url == "/runs/"
    assert send(data[:-30]).url == "/runs/" and not Run.objects.exists()
    assert send(data).url == f"/runs/{Run.objects.get().pk}/#t=0.001500"
    assert recordings.frames(Run.objects.get().pk) == [one.frame(0) for one in chunks]


@pytest.mark.slow
def test_the_source_of_a_failing_module_is_searched_for_n0(as_user, alice):
    exits_at_once = "\1\4\1`\0\0\3\2\1\0\5\3\1\0\1\7\x13\2\6memory\2\0\6_start\0\0\n\4\1\2\0\x0b"
    upload(as_user(alice), module(exits_at_once, 'var leader = "n0"'))
    assert "numbered from n1" in verdicts.run_tests(Submission.objects.get())["text"]
