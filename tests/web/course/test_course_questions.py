"""The course's own bank of questions: whole, mixed, teaching, and not to be answered by its
form.
"""

import re
from collections import Counter

import pytest

from labs.catalog import slugs
from lessons.item_bank.skills import read_label
from lessons.questions import item_flaws, registry
from lessons.questions.labs import trial_runs
from tests.web.course.course_text import LESSONS

BANK_MIN = 220
ASKED = range(12, 21)
PREDICT_MIN, ORDERS_MIN = 18, 15
PREDICTED = set(slugs()) - {"tickets", "tradeoffs"}


@pytest.fixture(scope="module")
def texts():
    return {file.number: file.text for file in LESSONS}


@pytest.fixture(scope="module")
def bank(texts):
    return [question for text in texts.values() for question in text.questions]


def test_the_bank_is_as_large_as_promised(bank):
    types = Counter(question.type for question in bank)
    assert len(bank) >= BANK_MIN
    assert types["predict"] >= PREDICT_MIN
    assert types["ordering"] + types["causal"] >= ORDERS_MIN
    unused = {"exercise", "bug", "essay", "fileupload"}  # these need a sandbox or a person
    unused.add("oncall")  # the routes have the incidents themselves
    unused.add("mutant")  # the site writes these
    assert set(types) | {"truefalse"} == set(registry.types()) - unused
    assert {question.spec["lab"] for question in bank if question.type == "predict"} == PREDICTED


def test_every_lesson_has_a_quiz_with_a_mix_of_types(texts):
    assert len(texts) == 11
    for number, text in texts.items():
        quiz = next(one for one in text.quizzes if one.name == f"check-{number.replace('.', '-')}")
        assert quiz.size in ASKED, number
        types = Counter(question.type for question in quiz.questions)
        assert len(types) >= 6, (number, types)
        assert max(types.values()) <= 0.6 * len(quiz.questions), (number, types)


def test_questions_drawn_in_each_others_place_are_worth_the_same(texts):
    for text in texts.values():
        for quiz in text.quizzes:
            worth = {}
            for question in quiz.questions:
                worth.setdefault(question.pool, set()).add(question.points)
            assert [pool for pool, points in worth.items() if pool and len(points) > 1] == [], (
                quiz.name
            )


def test_each_option_has_feedback_of_its_own(bank):
    for question in bank:
        said = [item.feedback for item in question.items]
        if question.type in ("single", "multiple"):
            assert all(said) and len(set(said)) == len(said), question.uid
        elif question.type in ("numeric", "short"):
            assert all(item.feedback for item in question.items if not item.right), question.uid


def test_no_question_is_answered_by_its_form(bank):
    with trial_runs(False):  # test_course_variants.py tries the variants
        assert [str(problem) for question in bank for problem in item_flaws.tells(question)] == []
    singles = [question for question in bank if question.type == "single"]
    chance = sum(1 / len(question.items) for question in singles) / len(singles)
    # whoever picks the longest choice is no better than luck
    assert sum(map(item_flaws.longest, singles)) / len(singles) < chance + 0.05


def test_every_question_for_a_draft_says_what_it_asks_for(bank):
    for question in bank:
        if registry.is_quick(question.type) and not registry.type_of(question.type).skill:
            assert read_label(question.source), question.uid


def test_a_prediction_leaves_the_question_and_the_worked_numbers_to_its_run(bank):
    for question in bank:
        if question.type == "predict":
            assert "?" not in question.prompt_html, question.uid
            assert not re.search(r"\d\s*=\s*\d", question.why), question.uid


def test_no_two_questions_differ_in_their_numbers_alone(bank):
    assert item_flaws.twins(bank) == []


def test_what_a_form_gives_away_is_found(bank):
    """The other way round: the checks above can fail."""
    from dataclasses import replace

    single = next(
        question for question in bank if question.type == "single" and not question.is_template
    )
    wordy = tuple(
        replace(item, text=item.text + " and a great deal more than that") if item.right else item
        for item in single.items
    )
    assert "much the longest" in str(next(item_flaws.tells(replace(single, items=wordy))))
    catch_all = (replace(single.items[0], text="All of the above"), *single.items[1:])
    assert "about the other choices" in str(
        next(item_flaws.tells(replace(single, items=catch_all)))
    )
    assert "explains nothing" in str(next(item_flaws.tells(replace(single, type="causal", why=""))))
    assert (
        item_flaws.twins(
            [single, replace(single, uid="q-again", source=single.source.replace("1", "2"))]
        )
        != []
    )
