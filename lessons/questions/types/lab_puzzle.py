"""A puzzle of a lab: the student arranges a few moves, and any answer that works is right.

What is dealt holds everything that a page shows, so only marking and stepping need the lab. The
form sends one letter for each move, which also works on paper. The stored answer has the moves'
sentences. A case has no scene if an earlier release dealt it, or if its family draws none.
"""

import json
import re
from collections import Counter, defaultdict
from collections.abc import Collection, Iterator, Mapping
from dataclasses import replace
from decimal import Decimal
from hashlib import blake2b
from string import ascii_uppercase
from typing import Any

from django.utils.html import format_html

from labs import catalog, runs
from labs.engine.definition import ENGINE_VERSION
from labs.engine.errors import LabError
from labs.engine.puzzles import search, survey
from labs.replay import puzzles
from lessons.content.problems import Problem
from lessons.questions import answer_fields, labs, trials
from lessons.questions.answer_statistics import Given, Way, by_mark
from lessons.questions.forms import FOR_MARKS, CatalogueEntry, Form, Options
from lessons.questions.model import (
    TYPED_MAX,
    VARIANT,
    Answers,
    Feedback,
    LabInfo,
    Mark,
    Question,
    QuestionType,
    Raw,
    SimulatedStudent,
    Unreadable,
)
from lessons.questions.pictures import drawing
from lessons.questions.pictures.replays import draw_replay
from lessons.questions.pictures.scenes import draw_scene

FIELD = "moves"
# More than the third that a family should keep to, because a stock is only a sample of it.
PATTERN_SHARE_MAX = 0.5
type Dealt = Mapping[str, Any]


