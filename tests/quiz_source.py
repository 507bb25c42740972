"""A small quiz for tests that need one: a question of each static type, a challenge, and quizzes of
some of them.
"""

VOTES = """\
:::{question} q-votes
:type: single
:points: 1
:concepts: majority
:why: Three of five is the least that two candidates cannot both have.
How many votes make a leader of five?

- [ ] {a} Two | Two candidates could both have two.
- [x] {b} Three | Two majorities share a server.
- [ ] {c} Four | More than needed.
:::
"""
WHICH = """\
:::{question} q-which
:type: multiple
:points: 2
:concepts: majority
Which hold in Raft?

- [x] {a} One vote a term | Kept on disk.
- [x] {b} Majorities overlap | By counting.
- [ ] {c} Clocks agree | They do not.
- [ ] {d} Networks are fast | Not always.
:::
"""
LONG = """\
:::{question} q-long
:type: numeric
:points: 1
:concepts: majority
:unit: ms
How long do two round trips of 75 ms take?

- [x] 150 | Twice 75.
- [ ] 75 | One of them only.
:::
"""
TRIPS = """\
:::{question} q-trips
:type: numeric
:points: 1
:concepts: majority
:let-calls: 2..9
:let-delay: 11..99
:why: Each call takes {{ 2 * delay }} ms.
How long do {{ calls }} calls take if one way takes {{ delay }} ms?

- [x] {{ 2 * calls * delay }}
- [ ] {{ calls * delay }} | You forgot the return trip.
:::
"""
HINTED = TRIPS.replace(":why:", ":hint-text: Count {{ 2 * calls }} legs.\n:why:")
WORD = """\
:::{question} q-word
:type: short
:points: 1
:concepts: majority
What is more than half called?

- [x] majority
:::
"""
PAIRS = """\
:::{question} q-pairs
:type: matching
:points: 2
:concepts: majority
:why: Each has its own place.
What belongs to what?

- {raft} Raft => {log} A log
- {ring} Hashing => {keys} Keys
- => {none} A clock
:::
"""
ORDER = """\
:::{question} q-order
:type: ordering
:points: 2
:concepts: majority
:why: An entry is stored before it counts.
In which order?

1. {append} The leader appends.
2. {store} A follower stores.
3. {commit} The leader commits.
:::
"""
CAUSE = """\
:::{question} q-cause
:type: causal
:points: 2
:concepts: majority
:why: A reply comes after what it replies to.
:before: send < receive, send < wait
What happened before what?

- {send} A sends.
- {receive} B receives.
- {wait} A waits.
:::
"""
ELECT = """\
:::{question} q-elect
:type: challenge
:points: 2
:concepts: majority
:lab: raft
:challenge: elect-after-crash
Make them elect another leader.
:::
"""
PREDICT = """\
:::{question} q-predict
:type: predict
:points: 2
:concepts: majority
:why: Who waits least asks first.
:lab: raft
:scenario: steady
:jitter_ms: 0
:clients: 0
:script: 2s crash(node=leader)
:show: patience at 2.05s
:measure: leader at 4s
Who leads after the crash?
:::
"""
RING = """:::{question} q-ring
:type: predict
:points: 1
:concepts: majority
:lab: sharding
:scenario: steady
:virtual_nodes: 2
:spares: 1
:rate_per_s: 1
:keys_per_s: 5000
:script: 2s add-shard
:show: keys_on_ring
:measure: which_move at 5s
:why: The new shard takes the keys before its points.
The spare joins the ring.
:::
"""
TRUTH = """\
:::{question} q-truth
:type: truefalse
:points: 1
:answer: false
:if-true: Clocks drift.
The clocks of two servers always agree.
:::
"""
ESSAY = """\
:::{question} q-essay
:type: essay
:points: 4
:words: 200
Why can an election fail?

- [3] {cause} Names the cause | Two candidates split the vote.
- [1] {fix} Gives a remedy
:::
"""
UPLOAD = """\
:::{question} q-upload
:type: fileupload
:points: 3
:accept: pdf
Draw an election.
:::
"""


def quiz_of(*questions, pick=0):
    """A quiz block; with `pick`, so many are drawn of those that are `pooled`."""
    drawn = f":pick: drawn={pick}\n" if pick else ""
    return (
        f"\n::::{{quiz}} check-9-1\n:title: Check *yourself*\n{drawn}\n{''.join(questions)}::::\n"
    )


def write_inline(*lines, name="here"):
    """A block that is answered in the page, with these options and questions."""
    return "\n".join([f"\n::::{{quiz}} {name}", ":display: inline", *lines, "::::\n"])


def pooled(question):
    return question.replace(":concepts:", ":pool: drawn\n:concepts:", 1)


def keyed(source, right, instead_of="b"):
    """With another right answer to `q-votes`."""
    old, new = (
        next(line for line in VOTES.splitlines() if f"{{{one}}}" in line)
        for one in (instead_of, right)
    )
    return source.replace(old, old.replace("[x]", "[ ]")).replace(new, new.replace("[ ]", "[x]"))


QUIZ = quiz_of(VOTES, WHICH, LONG, WORD, PAIRS, ORDER, CAUSE)
RIGHT = {
    "q-votes": "b",
    "q-which": ["a", "b"],
    "q-long": "150",
    "q-word": "Majority",
    "q-pairs": {"raft": "log", "ring": "keys"},
    "q-order": ["append", "store", "commit"],
    "q-cause": ["send", "wait", "receive"],
}


def write_puzzle(lab="raft", name="two-leaders"):
    return f""":::{{question}} q-{name}
:type: puzzle
:points: 3
:concepts: majority
:lab: {lab}
:puzzle: {name}
:hint-text: Work backwards.
:why: The overlap must remember.
Break it.
:::
"""
