"""The etcd lab."""

from typing import Any

from labs.engine.definition import Arg, Scenario
from labs.engine.figures import Control, Figure, Number, Option
from labs.engine.settings import Setting, Shared
from labs.real.actions import action
from labs.real.console import Console
from labs.real.definition import RealLab, Twin
from labs.real.journal import nodes
from labs.real.systems.etcd import commands, system, wire
from labs.real.systems.etcd.challenges import CHALLENGES
from labs.real.systems.etcd.etcdctl import Etcdctl
from labs.real.systems.etcd.scripts import SCRIPTS

NOTES: dict[str, dict[str, Any]] = {
    "became_leader": {"text": "{node} became the leader of term {term}", "mark": "new leader"},
    "started_election": {"text": "{node} started an election for term {term}"},
    "started_pre_vote": {"text": "{node} is asking for pre-votes, and stays in term {term}"},
    "stepped_down": {"text": "{node} stepped down, because it did not hear from a quorum"},
    "deposed": {"text": "{node} saw term {term} and stepped down", "mark": "deposed"},
    "transferring": {"text": "{node} was asked to hand its leadership to {to}"},
    "written": {"text": "{node} acknowledged a write of {key}, at revision {revision}"},
    "write_timed_out": {"text": "{node} could not commit a write of {key}"},
    "deleted": {"text": "{node} acknowledged a deletion of {key}, at revision {revision}"},
    "delete_timed_out": {"text": "{node} could not commit a deletion of {key}"},
    "read": {"text": "{node} answered a read of {key} at revision {revision}"},
    "read_timed_out": {"text": "{node} did not answer a read of {key}"},
    "stale_read": {
        "text": "{node} answered a read of {key} at revision {revision}, but the latest is {latest}"
    },
    "lease_granted": {"text": "Lease {lease} was granted with a TTL of {ttl} s"},
    "lock_renewed": {"quiet": True},
    "lease_expired": {
        "text": "Lease {lease} expired after {age} s, and its TTL was {ttl} s",
        "mark": "lease expired",
    },
}


def scenario(name: str, title: str, why: str, **parameters: Any) -> Scenario:
    return Scenario(name=name, title=title, why=why, seed=0, parameters=parameters)


SCENARIOS = (
    scenario("free", "A healthy cluster", "Nothing happens until you act."),
    scenario("stale-read", "A stale read", "The leader is cut off, and is asked for an old value."),
    scenario(
        "minority-write",
        "A write that never commits",
        "The leader is cut off and receives a write. All reads are linearizable.",
    ),
    scenario("election", "An election", "The leader is killed, and later rejoins as a follower."),
    scenario("quorum", "A lease without a quorum", "Two members are killed while a lease runs."),
    scenario(
        "pre-vote",
        "A follower returns",
        "A follower is cut off and comes back, first without pre-vote and then with it.",
        pre_vote=False,
    ),
)

PRE_VOTE = Setting(
    "pre_vote",
    "Pre-vote",
    True,
    help="A member raises its term only if it could win an election.",
    live=Shared("pre_vote", "setting"),
)
SET_PRE_VOTE = action(
    "pre_vote",
    "Set pre-vote",
    system.Etcd.set_pre_vote,
    "All members were restarted with pre-vote {setting}",
    args=(
        Arg(name="setting", type="choice", label="Pre-vote", choices=("on", "off"), default="on"),
    ),
    help="Restart all members with another value of --pre-vote.",
)
TAKE_LOCK = action(
    "take_lock",
    "Take a lock",
    system.Etcd.hold_lock,
    "A service on the leader's machine asked for a lock",
    help="A service on the leader's machine takes a lock, and renews its lease until it is killed.",
)

LEADERS = Number(
    name="leaders", label="Leaders", source="picture", of="leaders", least=1, most=1, trend=False
)
TERM = Number(
    name="term", label="Highest term", source="field", of="term", combine="max", trend=False
)
BEHIND = Number(name="behind", label="Members behind", source="picture", of="behind", trend=False)
UNRENEWED = Number(name="unrenewed", label="Since renewal", unit="s", trend=False)
HEAL = Option(label="Heal the network", action="heal")


def buttons(*options: Option) -> Control:
    return Control(name="faults", kind="buttons", label="", options=options)


def figure(*examples: str, third: Number = BEHIND, **fields: Any) -> Figure:
    return Figure(
        picture="etcd",
        alt="Three etcd members with their roles, terms and keys, and the messages between them.",
        scenario="free",
        numbers=(LEADERS, TERM, third),
        show={"examples": [f"etcdctl {one}" for one in examples]},
        **fields,
    )


FIGURES = (
    figure(
        *("put price 20", "put price 25", "get price", "get price --consistency=s"),
        name="stale-read",
        title="A leader in the minority",
        task="Cut off the leader, write through another member, and ask the old leader.",
        controls=(
            buttons(
                Option(label="Cut off the leader", action="partition", args={"nodes": ["leader"]}),
                HEAL,
            ),
        ),
    ),
    figure(
        *("lease timetolive 1", "put price 20"),
        third=UNRENEWED,
        name="quorum",
        title="Quorum and leases",
        task="Take a lock, and kill two members. When does the lock disappear?",
        controls=(
            buttons(
                Option(label="Kill the leader", action="crash", args={"node": "leader"}),
                Option(label="Take a lock", action="take_lock"),
                Option(label="Restart all", action="restart_all"),
            ),
        ),
    ),
    figure(
        "put price 20",
        name="pre-vote",
        title="Pre-vote",
        task="Cut off a follower, watch its term, and then heal the network.",
        parameters={"pre_vote": False},
        controls=(
            buttons(
                Option(
                    label="Cut off a follower", action="partition", args={"nodes": ["follower"]}
                ),
                HEAL,
            ),
            PRE_VOTE.control(restarts=False, start=False),
        ),
    ),
)

LAB = RealLab(
    slug="etcd",
    title="Real etcd",
    summary="Three real etcd servers. Kill them, cut their links, and see what clients can read.",
    lessons=("8.5",),
    programs=(system.ETCD,),
    system=system.Etcd,
    setup=lambda parameters: nodes(dict.fromkeys(system.MEMBERS, system.FIRST_STATE)),
    settings=(PRE_VOTE,),
    actions=(SET_PRE_VOTE, TAKE_LOCK),
    consoles=(
        Console(
            name="etcdctl",
            shell=Etcdctl,
            examples=("help", "etcdctl endpoint status -w table --cluster"),
            completions=commands.list_completions(),
        ),
    ),
    selectors={"leader": system.leaders, "follower": system.followers, "isolated": system.isolated},
    messages={
        kind: {"text": "term {term}, {detail}", "routine": "Heartbeat" in kind.__name__}
        for kind in wire.MESSAGES.values()
    },
    notes=NOTES,
    rows={"keys": list[system.ShownKey]},
    history="kv",
    scenarios=SCENARIOS,
    scripts=SCRIPTS,
    challenges=CHALLENGES,
    figures=FIGURES,
    demonstrations={"stale-read": "stale-read", "quorum": "quorum", "pre-vote": "pre-vote"},
    twins=(
        Twin(lab="raft", figure="timer-race", scenario="election"),
        Twin(lab="raft", figure="election", scenario="election"),
        Twin(lab="raft", figure="faulty-link", scenario="pre-vote"),
        Twin(lab="raft", figure="pre-vote", scenario="pre-vote"),
        Twin(lab="raft", figure="islands", scenario="minority-write"),
        Twin(lab="raft", figure="partition", scenario="minority-write"),
    ),
)