class LabPuzzle(QuestionType):
    name = "puzzle"
    title = "A puzzle"
    skill = "reasoning"
    example = ":puzzle: two-leaders"
    options = frozenset({"lab", "puzzle", FOR_MARKS.name})
    can_check = False
    deals_again = True
    simulates = True
    replays_answers = True
    is_puzzle = True
    needs_why = True
    slowness = 2.5

    def parse(self, raw: Raw) -> Answers:
        spec = labs.setting(raw, raw.options) | {"puzzle": raw.options.get("puzzle", "")}
        return Answers(prompt=raw.body, rule="verification_replay", spec=spec)

    def author_form(self, options: Options) -> Form:
        return Form(
            about="Students arrange a few moves to reach a goal. Each gets a different case, and "
            "any answer that works is right.",
            fields=(replace(FOR_MARKS, placeholder="Optional, such as steps >= 4", group="Exams"),),
            catalogue=tuple(
                CatalogueEntry(
                    title=family.title,
                    topic=lab.title,
                    options={"lab": lab.slug, "puzzle": family.name},
                )
                for lab in map(runs.lab, catalog.slugs())
                for family in lab.puzzles
            ),
        )

    def problems(self, question: Question, lab_info: LabInfo) -> list[Problem]:
        found, info = labs.wrong_setting(question, lab_info)
        if found or info is None:
            return [replace(problem, advice="Choose a puzzle.") for problem in found]
        known = dict(labs.titles(info, "puzzles"))
        if question.spec["puzzle"] not in known:
            return [labs.unknown(question, "puzzle", question.spec["puzzle"], known, self.example)]
        return trials.find_problems(question)

    def key_lines(self, question: Question) -> Iterator[str]:
        line = (
            "Any answer that solves the student's case of <code>{puzzle}</code> in the lab {lab}."
        )
        yield format_html(line, **question.spec)

    def deal(self, question: Question, seed: str) -> dict[str, Any]:
        lab, name = runs.lab(question.spec["lab"]), question.spec["puzzle"]
        if (family := puzzles.find_family(lab, name)) is None:
            raise LabError(f"The lab {lab.slug} has no puzzle {name!r}.")
        case, solution, steps_max = search.deal(lab, family, labs.number_of(seed))
        puzzle = family(lab, case)
        brief, identity = puzzle.pose(), json.dumps([name, puzzle.identify()], sort_keys=True)
        return {
            VARIANT: {"id": blake2b(identity.encode(), digest_size=8).hexdigest()},
            "puzzle": {"name": name, "case": case, "code": [lab.slug, lab.version, ENGINE_VERSION]},
            "goal": brief.goal,
            "rules": list(brief.rules),
            "tables": list(map(drawing.encode_table, brief.tables)),
            "moves": [[move.actor, move.action] for move in puzzle.moves.values()],
            "is_ordered": family.is_ordered,
            "is_limited": family.is_limited,
            "steps_max": steps_max,
            "pattern": survey.strip_names(solution, family.names),
            "scene": search.encode_scene(puzzle),
            "solution": search.play(puzzle, solution),
        }

    def list_traits(self, dealt: Dealt) -> dict[str, Any]:
        return {"steps": len(dealt["solution"]["steps"])}

    def has_common_solution(self, deals: Collection[Dealt]) -> bool:
        patterns = Counter(dealt["pattern"] for dealt in deals)
        return max(patterns.values()) > PATTERN_SHARE_MAX * len(deals)

    def view(self, question: Question, dealt: Dealt, answer: Any) -> dict[str, Any]:
        letters, groups = assign_letters(dealt), defaultdict(list)
        for (text, letter), (actor, action) in zip(letters.items(), dealt["moves"], strict=True):
            groups[actor].append({"letter": letter, "action": action, "text": text})
        scene = dealt.get("scene")
        drawn = [table for table in dealt["tables"] if "diagram" in table and not scene]
        return {
            **{name: dealt[name] for name in ("goal", "rules", "is_ordered", "steps_max")},
            "limit": describe_limit(dealt),
            "scene": draw_scene(scene, letters),
            "prompt": scene["prompt"] if scene else "Choose a move.",
            "tables": [table for table in dealt["tables"] if table not in drawn],
            "pictures": list(map(drawing.draw_table, drawn)),
            "groups": list(groups.items()),
            "steps": answer or [],
            "value": " ".join(letters.get(text, "?") for text in answer or ()),
            "blank": answer is None,
        }

    def view_sent(
        self, question: Question, dealt: Dealt, fields: answer_fields.Fields
    ) -> dict[str, Any]:
        return super().view_sent(question, dealt, {"value": fields.get(FIELD, ())})

    def key_view(self, question: Question, dealt: Dealt) -> dict[str, Any]:
        letters, solution = assign_letters(dealt), list_solution(dealt)
        return {
            "value": " ".join(letters[text] for text in solution),
            "steps": solution,
            "replay": draw_replay(dealt["solution"]),
        }

    def describe_prompt(self, question: Question, dealt: Dealt) -> str:
        prompt, goal = super().describe_prompt(question, dealt), dealt["goal"]
        tables = map(drawing.describe_table, dealt["tables"])
        moves = "; ".join(f"{letter}: {text}" for text, letter in assign_letters(dealt).items())
        return "\n".join(
            [prompt, *dealt["rules"], *tables, f"{goal} {describe_limit(dealt)}", moves]
        )

    def describe_key(self, question: Question, dealt: Dealt) -> str:
        return self.answer_in_words(question, list_solution(dealt))

    def read(
        self, question: Question, dealt: Dealt, fields: answer_fields.Fields
    ) -> list[str] | None:
        moves = read_moves(dealt, fields)
        return (
            moves if dealt["is_ordered"] else sorted(moves, key=assign_letters(dealt).__getitem__)
        ) or None

    def play_steps(self, dealt: Dealt, fields: answer_fields.Fields) -> dict[str, Any]:
        replay = puzzles.play_answer(dealt["puzzle"], read_moves(dealt, fields))
        steps = replay["steps"]
        return {
            "scene": draw_scene(replay.get("scene"), assign_letters(dealt)),
            "text": steps[-1]["result"] if steps else "",
            "possible": sum("is_impossible" not in step for step in steps),
            "is_solved": replay["is_solved"],
        }

    def fits(self, question: Question, asked: Question, answer: Any) -> None:
        if question.spec != asked.spec:
            raise Unreadable("This version asks a different puzzle from the one that was answered.")

    def grade(self, question: Question, dealt: Dealt, answer: Any) -> Mark:
        """Raises LabFaulty, and in a request NotReady."""
        if not answer:
            return Mark(fraction=Decimal(0))
        replay = puzzles.play_answer(dealt["puzzle"], answer)
        feedback = Feedback(id=FIELD, right=replay["is_solved"], html=draw_replay(replay))
        return Mark(fraction=Decimal(replay["is_solved"]), said=(feedback,))

    def answer_in_words(self, question: Question, answer: Any) -> str:
        return "; ".join(answer or ())

    def ways_to_answer(self, question: Question, given: Given) -> list[Way]:
        return by_mark(given)

    def simulated_answer(
        self, question: Question, dealt: Dealt, student: SimulatedStudent
    ) -> list[str]:
        solution = list_solution(dealt)
        return solution if student.knows else solution[: len(solution) // 2]


def assign_letters(dealt: Dealt) -> dict[str, str]:
    return dict(zip(map(" ".join, dealt["moves"]), ascii_uppercase, strict=False))


def read_moves(dealt: Dealt, fields: answer_fields.Fields) -> list[str]:
    """In the order of their letters in the field. Raises Unreadable."""
    moves = {letter: text for text, letter in assign_letters(dealt).items()}
    typed = re.findall(r"[^\s,;.>→-]", answer_fields.line(fields, FIELD, TYPED_MAX).upper())
    if unknown := [letter for letter in typed if letter not in moves]:
        raise Unreadable(f"There is no move “{unknown[0]}”. Use the letters A to {max(moves)}.")
    letters = typed if dealt["is_ordered"] else list(dict.fromkeys(typed))
    if len(letters) > dealt["steps_max"]:
        raise Unreadable(f"Use at most {dealt['steps_max']} moves. You have {len(letters)}.")
    return [moves[letter] for letter in letters]


def list_solution(dealt: Dealt) -> list[str]:
    return [step["text"] for step in dealt["solution"]["steps"]]


def describe_limit(dealt: Dealt) -> str:
    words = "Use at most {} steps." if dealt["is_ordered"] else "Choose at most {}."
    return words.format(dealt["steps_max"]) if dealt["is_limited"] else ""


TYPE = LabPuzzle()
