"""What questions can ask of a run, and the tables from which the answers follow."""

from labs.catalog.crypto import mistakes, toys
from labs.catalog.crypto.passwords import DICTIONARY
from labs.catalog.crypto.shop import ACCOUNTS, ALICE, CRACKER
from labs.catalog.crypto.tls import Connection
from labs.engine.measures import Given, Measure, Measured, Moment, Table, Unclear
from labs.engine.node import Node


def node(moment: Moment, id: str) -> Node:
    if id not in moment.simulation.processes:
        raise Unclear("This scenario has neither handshakes nor passwords.")
    return moment.simulation.processes[id].node


def handshake(moment: Moment) -> Connection:
    known: dict[int, Connection] = node(moment, ALICE).memory.connections
    for connection in known.values():
        if connection.shares:
            return connection
    raise Unclear("Alice has not received a key share yet.")


def key(moment: Moment) -> Measured:
    known = handshake(moment)
    value = toys.session_key(known.shares[0], known.secret)
    why = f"{known.shares[0]} to the power of {known.secret}, modulo {toys.PRIME}, is {value}."
    return Measured(
        value=str(value),
        why=why,
        mistakes=tuple(mistakes.explain_key(known.shares[0], known.secret)),
    )


def show_exchange(moment: Moment) -> Table:
    known = handshake(moment)
    values = {
        "Prime modulus": toys.PRIME,
        "Base": toys.GENERATOR,
        "Alice's secret": known.secret,
        "The key share that she sends": toys.share(known.secret),
        "The key share that she receives": known.shares[0],
    }
    rows = tuple((name, str(value)) for name, value in values.items())
    return Table(title="A toy key exchange", columns=("Number", "Value"), rows=rows)


def hashes(moment: Moment) -> Measured:
    memory = node(moment, CRACKER).memory
    if memory.tried < len(DICTIONARY):
        raise Unclear("Mallory has not reached the end of her dictionary.")
    why = "Without salts, she hashes each word once for all users."
    if memory.table[0].salt:
        costs = (
            DICTIONARY.index(word) + 1 if word in DICTIONARY else len(DICTIONARY)
            for word in node(moment, ACCOUNTS).disk.passwords.values()
        )
        why = f"The users cost her {' + '.join(map(str, costs))} = {memory.hashes} hashes."
    return Measured(
        value=str(memory.hashes),
        why=why,
        mistakes=tuple(
            mistakes.explain_hashes(
                node(moment, ACCOUNTS).disk.passwords.values(), is_salted=bool(memory.table[0].salt)
            )
        ),
    )


def show_ranks(moment: Moment) -> Table:
    passwords = node(moment, ACCOUNTS).disk.passwords
    rows = tuple(
        (user, str(DICTIONARY.index(word) + 1) if word in DICTIONARY else "not in it")
        for user, word in passwords.items()
    )
    columns = ("User", f"Place among the dictionary's {len(DICTIONARY):,} words")
    return Table(title="The users' passwords", columns=columns, rows=rows)


MEASURES = (
    Measure("key", "Which session key does Alice compute?", "number", key),
    Measure("hashes", "How many hashes does Mallory compute?", "number", hashes),
)
GIVENS = (
    Given("exchange", "The numbers of a key exchange", show_exchange),
    Given("ranks", "How common each password is", show_ranks),
)
