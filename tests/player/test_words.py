"""What the player says: failures by what happened, and nothing by an internal name."""

import re
from typing import Any

import msgspec
import pytest
from playwright.sync_api import expect

from labs import catalog
from labs.catalog import find
from labs.engine import events as told
from labs.engine.chunks import Run
from labs.engine.commands import Command
from labs.engine.simulation import Simulation
from tests.player.panel_page import a_run, scrub, tab
from tests.player.raft_page import broken
from tests.tiers import covering_labs

pytestmark = pytest.mark.slow

IMPORTED = (
    "async ([lab, argument]) => { const words = await import('/static/player/text/%s.js'); %s }"
)


def said(stage: Any, slug: str, module: str, script: str, argument: Any = None) -> Any:
    """What a module of the player says of something in a lab."""
    if stage.page.url == "about:blank":
        stage.open()
    return stage.page.evaluate(IMPORTED % (module, script), [dict(find(slug).info()), argument])


# Broken promises


@pytest.mark.parametrize("slug", catalog.slugs())
def test_every_promise_has_a_name_for_its_failure(slug: str) -> None:
    lab = find(slug).info()
    for promise in [*lab["checkers"], *lab["histories"]]:
        assert promise["failure"], promise["name"]
        assert not promise["failure"].endswith("."), "the checker's text follows"


def test_a_broken_promise_is_named_by_its_failure(stage: Any) -> None:
    page = broken(stage)
    first, named = "Two servers applied different commands", "A leader lacks a committed entry"
    expect(page.locator(".chip.status")).to_have_text(f"Violated at 2.47 s: {first}, and 1 more")
    expect(page.locator('.tab-panel .checks li[data-holds="false"] b').first).to_have_text(named)
    expect(page.locator('.checks.strip li[data-holds="false"] b').first).to_have_text(named)
    mark = page.locator('.mark[data-kind="violated"]').filter(has_text=named)
    expect(mark).to_have_attribute(
        "title", re.compile(f"^6.04 s: {named}. n4 leads term 2 without z=95 of term 1")
    )


def test_words_that_name_the_failure_better_go_before_the_labs(stage: Any) -> None:
    script = "return words.failureOf(lab, ...argument);"
    two = ["election-safety", "Term 4 has two leaders: n1 and n3."]
    assert said(stage, "raft", "descriptions", script, two) == [
        "Term 4 has two leaders",
        ": n1 and n3.",
    ]
    other = ["leader-in-time", "For 3.0 s, a healthy majority had no leader."]
    assert said(stage, "raft", "descriptions", script, other) == [
        "No leader for too long",
        ". For 3.0 s, a healthy majority had no leader.",
    ]
    assert said(stage, "raft", "descriptions", script, ["linearizable", "process 3: odd"])[0] == (
        "Answers that one copy of the data cannot give"
    )


# Events

ACTS = (
    Command(1, 600_000, "slow_link", {"a": "{0}", "b": "{1}", "ms": 300}),
    Command(2, 700_000, "crash", {"node": "{1}"}),
    Command(3, 900_000, "restart", {"node": "{1}"}),
)
SAMPLES = (
    told.MessageDroppedEvent(1, 5, 1, "by hand"),
    told.MessageMovedEvent(1, 5, 1, 9_000, 500_000),
    told.TimerEvent(1, 5, "n1", "catch_up", 9_000),
    told.LinksEvent(1, 5, [["n1", "n2", {"latency_us": 9_000}]]),
    told.LimitEvent(1, 5, "events", "The run ends here: it has too many events."),
    told.GoalEvent(1, 5, "any", 1.0, "The goal is reached.", []),
    told.CheckEvent(1, 5, "any", False, "Something broke.", [], []),
)


def every_event(slug: str) -> dict[tuple[str, str], dict[str, Any]]:
    """One event of each kind and name that a lab has, and one for each field of its nodes."""
    lab, found = find(slug), {}
    run = Run(Simulation(lab, lab.check_parameters({}), 7))
    servers = run.simulation.servers
    acts = [
        Command(
            act.seq,
            act.at_us,
            act.action,
            {k: v.format(*servers) if isinstance(v, str) else v for k, v in act.args.items()},
        )
        for act in ACTS
    ]
    while run.frontier_us < 3_000_000:
        run.next_chunk(acts)
        for event in (*run.simulation.events, *SAMPLES):
            one = msgspec.to_builtins(told.as_object(event))
            name = one.get("name") or one.get("type") or (one.get("body") or [""])[0]
            if one["kind"] != "state":
                found.setdefault((one["kind"], str(name)), one)
            for field, value in one.get("changed", {}).items():
                found.setdefault(("state", field), {**one, "changed": {field: value}})
    for name in lab.notes:
        blanks = dict.fromkeys(set(re.findall(r"{(\w+)}", lab.notes[name]["text"])) - {"node"}, 3)
        found["note", name] = {"kind": "note", "t_us": 5, "node": "n1", "name": name} | {
            "fields": blanks
        }
    return found


