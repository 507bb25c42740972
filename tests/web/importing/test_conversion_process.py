"""Files are read in another process, under limits, while the site goes on serving."""

import io
import json
import os
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
import requests
import xlsxwriter
import yaml
from django.core.files.uploadedfile import SimpleUploadedFile
from django.core.management import CommandError, call_command

from academy.classes import roster
from academy.web.page_queue import PAGES_MAX
from lessons.conversion import limits, process
from lessons.conversion.refusal import Refused
from lessons.models import Lesson, MediaFile
from tests import documents
from tests.connection_pool import count_connections_in_use
from tests.held_reader import converting_children, hold_documents

ROOT = Path(__file__).parents[3]
TOO_SLOW = "takes more than 30 seconds"
WEB_PROCESS_MEGABYTES = 250


def test_a_reader_runs_in_another_process_that_ends_with_it():
    assert process.run(os.getpid) != os.getpid()
    assert converting_children() == []


@pytest.mark.parametrize(
    ("lowered", "work", "said"),
    [
        ({}, (bytearray, 700 * 2**20), "more than 640 MB of memory"),
        ({}, (os.abort,), "more than 640 MB of memory"),
        ({}, (bytes, 81 * 2**20), "more than 80 MB once it is read"),
        ({"CPU_S_MAX": 1}, (sum, range(10**15)), "takes more than 1 second"),
        ({"ELAPSED_S_MAX": 0.2}, (time.sleep, 600), TOO_SLOW),
    ],
    ids=["memory", "memory in Rust", "result", "CPU time", "elapsed time"],
)
def test_a_reader_is_stopped_at_a_limit(monkeypatch, lowered, work, said):
    for name, value in lowered.items():
        monkeypatch.setattr(limits, name, value)
    with pytest.raises(Refused, match=said):
        process.run(*work)
    assert converting_children() == []


def test_a_reader_that_fails_is_logged_and_its_file_refused(caplog):
    with pytest.raises(Refused, match="could not be read"):
        process.run(int, "many")
    assert "invalid literal" in caplog.text


def test_the_limits_fit_into_a_web_pod():
    deployment = next(yaml.safe_load_all((ROOT / "deploy/kubernetes/web.yaml").read_text()))
    [container] = deployment["spec"]["template"]["spec"]["containers"]
    pod = int(container["resources"]["limits"]["memory"].removesuffix("Gi")) * 1024
    waiting = limits.WAITING_MAX * limits.FILE_MEGABYTES_MAX
    assert WEB_PROCESS_MEGABYTES + waiting + limits.RUNNING_MAX * limits.MEMORY_MEGABYTES_MAX <= pod


def test_reading_a_document_or_a_picture_does_not_load_the_site():
    modules = "lessons.conversion.child, lessons.pasting.documents, lessons.media.pictures"
    check = f"import sys, {modules}; sys.exit('django' in sys.modules)"
    assert subprocess.run([sys.executable, "-c", check], cwd=ROOT).returncode == 0


@pytest.mark.full
def test_the_largest_picture_fits_into_the_limit(as_user, instructor):
    largest = documents.picture(size=(8000, 8000), mode="LA", colour=(9, 9), compress_level=1)
    sent = {"file": SimpleUploadedFile("a.png", largest), "kind": "picture"}
    assert "name" in as_user(instructor).post("/lessons/media/upload/", sent).json()
    assert MediaFile.objects.get().width == 2000


BUNDLE = {"9.1.md": "![A](media:a.png)", "media/a.png": documents.picture()}
NEW_LESSON = "/admin/lessons/lesson/upload/"


@pytest.mark.parametrize(
    ("address", "name", "data"),
    [
        ("/lessons/document/upload/", "clipboard.html", documents.GOOGLE_CLIPBOARD.encode()),
        ("/lessons/media/upload/", "a.png", documents.picture()),
        ("/lessons/questions/bank/upload/", "a.gift", b"Who?{=A ~B}"),
        (NEW_LESSON, "a.docx", documents.docx()),
        (NEW_LESSON, "a.zip", documents.zipped(BUNDLE)),
    ],
    ids=["paste", "picture", "bank", "new lesson", "bundle"],
)
def test_every_upload_is_under_the_limit(as_user, instructor, monkeypatch, address, name, data):
    monkeypatch.setattr(limits, "ELAPSED_S_MAX", -1)
    sent = {"file": SimpleUploadedFile(name, data), "number": "9.1", "upload": "1"}
    assert TOO_SLOW in as_user(instructor).post(address, sent).text
    assert not MediaFile.objects.exists() and not Lesson.objects.filter(number="9.1").exists()


