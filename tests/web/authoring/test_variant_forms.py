"""Variants in the question's form."""

import json
import re

import pytest

from lessons.questions import form_values, written

QUORUM = """:type: single
:points: 1
:let-sizes: 2 of 1..9
:why: It is {{ sizes[0]*1 + sizes[1]*1 }}.
:let-n: 9..12
Do **{{ sizes[0] }}** and {{ sizes[1] }} of $n = {{ n }}$ overlap?

- [if sizes[0] + sizes[1] > n] {a} Yes | Add them.
- [if n >= sizes[0] + sizes[1]] {b} No | Add them.
"""


@pytest.fixture
def ask(as_user, instructor):
    client = as_user(instructor)
    return lambda what, **fields: client.post(
        f"/lessons/questions/{what}/", {"number": "9.1", **fields}
    ).json()


def fill_form(variables=(("rate", "10..90"),), **options):
    return json.dumps(
        {
            "uid": "q",
            "options": {"type": "numeric", "points": "1", "why": "So {{ 2*rate*3 }}.", **options},
            "prompt": "What is 2*{{ [rate][0] }}*3?",
            "rows": [
                {"mark": "x", "text": "{{ 2*rate*3 }}"},
                {"text": "{{ rate*2 }}", "feedback": "Triple {{ 1*rate*2 }}."},
            ],
            "variables": [{"name": name, "values": values} for name, values in variables],
        }
    )


def test_the_preview_shows_variants_with_their_key_mistakes_and_solution(ask):
    rates = set()
    for variant in range(3):
        preview = ask("check", question=fill_form(), variant=variant)["preview"]
        rates.add(rate := int(re.search(r"What is 2\*(\d+)\*3", preview)[1]))
        for words in (f"<b>right</b> {6 * rate}", f"Triple {2 * rate}.", f"So {6 * rate}."):
            assert words in preview
    assert len(rates) > 1


def test_no_variable_or_setting_is_dropped_silently(ask):
    rate = ("rate", "10..90")
    for form, message in (
        (fill_form([rate, ("Max rate", "1")]), "cannot be called 'Max rate'"),
        (fill_form([rate, rate]), "Two variables are called rate"),
        (fill_form([rate, ("", "1..5")]), "has no name"),
        (fill_form([rate, ("n", " ")]), "n has no values"),
        (fill_form([("", "")], decimals="1"), "“Decimal places” needs a variable"),
        (fill_form(type="essay"), "has no variables"),
    ):
        assert message in ask("check", question=form)["problems"][0]
    opened = ask("open", uid="q", content=f":let-n: 3\n{QUORUM}")["question"]
    assert [row["name"] for row in opened["variables"]] == ["n", "sizes", "n"]


def test_formulas_and_conditions_survive_retyping():
    values = form_values.from_written(written.read("q", QUORUM))
    assert values.rows[1]["condition"] == "n >= sizes[0] + sizes[1]"
    values.is_markdown = False
    assert written.block(form_values.to_written(values)) == f":::{{question}} q\n{QUORUM}:::"
    values.variables.reverse()
    assert ":let-n: 9..12\n:let-sizes:" in written.block(form_values.to_written(values))


def test_without_variables_braces_are_text_and_the_form_is_plain(ask):
    checked = ask("check", question=fill_form([], type="single", **{"show-choices": ""}))
    assert "{{ 2*rate*3 }}" in checked["preview"] and "no variables" in checked["warnings"][-1]
    assert "Right if" not in str(checked["form"])
