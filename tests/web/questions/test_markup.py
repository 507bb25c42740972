"""The parts of questions that Python renders keep text as text, and keys until they are shown."""

from django.template.loader import render_to_string

from lessons.questions import markup
from lessons.questions.model import Feedback
from lessons.questions.pictures.replays import draw_replay

TEXT = '"><img>'


def render_choices(**context):
    view = {"control": "radio", "choices": [{"id": TEXT, "html": "<i>A</i>", "marked": False}]}
    page = {"view": view, "name": "q1", "key": {"right": [TEXT]}, **context}
    return render_to_string("quizzes/types/choices.html", page)


def test_only_sanitised_html_stays_markup():
    step = dict.fromkeys(("text", "result", "actor", "target"), TEXT) | {"states": [TEXT]}
    feedback = Feedback(id=TEXT, right=False, html="<i>No</i>")
    choices = render_choices(said={TEXT: feedback})
    assert "<i>A</i>" in choices and "<i>No</i>" in choices
    for html in (
        choices,
        markup.render_verdict(feedback, TEXT, wrong=TEXT),
        markup.render_table_rows([[TEXT, TEXT]]),
        draw_replay({"lanes": [TEXT], "start": [""], "steps": [step] * 2, "missed": {"step": 2}}),
    ):
        assert "&lt;img&gt;" in html and "<img>" not in html and "&amp;" not in html


def test_a_choice_is_named_as_correct_only_when_the_key_is_shown():
    assert "Correct" not in render_choices(show_key=False)
    assert "Correct answer" in render_choices(show_key=True)
