"""What a student sees of the limits of the workers and of Redis."""

import pytest
from playwright.sync_api import expect

from labs import runs
from labs.live import admission, stream, worker
from tests.lab_page import log_in, player, scrub, until
from tests.sockets import open_socket

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def run(django_user_model):
    return runs.create(django_user_model.objects.create_user("alice"), "raft", "steady")


def test_a_student_waits_in_the_queue_and_the_lab_goes_on_by_itself(
    new_context, live_site, run, settings, monkeypatch, eventually
):
    settings.LIVE_SEATS = 1
    page = new_context().new_page()  # a clock is installed for a whole context
    banner = page.locator("lab-run .banner")
    with open_socket(live_site, run.owner, run.pk) as playing:
        playing.send('{"kind": "hello"}')
        playing.send('{"kind": "need", "until_us": 1}')
        eventually("the first chunk", lambda: stream.top(run.pk))
        page.clock.install()
        page.goto(f"{live_site}/labs/raft/?scenario=steady")
        until(page, "p.view.cluster.plan")
        page.get_by_role("button", name="Write x=42").click()
        until(page, "p.session.queued")
        expect(banner).to_contain_text("You are next in the queue, and the wait is about 5 minutes")
        until(page, "p.session.revision === 1")
        page.clock.fast_forward(60_000)
        assert player(page, "p.clock.held")
        expect(page.locator(".say .line")).to_contain_text("Your action is saved, and is waiting")
    monkeypatch.setattr(admission, "GRACE_MS", 0)
    until(page, "p.session.store.revision === 1 && !p.clock.held")
    expect(banner).to_be_hidden()


@pytest.mark.full
def test_a_player_goes_on_whose_next_chunks_have_left_the_stream(page, live_site, run, monkeypatch):
    log_in(page, live_site, run.owner)
    page.goto(f"{live_site}/runs/{run.pk}/")
    until(page, "p.session.status === 'live'")
    player(page, "p.session.connection.drop()")
    monkeypatch.setattr(stream, "STREAM_CHUNKS_MAX", 2)
    worker.simulate(run.pk, 40_000_000, stream.Cursor())
    player(page, "p.session.connection.retryNow()")
    until(page, "p.session.store.until_us >= 40e6")
    player(page, "p.clock.pause()")
    scrub(page, 25)
