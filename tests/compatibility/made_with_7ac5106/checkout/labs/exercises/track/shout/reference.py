from cluster import node


@node.on("shout")
def shout(msg):
    msg.reply(text=msg.text.upper())
