"""What questions share whose answer holds the code of a node: `{"source": text}`.

The text is Python, unless its first line names a WebAssembly module that the student has uploaded.
The rest is then the module's source, which is only read and compared.
"""

import re
from collections.abc import Collection, Mapping
from decimal import Decimal
from typing import Any

from django.utils.html import format_html

from labs.engine.errors import LabError
from labs.exercises import registry, starters
from labs.sandbox.student.limits import SOURCE_BYTES_MAX
from labs.sandbox.student.programs import Module
from lessons.questions import answer_fields
from lessons.questions.answer_statistics import Given, Way
from lessons.questions.model import (
    Answers,
    Feedback,
    Mark,
    Program,
    Question,
    QuestionType,
    Raw,
    Unreadable,
)

NOT_STORABLE = re.compile("[\0\ud800-\udfff]")
MODULE_LINE = re.compile(r"// WebAssembly module of [\d,]{1,15} bytes, SHA-256 ([0-9a-f]{64})")
MODULE_LINE_MAX = 128  # characters


def name_module(module: Module) -> str:
    return f"// WebAssembly module of {len(module.data):,} bytes, SHA-256 {module.digest}\n"


def find_module(source: str) -> str:
    """The digest of the module that the code names; "" for Python."""
    found = MODULE_LINE.match(source)
    return found[1] if found else ""


def read_source(text: str) -> str:
    """Without a byte order mark, and with plain line ends. Raises Unreadable."""
    source = re.sub("\r\n?", "\n", text.removeprefix("\ufeff"))
    if strange := NOT_STORABLE.search(source):
        raise Unreadable(f"The code has the character U+{ord(strange[0]):04X}. Remove it.")
    if (size := len(source.encode())) > SOURCE_BYTES_MAX:
        raise Unreadable(
            f"The code has {size:,} bytes, and the limit is {SOURCE_BYTES_MAX:,}. Shorten it."
        )
    return source


def titles(slugs: Collection[str]) -> list[tuple[str, str]]:
    return [(slug, registry.find(slug).title) for slug in slugs]


class Programs(QuestionType):
    """The option that has the name of the type says which node is asked for."""

    can_check = False
    ways_head = "Result"
    skill = "reasoning"
    slowness = 20

    def choose(self, raw: Raw, known: Collection[str]) -> Answers:
        slug = raw.options.get(self.name, "")
        answers = Answers(prompt=raw.body, spec={"slug": slug})
        if slug not in known:
            what = f"There is no {self.name} {slug[:40]!r}."
            expected, advice = f"one of {', '.join(known)}.", f"Choose the {self.name}."
            answers.problems.append(self.problem(raw.line, what, expected, advice=advice))
        return answers

    def deal(self, question: Question, seed: str) -> dict[str, Any]:
        return {"program": question.spec["slug"]}

    def view(self, question: Question, dealt: Mapping[str, Any], answer: Any) -> dict[str, Any]:
        exercise = registry.find(question.spec["slug"])
        return {
            "node": {"title": exercise.title, "summary": exercise.summary},
            "source": (answer or {}).get("source", exercise.starter.text),
            "is_module": bool(find_module((answer or {}).get("source", ""))),
            "written": "source" in (answer or {}),
        }

    def view_sent(
        self, question: Question, dealt: Mapping[str, Any], fields: answer_fields.Fields
    ) -> dict[str, Any]:
        return self.view(question, dealt, {"source": "".join(fields.get("source", ()))})

    def read(
        self, question: Question, dealt: Mapping[str, Any], fields: answer_fields.Fields
    ) -> dict[str, str] | None:
        """The starter file is a blank."""
        source = read_source(answer_fields.one(fields, "source"))
        starter = registry.find(question.spec["slug"]).starter.text
        return None if source in ("", starter) else {"source": source}

    def program(self, question: Question, answer: Any) -> Program | None:
        if "source" not in answer:
            return None
        exercise, module = registry.find(question.spec["slug"]), find_module(answer["source"])
        language = "go" if module and "go" in starters.languages(exercise) else "python"
        starter = "\n".join(starters.files(exercise, language).values())
        return Program(slug=exercise.slug, source=answer["source"], starter=starter, module=module)

    def fits(self, question: Question, asked: Question, answer: Any) -> None:
        if question.spec["slug"] != asked.spec["slug"]:
            raise Unreadable(f"The code was written for {asked.spec['slug']}.")

    def grade(self, question: Question, dealt: Mapping[str, Any], answer: Any) -> Mark:
        """Raises LabError where the judge could not decide, so that an instructor does."""
        if "source" not in answer:
            return code_mark(Decimal(0), "The code was not changed.", {})
        verdict = dealt["verdict"]
        if verdict["outcome"] == "unknown":
            raise LabError(verdict["text"])
        return code_mark(Decimal(verdict["outcome"] == "holds"), verdict["text"], verdict)

    def grader_version_of(self, question: Question) -> int:
        try:
            return self.grader_version + registry.find(question.spec["slug"]).version - 1
        except KeyError:  # the exercise was removed
            return self.grader_version

    def ways_to_answer(self, question: Question, given: Given) -> list[Way]:
        shares = [
            share if answer else None
            for answer, share in zip(given.answers, given.fractions, strict=True)
        ]
        return [
            Way(label="passed", chose=[one == 1 for one in shares], right=True),
            Way(label="partly passed", chose=[one not in (None, 0, 1) for one in shares]),
            Way(label="not passed", chose=[one == 0 for one in shares], right=False),
        ]


def code_mark(fraction: Decimal, text: str, verdict: Mapping[str, Any]) -> Mark:
    right = bool(fraction) if fraction in (0, 1) else None
    said = Feedback(id="source", right=right, html=format_html("<p>{}</p>", text))
    return Mark(fraction=fraction, said=(said,), facts={"verdict": dict(verdict)})
