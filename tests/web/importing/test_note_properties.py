"""Generated notes mix the dialects and nest their blocks. Every word in them is unique, so each
can be followed to the reader's page.
"""

import random
import re
from html import unescape
from itertools import count
from textwrap import indent

import pytest

from lessons.authoring.first_texts import write_source
from lessons.content.sections import html_of
from lessons.content.text import parse
from lessons.pasting.documents import convert
from tests.tiers import sample

# W is a word that readers must see, S a secret, and L a word that may go if the report names it.
# I is a line of INLINE, B any blocks, and N a number.
INLINE = [
    *["W W", "**W**", "*W*,", "__W *W*__", "~~W~~", "==W==", "`W|W`", "<W>", "<W, W>", "W<br>W"],
    *["<b>W</b>", "<kbd>W</kbd>", "W<sup>W</sup>", "<span class='x'>W</span>", "[W]{.x}", "{W}"],
    *["[W](https://example.org/)", "[W](L.md)", "[[L|W]]", "[[W]]", "[W]", "[@W]", "W^[W W]"],
    *["![W](L.png)", "![[W.png|30]]", "<img src='https://example.org/L' alt='W'>", "{{ W }}"],
    *[r"$\text{W}$", r"$ |\text{W}| $", r"\(\text{W}\)", r"$\nonsense W$", "W & W", "W: W", "#W"],
    *["W <!-- S --> W", "W %%S%%", "W <span hidden>S</span>", "W {% L %}", "W | W", "W :tada:"],
]
BLOCKS = [
    *["I", "I\nI", "## I", "#### I", "W I\n===", "W\n: I", "```py\nW\n\n- W\n```", "*[W]: W"],
    *["| W | W |\n|---|--:|\n| I | I |\n| W |", "<table>\n<tr><td>I</td><td>W</td></tr>\n</table>"],
    *["$$\n\\text{W}\n$$", "W[^N]\n\n[^N]: W **W**", "W\n\n[^L]: S", "I\n{: .note }"],
    *["W <!--\nS\n\nS\n-->", "W\n\n::: notes\nS\n:::", "W\n\n[L]: https://example.org/"],
]
CONTAINERS = [
    *["> B", "> [!tip] I\n> B", "- I\n\n  B\n- I", "7. I\n\n   B", '!!! note "W"\n\n    B'],
    *['=== "W"\n    B', '::: {.callout-note title="W"}\nB\n:::', "<div>\n\nB\n\n</div>"],
    "<details><summary>W</summary>\n\nB\n\n</details>",
]


def generate_notes(seed):
    dice, numbers = random.Random(seed), count()

    def write_blocks(depth):
        shapes = [dice.choice(CONTAINERS if dice.random() < depth / 4 else BLOCKS) for _ in "123"]
        return re.sub(
            r"(?m)^([> ]*)B$",
            lambda slot: indent(write_blocks(depth - 1), slot[1], lambda line: True),
            "\n\n".join(shape.replace("N", str(next(numbers))) for shape in shapes),
        )

    text = re.sub("I", lambda _: " ".join(dice.sample(INLINE, 2)), f"# W\n\n{write_blocks(2)}")
    return re.sub("[WSL]", lambda kind: f"{kind[0].lower()}{next(numbers)}z", text)


def find_words(kind, text):
    return set(re.findall(rf"{kind}\d+z", text))


@pytest.mark.parametrize("seed", sample(range(300), 25))
def test_no_word_is_lost_without_a_remark_and_no_secret_is_shown(seed):
    notes = generate_notes(seed)
    document = convert(notes.encode(), "notes.md", titled=True)
    lesson = parse(write_source("9.1", document.title, document.text))
    page = lesson.title + "".join(html for part in lesson.parts for html in html_of(part))
    shown = unescape(re.sub("<[^>]*>", "", page))
    assert not lesson.problems
    folded = [one.source for one in document.omissions] if "<details>" in notes else []
    assert not find_words("w", notes) - find_words("w", f"{shown} {folded}")
    assert folded or not find_words("l", notes) - find_words("l", f"{shown} {document.report}")
    assert not find_words("s", repr(document))
    assert find_words("s", notes) == find_words("s", " ".join(o.source for o in document.omissions))
    assert not find_words("s", notes) or "left out" in " ".join(document.remarks)
    assert not re.search(r"[\ue000-\ue003]|\*\*|:::|!!!|\[!|\[\^|</|```", shown)
