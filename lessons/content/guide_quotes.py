"""The numbers that the result of a guide's step quotes, as `{p99}` or `{p99 before}`.

Only the reader's own run has their values. A sentence that quotes one is therefore hidden until
static/js/guide/quotes.js has filled it in, and is left out on paper.
"""

import re

QUOTE = re.compile(
    r"<code\b.*?</code>|<[^>]*>|\{(?P<quoted>[a-z][a-z0-9_-]*(?:\sbefore)?)\}", re.DOTALL
)
# the ends of sentences and of blocks, in HTML
BREAK = re.compile(r"((?<=[.!?])\s+(?![^<]*(?:>|</(?:code|em|strong|a)>))|</?(?:p|li|td|th)>)")


def list_quotes(html: str) -> list[str]:
    return [" ".join(found["quoted"].split()) for found in QUOTE.finditer(html) if found["quoted"]]


def mark_quotes(html: str) -> str:
    return "".join(
        f'<span class="guide-quote" hidden>{QUOTE.sub(mark_place, sentence)}</span>'
        if list_quotes(sentence)
        else sentence
        for sentence in BREAK.split(html)
    )


def mark_place(found: re.Match[str]) -> str:
    if not found["quoted"]:
        return found[0]
    return f'<span data-quote="{" ".join(found["quoted"].split())}">{found[0]}</span>'
