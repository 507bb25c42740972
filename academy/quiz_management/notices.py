"""Sending a notice or a corrected wording to the attempts at a quiz, and withdrawing it."""

from typing import Any

from django import forms
from django.db import transaction

from academy.accounts.models import User
from academy.quiz_management import scheduling
from academy.quizzes.models import AttemptItem, Notice, QuizSchedule, State
from academy.quizzes.schedules import policy
from academy.site.refusals import Refused
from lessons.content import media, text_limits
from lessons.content.text import Text, render_in_question
from lessons.item_bank import question_store
from lessons.models import QuestionVersion
from lessons.questions import registry, typed_text
from lessons.questions.variants.errors import FormulaError

TEXT_MAX = 10_000  # characters
NOTICES_MAX = 50  # of one quiz in a class, because every open page reads them all


def versions_in_use(schedule: QuizSchedule, current: QuestionVersion) -> list[QuestionVersion]:
    """The published version, and those of the same question that attempts in progress have."""
    asked = AttemptItem.objects.filter(
        attempt__quiz=schedule.quiz_id,
        attempt__school_class=schedule.school_class_id,
        attempt__state=State.IN_PROGRESS,
    )
    others = current.question.versions.filter(pk__in=asked.values("question_version"))
    return [current, *others.exclude(pk=current.pk)]


def prompts_in_use(schedule: QuizSchedule, current: QuestionVersion) -> set[str]:
    versions = versions_in_use(schedule, current)
    return {question_store.load_question(one).prompt_html for one in versions}


def wording_of(schedule: QuizSchedule, version: QuestionVersion) -> str:
    """The Markdown that a correction starts from: the last correction, or the question's text."""
    sent = schedule.notices.filter(question_version=version, is_wording=True, withdrawn_at=None)
    last = sent.first()
    return last.source if last else question_store.extract_prompt(version)


def render(source: str) -> str:
    """Sanitised HTML, as for a question's text. Raises ValidationError."""
    text = Text(problems=list(text_limits.too_large(source)))
    html = "" if text.problems else render_in_question(source, 1, text)
    if text.problems:
        raise forms.ValidationError(
            [f"{one.what} Expected: {one.expected}" for one in text.problems[:3]]
        )
    return html


@transaction.atomic
def send(schedule: QuizSchedule, notice: Notice, *, author: User) -> Notice:
    """`notice` is not saved yet. Sending the same one twice in a row sends it once, as after a
    double click. Raises Refused.
    """
    held = scheduling.lock(schedule)
    last = held.notices.filter(withdrawn_at=None).first()
    same = ("question_version_id", "is_wording", "source")
    if last and all(getattr(last, name) == getattr(notice, name) for name in same):
        return last
    if held.notices.filter(withdrawn_at=None).count() >= NOTICES_MAX:
        raise Refused(f"This quiz has {NOTICES_MAX} notices, which is the limit. Withdraw one.")
    notice.schedule, notice.author, notice.sent_at = held, author, policy.now()
    notice.save()
    return notice


def withdraw(notice: Notice) -> None:
    notice.withdrawn_at = notice.withdrawn_at or policy.now()
    notice.save(update_fields=["withdrawn_at"])


class TextForm(forms.Form):
    """The text is typed as in a question's form."""

    text = forms.CharField(max_length=TEXT_MAX, widget=forms.Textarea(attrs={"rows": 4}))
    is_markdown = False

    def clean_text(self) -> str:
        typed = self.cleaned_data["text"]
        self.source: str = typed if self.is_markdown else typed_text.to_markdown(typed)
        self.html = render(self.fill_values(self.source))
        if unknown := media.names_in(self.source) - self.allowed_files():
            raise forms.ValidationError(
                f"Students cannot open {min(unknown)}, because their question does not have it."
            )
        return typed

    def fill_values(self, source: str) -> str:
        return source

    def allowed_files(self) -> set[str]:
        """The pictures and attachments that the text may name."""
        return set()


class NoticeForm(TextForm):
    question = forms.ChoiceField(
        label="About",
        required=False,
        help_text="A notice about a question appears beside it, and only for the students who "
        "have it. Do not name it by its number, which can differ between students.",
    )

    def __init__(self, versions: dict[str, QuestionVersion], data: Any = None) -> None:
        super().__init__(data)
        self.versions = versions
        self.fields["text"].label = "Notice"
        about: Any = self.fields["question"]
        about.choices = self.list_questions  # so that a notice about all of them parses none

    def list_questions(self) -> list[tuple[str, str]]:
        return [("", "All questions")] + [
            (uid, question_store.summarise_prompt(question_store.load_question(one), 80))
            for uid, one in self.versions.items()
        ]

    def notice(self) -> Notice:
        version = self.versions.get(self.cleaned_data["question"])
        return Notice(question_version=version, source=self.source, html=self.html)


class WordingForm(TextForm):
    def __init__(self, schedule: QuizSchedule, version: QuestionVersion, data: Any = None) -> None:
        source = wording_of(schedule, version)
        has_formulas = question_store.load_question(version).is_template
        typed = None if has_formulas else typed_text.from_markdown(source)
        super().__init__(data, initial={"text": source if typed is None else typed})
        self.schedule, self.version, self.is_markdown = schedule, version, typed is None
        self.fields["text"].label = "Corrected wording"
        self.fields["text"].widget.attrs["rows"] = 8
        if self.is_markdown:
            self.fields["text"].help_text = "This question is written in Markdown."

    def allowed_files(self) -> set[str]:
        """A student may fetch only those that their own version of the question shows."""
        named = (
            media.names_in(question_store.extract_prompt(one))
            for one in versions_in_use(self.schedule, self.version)
        )
        return set.intersection(*named)

    def fill_values(self, source: str) -> str:
        """Staff see the sample's values, and each student sees their own."""
        template = registry.find_template(question_store.load_question(self.version))
        if template is None:
            return source
        try:
            return template.reword(source).restore(template.sample.values).prompt
        except FormulaError as error:
            raise forms.ValidationError(str(error)) from error

    def clean(self) -> None:
        if self.errors:
            return
        prompts = prompts_in_use(self.schedule, self.version)
        if {" ".join(one.split()) for one in prompts} == {" ".join(self.html.split())}:
            self.add_error(
                "text",
                "This is the question's own wording. To undo a correction, withdraw it instead.",
            )

    def notice(self) -> Notice:
        return Notice(
            question_version=self.version, is_wording=True, source=self.source, html=self.html
        )
