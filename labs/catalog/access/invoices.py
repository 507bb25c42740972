"""The invoice service, whose PDF library has a remote code execution vulnerability.

The exploit is only a marker in a request. Once inside, the intruder tries every way to the customer
table in each round, and uploads what she gets or else prints a little of it on her own invoice.
"""

from typing import Any

from labs.catalog.access import calls, signing
from labs.catalog.access import messages as m
from labs.catalog.access.caller import Caller, Sent
from labs.catalog.access.node import new_id, now_s
from labs.catalog.access.shop import DATABASE, GATEWAY, ORDERS, PROXY, S
from labs.engine.node import Context

TOKEN_S = 30
ROUND_US = 2 * S
BACKUP_S = 4
INVOICE_LINES = 10


class InvoiceService(Caller):
    role = "service"

    class Disk(Caller.Disk):
        patched: bool = False  # in the image, which a restore keeps
        backdoor: bool = False  # in the data, which a restore replaces
        backups: tuple[tuple[int, bool], ...] = ()  # the second, and whether it has the backdoor

    class Memory(Caller.Memory):
        intruder: bool = False
        uploaded_us: int = -1  # the last round in which she got addresses
        overheard: tuple[str, ...] = ()  # customers whose invoices she has seen

    def on_start(self, ctx: Context) -> None:
        super().on_start(ctx)
        if ctx.now_us == 0:
            self.on_timer("backup", ctx)
        else:
            ctx.set_timer("backup", BACKUP_S * S - ctx.now_us % (BACKUP_S * S))

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, m.Request):
            if not self.drops(src, ctx):
                self.on_request(src, body, ctx)
        elif isinstance(body, m.Denied):
            if self.memory.intruder:
                ctx.send(GATEWAY, m.Upload(min(body.addresses, INVOICE_LINES)))
        elif body.id in self.disk.waiting:
            super().on_message(src, body, ctx)
        else:
            self.overhear(body, ctx)
            self.on_response(body, ctx)

    def on_request(self, src: str, request: m.Request, ctx: Context) -> None:
        if request.path.endswith("/token"):  # a page for debugging, which expects no strangers
            ctx.send(src, m.Response(request.id, 200, "the invoice service's token", ctx.me))
        elif request.fields.get("company") == calls.EXPLOIT:
            self.on_exploit(ctx)
            ctx.send(src, m.Response(request.id, 200, "an invoice", ctx.me))
        else:
            path, headers = f"/orders/{request.fields['order']}", request.headers | self.token(ctx)
            self.forward(src, request, ORDERS, m.Request(request.id, "GET", path, {}, headers), ctx)

    def token(self, ctx: Context) -> dict[str, str]:
        scope = " ".join(self.granted)
        return {"service": signing.issue(ctx.me, now_s(ctx) + TOKEN_S, scope=scope)}

    def on_exploit(self, ctx: Context) -> None:
        if self.memory.intruder:
            return
        if self.disk.patched and not self.disk.backdoor:
            ctx.note("kept_out")
            return
        ctx.note("broke_in", way="her backdoor" if self.disk.patched else "the PDF library")
        self.memory.intruder = self.disk.backdoor = True
        self.on_timer("intruder", ctx)

    def start(self, sent: Sent, ctx: Context) -> None:
        """The intruder's calls have the service's place in the network, and its token."""
        call, id = sent.call, new_id(ctx)
        request = m.Request(id, call.method, call.path, {}, self.token(ctx))
        self.wait(sent, m.Export(id) if call.to == DATABASE else request, ctx)

    def report(self, sent: Sent, response: m.Response, verdict: str, ctx: Context) -> None:
        memory = self.memory
        if not sent.routine:
            super().report(sent, response, verdict, ctx)
        elif memory.intruder and response.addresses and sent.at_us > memory.uploaded_us:
            memory.uploaded_us = sent.at_us
            ctx.send(PROXY, m.Upload(response.addresses))

    def overhear(self, response: m.Response, ctx: Context) -> None:
        memory = self.memory
        for row in response.rows:
            if memory.intruder and row.customer not in memory.overheard:
                memory.overheard = (*memory.overheard, row.customer)
                ctx.send(PROXY, m.Upload(1))

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "backup":
            self.disk.backups = (*self.disk.backups, (now_s(ctx), self.disk.backdoor))
            ctx.set_timer("backup", BACKUP_S * S - ctx.now_us % (BACKUP_S * S))
        elif timer == "intruder":
            for call in calls.WAYS_TO_THE_TABLE.values():
                self.call(call, ctx, routine=True)
            ctx.set_timer("intruder", max(ROUND_US, 5000 * self.config["latency_ms"]))
        else:
            super().on_timer(timer, ctx)

    def snapshot(self) -> dict[str, Any]:
        """It does not say which backups are clean, because finding that out is the task."""
        return super().snapshot() | {
            "intruder": self.memory.intruder,
            "patched": self.disk.patched,
            "backups": tuple(second for second, _ in self.disk.backups),
        }
