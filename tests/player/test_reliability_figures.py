"""The figures of lessons 8.6 and 8.7 show what their runs did."""

import pytest

from tests.player.figure_page import open_on_phone

pytestmark = pytest.mark.slow


def read_picture(reader):
    return reader.page.locator(".figure-picture > svg text").all_text_contents()


@pytest.mark.full
def test_every_order_is_lost_while_the_table_is_dropped_again(engine_reader):
    controls = open_on_phone(engine_reader, "recovery", "point-in-time")
    engine_reader.operate(controls["all"], 0)
    engine_reader.advance(6_000_000)
    assert "Table orders: dropped again" in read_picture(engine_reader)
    assert engine_reader.page.locator("[data-number=orders_lost] b").inner_text() == "1,063"


@pytest.mark.full
def test_downtime_within_the_rto_is_not_green(engine_reader):
    controls = open_on_phone(engine_reader, "recovery", "standby", running=2, ship_min=5)
    engine_reader.operate(controls["burn"], 0)
    engine_reader.advance(2_000_000)
    assert {"Downtime: 50 min ✓", "5 could not order"} <= {*read_picture(engine_reader)}
    assert engine_reader.page.locator(".figure-picture rect.tone-ok").count() == 0


@pytest.mark.full
def test_a_server_that_stops_is_not_drawn_as_starting(engine_reader):
    controls = open_on_phone(engine_reader, "autoscale", "advert")
    engine_reader.operate(controls["servers"], 5)
    engine_reader.click('[data-target="start"]')
    engine_reader.advance(14_000_000)
    engine_reader.operate(controls["servers"], 1)
    engine_reader.advance(700_000)
    assert read_picture(engine_reader).count("stop") == 4


@pytest.mark.full
def test_the_advert_leaves_a_queue_that_explains_the_next_failure(engine_reader):
    open_on_phone(engine_reader, "autoscale", "advert")
    engine_reader.click('[data-target="start"]')
    engine_reader.advance(22_000_000)
    assert engine_reader.page.locator(".figure-picture circle.tone-accent").count() >= 2


@pytest.mark.full
def test_a_zone_in_which_orders_were_lost_is_not_counted_as_survived(engine_reader):
    open_on_phone(engine_reader, "autoscale", "placement")
    for zone, survived in (("a", "0 of 3"), ("b", "1 of 3")):
        engine_reader.click(f'[data-target="power {zone}"]')
        engine_reader.advance(8_000_000)
        assert any(words.endswith(survived) for words in read_picture(engine_reader)[-3:])
