"""A committed entry is overwritten, because some voters lack the election restriction (§5.4.1)."""

from collections.abc import Iterator
from functools import partial
from itertools import combinations

from labs.catalog.raft.messages import AppendEntries, AppendEntriesReply
from labs.catalog.raft.puzzles.elections import CANDIDATES, START, TERMS, ElectionPuzzle, Server
from labs.engine.definition import Lab
from labs.engine.measures import listed
from labs.engine.puzzles import Brief, Case, Explanation, Impossible, Move, Verdict, pick, shuffle
from labs.engine.rng import Rng

INDEX, TERM, COMMITTED_LOG = 3, 3, "113"
STALE_TERMS = (4, 4, 4, 5)  # so that one timeout is often not enough
STALE_LOGS = ("11", "1111", "112", "1122")


class LostEntry(ElectionPuzzle):
    """The first server of a case is the one that must lose the entry."""

    name = "lost-entry"
    title = "Overwrite a committed entry"
    missing_rule = "log_check"
    fault = "ignores logs"
    overwrite = ""  # how the entry was lost

    @classmethod
    def draw(cls, lab: Lab, rng: Rng) -> Case:
        logs = shuffle(rng, STALE_LOGS)[:2] + [COMMITTED_LOG] * 3
        faulty = shuffle(rng, range(len(logs)))[: rng.between(1, 2)]
        *others, victim = (
            Server(
                log,
                pick(rng, TERMS if log == COMMITTED_LOG else STALE_TERMS),
                n in faulty,
                n < CANDIDATES,
            )
            for n, log in enumerate(logs)
        )
        return {"servers": [victim, *sorted(others)]}

    @property
    def victim(self) -> str:
        return self.ids[0]

    def pose(self) -> Brief:
        faulty = listed([id for id, server in self.servers.items() if server.is_faulty])
        return Brief(
            f"The entry of term {TERM} at index {INDEX} is committed. Make {self.victim} lose it.",
            (
                f"A bug makes {faulty} vote without comparing logs. All other rules hold.",
                "A new leader at once appends an entry of its own term to its log.",
                *START,
            ),
            [self.tabulate_logs()],
        )

    def list_moves(self) -> Iterator[Move]:
        for id in self.candidates:
            yield from self.list_campaign_moves(id)
            yield Move(id, f"replicates to {self.victim}", partial(self.replicate, id), self.victim)

    def replicate(self, id: str) -> str:
        stage, victim = self.stage, self.victim
        if not stage.expire(id, "heartbeat"):
            raise Impossible(f"{id} is a {stage[id].memory.role}, and only a leader replicates.")
        while stage.relay(id, victim, AppendEntries):
            stage.relay(victim, id, AppendEntriesReply)
        if id not in self.list_leaders():
            refusal = f"{victim} is in term {self.get_term(victim)}, so it refuses"
            return self.note_setback(victim, f"{refusal} and {id} steps down.")
        if self.judge().is_solved and not self.overwrite:
            careless = [one for one in self.voters[id] if self.servers[one].log == COMMITTED_LOG]
            self.overwrite = (
                f"{self.describe_election(id)} {listed(careless)} had the entry, and would have "
                "refused after comparing logs."
            )
        terms = ", ".join(str(entry.term) for entry in stage[victim].disk.log)
        return f"{victim} takes the leader's log, whose entries have the terms {terms}."

    def judge(self) -> Verdict:
        term = self.stage[self.victim].term_at(INDEX)
        if term == TERM:
            return Verdict(False, f"{self.victim} still has the committed entry.")
        return Verdict(True, f"An entry of term {term} has replaced the committed one.")

    def explain_answer(self) -> Explanation:
        if self.overwrite:
            return Explanation(self.overwrite)
        for id in self.list_leaders():
            story = self.describe_election(id)
            if self.stage[id].term_at(INDEX) == TERM:
                text = f"{story} But it has the committed entry itself, so it never replaces it."
                return Explanation(text, self.find_step(f"{id} times out"), [id])
            return Explanation(f"{story} Its log never reached {self.victim}.", 0, [self.victim])
        miss = self.explain_setback()
        return miss._replace(text=f"{miss.text} Nobody leads in the end.".strip())

    def propose(self) -> list[list[str]]:
        plans = []
        for id in (id for id in self.candidates if self.servers[id].log != COMMITTED_LOG):
            for voters in combinations(self.list_others(id), 2):
                term = max(self.get_term(self.victim), 1 + max(map(self.get_term, (id, *voters))))
                plan = self.plan_campaign(id, term, voters)
                plans.append([*plan, f"{id} replicates to {self.victim}"])
        return sorted(plans, key=len)
