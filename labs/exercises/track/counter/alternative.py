"""Each node keeps a list of its own deltas, and fetches what it lacks of the others' lists."""

from cluster import node

deltas = {id: [] for id in node.peers} | {node.id: node.load("own", [])}


@node.on("add")
def add(msg):
    deltas[node.id].append(msg.delta)
    node.save(own=deltas[node.id])
    msg.reply()


@node.on("read")
def read(msg):
    msg.reply(value=sum(map(sum, deltas.values())))


@node.every(1500)
def pull():
    for peer in node.peers:
        node.send(peer, "fetch", first=len(deltas[peer]))


@node.on("fetch")
def fetch(msg):
    msg.reply(first=msg.first, deltas=deltas[node.id][msg.first :])


@node.on("fetch_ok")
def fetched(msg):
    if msg.first == len(deltas[msg.src]):
        deltas[msg.src] += msg.deltas
