"""Two rounds to all nodes for everything. The value breaks ties."""

from cluster import Error, node


async def exchange(key, pair):
    calls = [node.call(id, "merge", key=key, pair=pair) for id in node.nodes]
    return max(reply.pair for reply in await node.quorum(calls, len(calls) // 2 + 1))


@node.on("merge")
def merge(msg):
    node.save(**{msg.key: max(msg.pair, node.load(msg.key, [0]))})
    msg.reply(pair=node.load(msg.key))


@node.on("write")
async def write(msg):
    newest = await exchange(msg.key, [0])
    await exchange(msg.key, [newest[0] + 1, msg.value])
    msg.reply()


@node.on("read")
async def read(msg):
    newest = await exchange(msg.key, [0])
    await exchange(msg.key, newest)
    if newest == [0]:
        raise Error(Error.KEY_DOES_NOT_EXIST)
    msg.reply(value=newest[1])
