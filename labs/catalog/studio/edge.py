"""The name server and the rate limiter. A load balancer needs no class: see `server`."""

from labs.catalog.studio.server import OF, StudioServer, StudioServerConfig
from labs.engine.node import Context
from labs.parts.rate_limits import limiter
from labs.parts.servers.server import Job, Server


class NameServer(StudioServer):
    """Its answer names the addresses that failed their health check."""

    def serve(self, id: int, job: Job, ctx: Context) -> None:
        known = (one for target in self.memory.targets for one in target.backends.items())
        job.why = " ".join(server for server, backend in known if not backend.healthy)
        self.finish(id, job, ctx)

    def finish(self, id: int, job: Job, ctx: Context) -> None:
        Server.finish(self, id, job, ctx)  # its few bytes are not billed


class RateLimiter(StudioServer):
    """Timers besides those of its base: the id of each job that waits in a leaky bucket."""

    class Memory(StudioServer.Memory):
        levels: dict[str, limiter.Count] = {}
        admitted: dict[int, str] = {}  # job -> for whom it is counted

    memory: Memory

    def on_reconfigure(self, old: StudioServerConfig, ctx: Context) -> None:
        super().on_reconfigure(old, ctx)
        if old.component.settings != self.config.component.settings:
            self.memory.levels, self.memory.admitted = {}, {}

    def serve(self, id: int, job: Job, ctx: Context) -> None:
        config, levels = self.config, self.memory.levels
        item, _, user = job.request.key.partition(OF)
        per = config.component["per"]
        who = user if per == "user" else item if per == "key" else ""
        if who not in levels:
            levels[who] = limiter.Count()
        wait_us = limiter.admit(config.limit, levels[who], ctx.monotonic_us)
        if wait_us == limiter.NO:
            self.fail(id, "over the limit", ctx)
            return
        self.memory.admitted[id] = who
        if wait_us:
            ctx.set_timer(str(id), wait_us)
        else:
            self.go_on(id, job, ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer.isdigit():
            self.go_on(int(timer), self.memory.jobs[int(timer)], ctx)
        else:
            super().on_timer(timer, ctx)

    def finish(self, id: int, job: Job, ctx: Context) -> None:
        who = self.memory.admitted.pop(id, None)
        if who is not None and who in self.memory.levels:
            limiter.release(self.config.limit, self.memory.levels[who])
        super().finish(id, job, ctx)

    def look(self, ctx: Context) -> None:
        memory, limit, now_us = self.memory, self.config.limit, ctx.monotonic_us
        memory.levels = {
            who: level
            for who, level in memory.levels.items()
            if limiter.count_used(limit, level, now_us)
        }
        memory.queue_most += sum(not memory.jobs[id].stage for id in memory.admitted)
        super().look(ctx)
