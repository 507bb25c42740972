"""When a drill fails. `.ci/run` plays one."""

from contextlib import nullcontext
from types import SimpleNamespace

import pytest

from academy.operations.bench.player import Player, Seen
from academy.operations.drill import main, report, site

KEPT = {"accepted": 9, "lost": 0, "doubled": 0}
LEDGER = dict.fromkeys(("commands", "answers", "receipts"), KEPT) | {
    "without_marks": 0,
    "chunks": {"computed_again": 9, "differ": 0},
}


def fails(labs_back_s=1.0, leaks=(), **ledger):
    site = SimpleNamespace(logs_with=lambda secrets: list(leaks))
    school = SimpleNamespace(visits=[], pupils=[], site=site, secrets=list)
    killed = report.Failure(what="web", pages_back_s=0.0, labs_back_s=labs_back_s, error_pages=0)
    return report.is_bad(report.made(school, [killed], LEDGER | ledger))


def test_a_drill_passes_where_everything_was_kept_and_came_back():
    assert not fails()


@pytest.mark.parametrize(
    "harm",
    [
        {"commands": KEPT | {"lost": 1}},
        {"answers": KEPT | {"doubled": 1}},
        {"receipts": KEPT | {"lost": 1}},
        {"without_marks": 1},
        {"chunks": {"computed_again": 9, "differ": 1}},
        {"leaks": ["web.log"]},
        {"labs_back_s": None},
    ],
    ids=lambda harm: next(iter(harm)),
)
def test_any_harm_fails_a_drill(harm):
    assert fails(**harm)


def test_a_site_that_never_starts_is_not_reported_as_lost_data(monkeypatch, capsys):
    monkeypatch.setattr(main, "small_disk", lambda directory: nullcontext(False))
    monkeypatch.setattr(site, "command_line", lambda *_: ["false"])
    assert main.main(["--json"]) == 2
    said = capsys.readouterr()
    assert (said.out, "did not start" in said.err) == ("", True)


def test_a_command_counts_as_answered_by_a_chunk_that_comes_while_it_is_sent_again():
    """The web process died after it had stored the command, and the player has reconnected."""
    player = Player("", {}, "", Seen(), speed=1, every_s=3)
    player.say = lambda **frame: None
    player.act(now=0)
    limits = {"until_us_max": 10**9}
    player.answer({"kind": "welcome", "revision": 1, "commands": [], "limits": limits})
    player.take(revision=1, index=1, to_us=2_000_000)
    player.answer({"kind": "accepted", "id": player.command["id"], "revision": 1})
    assert len(player.answered) == 1
