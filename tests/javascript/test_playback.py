"""The player's pure modules with chunks of the real engine: reducer, playback, layout and words."""

import copy
import json
from typing import Any

import pytest

from labs.catalog import find
from labs.engine.chunks import Run as EngineRun
from labs.engine.commands import Command
from labs.engine.events import MessageEvent
from labs.engine.simulation import Simulation
from tests.javascript.node import evaluate
from tests.player.conftest import chunks as chunks  # the fixture

pytestmark = pytest.mark.quick

PLAYED = """async (chunks) => {
  const { Store } = await import("/static/player/run/store.js");
  const { Playback } = await import("/static/player/run/playback.js");
  const store = new Store();
  for (const chunk of chunks) store.add(chunk);
  const sorted = (value) => Array.isArray(value) ? value.map(sorted)
    : value && typeof value === "object" ? Object.fromEntries(Object.keys(value).sort().map((key) => [key, sorted(value[key])])) : value;
  const picture = (state) => JSON.stringify(sorted({ ...state, seq: undefined }));
  const moments = [...new Set(store.events().flatMap((event) => [event.t_us, event.t_us + 7]))].filter((t_us) => store.at(t_us));
  const forward = new Playback(store);
  const played = moments.map((t_us) => picture(forward.moveTo(t_us)));
  const backward = new Playback(store);
  const scrubbed = moments.toReversed().map((t_us) => picture(backward.moveTo(t_us))).toReversed();
  const jumped = moments.map((t_us) => picture(new Playback(store).moveTo(t_us)));
  const differing = moments.filter((_, i) => played[i] !== scrubbed[i] || played[i] !== jumped[i]);
  const pictures = new Set(played).size;
  return { moments: moments.length, pictures, differing: differing.length, first: differing[0] ?? null };
}"""


@pytest.mark.slow
def test_playing_scrubbing_back_and_jumping_give_the_same_picture_at_every_moment(
    chunks: list[dict[str, Any]],
) -> None:
    told = evaluate(PLAYED, chunks)
    assert told["differing"] == 0, told
    assert told["moments"] > 1000
    assert told["pictures"] > 1000  # they are not all the same because nothing was drawn


@pytest.fixture(scope="module")
def chunks_by_hand() -> list[dict[str, Any]]:
    """Real chunks in which single messages are delayed, delivered, dropped and copied, lost ones
    too, and timers are fired.
    """
    lab = find("raft")
    settings = lab.check_parameters(
        {**lab.scenarios[0].parameters, "loss_percent": 15, "latency_ms": 60}
    )
    log: list[Command] = []
    acts = (
        "delay_message",
        "deliver_message",
        "duplicate_message",
        "drop_message",
        "delay_message",
    )
    for i in range(26):
        at_us = 900_000 + i * 430_000
        engine, seen = EngineRun(Simulation(lab, settings, 7)), []
        while engine.frontier_us < at_us:
            engine.next_chunk(log)
            seen += [event for event in engine.simulation.events if event.t_us < at_us]
        flying = [
            e
            for e in seen
            if isinstance(e, MessageEvent) and e.arrives_us - e.t_us > 2 * (at_us - e.t_us)
        ]
        if i % 6 == 5:
            log.append(
                Command(i + 1, at_us, "fire_timer", {"node": f"n{1 + i % 5}", "timer": "election"})
            )
        elif i == 9:
            log.append(Command(i + 1, at_us, "crash", {"node": "leader"}))
        elif i == 15:
            log.append(Command(i + 1, at_us, "restart_all", {}))
        elif flying:
            act = acts[i % 5]
            log.append(
                Command(
                    i + 1,
                    at_us,
                    act,
                    {"message": flying[i % len(flying)].seq}
                    | ({"ms": 700} if act == "delay_message" else {}),
                )
            )
        else:
            log.append(Command(i + 1, at_us, "heal", {}))
    engine = EngineRun(Simulation(lab, settings, 7))
    return [json.loads(engine.next_chunk(log).frame(len(log))) for _ in range(7)]


@pytest.mark.full
def test_with_messages_and_timers_handled_one_by_one_the_three_ways_give_the_same_picture(
    chunks_by_hand: list[dict[str, Any]],
) -> None:
    rows = [row for chunk in chunks_by_hand for row in chunk["events"]]
    moved = [row for row in rows if row[0] == "message_moved"]
    assert len(moved) >= 6
    assert any(row[4] > row[2] for row in moved)
    assert any(row[4] == row[2] for row in moved)
    assert any(chunk["keyframe"]["moved"] for chunk in chunks_by_hand), (
        "a delayed message is under way where a chunk begins"
    )
    assert any(row[0] == "timer" and row[5] is None for row in rows)
    assert not [
        row[6] for row in rows if row[0] == "fault" and row[6].startswith("Nothing done: message")
    ]
    told = evaluate(PLAYED, chunks_by_hand)
    assert told["differing"] == 0, told
    assert told["moments"] > 1000


@pytest.mark.full
def test_that_comparison_notices_timers_and_moved_messages(
    chunks_by_hand: list[dict[str, Any]],
) -> None:
    at = next(i for i, chunk in enumerate(chunks_by_hand) if chunk["keyframe"]["moved"])
    for part in ("moved", "timers"):
        broken = copy.deepcopy(chunks_by_hand)
        broken[at]["keyframe"][part] = [] if part == "moved" else {}
        assert evaluate(PLAYED, broken)["differing"] > 0, part
    broken = copy.deepcopy(chunks_by_hand)
    node, timers = next(
        (node, timers)
        for node, timers in broken[at]["keyframe"]["timers"].items()
        if "election" in timers
    )
    timers["election"][0] -= 1
    assert evaluate(PLAYED, broken)["differing"] > 0, node


