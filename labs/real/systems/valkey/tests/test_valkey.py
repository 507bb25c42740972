"""Real Valkey: the three labs, and the two walls around their console."""

import asyncio
import json

import pytest

from labs.real import command
from labs.real.errors import CommandError
from labs.real.systems.valkey import CACHE, CLUSTER, LABS, SENTINEL, resp, wire
from labs.real.systems.valkey.cluster import slots
from labs.real.systems.valkey.servers import PORT, SENTINEL_PORT
from tests.real.loops import in_a_loop, in_a_thread, run

pytestmark = pytest.mark.quick

# If a wall let one of these through, it would do nothing outside the test's own server.
FORBIDDEN = (
    "CONFIG GET requirepass",
    "EVAL 'return 1' 0",
    "FUNCTION LIST",
    "MODULE LIST",
    "ACL USERS",
    "RESTORE copy 0 x",
    "REPLICAOF NO ONE",
    "MIGRATE 127.0.0.11 6379 absent 0 1",
    "SAVE",
    "CLIENT UNPAUSE",
    "CLUSTER BUMPEPOCH",
)


def play(lab, script, **parameters):
    played = run(command.play(lab, "free", parameters, script=script))
    assert played.cluster.ending == command.COMPLETE
    assert not any(played.cluster.system.password.encode() in one.events for one in played.chunks)
    return played


def rows(played, kind):
    return [row[3:] for one in played.chunks for row in json.loads(one.events) if row[0] == kind]


def notes(played, wanted):
    return [fields for _, name, fields in rows(played, "note") if name == wanted]


def printed(played):
    return [fields["block"]["text"] for fields in notes(played, "printed")]


def messages(played):
    return {" ".join(body) for *_, body in rows(played, "message")}


@pytest.mark.full
@pytest.mark.needs("bubblewrap")
def test_the_command_shows_lost_writes_with_their_evidence_and_exits_with_1(capsys):
    status = in_a_thread(command.main, ["valkey-sentinel", "--scenario", "lost-writes"], "real")
    said = capsys.readouterr().out
    assert status == command.VIOLATED
    assert "\nValkey 9." in said
    assert "Durability: violated. Acknowledged writes lost: valkey-1 acknowledged order" in said
    assert said.index('"paid"') < said.index("(nil)") < said.index("discarded")


@pytest.mark.slow
@pytest.mark.needs("bubblewrap")
def test_the_servers_refuse_the_console_user_what_the_console_does_not_offer():
    async def script(user):
        system = user.cluster.system
        server, sentinel = (system.client(port, "student") for port in (PORT, SENTINEL_PORT))
        attempts = [(server, line) for line in FORBIDDEN]
        attempts += [(sentinel, "SENTINEL FLUSHCONFIG"), (sentinel, "SENTINEL SET shop quorum 2")]
        for client, line in attempts:
            with pytest.raises(resp.ErrorReply, match=r"^NOPERM"):
                await client.call("valkey-1", *line.split())
        with pytest.raises(resp.ErrorReply, match=r"^NOAUTH"):
            await server.pipeline("valkey-1", ("RESET",), ("GET", "price"))

        for line in (
            "valkey-cli set 'a key' \"<b>é\"",
            "MGET 'a key' absent",
            "DEL x order:1",
            "sentinel get-primary-addr-by-name shop",
            "GET",
        ):
            await user.type("valkey-1", line)
        await user.type("valkey-2", "SET price 1")
        await user.type("valkey-1", "WAIT 3 0", wait=False)
        await user.see("typed")
        await user.do("interrupt")
        await user.type("valkey-1", "PING")
        await user.until(lambda: user.cluster.state("valkey-2")["orders"], "an order")

    played = play(SENTINEL, script)
    said = printed(played)
    assert said[:2] == ["OK", '1) "<b>\\xc3\\xa9"\n2) (nil)']
    assert "you can only read it" in said[2]
    assert said[3] == '1) "127.0.0.11"\n2) "6379"'
    assert said[4].startswith("(error) ERR wrong number") and "READONLY" in said[5]
    assert said[6:] == ["^C", "PONG"]
    assert "Write SET a key <b>é" in messages(played)


@pytest.mark.full
@pytest.mark.needs("bubblewrap")
def test_a_slot_moves_without_a_wrong_answer_and_a_cut_off_primary_loses_a_write():
    async def script(user):
        cluster = user.cluster
        await user.type("a1", "MSET price 1 stock 2 name 3")
        await user.type("b1", "GET price")
        await user.type("b1", "valkey-cli -c GET price")
        await user.type("a1", "MULTI\nMSET {price}a 1 {price}b 2 {price}c 3\nDISCARD")
        assert not cluster.goals["three-keys-at-once"].met
        await user.type("a1", "MSET {price}a 1 {price}b 2 {price}c 3")
        await user.do("move_slot", node="a2", slot=slots.HOT_SLOT)
        await user.see("trouble")
        await user.do("move_slot", node="b2", slot=slots.HOT_SLOT)
        await user.see("migrating")
        await user.type("a1", f"GET {slots.HOT_KEY}0")
        await user.until(lambda: cluster.system.app.owners[slots.HOT_SLOT] == "b1", "the move")
        assert cluster.state("client")["lost"] == 0
        await user.do("partition", nodes=["primary-b"])
        await user.see("write_lost")

    played = play(CLUSTER, script)
    said = printed(played)
    assert "CROSSSLOT" in said[0]
    assert said[1].startswith(f"(error) MOVED {slots.slot_of('price')} 127.0.0.11:6379\n")
    assert "another node: select a1" in said[1] and said[2].startswith("-> Redirected to slot")
    assert notes(played, "trouble")[0]["text"] == f"Shard A already owns slot {slots.HOT_SLOT}."
    assert all(goal.met for goal in played.cluster.goals.values())
    assert {f"RESTORE {key}" for key in slots.CARTS[slots.HOT_SLOT]} <= messages(played)
    assert any(one.startswith("FAILOVER_AUTH_ACK epoch") for one in messages(played))
    assert [name for name, *_ in rows(played, "check")] == ["durability"]


