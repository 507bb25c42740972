"""Messages and errors, with the fields and codes of Maelstrom's protocol."""

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any

    from labs.sandbox.student.library.runtime import Runtime

STORES = ("seq-kv", "lin-kv", "lww-kv")


def explain_missing_node(name: str) -> str:
    """Advice for the names that programs for Maelstrom expect, with a space before it."""
    if name == "n0":
        return (
            " Nodes are numbered from n1 here. Use the first entry of the list of nodes "
            "(node_ids in init) in place of n0."
        )
    if name in STORES:
        return (
            f" {name} exists only where the task offers it, as Counter does, and the program "
            "spells out its name. Elsewhere, keep the data in the nodes."
        )
    return ""


class Error(Exception):
    """Raise it to answer a request with an error. A call that fails raises it too."""

    TIMEOUT = 0
    NODE_NOT_FOUND = 1
    NOT_SUPPORTED = 10
    TEMPORARILY_UNAVAILABLE = 11
    MALFORMED_REQUEST = 12
    CRASH = 13
    ABORT = 14
    KEY_DOES_NOT_EXIST = 20
    KEY_ALREADY_EXISTS = 21
    PRECONDITION_FAILED = 22
    TXN_CONFLICT = 30

    __module__ = "cluster"

    def __init__(self, code: int, text: str = "") -> None:
        if not isinstance(code, int):
            raise TypeError('An Error begins with a code: Error(Error.ABORT, "why").')
        super().__init__(f"{text} (code {code})".strip())
        self.code, self.text = code, text

    @property
    def definite(self) -> bool:
        """Whether the request certainly had no effect, and never will."""
        return self.code in (1, 10, 11, 12, 14, 20, 21, 22, 30)


class Message:
    """What arrived. The fields of its body are attributes and items."""

    def __init__(self, runtime: Runtime, src: str, body: dict[str, Any]) -> None:
        self._runtime, self.src, self.body = runtime, src, body

    def __getitem__(self, name: str) -> Any:
        return self.body[name]

    def __contains__(self, name: str) -> bool:
        return name in self.body

    def __getattr__(self, name: str) -> Any:
        body = self.__dict__.get("body", {})
        if name not in body:
            raise AttributeError(f"This message has no field {name!r}; it has {', '.join(body)}.")
        return body[name]

    def __repr__(self) -> str:
        return f"<from {self.src}: {self.body}>"

    def get(self, name: str, default: Any = None) -> Any:
        return self.body.get(name, default)

    def reply(self, /, **fields: Any) -> None:
        type = fields.pop("type", f"{self.type}_ok")
        self._runtime.send(self.src, type, fields, in_reply_to=self.get("msg_id"))

    def fail(self, code: int, text: str = "") -> None:
        self.reply(type="error", code=code, text=text)
