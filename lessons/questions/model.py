"""What a question is, whatever its type."""

from abc import ABC, abstractmethod
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from decimal import Decimal
from random import Random
from typing import Any, ClassVar

from lessons.content.problems import Problem
from lessons.questions import answer_statistics, rendering
from lessons.questions.answer_statistics import Given, Way
from lessons.questions.forms import Field, Form, Options
from lessons.questions.variants.variant import Variant

# In what is dealt: the `id`, for a template the `values` and the `source`, and for a design the
# `brief`. The underscore keeps it apart from what a type deals.
VARIANT = "_variant"
TYPED_MAX = 200  # characters of an unreadable answer that are shown again
type LabInfo = Callable[[str], Mapping[str, Any] | None]


@dataclass(frozen=True, slots=True, kw_only=True)
class Raw:
    """A question as read: its options, its body, where it stands. `render(source, line)` gives
    sanitised HTML.
    """

    uid: str
    options: dict[str, str]
    body: str
    line: int
    body_line: int  # of the body's first line
    source: str = field(repr=False)
    render: Callable[[str, int], str] = field(repr=False)


@dataclass(frozen=True, slots=True, kw_only=True)
class Item:
    """One line of an answer: a choice, an accepted value, a pair, an event. `id` is written by the
    author and never a position.
    """

    line: int
    id: str = ""
    text: str  # CommonMark
    html: str
    right: bool = True
    fraction: Decimal | None = None  # of the points, where it is neither right nor wrong
    feedback: str = ""
    feedback_html: str = ""
    pair: str = ""  # id of what it belongs to
    pair_html: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Question:
    """`spec`, `key` and `rule` are plain data: strings, numbers as strings, lists, dicts."""

    uid: str
    type: str
    title: str  # of the type, for readers
    template: str = ""  # unused; the Python API lists it
    line: int
    points: Decimal = Decimal(1)
    concepts: tuple[str, ...] = ()
    prompt_html: str = ""
    items: tuple[Item, ...] = ()
    spec: Mapping[str, Any] = field(default_factory=dict)
    key: Mapping[str, Any] = field(default_factory=dict)
    rule: str = ""
    pool: str = ""  # of which an attempt draws some; "": every attempt asks it
    why: str = ""  # CommonMark: said to everybody once feedback is shown
    why_html: str = ""
    hint_html: str = ""  # shown in practice, between a wrong answer and the solution
    pages: tuple[str, ...] = ()  # that a student must have read, as "8.5/election"
    difficulty: str = ""  # one of `registry.DIFFICULTIES`, if the author has chosen one
    # Whether `source` has variables. The other fields are then those of a sample variant.
    is_template: bool = False
    source: str = field(default="", repr=False)
    problems: tuple[Problem, ...] = ()


class Unreadable(ValueError):
    """An answer that its question cannot read. The text tells the student what to change. The
    attempt stores what was typed, which is marked as a blank and shown to the instructor.
    """


@dataclass(frozen=True, slots=True, kw_only=True)
class Feedback:
    """What is said to one part of an answer: a choice, a pair, a step. `html` is sanitised."""

    id: str
    right: bool | None
    html: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Mark:
    """What an answer is worth. `facts` are plain data kept with the grade: what was measured, the
    digest of the run that was replayed.
    """

    fraction: Decimal  # of the points, 0 to 1
    said: tuple[Feedback, ...] = ()
    facts: Mapping[str, Any] = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class Program:
    """A student's code for the exercise `slug`, and the file from which everybody started."""

    slug: str
    source: str
    starter: str
    module: str = ""  # the digest of the WebAssembly module that was built from the source


@dataclass(slots=True, kw_only=True)
class Answers:
    """What a type makes of a body. `problems` are added to while reading."""

    prompt: str = ""
    items: list[Item] = field(default_factory=list)
    spec: dict[str, Any] = field(default_factory=dict)
    key: dict[str, Any] = field(default_factory=dict)
    rule: str = ""
    problems: list[Problem] = field(default_factory=list)


@dataclass(frozen=True, slots=True, kw_only=True)
class SimulatedStudent:
    """Who answers in a simulated class. `likes`: how much a wrong choice attracts, the same for all
    of its students.
    """

    knows: bool  # the right answer
    dice: Random
    likes: Callable[[str], float]


