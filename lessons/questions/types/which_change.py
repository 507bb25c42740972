"""One line of a passing program was changed, and a run failed. The answer is that line's number.

It deals a question about a program of ours. An exam replaces that with one about the student's own
program, if `academy.exercises.program_questions` has prepared one.
"""

from collections import Counter
from collections.abc import Collection, Iterator, Mapping
from decimal import Decimal
from functools import cache
from hashlib import blake2b
from typing import Any

from django.utils.html import format_html

from labs.exercises import registry
from labs.exercises.changes import pools
from labs.exercises.changes.model import Change, ChangeQuestion
from labs.exercises.story.lanes import lay_out_lanes
from labs.exercises.story.text import list_lines
from lessons.questions import answer_fields
from lessons.questions.answer_statistics import Given, Way, by_mark
from lessons.questions.changes import deal_change, read_change
from lessons.questions.forms import Form, Options, select
from lessons.questions.model import (
    VARIANT,
    Answers,
    Feedback,
    Mark,
    Question,
    QuestionType,
    Raw,
    SimulatedStudent,
    Unreadable,
)
from lessons.questions.programs import titles

NOTHING_FAILS = "Nothing fails with these requests and faults."


class WhichChange(QuestionType):
    name = "mutant"
    title = "Which change?"
    example = ":exercise: counter"
    options = frozenset({"exercise"})
    can_check = False
    deals_again = True
    is_about_programs = True
    ways_head = "Result"
    skill = "reasoning"
    slowness = 3.2

    def parse(self, raw: Raw) -> Answers:
        slug, known = raw.options.get("exercise", ""), pools.list_slugs()
        answers = Answers(prompt=raw.body, spec={"slug": slug})
        if slug not in known:
            what = f"There are no such questions about the exercise {slug[:40]!r}."
            expected = f"one of {', '.join(known)}."
            problem = self.problem(raw.line, what, expected, advice="Choose the exercise.")
            answers.problems.append(problem)
        return answers

    def author_form(self, options: Options) -> Form:
        return Form(
            about="Students read the story of a failure, and find the line of their own program "
            "that was changed.",
            fields=(select("exercise", "Exercise", titles(pools.list_slugs())),),
        )

    def key_lines(self, question: Question) -> Iterator[str]:
        yield format_html(
            "A run of the changed program for <code>{}</code> gives the key. An exam asks about "
            "the student’s own program, or else about one of ours that practice never shows.",
            question.spec["slug"],
        )

    def has_pool(self, question: Question) -> bool:
        return True

    def deal(self, question: Question, seed: str) -> dict[str, Any]:
        return self.deal_from_pool(question, seed, (), for_marks=False)

    def deal_from_pool(
        self, question: Question, seed: str, used: Collection[str], *, for_marks: bool
    ) -> dict[str, Any]:
        uses = Counter(used)

        def rank(dealt: Mapping[str, Any]) -> tuple[int, bytes]:
            variant = dealt[VARIANT]["id"]
            return uses[variant], blake2b(f"{seed} {variant}".encode()).digest()

        return dict(min(list_deals(question.spec["slug"], for_marks), key=rank))

    def view(self, question: Question, dealt: Mapping[str, Any], answer: Any) -> dict[str, Any]:
        asked = read_change(dealt)
        exercise = registry.exercises().get(asked.slug)
        suspects = {change.line for change in asked.changes}
        lines = enumerate(asked.listing.split("\n"), 1)
        choices = [
            {"id": str(one.line), "html": spell(asked, one), "marked": str(one.line) == answer}
            for one in asked.changes
        ]
        return {
            "title": exercise.title if exercise else asked.slug,
            "summary": exercise.summary if exercise else "",
            "is_own": dealt["is_own"],
            "lines": [(number, text, number in suspects) for number, text in lines],
            "nodes": asked.case.nodes,
            "guarantee": asked.guarantee,
            **lay_out_lanes(asked.story),
            "control": "radio",
            "choices": choices,
            "blank": answer is None,
        }

    def key_view(self, question: Question, dealt: Mapping[str, Any]) -> dict[str, Any]:
        asked = read_change(dealt)
        others = [
            (one.line, one.outcome or NOTHING_FAILS) for one in asked.changes if one != asked.key
        ]
        return {"right": [str(asked.key_line)], "others": others}

    def describe_prompt(self, question: Question, dealt: Mapping[str, Any]) -> str:
        asked = read_change(dealt)
        listing = (f"{n:3} {text}" for n, text in enumerate(asked.listing.split("\n"), 1))
        changes = (f"Line {change.line} becomes: {change.code}" for change in asked.changes)
        prompt = super().describe_prompt(question, dealt)
        return "\n".join([prompt, *listing, asked.guarantee, *list_lines(asked.story), *changes])

    def describe_key(self, question: Question, dealt: Mapping[str, Any]) -> str:
        return self.answer_in_words(question, read_change(dealt).key_line)

    def read(
        self, question: Question, dealt: Mapping[str, Any], fields: answer_fields.Fields
    ) -> str | None:
        chosen = answer_fields.one(fields, "choice")
        return answer_fields.known(chosen, list_answers(dealt), "A choice") if chosen else None

    def fits(self, question: Question, asked: Question, answer: Any) -> None:
        if question.spec["slug"] != asked.spec["slug"]:
            raise Unreadable(f"The student was asked about {asked.spec['slug']}.")

    def grade(self, question: Question, dealt: Mapping[str, Any], answer: Any) -> Mark:
        is_right = answer == str(read_change(dealt).key_line)
        said = (Feedback(id=answer, right=is_right),) if answer else ()
        return Mark(fraction=Decimal(is_right), said=said)

    def answer_in_words(self, question: Question, answer: Any) -> str:
        return f"Line {answer}"

    def ways_to_answer(self, question: Question, given: Given) -> list[Way]:
        return by_mark(given)

    def simulated_answer(
        self, question: Question, dealt: Mapping[str, Any], student: SimulatedStudent
    ) -> str:
        key = str(read_change(dealt).key_line)
        wrong = [line for line in list_answers(dealt) if line != key]
        return key if student.knows else student.dice.choice(wrong)


@cache
def list_deals(slug: str, for_marks: bool) -> list[dict[str, Any]]:
    return list(map(deal_change, pools.load_pool(slug, for_marks=for_marks)))


def list_answers(dealt: Mapping[str, Any]) -> list[str]:
    return [str(change.line) for change in read_change(dealt).changes]


def spell(asked: ChangeQuestion, change: Change) -> str:
    old = asked.listing.split("\n")[change.line - 1].strip()
    if change.is_deletion:
        return format_html("Line {}, <code>{}</code>, is deleted.", change.line, old)
    return format_html(
        "Line {}, <code>{}</code>, becomes <code>{}</code>", change.line, old, change.code
    )


TYPE = WhichChange()
