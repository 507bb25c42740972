"""Keeps each term's votes and leader instead of a role, and never cancels its election timer."""

from cluster import node

term, has_heard = 0, False
ballots, supporters, leaders = {}, {}, {}


def tell_peers(type):
    for peer in node.peers:
        node.send(peer, type, term=term)


def watch():
    global term, has_heard
    node.after(node.random(200, 400), watch)
    if not has_heard and leaders.get(term) != node.id:
        term += 1
        ballots[term] = node.id
        supporters[term] = {node.id}
        tell_peers("request_vote")
    has_heard = False


def beat(own_term):
    if own_term == term:
        tell_peers("append_entries")
        node.after(100, beat, own_term)


@node.on("append_entries_ok")
def catch_up(msg):
    global term
    term = max(term, msg.term)


@node.on("request_vote")
def vote(msg):
    global has_heard
    catch_up(msg)
    granted = msg.term == term and ballots.get(term, msg.src) == msg.src
    if granted:
        ballots[term] = msg.src
        has_heard = True
    msg.reply(term=term, vote_granted=granted)


@node.on("request_vote_ok")
def count(msg):
    catch_up(msg)
    if msg.vote_granted and msg.term == term and term not in leaders:
        supporters[term].add(msg.src)
        if 2 * len(supporters[term]) > len(node.nodes):
            leaders[term] = node.id
            beat(term)


@node.on("append_entries")
def follow(msg):
    global has_heard
    catch_up(msg)
    if msg.term == term:
        leaders[term] = msg.src
        has_heard = True
    msg.reply(term=term)


@node.on("status")
def status(msg):
    msg.reply(leader=leaders.get(term))


node.after(node.random(200, 400), watch)
