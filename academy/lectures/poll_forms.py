"""Chooses the question of a poll, by its id or by a draw."""

from itertools import filterfalse

from django import forms
from django.db.models import Q

from academy.accounts.models import User
from academy.question_bank import filters
from academy.quizzes.schedules.visibility import is_kept_for_exam
from lessons.item_bank import selection
from lessons.models import Question
from lessons.questions import registry

NONE_FITS = "No public question fits all of these. Set one of them to Any."
REFUSED = (
    "A lecture cannot ask this question. It can ask public questions and your own, if they are "
    "marked at once and no exam or graded quiz keeps them hidden."
)


def list_quick_types() -> list[tuple[str, str]]:
    choices = filters.list_type_choices()
    return [(name, title) for name, title in choices if not name or registry.is_quick(name)]


class PollForm(filters.CriteriaForm):
    type = forms.ChoiceField(required=False, choices=list_quick_types)
    uid = forms.CharField(required=False, widget=forms.HiddenInput)

    def choose_question(self, presenter: User, last_version_id: int | None) -> Question:
        """Avoids the last one if there is another. Raises ValidationError."""
        if not self.is_valid():
            raise forms.ValidationError(NONE_FITS)
        allowed = Q(pk__in=selection.select_public())
        if uid := self.cleaned_data["uid"]:
            allowed = Q(uid=uid) & (allowed | Q(owner=presenter, is_withdrawn=False))
        questions = Question.objects.filter(allowed, type__in=list(dict(list_quick_types())))
        if drawn := list(
            filterfalse(is_kept_for_exam, self.apply_criteria(questions).order_by("?")[:2])
        ):
            return min(drawn, key=lambda question: question.current_id == last_version_id)
        raise forms.ValidationError(REFUSED if uid else NONE_FITS)
