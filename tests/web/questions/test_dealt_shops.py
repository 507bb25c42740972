"""Predictions whose run a dealer sets up: “What do the customers see?”."""

import pytest
from django.template.loader import render_to_string

from labs.catalog.studio.customers.topics import TOPICS
from labs.studio.library import briefs
from lessons.course.embeds import find_lab_info
from lessons.item_bank import question_store, variant_stock
from lessons.item_bank.purposes import Purpose
from lessons.models import Question
from lessons.questions.trials import SURVEY_RUNS
from lessons.questions.types.predict import TYPE
from tests.web.course.course_text import LESSONS
from tests.web.questions.course_questions import find_block

SOURCE = ":type: predict\n:lab: studio\n:show: rules, shop, events\n:measure: customers\n{}\nLook."


def parse(options):
    return question_store.parse_question("q-1", SOURCE.format(options))


def test_each_dealer_has_a_quiz_in_the_lesson_of_its_chapter():
    quizzes = {
        quiz.name: (file.number, [question.spec.get("dealer") for question in quiz.questions])
        for file in LESSONS
        for quiz in file.text.quizzes
    }
    for slug in TOPICS:
        assert quizzes[f"customers-{slug}"] == (briefs()[slug].chapter.lesson, [slug])


def test_the_question_shows_the_shop_and_then_the_change_but_nothing_of_the_key():
    question = parse(":dealer: shop-4")
    dealt = TYPE.deal(question, "1")
    other = dealt | {"seed": 0, "parameters": {}, "script": [], "facts": {}}
    view = TYPE.view(question, dealt, None)
    assert view == TYPE.view(question, other, None)
    html = render_to_string("quizzes/types/predict.html", {"view": view, "name": "q1"})
    picture, rest = html.split("<details>")
    for name, _, wire, settings in dealt["tables"][1]["rows"]:
        assert f"<b>{name}</b> {settings}" in picture
        assert wire in picture
    assert "First the change" in rest
    marks = [TYPE.grade(question, dealt, option).fraction for option in dealt["options"]]
    assert sum(marks) == 1


@pytest.mark.parametrize(
    ("options", "problem"),
    [
        (":dealer: shop-99", "has no dealer 'shop-99'"),
        (":dealer: shop-1\n:script: 2s lose-zone", "has a dealer, and also a script"),
    ],
)
def test_an_author_is_told_of_a_wrong_dealer(options, problem):
    question = parse(options)
    found = [*question.problems, *TYPE.problems(question, find_lab_info)]
    assert problem in " ".join(one.what for one in found)


@pytest.mark.full
@pytest.mark.django_db
@pytest.mark.parametrize("number", range(1, len(TOPICS) + 1))
def test_exams_get_shops_that_practice_never_shows(number):
    question = question_store.read_block(find_block(f"q-8-{number}-predict-customers"))[0]
    question_store.store_questions(None, [question])
    Question.objects.update(secret="0" * 32)
    stock = variant_stock.open_stock(Question.objects.get(uid=question.uid).current)
    while stock.runs < SURVEY_RUNS:
        variant_stock.add_run(stock)
    stock.version.refresh_from_db()
    assert not (stock.failures or stock.version.has_fixed_key)
    assert all(stock.variants.filter(purpose=purpose).count() >= 10 for purpose in Purpose)
