"""One node owns each key and caches the call itself. It uses neither clocks nor versions."""

from cluster import node

calls = {}


def forget(key, call):
    if calls.get(key) is call:
        del calls[key]


@node.on("get")
@node.on("put")
async def forward(msg):
    owner = node.nodes[ord(msg.key[0]) % len(node.nodes)]
    reply = await node.call(owner, f"own_{msg.type}", **msg.body)
    msg.reply(value=reply.get("value"))


@node.on("own_get")
async def get(msg):
    if msg.key not in calls:
        calls[msg.key] = node.call("db", "load", key=msg.key)
        node.after(800, forget, msg.key, calls[msg.key])
    msg.reply(value=(await calls[msg.key]).value)


@node.on("own_put")
async def put(msg):
    await node.call("db", "put", key=msg.key, value=msg.value)
    calls.pop(msg.key, None)
    msg.reply()
