"""Writes a question in the bank, and sets an exam with it."""

import json

from academy.quizzes.models import QuizSchedule
from lessons.models import Question, Quiz

PROMPT = "One way takes {{ ms }} ms. How long is a round trip?"


def fill_form(prompt=PROMPT, key="{{ 2*ms }}", **options):
    return json.dumps(
        {
            "options": {"type": "numeric", "points": "1", **options},
            "prompt": prompt,
            "rows": [{"mark": "x", "text": key}, {"text": "{{ ms }}", "feedback": "And back."}],
            "variables": [{"name": "ms", "values": "10..90"}],
        }
    )


def write_question(client, **fields):
    saved = client.post("/bank/save/", {"question": fill_form(**fields)})
    assert saved.status_code == 200, saved.text
    return Question.objects.latest("pk")


def set_exam(question, school_class):
    slots = [{"pool": "one", "pick": 1, "of": [question.uid]}]
    quiz = Quiz.objects.create(name="exam", title="Midterm", is_exam=True, slots=slots)
    return QuizSchedule.objects.create(quiz=quiz, school_class=school_class)
