"""Creates and changes exams. Each change is one transaction that locks the class and then the
schedule, and raises Refused. A change to a set exam reaches its quiz at once.
"""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager

from django.db import transaction

from academy.accounts.models import User
from academy.classes import members
from academy.classes.models import SchoolClass
from academy.exams import balance, candidates, setting
from academy.exams.candidates import Candidate
from academy.exams.drafts import Draft, Row, load_draft
from academy.exams.models import EXAMS_MAX, SLOTS_MAX, Exam, Part, Slot, generate_seed, make_slot
from academy.quiz_management import arranging, scheduling
from academy.site.refusals import Refused
from lessons.item_bank import effort
from lessons.item_bank.selection import Criteria

STALE = "That question is no longer in the exam, which was changed in the meantime."


@transaction.atomic
def create_exam(
    school_class: SchoolClass, user: User, *, title: str, minutes: int, parts: list[Part]
) -> Exam:
    if members.lock_open(school_class.pk).exams.count() >= EXAMS_MAX:
        raise Refused(f"A class can have at most {EXAMS_MAX} exams. Delete a draft first.")
    exam = Exam(school_class=school_class, title=title, minutes=minutes, parts=parts)
    fill_slots(exam, user, [])
    exam.save()
    return exam


def fill_slots(exam: Exam, user: User, rows: Sequence[Row]) -> None:
    """Keeps the pinned rows and draws the rest. An exam without pages draws nothing."""
    if not exam.parts:
        return
    pinned = [row for row in rows if row.slot["is_pinned"] and row.pool]
    kept = candidates.describe_versions(exam, (row.pool[0].version for row in pinned))
    drawable = drop_rejected(exam, candidates.list_drawable(exam, user))
    chosen = balance.choose_questions(drawable, kept, exam.minutes, generate_seed())
    titles = [part["title"] for part in exam.parts]
    chosen.sort(key=lambda candidate: (titles.index(candidate.part), candidate.question.pk))
    drawn = [make_slot(candidates.list_alike(candidate, drawable)) for candidate in chosen]
    for slot, candidate in zip(drawn, chosen, strict=True):
        suggest_points(slot, candidate)
    exam.slots = [row.slot for row in pinned] + drawn
    if easy := [n for n, candidate in enumerate([*kept, *chosen]) if candidate.is_easy]:
        exam.slots.insert(0, exam.slots.pop(easy[0]))
        exam.slots[0]["is_opener"] = True


def suggest_points(slot: Slot, candidate: Candidate) -> None:
    slot["points"] = effort.override_points(candidate.version)


def drop_rejected(exam: Exam, offered: list[Candidate]) -> list[Candidate]:
    """Keeps them if nothing else is left."""
    return [candidate for candidate in offered if candidate.uid not in exam.rejected] or offered


@contextmanager
def change_exam(exam: Exam, user: User) -> Iterator[Draft]:
    """Yields the exam as it is now, and stores what the block does to `exam`."""
    with transaction.atomic():
        schedule = setting.lock_exam(exam)
        if schedule:
            arranging.check_unbegun(schedule)
        yield load_draft(exam, user)
        if len(exam.slots) > SLOTS_MAX:
            raise Refused(f"An exam can have at most {SLOTS_MAX} questions.")
        if schedule:
            setting.update_quiz(load_draft(exam, user, is_changed=True), schedule)
        exam.save()


def get_row(draft: Draft, slot_id: str) -> Row:
    for row in draft.rows:
        if row.slot["id"] == slot_id:
            return row
    raise Refused(STALE)


def change_outline(exam: Exam, user: User, *, title: str, minutes: int, parts: list[Part]) -> None:
    """A new title alone leaves the questions as they are."""
    with change_exam(exam, user) as draft:
        needs_draw = (minutes, parts) != (draft.limit_minutes, exam.parts)
        if draft.schedule and minutes != draft.limit_minutes:
            column, rules = draft.schedule.column, {"time_limit_s": 60 * minutes}
            scheduling.change(
                draft.schedule, rules=rules, points=column.points, weight=column.weight
            )
        exam.title, exam.minutes, exam.parts = title, minutes, parts
        if needs_draw:
            fill_slots(exam, user, draft.rows)


def arrange_slots(exam: Exam, user: User, data: Mapping[str, str]) -> None:
    """Takes the points and the order from the form of the Questions part."""
    with change_exam(exam, user) as draft:
        layout = arranging.read_layout(
            data,
            [(slot["id"], slot.get("points", "")) for slot in exam.slots],
            {row.slot["id"]: row.pool[0].version.points for row in draft.rows if row.pool},
        )
        if arranging.find_moved(data):  # or draws that share candidates would trade questions
            for row in draft.rows:
                row.slot["candidates"] = row.uids or row.slot["candidates"]
        exam.slots = [get_row(draft, key).slot for key, _ in layout]
        for slot, (_, points) in zip(exam.slots, layout, strict=True):
            slot["points"] = points
        exam.shuffle = arranging.read_shuffle(data)
        if draft.schedule:
            arranging.save_layout(draft.schedule, [], shuffle=exam.shuffle)


