"""The way out: the forward proxy in the DMZ, and the websites beyond it."""

from typing import Any

from labs.catalog.access import messages as m
from labs.catalog.access.node import ShopNode
from labs.catalog.access.shop import MALLORY, WEBSITES
from labs.engine.node import Context


class EgressProxy(ShopNode):
    """Unlike a security group, it tells a caller that is blocked."""

    role = "proxy"

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, m.Response):
            self.on_response(body, ctx)
        elif self.is_blocked(src, ctx.me):
            ctx.note("egress_denied", caller=src)
            if isinstance(body, m.Upload):
                ctx.send(src, m.Denied(body.addresses))
            else:
                self.refuse(src, body, 403, "egress is blocked", ctx)
        elif isinstance(body, m.Upload):
            ctx.send(MALLORY, body)
        else:
            self.forward(src, body, WEBSITES, body, ctx)


class Websites(ShopNode):
    """Mallory's server, and an image host whose `/go` is an open redirect."""

    role = "website"

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if target := body.path.partition("/go?to=")[2]:
            location = {"location": f"http://{target}"}
            ctx.send(src, m.Response(body.id, 302, "redirect", ctx.me, headers=location))
        else:
            text = "a picture" if body.method == "GET" else "received"
            ctx.send(src, m.Response(body.id, 200, text, ctx.me))
