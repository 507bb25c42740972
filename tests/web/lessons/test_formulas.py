"""Formulas, tables, comments and addresses are shown as they were meant, or get a warning."""

import re
from importlib import import_module

import pytest
from django.apps import apps

from lessons.authoring import checklist
from lessons.content import former_maths, maths
from lessons.content.text import Text, inner, parse
from lessons.item_bank import question_store, standalone
from lessons.models import Question
from lessons.questions.rendering import words

pytestmark = pytest.mark.quick
TABLE = "| a | b |\n|---|---|\n"
QUESTION = """:type: single
:points: 1
:concepts: majority
{}

- [x] {{a}} Yes
- [ ] {{b}} No | Look again.
"""


def render(source):
    text = Text()
    return inner(source, 1, text), text


@pytest.mark.parametrize(
    ("source", "shown"),
    [
        ("$$\n\\begin{aligned}\nL &= r w \\\\\n  &= 40\n\\end{aligned}\n$$", "L =rw; =40"),
        (r"$$\begin{gather} x = 1 \\ 2y = 6 \end{gather}$$", "x=1 (1); 2y=6 (2)"),
        (r"$$\begin{split} a &= b \\ &= c \end{split}$$", "a =b; =c"),
        (r"$$x = 1 \\ 2y = 6$$", "x=1; 2y=6"),
        (r"$$x \tag{3} \label{x}$$", "x(3)"),
        (r"It sends $\text{<vote, 3>}$ to all.", "It sends <vote, 3> to all."),
        (r"$\bigl\lfloor n \bigr\rfloor \text{last\_term}$", "⌊n⌋last_term"),
        (r'$\mbox{5% of "last_term" & more}$', "5% of “last_term” & more"),
        (r"$$\text{if $x^2$ holds}$$", "if x² holds"),
        (r"$a \not\to b$", "a↛b"),
        (r"$\log_2 n$", "log_2n"),
        (r"$99% + 1% = 100%$", "99%+1%=100%"),
        ("We need\n$$\nr + w > n\n$$\nfor fresh reads.", "We need r+w>n for fresh reads."),
        ("With $$n$$ nodes for $5 or $6.", "With n nodes for $5 or $6."),
        (TABLE + "| $2|E|$ | wasteful |", "a b 2|E| wasteful"),
        (TABLE + "| `x | y` | pipe |", "a b x | y pipe"),
        (TABLE + "|$5|6$|", "a b $5 6$"),
        ("> | $|V|$ | b |\n> |---|---|\n> | 1 | 2 |", "|V| b 1 2"),
        ("Who?\n\n<!-- Key:\n\n- the longer log -->\n\nGuess.", "Who? Guess."),
        ("Who <!-- Ana --> wins?\n<!--\n\nBen\n-->", "Who wins?"),
        (r"`<!-- a -->` and \<!-- b -->", "<!-- a --> and <!-- b -->"),
    ],
)
def test_readers_see_what_was_meant(source, shown):
    html, text = render(source)
    assert (words(html), text.problems, text.warnings) == (shown, [], [])


@pytest.mark.parametrize(
    ("source", "line", "warning"),
    [
        ("One\n$a % b$", 2, "leaves out “% b”"),
        (r"$\boxed{a \\ b}$", 1, "run together"),
        (r"$\eqref{a}$", 1, "reference"),
        ("$2^64$", 1, "first character of “64”"),
        ("$a & b$", 1, "may not look"),
        ("One\nand $ n + 1 $", 2, "as it is typed"),
        (r"\(\frac{a}{b}\)", 1, "as it is typed"),
        ("A\n$$\nx\n$$\nand $$ \\wrong $$", 5, "Unknown command"),
        (TABLE + "| 1 | 2 | three |", 3, "“three” is left out"),
        ("<!-- never closed", 1, "see this comment"),
        ("<!--\n\n## Linked\n\n-->", 1, "see this comment"),
    ],
)
def test_a_loss_gets_a_warning_at_its_line(source, line, warning):
    _, text = render(source)
    [found] = text.warnings
    assert (found.line, text.problems) == (line, [])
    assert warning in found.what


