"""The programs that Ana and Ben run against one database. Each is right if it runs alone.

A program yields statements and gets the rows that they return. It is pure, so a node keeps only the
results and runs the program again from its beginning to find the next statement.
"""

from collections.abc import Callable, Generator, Iterable
from itertools import permutations
from typing import Any, NamedTuple

from labs.catalog.transactions.messages import Query, Results, Row, Start

ANA, BEN = PEOPLE = ("Ana", "Ben")
BALANCE = 100
ACCOUNTS = {"account Ana": BALANCE, "account Ben": BALANCE}


class Statement(NamedTuple):
    verb: str  # read, search, write, wait, commit or rollback
    key: str = ""  # search: the beginning of the keys
    value: int = 0  # wait: in round trips
    result: str = ""  # commit and rollback: what the program tells the shop


type Statements = Generator[Statement, dict[str, int]]


def finds(step: Statement | Query, key: str) -> bool:
    """A read names a whole key, and a search the beginning of keys."""
    return key.startswith(step.key) if step.verb == "search" else key == step.key


def buy(me: str) -> Statements:
    stock = (yield Statement("read", "stock"))["stock"]
    if stock > 0:
        yield Statement("write", "stock", stock - 1)
    yield Statement("commit", result=f"bought, {stock - 1} left" if stock else "got none")


def sign_off(me: str) -> Statements:
    on_call = sum((yield Statement("search", "on call")).values())
    if on_call > 1:
        yield Statement("write", f"on call {me}", 0)
    yield Statement("commit", result="signed off" if on_call > 1 else "stayed on call")


def book_room(me: str) -> Statements:
    bookings = yield Statement("search", "booking")
    if not bookings:
        yield Statement("write", f"booking {me}", 1)
    yield Statement("commit", result="got no room" if bookings else "got the room")


def pay(me: str) -> Statements:
    accounts = yield Statement("search", "account")
    yield Statement("write", "account Ben", accounts["account Ben"] - 20)
    yield Statement("write", "account Ana", accounts["account Ana"] + 20)
    yield Statement("commit", result="paid 20")


def add_up_slowly(me: str) -> Statements:
    first = yield Statement("read", "account Ben")
    yield Statement("wait", value=4)
    second = yield Statement("read", "account Ana")
    yield Statement("commit", result=f"counted {sum((first | second).values())}")


def pay_and_cancel(me: str) -> Statements:
    accounts = yield Statement("read", "account Ben")
    yield Statement("write", "account Ben", accounts["account Ben"] - 20)
    yield Statement("wait", value=1)
    yield Statement("rollback", result="cancelled")


def add_up_later(me: str) -> Statements:
    yield Statement("wait", value=2)
    accounts = yield Statement("search", "account")
    yield Statement("commit", result=f"counted {sum(accounts.values())}")


class Story(NamedTuple):
    rows: dict[str, int]  # at the beginning of each round
    programs: dict[str, Callable[[str], Statements]]
    total: str  # what the sum of all rows is called


STORIES = {
    "lost sale": Story({"stock": 7}, {ANA: buy, BEN: buy}, "in stock"),
    "last ticket": Story({"stock": 1}, {ANA: buy, BEN: buy}, "in stock"),
    "missing vet": Story(
        {"on call Ana": 1, "on call Ben": 1}, {ANA: sign_off, BEN: sign_off}, "on call"
    ),
    "double booking": Story({}, {ANA: book_room, BEN: book_room}, "booked"),
    "report": Story(ACCOUNTS, {ANA: add_up_slowly, BEN: pay}, "euros in all"),
    "cancelled payment": Story(ACCOUNTS, {ANA: add_up_later, BEN: pay_and_cancel}, "euros in all"),
    "payment": Story(ACCOUNTS, {BEN: pay}, "euros in all"),
}
TWO_SHARDS = "two shards"
ORDER, WRONG_ADDRESS = SAGAS = ("order", "wrong address")
CASTS = (tuple(STORIES), (TWO_SHARDS,), SAGAS)  # stories that need the same nodes
ALL_STORIES = tuple(story for cast in CASTS for story in cast)


def statements(story: str, me: str, results: Results) -> list[Statement]:
    """The statements that gave these results, and the next one."""
    program = STORIES[story].programs[me](me)
    return [next(program), *(program.send({r.key: r.value for r in rows}) for rows in results)]


def one_after_another(story: str, people: Iterable[str]) -> dict[str, str]:
    rows, told = STORIES[story].rows, {}
    for me in people:
        program, own = STORIES[story].programs[me](me), dict(rows)
        step = next(program)
        while not step.result:
            if step.verb == "write":
                own[step.key] = step.value
            step = program.send({key: own[key] for key in own if finds(step, key)})
        rows, told[me] = own if step.verb == "commit" else rows, step.result
    return told


def is_right(story: str, told: dict[str, str]) -> bool:
    """Whether the programs could have told this if one had run after the other."""
    return any(one_after_another(story, order) == told for order in permutations(told))


def history_of(start: Start, me: str, transaction: str, results: Results) -> list[Any]:
    """The steps as `labs.engine.histories.transactions` takes them. A key names its round and a
    value its writer, so that no value is written twice.
    """

    def version(row: Row) -> str | None:
        return f"{row.value} by {row.writer}" if row.writer else None

    def key(name: str) -> str:
        return f"round {start.round}, {name}"

    steps: list[Any] = []
    for step, rows in zip(statements(start.story, me, results), (*results, None), strict=True):
        if step.verb == "write":
            steps.append(["w", key(step.key), version(Row(step.key, step.value, transaction))])
        elif step.verb == "read" and rows is not None:
            steps.append(["r", key(step.key), version(rows[0]) if rows else None])
        elif step.verb == "search" and rows is not None:
            steps.append(["scan", key(step.key), {key(row.key): version(row) for row in rows}])
    return steps
