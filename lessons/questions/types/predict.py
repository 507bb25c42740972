"""Predict, then run: the key is not typed, but computed by the engine when a run is dealt.

What is dealt is a run (parameters, seed, script) and what it shows: tables from which the answer
follows. A seed whose run gives no clear answer is passed over. Nothing of the run but those tables
reaches the browser before the question is answered. A table with a diagram is drawn as a picture.
"""

import json
import re
from collections.abc import Callable, Collection, Iterator, Mapping
from dataclasses import replace
from decimal import Decimal
from fractions import Fraction
from hashlib import blake2b
from typing import Any

from django.utils.html import format_html, format_html_join

from labs import runs
from labs.engine.definition import ENGINE_VERSION
from labs.engine.errors import LabError
from labs.engine.measures import MOMENT_US_MAX, Deal
from labs.replay import predictions
from lessons.content.problems import Problem
from lessons.questions import (
    answer_fields,
    body_lines,
    forms,
    labs,
    numbers,
    partial_credit,
    prediction_cases,
    quantities,
    rendering,
    trials,
)
from lessons.questions.answer_statistics import Given, Way, by_mark
from lessons.questions.forms import Field, Form, Options
from lessons.questions.model import (
    VARIANT,
    Answers,
    Feedback,
    LabInfo,
    Mark,
    Question,
    QuestionType,
    Raw,
    SimulatedStudent,
)
from lessons.questions.pictures import drawing
from lessons.questions.prediction_answers import TOLERANCES, explain_mistake, is_match
from lessons.questions.value_answers import NUMBER_LENGTH_MAX, VALUE_FIELD

MOMENT = r"(?P<at>\d{1,5}(\.\d{1,6})?)s"
SCRIPT = re.compile(rf"{MOMENT}\s+(?P<step>[a-z][a-z0-9_-]{{0,60}}(\([^()]{{0,120}}\))?)")
LOOK = re.compile(rf"(?P<name>[a-z][a-z0-9_-]{{0,60}})(\s+at\s+{MOMENT})?")
STEPS_MAX = 20
SHOWS_MAX = 4
SHORT_OPTION_MAX = 24  # characters, that fit into a narrow column
SEEDS_MAX = 60  # that are tried until a run is clear
# The parts of what is dealt that a student sees. Runs that agree in them are one variant.
VISIBLE = ("told", "tables", "options")
TELLING = {"tell": "tells", "do-not-tell": "untold"}  # options, and their names in the spec


