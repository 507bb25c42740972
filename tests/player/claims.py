"""Compares what a step's result claims with the state of the run, without asking the guide.

Every result claims that the step's set-up and its last comparisons are true. `CLAIMS` adds what
the words of some results say about a particular server, which their terms cannot show.
"""

from lessons.content import guides
from tests.lab_page import player

READ_FACTS = """[
  p.playback.state.nodes,
  p.playback.state.links.filter(({ how }) => how.cut).map(({ src, dst }) => [src, dst]),
]"""


def list_false_claims(reader, figure, step, number):
    terms = player(reader.page, "p.viewer.awaited") if step.other_ways else guides.terms(step.see)
    is_usual_way = terms == guides.terms(step.see)
    conditions = list_conditions(step, figure) if is_usual_way else []
    untrue = reader.read(conditions)["untrue"]
    claim = CLAIMS.get((figure["name"], number))
    if claim and not claim(Facts(reader)):
        untrue.append(claim.__name__)
    return untrue


def list_conditions(step, figure):
    """The last comparison of each control. For a goal, also those of the numbers that stand beside
    a control or at the end.
    """
    controls = {control["name"] for control in figure["controls"]}
    groups = [part.split(" & ") for part in step.see.split(" then ")]
    groups = [group for group in groups if not guides.SECONDS.fullmatch(group[0])]
    latest = {}
    for group in groups:
        compared = {one["name"]: one[0] for one in map(guides.COMPARISON.fullmatch, group) if one}
        lasts = step.is_goal and (group is groups[-1] or controls & compared.keys())
        latest |= {name: (lasts or name in controls) and term for name, term in compared.items()}
    return [term for term in latest.values() if term]


class Facts:
    def __init__(self, reader):
        self.nodes, self.cuts = player(reader.page, READ_FACTS)

    @property
    def deaf(self):
        return {dst for _, dst in self.cuts} - {src for src, _ in self.cuts}

    @property
    def leaders(self):
        return {id for id, node in self.nodes.items() if node["state"].get("role") == "leader"}


def every_link_works(facts):
    return not facts.cuts


def the_leader_is_deaf(facts):
    return bool(facts.deaf & facts.leaders)


def a_follower_is_deaf(facts):
    return bool(facts.deaf - facts.leaders)


def n5_leads(facts):
    return "n5" in facts.leaders


CLAIMS = {
    ("faulty-link", 1): every_link_works,
    ("faulty-link", 2): the_leader_is_deaf,
    ("faulty-link", 3): a_follower_is_deaf,
    ("stale-log", 4): n5_leads,
}
