"""What a history of transactions tells about the versions of each key: who wrote them, who read
them, and which follows which.

A value names its writer, because it is written to its key only once. A list that was read shows
the order of its elements, and elements that nobody read come after them. A transaction that reads
a key and then writes it puts its version after the one that it read. The place of a blind write,
which follows no read, stays open. An `info` transaction counts as committed if somebody read what
it wrote, and as aborted otherwise.

Source: Kingsbury and Alvaro, "Elle: Inferring Isolation Anomalies from Experimental Observations",
VLDB 2020.
"""

from bisect import bisect_left
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from itertools import pairwise
from typing import Any

from labs.engine.histories.cycles import Dependency, Kind
from labs.engine.histories.history import HistoryError, Operation, encoded
from labs.engine.histories.order import Meter
from labs.engine.histories.transactions import is_list, name_of

NULL = encoded(None)


class BadRead(Exception):
    """A read that no order of the transactions explains."""

    def __init__(self, pattern: str, text: str, *culprits: int) -> None:
        super().__init__(text)
        self.pattern, self.text, self.culprits = pattern, text, culprits


@dataclass(eq=False, slots=True)
class Version:
    key: str
    writer: int | None = None  # None: the state before the first write
    readers: dict[int, Kind] = field(default_factory=dict)  # with their edge to the next writer
    successors: list[Version] = field(default_factory=list)

    def before(self, later: Version) -> Iterator[Dependency]:
        """What follows if `later` replaces this version."""
        assert later.writer is not None
        if self.writer is not None and self.writer != later.writer:
            yield Dependency(self.writer, later.writer, "ww", self.key)
        for reader, kind in self.readers.items():
            if reader != later.writer:
                yield Dependency(reader, later.writer, kind, self.key)


