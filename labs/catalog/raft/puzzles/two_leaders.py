"""Two leaders in one term, because some servers do not save their votes (figure 2, §5.2)."""

from collections.abc import Iterator
from functools import partial
from itertools import combinations, product

from labs.catalog.raft.puzzles import elections
from labs.catalog.raft.puzzles.elections import CANDIDATES, START, TERMS, ElectionPuzzle, Server
from labs.engine.definition import Lab
from labs.engine.measures import listed
from labs.engine.puzzles import Brief, Case, Explanation, Move, Verdict, pick, shuffle
from labs.engine.rng import Rng


class TwoLeaders(ElectionPuzzle):
    name = "two-leaders"
    title = "Elect two leaders in one term"
    missing_rule = "sync_before_vote"
    fault = "does not save"

    @classmethod
    def draw(cls, lab: Lab, rng: Rng) -> Case:
        count = pick(rng, (3, 4, 4, 4, 5, 5))
        faulty = shuffle(rng, range(count))[:2]
        servers = (
            Server(log, pick(rng, TERMS[:2]), number in faulty, number < CANDIDATES)
            for number, log in enumerate(elections.draw_logs(rng, count))
        )
        return {"servers": sorted(servers)}

    def pose(self) -> Brief:
        faulty = listed([id for id, server in self.servers.items() if server.is_faulty])
        fault = f"{faulty} keep any new term or vote only in memory. The others save them."
        goal = "End with two servers that both lead the same term."
        return Brief(goal, (fault, *START), [self.tabulate_logs()])

    def list_moves(self) -> Iterator[Move]:
        for id in self.servers:
            yield from self.list_campaign_moves(id)
            yield Move(id, "restarts", partial(self.restart, id))

    def restart(self, id: str) -> str:
        term = self.get_term(id)
        self.stage.reboot(id)
        if self.get_term(id) < term:
            return f"{id} comes back in term {self.get_term(id)}, and knows nothing of term {term}."
        return f"{id} comes back as a follower, with the same term and vote as before."

    def judge(self) -> Verdict:
        leaders = self.list_leaders()
        for first, second in combinations(leaders, 2):
            if (term := self.get_term(first)) == self.get_term(second):
                return Verdict(True, f"{first} and {second} both lead term {term}.")
        if len(leaders) > 1:
            return Verdict(False, f"{listed(leaders)} lead different terms, which Raft allows.")
        return Verdict(False, f"Only {leaders[0]} leads." if leaders else "Nobody leads.")

    def explain_answer(self) -> Explanation:
        leaders = self.list_leaders()
        story = " ".join(map(self.describe_election, leaders))
        if self.judge().is_solved:
            first, second = ({id, *self.voters[id]} for id in leaders[:2])
            shared = listed(sorted(first & second))
            return Explanation(f"{story} A restart let {shared} forget one vote and cast another.")
        if len(leaders) > 1:
            step = max(self.find_step(f"{id} times out") for id in leaders)
            return Explanation(story, step, leaders)
        miss = self.explain_setback()
        return miss._replace(text=f"{story} {miss.text or 'No election is under way.'}".strip())

    def propose(self) -> list[list[str]]:
        plans = []
        for first, second in combinations(self.candidates, 2):
            groups = combinations(self.list_others(first, second), len(self.servers) // 2)
            for early, late in product(groups, repeat=2):
                shared = [id for id in early if id in late]
                if all(self.servers[id].is_faulty for id in shared):
                    term = 1 + max(map(self.get_term, (first, second, *early, *late)))
                    plan = self.plan_campaign(first, term, early)
                    plan += [f"{id} restarts" for id in shared]
                    plans.append(plan + self.plan_campaign(second, term, late))
        return sorted(plans, key=len)
