"""A lab whose nodes cannot be drawn as it says is refused when it is defined."""

import dataclasses
import re
from pathlib import Path

import pytest

from labs.catalog import find
from labs.engine.errors import DefinitionError
from labs.engine.topology import SHAPES, TONES

pytestmark = pytest.mark.quick

STATIC = Path(__file__).parents[2] / "static"
ROLES = find("raft").topology["roles"]
LEADER = {"tone": "leader", "shape": "hexagon", "word": "leader"}


def drawn(**changed):
    return dataclasses.replace(find("raft"), topology={**find("raft").topology, **changed})


def leader(**changed):
    look = {name: value for name, value in {**LEADER, **changed}.items() if value is not None}
    return {"roles": {**ROLES, "leader": look}}


@pytest.mark.parametrize(
    ("changed", "words"),
    [
        (leader(shape=None), "The role 'leader' has no shape; expected one of circle, hexagon,"),
        (leader(shape="star"), "The role 'leader' has the shape 'star'; expected one of circle,"),
        (leader(tone="red"), "The role 'leader' has the tone 'red'; expected one of leader,"),
        (leader(tone=["leader"]), "The role 'leader' has the tone ['leader']; expected one of"),
        (leader(word=None), "The role 'leader' has no word; expected what it is called"),
        (leader(color="red"), "The role 'leader' has the key 'color'; expected tone, shape, word"),
        ({"roles": {**ROLES, "leader": "hexagon"}}, "The role 'leader' is 'hexagon'; expected {'t"),
        ({"roles": ["leader"]}, "topology['roles'] is ['leader']; expected {'leader': {'tone'"),
        (leader(load={"waits": 3}), "The load of the role 'leader' has the key 'waits'; expected"),
        ({"rolls": {}}, "topology has the key 'rolls'; expected role, badge, client, roles"),
        ({"columns": [["boss"]]}, "topology['columns'] has the role 'boss'; expected one of lead"),
        ({"columns": [["leader"], ["leader"]]}, "['columns'] has the role 'leader'; expected one"),
        (
            {"map": {"eu": "mars"}},
            "topology['map'] has 'eu' in 'mars'; expected one of dallas, ",
        ),
        ({"map": {"eu": "london"}}, "topology has a map; expected 'columns' and 'dropped' too"),
        (
            {"map": "london"},
            "topology['map'] is 'london'; expected {'a zone or role'",
        ),
        ({"badge": 7}, "topology['badge'] is 7; expected a text"),
        ({"role": "rank"}, "topology['role'] is 'rank'; expected a field of snapshot(): role, ter"),
        ({"role": "term"}, "snapshot() says the term 0; expected one of topology['roles']: leader"),
        ({"roles": {"leader": LEADER}}, "snapshot() says the role 'follower'; expected one of"),
    ],
)
def test_a_wrong_topology_is_refused_with_what_would_be_right(changed, words):
    with pytest.raises(DefinitionError, match=re.escape(words)) as refused:
        drawn(**changed)
    assert str(refused.value).startswith("The lab raft cannot be drawn. ")


def test_nodes_may_all_look_the_same():
    assert dataclasses.replace(find("raft"), topology={}).topology == {}
    with pytest.raises(DefinitionError, match="topology is None; expected a dict"):
        dataclasses.replace(find("raft"), topology=None)


def test_the_player_knows_these_shapes_and_tones():
    nodes = (STATIC / "player/graphics/shapes.js").read_text().partition("const NODES = {")[2]
    assert tuple(re.findall(r"^  (\w+): ", nodes.partition("};")[0], re.M)) == SHAPES
    tokens = (STATIC / "css" / "tokens.css").read_text()
    assert set(re.findall(r"--role-(\w+):", tokens)) == set(TONES)
