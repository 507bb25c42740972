"""Corrects a question's key for one class, without touching its lesson.

The corrected key is a version of the question that is never published or asked, and only a rule
marks by it. The form has the fields of the author's form that students do not see.
"""

import copy
import hashlib
from collections.abc import Iterator
from typing import Any

from django import forms
from django.db import transaction
from django.db.models import Max

from academy.classes.models import SchoolClass
from lessons.item_bank import question_store
from lessons.models import Question, QuestionVersion
from lessons.questions import model, registry, written
from lessons.questions.forms import Field, Row
from lessons.questions.variants import survey

OPTIONS = ("answer", "atol", "rtol")
TEXT_MAX = 2_000


def can_correct(version: QuestionVersion) -> bool:
    if not registry.type_of(version.question.type).can_check:
        return False
    try:
        return len(KeyForm(version).fields) > 1
    except written.Malformed:
        return False


def hash_key(school_class: SchoolClass, corrects: int, source: str) -> str:
    """Unlike the hash of any published version, and of any other class's key."""
    return hashlib.sha256(f"{school_class.pk} {corrects} {source}".encode()).hexdigest()


def is_own(school_class: SchoolClass, version: QuestionVersion) -> bool:
    return version.sha256 == hash_key(school_class, version.corrects_id or 0, version.source)


@transaction.atomic
def store_key(
    school_class: SchoolClass, base: QuestionVersion, corrected: model.Question | QuestionVersion
) -> QuestionVersion:
    versions = Question.objects.select_for_update(no_key=True).get(pk=base.question_id).versions
    published = base.corrects_id or base.pk
    return versions.get_or_create(
        sha256=hash_key(school_class, published, corrected.source),
        defaults={
            "n": versions.aggregate(last=Max("n"))["last"] + 1,
            "corrects_id": published,
            **{name: getattr(corrected, name) for name in ("source", "spec", "key")},
            **{
                name: getattr(base, name)
                for name in ("rule", "points", "concepts", "has_fixed_key")
            },
        },
    )[0]


def delete_keys(school_class: SchoolClass) -> None:
    """For a class whose attempts and regrades have been deleted."""
    for version in QuestionVersion.objects.exclude(corrects=None):
        if is_own(school_class, version):
            version.delete()


def build_field(field: Field, value: str) -> forms.Field:
    common: dict[str, Any] = {"label": field.label, "help_text": field.help, "required": False}
    if field.control == "checkbox":
        return forms.BooleanField(initial=bool(value), **common)
    if field.control == "select":
        choices = dict(field.choices)
        choices.setdefault(value, value)
        return forms.ChoiceField(choices=choices, initial=value, **common)
    return forms.CharField(initial=value, max_length=TEXT_MAX, **common)


