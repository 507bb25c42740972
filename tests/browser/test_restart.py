"""A timed quiz, typed as people type, while the web process is stopped and started again."""

import os
import socket
import subprocess
import sys
from contextlib import suppress
from urllib.parse import urlsplit
from urllib.request import urlopen

import pytest
from django.db import connection
from playwright.sync_api import expect

from academy.accounts.models import User
from academy.operations.launch import site_programs
from academy.quizzes.models import Attempt, State
from academy.runtime.paths import ROOT
from tests.browser.quiz_page import answer_all, begin, saved
from tests.lab_page import log_in

pytestmark = [pytest.mark.full, pytest.mark.django_db(transaction=True)]


class WebProcess:
    """On the tests' database. While it is down, connections to its port are refused."""

    def __init__(self, eventually):
        with socket.create_server(("127.0.0.1", 0)) as probe:
            self.port = probe.getsockname()[1]
        self.url, self.eventually = f"http://127.0.0.1:{self.port}", eventually

    def start(self):
        name = connection.settings_dict["NAME"]
        database = urlsplit(os.environ["DATABASE_URL"])._replace(path=f"/{name}").geturl()
        command = [sys.executable, "-m", "uvicorn", "academy.asgi:application", *site_programs.WEB]
        self.process = subprocess.Popen(
            [*command, "--port", str(self.port)],
            cwd=ROOT,
            env=os.environ | {"DATABASE_URL": database},
        )
        self.eventually("the web process", self.is_up, 90)

    def is_up(self):
        with suppress(OSError), urlopen(f"{self.url}/healthz", timeout=5):
            return True

    def stop(self):
        self.process.terminate()
        self.process.wait(60)


@pytest.fixture
def web(scheduled, eventually):
    made = WebProcess(eventually)
    made.start()
    yield made
    made.stop()


def test_a_timed_quiz_gets_its_mark_through_a_restart(page, web):
    log_in(page, web.url, User.objects.get(username="alice"))
    begin(page, web.url)
    address, number = page.url, page.locator("#q3").get_by_role("textbox")
    answer_all(page)
    number.fill("0")
    saved(page)
    number.press_sequentially(",15 s")
    expect(page.locator("#q3 [data-reading]")).to_have_text("Read as 150 ms.")
    page.locator("#q4").get_by_role("textbox").fill("minority")
    saved(page)

    web.stop()
    page.locator("#q4").get_by_role("textbox").fill("most")
    expect(page.locator("[data-said]")).to_contain_text("This browser keeps your answers")
    page.get_by_role("button", name="Submit").click()
    dialog = page.get_by_role("dialog", name="The site is not responding")
    dialog.get_by_role("button", name="Stop trying and go back").click()
    page.locator("#q4").get_by_role("textbox").fill("Majority.")
    page.get_by_role("button", name="Submit").click()
    expect(dialog).to_contain_text("This browser keeps your answers")
    assert page.url == address and Attempt.objects.get().state == State.IN_PROGRESS

    web.start()
    expect(page.locator(".mark")).to_have_text("100 %", timeout=60_000)
    expect(page.locator("#q3").get_by_role("textbox")).to_have_value("0,15 s")