def list_description_keys(slug: str) -> set[str]:
    """What the lab uses to say how its messages and notes are told."""
    lab = catalog.find(slug)
    return {key for told in (*lab.messages.values(), *lab.notes.values()) for key in told}


@pytest.mark.parametrize("slug", covering_labs(catalog.slugs(), list_description_keys))
def test_every_event_has_a_sentence_without_a_name_of_the_code(stage: Any, slug: str) -> None:
    found = every_event(slug)
    assert {kind for kind, _ in found} >= {"message", "state", "fault", "node", "operation"}
    sentences = said(
        stage,
        slug,
        "descriptions",
        "return argument.map((one) => words.sentence(one, lab));",
        list(found.values()),
    )
    for name, sentence in zip(found, sentences, strict=True):
        assert sentence and sentence[-1] in ".?", name
        strange = re.search(
            r"_|[a-z]\.[a-z]|\b(us|per s|ppm|metric|undefined|object)\b|[{}\[]", sentence
        )
        assert not strange, (name, sentence)


@pytest.mark.full
def test_evidence_says_what_changed_and_which_message_brought_it(stage: Any) -> None:
    page = broken(stage)
    first = page.locator(".checks .evidence li").first
    expect(first).to_contain_text("n2's commit index went from 5 to 6")
    expect(first).to_contain_text("value of z went from 16 to 95")
    expect(first).to_contain_text("Cause: n")
    expect(first).to_contain_text("AppendEntriesReply, term 1, success: yes, match 6.")


# Panels


def test_after_the_cut_over_nothing_is_to_move(stage: Any) -> None:
    a_run(stage, "sharding", "tenth-ring", 5)
    tab(stage.page, "Keys moved")
    rows = stage.page.locator(".chart-values:visible tr")
    scrub(stage.page, 2.5)
    moved, left = (int(text.split()[0]) for text in rows.locator("td").all_text_contents())
    assert moved > 0 and left > 0 and moved + left == 168
    scrub(stage.page, 4)
    expect(rows).to_have_text(["Moved168 keys", "Still to move0 keys"])


def test_a_ring_of_the_alphabet_tells_its_places_in_letters(stage: Any) -> None:
    a_run(stage, "sharding", "steady", 2, scheme="range", shards=3)
    tab(stage.page, "Key space")
    words = stage.page.locator(".ring-words")
    expect(words).to_have_text("s1 owns the names from a up to n, 50 %.")
    stage.page.locator(".ring-field").press("ArrowRight")
    expect(words).to_have_text("s2 owns the names from n to the end, 50 %.")


def test_the_hit_ratio_says_why_the_cache_and_its_own_policy_differ(stage: Any) -> None:
    a_run(stage, "caching", "steady", 1)
    tab(stage.page, "Hit ratio")
    expect(stage.page.locator(".chart-text:visible")).to_contain_text("loses objects to expiry")


# Acts


def test_a_new_shard_is_no_fault(stage: Any) -> None:
    a_run(stage, "sharding", "tenth-ring", 3)
    page = stage.page
    scrub(page, 2.5)
    mark = page.locator(".mark").filter(has_text="add shard")
    expect(mark).to_have_attribute("data-kind", "act")
    scrub(page, 0.5)  # while there is still a spare
    page.locator(".head .fault").click()
    groups = page.locator(".popover h4").all_text_contents()
    assert groups[0] == "Ask the cluster"
    assert {group.split(":")[0] for group in groups[1:]} == {"Break something", "Not available now"}
    asks = page.locator(".popover .action-list").first
    expect(asks).to_contain_text("Add shard")
    expect(asks).not_to_contain_text("Stop a")


# Two runs side by side


@pytest.mark.parametrize("slug", catalog.slugs())
def test_runs_are_compared_by_numbers_that_the_lab_has(slug: str) -> None:
    lab = find(slug)
    nodes = lab.setup(lab.check_parameters({})).nodes.values()
    fields = {name for node in nodes for name in node.snapshot()}
    metrics = {one.get("metric") for panel in lab.panels for one in panel.get("series", ())}
    assert lab.outcomes
    for one in lab.outcomes:
        if "note" in one:
            assert lab.notes[one["note"]]["mark"], "only marks are known of the whole run"
        else:
            assert one.get("sum") in fields or one["metric"] in metrics, one


@pytest.mark.full
def test_a_node_with_a_label_is_not_called_by_its_name_in_the_code(stage: Any) -> None:
    stage.open(around="<p>Nothing here.</p>")
    said = stage.page.evaluate(
        IMPORTED % ("descriptions", "return words.sentence(argument, lab)"),
        [dict(find("request-path").info()), {"kind": "node", "node": "people-ap", "status": "up"}],
    )
    assert said.startswith("Visitors in Asia ")
