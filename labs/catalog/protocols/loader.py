"""A browser that loads the same page again and again, and starts over when a setting changes."""

from labs.engine.node import Context
from labs.engine.tunable import Tunable

BROWSER, SERVER = "browser", "server"
PAUSE_US, PATIENCE_US = 700_000, 10_000_000


class Loader(Tunable):
    """Its memory needs the fields `began_us` and `result`."""

    class Disk(Tunable.Disk):
        load: int = 0
        operation: int = 0

    def request(self, ctx: Context) -> None:
        """Send the first messages of a load."""
        raise NotImplementedError

    def on_start(self, ctx: Context) -> None:
        self.begin(ctx)

    def on_setting(self, name: str, ctx: Context) -> None:
        self.memory.result = {}
        self.begin(ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "patience":
            ctx.note("gave_up", seconds=PATIENCE_US // 1_000_000)
            self.end("fail", ctx)
            self.memory.result = {}
        self.begin(ctx)

    def begin(self, ctx: Context) -> None:
        self.end("info", ctx)
        self.memory = self.Memory(began_us=ctx.now_us, result=self.memory.result)
        self.disk.load += 1
        self.disk.operation = ctx.invoke("load", "page", None)
        ctx.cancel_timer("reload")
        ctx.set_timer("patience", PATIENCE_US)
        self.request(ctx)

    def finish(self, ctx: Context, **result: int) -> None:
        self.memory.result = result | {"load_ms": (ctx.now_us - self.memory.began_us) // 1000}
        ctx.note("loaded", **self.memory.result)
        self.end("ok", ctx)
        ctx.cancel_timer("patience")
        ctx.set_timer("reload", PAUSE_US)

    def end(self, outcome: str, ctx: Context) -> None:
        if self.disk.operation:
            ctx.complete(self.disk.operation, outcome)
        self.disk.operation = 0
