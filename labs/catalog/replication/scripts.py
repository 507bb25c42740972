"""Short forms for the commands of scenarios, switches and challenges. Times are in seconds."""

from labs.engine.actions import ScriptEntry, at


def write(seconds: float, server: str, who: str = "Ana", key: str = "picture") -> ScriptEntry:
    return at(seconds, "write", node=server, who=who, key=key)


def read(seconds: float, server: str, who: str = "Ana", key: str = "picture") -> ScriptEntry:
    return at(seconds, "read", node=server, who=who, key=key)


def cut_off(seconds: float, *servers: str) -> ScriptEntry:
    return at(seconds, "partition", nodes=list(servers))


def stop(seconds: float, server: str) -> ScriptEntry:
    return at(seconds, "crash", node=server)
