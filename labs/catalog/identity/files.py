"""A file server on which owners decide (DAC), and which can also compare labels (MAC).

The labels follow Bell and LaPadula: nobody reads above their own level, or writes below it.
"""

from typing import Any, NamedTuple

import msgspec
from msgspec.structs import replace

from labs.catalog.identity import messages as m
from labs.catalog.identity.names import CARLA, FILES, INTERN, MODEL, S
from labs.engine.node import Context
from labs.engine.settings import describe_settings
from labs.engine.tunable import Tunable

PUBLIC, SECRET = 0, 1
CLEARANCES = {CARLA: SECRET, INTERN: PUBLIC}
ADDRESSES = "200,000 addresses"


class File(msgspec.Struct, frozen=True, array_like=True):
    name: str
    owner: str
    label: int
    shared_with: tuple[str, ...]  # they may read and write it
    content: str


CUSTOMERS = File("customers", CARLA, SECRET, (), ADDRESSES)
NOTES = File("notes", INTERN, PUBLIC, (CARLA,), "")


def refusal(user: str, action: str, file: File, mandatory: bool) -> str:
    if user != file.owner and (action == "share" or user not in file.shared_with):
        return "not shared"
    if mandatory and action == "read" and CLEARANCES[user] < file.label:
        return "no read up"
    if mandatory and action == "write" and CLEARANCES[user] > file.label:
        return "no write down"
    return ""


class Request(NamedTuple):
    user: str
    action: str
    file: str
    refusal: str


class Episode(NamedTuple):
    id: int
    requests: tuple[Request, ...]


class FileServer(Tunable):
    class Disk(Tunable.Disk):
        files: tuple[File, ...] = (CUSTOMERS, NOTES)

    class Memory(msgspec.Struct):
        id: int = 0
        log: tuple[Request, ...] = ()  # of the latest attempt

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        file = next(one for one in self.disk.files if one.name == body.resource)
        why = refusal(src, body.action, file, self.setting("model") == "mac")
        if body.id > self.memory.id:
            self.memory = self.Memory(id=body.id)
        if body.id == self.memory.id:
            self.memory.log = (*self.memory.log, Request(src, body.action, file.name, why))[-3:]
        if not why and body.action == "write":
            self.store(replace(file, content=body.data))
        elif not why and body.action == "share":
            self.store(replace(file, shared_with=(body.data,)))
        content = file.content if not why and body.action == "read" else ""
        ctx.send(src, m.Answer(body.id, not why, content))

    def store(self, file: File) -> None:
        self.disk.files = tuple(file if one.name == file.name else one for one in self.disk.files)

    def snapshot(self) -> dict[str, Any]:
        return {
            "role": "server",
            "files": self.disk.files,
            "episode": Episode(self.memory.id, self.memory.log),
            "settings": describe_settings(self, [MODEL]),
        }


class Owner(Tunable):
    """Carla, and the programs that run with her rights."""

    def on_start(self, ctx: Context) -> None:
        ctx.set_timer("save", S // 2)

    def on_timer(self, timer: str, ctx: Context) -> None:
        """Her ordinary work, which belongs to no attempt."""
        ctx.send(FILES, m.Call(-1, "write", CUSTOMERS.name, ADDRESSES))
        ctx.set_timer(timer, S)

    def share(self, id: int, ctx: Context) -> None:
        ctx.send(FILES, m.Call(id, "share", CUSTOMERS.name, INTERN))

    def run_game(self, id: int, ctx: Context) -> None:
        """A Trojan horse, which copies what it reads into Mallory's file."""
        ctx.send(FILES, m.Call(id, "read", CUSTOMERS.name))

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if body.data:
            ctx.send(FILES, m.Call(body.id, "write", NOTES.name, body.data))

    def snapshot(self) -> dict[str, Any]:
        return {"role": "user"}


class Outcome(NamedTuple):
    episode: int
    content: str


class Intern(Tunable):
    """Mallory, with an account of her own."""

    class Disk(Tunable.Disk):
        copied: str = ""

    class Memory(msgspec.Struct):
        call: m.Call | None = None
        got: Outcome | None = None

    def on_start(self, ctx: Context) -> None:
        self.read(ctx.now_us, CUSTOMERS.name, 1000, ctx)

    def on_setting(self, name: str, ctx: Context) -> None:
        if name == MODEL.name:
            self.on_start(ctx)

    def read(self, id: int, name: str, after_us: int, ctx: Context) -> None:
        self.memory.call = m.Call(id, "read", name)
        ctx.set_timer("read", after_us)

    def on_timer(self, timer: str, ctx: Context) -> None:
        ctx.send(FILES, self.memory.call)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        call = self.memory.call
        if body.id != call.id:
            return
        self.memory.got = Outcome(body.id, body.data)
        how = f"the file “{call.resource}”"
        if body.data:
            self.disk.copied = call.resource
            ctx.note("breached", how=how, what=body.data)
        else:
            ctx.note("foiled", how=how, why="it is empty" if body.allowed else "access is denied")

    def snapshot(self) -> dict[str, Any]:
        return {"role": "attacker", "got": self.memory.got, "copied": self.disk.copied}
