"""The lessons' parser reads what the editor writes exactly as the author saw it."""

import random
from pathlib import Path

from defusedxml.ElementTree import fromstring

from lessons.authoring.page_editor.nodes import make_node, read_fragment, read_lesson
from lessons.diagrams.mermaid import draw_diagram
from tests.javascript.node import evaluate
from tests.tiers import choose_breadth, repeats

COURSE = sorted((Path(__file__).parents[2] / "lessons/text").glob("*.md"))
WRITE = """async (nodes) => {
  const { writeBlock } = await import("/static/js/editor/page/write_blocks.js");
  return nodes.map(writeBlock);
}"""
PIECES = [
    *"ab1 é漢😀  .,()[]!*_~`\\$#>+-=:|<&^\"'\u00a0",
    *("word", "1. ", "&amp;", "<a:b>", "<br />", "<!--", "-->", ":::", "---", "https://a.org/b_c"),
]
ATOMS = [
    make_node("formula", source="$x_1$"),
    make_node("footnoteCall", label="a"),
    make_node("hardBreak"),
]
MARKS = [
    *({"type": name} for name in ("bold", "bold", "italic", "italic", "strike", "code", "wrapped")),
    {"type": "link", "attrs": {"href": "lab:a?b=1&c=(2"}},
]


def write_paragraph(dice):
    leaves = [
        dice.choice(ATOMS) if dice.random() < 0.1 else {"type": "text", "text": dice.choice(PIECES)}
        for _ in range(dice.randint(1, 12))
    ]
    leaves = [leaf | {"marks": []} for leaf in leaves]
    for mark in sorted(dice.sample(MARKS, dice.randint(0, 5)), key=MARKS.index):
        start = dice.randrange(len(leaves))
        for leaf in leaves[start : start + dice.randint(1, 6)]:
            fits = "text" in leaf or mark["type"] not in ("code", "link")
            if fits and mark not in leaf["marks"]:
                leaf["marks"].append(mark)
    return make_node("paragraph", leaves)


def list_signs(node, path=""):
    """Each visible sign with its formats and the blocks around it."""
    marks = {mark.get("attrs", {}).get("href", mark["type"]) for mark in node.get("marks", ())}
    signs = node.get("text") or node["attrs"].get("source") or node["attrs"].get("label", "")
    own = [(sign, path, marks - {"wrapped"}) for sign in signs if not sign.isspace()]
    inside = (list_signs(child, f"{path}/{node['type']}") for child in node.get("content", ()))
    return own + [sign for signs in inside for sign in signs]


def test_random_words_with_random_formats_are_read_as_they_were_seen():
    dice, nodes = random.Random(1), []
    for _ in range(repeats(500, 50_000)):
        row = make_node("tableRow", [make_node("tableCell", [write_paragraph(dice)])])
        item = make_node("listItem", [write_paragraph(dice)])
        nodes += [
            write_paragraph(dice),
            make_node("heading", write_paragraph(dice)["content"], level=2),
            make_node("table", [row, row], rule=""),
            make_node("bulletList", [item, item], marker="-", tight=True),
        ]
    wrong = []
    for node, text in zip(nodes, evaluate(WRITE, nodes), strict=True):
        read = [block["node"] for block in read_fragment(text)["blocks"] if "node" in block]
        if [sign for block in read for sign in list_signs(block)] != list_signs(node):
            wrong.append(text)
    assert wrong == []


def test_every_block_of_the_course_can_be_rewritten():
    lessons = [read_lesson(file.read_text()) for file in COURSE[: choose_breadth(2, len(COURSE))]]
    nodes = [block["node"] for lesson in lessons for block in lesson["blocks"] if "node" in block]
    for node, text in zip(nodes, evaluate(WRITE, nodes), strict=True):
        [block] = read_fragment(text)["blocks"]
        assert list_signs(block["node"]) == list_signs(node), text


def test_an_edited_block_keeps_its_spelling():
    texts = [
        'It\'s "so", 5\\" and snake_case\nin [two](lab:a?b=1#c "T") lines.[^flp] <https://a.org/é>',
        "## Why *so* {#why}",
        "| a | b |\n|---:|---|\n| 1 | |",
        "| **read**<br>write | \\<br> |\n|---|---|",
        "3) One\n   * Two\n4) Three\\\n   lines",
        "> - Loose\n>\n> - ```py\n>   x\n>   ```",
        "[^a]: One.\n\n    Two.",
        ":::{note}\n$$\nx\n$$\n:::",
    ]
    assert evaluate(WRITE, [read_fragment(text)["blocks"][0]["node"] for text in texts]) == texts


def test_code_on_the_clipboard_is_told_from_markdown_and_prose():
    code = "# renew early\ndef renew(lease):\n    if lease.left < 2:\n        __send__(lease)"
    notes, yaml = "## Leases\n\n- *Renew* early\n- Or lose it", "# peers\nraft:\n  size: 3"
    shell = "# start it\netcd --name a \\\n  --data-dir /a\netcdctl get __key__"
    cases = [  # the text, whether an editor copied it, VS Code's mode, and the result
        (f"{code}\n", False, "", f"```\n{code}\n```"),
        (code, True, "python", f"```python\n{code}\n```"),
        (yaml, True, "", f"```\n{yaml}\n```"),
        (yaml, False, "", f"```\n{yaml}\n```"),
        (shell, False, "", f"```\n{shell}\n```"),
        ("- leader: takes writes\n  - follower: copies them", False, "", None),
        ("\tfor {\r\n\t\tx++\r\n\t}", True, "go", "```go\nfor {\n\tx++\n}\n```"),
        ("  __send__(a)\n", True, "python", "`__send__(a)`"),
        (code, True, "markdown", None),
        (notes, True, "", None),
        (notes, False, "", None),
        (f"```\n{code}\n```", False, "", None),
        ("# Leases\n\nA lease expires.\nIts holder renews it.", True, "", None),
        ("We need a majority, so\nq = n / 2 + 1\nfor these reasons:", False, "", None),
    ]
    script = """async (cases) => {
      const { readCode } = await import("/static/js/editor/pasted_code.js");
      return cases.map(([text, isFromEditor, mode]) => {
        // Node has no DOM, so this is the clipboard's HTML: one listing, or nothing.
        const listing = { tagName: "PRE", textContent: text, getAttribute: () => null };
        const querySelectorAll = () => (isFromEditor ? [listing] : []);
        const body = { textContent: text, querySelectorAll, querySelector: () => null };
        globalThis.DOMParser = class { parseFromString = () => ({ body }) };
        const data = { "text/plain": text, "vscode-editor-data": mode && JSON.stringify({ mode }) };
        return readCode({ getData: (type) => data[type] });
      });
    }"""
    assert evaluate(script, cases) == [case[-1] for case in cases]


def test_a_diagram_of_arrows_is_drawn_with_its_words_and_read_back():
    arrows = [["Ann (eu)", "end", 'vote; "me": #3'], ["end", "a < b?", ""]]
    script = """async (arrows) => {
      const { readArrows, writeArrows } = await import("/static/js/editor/diagram_arrows.js");
      const kinds = ["Sequence diagram", "Flowchart", "State diagram"];
      const sources = kinds.map((kind) => writeArrows(kind, arrows));
      return sources.map((one) => [one, readArrows(one).arrows, readArrows(`${one}\\n  %% a`)]);
    }"""
    for source, read, with_more in evaluate(script, arrows):
        assert (read, with_more) == (arrows, None)
        drawn = "".join(fromstring(draw_diagram(source)["svg"]).itertext())
        assert all(word in drawn for arrow in arrows for word in " ".join(arrow).split()), source
