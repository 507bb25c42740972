"""Each construct of other programs' Markdown, with the lesson's text and the remark for it."""

import re

import pytest

from lessons.pasting.documents import convert

TABLE = "| a | b |\n|---|---|\n"
KEPT = [
    'a **b** *c* ~~d~~ `e` [f](https://example.org/ "g") $|S| < n$',
    "- a\n  1. b\n- c\n\n> d\n>\n> > e",
    "```yaml\na:\n\n- b <!-- c --> %% d %% $$e$$ {{ site.f }}\n```",
    "> ```mermaid\n> graph LR\n> a-->b{{c}}\n> ```",
    "| a | b |\n|:-:|--:|\n| c | `d \\| e` |",
    "a == b == c, {x=1}, C++ and C++, 2^a+2^b, at 10:30:45 and `<!-- d -->`",
    "Note: a set {a, b} and the files {/\\*.md}",
]
CONVERTED = [
    (":material-check: :material-close:", "✓ ✗"),
    ("[a][b][^1]\n\n[^1]: c\n[b]: https://b.org", "[a](https://b.org)[^]\n\n[^]: c"),
    ("  a  b\n---  ----\n  c  d e", TABLE + "| c | d e |"),
    ("<table>\n<tr><td>a<td>b</tr>\n\n    <tr><td>c<td>d\n</table>", TABLE + "| c | d |"),
    ("#. ~a b~\n#. c", "1. ~~a b~~\n2. c"),
    ("2<sup>64</sup> H~2~O 2^10^ <kbd>q</kbd> ++ctrl+c++ :tada:", "2⁶⁴ H₂O 2¹⁰ `q` `ctrl+c` 🎉"),
    ("List<T>, <vote, 3>, a<b and c>d <b>e</b>", r"List\<T>, \<vote, 3>, a\<b and c>d **e**"),
    ("a<br>b\nc", "a\\\nb c"),
    (TABLE + "| c<br>d | e |", TABLE + "| c<br>d | e |"),
    ("- [x] a\n- [ ] b", "- ☑ a\n- ☐ b"),
    (
        "[a][b] www.example.org\n\n[b]: https://b.org",
        "[a](https://b.org) [www.example.org](http://www.example.org)",
    ),
    ('<div align="center" markdown="1">\n**a**\n## b\n</div>', "**a**\n\n## b"),
    ("<table><tr><th>a<th>b\n<tr><td>$n$<td>d</table>", TABLE + "| $n$ | d |"),
    (TABLE + "| $|S|$ | `c|d` |", TABLE + r"| $\vert S\vert$ | `c\|d` |"),
    (TABLE + "| $5 | $6 |\n: Cost {#tbl-a}", TABLE + "| \\$5 | \\$6 |\n\nCost"),
    (
        r"We assume $ k \le m $, \\(a\\), $`b`$ and $$c$$.",
        r"We assume $k \le m$, $a$, $b$ and $c$.",
    ),
    ("$5 or $ 6 or 7$, $A_B and $C", r"\$5 or \$ 6 or 7\$, \$A_B and \$C"),
    ("So\n$$\na\n- b\n$$ {#eq-a}\nholds.", "So\n\n$$a - b$$\n\nholds."),
    ("> $$\n> a = 99%\n> $$", r"> $$a = 99\%$$"),
    ("```math\na_1\n```\n\n\\[\nb_2\n\\]\n\n\\[3\\]", "$$a_1$$\n\n$$b_2$$\n\n\\[3\\]"),
    ("\\begin{align}\na &= b\n\\end{align}", r"$$\begin{align} a &= b \end{align}$$"),
    (
        "a[^1] b^[Inline.]\n\n[^1]: Hourly.\n\n    More.",
        "a[^] b[^]\n\n[^]: Hourly.\n\n    More.\n\n[^]: Inline.",
    ),
    ("[a](#hot-keys)\n## Hot keys", "[a](#hot-keys)\n\n## Hot keys {#hot-keys}"),
    ("## 1. Ü\n## 1. Ü\n[a](#1-ü-1)", "## 1. Ü {#u}\n\n## 1. Ü {#u-2}\n\n[a](#u-2)"),
    ("## A {#sec-x .wide}\n@sec-x [[#A|b]]", "## A {#a}\n\n[A](#a) [b](#a)"),
    ('## A\n<a name="x"></a>\n## B\n[c](#x)', "## A {#a}\n\n## B {#b}\n\n[c](#b)"),
    ("(a)=\n## B\n[c](#a)\n```{math}\n:label: d\ne\n```", "## B {#b}\n\n[c](#b)\n\n$$e$$"),
    ("Term\n: Meaning", "**Term**\n\nMeaning"),
    ('``` py title="a.py"\nb\n```', "**a.py**\n\n```py\nb\n```"),
    ("{% highlight go %}\na := <-b\n{% endhighlight %}", "```go\na := <-b\n```"),
    ("{% raw %}\n```\n{% if a %}\n```\n{% endraw %}", "```\n{% if a %}\n```"),
    (":::: columns\n::: {.column}\n- [a]{.big}\n:::\n::::\n\n. . .\n\nb", "- a\n\nb"),
    ("```{mermaid}\n%%| fig-cap: A\ngraph LR\n```", "```mermaid\ngraph LR\n```\n\n*A*"),
]
REMARKED = [
    ("(a) b\n(b) c", "1. b\n2. c", "letters"),
    ("e\n\n| a | b |\n| c | d |", f"e\n\n{TABLE}| c | d |", "header"),
    ("> [!WARNING]\n> a", "> **Warning**\n>\n> a", "Callouts"),
    (
        '!!! note "Jitter"\n\n    a **b**\n\n\n    c\nd',
        "> **Jitter**\n>\n> a **b**\n>\n> c\n\nd",
        "Callouts",
    ),
    ('=== "Go"\n\n    ```go\n    a\n    ```', "> **Go**\n>\n> ```go\n> a\n> ```", "tabs"),
    ("::: {.callout-tip}\n## Why\na\n:::\nb", "> **Tip: Why**\n>\n> a\n\nb", "Callouts"),
    ("{: .warning }\na", "> **Warning**\n>\n> a", "Callouts"),
    ("> a\n{: .prompt-tip }", "> **Tip**\n>\n> a", "Callouts"),
    (TABLE + "| c | d | e |", TABLE + r"| c | d \| e |", "more cells"),
    ('<img src="bits.png" alt="The bits" width="300">', "(Missing picture: The bits)", "ZIP"),
    ("![bg left:40% w:20](https://example.org/a.png)", "(Missing picture: a.png)", "not fetched"),
    ("[a](b.md) [c](javascript:d) [[e]]", "a c e", "plain text"),
    ("==a==", "**a**", "Highlighted"),
    ("## a\n### b\n#### c", "## a\n\n### b\n\n**c**", "two levels"),
    ("* TOC\n{:toc}\n\n[TOC]\n\na", "a", "contents"),
    ("a [@flp]", r"a \[@flp\]", "Citations"),
    ("a\n\n[^1]: b", "a", "nothing refers"),
    ("```{python}\n#| label: a\nb\n```", "```python\nb\n```", "not run"),
    ("$\\newcommand{\\f}[1]{g(#1)}$\n\n$\\f{x}$", "$g({x})$", "macros"),
    (r"$\def\a{\a\a}\a$", r"`\a`", "could not be read"),
    ("{% include ../../secret.txt %}", "(Missing file: ../../secret.txt)", "included"),
    ("{{< quote >}}\na\n{{< /quote >}}", "a", "between them was kept"),
    (
        '<Tabs>\n  <TabItem value="a" label="Go">\n    b\n\n    ```go\n    c\n    ```\n'
        "  </TabItem>\n</Tabs>",
        "> **Go**\n>\n> b\n>\n> ```go\n> c\n> ```",
        "tabs",
    ),
    (
        "````{admonition} Why\n:class: tip\n```{code-block} go\n:linenos:\na\n```\n````",
        "> **Tip: Why**\n>\n> ```go\n> a\n> ```",
        "Callouts",
    ),
    ("```{warning} a\nb {math}`c`\n```", "> **Warning**\n>\n> a b $c$", "Callouts"),
]
UNKNOWN = [
    '<Quiz id="a" />',
    "{{ year }}",
    "{{#title A}}",
    "See {ref}`a`.",
    "```{list-table}\n* - a\n```",
    "::youtube[a]",
    "\\textbf{a}",
    ".. note:: a",
    "{--a--}",
]
PRIVATE = [
    "<!-- secret -->",
    "text <!-- secret\n\n# secret\n```\n-->",
    "> - <!--\n> secret -->",
    "text%%secret\n\nsecret%%",
    "{% comment %}\nsecret\n{% endcomment %}",
    "{% if site.key %}{% if a %}secret{% endif %}secret{% endif %}",
    "{% if site.key %}{% raw %}{% endif %}{% endraw %}secret{% endif %}",
    "{::comment}secret{:/}",
    "{>> secret <<} {# secret #}",
    "text\n[//]: # (secret (secret))",
    "::: {.notes}\n::: tip\nsecret\n:::\nsecret\n:::",
    "::: notes\nsecret\n:::",
    '::: {.content-visible when-profile="staff"}\nsecret\n:::',
    '## secret {visibility="hidden"}\n\nsecret\n\n## Next',
    '<aside class="notes">\n\nsecret\n\n</aside>',
    '<style>.key { display: none }</style>\n\n<p class="key">secret</p>',
    "$$\na % secret\n$$",
    "```mermaid\ngraph LR\n%% secret\n```",
    "```{r, echo = FALSE}\nsecret\n```",
    "{/* secret\n\nsecret */}",
    "{{% note %}}\nsecret\n{{% /note %}}",
    "{{< speaker_note >}}secret{{< /speaker_note >}}",
    "<Notes>\nsecret\n</Notes>",
    "^ A secret for Deckset",
    "<!-- .slide: class='a' -->\nNotes:\nsecret\n\n- secret\n\n---",
    '<!-- .slide: data-visibility="hidden" -->\n# secret\n\n---',
    "```{note}\na\n% secret\n```",
    "```{code-cell} python\n:tags: [remove-cell]\nsecret\n```",
]
SOLUTIONS = [
    "> [!tip] Solution\n> secret",
    "<!-- BEGIN SOLUTION -->\nsecret\n<!-- END SOLUTION -->",
    "```go\na()\n// BEGIN SOLUTION\nsecret\n// END SOLUTION\n```",
    "```py\na()\nb = secret # SOLUTION\n```",
    "<details><summary>Show the answer</summary>\n\n==secret==\n</details>",
    '??? success "Solution"\n\n    secret',
    "!!! solution\n    secret",
    "> [!check]- Answer\n> secret",
    "::: {.solution}\n::: tip\nsecret\n:::\nsecret\n:::",
    "::: {#sol-a}\nsecret\n:::",
    '::: {.callout-tip collapse="true"}\n## Solution\nsecret\n:::',
    "> secret\n{: .solution}",
    "````{solution} a\n:class: dropdown\n```py\nsecret\n```\n````",
    "```{solution-start} a\n```\nsecret\n```{solution-end}\n```",
    "```{dropdown} Answer\nsecret\n```",
    "{{< solution >}}secret{{< /solution >}}",
    "<Solution>\nsecret\n</Solution>",
]


