"""Writes the questions for a route's final, and begins it."""

from academy.quizzes.models import Attempt
from tests.quiz_source import quiz_of
from tests.web.learning.small_course import END

QUESTION = """\
:::{question} UID
:type: single
:points: 1
VARIABLE
How many votes make a leader in UID, which tolerates FAULTS crashes?

- [ ] {a} As many | Too few.
- [x] {b} VOTES | A majority.
- [ ] {c} None | Too few.
- [ ] {d} All | Too many.
:::
"""
VARIED = {"VARIABLE": ":let-f: 2..1000000000", "FAULTS": "{{ f }}", "VOTES": "{{ f + 1 }}"}


def write_quiz(name, words):
    source = QUESTION
    for word, text in words.items():
        source = source.replace(word, text)
    questions = (source.replace("UID", f"q-{name}-{number}") for number in range(5))
    return quiz_of(*questions).replace("check-9-1", name)


def begin(client, route=""):
    address = client.post(f"{END}final/?route={route}")["Location"]
    return Attempt.objects.get(pk=address.split("/")[2]) if "attempts" in address else None


def list_uids(attempt):
    return [item.question_version.question.uid for item in attempt.items.all()]
