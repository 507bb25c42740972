"""One data set in four kinds of store, and what each must read to answer a query.

A store keeps its data in units, and can only read a unit as a whole: a key's value, a document, an
index entry, a column, a node or an edge. The cost of a query is the number of values in the units
that it reads. Only the document store has a secondary index, on the city.
"""

from collections.abc import Iterable
from typing import Any, NamedTuple

import msgspec

from labs.catalog.storage import messages as m
from labs.engine.measures import listed
from labs.engine.node import Context
from labs.engine.tunable import Tunable

APP, STORE = "app", "store"
QUERY_US = 1_500_000
WHO, WHERE = "Ana", "Oslo"


class Member(NamedTuple):
    name: str
    city: str
    likes: int
    friends: tuple[str, ...]


MEMBERS = (
    Member("Ana", "Oslo", 12, ("Ben", "Fay")),
    Member("Ben", "Lima", 40, ("Ana", "Cem", "Eva")),
    Member("Cem", "Pune", 7, ("Ben", "Dia")),
    Member("Dia", "Oslo", 25, ("Cem", "Eva")),
    Member("Eva", "Accra", 31, ("Ben", "Dia", "Fay")),
    Member("Fay", "Lima", 9, ("Ana", "Eva")),
)
BY_NAME = {member.name: member for member in MEMBERS}


class Model:
    """Answers one query, and records the units that it reads with their numbers of values."""

    def __init__(self) -> None:
        self.read: dict[str, int] = {}

    def get(self, name: str, field: str) -> Any:
        raise NotImplementedError

    def living_in(self, city: str) -> Iterable[str]:
        return [name for name in BY_NAME if self.get(name, "city") == city]

    def total_likes(self) -> int:
        return sum(self.get(name, "likes") for name in BY_NAME)

    def answer(self, query: str) -> str:
        if query == "likes":
            return f"{self.total_likes()} likes"
        if query == "city":
            return listed([*self.living_in(WHERE)])
        if query == "profile":
            city, likes, friends = (self.get(WHO, field) for field in Member._fields[1:])
            return f"{city}, {likes} likes, friends {listed(friends)}"
        friends = self.get(WHO, "friends")
        further = {name for friend in friends for name in self.get(friend, "friends")}
        return listed(sorted(further - {WHO, *friends}))


class KeyValue(Model):
    def get(self, name: str, field: str) -> Any:
        self.read[f"row {name}"] = 3 + len(BY_NAME[name].friends)
        return getattr(BY_NAME[name], field)


class Document(KeyValue):
    def living_in(self, city: str) -> Iterable[str]:
        entry = [member.name for member in MEMBERS if member.city == city]
        self.read[f"index {city}"] = len(entry)
        return entry


class Columnar(Model):
    """A column is compressed in blocks of thousands of rows, so these few are a single block."""

    def column(self, field: str) -> list[Any]:
        values = [getattr(member, field) for member in MEMBERS]
        self.read[f"column {field}"] = sum(map(len, values)) if field == "friends" else len(values)
        return values

    def get(self, name: str, field: str) -> Any:
        row = self.column("name").index(name)
        return self.column(field)[row]

    def total_likes(self) -> int:
        return sum(self.column("likes"))


class Graph(Model):
    """An edge points straight at a node, whose properties need not be read to follow it."""

    def get(self, name: str, field: str) -> Any:
        if field != "friends" or not self.read:
            self.read[f"node {name}"] = 3
        if field == "friends":
            for friend in BY_NAME[name].friends:
                self.read["edge " + " ".join(sorted((name, friend)))] = 1
        return getattr(BY_NAME[name], field)


MODELS = {"key-value": KeyValue, "document": Document, "columnar": Columnar, "graph": Graph}


def count_values(store: str, query: str) -> int:
    model = MODELS[store]()
    model.answer(query)
    return sum(model.read.values())


class Store(Tunable):
    class Memory(msgspec.Struct):
        query: str = ""
        answer: str = ""
        units: tuple[str, ...] = ()
        values_read: int | None = None

    def on_setting(self, name: str, ctx: Context) -> None:
        self.memory = self.Memory()

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, m.Query):
            model = MODELS[self.setting("model")]()
            answer, values = model.answer(body.query), sum(model.read.values())
            self.memory = self.Memory(body.query, answer, tuple(model.read), values)
            ctx.note("answered", query=body.query, values=values)
            ctx.send(src, m.Answer(answer))

    def snapshot(self) -> dict[str, Any]:
        return {
            "role": "data",
            "says": self.setting("model"),
            "members": MEMBERS,
            **msgspec.structs.asdict(self.memory),
        }


class App(Tunable):
    def on_start(self, ctx: Context) -> None:
        self.on_timer("query", ctx)

    def on_setting(self, name: str, ctx: Context) -> None:
        self.on_timer("query", ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        ctx.send(STORE, m.Query(self.setting("query")))
        ctx.set_timer("query", QUERY_US)

    def snapshot(self) -> dict[str, Any]:
        return {"role": "application", "says": self.setting("query")}
