"""Turns the exceptions that beginners meet into advice."""

import re
from typing import NamedTuple

from labs.sandbox.student.library.node import Node


class Advice(NamedTuple):
    error: str  # a pattern for the exception
    text: str  # may refer to the groups of `error`
    code: str = ""  # a pattern that the line must have too


NODE_METHODS = ", ".join(name for name in vars(Node) if not name.startswith("_"))
TOO_MANY = r"\(\) takes \d+ positional"
# The first that fits is given.
ADVICE = (
    Advice(
        rf"Message\.reply{TOO_MANY}",
        "msg.reply takes the fields by name, not in a dict. Write msg.reply(name=value).",
        code=r"reply\(\s*\{",
    ),
    Advice(
        rf"Message\.reply{TOO_MANY}",
        "Each value in a reply needs the name of its field, so write msg.reply(name=value). "
        "The task lists the names, and the reply's type is added for you.",
    ),
    Advice(
        rf"Node\.(send|call)(?:{TOO_MANY}|\(\) missing)",
        r"node.\1 takes the receiver, then the type, and then the fields by name, as in "
        r'node.\1("n2", "hello", count=1).',
    ),
    Advice(
        rf"Node\.(save|show){TOO_MANY}",
        r"node.\1 takes its values by name, as in node.\1(count=count).",
    ),
    Advice(
        r"(?:'Node' object has no attribute|NameError: name) 'reply'",
        "A reply belongs to the message that it answers, so write msg.reply(...).",
    ),
    Advice(
        r"'Node' object has no attribute '(?:run|start|main)'",
        "Remove this line. The cluster starts your node and calls its handlers for you.",
    ),
    Advice(
        r"'Node' object has no attribute '(\w+)'",
        rf"There is no node.\1. A node has id, nodes and peers, and the methods {NODE_METHODS}.",
    ),
    Advice(
        r"no field '(?:send|respond|response|answer|Reply|replay)'",
        "The method that answers a message is msg.reply(...).",
        code=r"\.(?:send|respond|response|answer|Reply|replay)\(",
    ),
    Advice(r"no field '(?:sender|source|client)'", "The sender of a message is msg.src."),
    Advice(
        r"no field '(\w+)'; it has ([\w, ]+)",
        r"This message has no field called \1. Its fields are: \2.",
    ),
    Advice(
        r"'dict' object has no attribute '(\w+)'",
        r'This value is a dict, so read it with ["\1"]. Only a message itself has its fields as '
        "attributes.",
    ),
    Advice(
        r"KeyError: '(body|src)'",
        r'Write msg.\1 here. Brackets read a field of the body directly, as in msg["type"].',
        code=r"msg\[",
    ),
    Advice(
        r"KeyError: ",
        "This key is missing. Check its spelling, or use .get(key, default). "
        "Note that the keys of a dict become strings when it is sent or saved.",
        code=r"\[",
    ),
    Advice(
        r"NameError: name '(node|Error)'",
        r"Add this line at the top of the file: from cluster import \1",
    ),
    Advice(
        r"NameError: name 'msg'",
        "msg exists only inside a function that has it as a parameter. Indent this line so that it "
        "belongs to the handler, and check the name of the handler's parameter.",
    ),
    Advice(r"NameError: name '(?:true|false|null)'", "Python writes True, False and None."),
    Advice(
        r"NameError: name '(\w+)'",
        r'The type of a message is a string, so it needs quotes: @node.on("\1").',
        code=r"node\.on\(\w",
    ),
    Advice(
        r"NameError: name '(\w+)'",
        r"Nothing is called \1 here. Check its spelling, and define or import it first. If it is a "
        r"field of the message, write msg.\1.",
    ),
    Advice(
        r"UnboundLocalError: .*?variable '(\w+)'",
        r"This function assigns to \1, which makes it a local variable that has no value yet. To "
        r"use the one outside, begin the function with: global \1",
    ),
    Advice(
        r"A Message cannot be sent",
        "This is the whole message. Pass one of its fields instead, as in msg.name.",
    ),
    Advice(
        r"A (?:function|method) cannot be sent",
        "One of these values is a function. Call it with (), or write msg.name if you mean a field "
        "of the message.",
    ),
    Advice(
        r"A (set|dict_keys|dict_values) cannot be sent",
        r"Messages and the disk hold JSON, which has no \1. Make it a list with sorted(...).",
    ),
    Advice(
        r"'list' object has no attribute '(?:add|update)'",
        "This value is a list, as is every sequence that was sent or saved. Convert it with "
        "set(...), or use append.",
    ),
    Advice(
        r"TypeError: .*'NoneType'",
        "node.load returns None until something has been saved. Give it a default, as in "
        'node.load("count", 0).',
        code=r"node\.load\([^,)]*\)",
    ),
    Advice(
        r"can only concatenate str",
        'Python does not add a string to another kind of value. Use an f-string: f"{a}-{b}".',
    ),
    Advice(
        r"'(?:str|list|int)' object is not callable",
        "The fields of a message are values, and so are node.id, node.nodes and node.peers. Remove "
        "the () after the name.",
        code=r"(?:node\.(?:id|nodes|peers)|msg\.(?!reply)\w+)\(\)",
    ),
    Advice(
        r"'await' outside async function",
        "Only an async function can use await, so begin this function with async def.",
    ),
    Advice(
        r"expected an indented block",
        "The line after a colon must be indented by four more spaces. A comment does not count.",
    ),
    Advice(
        r"IndentationError|TabError",
        "The lines of a block must begin in the same column. Indent with four spaces, not tabs.",
    ),
    Advice(
        r"invalid character '[\u2018\u2019\u201c\u201d]'",
        'These are typographic quotes, which phones often insert. Python needs straight ones: "',
    ),
    Advice(
        r"SyntaxError",
        "Name a field with = and without quotes, as in msg.reply(name=value).",
        code=r"""reply\((?:["']\w+["']\s*[:=]|\w+\s*:)""",
    ),
    # The library's own exceptions already end in advice.
    Advice(
        r"((?:An await is probably|Remove this await|Time is simulated|Name the \w+\b).*)", r"\1"
    ),
)


def explain_exception(failure: str, code: str) -> str:
    """Returns "" unless the mistake is a known one. `code` is the line that raised it."""
    for advice in ADVICE:
        if (match := re.search(advice.error, failure)) and re.search(advice.code, code):
            return match.expand(advice.text)
    return ""
