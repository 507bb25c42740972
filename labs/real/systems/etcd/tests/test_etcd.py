"""Real etcd: its scenarios, its rights and its challenges."""

import asyncio
import json

import pytest

from labs.real import command
from labs.real.errors import CommandError
from labs.real.systems.etcd import api, scripts, system, wire
from labs.real.systems.etcd.lab import LAB
from tests.real.loops import in_a_thread, run

pytestmark = pytest.mark.quick


def play(script, **parameters):
    played = run(command.play(LAB, "free", parameters, script=script))
    assert played.cluster.ending == command.COMPLETE
    return played


def rows(played, kind):
    found = (row for chunk in played.chunks for row in json.loads(chunk.events))
    return [row[3:] for row in found if row[0] == kind]


def printed(played):
    blocks = [fields["block"] for _, name, fields in rows(played, "note") if name == "printed"]
    return [block["text"] for block in blocks]


@pytest.mark.slow
@pytest.mark.needs("bubblewrap")
def test_the_command_shows_a_stale_read_with_its_evidence_and_exits_with_1(capsys):
    status = in_a_thread(command.main, ["etcd", "--scenario", "stale-read"], "real")
    said = capsys.readouterr().out
    assert status == command.VIOLATED
    assert "\netcd 3.4." in said
    assert "Error: context deadline exceeded" in said
    assert "price = 25 was acknowledged" in said and "returned 20" in said


@pytest.mark.slow
@pytest.mark.needs("bubblewrap")
def test_the_console_the_faults_and_the_decoder_work_on_one_cluster():
    async def script(user):
        cluster, leader = user.cluster, await user.find("leader")
        for line in (
            "put 'a key' \"<b>é\"",
            "etcdctl get 'a key'",
            "get a --prefix",
            "del 'a key'",
            "put x 1 --lease=ff",
            "member list",
            "lease grant 300",
            "lease keep-alive 1 --once",
            "lease revoke 1",
            "lease timetolive 1",
        ):
            await user.type(leader, line)
        await user.type(leader, "watch 'a key' --rev=2", wait=False)
        await user.see("printed")
        await user.do("interrupt")
        await user.see("answered")
        await user.type(leader, "put price 20")
        await user.until(lambda: scripts.agree(cluster), "all members to have the price")
        behind = await user.find("follower")
        await user.do("partition", nodes=[behind])
        for price in (21, 22, 23):
            await user.type(leader, f"put price {price}")
            await user.type(behind, "get price --consistency=s")
            assert cluster.goals["read-the-past"].met == (price == 23)
        await user.do("crash", node=behind)
        await user.do("heal")
        await user.do("restart", node=behind)
        await user.until(lambda: scripts.agree(cluster), "the member to catch up")

    played = play(script)
    said = printed(played)
    assert said[:4] == ["OK", "a key\n<b>é", "a key\n<b>é", "1"]
    assert said[4] == "Error: etcdserver: requested lease not found"
    assert said[5].count(", started, etcd-") == 3
    assert said[7].endswith("keepalived with TTL(300)") and said[9].endswith("already expired")
    assert said[10].startswith("PUT\na key\n<b>é") and "^C" in said
    bodies = [body for *_, body in rows(played, "message")]
    assert {"MsgPreVote", "MsgVote", "MsgVoteResp", "MsgAppResp"} <= {body[0] for body in bodies}
    assert any(body[0] == "MsgApp" and body[2].endswith("put price 23") for body in bodies)
    assert [name for name, *_ in rows(played, "check")] == ["linearizable"]
    assert not played.cluster.goals["depose-a-leader"].met


