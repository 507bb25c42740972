"""Events and what happened before what: any order that keeps to it is right, so concurrent events
may stand either way.

The mark counts the pairs of which one event happened before the other, so where no events are
concurrent it is that of `ordering`.

Versions with the former rule count the largest set of events that do not contradict each other,
above what the worst order keeps: (kept - worst) / (n - worst). The worst is a right one backwards,
which keeps a largest set of concurrent events.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from fractions import Fraction
from functools import lru_cache
from graphlib import CycleError, TopologicalSorter
from itertools import pairwise
from typing import Any

from lessons.questions import body_lines, order_scores, rendering
from lessons.questions.forms import FEEDBACK, Field, Form, Options, Rows
from lessons.questions.model import Answers, Item, Question, Raw, SimulatedStudent
from lessons.questions.order_scores import PAIR_RULE, PAIR_RULE_WORDS
from lessons.questions.positions import Places, simulated_order

START = r"- \{"
EVENT = re.compile(rf"- \{{(?P<id>{body_lines.ID})\}}\s+(?P<text>.+)")
CHAIN = re.compile(rf"{body_lines.ID}(\s*<\s*{body_lines.ID})+")
BEFORE = ":before: send < receive, receive < reply"
EVENTS_MIN = 3
FORMER_RULE = "linear_extension"


class CausalOrder(Places):
    name = "causal"
    title = "What happened before what"
    example = "- {send} A sends the message."
    options = frozenset({"before"})
    parts = "events"
    noun = "event"
    slowness = 1.6
    rule_words = {PAIR_RULE: PAIR_RULE_WORDS, FORMER_RULE: "the events that are in sequence count"}
    former_rules = frozenset({FORMER_RULE})

    def parse(self, raw: Raw) -> Answers:
        answers = Answers(rule=PAIR_RULE)
        for line, text in body_lines.split(raw, START, answers):
            found = EVENT.fullmatch(text)
            if not found:
                answers.problems.append(
                    self.problem(
                        line,
                        f"The event {text[:40]!r} cannot be read.",
                        "an id and words.",
                        advice="Write a text for each event.",
                    )
                )
                continue
            words, said = body_lines.feedback(found["text"])
            html, said_html = raw.render(words, line), raw.render(said, line)
            answers.items.append(
                Item(
                    line=line,
                    id=found["id"],
                    text=words,
                    html=html,
                    feedback=said,
                    feedback_html=said_html,
                )
            )
        ids = [item.id for item in answers.items]
        answers.problems += body_lines.repeated(raw, ids, self.example)
        if len(ids) < EVENTS_MIN and not answers.problems:
            answers.problems.append(
                self.problem(
                    raw.line,
                    f"There are {len(ids)} events.",
                    f"{EVENTS_MIN} or more.",
                    advice=f"Write at least {EVENTS_MIN} events.",
                )
            )
        answers.spec = {
            "events": sorted(
                ({"id": item.id, "text": item.text} for item in answers.items),
                key=lambda one: one["id"],
            )
        }
        answers.key = {"before": self.edges(raw, set(ids), answers)}
        return answers

    def author_form(self, options: Options) -> Form:
        rows = Rows(
            label="Events",
            noun="event",
            help="Tick the rows that an event must follow. Concurrent events may stand either way.",
            columns=(
                Field(name="text", label="Event", is_markdown=True),
                Field(name="after", label="After", control="rows"),
                FEEDBACK,
            ),
            initial=EVENTS_MIN,
            start=START,
            pattern=EVENT,
            line=lambda _, row: f"- {{{row['id']}}} {row['text']}",
        )
        return Form(about="Students order events, and more than one order can be right.", rows=rows)

    def edges(self, raw: Raw, ids: set[str], answers: Answers) -> list[list[str]]:
        written = raw.options.get("before", "")
        chains = [chain.strip() for chain in written.split(",") if chain.strip()]
        if not chains or not all(CHAIN.fullmatch(chain) for chain in chains):
            answers.problems.append(
                self.problem(
                    raw.line,
                    "The question does not say what happened before what.",
                    "pairs or chains of ids.",
                    BEFORE,
                    advice="Under “After”, tick the events that each event must follow.",
                )
            )
            return []
        named = [[one.strip() for one in chain.split("<")] for chain in chains]
        edges = sorted({(first, then) for chain in named for first, then in pairwise(chain)})
        unknown = sorted({one for edge in edges for one in edge} - ids)
        if unknown:
            answers.problems.append(
                self.problem(
                    raw.line,
                    f"There is no event {unknown[0]!r}.",
                    f"one of {', '.join(sorted(ids))}.",
                    BEFORE,
                )
            )
        try:
            graph: TopologicalSorter[str] = TopologicalSorter()
            for first, then in edges:
                graph.add(then, first)
            graph.prepare()
        except CycleError as error:
            circle = " < ".join(reversed(error.args[1]))
            answers.problems.append(
                self.problem(
                    raw.line,
                    f"The order goes in a circle: {circle}.",
                    "nothing before itself.",
                    BEFORE,
                    advice="The order goes in a circle. Remove a tick under “After”.",
                )
            )
        return [list(edge) for edge in edges]

    def in_place(self, question: Question, order: Sequence[str]) -> list[str]:
        return order_scores.kept(order, self.after(question))

    def share(self, question: Question, in_place: int) -> Fraction:
        return share(in_place, self.after(question))

    def score(self, question: Question, order: Sequence[str]) -> Fraction:
        return score_order(order, self.after(question), question.rule)

    def by_chance(self, question: Question) -> Fraction:
        return by_chance(*self.relation(question), question.rule)

    def key_view(self, question: Question, dealt: Mapping[str, Any]) -> dict[str, Any]:
        """One right order, the author's where it is one, and what makes any other right."""
        html = rendering.html_of(question, question.spec["events"])
        written = [item.id for item in question.items if item.id in html]
        order = order_scores.extension(
            written + [one for one in html if one not in written], self.after(question)
        )
        before = [
            describe_rule(html[first], html[then])
            for first, then in question.key["before"]
            if first in html and then in html
        ]
        return {"order": [html[one] for one in order], "before": before}

    def after(self, question: Question) -> order_scores.After:
        return after(*self.relation(question))

    def relation(self, question: Question) -> tuple[tuple[str, ...], tuple[tuple[str, ...], ...]]:
        """The events and the pairs, as what can be a key of a cache."""
        return tuple(self.ids(question)), tuple(tuple(edge) for edge in question.key["before"])

    def key_lines(self, question: Question) -> Iterator[str]:
        html = {item.id: rendering.inline(item.html) for item in question.items}
        for first, then in question.key["before"]:
            if first in html and then in html:
                yield rendering.key_line("", describe_rule(html[first], html[then]))
        for item in question.items:
            if item.feedback_html:
                yield rendering.key_line("", item.html, item.feedback_html)

    def simulated_answer(
        self, question: Question, dealt: Mapping[str, Any], student: SimulatedStudent
    ) -> list[str]:
        """Any order that keeps to what happened before what."""
        ids = self.ids(question)
        student.dice.shuffle(ids)
        return simulated_order(order_scores.extension(ids, self.after(question)), student)


@lru_cache(maxsize=256)
def after(ids: tuple[str, ...], edges: tuple[tuple[str, ...], ...]) -> order_scores.After:
    return order_scores.closure(ids, edges)


def share(in_place: int, after: order_scores.After) -> Fraction:
    """Where nothing comes before anything, every order is right."""
    worst, of = len(order_scores.antichain(list(after), after)), len(after)
    return Fraction(max(in_place - worst, 0), of - worst) if of > worst else Fraction(1)


def score_order(order: Sequence[str], after: order_scores.After, rule: str) -> Fraction:
    if rule == FORMER_RULE:
        return share(len(order_scores.kept(order, after)), after)
    return order_scores.score_pairs(order, after)


@lru_cache(maxsize=256)
def by_chance(ids: tuple[str, ...], edges: tuple[tuple[str, ...], ...], rule: str) -> Fraction:
    return order_scores.by_chance(ids, lambda order: score_order(order, after(ids, edges), rule))


def describe_rule(first_html: str, then_html: str) -> str:
    """Events are often whole sentences, so they are quoted, without their full stops."""
    return f"“{first_html.removesuffix('.')}” <b>comes before</b> “{then_html.removesuffix('.')}”."


TYPE = CausalOrder()
