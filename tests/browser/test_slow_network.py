"""However late the replies are, the player shows only what the stored run contains."""

import json

import pytest
from playwright.sync_api import expect

from labs import catalog, runs
from labs.engine.chunks import Run as EngineRun
from labs.engine.simulation import Simulation
from labs.models import Run
from tests.lab_page import log_in, player, scrub, until
from tests.tiers import sample

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]

# Holds back the site's frames of the kinds in `network.late`.
NETWORK = """
window.network = {
  late: [],
  held: [],
  deliver() {
    this.late = [];
    for (const pass of this.held.splice(0)) pass();
  },
};
window.WebSocket = class extends WebSocket {
  set onmessage(listener) {
    super.onmessage = (message) => {
      const { kind } = JSON.parse(message.data);
      if (network.late.includes(kind)) network.held.push(() => listener(message));
      else listener(message);
    };
  }
};
"""
WATCH = """void (window.shown = [], p.viewer.on("drawn", ({ t_us, state, store }) => {
  if (store.at(t_us)) shown.push({ t_us, state });
}))"""
PAIR_WITH_REPLAY = """async (frames) => {
  const p = document.querySelector("lab-run");
  const store = new p.session.store.constructor();
  for (const frame of frames) store.add(JSON.parse(frame));
  const replay = new p.playback.constructor(store);
  // A keyframe lists the fields that are None, which no event has to mention.
  const sort = (_, value) =>
    value?.constructor === Object
      ? Object.fromEntries(Object.entries(value).sort())
      : (value ?? undefined);
  const write = ({ nodes, links, flight }) => JSON.stringify([nodes, links, flight], sort);
  return shown.map(({ t_us, state }) => [t_us, write(state), write(replay.moveTo(t_us))]);
}"""
NODES = {"raft": "n2", "sharding": "s2", "caching": "n1"}
DELAYS = {
    "workers": (["rewound", "chunk"], "Your action is saved, and is waiting"),
    "network": (["rewound", "chunk", "accepted"], "Waiting for the site to confirm your action"),
}
CASES = [
    (slug, delay) for slug in ("raft", "sharding", "caching") for delay in ("network", "workers")
]


def open_with_a_node_down(page, site, user, slug):
    """The run is paused, and the browser has several seconds in which the node stays down."""
    run = runs.create(user, slug, catalog.find(slug).free_play.scenario)
    log_in(page, site, user)
    page.add_init_script(NETWORK)
    page.clock.install()
    page.emulate_media(reduced_motion="reduce")  # so that it opens paused
    page.goto(f"{site}/runs/{run.pk}/")
    until(page, "p.session.greeted")
    scrub(page, 1)
    player(page, WATCH)
    player(page, f"p.commands.enqueue('crash', {{node: '{NODES[slug]}'}})")
    player(page, "p.transport.setSpeed(2)")
    until(page, "p.ready_us > 4e6")


def restart_node(page, slug):
    restart = f"p.commands.enqueue('restart', {{node: '{NODES[slug]}'}})"
    player(page, f"void ({restart}, p.transport.play())")


def pass_ten_seconds(page):
    """The page's time then stands still, so that a slow machine adds none to the delay."""
    page.clock.pause_at(page.evaluate("() => Date.now()") / 1000 + 10)
    for _ in range(4):
        draw_next_frame(page)


def draw_next_frame(page):
    count = page.evaluate("() => shown.length")
    page.clock.fast_forward(400)
    assert page.evaluate("() => shown.length") > count


def check_against_replay(page, slug):
    page.clock.resume()
    until(page, "p.playback.here && p.viewer.now.t_us > 3.5e6")
    player(page, "p.transport.pause()")
    run = Run.objects.get()
    log = runs.log_of(run)
    assert [command.action for command in log[-2:]] == ["crash", "restart"]
    engine, frames = EngineRun(Simulation(catalog.find(slug), run.parameters, run.seed)), []
    end_us = player(page, "p.clock.t_us")
    while engine.frontier_us <= end_us:
        frames.append(engine.next_chunk(log).frame(len(log)).decode())
    moments = page.evaluate(PAIR_WITH_REPLAY, frames)
    assert moments[0][0] < log[-1].at_us < moments[-1][0]
    for t_us, shown, replayed in moments:
        assert shown == replayed, f"at {t_us} µs"
    assert player(page, f"p.viewer.now.state.nodes.{NODES[slug]}.status") == "up"


@pytest.fixture
def page(new_context):
    return new_context().new_page()  # a clock is installed for a whole context


@pytest.fixture
def alice(django_user_model):
    return django_user_model.objects.create_user("alice")


@pytest.mark.parametrize(("slug", "delay"), sample(CASES))
def test_with_late_replies_every_frame_is_in_the_stored_run(page, live_site, alice, slug, delay):
    kinds, message = DELAYS[delay]
    open_with_a_node_down(page, live_site, alice, slug)
    page.evaluate(f"() => network.late = {json.dumps(kinds)}")
    restart_node(page, slug)
    until(page, "network.held.length")
    pass_ten_seconds(page)
    page.clock.fast_forward(7_000)  # after which "Sending…" has given way
    expect(page.locator(".say .line")).to_contain_text(message)
    player(page, "p.transport.jump(3e6)")
    draw_next_frame(page)
    page.evaluate("() => network.deliver()")
    check_against_replay(page, slug)


@pytest.mark.full
def test_a_silent_connection_ends_the_wait_and_the_action_still_counts(page, live_site, alice):
    open_with_a_node_down(page, live_site, alice, "raft")
    page.evaluate("() => network.late = ['rewound', 'chunk', 'accepted', 'welcome', 'marks']")
    restart_node(page, "raft")
    until(page, "network.held.length")
    page.clock.fast_forward(31_000)
    expect(page.locator(".banner.offline")).to_contain_text("then shows what your action did")
    assert not player(page, "p.clock.held")
    pass_ten_seconds(page)
    page.evaluate("() => network.deliver()")
    check_against_replay(page, "raft")


def test_a_reload_does_not_bring_back_the_old_future(page, live_site, alice, monkeypatch):
    async def stall(*_):
        pass

    open_with_a_node_down(page, live_site, alice, "raft")
    with monkeypatch.context() as patch:
        patch.setattr("labs.live.demand.Demand.ask", stall)
        restart_node(page, "raft")
        until(page, "p.session.awaitsEffect()")
        page.reload()
        until(page, "p.session.store.until_us > 4e6")
        player(page, f"({WATCH}, p.transport.play())")
        pass_ten_seconds(page)
        expect(page.locator(".say .line")).to_contain_text("Your action is saved, and is waiting")
    check_against_replay(page, "raft")
