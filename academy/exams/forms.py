from decimal import Decimal
from typing import Any, cast

from django import forms

from academy.classes.forms import check_printable
from academy.classes.models import SchoolClass
from academy.exams import scope
from academy.exams.drafts import Draft
from academy.exams.models import MINUTES_MAX, MINUTES_MIN, Exam
from academy.gradebook import categories
from academy.gradebook.models import WEIGHT_MAX, Category
from academy.question_bank.filters import FilterForm
from academy.quiz_management.fields import ExactField, WholeField
from academy.quiz_management.forms import POINTS_MAX, SittingForm
from academy.quiz_management.paper_totals import VERSIONS_MAX
from academy.quizzes.models import Mode
from academy.quizzes.models.schedules import TIME_LIMIT_S_MAX
from academy.quizzes.schedules import policy
from lessons.item_bank.selection import Criteria


def offer_choices(form: forms.Form, name: str, choices: dict[str, str]) -> None:
    cast(forms.ChoiceField, form.fields[name]).choices = list(choices.items())


class OutlineForm(forms.Form):
    """Its `cleaned_data` are the title, the minutes and the parts."""

    title = forms.CharField(
        label="Title", max_length=120, initial="Midterm", validators=[check_printable]
    )
    minutes = WholeField(MINUTES_MIN, MINUTES_MAX, "minutes", label="Minutes", initial=45)
    weeks = forms.MultipleChoiceField(required=False)
    lessons = forms.MultipleChoiceField(required=False)
    pages = forms.MultipleChoiceField(required=False)

    def __init__(self, school_class: SchoolClass, data: Any, draft: Draft | None = None) -> None:
        super().__init__(data)
        self.needs_pages = bool(draft.exam.parts) if draft else "empty" not in self.data
        self.plan, self.course = scope.list_weeks(school_class), scope.list_lessons(school_class)
        offer_choices(self, "weeks", {week.title: "" for week in self.plan})
        offer_choices(self, "lessons", {lesson.title: "" for lesson in self.course})
        offer_choices(self, "pages", {page: "" for lesson in self.course for page in lesson.pages})
        if draft:
            parts = draft.exam.parts
            self.initial = {
                "title": draft.exam.title,
                "minutes": draft.limit_minutes,
                "weeks": [part["title"] for part in parts if part["week"]],
                "pages": [page for part in parts if not part["week"] for page in part["pages"]],
            }
        elif school_class.exams.exists():
            self.initial = {"title": ""}

    def clean(self) -> dict[str, Any]:
        data = super().clean() or {}
        weeks, lessons, pages = (data.pop(name, ()) for name in ("weeks", "lessons", "pages"))
        parts = [week.make_part(week.pages) for week in self.plan if week.title in weeks]
        planned = {page for part in parts for page in part["pages"]}
        parts += [
            lesson.make_part(set(lesson.pages if lesson.title in lessons else pages) - planned)
            for lesson in self.course
        ]
        data["parts"] = [part for part in parts if part["pages"]]
        if "empty" in self.data:
            data["parts"] = []
        if self.needs_pages and not data["parts"]:
            self.add_error(None, "Choose at least one page, or a week that has pages.")
        return data


class SearchForm(forms.Form):
    words = FilterForm.base_fields["words"]
    concept = FilterForm.base_fields["concept"]
    type = FilterForm.base_fields["type"]
    difficulty = FilterForm.base_fields["difficulty"]
    source = forms.ChoiceField(
        label="From",
        required=False,
        choices=[
            ("", "The exam's pages"),
            ("own", "Your own questions"),
            ("bank", "The whole bank"),
        ],
    )

    def build_criteria(self, exam: Exam) -> Criteria:
        data = self.cleaned_data
        return Criteria(
            concepts=data["concept"].split(),
            types=data["type"].split(),
            difficulties=data["difficulty"].split(),
            pages=() if data["source"] else exam.pages,
        )


class SetForm(SittingForm):
    """The few rules that an exam needs. It is due when it closes."""

    time_limit = WholeField(1, TIME_LIMIT_S_MAX // 60, "minutes", label="Time limit in minutes")
    category = forms.ChoiceField(label="Category")
    category_name = forms.CharField(
        label="Name of the new category",
        required=False,
        max_length=120,
        initial="Exams",
        validators=[check_printable],
    )
    points = ExactField(Decimal("0.01"), POINTS_MAX, "points", label="Points", initial=100)
    weight = ExactField(
        Decimal(0),
        WEIGHT_MAX,
        "a weight",
        label="Weight",
        required=False,
        help_text="Leave this empty to weigh it by its minutes, beside the other exams of its "
        "category. A new category gets this weight in the total.",
    )

    def __init__(self, exam: Exam, data: Any) -> None:
        super().__init__(
            data, initial={"time_limit": exam.minutes, "mode": Mode.ROOM, "category": "new"}
        )
        self.begin(exam.school_class, None)
        del self.fields["due_at"]
        self.fields["opens_at"].required = self.fields["closes_at"].required = True
        self.categories = {str(row.pk): row for row in exam.school_class.categories.all()}
        existing = {
            pk: f"{category} (weight {category.weight.normalize():f}"
            + (", drops the lowest scores)" if category.drop_lowest else ")")
            for pk, category in self.categories.items()
        }
        others = {"new": "A new category", "none": "No category"}
        offer_choices(self, "category", existing | others)
        if category := categories.choose_category(exam.school_class, categories.EXAM, exam.title):
            self.initial.update(category=str(category.pk), category_name="")

    def clean(self) -> dict[str, Any]:
        data = super().clean() or {}
        opens_at, closes_at = data.get("opens_at"), data.get("closes_at")
        if closes_at and closes_at <= policy.now() and data.get("mode") != Mode.PAPER:
            self.add_error("closes_at", "This time has passed. Choose one in the future.")
        self.add_problems(
            {"opens_at": opens_at, "due_at": None, "closes_at": closes_at, "late": []}
        )
        if data.get("category") == "new" and data.get("category_name") == "":
            self.add_error("category_name", "Give the new category a name.")
        return data

    def build_arguments(self) -> dict[str, Any]:
        """For `setting.set_exam`."""
        data = self.cleaned_data
        new = Category(school_class=self.school_class, name=data["category_name"])
        return {
            "rules": {
                **self.read_mode(),
                "opens_at": data["opens_at"],
                "due_at": data["closes_at"],
                "closes_at": data["closes_at"],
                "time_limit_s": 60 * data["time_limit"],
            },
            "points": data["points"],
            "weight": data["weight"],
            "category": (self.categories | {"new": new}).get(data["category"]),
        }


class PrintForm(forms.Form):
    count = WholeField(1, VERSIONS_MAX, "versions", label="Number of versions", initial=2)
