"""An explanation blames the step that did the harm, as the replay's own record shows it."""

import re
from functools import cache

import pytest

from labs import catalog
from labs.engine.puzzles import Impossible, search
from labs.engine.rng import Rng

FAMILIES = {
    family.name: (lab, family)
    for lab in map(catalog.find, catalog.slugs())
    for family in lab.puzzles
}


def list_states(replay, lane):
    """Before the first step, and after each."""
    at = replay["lanes"].index(lane)
    return [replay["start"][at], *(step["states"][at] for step in replay["steps"])]


def find_last_change(states):
    return max((n for n in range(1, len(states)) if states[n] != states[n - 1]), default=0)


def check_lost_updates(puzzle, replay, step):
    if not step:
        return "must still write" in replay["verdict"]
    who, photo = re.match(r"(\w+)'s like of the (\w+)", replay["verdict"]).groups()
    has_like, writes = [False], []
    for number, made in enumerate(replay["steps"], 1):
        row = re.search(rf"store now has .*{photo} \((.*?)\)", made["result"])
        has_like.append(who in row[1] if row else has_like[-1])
        writes += [number] * bool(row)
    was_erased = any(has_like[n - 1] > has_like[n] for n in writes)
    return step == (find_last_change(has_like) if was_erased else writes[-1])


@cache
def list_hopeful_states(case):
    """Explores the real nodes, and returns the states from which some moves reach the goal."""
    answers, edges, hopeful = [()], [], set()
    known = {replay_charges(case, ())[0]}
    for answer in answers:
        state, puzzle = replay_charges(case, answer)
        hopeful |= {state} if puzzle.judge().is_solved else set()
        for move in puzzle.moves:
            try:
                after, _ = replay_charges(case, (*answer, move))
            except Impossible:
                continue
            edges.append((state, after))
            if after not in known and after[0] == case[2][: len(after[0])]:
                known.add(after)
                answers.append((*answer, move))
    while more := {state for state, after in edges if after in hopeful} - hopeful:
        hopeful |= more
    return hopeful


def replay_charges(case, answer):
    lab, family = FAMILIES["double-charge"]
    puzzle = family(lab, {"bank": case[0], "customers": list(case[1]), "statement": list(case[2])})
    for move in answer:
        puzzle.moves[move].make()
    queued = tuple(event.id for event in puzzle.stage["broker"].backlog("payment"))
    working = tuple(sorted(puzzle.working.items()))
    return (tuple(puzzle.statement), queued, working, puzzle.expired), puzzle


def check_double_charge(puzzle, replay, step):
    case = (puzzle.case["bank"], tuple(puzzle.case["customers"]), tuple(puzzle.case["statement"]))
    answer, hopeful = [made["text"] for made in replay["steps"]], list_hopeful_states(case)
    lost = (n for n in range(len(answer) + 1) if replay_charges(case, answer[:n])[0] not in hopeful)
    return step == next(lost, 0)


def check_stale_cache(puzzle, replay, step):
    if not step:
        return "has not finished" in replay["verdict"]
    [lane] = replay["missed"]["boxes"]
    changed = find_last_change(list_states(replay, lane))
    return step == changed or (step > changed and "rejects" in replay["steps"][step - 1]["result"])


def check_stale_read(puzzle, replay, step):
    if not step:
        return list_states(replay, replay["missed"]["boxes"][0])[-1] != "done"
    made = replay["steps"][step - 1]
    is_first = all(other["actor"] != made["actor"] for other in replay["steps"][: step - 1])
    is_decisive = re.search("makes a quorum|has the new value", made["result"])
    return made["actor"] == replay["missed"]["boxes"][0] and (is_first or is_decisive)


def check_linearize(puzzle, replay, step):
    late, wrong = [], []
    for number, made in enumerate(replay["steps"], 1):
        late += [number] * ("returned before" in made["result"])
        wrong += [number] * (f"holds {made['text'][-1]}" not in made["result"])
    return step == (late or wrong or [0])[0]


def check_even_ring(puzzle, replay, step):
    counts = zip(list_states(replay, "s1"), list_states(replay, "s2"), strict=True)
    short = [n for n, owns in enumerate(counts) if min(int(one[5:]) for one in owns) < 4]
    return step == (short or [0])[0]


def check_write_skew(puzzle, replay, step):
    results = enumerate((made["result"] for made in replay["steps"]), 1)
    return step == next((n for n, text in results if re.search("gives up|aborts", text)), 0)


def check_atomic_commit(puzzle, replay, step):
    split = [lane for lane in replay["lanes"] if list_states(replay, lane)[-1] == "only one books"]
    return not step and replay["missed"]["boxes"] == split


def check_electable(puzzle, replay, step):
    if not step:
        return "another server" in replay["verdict"]
    id = replay["steps"][step - 1]["actor"]
    votes = {made["text"] for made in replay["steps"] if made["actor"] == id}
    return votes != {text for text in next(puzzle.propose()) if text.startswith(id)}


def check_election(puzzle, replay, step):
    """Blames a server's last campaign: its refusal if it lost, or its start if it won in vain."""
    if not step:
        return True
    made, later = replay["steps"][step - 1], replay["steps"][step:]
    is_last = all(other["text"] != f"{made['actor']} times out" for other in later)
    leads = list_states(replay, made["actor"])[-1].startswith("leader")
    return is_last and ("times out" in made["text"] if leads else "refuses" in made["result"])


def check_lost_payment(puzzle, replay, step):
    if not step:
        return re.search("not finished|not made", replay["verdict"])
    payer, runbook = replay["steps"][step - 1]["actor"], puzzle.case["runbook"]

    def count_steps_before(answer):
        return sum(text in runbook for text in answer[: answer.index(f"{payer} pays")])

    answer = [made["text"] for made in replay["steps"]]
    return count_steps_before(answer) != count_steps_before(next(puzzle.propose()))


CHECKS = {
    "lost-updates": check_lost_updates,
    "double-charge": check_double_charge,
    "stale-cache": check_stale_cache,
    "stale-read": check_stale_read,
    "linearize": check_linearize,
    "even-ring": check_even_ring,
    "write-skew": check_write_skew,
    "atomic-commit": check_atomic_commit,
    "electable": check_electable,
    "two-leaders": check_election,
    "lost-entry": check_election,
    "lost-payment": check_lost_payment,
}


@pytest.mark.parametrize("name", FAMILIES)
def test_the_blamed_step_caused_the_harm(name):
    (lab, family), rng, checked = FAMILIES[name], Rng(1), 0
    problem = search.deal(lab, family, 1)
    for _ in range(40):
        puzzle = family(lab, problem.case)
        answer = [search.make_random_move(puzzle, rng) for _ in range(len(problem.solution))]
        answer = list(filter(None, answer if family.is_ordered else dict.fromkeys(answer)))
        replay = search.play(family(lab, problem.case), answer)
        if not replay["is_solved"]:
            is_right = CHECKS[name](family(lab, problem.case), replay, replay["missed"]["step"])
            assert is_right, (answer, replay["explanation"])
            checked += 1
    assert checked >= 20


def test_a_delete_that_found_nothing_is_not_blamed():
    lab, family = FAMILIES["stale-cache"]
    case = {"deletes_first": [False] * 2, "leases": False, "is_warm": True}
    puzzle = family(lab, case | {"cached": 80, "seen": [80, 80]})
    writes = [f"{who} {verb}" for who in ("Eva", "Tom") for verb in ("writes", "deletes")]
    assert search.play(puzzle, ["Ana asks the cache", "Ben reads", *writes])["missed"]["step"] == 4