def read(notes):
    document = convert(notes.encode(), "notes.md")
    return re.sub(r"note-\w{8}", "", document.text), " ".join(document.remarks)


@pytest.mark.parametrize(("notes", "expected"), [*zip(KEPT, KEPT, strict=True), *CONVERTED])
def test_what_a_lesson_can_say_needs_no_remark(notes, expected):
    assert read(notes) == (expected, "")


@pytest.mark.parametrize(("notes", "expected", "remark"), REMARKED)
def test_anything_else_gets_the_nearest_construct_and_a_remark(notes, expected, remark):
    text, remarks = read(notes)
    assert text == expected
    assert remark in remarks


@pytest.mark.parametrize("private", PRIVATE)
def test_comments_and_speaker_notes_are_left_out(private):
    document = convert(f"Before\n\n{private}\n\nAfter".encode(), "notes.md")
    assert "secret" not in repr(document) and "secret" in repr(document.omissions)
    assert document.text.startswith("Before") and document.text.endswith("After")
    assert any("left out" in remark["text"] and remark["places"] for remark in document.report)


@pytest.mark.parametrize("solution", SOLUTIONS)
def test_a_solution_is_left_out_and_nothing_else_is_said_about_it(solution):
    document = convert(f"Before\n\n{solution}\n\nAfter".encode(), "notes.md")
    assert "secret" not in repr(document) and "secret" in repr(document.omissions)
    assert document.text.startswith("Before") and document.text.endswith("After")
    [remark] = document.report
    assert "solution" in remark["text"].lower() and remark["places"]


