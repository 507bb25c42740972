"""Remembering the answers to the course's questions does not replace understanding them."""

import pytest

from lessons.content import course_files
from lessons.course import embeds
from lessons.questions import registry
from lessons.questions.variants import survey
from tests.tiers import sample
from tests.web.course.course_text import LESSONS, QUESTIONS

TEMPLATES = {question.uid: question for question in QUESTIONS if question.is_template}
TEMPLATES_MIN = 200


def test_every_numeric_question_has_variants():
    numeric = {question.uid for question in QUESTIONS if question.type == "numeric"}
    assert numeric - TEMPLATES.keys() == set()


def test_enough_questions_have_too_many_variants_to_memorise():
    templates = map(registry.find_template, TEMPLATES.values())
    assert sum(not template.has_fixed_key for template in templates) >= TEMPLATES_MIN


def test_each_choice_has_feedback_of_its_own_in_every_known_variant():
    for uid, question in TEMPLATES.items():
        for variant in registry.find_template(question).known_good:
            feedback = [answer.feedback for answer in variant.answers if answer.id]
            assert all(feedback) and len(set(feedback)) == len(feedback), uid


def list_tips(variant):
    """Lists what a student could pass on: the key, or which of the given values it repeats."""
    key = next(answer for answer in variant.answers if answer.is_right)
    values = variant.encode()["values"]
    return {key.id or key.text, *(name for name in values if str(values[name]) == key.text)}


def test_no_condition_for_marks_leaves_an_answer_that_is_always_right():
    for uid, question in TEMPLATES.items():
        template = registry.find_template(question)
        if template.marks_condition:
            assert not set.intersection(*map(list_tips, template.for_marks.known_good)), uid


@pytest.mark.full
def test_the_course_passes_the_trials_that_an_import_leaves_out():
    assert course_files.problems(LESSONS, embeds.find_lab_info) == {}


@pytest.mark.slow
@pytest.mark.parametrize("lesson", sample(LESSONS), ids=lambda lesson: lesson.number)
def test_no_template_has_a_faulty_variant_or_a_fixed_or_dominant_key(lesson):
    assert [
        (question.uid, problem.what)
        for question in lesson.text.questions
        for problem in (*survey.find_problems(question), *survey.find_warnings(question))
    ] == []
