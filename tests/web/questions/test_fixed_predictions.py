"""The list of built-in predictions with a fixed key agrees with the course."""

import pytest

from lessons.content.course_files import FOLDER
from lessons.content.text import parse
from lessons.item_bank import dealing, question_store
from lessons.item_bank.fixed_predictions import DIGESTS, digest_settings
from lessons.item_bank.variant_stock import FIXED_SHARE
from lessons.questions import trials
from lessons.questions.prediction_cases import count_cases
from lessons.questions.variants.template import DISTINCT_MIN


def list_predictions():
    texts = (parse(path.read_text(encoding="utf-8")) for path in sorted(FOLDER.glob("*.md")))
    return [question for text in texts for question in text.questions if question.type == "predict"]


def can_be_memorised(question):
    variants = {}
    for number in range(trials.SURVEY_RUNS):
        dealt = dealing.deal_question(question, str(number))
        variants[dealing.get_variant_id(dealt)] = dealt
        hits, _ = trials.find_best_guess(question, variants.values())
        is_varied = count_cases(variants.values()) >= DISTINCT_MIN and hits < FIXED_SHARE * len(
            variants
        )
        if is_varied and not trials.is_key_told(question, variants.values()):
            return False
    return True


def survey_course():
    fixed = filter(can_be_memorised, list_predictions())
    return {question.uid: digest_settings(question) for question in fixed}


@pytest.mark.slow
def test_the_listed_predictions_are_stored_with_a_fixed_key():
    fixed = filter(question_store.has_fixed_key, list_predictions())
    assert {question.uid for question in fixed} == set(DIGESTS)


@pytest.mark.full
def test_the_list_has_every_prediction_that_can_be_memorised():
    assert survey_course().items() <= DIGESTS.items()


def test_runs_that_differ_only_in_a_time_that_decides_nothing_are_one_case():
    def make_run(number, answer):
        table = {"title": "The request", "rows": [[("page", "order")[number % 2], f"{number} s"]]}
        return {
            "told": [["Attempts", number % 3]],
            "tables": [table],
            "facts": {"measured": answer},
        }

    assert count_cases([make_run(number, number % 6) for number in range(30)]) == 6
    assert count_cases([make_run(number, number // 10) for number in range(30)]) == 30
