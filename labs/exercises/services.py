"""Trusted nodes that a student's node works with: a database, a broker, a storage."""

from typing import Any

from labs.engine.node import Context, Node
from labs.exercises.tapped import Tapped
from labs.sandbox.student.library.messages import Error
from labs.sandbox.student.messages import Message, message


class Service(Node, Tapped):
    """`serve_get(src, request, ctx)` serves requests of the type `get`. It returns the fields of
    the reply, raises Error, or returns None and calls `reply` later.

    Requests are hostile: read them with `labs.exercises.clients.field`, and look at `src`.
    """

    def on_message(self, src: str, body: Message, ctx: Context) -> None:
        if body.in_reply_to is not None:
            return
        try:
            fields = getattr(self, f"serve_{body.type}", self._unknown)(src, body, ctx)
        except ValueError as error:
            self.refuse(src, body, Error(Error.MALFORMED_REQUEST, str(error)), ctx)
        except Error as error:
            self.refuse(src, body, error, ctx)
        else:
            if fields is not None:
                self.reply(src, body, fields, ctx)

    def reply(self, src: str, request: Message, fields: dict[str, Any], ctx: Context) -> None:
        self.send(src, message(f"{request.type}_ok", fields, in_reply_to=request.msg_id), ctx)

    def refuse(self, src: str, request: Message, error: Error, ctx: Context) -> None:
        fields = {"code": error.code, "text": error.text}
        self.send(src, message("error", fields, in_reply_to=request.msg_id), ctx)

    def send(self, dest: str, body: Message, ctx: Context) -> None:
        seq_before = ctx._simulation.seq
        ctx.send(dest, body)
        self.show_taps(ctx._simulation, seq_before)

    def shown(self) -> dict[str, Any]:
        """What the panel State shows of it."""
        return {}

    def snapshot(self) -> dict[str, Any]:
        shown = tuple((name, str(value)[:200]) for name, value in self.shown().items())
        return {"role": "service", "badge": "", "shown": shown}

    def _unknown(self, src: str, request: Message, ctx: Context) -> dict[str, Any] | None:
        raise Error(Error.NOT_SUPPORTED, f"{ctx.me} knows no request {request.type}")


def clients_only(src: str, ctx: Context) -> None:
    if src in ctx.peers:
        raise Error(Error.NOT_SUPPORTED, f"only clients may ask this of {ctx.me}")
