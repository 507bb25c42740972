"""Designs and briefs as people write them."""

import json
import re
from pathlib import Path

import pytest

from labs.catalog.studio.design import changed, plain, read_design
from labs.engine.errors import ParameterError
from labs.studio.brief_text import BriefError, parse_brief
from labs.studio.judge import judge
from labs.studio.library import starter
from labs.studio.problems import problems

pytestmark = pytest.mark.quick

MANUAL = (Path(__file__).parents[2] / "docs/extending/briefs.md").read_text(encoding="utf-8")
DESIGN, BRIEF = re.findall(r"```(?:json|yaml)\n(.*?)```", MANUAL, re.S)


def test_the_design_of_the_manual_meets_the_brief_of_the_manual():
    assert judge(read_design(DESIGN), parse_brief(BRIEF), explain=False).mark_percent == 100


def test_the_fixes_lead_from_an_empty_board_to_three_boxes():
    brief = parse_brief(BRIEF)
    design = starter(brief)
    for title in ("Add a service", "Add a database"):
        [problem] = problems(design, brief)
        assert problem.fix_title == title
        design = changed(design, problem.fix)
    assert problems(design, brief) == []


def test_parts_regions_and_zones_are_read_in_any_case():
    written = {"id": "Shop", "part": "Service", "region": "Tokyo", "zones": ["A", "b"]}
    [component] = read_design({"boxes": [written]}).boxes
    assert (component.id, component.part, component.region, component.zones) == (
        "Shop",
        "service",
        "tokyo",
        ("a", "b"),
    )


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_a_design_is_read_in_the_usual_encodings(encoding):
    design = read_design(DESIGN)
    assert read_design(json.dumps(plain(design)).encode(encoding)) == design


@pytest.mark.parametrize(
    ("old", "new", "said"),
    [
        ('"version": 1', '"version": 2', "version"),
        ('"service"', '"server"', "expected one of people"),
        ('"size": "medium"', '"machines": 99', "from 1 to 16"),
        ('"size": "medium"', '"work_ms": 0', "expected one of machines"),
        ('"w2"', '"w1"', "The id w1 is taken"),
        pytest.param("{", " " * 300_000 + "{", "at most 256 KiB", id="large"),
    ],
)
def test_what_is_no_design_is_refused_in_words(old, new, said):
    with pytest.raises(ParameterError, match=said):
        read_design(DESIGN.replace(old, new, 1))


def test_a_brief_may_come_from_a_word_processor():
    pasted = "\ufeff" + BRIEF.replace("\n", "\r\n").replace(": ", ":\xa0")
    assert parse_brief(pasted) == parse_brief(BRIEF)


@pytest.mark.parametrize(
    ("old", "new", "said"),
    [
        ("budget_dollars", "budget_dollar", "Did you mean `budget_dollars`"),
        ("peak_per_s: 20", "peak_per_s: many", "Expected a whole number, got a text"),
        ("peak_per_s: 20", "peak_per_s: 0", "of at least 1"),
        (", peak_per_s: 20", "", "`peak_per_s` is missing"),
        ("london", "paris", "expected one of dallas"),
        ("what: spike", "what: quake", "Expected one of crash"),
        ("data_ms: 20, ", "", "needs a store"),
        ("stale_s: 60", "later_only: [data]", "needs later_s"),
        ("stored_bytes: 200", "later_s: 5, later_only: [job]", "expected one of data"),
        ("work_ms: 40", "must_reach_service: true", "needs work_ms"),
        ("- name: term", "- recovery_s: 10\n    name: term", "before recovery_s is over"),
        ("name: borrow", "name: To borrow", "small letters"),
        ("budget_dollars: 250", "title: Again", "given twice"),
        ("The library", "The library: a case", "put quotes"),
        ("250", "*a", "Write each value out"),
    ],
)
def test_a_mistake_in_a_brief_is_told_with_its_line(old, new, said):
    with pytest.raises(BriefError, match=said) as raised:
        parse_brief(BRIEF.replace(old, new))
    assert raised.value.line == BRIEF[: BRIEF.index(old)].count("\n") + 1


@pytest.mark.parametrize("text", ["", "words", "- 1", "? [a]\n: 1", "\x00", "[" * 500])
def test_what_is_no_brief_is_refused(text):
    with pytest.raises(BriefError):
        parse_brief(text)


def test_a_brief_with_too_much_load_says_what_to_do():
    with pytest.raises(BriefError, match="raise scale"):
        parse_brief(BRIEF.replace("peak_per_s: 20", "peak_per_s: 900"))


def test_a_wrong_value_in_a_design_is_named_in_plain_words():
    with pytest.raises(ParameterError, match="At `boxes`: Expected a list, got a whole number"):
        read_design('{"boxes": 7}')
