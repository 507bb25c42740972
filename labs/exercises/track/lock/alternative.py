"""Reads before every change, and lets a lease last longer than it must."""

from cluster import Error, node


@node.on("acquire")
async def acquire(msg):
    row = await node.call("store", "read", key=msg.key)
    lock = row.value or {"token": -1, "held": False}
    if lock["held"] and row.age_ms < 1900:
        raise Error(Error.PRECONDITION_FAILED)
    new = {"token": lock["token"] + 1, "held": True}
    await node.call("store", "cas", key=msg.key, old=row.value, new=new)
    msg.reply(token=new["token"])


@node.on("release")
async def release(msg):
    lock = (await node.call("store", "read", key=msg.key)).value
    try:
        if lock["token"] == msg.token:
            await node.call("store", "cas", key=msg.key, old=lock, new=lock | {"held": False})
    except Error as error:
        if not error.definite:
            raise
    msg.reply()