class Predict(QuestionType):
    name = "predict"
    title = "Predict, then run"
    example = ":measure: leader at 8s"
    options = frozenset(
        {
            "lab",
            "scenario",
            "dealer",
            "script",
            "measure",
            "show",
            forms.FOR_MARKS.name,
            *TELLING,
            *TOLERANCES,
        }
    )
    any_option = True
    can_check = False
    deals_again = True
    simulates = True
    needs_why = True
    slowness = 2.2

    def parse(self, raw: Raw) -> Answers:
        """There are no answers in the body: all of it is the prompt."""
        answers = Answers(prompt=raw.body, rule="from_the_run", problems=labs.no_seed(raw))
        script = self.parts(
            raw,
            "script",
            SCRIPT,
            STEPS_MAX,
            "moments and steps of the lab.",
            ":script: 2s crash-leader, 6s heal",
            answers,
        )
        shows = self.parts(
            raw,
            "show",
            LOOK,
            SHOWS_MAX,
            "names of what the lab can show, and moments.",
            ":show: patience at 2s",
            answers,
        )
        measure = LOOK.fullmatch(raw.options.get("measure", ""))
        if not measure:
            answers.problems.append(
                self.problem(
                    raw.line,
                    "The question does not say what it measures.",
                    "a quantity, and the moment if it has one.",
                    advice="Choose a lab, and what students predict.",
                )
            )
        answers.spec = labs.setting(raw, self.options) | {
            "script": [[found["at"], found["step"]] for found in script],
            "measure": {"name": measure["name"], "at": measure["at"]} if measure else {},
        }
        if shows:
            answers.spec["shows"] = [{"name": found["name"], "at": found["at"]} for found in shows]
        if dealer := raw.options.get("dealer"):
            answers.spec["dealer"] = dealer
            if script or answers.spec["parameters"]:
                what = "The question has a dealer, and also a script or parameters."
                advice = "The dealer sets up the whole run. Remove the parameters and the steps."
                answers.problems.append(self.problem(raw.line, what, "only one.", advice=advice))
        for option, part in TELLING.items():
            if names := raw.options.get(option, "").replace(",", " ").split():
                answers.spec[part] = names
        answers.key = {
            name: self.tolerance(name, raw, answers) for name in TOLERANCES if name in raw.options
        }
        return answers

    def author_form(self, options: Options) -> Form:
        info = labs.chosen(options)

        def moments(name: str, label: str, of: str, most: int, written: str) -> Field:
            choices = labs.titles(info, of)
            return Field(
                name=name,
                label=label,
                control="moments",
                choices=choices,
                most=most,
                placeholder=written,
            )

        tell = Field(
            name="tell",
            label="Tell students these parameters",
            control="checks",
            choices=tuple((one["name"], one["label"]) for one in info.get("parameters", ())),
            group=labs.PARAMETERS,
        )
        dealers = labs.titles(info, "dealers")
        own = (
            *([forms.select("dealer", "Dealer", dealers, "None")] if dealers else ()),
            moments("script", "What happens", "steps", STEPS_MAX, "{at}s {name}"),
            moments("show", "What students are shown", "givens", SHOWS_MAX, "{name} at {at}s"),
            moments("measure", "What they predict", "measures", 1, "{name} at {at}s"),
            *forms.TOLERANCES,
            tell,
            replace(
                tell, name="do-not-tell", label="Vary these parameters without telling students"
            ),
            replace(forms.FOR_MARKS, placeholder="3 <= answer <= 8", group=labs.PARAMETERS),
        )
        return Form(
            about="Students predict what a run will do. Each of them gets a different run.",
            fields=labs.fields(info, "measures", *own),
        )

    def parts(
        self,
        raw: Raw,
        name: str,
        pattern: re.Pattern[str],
        most: int,
        expected: str,
        example: str,
        answers: Answers,
    ) -> list[re.Match[str]]:
        found = [
            pattern.fullmatch(one.strip())
            for one in raw.options.get(name, "").split(",")
            if one.strip()
        ]
        if None in found or len(found) > most:
            answers.problems.append(
                self.problem(
                    raw.line,
                    f"The {name} cannot be read.",
                    f"at most {most} {expected}",
                    example,
                    advice="Enter each time as a number of seconds, such as 2.5.",
                )
            )
            return []
        return [one for one in found if one]

    def tolerance(self, name: str, raw: Raw, answers: Answers) -> str:
        value = body_lines.number(raw.options[name])
        if value is None or value < 0:
            what = f"`{name}` is {raw.options[name][:40]!r}."
            answers.problems.append(
                self.problem(
                    raw.line,
                    what,
                    "a number, 0 or more.",
                    f":{name}: 0.05",
                    advice="A tolerance must be a number, 0 or more.",
                )
            )
        return str(value)

    # Beside the labs

    def problems(self, question: Question, lab_info: LabInfo) -> list[Problem]:
        found, info = labs.wrong_setting(question, lab_info)
        if info is None:
            return found
        spec, steps = question.spec, [step["name"] for step in info["steps"]]
        found += [
            labs.unknown(question, "step", step, steps, ":script: 2s crash-leader")
            for _, step in spec["script"]
            if "(" not in step and step not in steps
        ]
        found += [
            labs.unknown(
                question,
                "parameter",
                name,
                [one["name"] for one in info["parameters"]],
                f":{option}: nodes",
            )
            for option, part in TELLING.items()
            for name in spec.get(part, ())
            if name not in {one["name"] for one in info["parameters"]}
        ]
        dealers = dict(labs.titles(info, "dealers"))
        if "dealer" in spec and spec["dealer"] not in dealers:
            found.append(
                labs.unknown(question, "dealer", spec["dealer"], dealers, ":dealer: shop-1")
            )
        looks = [
            ("given", look, info.get("givens", ()), ":show: patience at 2s")
            for look in spec.get("shows", ())
        ]
        looks += (
            [("measure", spec["measure"], info.get("measures", ()), self.example)]
            if spec["measure"]
            else []
        )
        found += [
            labs.unknown(question, what, look["name"], [one["name"] for one in of], example)
            for what, look, of, example in looks
            if look["name"] not in {one["name"] for one in of}
        ]
        if found or question.problems or not spec["measure"]:
            return found  # what follows only says the same again
        return [
            one
            for what, look, of, _ in looks
            for one in self.wrong_moment(question, what, look, of)
        ] or trials.find_problems(question)

    def wrong_moment(
        self, question: Question, what: str, look: Mapping[str, Any], of: Any
    ) -> list[Problem]:
        declared = next(one for one in of if one["name"] == look["name"])
        if declared["at"] == (look["at"] is not None):
            return []
        said = (
            "has no moment"
            if declared["at"]
            else "has a moment, but it is the same at every moment"
        )
        return [
            self.problem(
                question.line,
                f"The {what} {look['name']} {said}.",
                "a moment if the value changes, otherwise none.",
                advice=f"{'Enter a' if declared['at'] else 'Remove the'} time "
                f"for “{declared['title']}”.",
            )
        ]

    # One student's question

    def deal(self, question: Question, seed: str) -> dict[str, Any]:
        """Raises Unclear where no seed gives a clear answer, which a check of the text
        rules out.
        """
        dealt = self.deal_run(question.spec, seed)
        return {**dealt, VARIANT: {"id": identify_variant(dealt)}}

    def deal_run(self, spec: Mapping[str, Any], seed: str) -> dict[str, Any]:
        written = labs.drawn(spec["parameters"], seed)
        asked, looked = clear(spec, written, seed)
        lab = runs.lab(spec["lab"])
        measure = predictions.measure_of(lab, asked.measure[0])
        told = [
            name
            for name, text in spec["parameters"].items()
            if len(labs.alternatives(text)) > 1 and name not in spec.get("untold", ())
        ]
        told += [name for name in spec.get("tells", ()) if name not in told]
        all_values = lab.check_parameters(
            lab.scenario(asked.scenario).parameters | dict(asked.parameters)
        )
        return {
            "lab": lab.slug,
            "lab_version": lab.version,
            "engine_version": ENGINE_VERSION,
            "scenario": asked.scenario,
            "parameters": dict(asked.parameters),
            "seed": asked.seed,
            "script": [list(entry) for entry in asked.script],
            "shows": [list(show) for show in asked.shows],
            "measure": list(asked.measure),
            "title": measure.title,
            "kind": measure.kind,
            "unit": measure.unit,
            "options": [] if measure.kind == "number" else list(looked.measured.options),
            "told": labs.in_words(lab, all_values, told),
            "tables": [drawing.encode_table(one) for one in looked.tables],
            "facts": predictions.facts(asked, looked, lab),
        }

    def list_traits(self, dealt: Mapping[str, Any]) -> dict[str, Any]:
        answer = dealt["facts"]["measured"]
        if dealt["kind"] == "set":
            answer = len(dealt["facts"]["rows"])
        elif dealt["kind"] == "number":
            answer = Fraction(answer)
        return {**dealt["parameters"], "answer": answer, "choices": len(dealt["options"])}

    def count_cases(self, deals: Collection[Mapping[str, Any]]) -> int:
        return prediction_cases.count_cases(deals)

    def view(self, question: Question, dealt: Mapping[str, Any], answer: Any) -> dict[str, Any]:
        """Neither the seed, nor the script, nor what was measured."""
        chosen = answer if isinstance(answer, list) else [answer]
        pictures = [drawing.draw_table(table) for table in dealt["tables"] if "diagram" in table]
        listed = drawing.place_options(pictures, dealt["options"], chosen)
        is_in_picture = len(listed) < len(dealt["options"])
        before, after = drawing.divide_tables(dealt["tables"], is_in_picture)
        return {
            **{name: dealt[name] for name in ("title", "kind", "unit")},
            "told": list_settings(dealt),
            "tables": before,
            "closing_tables": after,
            "pictures": pictures,
            "answers_in_picture": is_in_picture,
            "input_type": "checkbox" if dealt["kind"] == "set" else "radio",
            "options": [{"text": option, "marked": option in chosen} for option in listed],
            "has_long_options": any(len(option) > SHORT_OPTION_MAX for option in listed),
            "value": answer or "",
            "blank": answer is None,
        }

    def describe_prompt(self, question: Question, dealt: Mapping[str, Any]) -> str:
        told = [f"{label}: {value}" for label, value in dealt["told"]]
        tables = map(drawing.describe_table, dealt["tables"])
        hint = "select all that apply" if dealt["kind"] == "set" else dealt["unit"]
        asked = f"{dealt['title']} ({hint})" if hint else dealt["title"]
        return "\n".join([super().describe_prompt(question, dealt), *told, *tables, asked])

    def read(
        self, question: Question, dealt: Mapping[str, Any], fields: answer_fields.Fields
    ) -> str | list[str] | None:
        if dealt["kind"] == "set":
            sent = answer_fields.texts(fields, VALUE_FIELD)
            ticked = {answer_fields.known(text, dealt["options"], "An answer") for text in sent}
            return [option for option in dealt["options"] if option in ticked] or None
        if dealt["kind"] != "number":
            chosen = answer_fields.one(fields, VALUE_FIELD)
            return answer_fields.known(chosen, dealt["options"], "An answer") if chosen else None
        typed = answer_fields.line(fields, VALUE_FIELD, NUMBER_LENGTH_MAX)
        prompt = rendering.words(question.prompt_html)
        return quantities.read_quantity(typed, dealt["unit"], prompt=prompt) if typed else None

    def describe_reading(self, question: Question, dealt: Mapping[str, Any], answer: Any) -> str:
        is_number = dealt["kind"] == "number"
        return quantities.describe_reading(answer, dealt["unit"]) if is_number else ""

    # The key

    def looked(self, dealt: Mapping[str, Any]) -> tuple[predictions.Asked, predictions.Observation]:
        """In the version of the lab that the tables came from. Raises predictions.Unavailable."""
        asked = predictions.Asked(**{name: dealt[name] for name in predictions.Asked.__slots__})
        return asked, predictions.look(asked, predictions.lab_of(dealt))

    def facts(self, dealt: Mapping[str, Any]) -> dict[str, Any]:
        """The run and what it gives, for `predictions.play`; also for who left the question blank.
        Earlier releases did not store it, so a worker replays their runs, which can raise
        LabError.
        """
        if "facts" in dealt:
            return dict(dealt["facts"])
        lab = predictions.lab_of(dealt)
        asked = [dealt[name] for name in predictions.Asked.__slots__]
        return predictions.share(lab, asked, lambda: predictions.facts(*self.looked(dealt), lab))

    def key_view(self, question: Question, dealt: Mapping[str, Any]) -> dict[str, Any]:
        try:
            found = self.facts(dealt)
        except LabError as error:
            return {"value": "", "why": str(error)}
        rows = found.get("rows") or ([] if dealt["kind"] == "number" else [found["measured"]])
        return {"value": found["measured"], "why": found["why"], "rows": rows}

    def describe_key(self, question: Question, dealt: Mapping[str, Any]) -> str:
        return str(self.facts(dealt)["measured"])

    def grade(self, question: Question, dealt: Mapping[str, Any], answer: Any) -> Mark:
        found, score = self.facts(dealt), ""
        if dealt["kind"] == "set":
            chosen, options = set(answer or ()), set(dealt["options"])
            share = partial_credit.score_selection(chosen, set(found["rows"]), options)
            fraction = partial_credit.decimal(share)
            score = partial_credit.explain_selection(chosen, set(found["rows"]), options)
        else:
            fraction = Decimal(is_match(dealt["kind"], question.key, found["measured"], answer))
        right = None if 0 < fraction < 1 else bool(fraction)
        html = format_html_join("", "<p>{}</p>", ([text] for text in (score, found["why"]) if text))
        return Mark(
            fraction=fraction,
            said=(Feedback(id=VALUE_FIELD, right=right, html=html),),
            facts=found,
        )

    def list_mistakes(
        self, question: Question, dealt: Mapping[str, Any], answer: Any, mark: Mark
    ) -> list[Feedback]:
        """Without the lab's explanation, which tells the outcome."""
        words = explain_mistake(question.key, dealt, mark.facts, answer)
        return [Feedback(id=VALUE_FIELD, right=False, html=format_html("<p>{}</p>", words))]

    def key_lines(self, question: Question) -> Iterator[str]:
        spec, measure = question.spec, question.spec["measure"]
        at = f" at {measure['at']} s" if measure.get("at") else ""
        yield format_html(
            "{} Measured: <code>{}</code>{}.", labs.run_in_words(spec), measure.get("name", ""), at
        )
        if spec["script"]:
            yield f"Script: {', '.join(f'{at} s {step}' for at, step in spec['script'])}."

    def ways_to_answer(self, question: Question, given: Given) -> list[Way]:
        return by_mark(given)

    def simulated_answer(
        self, question: Question, dealt: Mapping[str, Any], student: SimulatedStudent
    ) -> str | list[str] | None:
        """The engine is asked what the student would have reasoned out."""
        try:
            right: str = self.facts(dealt)["measured"]
        except predictions.Unavailable:
            return None
        if dealt["kind"] == "set":
            slips = () if student.knows else student.dice.sample(dealt["options"], 2)
            chosen = set(self.facts(dealt)["rows"]).symmetric_difference(slips)
            return [option for option in dealt["options"] if option in chosen] or None
        if student.knows:
            return right
        if dealt["kind"] == "number":
            return numbers.shortest(Decimal(right) * student.dice.choice((2, 3)) + 1)
        others = [one for one in dealt["options"] if one != right]
        return student.dice.choice(others) if others else None


