"""Tries runs of a question whose dealing simulates, for its author."""

from dataclasses import replace
from functools import partial

from lessons.content.problems import Problem
from lessons.questions import labs, registry
from lessons.questions.model import Question

EXPECTED = (
    "a run whose answer follows from what is shown, for most seeds and under each alternative."
)


def find_problems(question: Question) -> list[Problem]:
    kind = registry.type_of(question.type)
    for chosen in labs.covering(question.spec["parameters"]):
        narrowed = replace(question, spec={**question.spec, "parameters": chosen})
        deal = partial(kind.deal, narrowed, question.uid)
        if problems := labs.tried(question, deal, EXPECTED, kind.example):
            return problems
    return []
