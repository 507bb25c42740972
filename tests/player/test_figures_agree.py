"""A picture agrees with the numbers beside it, and shows no answer before the question."""

import re

import pytest

from tests.player.figure_page import open_on_phone

pytestmark = pytest.mark.slow


def read_start(reader):
    """The words in the picture at time zero, where "Start again" leads."""
    reader.page.evaluate("document.querySelector('lab-run').clock.seek(0)")
    reader.advance(0)
    return reader.page.locator(".figure-picture").text_content()


def test_the_knee_appears_only_when_the_reader_has_raised_the_load(engine_reader):
    controls = open_on_phone(engine_reader, "capacity", "knee")
    paths = engine_reader.page.locator(".figure-picture path")
    rise = """(all) => all.find((one) => one.getAttribute("d").split("L").length > 20)
      .getBBox().height"""
    assert paths.evaluate_all(rise) < 10
    engine_reader.operate(controls["load"], 2)
    engine_reader.advance(500_000)
    assert paths.evaluate_all(rise) > 100


@pytest.mark.full
def test_a_long_log_scrolls_back_for_a_time_travel(engine_reader):
    controls = open_on_phone(engine_reader, "streams", "snapshots")
    picture = engine_reader.page.locator(".figure-picture")
    engine_reader.pause(90_000_000)
    engine_reader.advance(0)
    assert "Log, from event" in picture.text_content()
    engine_reader.operate(controls["travel"], 0)
    engine_reader.advance(2_000_000)
    assert "+100" in picture.text_content()


@pytest.mark.full
def test_a_stopped_projection_does_not_claim_that_it_must_apply_every_event(engine_reader):
    controls = open_on_phone(engine_reader, "streams", "snapshots")
    engine_reader.operate(controls["projection"], 1)
    engine_reader.advance(500_000)
    assert not engine_reader.page.locator("[data-number=lag] b").inner_text().isdigit()


@pytest.mark.full
def test_the_bill_does_not_wander_while_the_page_stays_the_same(engine_reader):
    open_on_phone(engine_reader, "request-path", "lazy-loading")
    assert "Servers: $311" in read_start(engine_reader)
    for _ in range(2):
        engine_reader.advance(2_000_000)
        assert engine_reader.page.locator("[data-number=bill] b").inner_text().startswith("$7,7")


@pytest.mark.full
def test_a_controller_that_has_not_probed_yet_misses_no_replica(engine_reader):
    open_on_phone(engine_reader, "autoscale", "healing")
    assert "sees 0" not in engine_reader.page.locator(".figure-picture").text_content()


@pytest.mark.full
def test_a_consumer_behind_a_poison_message_is_not_called_idle(engine_reader):
    open_on_phone(engine_reader, "pipeline", "dead-letters")
    engine_reader.click('[data-action="poison"]')
    engine_reader.advance(6_000_000)
    for _ in range(4):
        engine_reader.advance(700_000)
        assert "Consumer 1idle" not in engine_reader.page.locator(".figure-picture").text_content()


@pytest.mark.full
def test_a_phished_code_is_the_one_that_stands_under_alice(engine_reader):
    controls = open_on_phone(engine_reader, "identity", "factors")
    engine_reader.operate(controls["method"], 1)
    engine_reader.click('[data-action="phish"]')
    engine_reader.advance(30_000_000)
    words = engine_reader.page.locator(".figure-picture").text_content()
    one, other = re.findall(r"\d{6}", words)
    assert one == other


@pytest.mark.full
def test_a_median_that_rises_while_keys_move_home_is_explained(engine_reader):
    controls = open_on_phone(engine_reader, "sharding", "geo")
    picture = engine_reader.page.locator(".figure-picture")
    assert "detour" not in picture.text_content()
    engine_reader.operate(controls["scheme"], 0)
    engine_reader.advance(3_000_000)
    assert "detour" in picture.text_content()


@pytest.mark.full
def test_with_keys_placed_by_hash_most_reads_keep_crossing_an_ocean(engine_reader):
    open_on_phone(engine_reader, "sharding", "geo")
    number = engine_reader.page.locator("[data-number=far] b")
    engine_reader.advance(4_000_000)
    for _ in range(6):
        engine_reader.advance(2_000_000)
        assert 45 <= int(number.inner_text()) <= 90


@pytest.mark.full
def test_the_store_is_not_sold_out_before_its_first_delivery(engine_reader):
    open_on_phone(engine_reader, "locks", "fencing")
    assert "0 left" not in read_start(engine_reader)


@pytest.mark.full
def test_nobody_agrees_on_a_key_without_encryption(engine_reader):
    open_on_phone(engine_reader, "crypto", "cipher", tls="off")
    assert "agree on a key" not in read_start(engine_reader)


@pytest.mark.full
def test_a_mean_is_not_shown_while_chance_could_reverse_two_loads(engine_reader):
    controls = open_on_phone(engine_reader, "capacity", "knee")
    engine_reader.operate(controls["load"], 1)
    engine_reader.pause(14_000_000)
    assert not engine_reader.page.locator("[data-number=latency] b").inner_text().isdigit()
