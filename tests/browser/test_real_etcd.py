"""A student follows the guide on real etcd, and on a site without clusters on its recording."""

import re

import pytest
from playwright.sync_api import expect

from labs import tasks
from labs.models import Run
from labs.real import registry
from labs.real.journal import Journal
from labs.runs import real_queue, recordings
from labs.sandbox.jail import Availability
from tests.browser.real_labs import PATIENT, PHONE, check_height, press
from tests.course import address_of
from tests.lab_page import log_in, player, until

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
AFTER_THE_CUT = """() => {
  const key = Object.keys(sessionStorage).find((key) => key.startsWith("lab guide "));
  const progress = { order: [0], seen: [], since_us: null };
  sessionStorage.setItem(key, JSON.stringify({ state: { done: 1, phase: "watch" }, progress }));
}"""


def open_guide(page, site):
    page.set_viewport_size(PHONE)
    page.goto(site + address_of("8.5", "lab-etcd-stale"))
    lab = page.locator("#lab-etcd-stale")
    expect(lab.locator(".real-badge")).to_contain_text("etcd", **PATIENT)
    lab.scroll_into_view_if_needed()
    return lab, lab.locator(".guide-strip")


@pytest.mark.full
@pytest.mark.needs("bubblewrap")
def test_a_student_follows_the_guide_and_keeps_the_recording(page, live_site, django_user_model):
    errors = []
    page.on("pageerror", lambda error: errors.append(str(error)))
    real_queue.announce(Availability("server"))  # Redis was emptied since the last heartbeat
    log_in(page, live_site, django_user_model.objects.create_user("alice"))
    lab, strip = open_guide(page, live_site)
    output, server = lab.locator(".console-output"), lab.locator(".console select")

    def run(command, on):
        option = server.locator("option", has_text=f"({on})")
        expect(option).to_have_count(1, **PATIENT)
        server.select_option(option.get_attribute("value"))
        strip.get_by_text(command, exact=True).click()
        page.keyboard.press("Enter")

    assert not Run.objects.filter(lab="etcd").exists()
    expect(lab.locator(".real-words")).to_contain_text("The first step starts real servers")
    lab.locator(".figure-picture").click()  # as a finger does that scrolls the page
    buttons = lab.locator("lab-run button:visible:not(.figure-more)")
    expect(buttons).to_have_text(["Start", "Open in the workbench"])
    press(strip, "Start")
    expect(lab.locator(".real-badge")).to_contain_text("Live: etcd", **PATIENT)
    run("etcdctl put price 20", on="leader")
    press(strip, "Next")
    press(lab, "Cut off the leader")
    expect(server).to_contain_text("cut off", **PATIENT)
    guide = page.locator('[data-guide="etcd-stale"]')
    expect(guide).not_to_have_attribute("data-waiting", "5", **PATIENT)
    page.reload()
    lab.scroll_into_view_if_needed()
    expect(lab.locator(".real-badge")).to_contain_text("Live: etcd", **PATIENT)
    lab.get_by_label("Command for Console").fill("put a " + "x" * 300_000)
    page.keyboard.press("Enter")
    expect(lab.locator(".figure-notice")).to_contain_text("at most 3000 characters")
    expect(server).to_contain_text("cut off", **PATIENT)
    run("etcdctl put price 25", on="leader")
    press(strip, "Next")
    press(strip, "Yes")
    run("etcdctl get price", on="cut off")
    run("etcdctl get price --consistency=s", on="cut off")  # while the first read still hangs
    expect(output).to_contain_text("context deadline exceeded", **PATIENT)
    expect(strip).to_contain_text("You predicted it.", **PATIENT)
    check_height(lab, "etcd-stale-3")
    press(lab, "Open in the workbench")
    expect(lab.locator(".real-evidence:visible")).to_contain_text("returned 20")
    press(lab, "Back to the figure")
    press(strip, "Next")
    press(lab, "Heal the network")
    press(strip, "Finish")
    press(lab, "End and keep the recording")
    expect(lab.locator(".real-words")).to_contain_text("ended by its owner", **PATIENT)

    page.goto(f"{live_site}/runs/{Run.objects.get(lab='etcd').pk}/#t=900")
    expect(page.locator(".figure-status")).to_contain_text("Not linearizable", **PATIENT)
    for tab, text in (
        ("Messages", "put price 25"),
        ("Logs", "became leader at term"),
        ("History", "cut off from"),
        ("Configuration", "--pre-vote=true"),
    ):
        page.get_by_role("tab", name=tab).click()
        expect(page.get_by_role("tabpanel", name=tab)).to_contain_text(text)
    page.get_by_role("slider", name="Time in the run").fill("0")
    expect(page.locator(".figure-status")).to_be_empty()

    page.goto(f"{live_site}/labs/raft/?figure=election")
    page.get_by_role("link", name="Repeat this experiment on real etcd").click()
    expect(page.locator(".figure-picture")).to_contain_text("killed", **PATIENT)
    expect(page.locator(".real-badge")).to_contain_text("Live")
    expect(page.locator(".figure-task")).to_contain_text("The leader is killed")
    press(page, "End and keep the recording")
    expect(page.locator(".real-badge")).to_contain_text("Recording", **PATIENT)
    assert errors == []


@pytest.fixture
def starting(page, live_site, django_user_model, monkeypatch):
    """The figure of a cluster that was asked for, with its journal and its recorder."""
    monkeypatch.setattr(real_queue, "status", lambda: Availability("server"))
    monkeypatch.setattr(tasks.hold_real_cluster, "delay", lambda: None)  # the test is the worker
    log_in(page, live_site, django_user_model.objects.create_user("alice"))
    lab, strip = open_guide(page, live_site)
    press(strip, "Start")
    expect(lab.locator("lab-run")).to_have_attribute("data-run", re.compile(".+"), **PATIENT)
    run = Run.objects.get(lab="etcd")
    journal = Journal(registry.labs()["etcd"], run.parameters)
    journal.began_ns -= 10 * 10**9
    with recordings.Recorder(run, 120) as recorder:
        yield lab, journal, recorder


