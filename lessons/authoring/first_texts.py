"""The texts with which a new lesson begins."""

import json
import re
from itertools import pairwise

from lessons.content import line_ends
from lessons.content.text import parse

PAGE_WORDS_MIN = 250
PAGES_KEY = re.compile(r"^pages:.*\n(?:[ \t#}].*\n|\n)*", re.MULTILINE)
HEAD = """---
id: "{number}"
title: {quoted}
lead: ""
concepts: []
---
# {title}

"""
EXAMPLES = """Begin with a situation that the reader knows. Replace these words with your own, or \
paste them from Word or Google Docs.

## The first idea

Explain the idea, and then let the reader try it. To make a figure and a guide like the following, \
choose Figure and then Record a guide.

:::{{lab}} raft
:name: example
:figure: election
:caption: Five servers elect a leader.
When the leader stops, the other four servers elect a new one.
:::

:::{{guide}} example
:title: Replace the leader
1. What happens when the leader stops?
   - [ ] The cluster waits for it
   - [x] The others elect a new leader

   Wait for a leader, and then click it to stop it. {{see: crash then became_leader}}

   A follower's election timeout expired, and a majority voted for it.
:::

## Check what you have learned

::::{{quiz}} check-{name}
:::{{question}} q-{name}-votes
:type: single
:points: 1
How many of five servers must vote for a leader?

- [ ] {{a}} 2 | Two candidates could each get two votes.
- [x] {{b}} 3
- [ ] {{c}} 5 | Then one stopped server would prevent every election.
:::
::::
"""


def write_source(number: str, title: str, body: str) -> str:
    from lessons.pasting.html import escaped  # Django's setup should not load the HTML parser

    quoted = json.dumps(title, ensure_ascii=False)
    return HEAD.format(number=number, quoted=quoted, title=escaped(title)) + body


def add_pages(source: str) -> str:
    """Divides a long document into pages at its sections. Short sections share a page."""
    sections, lines = parse(source).sections, source.split("\n")
    starts, words = sections[:1], 0
    for previous, section in pairwise(sections):
        words += sum(len(line.split()) for line in lines[previous.line : section.line])
        if words >= PAGE_WORDS_MIN:
            starts.append(section)
            words = 0
    return mark_pages(source, [start.id for start in starts]) if len(starts) > 1 else source


def mark_pages(source: str, section_ids: list[str]) -> str:
    pages = "".join(f'  {json.dumps(id, ensure_ascii=False)}: ""\n' for id in section_ids)
    return source.replace("\n---\n", f"\npages:\n{pages}---\n", 1)


def set_pages(source: str, pages: dict[str, str]) -> str:
    head, dashes, body = line_ends.plain(source).partition("\n---\n")
    line = f"pages: {json.dumps(pages, ensure_ascii=False)}" if pages else ""
    return (PAGES_KEY.sub("", f"{head}\n") + line).rstrip("\n") + dashes + body


def append_page(source: str, id: str, title: str) -> str:
    """Ends the text with an empty page. Its heading gives it its title."""
    source = set_pages(source, {**dict(parse(source).matter.pages), id: ""})
    return f"{source.rstrip()}\n\n## {title} {{#{id}}}\n"


def write_examples(number: str) -> str:
    return EXAMPLES.format(name=number.replace(".", "-"))
