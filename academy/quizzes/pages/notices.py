"""The notices and corrected wordings that one attempt shows.

Nothing is copied into attempts, so a notice also reaches those that begin later. An attempt that
has ended keeps the notices that stood at its end, which are the ones its student worked with.
"""

import json
from collections import defaultdict
from collections.abc import Collection
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any
from uuid import UUID

from django.template.loader import render_to_string
from django.utils.safestring import SafeString, mark_safe

from academy.classes.models import SchoolClass
from academy.quizzes.models import Attempt, Notice
from academy.quizzes.models.notices import FULL_MARKS, LEFT_OUT
from labs.queries import fetch_rows
from lessons.item_bank import question_store
from lessons.questions import registry
from lessons.questions.model import VARIANT
from lessons.questions.variants.errors import FormulaError

FIELDS = [column.attname for column in Notice._meta.concrete_fields]
JOINED = ("slot", "uid", "asked_source", "published_at", "about_source", "variant")
# The limits fix the order of the joins, so that outdated statistics cannot lead to nested scans of
# the whole bank.
OF_ATTEMPTS = f"""
SELECT a.id, {", ".join(f"n.{name}" for name in FIELDS)},
       asked.slot, about.uid, asked.source, asked.created_at, about.source, asked.variant
FROM quizzes_attempt a
JOIN quizzes_quizschedule s ON s.quiz_id = a.quiz_id AND s.school_class_id = a.school_class_id
JOIN quizzes_notice n ON n.schedule_id = s.id
LEFT JOIN LATERAL (
    SELECT v.source, v.question_id, (SELECT uid FROM lessons_question WHERE id = v.question_id)
    FROM lessons_questionversion v WHERE v.id = n.question_version_id LIMIT 1
) about ON true
LEFT JOIN LATERAL (
    SELECT i.slot, v.source, v.created_at, i.dealt ->> '{VARIANT}' AS variant
    FROM quizzes_attemptitem i JOIN lessons_questionversion v ON v.id = i.question_version_id
    WHERE i.attempt_id = a.id AND v.question_id = about.question_id LIMIT 1
) asked ON true
WHERE {{attempts}} AND (n.question_version_id IS NULL OR asked.slot IS NOT NULL)
ORDER BY n.id
"""  # noqa: S608 - built of a constant


@dataclass(frozen=True, slots=True, kw_only=True)
class Notices:
    """`shown`: oldest first, each with the `slot` of its question or None. `asked`: by slot, the
    original prompt of each question that has had a notice, even one that was withdrawn.
    """

    school_class: SchoolClass | None = None
    shown: list[Any] = field(default_factory=list)
    asked: dict[int, str] = field(default_factory=dict)

    @property
    def ids(self) -> str:
        """A page sends this back, so the site can tell whether it is up to date."""
        return "-".join(str(one.pk) for one in self.shown)

    @property
    def skippable_slots(self) -> set[int]:
        return {notice.slot for notice in self.shown if notice.source in (LEFT_OUT, FULL_MARKS)}

    def render_prompt(self, slot: int, asked_html: str) -> SafeString:
        """A question's text, with its correction and its notices."""
        own = [one for one in self.shown if one.slot == slot]
        if not own:
            return mark_safe(asked_html)  # noqa: S308 - sanitised when it was read
        page = {
            "school_class": self.school_class,
            "asked_html": asked_html,
            "wording": next((one for one in own if one.is_wording), None),
            "notes": [one for one in own if not one.is_wording],
        }
        return render_to_string("quizzes/parts/corrected_prompt.html", page)

    def render_update(self) -> dict[str, Any]:
        """The notices for an open page: `{html, prompts}`, with prompts by slot."""
        return {
            "html": render_to_string("quizzes/parts/notices.html", {"notices": self}),
            "prompts": {slot: self.render_prompt(slot, html) for slot, html in self.asked.items()},
        }


def of(attempt: Attempt) -> Notices:
    """From one query, and from none for practice."""
    return Notices() if attempt.practice else load_notices([attempt])[attempt.pk]


def load_notices(attempts: Collection[Attempt]) -> dict[UUID, Notices]:
    """For attempts in classes, from one query."""
    pks, sent = [attempt.pk for attempt in attempts], defaultdict(list)
    # Every poll asks for one attempt, and PostgreSQL would plan a statement with a list each time.
    condition, value = ("a.id = %s", pks[0]) if len(pks) == 1 else ("a.id = ANY(%s)", pks)
    for pk, *row in (
        fetch_rows(OF_ATTEMPTS.format(attempts=condition), given=[value]) if pks else ()
    ):
        sent[pk].append(build_notice(*row))
    return {attempt.pk: choose_notices(attempt, sent[attempt.pk]) for attempt in attempts}


def choose_notices(attempt: Attempt, found: list[Any]) -> Notices:
    standing = [one for one in found if stands(one, attempt.submitted_at)]
    for notice in found:
        notice.variant = json.loads(notice.variant or "{}")
    for notice in standing:
        if notice.is_wording:
            notice.html = render_wording(notice)
    newest = {one.slot: one for one in standing if one.is_wording}
    return Notices(
        school_class=attempt.school_class,
        shown=[
            one
            for one in standing
            if not one.is_wording or (one is newest[one.slot] and corrects(one))
        ],
        asked={one.slot: render_asked(one) for one in found if one.slot},
    )


def build_notice(*row: Any) -> Any:
    notice = Notice.from_db(None, FIELDS, row[: len(FIELDS)])
    vars(notice).update(zip(JOINED, row[len(FIELDS) :], strict=True))
    return notice


def stands(notice: Notice, ended_at: datetime | None) -> bool:
    if ended_at is None:
        return notice.withdrawn_at is None
    return notice.sent_at <= ended_at and not (
        notice.withdrawn_at and notice.withdrawn_at <= ended_at
    )


def corrects(wording: Any) -> bool:
    """False if the attempt already has these words, or others that were published afterwards."""
    asked = prompt_of(wording.uid, wording.asked_source)
    is_newer = wording.published_at > wording.sent_at
    was_rewritten = is_newer and asked != prompt_of(wording.uid, wording.about_source)
    return render_asked(wording) != wording.html and not was_rewritten


def render_asked(notice: Any) -> str:
    return prompt_of(notice.uid, notice.variant.get("source", notice.asked_source))


def render_wording(wording: Any) -> str:
    """With the student's own values. A wording that does not fit them leaves their prompt alone."""
    asked, about = (
        registry.find_template(question_store.parse_question(wording.uid, source))
        for source in (wording.asked_source, wording.about_source)
    )
    if asked is None:
        return render_asked(wording) if about else str(wording.html)
    try:
        variant = asked.reword(wording.source).restore(
            wording.variant["values"], wording.variant["source"]
        )
    except FormulaError:
        return render_asked(wording)
    return prompt_of(wording.uid, variant.source)


def prompt_of(uid: str, source: str) -> str:
    return question_store.parse_question(uid, source).prompt_html
