"""A student's journey in Firefox and in WebKit, and an author's in Firefox. Selenium drives the
system's own builds of them, whereas Playwright needs patched ones.
"""

import os
import shutil
import subprocess

import pytest
from django.conf import settings
from selenium import webdriver
from selenium.common import StaleElementReferenceException
from selenium.webdriver.common.by import By
from selenium.webdriver.common.keys import Keys
from selenium.webdriver.support.wait import WebDriverWait

from academy.accounts.models import User
from academy.operations.testing.other_browsers import find_firefox, find_geckodriver
from academy.quizzes.models import Attempt
from lessons.publishing import revisions
from tests import documents
from tests.browser.quiz_page import LESSON
from tests.quiz_source import VOTES, write_inline

pytestmark = [pytest.mark.full, pytest.mark.django_db(transaction=True)]
WAIT_S = 90
FIGURE = ":::{lab} sharding\n:name: names\n:figure: boundary\n:caption: Logins.\nShards.\n:::\n\n"


@pytest.fixture
def firefox():
    options = webdriver.FirefoxOptions()
    options.binary_location = find_firefox()
    options.add_argument("-headless")
    service = webdriver.FirefoxService(find_geckodriver())
    with webdriver.Firefox(options=options, service=service) as driver:
        yield driver


@pytest.fixture
def display():
    """WebKitGTK has no headless mode."""
    command = ["Xvfb", "-displayfd", "1", "-nolisten", "tcp", "-screen", "0", "1280x1024x24"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as server:
        yield f":{server.stdout.readline().strip()}"
        server.terminate()


@pytest.fixture
def webkit(display):
    environment = {**os.environ, "DISPLAY": display}
    service = webdriver.WebKitGTKService(shutil.which("WebKitWebDriver"), env=environment)
    with webdriver.WebKitGTK(service=service) as driver:
        yield driver


def wait_until(driver, condition, description):
    wait = WebDriverWait(driver, WAIT_S, ignored_exceptions=[StaleElementReferenceException])
    return wait.until(lambda _: condition(), description)


def find(driver, selector, text=""):
    """Waits for the first such element with this text, and scrolls to it."""

    def search():
        for element in driver.find_elements(By.CSS_SELECTOR, selector):
            if text in element.get_property("textContent"):
                scroll = "arguments[0].scrollIntoView({block: 'center', behavior: 'instant'})"
                driver.execute_script(scroll, element)
                return element
        return None

    return wait_until(driver, search, f"no {selector} with {text!r}")


def drag_boundary(driver):
    find(driver, "lab-run")
    handle = find(driver, ".drag-handle")
    webdriver.ActionChains(driver).drag_and_drop_by_offset(handle, -120, 0).perform()
    is_moved = (
        "return document.querySelector('lab-run').session.marks()"
        ".some((mark) => mark.args?.letters < 13)"
    )
    wait_until(driver, lambda: driver.execute_script(is_moved), "the run has no new boundary")


def answer_question(driver):
    find(driver, ".page-question label", "Three").click()
    find(driver, ".page-question button", "Check").click()
    feedback = find(driver, ".check-feedback", "That’s right")
    wait_until(driver, lambda: driver.switch_to.active_element == feedback, "the focus is lost")


def take_quiz(driver):
    find(driver, "main button", "attempt").click()
    clock = find(driver, "[data-clock]", "59:")
    before = clock.text
    wait_until(driver, lambda: clock.text != before, "the clock stands still")
    find(driver, "#q1 label", "Three").click()
    find(driver, "[data-count]", "1 of 7 answered")
    find(driver, "button[value=submit]").click()
    find(driver, "button", "Submit anyway").click()
    find(driver, ".attempt-state", "Here are your results")
    assert Attempt.objects.get(quiz__name="check-9-1").state == "graded"


def edit_code(driver):
    find(driver, ".ace_editor").click()
    webdriver.ActionChains(driver).send_keys("zebra").perform()
    find(driver, "[data-saved]", "All saved")
    driver.refresh()
    find(driver, ".ace_editor", "zebra")


@pytest.mark.usefixtures("scheduled")
@pytest.mark.parametrize(
    "engine", [pytest.param(name, marks=pytest.mark.needs(name)) for name in ("firefox", "webkit")]
)
def test_a_student_reads_drags_answers_and_writes_code(engine, request, live_site, client):
    question = write_inline(VOTES).replace("q-votes", "q-inline")
    revisions.take_file((LESSON + FIGURE + question).replace("9.1", "9.2"))
    client.force_login(User.objects.get(username="alice"))
    session = client.cookies[settings.SESSION_COOKIE_NAME]
    driver = request.getfixturevalue(engine)
    driver.command_executor.client_config.timeout = WAIT_S

    driver.get(f"{live_site}/lessons/8.3/")
    assert "too old" not in find(driver, "main", "Your route").text
    driver.add_cookie({"name": session.key, "value": session.value, "path": "/"})
    driver.get(f"{live_site}/lessons/9.2/")
    drag_boundary(driver)
    answer_question(driver)
    driver.get(f"{live_site}/quizzes/check-9-1/")
    take_quiz(driver)
    driver.get(f"{live_site}/exercises/echo/")
    edit_code(driver)


def type_keys(driver, text):
    webdriver.ActionChains(driver).send_keys(
        text.replace("\n", Keys.ENTER).replace("\t", Keys.TAB)
    ).perform()


def confirm_dialog(driver, result):
    find(driver, "dialog .academy-primary").click()
    find(driver, f"body:not(:has(dialog[open])) .sheet {result}")


def write_first_page(driver, picture):
    type_keys(
        driver, "A **majority** of $n$ decides.\n/table\nServers\tQuorum\t\t5\t3\n\n/picture\n"
    )
    find(driver, "dialog [type=file]").send_keys(str(picture))
    find(driver, "dialog [type=text]").send_keys("A ring")
    confirm_dialog(driver, ".picture img")
    type_keys(driver, "/diagram\n")
    confirm_dialog(driver, ".diagram img")


def record_guide(driver):
    driver.switch_to.frame(find(driver, ".editor-recorder iframe"))
    find(driver, ".gallery-card[data-lab=raft][data-figure=islands] > a").click()
    find(driver, "#start:enabled").click()
    is_live = "return document.querySelector('lab-run').session.greeted"
    wait_until(driver, lambda: driver.execute_script(is_live), "the run does not start")
    find(driver, "[data-target='pay Ana']").click()
    find(driver, "#doing", "Let Ana pay.")
    find(driver, "#pause").click()
    find(driver, "[data-phase=step] #result").send_keys("A majority has stored it.")
    for button in ("#add", "#finish", "[data-phase=use] #insert:enabled"):
        find(driver, button).click()
    driver.switch_to.default_content()
    find(driver, ".block-steps", "Let Ana pay.")


def write_second_page(driver):
    find(driver, "[data-add-page]").click()
    type_keys(driver, "Elections\nPay the bank.\n/figure\n")
    record_guide(driver)
    find(driver, ".sheet lab-run")
    find(driver, ".sheet lab-run svg text", "n1")
    type_keys(driver, "/question\n")
    for n, words in enumerate(("Two", "Three"), 1):
        find(driver, f"[aria-label='Choice {n}']").click()
        type_keys(driver, words)
    find(driver, "dialog [autofocus]").click()
    type_keys(driver, "How **many** of five?")
    find(driver, "[aria-label='Right 2']").click()
    confirm_dialog(driver, ".block-prompt strong")
    find(driver, ".block-tool", "Add a question").click()
    find(driver, "dialog option[value=truefalse]").click()
    find(driver, "[name=option-answer] [value=true]").click()
    find(driver, "dialog [autofocus]").click()
    type_keys(driver, "A term has at most one leader.")
    confirm_dialog(driver, ".block-question + .block-question")
    type_keys(driver, "/puzzle\n")
    find(driver, ".question-catalogue label", "Elect two leaders").click()
    confirm_dialog(driver, ":is([data-variant], .block-variant)")


@pytest.mark.needs("firefox")
def test_an_author_writes_two_pages_in_firefox(firefox, live_site, client, tmp_path):
    lesson, _ = revisions.take_file('---\nid: "9.1"\ntitle: Votes\n---\n# Votes\n\n')
    client.force_login(User.objects.create_superuser("ines"))
    session, picture = client.cookies[settings.SESSION_COOKIE_NAME], tmp_path / "ring.png"
    picture.write_bytes(documents.picture())
    firefox.set_window_size(1440, 1000)
    firefox.get(f"{live_site}/accounts/login/")
    firefox.add_cookie({"name": session.key, "value": session.value, "path": "/"})
    firefox.get(f"{live_site}/admin/lessons/lesson/{lesson.pk}/change/")
    find(firefox, ".ProseMirror-focused")
    write_first_page(firefox, picture)
    write_second_page(firefox)
    find(firefox, "[value=publish]").click()
    find(firefox, ".message", "Revision 2 is published.")
    lesson.refresh_from_db()
    assert "A **majority** of $n$ decides.\n\n| Servers | Quorum | |\n" in lesson.published.source
    firefox.get(f"{live_site}/lessons/9.1/page/elections/")
    find(firefox, ".page-question", "How many of five?")
    find(firefox, ".page-question .puzzle-goal")
    find(firefox, "lab-run", "Let Ana pay.")