class KeyForm(forms.Form):
    """If it is valid, `corrected` is the question with the new key."""

    corrected: model.Question

    def __init__(self, version: QuestionVersion, data: Any = None) -> None:
        super().__init__(data)
        self.version = version
        self.written = written.read(version.question.uid, version.source)
        layout = registry.type_of(self.written.type).author_form(self.written.options)
        self.columns = {one.name: one for one in layout.rows.columns} if layout.rows else {}
        self.rows = self.written.rows
        self.is_typed = "text" in self.columns and not self.columns["text"].is_markdown
        if self.is_typed:  # students type their answer, so the key can gain one
            self.rows.append({"mark": "x", "text": ""})
        for n, row in enumerate(self.rows):
            row["mark"] = row.get("mark", "").strip().lower()
            self.fields |= {f"{name}-{n}": field for name, field in self.build_row(n, row)}
        if "mark" in self.columns and self.columns["mark"].control == "radio":
            self.fields["right"] = forms.ChoiceField(
                label="Right answer",
                choices=[(row["id"], row["text"]) for row in self.rows],
                initial=next((row["id"] for row in self.rows if row["mark"]), None),
                widget=forms.RadioSelect,
            )
        for option in layout.fields:
            if option.name in OPTIONS:
                value = self.written.options.get(option.name, "")
                self.fields[option.name] = build_field(option, value)
        self.fields["why"] = forms.CharField(
            label="Explanation",
            help_text="Students read it together with the key, so check that it still holds.",
            initial=self.written.options.get("why", ""),
            required=False,
            max_length=TEXT_MAX,
            widget=forms.Textarea({"rows": 3}),
        )

    def build_row(self, n: int, row: Row) -> Iterator[tuple[str, forms.Field]]:
        if not (row.get("text") or self.is_typed):  # a match that belongs to no item
            return
        names = ["mark", "condition", "weight"]
        if self.is_typed:
            names.insert(0, "text")
        for name in names:
            if name in self.columns and self.columns[name].control != "radio":
                yield name, build_field(self.columns[name], row.get(name, ""))
        if "pair" in row:
            matches = {other["pair"]: other["answer"] for other in self.rows}
            yield "pair", forms.ChoiceField(label="Match", choices=matches, initial=row["pair"])
        if "after" in self.columns:
            earlier = forms.MultipleChoiceField(
                label="Comes after",
                choices=[(other["id"], other["text"]) for other in self.rows if other is not row],
                initial=row["after"].split(),
                required=False,
                widget=forms.CheckboxSelectMultiple,
            )
            yield "after", earlier
        if "order" in self.version.key:
            limits: dict[str, Any] = {"min_value": 1, "max_value": len(self.rows)}
            yield "position", forms.IntegerField(label="Position", initial=n + 1, **limits)

    def group_fields(self) -> Iterator[tuple[str, list[forms.BoundField]]]:
        """The fields of each answer under its heading, and then the others under none."""
        for n, row in enumerate(self.rows):
            if own := [field for field in self if field.name.endswith(f"-{n}")]:
                numbered = f"Answer {n + 1}" if row["text"] else "Another answer"
                yield (numbered if self.is_typed else row["text"]), own
        yield "", [field for field in self if "-" not in field.name]

    def list_variables(self) -> list[tuple[str, str]]:
        options = self.written.options.items()
        return [(name.removeprefix("let-"), text) for name, text in options if name[:4] == "let-"]

    def read_row(self, n: int, before: Row) -> Row:
        row = dict(before)
        for name, value in self.cleaned_data.items():
            column, _, number = name.partition("-")
            if number == str(n) and name in self.changed_data:
                text = " ".join(value) if isinstance(value, list) else str(value)
                row[column] = "x" * value if isinstance(value, bool) else text
        if "right" in self.fields:
            row["mark"] = "x" * (row["id"] == self.cleaned_data["right"])
        if "pair" in row:
            row["answer"] = next(one["answer"] for one in self.rows if one["pair"] == row["pair"])
        return row if row == before else row | {"feedback": ""}  # which explained the old key

    def read_rows(self) -> list[Row]:
        rows = [self.read_row(n, row) for n, row in enumerate(self.rows)]
        by_position = {int(row.get("position", n)): row for n, row in enumerate(rows, 1)}
        if len(by_position) < len(rows):
            raise forms.ValidationError("Give each step a different position.")
        rows = [by_position[position] for position in sorted(by_position)]
        if self.is_typed:  # the first match counts, so a known mistake must not hide a new key
            return sorted(rows, key=lambda row: not row["mark"])
        matches = {row["pair"]: row["answer"] for row in self.rows if "pair" in row}
        rows = [row for row in rows if row.get("text") or not matches]
        unused = sorted(matches.keys() - {row.get("pair") for row in rows})
        return rows + [{"pair": pair, "answer": matches[pair]} for pair in unused]

    def clean(self) -> None:
        if self.errors:
            return
        if set(self.changed_data) <= {"why"}:
            raise forms.ValidationError("This is the key that the question already has.")
        draft = copy.deepcopy(self.written)
        draft.uid, draft.rows = "q", self.read_rows()
        draft.options |= {
            name: self.cleaned_data[name] for name in (*OPTIONS, "why") if name in self.fields
        }
        draft.options["pool"] = ""
        if "answer" in self.changed_data:
            draft.options |= {"if-true": "", "if-false": ""}
        question, problems = question_store.read_block(written.block(draft))
        if question is None or (problems := problems or survey.find_problems(question)):
            raise forms.ValidationError([problem.describe() for problem in problems])
        self.corrected = question_store.parse_question(self.written.uid, question.source)