def test_commands_workbooks_and_a_lessons_own_pictures_are_under_the_limit(
    db, monkeypatch, tmp_path, lesson_source
):
    monkeypatch.setattr(limits, "ELAPSED_S_MAX", -1)
    (tmp_path / "a.txt").write_text("Who?{=A ~B}")
    for command in ("content", "questions"):
        with pytest.raises(CommandError, match=TOO_SLOW):
            call_command(command, "read", str(tmp_path / "a.txt"))
    with xlsxwriter.Workbook(workbook := io.BytesIO()) as book:
        book.add_worksheet().write_column(0, 0, ["username", "mia"])
    assert "far too large" in str(roster.read(workbook.getvalue()).problems[0])
    (tmp_path / "media").mkdir()
    (tmp_path / "media/a.png").write_bytes(documents.picture())
    (tmp_path / "9.1.md").write_text(lesson_source(extra="\n![A](media:a.png)\n"))
    with pytest.raises(CommandError):
        call_command("content", "validate", folder=tmp_path, stderr=(said := io.StringIO()))
    assert TOO_SLOW in said.getvalue()


def test_a_refused_document_stores_none_of_its_pictures(as_user, instructor):
    sent = SimpleUploadedFile("a.html", documents.GOOGLE_CLIPBOARD.encode() + b"word " * 60_000)
    reply = as_user(instructor).post("/lessons/document/upload/", {"file": sent})
    assert (reply.status_code, MediaFile.objects.count()) == (422, 0)


@pytest.fixture
def send(transactional_db, served, as_user, instructor):
    """Uploads a document to the real server."""
    cookies = {name: one.value for name, one in as_user(instructor).cookies.items()}
    token = "a" * 32

    def send(data, accept="application/json", name="a.txt"):
        return requests.post(
            f"{served}/lessons/document/upload/",
            files={"file": (name, data)},
            cookies=cookies | {"csrftoken": token},
            headers={"X-CSRFToken": token, "Accept": accept},
            stream=True,
            timeout=90,
        )

    return send


@pytest.fixture
def fifo(monkeypatch, tmp_path, eventually):
    yield hold_documents(monkeypatch, tmp_path)
    for watcher in list(process.queue):
        watcher.has_left = True
    eventually("the conversions to end", lambda: not process.queue)


def lines_of(reply):
    return map(json.loads, reply.iter_lines(chunk_size=None))


def test_the_editor_gets_the_progress_and_then_the_usual_reply(send, fifo):
    lines = lines_of(send(bytes(fifo), "application/x-ndjson"))
    assert [next(lines), next(lines)] == [
        {"progress": "Reading the file"},
        {"progress": "Converting picture 7"},
    ]
    fifo.write_bytes(b"{\\rtf1")
    *_, last = lines
    assert last["status"] == 422 and "This is an RTF" in json.loads(last["body"])["text"]


def test_a_client_that_leaves_ends_its_conversion(send, fifo, eventually):
    reply = send(bytes(fifo), "application/x-ndjson")
    assert len(converting_children()) == 1
    reply.close()
    eventually("the child to end", lambda: not converting_children() and not process.queue)


def test_waiting_conversions_hold_no_page_slot_and_their_number_is_bounded(
    send, fifo, served, monkeypatch, eventually
):
    monkeypatch.setattr(limits, "WAITING_MAX", PAGES_MAX)
    in_use = count_connections_in_use()
    with ThreadPoolExecutor() as threads:
        waiting = [threads.submit(send, bytes(fifo)) for _ in range(PAGES_MAX + 1)]
        eventually(
            "all to wait", lambda: len(process.queue) == len(waiting) and converting_children()
        )
        eventually("free connections", lambda: count_connections_in_use() <= in_use)
        assert (len(converting_children()), len(process.queue)) == (1, len(waiting))
        assert requests.get(f"{served}/accounts/login/", timeout=60).status_code == 200
        refused = send(bytes(fifo))
        assert (refused.status_code, refused.json()) == (422, {"text": process.BUSY})
        for left in reversed(range(len(waiting))):
            fifo.write_text("A sentence.")
            eventually("the next turn", lambda left=left: len(process.queue) == left)
        expected = {
            "text": "A sentence.",
            "remarks": [],
            "report": [],
            "title": "",
            "omitted": 0,
            "has_hidden_text": False,
            "id": "",
        }
        assert [one.result().json() for one in waiting] == [expected] * len(waiting)
