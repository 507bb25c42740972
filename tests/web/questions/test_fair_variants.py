"""Conditions for marks, nodes that are chosen, and what a rewrite of a question must not change."""

import re

import pytest

from academy.quizzes.regrades import question_changes
from lessons.item_bank import dealing, question_store, ranking, variant_stock
from lessons.item_bank.purposes import Purpose
from lessons.models import Question
from lessons.questions import registry, trials
from lessons.questions.model import VARIANT
from lessons.questions.variants import survey
from tests.web.exams.small_bank import write_sum
from tests.web.questions.course_questions import find_block

pytestmark = pytest.mark.django_db


def read(block):
    return question_store.read_block(block)[0]


def store(block):
    question = read(block)
    question_store.store_questions(None, [question])
    rows = Question.objects.filter(uid=question.uid)
    rows.update(secret="0" * 32)
    return rows.get().current


def deal_many(version, purpose):
    return [dealing.deal(version, str(seed), purpose)[VARIANT] for seed in range(30)]


def measure_gap(variant):
    """From the last entry that a quorum has to the first of the leader's own term."""
    return variant["values"]["own"] - sorted(variant["values"]["ends"])[2]


def stock_runs(version):
    stock = variant_stock.open_stock(version)
    for _ in range(20):
        variant_stock.add_run(stock)
    return stock.variants.all()


@pytest.mark.quick
def test_variants_for_marks_lie_on_both_sides_of_the_boundary_and_practice_stays_as_it_was():
    old = store(find_block("q-8-5-commit-index", without="for-marks"))
    new = store(find_block("q-8-5-commit-index"))
    marks, practice = deal_many(new, Purpose.MARKS), deal_many(new, Purpose.PRACTICE)
    assert set(map(measure_gap, marks)) == {0, 1}
    assert set(map(measure_gap, practice)) == {-1, 0, 1, 2}
    assert practice == deal_many(old, Purpose.PRACTICE)
    assert {dealing.find_purpose(old.question, variant["id"]) for variant in marks} == {"marks"}
    assert old.key == new.key and not question_changes.changes(old, new)


@pytest.mark.parametrize(
    ("uid", "trait", "allowed"),
    [
        ("q-8-3-predict-modulo", "answer", {8, 9, 10}),
        ("q-8-3-puzzle-stale-read", "steps", {5, 6, 7}),
    ],
)
def test_runs_that_are_too_easy_or_too_hard_are_not_dealt_for_marks(uid, trait, allowed):
    version = store(find_block(uid))
    variants, kind = stock_runs(version), registry.type_of(version.question.type)
    sizes = {kind.list_traits(one.dealt)[trait] for one in variants.filter(purpose=Purpose.MARKS)}
    assert sizes and sizes <= allowed


@pytest.mark.parametrize(
    ("uid", "is_demanding"),
    [
        ("q-8-5-commit-index", lambda question, dealt: measure_gap(dealt[VARIANT]) in (0, 1)),
        ("q-8-3-predict-modulo", trials.suits_marks),
    ],
)
def test_a_final_gets_demanding_variants_but_none_that_is_kept_for_marks(uid, is_demanding):
    version, question = store(find_block(uid)), read(find_block(uid))
    if dealing.is_simulated(version):
        stock_runs(version)
    seeds = [{version: str(seed)} for seed in range(20)]
    usual = [dealing.deal_paper(seed, Purpose.PRACTICE)[version] for seed in seeds]
    assert not all(is_demanding(question, dealt) for dealt in usual)
    for seed in seeds:
        dealt = dealing.deal_final(seed)[version]
        assert is_demanding(question, dealt)
        assert dealing.find_purpose(version.question, dealt[VARIANT]["id"]) == Purpose.PRACTICE
        again = dealing.deal_final(seed, {version.question.uid: [dealt[VARIANT]["id"]]})[version]
        assert again[VARIANT]["id"] != dealt[VARIANT]["id"]


def test_a_spare_that_practice_has_shown_never_moves_to_marks():
    old = store(find_block("q-8-3-puzzle-stale-read"))
    spare = stock_runs(old).filter(purpose=variant_stock.SPARE).first()
    variant_stock.fix_key(old)
    stock = variant_stock.open_stock(store(find_block(old.question.uid, without="for-marks")))
    variant_stock.store_variant(stock, spare.dealt, is_public=False)
    assert stock.variants.get().purpose == Purpose.PRACTICE


@pytest.mark.quick
@pytest.mark.parametrize(
    ("uid", "condition", "message"),
    [
        ("q-8-5-commit-index", "term > 99", "Fewer than 20 variants"),
        ("q-8-5-commit-index", "typo > 1", "no variable typo"),
        ("q-8-3-puzzle-stale-read", "answer > 1", "cannot use answer"),
        ("q-8-3-puzzle-stale-read", "steps >", "cannot be read"),
    ],
)
def test_a_faulty_condition_for_marks_is_refused(uid, condition, message):
    question = read(re.sub(":for-marks:.*", f":for-marks: {condition}", find_block(uid)))
    (problem,) = (survey if question.is_template else trials).find_problems(question)
    assert message in problem.what


def test_a_node_is_chosen_and_an_answer_that_was_typed_stays_right():
    old = store(find_block("q-8-2-gray-name", without="choose-row"))
    new, kind = store(find_block("q-8-2-gray-name")), registry.type_of("short")
    assert old.key == new.key and not question_changes.changes(old, new)
    for version in old, new:
        dealt = dealing.deal(version, "seed", Purpose.MARKS)
        asked = question_store.load_question(version, dealt)
        (key,) = kind.key_view(asked, dealt)["values"]
        assert [kind.grade(asked, dealt, typed).fraction for typed in (key, key[-1])] == [1, 1]
        nodes = kind.view(asked, dealt, key).get("nodes", [])
        assert [node["name"] for node in nodes if node["is_chosen"]] == [key] * (version == new)
        assert ("<table" in asked.prompt_html) == (version == old)
    assert kind.worth(asked)["guess"] == 0.25


def test_a_table_without_the_right_answer_is_refused():
    question = read(find_block("q-8-2-gray-name").replace("| web-", "| app-"))
    assert "cannot choose the right answer" in question.problems[0].what


def test_a_reworded_distractor_is_no_correction():
    block = find_block("q-8-5-check-retry")
    old, new = store(block), store(block.replace("a new sequence", "another sequence"))
    assert old.spec != new.spec
    assert old.key == new.key and not question_changes.changes(old, new)


def test_a_concept_that_others_build_on_is_asked_first():
    versions = [store(write_sum(f"q-{slug}", slug)) for slug in ("hybrid-clock", "majority")]
    candidates = [ranking.Candidate(version=version, part="") for version in versions]
    firsts = {ranking.rank_candidates(candidates, [], str(seed))[0].uid for seed in range(20)}
    assert firsts == {"q-majority"}
