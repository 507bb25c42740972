"""Every node passes news on at once, and calls each peer until it answers."""

from contextlib import suppress

from cluster import Error, node

known = node.load("known", [])


async def tell(peer, numbers):
    while True:
        with suppress(Error):
            return await node.call(peer, "news", numbers=numbers, timeout_ms=900)


def flood(numbers):
    for peer in node.peers:
        node.spawn(tell(peer, numbers))


@node.on("broadcast")
@node.on("news")
def learn(msg):
    if new := [one for one in msg.get("numbers") or [msg.message] if one not in known]:
        known.extend(new)
        node.save(known=known)
        flood(new)
    msg.reply()


@node.on("read")
def read(msg):
    msg.reply(messages=known)


if known:
    flood(list(known))