@pytest.mark.full
@pytest.mark.needs("bubblewrap")
def test_etcd_refuses_what_is_for_operators_and_a_restarted_member_still_serves_stale_reads():
    refusals, secrets = {}, []

    async def script(user):
        cluster, old = user.cluster, await user.find("leader")
        secrets.extend([cluster.system.token, cluster.system.signing_key])
        for path, request in {
            "cluster/member/remove": {"ID": 1},
            "maintenance/defragment": {},
            "maintenance/snapshot": {},
            "auth/user/grant": {"user": "student", "role": "root"},
            "auth/disable": {},
        }.items():
            try:
                refusals[path] = await api.call(cluster, old, path, **request)
            except CommandError as error:
                refusals[path] = str(error)
        await user.type(old, "put price 1 --lease=7")
        await user.type(old, "put price 20")
        await user.until(lambda: scripts.agree(cluster), "all members to have the price")
        await user.type(old, f"move-leader {await user.find('follower')}")
        await user.until(lambda: cluster.state(old)["role"] == "follower", "the handover")
        await user.do("partition", nodes=[old])
        await user.do("crash", node=old)
        await user.type(await user.find("leader"), "put price 25")
        await user.do("restart", node=old)
        await user.do("heal")
        await user.until(lambda: scripts.agree(cluster), "the member to catch up")
        await user.do("partition", nodes=[old])
        await user.type(await user.find("leader"), "put price 30")
        await user.type(old, "get price --consistency=s")

    played = play(script)
    assert {path: said for path, said in refusals.items() if "permission denied" not in said} == {}
    said = printed(played)
    assert said[2].startswith("Leadership transferred") and said[-1] == "price\n25"
    assert [name for name, *_ in rows(played, "check")] == ["linearizable"]
    recorded = b"".join(chunk.events for chunk in played.chunks).decode()
    assert [secret for secret in secrets if secret in recorded] == []


@pytest.mark.full
@pytest.mark.needs("bubblewrap")
def test_a_write_during_an_election_times_out_with_an_unknown_outcome():
    async def script(user):
        cluster, old = user.cluster, await user.find("leader")
        await user.type(old, "put price 20")
        await user.until(lambda: scripts.agree(cluster), "all members to have the price")
        follower = await user.find("follower")
        await user.do("partition", nodes=[follower])  # so that the election cannot end
        await user.do("crash", node=old)
        await user.see("started_election")
        await user.type(follower, "put price 25")
        await user.do("heal")
        await user.do("restart", node=old)
        await user.until(lambda: scripts.agree(cluster), "a new leader")
        await user.type(follower, "put stock 3")
        await user.type(follower, "get price")

    played = play(script, pre_vote=False)
    first, during, after, read = printed(played)
    assert (first, after) == ("OK", "OK") and during.startswith("Error:")
    assert read in ("price\n20", "price\n25")
    writes = [type for _, _, type, f, *_ in rows(played, "operation") if f == "write"]
    assert [type for type in writes if type != "invoke"] == ["ok", "info", "ok"]
    assert rows(played, "check") == []


@pytest.mark.full
@pytest.mark.needs("bubblewrap")
def test_the_lock_waits_for_a_slow_reader_and_expires_once_its_holder_is_killed():
    async def script(user):
        await user.do("take_lock")
        await asyncio.sleep(1.5 * system.LOCK_TTL_S)
        await user.do("crash", node="leader")
        await user.see("lease_expired")

    play(script)


@pytest.mark.full
@pytest.mark.needs("bubblewrap")
@pytest.mark.parametrize("challenge", LAB.challenges, ids=lambda one: one.name)
def test_the_solution_of_a_challenge_meets_it(challenge):
    async def script(user):
        began_us = user.cluster.now_us
        for at_us, action, args in challenge.solution:
            await asyncio.sleep((began_us + at_us - user.cluster.now_us) / 1e6)
            await user.do(action, **args)
        await user.until(lambda: user.cluster.goals[challenge.name].met, "the goal")

    play(script, **challenge.parameters)


@pytest.mark.full
@pytest.mark.needs("bubblewrap")
@pytest.mark.parametrize("scenario", sorted(set(LAB.scripts) - {"stale-read"}))
def test_without_serializable_reads_a_history_is_linearizable(scenario):
    played = play(LAB.scripts[scenario], **LAB.scenario(scenario).parameters)
    assert rows(played, "check") == []


def test_the_decoder_finds_a_message_however_the_bytes_are_split():
    vote = bytes([0x08, 5, 0x10, 1, 0x18, 2, 0x20, 0xAC, 0x02])  # MsgVote from 2 to 1, term 300
    framed = len(vote).to_bytes(8) + vote
    stream = b"HTTP/1.1 200 OK\r\n\r\n" + b"%x\r\n%b\r\n" % (len(framed), framed)
    decoder, buffer, found = wire.RaftDecoder(None, "a", "b"), bytearray(), []
    list(decoder.decode(bytearray(b"GET /raft/stream/message/1 HTTP/1.1\r\n\r\n"), True))
    for byte in stream:
        buffer.append(byte)
        found += decoder.decode(buffer, False)
    assert found == [wire.MESSAGES[5](300, "")]