def test_alignment_and_colour_need_no_inline_style():
    html, _ = render(r"$$\begin{aligned} \color{red} a &= \text{ style=} \end{aligned}$$")
    assert {"tex-right", "tex-left", "tex-red"} <= set(re.findall(r"tex-\w+", html))


@pytest.mark.parametrize("source", [r"\upalpha", r"\pmatrix{a & b}", r"\large x", "{" * 50 + "x"])
def test_a_rare_command_is_drawn_as_it_was_published(source):
    assert maths.mathml(source, "inline") == former_maths.convert_formula(source, "inline")
    assert render(f"${source}$")[1].problems == []


@pytest.mark.parametrize(
    ("source", "targets"),
    [
        ("See https://example.org/leases.", ["https://example.org/leases"]),
        (r"(https://example.org/Raft\_(algorithm))", ["https://example.org/Raft_(algorithm)"]),
        ('"www.example.org", or node.py', ["https://www.example.org"]),
        ("`https://example.org` [https://example.com](#top)", ["#top"]),
    ],
)
def test_a_bare_address_is_a_link(source, targets):
    assert re.findall('href="(.*?)"', render(source)[0]) == targets


def test_a_question_keeps_comments_and_addresses_as_text():
    question = question_store.parse_question("q", QUESTION.format("<!-- a --> www.example.org"))
    assert question.prompt_html == "<p>&lt;!-- a --&gt; www.example.org</p>\n"


def test_the_contents_show_a_formula_under_the_same_id(lesson_source):
    heading = parse(lesson_source(extra="\n## Why $2f+1$ servers suffice\n")).outline[-1]
    assert (heading.text, heading.id) == ("Why 2f+1 servers suffice", "why-servers-suffice")


def test_a_stored_prediction_keeps_its_key(lesson_source):
    guide = """
:::{guide} raft
1. Are $2f+1$ servers at www.example.org enough?
   - [x] Yes, for $f^2$
   - [ ] No

   Stop one. {see: crash}

   They are.
:::
"""
    assert parse(lesson_source(extra=guide)).parts[-1].steps[0].key == "2144b83c33ff363a"


def test_the_check_warns_of_a_formula_in_a_question(lesson, lesson_source):
    question = QUESTION.format("Is $a % b$ even?")
    source = lesson_source(extra=f"\n::::{{quiz}} z\n:::{{question}} q\n{question}:::\n::::\n")
    checked = checklist.check_lesson(lesson, source)
    [warning] = [found for found in checked.warnings if "% b" in found.what]
    assert (source.split("\n")[warning.line - 1], checked.errors) == ("Is $a % b$ even?", ())


def test_the_upgrade_renews_fingerprints_and_makes_no_version(instructor):
    question = question_store.parse_question("q", QUESTION.format(r"Is $a \not\to b$?"))
    [uid] = standalone.add_questions(instructor, [question])
    rows = Question.objects.filter(uid=uid).values_list("fingerprint", "words", "current")
    expected = rows.get()
    rows.update(fingerprint="of the former rendering", words="Is a/→b?")
    migration = import_module("lessons.migrations.0029_index_questions")
    migration.index_questions(apps, Question.objects.all())
    assert rows.get() == expected


@pytest.mark.parametrize(
    ("source", "words"),
    [
        (r"\text{\small vote}", "usual size"),
        (r"a\kern-3pt b", "negative space"),
        (r"\color{white}x", "colour of the text"),
        (r"a\\[2em]b", r"despite “\\[2em]”"),
        (r"\begin{smallmatrix}a\end{smallmatrix}", "despite “smallmatrix”"),
    ],
)
def test_a_lost_size_space_or_colour_gets_a_warning(source, words):
    [(warning, _)] = maths.convert_formula(source, "block").warnings
    assert words in warning


def test_small_capitals_and_thin_spaces_are_kept():
    formula = maths.convert_formula(r"\textsc{Commit}\!(x)", "inline")
    assert re.findall(r"tex-[\w-]+", formula.mathml) == ["tex-small-caps", "tex-closer"]
    assert not formula.warnings