@pytest.mark.full
@pytest.mark.needs("bubblewrap")
def test_a_full_cache_refuses_or_evicts_as_its_policy_says():
    async def script(user):
        await user.see("out_of_memory")
        await user.do("policy", policy="volatile-lru")
        await user.do("ttl", ttl="60s")
        await user.do("crash", node="cache")
        await user.do("restart", node="cache")
        assert (await user.see("evicting")).fields == {"policy": "volatile-lru"}
        await user.type("cache", "SET price 1 EX 60")

    played = play(CACHE, script)
    state = played.cluster.state("cache")
    assert printed(played) == ["OK"]
    assert 0 < state["cached"].count("1") < 100 and state["volatile"]


@pytest.mark.full
@pytest.mark.needs("bubblewrap")
def test_the_keys_with_a_ttl_are_those_that_the_picture_shows():
    async def script(user):
        await user.do("ttl", ttl="1s")
        await user.do("crash", node="cache")
        await user.do("restart", node="cache")
        await user.see("expiring")
        for _ in range(5):
            await user.see("measured")
            state = user.cluster.state("cache")
            assert state["volatile"] == state["cached"].count("1")

    play(CACHE, script)


@pytest.mark.full
@pytest.mark.needs("bubblewrap")
@pytest.mark.parametrize(
    ("lab", "challenge"),
    [pytest.param(lab, one, id=one.name) for lab in LABS for one in lab.challenges],
)
def test_the_solution_of_a_challenge_meets_it(lab, challenge):
    async def script(user):
        began_us = user.cluster.now_us
        for at_us, action, args in challenge.solution:
            await asyncio.sleep((began_us + at_us - user.cluster.now_us) / 1e6)
            await user.do(action, **args)
        await user.until(lambda: user.cluster.goals[challenge.name].met, "the goal")

    play(lab, script)


@pytest.mark.full
@pytest.mark.needs("bubblewrap")
@pytest.mark.parametrize("scenario", ["wait", "stopped-replica", "stale-replica"])
def test_these_scenarios_lose_nothing(scenario):
    assert rows(play(SENTINEL, SENTINEL.scripts[scenario]), "check") == []


@pytest.mark.parametrize(
    "reply",
    [
        b"*1\r\n" * 100,
        b"$999999999\r\n" + bytes(1 << 20),
        b"*999999999\r\n" * 99999,
        b"?\r\n",
        b":x\r\n",
    ],
    ids=["deep", "long", "wide", "unknown", "no number"],
)
@in_a_loop
async def test_a_reply_is_bounded_and_must_be_well_formed(reply):
    reader = asyncio.StreamReader()
    reader.feed_data(reply)
    reader.feed_eof()
    with pytest.raises(CommandError):
        await resp.read_replies(reader, 1)


@pytest.mark.parametrize(
    "snapshot", [b"$EOF:%b\r\n*1\r\n%b" % (b"m" * 40, b"m" * 40), b"$4\r\n*1\r\n"]
)
def test_the_decoder_skips_the_snapshot_and_the_password_however_the_bytes_are_split(snapshot):
    decoder, buffer = wire.RespDecoder(None, "a", "b"), bytearray()
    asked = bytearray(resp.encode(("AUTH", "secret")) + resp.encode(("PSYNC", "?", -1)))
    found = list(decoder.decode(asked, True))
    for byte in b"+OK\r\n\n+FULLRESYNC id 7\r\n\n" + snapshot + resp.encode(("SET", "a", 1)):
        buffer.append(byte)
        found += decoder.decode(buffer, False)
    assert [one.detail for one in found] == ["from offset -1", "a snapshot at offset 7", "SET a 1"]


def test_the_bus_decoder_gives_up_on_a_length_that_would_never_advance():
    with pytest.raises(ValueError, match="cluster bus"):
        next(wire.BusDecoder(None, "a", "b").decode(bytearray(b"RCmb" + bytes(20)), False))


def test_only_a_hash_tag_that_is_closed_and_not_empty_counts():
    assert slots.slot_of("123456789") == slots.slot_of("a{123456789}{b}") == 0x31C3
    assert slots.slot_of("{}123456789") != 0x31C3 != slots.slot_of("{123456789")