@transaction.atomic
def save_instructions(exam: Exam, text: str) -> None:
    if schedule := setting.lock_exam(exam):
        arranging.save_instructions(schedule, text)
    exam.instructions = text
    exam.save(update_fields=["instructions"])


def draw_again(exam: Exam, user: User) -> None:
    with change_exam(exam, user) as draft:
        exam.minutes = draft.limit_minutes
        fill_slots(exam, user, draft.rows)


def swap_slot(exam: Exam, user: User, slot_id: str) -> None:
    with change_exam(exam, user) as draft:
        row = get_row(draft, slot_id)
        others = [other.pool[0] for other in draft.rows if other.pool and other is not row]
        drawable = candidates.list_drawable(exam, user)
        free = (candidate for candidate in drawable if candidate.uid not in row.uids)
        ranked = drop_rejected(exam, balance.rank_candidates(free, others, exam.seed))
        if not ranked:
            raise Refused("The exam's pages have no other question. Add one from the whole bank.")
        uncovered = {own.part for own in row.pool[:1]} - {other.part for other in others}
        ranked.sort(key=lambda candidate: candidate.part not in uncovered)
        if row.is_opener:
            ranked.sort(key=lambda candidate: not candidate.is_easy)
        if not (row.pool and row.slot.get("points")) or row.points == row.pool[0].points:
            suggest_points(row.slot, ranked[0])
        reject_row(exam, row)
        row.slot["candidates"] = candidates.list_alike(ranked[0], ranked)
        row.slot["is_pinned"] = False


def remove_slot(exam: Exam, user: User, slot_id: str) -> None:
    with change_exam(exam, user) as draft:
        row = get_row(draft, slot_id)
        reject_row(exam, row)
        exam.slots.remove(row.slot)


def reject_row(exam: Exam, row: Row) -> None:
    """Its questions must not turn up in another pool instead."""
    exam.rejected = sorted({*exam.rejected, *row.uids})
    for slot in exam.slots:
        slot["candidates"] = [uid for uid in slot["candidates"] if uid not in row.uids] or slot[
            "candidates"
        ]


def pin_question(exam: Exam, user: User, uid: str) -> str:
    """Every paper gets this question of its pool. Returns the id of the slot."""
    with change_exam(exam, user) as draft:
        slot = next((row.slot for row in draft.rows if uid in row.uids), None)
        if slot is None:
            raise Refused(STALE)
        slot["candidates"], slot["is_pinned"] = [uid], True
    return slot["id"]


def unpin_slot(exam: Exam, user: User, slot_id: str) -> None:
    with change_exam(exam, user) as draft:
        row = get_row(draft, slot_id)
        if row.pool:
            drawable = drop_rejected(exam, candidates.list_drawable(exam, user))
            row.slot["candidates"] = candidates.list_alike(row.pool[0], drawable)
        row.slot["is_pinned"] = False


def add_question(exam: Exam, user: User, uid: str) -> None:
    """Adds it pinned."""
    with change_exam(exam, user):
        question = candidates.select_allowed(exam.school_class, user).filter(uid=uid).first()
        if question is None:
            raise Refused("The bank has no such question. It may have been withdrawn.")
        if any(slot["is_pinned"] and uid in slot["candidates"] for slot in exam.slots):
            raise Refused("The exam already asks this question.")
        exam.slots.append(make_slot([uid], is_pinned=True))
        for candidate in candidates.describe_versions(exam, [question.current]):
            suggest_points(exam.slots[-1], candidate)


def add_draw(exam: Exam, user: User, criteria: Criteria) -> None:
    """It may take the question of an earlier draw that has another one to fall back on."""
    with change_exam(exam, user) as draft:
        drawable = candidates.list_drawable(exam, user, criteria)
        ranked = drop_rejected(exam, balance.rank_candidates(drawable, draft.sample, exam.seed))
        asked = [candidate for candidate in drawable if candidate.uid in draft.questions]
        exam.slots.append(make_slot(dict.fromkeys(candidate.uid for candidate in ranked + asked)))
        if not (pool := load_draft(exam, user, is_changed=True).rows[-1].pool):
            raise Refused("No question that fits this draw is left, so nothing was added.")
        suggest_points(exam.slots[-1], pool[0])


@transaction.atomic
def delete_exam(exam: Exam) -> None:
    if setting.lock_exam(exam):
        raise Refused("This exam is published. Unpublish it under Settings first.")
    exam.delete()
