"""Statements in the lessons, checked against the labs' runs and the products' documentation."""

import re
from math import comb

import pytest

from academy.runtime.paths import ROOT
from labs.catalog import find
from labs.catalog.storage import placement
from labs.engine.testing import play

S = 1_000_000


def read_lesson(number):
    return (ROOT / f"lessons/text/{number}.md").read_text(encoding="utf-8")


def test_http3_is_compared_with_the_six_connections_of_a_browser():
    def load_ms(**parameters):
        played = play(find("protocols"), 2 * S, (), {"rtt_ms": 200} | parameters)
        return 200 * played.notes("loaded")[0].fields["round_trips"]

    http3_ms, text = load_ms(http="http3"), read_lesson("8.1")
    assert f"{load_ms(connections=1) - http3_ms} ms faster than one HTTP/1.1 connection" in text
    assert f"against those HTTP/3 saves {load_ms(connections=6) - http3_ms} ms" in text


def test_a_small_file_usually_survives_without_rack_awareness():
    def survives(seed):
        nodes = play(find("storage"), S, (), {"rack_aware": "off"}, seed).simulation.processes
        elsewhere = [id for id in placement.DATA_NODES if placement.rack_of(id) != 1]
        return len({block for id in elsewhere for block in nodes[id].node.disk.blocks}) == 8

    text = read_lesson("8.3")
    assert sum(map(survives, range(60))) / 60 == pytest.approx(0.9, abs=0.05)
    assert "eight blocks would survive nine times out of ten" in text
    placements = comb(len(placement.DATA_NODES), placement.REPLICAS)
    assert f"one block in {placements} has all its replicas in rack 1" in text


def test_wait_is_given_a_number_of_replicas_and_a_timeout():
    """Valkey refuses the command unless it has both."""
    commands = re.findall(r"`WAIT ([^`]+)`", read_lesson("8.3"))
    assert {len(arguments.split()) for arguments in commands} == {2}


def test_the_alert_rule_uses_the_names_that_opentelemetry_exports():
    """The semantic conventions' `http.server.request.duration`, as Prometheus spells it."""
    assert set(re.findall(r"\bhttp_\w+", read_lesson("8.6"))) == {
        "http_server_request_duration_seconds_count",
        "http_response_status_code",
        "http_route",
    }


def test_the_terraform_database_is_backed_up():
    """The AWS provider's default is 0 days, which turns automated backups off."""
    resource = re.search(r'^resource "aws_db_instance".*?^}', read_lesson("8.7"), re.S | re.M)
    assert re.search(r"backup_retention_period += [1-9]", resource[0])