class QuestionType(ABC):
    """One file in `types/` with `TYPE = ...`, and the template `quizzes/types/NAME.html`. Only
    `parse`, `read` and `grade` have no default.
    """

    name: ClassVar[str]
    title: ClassVar[str]  # as students read it
    example: ClassVar[str] = ""  # a line that shows how an answer is written
    options: ClassVar[frozenset[str]] = frozenset()
    any_option = False  # options that are parameters of a lab

    # whether an answer can be marked at once, without replaying a run
    can_check = True
    # whether the answer stands in the form of the attempt; if not, a page of its own saves it
    has_fields: ClassVar[bool] = True
    # whether a person marks it, with the rubric of `lessons.questions.rubrics`
    by_hand: ClassVar[bool] = False
    # whether practice deals another run to who tries again, since it told the answer to the last
    deals_again: ClassVar[bool] = False
    # whether `deal` simulates a run of the lab in `spec`, so that workers call it ahead of time
    simulates: ClassVar[bool] = False
    # whether `grade` waits for a worker, so that practice stores the mark of the last try
    replays_answers: ClassVar[bool] = False
    # whether an exam replaces what it deals by a question about the student's own program
    is_about_programs: ClassVar[bool] = False
    is_puzzle: ClassVar[bool] = False  # a marker can type its letters from a paper
    # rises whenever `grade` would give another mark to the same answer
    grader_version: ClassVar[int] = 1
    # whether `deal` names the `challenge` of a lab, and the answer a run that meets it
    is_played: ClassVar[bool] = False
    # whether the author writes the key for all students, so that statistics can doubt it
    shared_key: ClassVar[bool] = False
    # whether only `:why:` can explain a wrong answer
    needs_why: ClassVar[bool] = False
    # whether its questions may declare variables (`lessons.questions.variants`)
    takes_variables: ClassVar[bool] = False
    # whether several of the choices that a student sees can be right
    has_several_keys: ClassVar[bool] = False
    rule_words: ClassVar[Mapping[str, str]] = {}  # what each `Answers.rule` is called
    former_rules: ClassVar[frozenset[str]] = frozenset()  # which only stored versions have
    verdict_words: ClassVar[Mapping[str, str]] = {}  # other words for `right` and `wrong`
    ways_head: ClassVar[str] = "Answer"  # above the labels of `ways_to_answer`
    skill: ClassVar[str] = ""  # what its questions ask for, unless they have a label
    slowness: ClassVar[float] = 1  # time that simulated students take, beside one choice of a few

    # The author's text

    @abstractmethod
    def parse(self, raw: Raw) -> Answers: ...

    def author_form(self, options: Options) -> Form:
        """The form for a question that has these options so far. Here it has a text field for each
        option, and the answers are written below the prompt.
        """
        return Form(fields=tuple(Field(name=one, label=one) for one in sorted(self.options)))

    def problems(self, question: Question, lab_info: LabInfo) -> list[Problem]:
        """What can be seen only beside the labs."""
        return []

    def warnings(self, question: Question) -> list[Problem]:
        """Wrong answers that tell the student nothing."""
        return [
            Problem(
                line=item.line,
                what=f"The answer {rendering.words(item.html)[:40]!r} has no feedback.",
                expected="feedback that says why it is wrong.",
                example=self.example,
                advice=f"Say why “{rendering.words(item.html)[:80]}” is wrong.",
                remedy="feedback",
            )
            for item in question.items
            if not item.right and not item.feedback
        ]

    def form_warnings(self, question: Question) -> Iterable[Problem]:
        """What the form of the question gives away, or leaves open."""
        return ()

    def problem(
        self, line: int, what: str, expected: str, example: str = "", advice: str = ""
    ) -> Problem:
        example = example or self.example
        return Problem(line=line, what=what, expected=expected, example=example, advice=advice)

    def worth(self, question: Question) -> dict[str, Decimal]:
        """For authors: shares of the points for a `blank`, for `everything` ticked, for a `guess`
        on average; what the type can tell.
        """
        return {}

    def key_lines(self, question: Question) -> Iterable[str]:
        """For authors: what is right, and what is said to each answer. HTML."""
        return rendering.key_lines(question.items)

    # Variants

    def finish_variant(self, variant: Variant) -> None:
        """Adjusts a variant once its formulas have their values. Raises FormulaError."""
        return

    def check_variant(self, variant: Variant) -> None:
        """Raises FormulaError if the variant cannot be asked."""
        return

    def align_variant(self, question: Question, asked: Question) -> Question:
        """A corrected variant, made fit to judge an answer to `asked`. Raises Unreadable."""
        return question

    def has_same_key(self, question: Question, asked: Question) -> bool:
        """Whether a variant that was computed again, and aligned, confirms the stored key."""
        return question.key == asked.key

    def has_pool(self, question: Question) -> bool:
        """Whether its variants were prepared in advance, so that `deal_from_pool` deals them."""
        return False

    def deal_from_pool(
        self, question: Question, seed: str, used: Collection[str], *, for_marks: bool
    ) -> dict[str, Any]:
        """Like `deal`. It prefers the variants whose ids occur least often in `used`."""
        raise NotImplementedError

    def describe_prompt(self, question: Question, dealt: Mapping[str, Any]) -> str:
        """As plain text, all that a student is told apart from the choices."""
        return rendering.words(question.prompt_html)

    def describe_key(self, question: Question, dealt: Mapping[str, Any]) -> str:
        """The content of the right answer as plain text, whatever the order of what is shown."""
        parts = ((item.html, item.pair_html) for item in question.items if item.right)
        return "; ".join(" → ".join(map(rendering.words, filter(None, part))) for part in parts)

    def accepts_key(self, question: Question, key: str) -> bool:
        """Whether what `describe_key` says of another variant is also right for this one."""
        return key == self.describe_key(question, {})

    def list_traits(self, dealt: Mapping[str, Any]) -> dict[str, Any]:
        """The values of a simulated variant that its question's `:for-marks:` can use."""
        return {}

    def count_cases(self, deals: Collection[Mapping[str, Any]]) -> int:
        """How many different problems these distinct simulated variants pose."""
        return len(deals)

    def has_common_solution(self, deals: Collection[Mapping[str, Any]]) -> bool:
        """Whether one answer solves many of these simulated variants, though their keys differ."""
        return False

    # One student's question

    def deal(self, question: Question, seed: str) -> dict[str, Any]:
        """What is particular to one student: the order of what is shown, the seed of a run. Plain
        data, a function of `seed` alone.
        """
        return {}

    @property
    def templates(self) -> tuple[str, ...]:
        """Of its own name; without one, that of the type that it extends."""
        names = (vars(kind).get("name") for kind in type(self).__mro__)
        return tuple(f"quizzes/types/{name}.html" for name in names if isinstance(name, str))

    def view(self, question: Question, dealt: Mapping[str, Any], answer: Any) -> dict[str, Any]:
        """What the template needs to show the question with this answer (None: blank). Never the
        key.
        """
        return {}

    def view_sent(
        self, question: Question, dealt: Mapping[str, Any], fields: Mapping[str, Sequence[str]]
    ) -> dict[str, Any]:
        """The same for the fields as they were typed, if `read` refused them or
        `describe_reading` has something to say.
        """
        return {
            **self.view(question, dealt, None),
            "value": (fields.get("value") or [""])[0][:TYPED_MAX],
        }

    def key_view(self, question: Question, dealt: Mapping[str, Any]) -> dict[str, Any]:
        """What the template needs to show what would have been right. Only for those who may see
        it.
        """
        return {}

    def read(
        self, question: Question, dealt: Mapping[str, Any], fields: Mapping[str, Sequence[str]]
    ) -> Any:
        """The answer in a form's fields (names without the question's prefix) as plain data; None
        for a blank. Raises Unreadable.
        """
        raise NotImplementedError

    def describe_reading(self, question: Question, dealt: Mapping[str, Any], answer: Any) -> str:
        """A sentence that tells the student how `read` understood what they typed, if that is
        not obvious.
        """
        return ""

    def seal(self, question: Question, dealt: Mapping[str, Any], answer: Any) -> Any:
        """The answer as it is kept when the attempt ends: with it everything that grading needs and
        that could change afterwards.
        """
        return answer

    def fits(self, question: Question, asked: Question, answer: Any) -> None:
        """Whether `question` can judge an answer to `asked`, another version of it. Raises
        Unreadable, with the reason for instructors.
        """
        return

    def program(self, question: Question, answer: Any) -> Program | None:
        """The code in an answer, of a type whose `deal` names a `program`. The sandbox judges it
        first, and `grade` finds the `verdict` in `dealt`.
        """
        return None

    def grade(self, question: Question, dealt: Mapping[str, Any], answer: Any) -> Mark:
        """What an answer that `read` gave is worth. The same arguments give the same mark."""
        raise NotImplementedError

    def play_steps(
        self, dealt: Mapping[str, Any], fields: Mapping[str, Sequence[str]]
    ) -> dict[str, Any]:
        """The state after an unfinished answer, for practice. Raises Unreadable and LabError."""
        raise Unreadable("This question has no steps to play.")

    def list_mistakes(
        self, question: Question, dealt: Mapping[str, Any], answer: Any, mark: Mark
    ) -> list[Feedback]:
        """The feedback to a wrong answer in practice, before another try. Never the key."""
        return [part for part in mark.said if not part.right]

    def explain_score(
        self, question: Question, view: Mapping[str, Any], said: Mapping[str, Feedback]
    ) -> str:
        """How the verdicts on the parts of an answer add up, if some are not right."""
        return ""

    def grader_version_of(self, question: Question) -> int:
        """A type that relies on a judge also counts the versions of that judge. A regrade is
        offered for marks that were made by a lower version.
        """
        return self.grader_version

    # What is made of many answers

    def normalized_answer(self, answer: Any) -> Any:
        """Plain data that is equal for answers that mean the same."""
        return answer

    def answer_in_words(self, question: Question, answer: Any) -> str:
        """An answer on one line, for instructors."""
        return answer_statistics.spelled(self.normalized_answer(answer))

    def ways_to_answer(self, question: Question, given: Given) -> list[Way]:
        """The lines of its statistics: here the most frequent answers. Blanks are added."""
        return answer_statistics.frequent(
            given, lambda answer: self.answer_in_words(question, answer)
        )

    def simulated_answer(
        self, question: Question, dealt: Mapping[str, Any], student: SimulatedStudent
    ) -> Any:
        """What a simulated student answers, as `read` gives it; None: a blank. Of a type that is
        played: the commands of the run, `(at_us, action, args)`.
        """
        return None

    def with_truth(self, question: Question, truth: str) -> Question:
        """The question with another key, for simulated students who know that its own is wrong.
        Raises Unreadable.
        """
        raise Unreadable(
            f"{question.uid} has the type {question.type}. Expected: a question with choices, "
            f"whose truth is one of them."
        )
