"""For each rule of the brief, the reference with that rule broken."""

from labs.exercises.definition import Wrong, by_sentence

REPLY, SLEEPS = "msg.reply(echo=msg.echo)", ("def echo", "async def echo")
SHARED = "global last; last = msg.echo; await node.sleep(20); msg.reply(echo=last)"

WRONG = by_sentence(
    {
        "answers every request": [
            Wrong("returns", "answered", ((REPLY, "return msg.echo"),), "one"),
            Wrong("misspelled", "keeps-running", (("msg.echo", "msg.ecko"),), "one"),
            Wrong(
                "no-reply-id",
                "answered",
                (("msg.reply(", 'node.send(msg.src, "echo_ok", '),),
                "one",
            ),
            Wrong(
                "stops-after-8-s",
                "answered",
                ((REPLY, f"if node.now() < 8000: {REPLY}"),),
                "long-run",
            ),
        ],
        "which is any JSON value": [
            Wrong("skips-empty", "answered", ((REPLY, f"if msg.echo: {REPLY}"),), "values"),
            Wrong(
                "skips-none", "answered", ((REPLY, f"if msg.echo is not None: {REPLY}"),), "values"
            ),
        ],
        "the same value in the field `echo`": [
            Wrong("other-field", "well-formed", (("(echo=", "(value="),), "one"),
            Wrong("makes-text", "same-value", (("msg.echo", "str(msg.echo)"),), "values"),
        ],
        "A client waits 1 s": [
            Wrong("slow", "answered", (SLEEPS, (REPLY, f"await node.sleep(1000); {REPLY}")), "one"),
        ],
        "Several clients may ask at the same time": [
            Wrong("one-variable", "same-value", (SLEEPS, (REPLY, SHARED)), "crowd"),
        ],
    }
)
