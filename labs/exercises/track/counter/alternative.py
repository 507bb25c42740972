"""Each node keeps a list of its own deltas, and fetches what it lacks of the others' lists."""

from cluster import node

own = node.load("own", [])
counts = dict.fromkeys(node.peers, 0)
totals = dict.fromkeys(node.peers, 0)


@node.on("add")
def add(msg):
    own.append(msg.delta)
    node.save(own=own)
    msg.reply()


@node.on("read")
def read(msg):
    value = sum(own) + sum(totals.values())
    msg.reply(value=value)


@node.every(1500)
def pull():
    for peer in node.peers:
        node.send(peer, "fetch", first=counts[peer])


@node.on("fetch")
def fetch(msg):
    if msg.first < len(own):
        msg.reply(first=msg.first, deltas=own[msg.first :])


@node.on("fetch_ok")
def fetched(msg):
    if msg.first == counts[msg.src]:
        counts[msg.src] += len(msg.deltas)
        totals[msg.src] += sum(msg.deltas)