class Versions:
    """Transactions are numbered in the order of their ends. Keys and values are held as JSON."""

    def __init__(
        self, transactions: Iterable[Operation], meter: Meter, allowed: tuple[str, ...] = ()
    ) -> None:
        self.transactions = sorted(transactions, key=lambda one: one.completed or one.invoked)
        self.meter = meter
        self.allowed = allowed  # patterns of bad reads that are left out instead of raised
        self.committed = {n for n, one in enumerate(self.transactions) if one.type == "ok"}
        self.untold = any(one.value is None and one.type == "info" for one in self.transactions)
        self.unclear = ""  # why some reads were left out
        self.ambiguous: set[str] = set()  # keys whose values do not name their writers
        self.kinds: dict[str, str] = {}  # key -> w or append
        self.text_keys: list[str] = []  # that were written, sorted and not in JSON
        self.versions: dict[tuple[str, str], Version] = {}  # by key and value
        self.written: dict[tuple[int, str], list[str]] = {}  # by writer and key, in order
        self.last_read: dict[tuple[int, str], Version] = {}  # by reader and key
        self.longest: dict[str, tuple[int, list[str]]] = {}  # key -> a reader, and its list
        self.blind: dict[str, list[Version]] = defaultdict(list)

    def infer(self) -> list[Dependency]:
        """The dependencies that are certain. Raises BadRead, HistoryError and Spent."""
        self._take_writes()
        for number in sorted(self.committed):
            self._take_reads(number)
        self._link()
        edges: list[Dependency] = []
        for version in self.versions.values():
            self.meter.use(1 + len(version.successors) * len(version.readers))
            if (writer := version.writer) is not None:
                edges += (Dependency(writer, one, "wr", version.key) for one in version.readers)
            for later in version.successors:
                edges += version.before(later)
        return edges

    def name(self, number: int) -> str:
        return name_of(self.transactions[number])

    def initial(self, key: str) -> Version:
        return self.versions.setdefault((key, NULL), Version(key))

    def _take_writes(self) -> None:
        text_keys = set()
        for number, transaction in enumerate(self.transactions):
            for f, key, value in transaction.value or ():
                self.meter.use(1)
                if f in ("w", "append"):
                    self._write(number, f, encoded(key), encoded(value))
                    if isinstance(key, str):
                        text_keys.add(key)
        self.text_keys = sorted(text_keys)

    def _write(self, number: int, f: str, key: str, value: str) -> None:
        if self.kinds.setdefault(key, f) != f:
            position = self.transactions[number].invoked
            raise HistoryError(position, f"key {key} takes either w or append; got both")
        self.initial(key)
        if (key, value) in self.versions:
            self.ambiguous.add(key)
            self.unclear = f"key {key} got the value {value} more than once"
        self.versions[key, value] = Version(key, number)
        self.written.setdefault((number, key), []).append(value)

    def _take_reads(self, number: int) -> None:
        own: dict[str, list[str]] = defaultdict(list)
        for f, key, value in self.transactions[number].value:
            if f in ("w", "append"):
                own[encoded(key)].append(encoded(value))
                continue
            rows = {key: value} if f == "r" else value or {}
            for found, held in rows.items():
                self._read(number, encoded(found), held, own, "rw")
            for missed in self._keys_under(key) if f == "scan" else ():
                if missed not in rows:
                    self._read(number, encoded(missed), None, own, "predicate rw")

    def _keys_under(self, prefix: str) -> Iterator[str]:
        at = bisect_left(self.text_keys, prefix)
        while at < len(self.text_keys) and self.text_keys[at].startswith(prefix):
            yield self.text_keys[at]
            at += 1

    def _read(
        self, reader: int, key: str, value: Any, own: dict[str, list[str]], kind: Kind
    ) -> None:
        try:
            if key not in self.ambiguous:
                self._trace(reader, key, value, own, kind)
        except BadRead as bad:
            if bad.pattern not in self.allowed:
                raise

    def _trace(
        self, reader: int, key: str, value: Any, own: dict[str, list[str]], kind: Kind
    ) -> None:
        appended = self.kinds[key] == "append" if key in self.kinds else is_list(value)
        said = f"{self.name(reader)} read {encoded(value):.80} of key {key}"
        if value is not None and (is_list(value) != appended or (appended and None in value)):
            raise BadRead("garbage-read", f"{said}, which nobody wrote.", reader)
        seen = [] if value is None else list(map(encoded, value if appended else [value]))
        self.meter.use(1 + len(seen))
        mine = own[key] if appended else own[key][-1:]
        if mine and seen[-len(mine) :] != mine:
            raise BadRead("internal", f"{said}, which lacks its own last write.", reader)
        if mine and not appended:
            return
        version = self._source(reader, key, seen[: len(seen) - len(mine)], said)
        if version is None:
            return
        version.readers.setdefault(reader, kind)
        self.last_read[reader, key] = version
        if appended:
            self._extend(reader, key, seen, said)

    def _source(self, reader: int, key: str, seen: list[str], said: str) -> Version | None:
        """The version that was read. None if its writer may be one whose steps are not known."""
        version = self.initial(key)
        for value in seen:
            if (key, value) not in self.versions:
                if not self.untold:
                    raise BadRead("garbage-read", f"{said}, but nobody wrote {value}.", reader)
                self.unclear = f"{said}, perhaps from a transaction whose steps are not known"
                return None
            version = self.versions[key, value]
            writer = version.writer
            assert writer is not None
            if writer == reader:
                raise BadRead("internal", f"{said}, which does not fit its own writes.", reader)
            if self.transactions[writer].type == "fail":
                raise BadRead("G1a", f"{said}, but {self.name(writer)} aborted.", reader, writer)
            self.committed.add(writer)
        if version.writer is not None and self.written[version.writer, key][-1] != seen[-1]:
            text = f"{said}, which was not the last write of {self.name(version.writer)}."
            raise BadRead("G1b", text, reader, version.writer)
        return version

    def _extend(self, reader: int, key: str, seen: list[str], said: str) -> None:
        """Of two reads of a list, one is the beginning of the other."""
        if len(set(seen)) < len(seen):
            raise BadRead("duplicate-elements", f"{said}, with an element twice.", reader)
        other, longest = self.longest.get(key, (reader, []))
        if seen[: len(longest)] != longest[: len(seen)]:
            text = f"{said}, and {self.name(other)} read a list that begins in another way."
            raise BadRead("incompatible-order", text, reader, other)
        if len(seen) > len(longest):
            self.longest[key] = (reader, seen)

    def _link(self) -> None:
        shown: Counter[tuple[int, str]] = Counter()  # how many appends of a writer were read
        ends: dict[str, Version] = {}
        for key, (reader, longest) in self.longest.items():
            for earlier, value in pairwise([NULL, *longest]):
                ends[key] = version = self.versions[key, value]
                writer = version.writer
                assert writer is not None
                if self.written[writer, key][shown[writer, key]] != value:
                    text = (
                        f"{self.name(reader)} read the appends of {self.name(writer)} to key {key} "
                        "with a gap or in another order."
                    )
                    raise BadRead("incompatible-order", text, reader, writer)
                shown[writer, key] += 1
                self.versions[key, earlier].successors.append(version)
        for (writer, key), values in self.written.items():
            if writer not in self.committed or key in self.ambiguous:
                continue
            version = self.versions[key, values[-1]]
            if self.kinds[key] == "w":
                read = self.last_read.get((writer, key))
                (read.successors if read else self.blind[key]).append(version)
            elif shown[writer, key] < len(values):
                ends.get(key, self.initial(key)).successors.append(version)