def list_settings(dealt: Mapping[str, Any]) -> list[list[str]]:
    """The told parameters, except those that a table of settings has too."""
    shown = {row[0] for table in dealt["tables"] for row in table["rows"] if len(row) == 2}
    return [[label, value] for label, value in dealt["told"] if label not in shown]


def identify_variant(dealt: Mapping[str, Any]) -> str:
    visible = {name: dealt[name] for name in VISIBLE if dealt.get(name)}
    return blake2b(json.dumps(visible, sort_keys=True).encode(), digest_size=8).hexdigest()


def microseconds(written: str | None) -> int:
    return int(Decimal(written) * 1_000_000) if written else 0


def asked_of(
    spec: Mapping[str, Any], written: Mapping[str, str]
) -> Callable[[int], predictions.Asked]:
    """The question about the run with a seed. Raises LabError where the text asks for what the lab
    does not have.
    """
    lab = runs.lab(spec["lab"])
    parameters = labs.values(lab, written)
    settings = lab.scenario(spec["scenario"]).parameters | parameters
    script = [
        predictions.line(lab.slug, microseconds(at), step, settings) for at, step in spec["script"]
    ]
    shows = [[one["name"], microseconds(one["at"])] for one in spec.get("shows", ())]
    measure = [spec["measure"]["name"], microseconds(spec["measure"]["at"])]
    if (last_us := max(at_us for _, at_us in [*shows, measure])) > MOMENT_US_MAX:
        raise predictions.Unclear(
            f"The last moment is {last_us / 1e6:.1f} s; {MOMENT_US_MAX // 1_000_000} s is the "
            f"limit."
        )
    dealer = predictions.dealer_of(lab, spec["dealer"]) if "dealer" in spec else None

    def ask(seed: int) -> predictions.Asked:
        deal = dealer.deal(lab, seed) if dealer else Deal(parameters, tuple(script))
        return predictions.Asked(
            lab=lab.slug,
            scenario=spec["scenario"],
            parameters=deal.parameters,
            seed=seed,
            script=deal.script,
            shows=shows,
            measure=measure,
        )

    return ask


def clear(
    spec: Mapping[str, Any], written: Mapping[str, str], seed: str
) -> tuple[predictions.Asked, predictions.Observation]:
    """The first of the seeds that come from `seed` whose run gives a clear answer. Raises Unclear
    where none of them does.
    """
    asked, reason = asked_of(spec, written), "no seed was tried"
    for number in range(SEEDS_MAX):
        try:
            one = asked(labs.run_seed(seed, number))
            return one, predictions.look(one)
        except predictions.Unclear as error:
            reason = str(error)
    raise predictions.Unclear(f"{SEEDS_MAX} runs gave no clear answer. Of the last: {reason}")


TYPE = Predict()
