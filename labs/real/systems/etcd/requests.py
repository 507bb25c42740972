"""Turns put, get and del into requests of the key-value API, alone or in a transaction."""

import base64
import re
from dataclasses import dataclass, field
from typing import Any

from labs.real.console import words_of
from labs.real.errors import CommandError, Mistyped
from labs.real.systems.etcd import api, commands
from labs.real.systems.etcd.commands import Command, read_choice, read_number

KEYS_LISTED_MAX = 100
KINDS = {"put": "put", "get": "range", "del": "delete_range"}  # as the API names them
SORT_TARGETS = ("CREATE", "KEY", "MODIFY", "VALUE", "VERSION")

PROMPTS = ("compares:", "success requests (get, put, del):", "failure requests (get, put, del):")
HEADING = re.compile(r"(compares|success|failure)( requests \(.*\))?:")
STRING = r'"(?:[^"\\]|\\.)*"'
COMPARISON = re.compile(rf"(\w+)\(({STRING})\)\s*(!=|[=<>])\s*({STRING})")
RESULTS = {"=": "EQUAL", "!=": "NOT_EQUAL", ">": "GREATER", "<": "LESS"}
TARGETS = {
    **dict.fromkeys(("value", "val"), ("VALUE", "value")),
    **dict.fromkeys(("version", "ver"), ("VERSION", "version")),
    **dict.fromkeys(("create", "c"), ("CREATE", "create_revision")),
    **dict.fromkeys(("mod", "m"), ("MOD", "mod_revision")),
    "lease": ("LEASE", "lease"),
}


@dataclass(frozen=True, slots=True)
class Request:
    kind: str  # put, range or delete_range
    key: str
    fields: dict[str, Any]

    @property
    def subject(self) -> str:
        """The key or range of keys, as it is named in log messages."""
        if "range_end" not in self.fields:
            return self.key
        return f"a range of keys from {self.key}" if self.key else "all keys"

    def covers(self, key: str) -> bool:
        if "range_end" not in self.fields:
            return key == self.key
        start, end = (base64.b64decode(self.fields[name]) for name in ("key", "range_end"))
        return start <= key.encode() and (end == b"\0" or key.encode() < end)


def build_request(command: Command) -> Request:
    """Raises CommandError."""
    options = command.options
    fields = build_put(command) if command.name == "put" else select_keys(command)
    for flag in ("prev-kv", "ignore-value", "ignore-lease", "keys-only"):
        if flag in options:
            fields[flag.replace("-", "_")] = True
    if command.name == "get":
        target = read_choice(options.get("sort-by", "KEY"), "sort target", *SORT_TARGETS)
        limit = read_number(options.get("limit", "0"), "limit")
        consistency = read_choice(options.get("consistency", "l"), "consistency", "l", "s")
        fields |= {
            "serializable": consistency == "s",
            "revision": read_number(options.get("rev", "0"), "revision"),
            "limit": min(limit or KEYS_LISTED_MAX, KEYS_LISTED_MAX),
            "sort_order": read_choice(options.get("order", "ASCEND"), "order", "ASCEND", "DESCEND"),
            "sort_target": target.removesuffix("IFY"),
        }
    return Request(KINDS[command.name], command.arguments[0], fields)


def build_put(command: Command) -> dict[str, Any]:
    key, *value = command.arguments
    if bool(value) == ("ignore-value" in command.options):
        raise CommandError(f"Usage: {commands.usage_of('put')}")
    lease = read_number(command.options.get("lease", "0"), "lease ID", base=16)
    return {"key": api.encoded(key), "value": api.encoded("".join(value)), "lease": lease}


def select_keys(command: Command) -> dict[str, Any]:
    (key, *end), options = command.arguments, command.options
    if len(end) + ("prefix" in options) + ("from-key" in options) > 1:
        raise CommandError("Give only one of RANGE_END, --prefix and --from-key.")
    if "prefix" in options:
        return api.prefix_range(key)
    if "from-key" in options:
        return {"key": api.encoded(key or "\0"), "range_end": api.encoded("\0")}
    return {"key": api.encoded(key)} | ({"range_end": api.encoded(end[0])} if any(end) else {})


@dataclass(slots=True)
class Transaction:
    """It is read line by line. An empty line ends each of its three sections, and so does the next
    prompt, which documentation shows among the lines.
    """

    command: Command
    section: int = 0
    compares: list[dict[str, Any]] = field(default_factory=list)
    success: list[Request] = field(default_factory=list)
    failure: list[Request] = field(default_factory=list)

    @property
    def is_complete(self) -> bool:
        return self.section >= len(PROMPTS)

    def ends_before(self, line: str) -> bool:
        """Whether the line is a command of its own."""
        first = "".join(line.split()[:1])
        names = {name.split()[0] for name in commands.COMMANDS} - {
            *(KINDS if self.section in (1, 2) else ())
        }
        return first in commands.PREAMBLE or first in names

    def add_line(self, line: str) -> None:
        """Raises CommandError."""
        line = line.strip()
        if heading := HEADING.fullmatch(line):
            self.section = ("compares", "success", "failure").index(heading[1])
        elif f"<<{line}" == self.command.input:
            self.section = len(PROMPTS)
        elif not line:
            self.section += 1
        elif not words_of(line):
            return  # a comment
        elif self.is_complete:
            raise CommandError("A transaction has three sections, and this one has more.")
        elif self.section == 0:
            self.compares.append(read_comparison(line))
        else:
            (self.success if self.section == 1 else self.failure).append(read_request(line))

    def encode(self) -> dict[str, Any]:
        branches = {"success": self.success, "failure": self.failure}
        return {"compare": self.compares} | {
            name: [{f"request_{request.kind}": request.fields} for request in requests]
            for name, requests in branches.items()
        }


def read_comparison(line: str) -> dict[str, Any]:
    if not (found := COMPARISON.fullmatch(line)):
        raise CommandError('A comparison looks like value("key") = "text" or mod("key") > "0".')
    if found[1] not in TARGETS:
        raise Mistyped(found[1], TARGETS, "comparison")
    (target, name), [key], [text] = TARGETS[found[1]], words_of(found[2]), words_of(found[4])
    base = 16 if name == "lease" else 10
    value = api.encoded(text) if name == "value" else read_number(text, found[1], base=base)
    return {"key": api.encoded(key), "target": target, "result": RESULTS[found[3]], name: value}


def read_request(line: str) -> Request:
    command = commands.parse(line)
    if command is None or command.name not in KINDS:
        raise CommandError("A transaction can contain only get, put and del.")
    return build_request(command)
