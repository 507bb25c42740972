"""What `import asyncio` gives a node. An event loop would wait in real time, so the functions that
need one name their replacement. Everything else is the real module's.
"""

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any

INSTEAD = {
    "sleep": "await node.sleep(ms), which counts milliseconds",
    "gather": "await node.quorum(calls, len(calls))",
    "wait": "await node.quorum(calls, count)",
    "as_completed": "await node.quorum(calls, count)",
    "wait_for": "await node.call(dest, type, timeout_ms=500)",
    "timeout": "await node.call(dest, type, timeout_ms=500)",
    "create_task": "node.spawn(work())",
    "ensure_future": "node.spawn(work())",
    "run": "node.spawn(work())",
    "get_event_loop": "node.after(ms, function) or node.spawn(work())",
    "get_running_loop": "node.after(ms, function) or node.spawn(work())",
}


def __getattr__(name: str) -> Any:
    if name not in INSTEAD:
        return getattr(__import__("asyncio"), name)

    def refuse(*args: object, **named: object) -> None:
        raise RuntimeError(
            f"Time is simulated, so there is no asyncio.{name}. Use {INSTEAD[name]}."
        )

    return refuse