def test_a_first_start_shows_its_progress_and_the_recording_until_the_console_can_answer(starting):
    lab, journal, recorder = starting
    strip, output = lab.locator(".guide-strip"), lab.locator(".console-output")
    line = lab.get_by_label("Command for Console")
    amount = {"done": 6_000_000, "total": 24_000_000}
    journal.report("etcd-1", "starting", stage="downloading", program="etcd", **amount)
    recorder.add(journal.cut_chunk())
    expect(lab.locator(".real-progress")).to_contain_text("6 of 24 MB", **PATIENT)
    expect(lab.locator(".real-progress progress")).to_have_js_property("value", 0.25)
    expect(output).to_contain_text(re.compile(r"put price 20\s*OK"), **PATIENT)
    expect(lab.locator(".real-badge")).to_contain_text("Recording")
    expect(line).to_be_disabled()
    expect(strip).to_have_attribute("data-phase", "watch")  # the reader has put no price
    expect(lab.get_by_text("you see a recording of an earlier run")).to_be_in_viewport()
    expect(output).to_have_attribute("aria-live", "off")

    journal.report("etcd-1", "healthy", versions="etcd 3.4")
    recorder.add(journal.cut_chunk())
    expect(line).to_be_enabled(**PATIENT)
    expect(lab.locator(".real-announcement")).to_have_text("Your cluster is ready.")
    expect(lab.locator(".real-badge")).to_contain_text("Live")
    expect(lab.locator(".real-progress")).to_be_hidden()
    expect(output).to_be_empty()


@pytest.mark.full
def test_a_guide_sees_an_election_that_happens_during_a_reload(page, live_site, starting):
    """The page's last frame has moved the playhead past the election, without drawing it."""
    _, journal, recorder = starting
    guide = page.locator('[data-guide="etcd-stale"]')
    journal.report("etcd-1", "healthy", versions="etcd 3.4")
    recorder.add(journal.cut_chunk())
    expect(guide).to_have_attribute("data-waiting", "4", **PATIENT)
    player(page, "void (p.frames.draw = () => false)")
    journal.report("etcd-2", "became_leader", term=3)
    journal.began_ns -= 3 * 10**9
    recorder.add(journal.cut_chunk())
    until(page, f"p.session.store.until_us >= {journal.frontier_us}")
    player(page, "p.runs.keepUp()")
    page.goto(f"{live_site}/healthz")
    page.evaluate(AFTER_THE_CUT)
    open_guide(page, live_site)
    expect(guide).to_have_attribute("data-waiting", "3")


@pytest.mark.full
def test_in_the_queue_a_student_cannot_act_and_can_leave(
    page, live_site, django_user_model, monkeypatch
):
    monkeypatch.setattr(real_queue, "status", lambda: Availability("server"))
    monkeypatch.setattr(real_queue, "keep_place", lambda run_id: 3)
    monkeypatch.setattr(tasks.hold_real_cluster, "delay", lambda: None)
    log_in(page, live_site, django_user_model.objects.create_user("alice"))
    page.goto(f"{live_site}/labs/etcd/")
    press(page, "Start a real cluster")
    expect(page.locator(".real-badge")).to_contain_text("Queued", **PATIENT)
    expect(page.locator(".notices")).to_contain_text("You are number 3")
    press(page, "Cut off the leader")
    expect(page.locator(".figure-notice")).to_contain_text("still in the queue")
    press(page, "Leave the queue")
    expect(page.locator(".real-words")).to_contain_text("Start your own", **PATIENT)
    assert not real_queue.waiting().exists()


@pytest.mark.full
def test_when_no_cluster_is_free_the_guide_can_follow_the_recording(
    page, live_site, django_user_model, monkeypatch
):
    monkeypatch.setattr(real_queue, "status", lambda: Availability("server"))
    monkeypatch.setattr(real_queue, "keep_place", lambda run_id: 3)
    monkeypatch.setattr(tasks.hold_real_cluster, "delay", lambda: None)
    log_in(page, live_site, django_user_model.objects.create_user("alice"))
    lab, strip = open_guide(page, live_site)
    press(strip, "Start")
    press(lab, "Watch the recording instead")
    expect(lab.locator(".real-badge")).to_contain_text("Recording", **PATIENT)
    assert not real_queue.waiting().exists()
    press(lab, "Open in the workbench")
    lab.get_by_label("Speed").select_option("5")
    press(strip, "Next")
    press(lab, "Cut off the leader")
    expect(strip).to_contain_text("The majority has the new price.", **PATIENT)


@pytest.mark.full
def test_without_clusters_the_page_says_why_and_the_guide_follows_the_recording(
    page, live_site, monkeypatch
):
    monkeypatch.setattr(real_queue, "status", lambda: real_queue.NO_WORKER)
    lab, strip = open_guide(page, live_site)
    expect(lab.locator(".real-words")).to_contain_text(real_queue.NO_WORKER.reason)
    expect(lab.get_by_role("button", name="Start a real cluster")).to_be_hidden()
    press(strip, "Watch the recording")
    press(lab, "Open in the workbench")
    lab.get_by_label("Speed").select_option("5")
    press(strip, "Next")
    press(lab, "Cut off the leader")
    expect(strip).to_contain_text("The majority has the new price.", **PATIENT)
    expect(lab.locator(".console-output")).to_contain_text(re.compile(r"put price 25\s*OK"))
    assert not Run.objects.filter(lab="etcd").exists()
