from cluster import node


@node.on("shout")
def shout(msg):
    print(msg.text)
