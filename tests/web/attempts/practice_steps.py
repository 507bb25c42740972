"""How a reader checks an answer, in a practice attempt or on a lesson's page."""

import re

HTMX = {"HX-Request": "true"}
# By question: a wrong answer as the form sends it, and what is right in words.
WRONG = {
    "q-votes": ({"choice": "a"}, "Correct answer"),
    "q-which": ({"choice": ["a", "c"]}, "Missed: this is correct"),
    "q-long": ({"value": "75"}, "Correct answer: <b>150</b>"),
    "q-word": ({"value": "half"}, "Correct answer: <b>majority</b>"),
    "q-pairs": ({"pair-raft": "keys", "pair-ring": "log"}, "Correct match:"),
    "q-order": (
        {"place-append": "2", "place-store": "1", "place-commit": "3"},
        "Correct order:",
    ),
    "q-cause": (
        {"place-send": "3", "place-receive": "1", "place-wait": "2"},
        "One correct order:",
    ),
}


def fields(item, answer):
    return {f"q{item.slot}-{name}": value for name, value in answer.items()}


def check(client, item, answer, **how):
    response = client.post(
        f"/attempts/{item.attempt_id}/{item.slot}/check/", fields(item, answer), **how
    )
    return response.content.decode()


def reveal(client, item, **how):
    address = f"/attempts/{item.attempt_id}/{item.slot}/check/"
    return client.post(address, {"check": "solution"}, **how).text


PAGE = "/lessons/9.1/"


class Form:
    """One question as a browser holds it."""

    def __init__(self, client, slot=1):
        self.client, self.slot = client, slot
        self.html = client.get(PAGE).text.partition(f'id="q{slot}-here"')[2]

    @property
    def one_way(self):
        calls, delay = re.search(r"do (\d+) calls take if one way takes (\d+)", self.html).groups()
        return int(calls) * int(delay)

    def post(self, check="", headers=HTMX, **answer):
        stamp = re.search(r'name="stamp" value="(\w+)"', self.html)
        fields = {f"q{self.slot}-here-{name}": value for name, value in answer.items()}
        fields |= {"check": check, "stamp": stamp[1] if stamp else ""}
        return self.client.post(f"/quizzes/here/{self.slot}/", fields, headers=headers)

    def press(self, check="", **answer):
        self.html = self.post(check, **answer).text
        return self.html