@pytest.mark.slow
def test_that_comparison_notices_a_keyframe_that_does_not_match_its_events(
    chunks: list[dict[str, Any]],
) -> None:
    broken = copy.deepcopy(chunks)
    broken[2]["keyframe"]["nodes"]["n1"]["state"]["term"] = 99
    assert evaluate(PLAYED, broken)["differing"] > 0


def test_the_end_of_a_chunk_is_the_keyframe_of_the_next(chunks: list[dict[str, Any]]) -> None:
    told = evaluate(
        """async (chunks) => {
          const { fromKeyframe, reduceAll, settle } = await import("/static/player/state/reducer.js");
          const { decodeChunk } = await import("/static/player/state/events.js");
          const plain = (state, t_us) => {
            const { nodes, links, flight, timers } = settle(state, t_us);
            const told = Object.keys(nodes).sort().map((id) => [id, nodes[id].status, Object.entries(nodes[id].state).sort()]);
            const due = Object.keys(timers).sort().map((id) => [id, Object.entries(timers[id]).sort()]);
            return JSON.stringify([told, links, flight, due]);
          };
          const decoded = chunks.map(decodeChunk);
          const played = ({ keyframe, events }) => reduceAll(fromKeyframe(keyframe), events, 0, events.length);
          return decoded.slice(1).map((chunk, i) => {
            const last_us = chunk.from_us - 1;
            return plain(played(decoded[i]), last_us) === plain(fromKeyframe(chunk.keyframe), last_us);
          });
        }""",
        chunks,
    )
    assert told == [True] * (len(chunks) - 1)


def test_reducing_never_changes_the_state_it_was_given(chunks: list[dict[str, Any]]) -> None:
    told = evaluate(
        """async (chunk) => {
          const { fromKeyframe, reduce, reduceAll } = await import("/static/player/state/reducer.js");
          const { decodeChunk } = await import("/static/player/state/events.js");
          const freeze = (value) => {
            if (value && typeof value === "object" && !Object.isFrozen(value)) Object.values(Object.freeze(value)).forEach(freeze);
            return value;
          };
          const { keyframe, events } = decodeChunk(chunk);
          let state = freeze(fromKeyframe(keyframe));
          for (const event of events) state = freeze(reduce(state, freeze(event)));
          return JSON.stringify(state) === JSON.stringify(reduceAll(fromKeyframe(keyframe), events, 0, events.length));
        }""",
        chunks[1],
    )
    assert told is True


def test_what_an_event_does_not_touch_keeps_its_identity(chunks: list[dict[str, Any]]) -> None:
    told = evaluate(
        """async (chunk) => {
          const { fromKeyframe, reduce } = await import("/static/player/state/reducer.js");
          const before = fromKeyframe(chunk.keyframe);
          const after = reduce(before, { kind: "state", seq: 1, t_us: 1, node: "n1", changed: { term: 9 } });
          const same = [after.nodes.n1 === before.nodes.n1, after.nodes.n2 === before.nodes.n2, after.flight === before.flight];
          return [...same, after.nodes.n1.state.term];
        }""",
        chunks[1],
    )
    assert told == [False, True, True, 9]


@pytest.mark.parametrize(("width", "height"), [(760, 430), (360, 340), (1400, 900)])
def test_nodes_and_clients_stand_inside_the_box_and_do_not_overlap(width: int, height: int) -> None:
    laid_out = evaluate(
        """async ([width, height]) => {
          const { layout } = await import("/static/player/graphics/geometry.js");
          const server = (_, i) => ({ id: `n${i + 1}`, kind: "server" });
          const nodes = (servers) => [...Array.from({ length: servers }, server), { id: "c1", kind: "client" }];
          const box = ({ x, y, r, w, h }) => ({ x, y, half: w ? w / 2 : r, tall: h ? h / 2 : r });
          return [1, 2, 3, 4, 5, 6, 7, 9, 12].map((servers) => [...layout(nodes(servers), width, height).places.values()].map(box));
        }""",
        [width, height],
    )
    for places in laid_out:
        for i, a in enumerate(places):
            assert a["half"] <= a["x"] <= width - a["half"], (len(places) - 1, a)
            assert a["tall"] <= a["y"] <= height - a["tall"], (len(places) - 1, a)
            for b in places[i + 1 :]:
                beside = abs(a["x"] - b["x"]) >= a["half"] + b["half"]
                over = abs(a["y"] - b["y"]) >= a["tall"] + b["tall"]
                far = ((a["x"] - b["x"]) ** 2 + (a["y"] - b["y"]) ** 2) ** 0.5 >= a["half"] + b[
                    "half"
                ]
                assert beside or over or far, (len(places) - 1, a, b)


def test_sentences_are_filled_from_the_labs_templates() -> None:
    told = evaluate(
        """async () => {
          const { sentence, fill, say, quantity } = await import("/static/player/text/descriptions.js");
          const lab = { notes: { won: { text: "{node} won term {term} with votes from {votes}" } }, messages: {}, checkers: [] };
          return [sentence({ kind: "note", node: "n3", name: "won", fields: { term: 4, votes: ["n2", "n4", "n3"] } }, lab),
                  sentence({ kind: "note", node: "n3", name: "not_listed", fields: {} }, lab), fill("{gone}", {}),
                  say([]), say(true), say({ x: 4 }), quantity("latency_us", 90000), quantity("loss_ppm", 50000)];
        }"""
    )
    assert told[:3] == ["n3 won term 4 with votes from n2, n4 and n3.", "n3: not listed.", "{gone}"]
    assert told[3:] == ["", "yes", "x 4", "latency 90 ms", "loss 5 %"]
