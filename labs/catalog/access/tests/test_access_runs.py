"""Whole runs: which defence stops which attack, and what the predictions ask."""

import pytest

from labs.catalog.access import LAB
from labs.catalog.access.calls import THREATS
from labs.catalog.access.challenges import block, remove
from labs.catalog.access.goals import ProtectOrders
from labs.catalog.access.replay import ATTACKS, USES
from labs.catalog.access.scenarios import CARELESS
from labs.catalog.access.shop import NETWORK, S
from labs.engine.actions import at
from labs.engine.errors import ParameterError
from labs.engine.events import MessageEvent
from labs.engine.testing import agree, play

pytestmark = pytest.mark.quick

SAFE = {"sessions": "store"}


def replayed(parameters, *script):
    played = play(LAB, 6 * S, [*script, at(1, "replay")], parameters)
    return {
        outcome: {one.fields["probe"] for one in played.notes(outcome)} - {""}
        for outcome in ("breached", "foiled", "served", "refused")
    }


def test_every_attack_works_on_the_careless_shop_and_none_on_the_safe_one():
    assert replayed(CARELESS)["breached"] == set(ATTACKS)
    safe = replayed(SAFE)
    assert (safe["foiled"], safe["served"]) == (set(ATTACKS), set(USES))


@pytest.mark.parametrize(
    ("setting", "value", "breached", "refused"),
    [
        ("authorisation", "role", "other-order old-route", ""),
        ("authorisation", "deny", "", "own-order invoice"),
        ("checked_at", "gateway", "old-route", ""),
        ("queries", "concatenated", "injection", "quote"),
        ("queries", "filtered", "", "quote"),
        ("validation", "off", "price role", ""),
        ("webhooks", "trusted", "forged replayed", ""),
        ("webhooks", "signed", "replayed", ""),
        ("sessions", "jwt", "revoked", ""),
        ("cors", "reflect", "foreign-read", ""),
        ("cors", "wildcard", "", "own-order quote purchase invoice picture"),
        ("csrf", "none", "foreign-form sibling-form", ""),
        ("csrf", "lax", "sibling-form", ""),
        ("pkce", "none", "code", ""),
        ("pkce", "plain", "code", ""),
        ("network", "flat", "database egress", ""),
        ("network", "segmented", "egress", ""),
        ("zero_trust", "off", "customers order-list", ""),
        ("scopes", "wide", "customers order-list", ""),
        ("encoding", "raw", "", ""),  # the CSP is a second layer
        ("url_check", "none", "", ""),  # and so is the network
    ],
)
def test_a_weaker_setting_lets_exactly_these_through(setting, value, breached, refused):
    found = replayed(SAFE | {setting: value})
    assert (found["breached"], found["refused"]) == (set(breached.split()), set(refused.split()))


@pytest.mark.parametrize(
    ("encoding", "page_headers", "url_check", "redirects", "breached"),
    [
        ("raw", "httponly", "none", "off", "script handler internal alias"),
        ("blocklist", "none", "blocklist", "on", "handler alias redirect"),
        ("raw", "csp", "allowlist", "on", "redirect"),
        ("escaped", "none", "allowlist", "off", ""),
    ],
)
def test_what_stops_xss_and_ssrf(encoding, page_headers, url_check, redirects, breached):
    given = {"encoding": encoding, "page_headers": page_headers, "url_check": url_check}
    found = replayed(SAFE | given | {"redirects": redirects, "network": "flat"})
    assert found["breached"] - {"database", "egress"} == set(breached.split())
    assert not found["refused"]


@pytest.mark.parametrize(("headers", "cookie"), [("none", True), ("httponly", False)])
def test_http_only_hides_the_cookie_from_a_script_that_still_runs(headers, cookie):
    parameters = {"encoding": "raw", "page_headers": headers, "habit": "reviews"}
    played = play(LAB, 6 * S, [at(0, "post_review", payload="script")], parameters)
    loot = played.simulation.processes["Mallory"].node.disk.loot
    assert ("Alice's address" in loot, "her cookie" in loot) == (True, cookie)
    assert len(played.notes("breached")) == 1


@pytest.mark.parametrize(
    ("command", "refused"),
    [
        (block("internet-gateway"), "own-order quote purchase payment invoice picture review"),
        (block("gateway-orders"), "own-order quote purchase payment picture review"),
        (block("gateway-invoices"), "invoice"),
        (block("invoices-orders"), "invoice"),
        (block("orders-database"), "own-order quote purchase payment invoice review"),
        (block("orders-proxy"), "picture"),
        (remove("orders:read"), "invoice"),
    ],
)
def test_taking_away_what_the_shop_needs_breaks_exactly_these_uses(command, refused):
    assert replayed(SAFE, command)["refused"] == set(refused.split())


def test_a_rule_changes_one_connection_of_the_preset_and_a_preset_replaces_all_rules():
    allow = at(1, "set_rule", connection="invoices-database", value="allowed")
    assert replayed(SAFE, allow)["breached"] == {"database"}
    assert replayed(SAFE, allow, NETWORK.at(1, "segmented"))["breached"] == {"egress"}


