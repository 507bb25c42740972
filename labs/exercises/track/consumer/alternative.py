"""One payment at a time, with a list of ids for each account. The broker does all retrying."""

from contextlib import suppress

from cluster import Error, node


@node.on("payment")
async def payment(msg):
    seen = f"seen {msg.account}"
    with suppress(Error):
        old = (await node.call("db", "read", keys=[msg.account, seen])).values
        balance, ids = old[msg.account] or 0, old[seen] or []
        if msg.id not in ids:
            new = {msg.account: balance + msg.amount, seen: [*ids, msg.id]}
            await node.call("db", "write", values=new, expect=old)
        await node.call("broker", "ack", receipts=[msg.receipt])
