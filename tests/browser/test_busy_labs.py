"""Stories of sharding and caching on the whole site: what the course is named for, seen by a
student in a browser.
"""

import pytest
from playwright.sync_api import expect

from labs import runs
from labs.models import Run
from tests.lab_page import log_in, player, scrub, show_panel, until

pytestmark = [pytest.mark.full, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def open_lab(live_site, page):
    """`open_lab(slug, scenario)`: the lab's own page, the student taking part, paused."""
    said = []
    page.on("pageerror", lambda error: said.append(str(error)))
    page.on(
        "console", lambda message: said.append(message.text) if message.type == "error" else None
    )

    def opened(slug, scenario, at_s):
        page.goto(f"{live_site}/labs/{slug}/?scenario={scenario}")
        until(page, "p.view.cluster.plan")
        player(page, "void (p.viewer.engage(), p.transport.pause())")
        jump(page, at_s)
        return page

    yield opened
    assert said == []


def jump(page, at_s):
    scrub(page, at_s)
    until(page, "p.session.status === 'live'")


def play_until(page, script):
    player(page, "void (p.clock.speed = 4, p.transport.play())")
    until(page, script)
    page.get_by_role("button", name="Pause", exact=True).click()


def do(page, step):
    """A declared step."""
    act(
        page,
        f"p.lab.steps.find((one) => one.name === '{step}').action",
        f"p.commands.step(p.lab.steps.find((one) => one.name === '{step}'))",
    )


def rule(page, **args):
    """An action that is not among the steps."""
    act(
        page,
        "'set_rule'",
        f"p.view.acting.carryOut(p.lab.actions.find((one) => one.name === 'set_rule'), {args})",
    )


def act(page, action, deed):
    """What the student does has taken its place in the run, and the picture shows it."""
    at_us = player(page, "p.clock.t_us")
    player(page, f"void {deed}")
    done = (
        f"p.session.store.history().some((e) => e.kind === 'fault' && e.name === {action} && "
        f"e.t_us > {at_us})"
    )
    until(page, f"{done} && !p.clock.held && p.playback.here && p.viewer.now.t_us === p.clock.t_us")


def test_a_write_back_cache_loses_writes_that_were_acknowledged_and_the_checker_names_one(open_lab):
    page = open_lab("caching", "write-back", 3.9)  # the caches flush at every full second
    assert player(page, "p.viewer.now.state.checks['lost-writes'].holds")
    do(page, "crash-dirtiest")
    until(page, "Object.values(p.viewer.now.state.nodes).some((n) => n.status === 'down')")
    play_until(page, "!p.viewer.now.state.checks['lost-writes'].holds")
    said = player(page, "p.viewer.now.state.checks['lost-writes'].text")
    assert "acknowledged" in said
    show_panel(page, "Checks")
    expect(page.get_by_text(said).first).to_be_visible()


def test_with_a_journal_the_same_stop_loses_nothing(open_lab):
    page = open_lab("caching", "write-back", 2)
    rule(page, rule="journal", state="on")
    jump(page, 3.9)
    do(page, "crash-dirtiest")
    do(page, "restart-all")
    play_until(page, "p.viewer.now.t_us > 9e6")
    assert player(page, "p.viewer.now.state.checks['lost-writes'].holds")


def test_a_stampede_is_seen_and_one_rule_stops_it(open_lab):
    page = open_lab("caching", "stampede", 5.6)
    play_until(page, "!p.viewer.now.state.checks['database-overload'].holds")
    assert player(page, "p.viewer.now.t_us") > 6_000_000  # the key was taken out at 6 s
    show_panel(page, "Wait for the database")
    # Plotly is large, and fetched only now
    expect(page.locator(".chart .js-plotly-plot").first).to_be_visible(timeout=20_000)
    # Back before it, with the one rule on, and the same key taken out again.
    jump(page, 5.7)
    rule(page, rule="single_flight", state="on")
    assert Run.objects.filter(parent__isnull=False).count() == 1
    do(page, "expire-hot")
    play_until(page, "p.viewer.now.t_us > 9e6")
    assert player(page, "p.viewer.now.state.checks['database-overload'].holds")


@pytest.fixture
def pair(live_site, page, django_user_model):
    """`pair(slug, first, second)`: two runs of alice's side by side."""
    alice = django_user_model.objects.create_user("alice")
    log_in(page, live_site, alice)

    def beside(slug, first, second):
        a, b = (runs.create(alice, slug, scenario) for scenario in (first, second))
        page.goto(f"{live_site}/runs/{a.pk}/beside/{b.pk}/")
        page.wait_for_function(
            "() => [...document.querySelectorAll('lab-run')].every((p) => p.view?.cluster.plan && "
            "p.playback?.here)"
        )
        return page

    return beside


CUT_OVER = (
    "[...document.querySelectorAll('lab-run')].map((p) => "
    "p.session.store.history().find((e) => e.name === 'cut_over'))"
)


def played_to(page, t_us):
    page.get_by_role("button", name="Pause", exact=True).click()
    page.evaluate(f"() => document.querySelector('lab-compare').transport.jump({t_us})")
    both = "[...document.querySelectorAll('lab-run')]"
    page.wait_for_function(
        f"() => {both}.every((p) => p.playback.here && p.viewer.now.t_us === {t_us})"
    )


def test_a_tenth_shard_moves_a_tenth_of_the_keys_on_a_ring_and_nearly_all_by_modulo(pair):
    page = pair("sharding", "tenth-ring", "tenth-modulo")
    page.locator(".both .readout select").select_option("20")
    page.wait_for_function(f"() => {CUT_OVER}.every(Boolean)", timeout=90_000)
    ring, modulo = page.evaluate(f"() => {CUT_OVER}.map((e) => e.fields.keys / 2000)")
    assert ring == pytest.approx(1 / 10, abs=0.03)
    assert modulo == pytest.approx(9 / 10, abs=0.03)


def test_two_schemes_lose_the_same_node_side_by_side(pair):
    page = pair("sharding", "lose-ring", "lose-modulo")
    played_to(page, 4_000_000)
    expect(page.get_by_role("tab", name="Key space")).to_have_count(2)
    gone = page.evaluate(
        "() => [...document.querySelectorAll('lab-run')].map((p) => "
        "p.session.store.history().some((e) => e.name === 'migration_began'))"
    )
    assert gone == [True, True]
