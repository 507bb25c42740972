"""Who can win the next election, and with whose votes (§5.4.1)."""

from collections.abc import Iterator
from functools import partial
from itertools import combinations

from labs.catalog.raft.puzzles.elections import ElectionPuzzle, Server, draw_logs
from labs.engine.definition import Lab
from labs.engine.measures import listed
from labs.engine.puzzles import Brief, Case, Explanation, Impossible, Move, Verdict, shuffle
from labs.engine.puzzles.scene import Rect, Scene
from labs.engine.rng import Rng

CORNERS = ((126, 0), (252, 96), (216, 220), (36, 220), (0, 96))  # of the servers' boxes


class Electable(ElectionPuzzle):
    name = "electable"
    title = "Show who can be elected"
    is_ordered = False
    is_limited = False  # a limit would tell how many can win

    @classmethod
    def draw(cls, lab: Lab, rng: Rng) -> Case:
        """All logs differ, and in every case a longer log is behind a shorter one."""
        count = len(cls.names)
        while True:
            logs = sorted(draw_logs(rng, count))
            if len(set(logs)) == count and logs != sorted(logs, key=len):
                cuts = shuffle(rng, combinations(range(count), 2))[: rng.between(2, 3)]
                return {"servers": [Server(log) for log in logs], "cuts": sorted(cuts)}

    def set_up(self) -> None:
        super().set_up()
        self.cuts = sorted(sorted(self.ids[end] for end in cut) for cut in self.case["cuts"])
        self.votes = {id: [id] for id in self.servers}

    def pose(self) -> Brief:
        return Brief(
            "For every server that could win the next election, choose all the votes it could get.",
            (
                f"These links are cut: {listed(['–'.join(cut) for cut in self.cuts])}.",
                "Consider each server separately, as if it were the only one to time out.",
                "Its own vote is already counted. Choose no votes for a server that cannot win.",
            ),
            [self.tabulate_logs()],
        )

    def list_moves(self) -> Iterator[Move]:
        for id in self.servers:
            for voter in self.list_others(id):
                yield Move(id, f"gets {voter}'s vote", partial(self.count_vote, id, voter), voter)

    def find_obstacle(self, id: str, voter: str) -> str:
        if sorted((id, voter)) in self.cuts:
            return f"The link between {id} and {voter} is cut."
        node = self.stage[id]
        if self.stage[voter].log_is_up_to_date(node.last_index, node.term_at(node.last_index)):
            return ""
        return self.explain_refusal(id, voter)

    def count_vote(self, id: str, voter: str) -> str:
        if obstacle := self.find_obstacle(id, voter):
            raise Impossible(obstacle)
        self.votes[id].append(voter)
        return f"{voter} agrees, because the log of {id} is more up to date than its own."

    def find_winners(self) -> dict[str, list[str]]:
        voters = {
            id: [voter for voter in self.list_others(id) if not self.find_obstacle(id, voter)]
            for id in self.servers
        }
        return {id: ids for id, ids in voters.items() if self.stage[id].is_majority([id, *ids])}

    def judge(self) -> Verdict:
        winners = self.find_winners()
        backed = [id for id, votes in self.votes.items() if len(votes) > 1]
        for id in backed:
            if not self.stage[id].is_majority(self.votes[id]):
                return Verdict(False, f"The votes that you chose for {id} are not a majority.")
            if len(self.votes[id]) <= len(winners[id]):
                return Verdict(False, f"{id} could win, but it could get another vote too.")
        if backed != list(winners):
            return Verdict(False, "These votes are possible, but another server could also win.")
        return Verdict(True, f"{listed(backed)} could win, and no other server could.")

    def explain_answer(self) -> Explanation:
        winners, majority = self.find_winners(), len(self.servers) // 2 + 1
        backed = {id: votes[1:] for id, votes in self.votes.items() if len(votes) > 1}
        for id, voters in backed.items():
            if sorted(voters) != winners.get(id):
                rest = listed(self.list_others(id, *voters))
                text = (
                    f"With {listed(voters)}, {id} has {len(voters) + 1} votes, and a majority is "
                    f"{majority}. Check the logs and links of {rest}."
                )
                return Explanation(text, self.find_step(f"{id} gets {voters[-1]}'s vote"), [id])
        others = self.list_others(*backed)
        if backed.keys() != winners.keys():
            text = f"You backed none of the marked servers, {listed(others)}. Which could win?"
            return Explanation(text, 0, others)
        reach = (
            f"{id} reaches {listed(ids)}, whose logs are behind its own."
            for id, ids in winners.items()
        )
        return Explanation(f"{' '.join(reach)} No other server reaches {majority - 1} such voters.")

    def draw_scene(self) -> Scene:
        scene = Scene(304, "Tap a candidate, and then Vote on each server that would vote for it.")
        for id, corner in zip(self.servers, CORNERS, strict=True):
            card, votes = Rect(*corner, 108, 84), self.votes[id]
            tone = "leader" if self.stage[id].is_majority(votes) else "follower"
            title = f"{id}: {len(votes)} votes" if len(votes) > 1 else id
            scene.add_box(card, title, name=id, tone=tone, align="top")
            self.draw_log(scene, id, Rect(card.x + 5, card.y + 24, 98, 20))
        for one, other in combinations(self.servers, 2):
            if [one, other] in self.cuts:
                scene.connect(one, other, "cut", alt=f"The link {one}–{other} is cut")
            else:
                scene.connect(one, other, "line", tone="idle")
        for move in self.moves_made:
            scene.connect(move.target, move.actor, alt=move.text)
        for move in self.moves.values():
            at = scene.places[move.target].take_footer(32)
            scene.add_button(at, f"Vote for {move.actor}", move=move.text, owner=move.actor)
        return scene

    def show(self) -> dict[str, str]:
        return {id: f"{len(votes)} of {len(self.votes)}" for id, votes in self.votes.items()}

    def propose(self) -> Iterator[list[str]]:
        winners = self.find_winners()
        if len(winners) > 1:  # or it would be enough to find the best log
            yield [f"{id} gets {voter}'s vote" for id in winners for voter in winners[id]]