@pytest.mark.parametrize("markup", UNKNOWN)
def test_unknown_markup_gets_a_remark_at_its_place(markup):
    [remark] = convert(f"Before\n\n{markup}\n\nAfter".encode(), "notes.md").report
    assert "does not understand" in remark["text"]
    assert [place["line"] for place in remark["places"]] == [3]


@pytest.mark.parametrize("opening", ["<!--", "%%", "::: notes", "{/*", "# BEGIN SOLUTION"])
def test_a_comment_that_is_never_closed_stays_private(opening):
    text, remarks = read(f"Before\n\n{opening}\nsecret")
    assert text == "Before" and "never closed" in remarks


@pytest.mark.parametrize(
    ("notes", "title", "text"),
    [
        ("# Beats\n\n## Silence\n\na", "Beats", "## Silence\n\na"),
        ("---\ntitle: Read repair\n---\n\n## On the way", "Read repair", "## On the way"),
        ("---\ntitle: A: b\nkey: c\n---\n# A: b\nd", "A: b", "d"),
        ("---\nmarp: true\n---\n# A\nb\n<!-- c -->\n---\n# D\ne\nf", "A", "b\n\n## D\n\ne\\\nf"),
        ("# A\n# B", "notes", "## A\n\n## B"),
    ],
)
def test_notes_name_their_lesson(notes, title, text):
    document = convert(notes.encode(), "notes.md", titled=True)
    assert (document.title, document.text) == (title, text)
