"""A clicker carries out the steps of the course's guides whose moves are known."""

import pytest

from tests.player import guide_steps
from tests.player.conftest import REPLAYS
from tests.player.guide_steps import GUIDES, kinds_of_steps, play_steps
from tests.tiers import covering

pytestmark = pytest.mark.slow
MAKE_MOVE = """async ([text, isFirst]) => {
  const { findMove } = await import("/static/js/lecture/known_moves.js");
  const { termsOf } = await import("/static/js/guide/conditions.js");
  const { advance, draw } = await import("/reader.js");
  const player = document.querySelector("lab-run");
  const step = document.querySelector("li[data-see]:not(.done)");
  if (isFirst) window.followed = new Set();
  draw();
  const [term] = termsOf(text, player.lab, player.figure);
  const move = findMove(term, JSON.parse(step.dataset.needs), player, window.followed);
  await move?.();
  await advance(0);
  return Boolean(move);
}"""


@pytest.mark.parametrize(("guide", "block"), covering(GUIDES, kinds_of_steps))
def test_a_known_move_leads_to_the_steps_result(engine_reader, monkeypatch, guide, block):
    """The test's own reader makes the moves that need a hand, and `-s` prints them."""
    list_moves, make_move = guide_steps.moves_in, guide_steps.make_move

    def name_moves(step, lab, figure):
        moves = list(list_moves(step, lab, figure))
        first = next((at for at, (*_, move) in enumerate(moves) if move), None)
        for at, (term, kind, move) in enumerate(moves):
            yield term, kind, move and (term, at == first, move)

    def click(reader, named, pace):
        term, is_first, move = named
        is_known = reader.page.evaluate(MAKE_MOVE, [term, is_first])
        print(f"   {'known' if is_known else 'needs a hand'}: {block.name}, {term}")
        if not is_known:
            make_move(reader, move, pace)

    monkeypatch.setattr(guide_steps, "moves_in", name_moves)
    monkeypatch.setattr(guide_steps, "make_move", click)
    REPLAYS.clear()
    play_steps(engine_reader, guide, block, None)