@pytest.mark.parametrize(
    ("gateway", "service", "stopped_by"),
    [
        ("all", "on", "gateway"),
        ("all", "off", "gateway"),
        ("off", "on", "orders"),
        ("off", "off", ""),
    ],
)
def test_the_outermost_layer_that_is_on_stops_each_stride_threat(gateway, service, stopped_by):
    script = [at(4 * (threat == "flood"), "launch", threat=threat) for threat in THREATS]
    parameters = {"gateway_checks": gateway, "service_checks": service}
    played = play(LAB, 10 * S, sorted(script, key=lambda entry: entry[0]), parameters)
    results = played.simulation.processes["Mallory"].node.memory.threats
    stopped = {name: by * (verdict != "breached") for name, (verdict, by) in results.items()}
    assert stopped == dict.fromkeys(THREATS, stopped_by)
    assert bool(played.notes("refused")) == bool(played.violations()) == (not stopped_by)


@pytest.mark.parametrize(("cors", "sent"), [("allowlist", []), ("reflect", ["PUT"])])
def test_a_request_is_sent_only_if_its_preflight_passes(cors, sent):
    script = [at(0, "open_page", page="fans", does="json")]
    played = play(LAB, 2 * S, script, {"cors": cors, "habit": "nothing"})
    from_alice = [e for e in played.events if isinstance(e, MessageEvent) and e.src == "Alice"]
    assert [one.body.method for one in from_alice] == ["OPTIONS", *sent]


@pytest.mark.parametrize("gap_s", [0, 1])
def test_each_step_sends_one_message_of_a_login_however_fast_the_student_clicks(gap_s):
    for steps in (5, 6):
        script = [at(1 + gap_s * n, "next_message") for n in range(steps)]
        played = play(LAB, 8 * S, script, LAB.scenario("oauth").parameters)
        assert sum(isinstance(one, MessageEvent) for one in played.events) == steps
        assert len(played.notes("served")) == steps - 5


@pytest.mark.parametrize(("kept", "logouts"), [("memory", 1), ("store", 0), ("jwt", 0)])
def test_a_restart_loses_only_sessions_in_memory(kept, logouts):
    played = play(LAB, 12 * S, [at(2, "reboot", node="gateway")], {"sessions": kept})
    assert len(played.notes("logged_out")) == logouts


@pytest.mark.parametrize(
    ("network", "zero_trust", "most"),
    [("flat", "on", 500), ("segmented", "off", 500), ("egress", "off", 10), ("segmented", "on", 1)],
)
def test_each_layer_narrows_what_leaves(network, zero_trust, most):
    parameters = {"network": network, "zero_trust": zero_trust, "habit": "invoice"}
    played = play(LAB, 6 * S, [at(0, "break_in")], parameters)
    assert max(one.fields["addresses"] for one in played.notes("exfiltrated")) == most


@pytest.mark.parametrize("text", ["", "x" * 41, "a\nb", "a\0", "\ud800", 7, ["x"]])
def test_a_search_is_one_short_line(text):
    with pytest.raises(ParameterError, match="one line of 1 to 40"):
        LAB.check_action("search", {"text": text}, LAB.fill_parameters({}))


def test_odd_searches_are_only_errors_of_the_simulated_database():
    texts = ["'; DROP TABLE orders; --", "' OR ? = '", "' OR ² = '", "’ OR ‘1", "' OR __doc__='"]
    played = play(LAB, 4 * S, [at(0, "search", text=one, by="Mallory") for one in texts], CARELESS)
    assert len(played.notes("foiled")) == 4
    assert not played.notes("failed") and not played.violations()


def test_a_replay_names_everything_that_is_still_wrong():
    script = [at(1, "replay"), NETWORK.at(5, "flat")]
    goal = ProtectOrders()
    played = play(LAB, 6 * S, script, CARELESS)
    for event in played.events:
        if isinstance(event, goal.watches):
            goal.observe(event, played.simulation)
    assert (goal.percent, goal.text) == (
        0,
        "Still works for Mallory: reading Bob's order; reading Bob's order through /v1; the SQL "
        "injection. Fails for customers: Alice's search for Guns N' Roses.",
    )


@pytest.mark.parametrize(
    ("kind", "dated"), [("forged", "just now"), ("replayed", "60 minutes ago")]
)
def test_a_webhook_shows_how_old_its_signature_is(kind, dated):
    played = play(LAB, 4 * S, [at(1, "webhook", kind=kind)])
    [(_, signature)] = played.simulation.processes["Mallory"].node.memory.exchange.steps
    assert signature.endswith(dated)


def seconds(cell):
    return float(cell.split()[0])


def test_the_tables_tell_how_long_a_stolen_token_works():
    def solve(tables):
        revoked, expires = (seconds(row[1]) for row in tables["login"].rows)
        return sum(revoked < seconds(row[1]) < expires for row in tables["attempts"].rows)

    shows = [("login", 18 * S), ("attempts", 18 * S)]
    script = [at(1, "steal"), at(4, "revoke")]
    agree(LAB, solve, ("accepted", 18 * S), shows, "hardened", script, runs=5)


def test_the_tables_tell_what_a_wildcard_lets_scripts_read():
    def solve(tables):
        return sum(credentials == "no" for _, _, credentials in tables["fetches"].rows)

    shows = [("fetches", 9 * S), ("cors", 9 * S)]
    agree(LAB, solve, ("readable", 9 * S), shows, "browsing", runs=5, cors="wildcard")
