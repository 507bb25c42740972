"""A goal to reach in a lab; the mark comes from running the student's commands again.

Whoever keeps attempts begins the runs, since a run has an owner and an attempt: with what was dealt
here, through `labs.runs.create`. When an attempt ends it seals the answer under `dealt` with three
things more: `owner`, `registered`, the ids of the runs begun for this item, and `until`, after
which nothing counts (none: now).

An answer names the run that its student chose. A student who played and chose none has not left the
question blank: a run that met the challenge counts. Which one did is found out by replays, so what
is sealed then are all the runs that may have.
"""

import uuid
from collections.abc import Iterator, Mapping, Sequence
from decimal import Decimal
from typing import Any

from django.contrib.auth import get_user_model
from django.utils.html import format_html

from labs import runs
from labs.replay import challenges
from lessons.content.problems import Problem
from lessons.questions import answer_fields, labs
from lessons.questions.answer_statistics import Given, Way
from lessons.questions.forms import Form, Options, select
from lessons.questions.model import (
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

SEEDS_MAX = 20
RUN_FIELD = "run"  # in a form, and the id under which something is said to it


class LabChallenge(QuestionType):
    name = "challenge"
    title = "A challenge in a lab"
    skill = "reasoning"
    example = ":challenge: elect-after-crash"
    options = frozenset({"lab", "scenario", "challenge"})
    any_option = True
    can_check = False
    is_played = True
    needs_why = True
    ways_head = "Challenge"
    slowness = 4

    def parse(self, raw: Raw) -> Answers:
        answers = Answers(prompt=raw.body, rule="verification_replay", problems=labs.no_seed(raw))
        challenge = raw.options.get("challenge", "")
        if not challenge:
            answers.problems.append(
                self.problem(
                    raw.line,
                    "No challenge is named.",
                    "one that the lab declares.",
                    advice="Choose a lab and one of its challenges.",
                )
            )
        answers.spec = labs.setting(raw, self.options)
        answers.key = {"challenge": challenge}
        return answers

    def author_form(self, options: Options) -> Form:
        info = labs.chosen(options)
        goal = select("challenge", "Challenge", labs.titles(info, "challenges"))
        return Form(
            about="Students make something happen in a lab, and the site replays their run.",
            fields=labs.fields(info, "challenges", goal),
        )

    def problems(self, question: Question, lab_info: LabInfo) -> list[Problem]:
        found, info = labs.wrong_setting(question, lab_info)
        known = [one["name"] for one in info["challenges"]] if info else []
        challenge = question.key["challenge"]
        if info and challenge and challenge not in known:
            found.append(labs.unknown(question, "challenge", challenge, known, self.example))
        return found

    def deal(self, question: Question, seed: str) -> dict[str, Any]:
        """The run to begin: `runs.create(user, lab, scenario, parameters, seed, place)`. The
        scenario and its parameters are the challenge's where the question does not say otherwise.
        """
        spec, lab = question.spec, runs.lab(question.spec["lab"])
        challenge = next(one for one in lab.challenges if one.name == question.key["challenge"])
        own = labs.values(lab, labs.drawn(spec["parameters"], seed))
        _, scenario, parameters = runs.resolve(
            lab.slug, spec["scenario"] or challenge.scenario, challenge.parameters | own
        )
        told = [
            name for name, text in spec["parameters"].items() if len(labs.alternatives(text)) > 1
        ]
        return {
            "lab": lab.slug,
            "scenario": scenario.name,
            "parameters": parameters,
            "seed": self.run_seed(lab.slug, scenario.name, parameters, challenge.name, seed),
            "challenge": challenge.name,
            "told": labs.in_words(lab, parameters, told),
        }

    def run_seed(
        self, lab: str, scenario: str, parameters: Mapping[str, Any], challenge: str, seed: str
    ) -> int:
        """The first of the seeds that come from `seed` under which somebody has to act."""
        seeds = [labs.run_seed(seed, number) for number in range(SEEDS_MAX)]
        return challenges.choose_seed(lab, scenario, parameters, seeds, challenge)

    def view(self, question: Question, dealt: Mapping[str, Any], answer: Any) -> dict[str, Any]:
        """Words of the challenge, from the newest version of the lab that has it."""
        lab = challenges.lab_for(dealt)
        declared = lab.challenges if lab else ()
        challenge = next((one for one in declared if one.name == dealt["challenge"]), None)
        return {
            "lab": dealt["lab"],
            "lab_title": lab.title if lab else dealt["lab"],
            "title": challenge.title if challenge else dealt["challenge"],
            "brief": challenge.brief if challenge else "",
            "start": challenge.goal.start if challenge else "",
            "hints": list(challenge.hints) if challenge else [],
            "told": dealt["told"],
            "run": (answer or {}).get("run", ""),
            "blank": not answer,
        }

    def read(
        self, question: Question, dealt: Mapping[str, Any], fields: answer_fields.Fields
    ) -> dict[str, str] | None:
        """Which run counts. Whether it may, is looked at when it is sealed."""
        chosen = answer_fields.one(fields, RUN_FIELD)
        if not chosen:
            return None
        try:
            return {"run": str(uuid.UUID(chosen))}
        except ValueError as error:
            raise Unreadable(f"There is no try {chosen[:40]!r}. {answer_fields.RELOAD}") from error

    def seal(self, question: Question, dealt: Mapping[str, Any], answer: Any) -> Any:
        """The run as it was when the attempt ended, its whole log with it; where none was chosen,
        `runs`: those that may have met the challenge. None where nothing was played.
        """
        registered = {uuid.UUID(str(one)) for one in dealt.get("registered", ())}
        owner, until = get_user_model()(pk=dealt.get("owner")), dealt.get("until")
        if answer:
            return challenges.sealed(uuid.UUID(answer["run"]), registered, owner, dealt, until)
        found = (
            challenges.candidates(registered, owner, dealt["challenge"], until)
            if registered
            else []
        )
        kept = [challenges.sealed(one, registered, owner, dealt, until) for one in found]
        return {"runs": theirs} if (theirs := [one for one in kept if not one["refused"]]) else None

    def grade(self, question: Question, dealt: Mapping[str, Any], answer: Any) -> Mark:
        """An answer that was sealed. Raises verification.Unfinished where it can be tried again,
        Unavailable where it cannot.
        """
        if answer and answer.get("runs"):
            return self.grade_unchosen(dealt, answer["runs"])
        if not answer or answer.get("refused", "It was not submitted."):
            reason = (
                answer.get("refused", "This try was not submitted.")
                if answer
                else "The challenge was not tried."
            )
            return self.mark(Decimal(0), False, reason, {"refused": reason})
        verdict = self.verdict(dealt, answer)
        sure(verdict)
        return self.mark(
            Decimal(verdict.met), verdict.met, verdict.text, self.facts(dealt, answer, verdict)
        )

    def grade_unchosen(self, dealt: Mapping[str, Any], kept: Sequence[Mapping[str, Any]]) -> Mark:
        """The first that met the challenge counts. That none did is said only where each of them
        has a verdict.
        """
        missed = []
        for one in kept:
            verdict = self.verdict(dealt, one)
            if verdict.met:
                text = f"You met the challenge: {verdict.text}"
                return self.mark(
                    Decimal(1), True, text, self.facts(dealt, one, verdict) | {"chosen": False}
                )
            missed.append((one, verdict))
        for _, verdict in missed:
            sure(verdict)
        one, verdict = max(missed, key=lambda entry: entry[1].percent)
        text = (
            f"None of your tries met the challenge. The closest one ended like this: {verdict.text}"
        )
        return self.mark(
            Decimal(0), False, text, self.facts(dealt, one, verdict) | {"chosen": False}
        )

    def verdict(
        self, dealt: Mapping[str, Any], kept: Mapping[str, Any]
    ) -> challenges.ChallengeResult:
        return challenges.verified(challenges.unsealed(kept, dealt), dealt["challenge"])

    def facts(
        self, dealt: Mapping[str, Any], kept: Mapping[str, Any], verdict: challenges.ChallengeResult
    ) -> dict[str, Any]:
        return verdict.facts() | {"run": kept["run"], "challenge": dealt["challenge"]}

    def mark(self, fraction: Decimal, right: bool, text: str, facts: Mapping[str, Any]) -> Mark:
        return Mark(
            fraction=fraction,
            said=(Feedback(id=RUN_FIELD, right=right, html=format_html("<p>{}</p>", text)),),
            facts=facts,
        )

    def key_lines(self, question: Question) -> Iterator[str]:
        yield format_html(
            "{} Challenge: <code>{}</code>.",
            labs.run_in_words(question.spec),
            question.key["challenge"],
        )

    def ways_to_answer(self, question: Question, given: Given) -> list[Way]:
        """Who began a run, and who met the challenge."""
        played = given.runs()
        return [
            Way(label="met", chose=[met for _, met in played], right=True),
            Way(label="begun and not met", chose=[n > 0 and not met for n, met in played]),
            Way(label="not begun", chose=[n == 0 and not met for n, met in played]),
        ]

    def simulated_answer(
        self, question: Question, dealt: Mapping[str, Any], student: SimulatedStudent
    ) -> Sequence[tuple[int, str, Mapping[str, Any]]]:
        """The solution that the lab declares. Who does not know it gets no farther than half."""
        declared = runs.lab(dealt["lab"]).challenges
        solution = next(one.solution for one in declared if one.name == dealt["challenge"])
        return solution if student.knows else solution[: len(solution) // 2]


def sure(verdict: challenges.ChallengeResult) -> None:
    """Raises Unfinished or Unavailable where a replay did not say whether the challenge was met."""
    if verdict.outcome == "unfinished":
        raise challenges.Unfinished(verdict.text)
    if verdict.outcome == "unavailable":
        raise challenges.Unavailable(verdict.text)


TYPE = LabChallenge()
