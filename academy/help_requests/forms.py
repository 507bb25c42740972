from collections.abc import Sequence
from typing import Any

from django import forms
from django.db import transaction

from academy.accounts.models import User
from academy.classes.models import Membership
from academy.help_requests import remarking, sending
from academy.help_requests.models import TEXT_MAX, HelpRequest
from academy.quiz_management.notices import TextForm
from academy.quizzes.marking.marks import Graded
from academy.quizzes.models import Notice, QuizSchedule
from academy.site.refusals import Refused


class RequestForm(forms.Form):
    text = forms.CharField(
        label="Your message",
        max_length=TEXT_MAX,
        widget=forms.Textarea(attrs={"rows": 4}),
        error_messages={"required": "Write your question, or say what is wrong."},
    )
    is_regrade = forms.BooleanField(label="Please check my mark (regrade request)", required=False)

    def __init__(self, enrolments: Sequence[Membership], data: Any = None) -> None:
        super().__init__(data, auto_id="ask-%s")
        self.enrolments = {str(enrolment.school_class_id): enrolment for enrolment in enrolments}
        if len(enrolments) > 1:
            classes = [(pk, member.school_class.name) for pk, member in self.enrolments.items()]
            self.fields["school_class"] = forms.ChoiceField(
                label="Send to the staff of", choices=[("", "Choose a class"), *classes]
            )

    def get_enrolment(self) -> Membership | None:
        if not self.enrolments:
            return None
        return self.enrolments[self.cleaned_data.get("school_class") or next(iter(self.enrolments))]


class ReplyForm(forms.Form):
    text = forms.CharField(
        label="Your reply", max_length=TEXT_MAX, widget=forms.Textarea(attrs={"rows": 5})
    )
    audience = forms.ChoiceField(
        label="Send to",
        choices=[
            ("student", "Only this student"),
            ("question", "Everybody who has this question, as a notice"),
            ("quiz", "Everybody, as a notice"),
        ],
        help_text="A notice shows only your reply, without the student's name or message. "
        "Question numbers and values can differ between students.",
    )

    def __init__(
        self,
        asked: HelpRequest,
        schedule: QuizSchedule | None,
        data: Any = None,
        answer: Graded | None = None,
    ) -> None:
        """With a `schedule`, the reply can become a notice. With an `answer`, it can mark that."""
        super().__init__(data, initial={"text": asked.reply})
        self.asked, self.schedule, self.answer = asked, schedule, answer
        if answer:
            self.fields["points"] = remarking.build_field(answer)
        if schedule is None:
            del self.fields["audience"]

    @transaction.atomic
    def send(self, author: User, revision: str, *, is_closing: bool = False) -> str:
        """Sends the reply with its notice and its mark, and says so. Raises Refused."""
        text = "" if is_closing else self.cleaned_data["text"]
        notice = None if is_closing else self.build_notice()
        sending.send_reply(self.asked, text, author=author, revision=revision, notice=notice)
        sent = f"Your reply was sent {'as a notice' if notice else 'to the student'}."
        done = "Closed without a reply." if is_closing else sent
        if self.answer and (points := self.cleaned_data["points"]) is not None:
            return f"{done} {remarking.change_mark(self.answer, points, author)}"
        return done

    def build_notice(self) -> Notice | None:
        """Raises Refused."""
        audience = self.cleaned_data.get("audience")
        if self.schedule is None or audience == "student":
            return None
        rendered = TextForm(self.cleaned_data)
        if not rendered.is_valid():
            raise Refused(rendered.errors["text"][0])
        return Notice(
            schedule=self.schedule,
            question_version=self.asked.question_version if audience == "question" else None,
            source=rendered.source,
            html=rendered.html,
        )
