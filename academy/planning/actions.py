"""What the buttons of the plan do. Each action returns the sentence that confirms it."""

from collections.abc import Callable, Iterator, Sequence

from django.http import QueryDict

from academy.classes.models import SchoolClass
from academy.classes.staff_views import first_error
from academy.formats.plurals import counted
from academy.planning import editing, removals, weeks
from academy.planning.plan_forms import FirstDayForm
from academy.planning.postponing import Postponement
from academy.planning.terms import GRADED, STATUSES, Entry, make_key
from academy.quizzes.schedules.rule_warnings import describe_twins
from academy.site.refusals import Refused
from academy.tables.notes import listed
from academy.web.parameters import to_non_negative_int
from lessons.item_bank.task_quizzes import DEALT
from lessons.models import Quiz


def perform(school_class: SchoolClass, sent: QueryDict) -> str:
    """`do` names the action, and `keys`, `week` and `before` what it acts on. Raises Refused."""
    action = ACTIONS.get(str(sent.get("do")))
    if action is None:
        raise Refused("Nothing was changed. Reload the page, then try again.")
    return action(school_class, sent)


def read_keys(sent: QueryDict) -> list[str]:
    if keys := sent.getlist("keys"):
        return keys
    raise Refused("Select at least one item first.")


def read_week(sent: QueryDict) -> int:
    return to_non_negative_int(str(sent.get("week", "")))


def name_entries(entries: Sequence[Entry]) -> str:
    return f"“{entries[0].label}”" if len(entries) == 1 else f"{len(entries)} items"


def describe_shift(change: Postponement) -> str:
    moved = f" {counted(len(change.moved), 'graded deadline')} moved too." if change.moved else ""
    return moved + describe_kept(change)


def describe_kept(change: Postponement) -> str:
    said = ""
    if change.stayed:
        said += (
            f" Deadlines that have passed did not move: {listed(change.stayed)}. To move one, "
            "edit its dates."
        )
    if change.kept_open:
        said += f" What had opened stays open: {listed(change.kept_open)}."
    return said


def add(school_class: SchoolClass, keys: Sequence[str], week_pk: int, before: str = "") -> str:
    if not keys:
        raise Refused("Select what to add, or name something else that is due.")
    if count := editing.add(school_class, week_pk, keys, before):
        return f"Added {counted(count, 'item')}."
    raise Refused("The plan has that already.")


def add_before(school_class: SchoolClass, sent: QueryDict) -> str:
    return add(school_class, read_keys(sent), read_week(sent), str(sent.get("before", "")))


def move(school_class: SchoolClass, sent: QueryDict) -> str:
    moved, week, change = editing.move(
        school_class, read_keys(sent), read_week(sent), str(sent.get("before", ""))
    )
    done = f"Moved {name_entries(moved)} to {week.title.lower()}." if moved else ""
    return (done + describe_kept(change)).strip()


def remove(school_class: SchoolClass, sent: QueryDict) -> str:
    removed = removals.remove(school_class, read_keys(sent))
    kept = " Submitted work is kept, but no longer counts." * any(one.schedule for one in removed)
    return f"Removed {name_entries(removed)} from the plan.{kept}"


def undo_removal(school_class: SchoolClass, sent: QueryDict) -> str:
    return restore(school_class, to_non_negative_int(str(sent.get("removal", ""))))


def restore(school_class: SchoolClass, removal_pk: int) -> str:
    entries, change = removals.undo(school_class, removal_pk)
    if not entries:
        return "The plan has that already, so it stays as it is."
    closed = [f"“{e.label}”" for e in entries if e.schedule and editing.has_passed(e)]
    change.stayed = list(dict.fromkeys([*closed, *change.stayed]))
    return f"Put {name_entries(entries)} back into the plan.{describe_shift(change)}"


def set_status(school_class: SchoolClass, sent: QueryDict) -> str:
    keys, status = read_keys(sent), str(sent["do"])
    label = "an exam" if status == "exam" else status
    changed = editing.set_status(school_class, keys, status)
    others = len(set(keys)) - len(changed)
    rest = f" {counted(others, 'item')} cannot be {label}." if others else ""
    notes = list_grading_notes(school_class, changed) if status in GRADED else []
    return " ".join([f"Made {name_entries(changed)} {label}.{rest}", *notes])


def list_grading_notes(school_class: SchoolClass, entries: Sequence[Entry]) -> list[str]:
    """Notes for the instructor about the entries that have just become graded."""
    return [*describe_rules(school_class, entries), *list_twins(school_class, entries)]


def describe_rules(school_class: SchoolClass, entries: Sequence[Entry]) -> Iterator[str]:
    """Names the rules that the instructor has not chosen and may not expect."""
    keys = {entry.key for entry in entries}
    for schedule in school_class.quiz_schedules.select_related("quiz"):
        if make_key(schedule) not in keys:
            continue
        if editing.has_passed(schedule):
            yield f"“{schedule.quiz}” keeps its past deadline. To reopen it, edit its dates."
        elif schedule.quiz.is_exam and schedule.time_limit_s and schedule.attempts_max:
            yield (
                f"“{schedule.quiz}” allows {counted(schedule.attempts_max, 'attempt')} of "
                f"{schedule.time_limit_s // 60} minutes. You can change that in its rules."
            )
        elif schedule.quiz.line == DEALT and schedule.attempts_max:
            yield (
                f"“{schedule.quiz}” allows {counted(schedule.attempts_max, 'attempt')}, each with "
                "a new brief. You can change that in its rules."
            )


def list_twins(school_class: SchoolClass, entries: Sequence[Entry]) -> list[str]:
    """A warning for each quiz that has copies of questions which readers can practise."""
    quizzes = Quiz.objects.filter(name__in=[one.name for one in entries if one.kind == "quiz"])
    found = ((quiz, describe_twins(quiz, school_class)) for quiz in quizzes)
    return [f"“{quiz}”: {warning}" for quiz, warning in found if warning]


def skip_week(school_class: SchoolClass, sent: QueryDict) -> str:
    change = weeks.insert(school_class, read_week(sent), is_holiday=True)
    return f"Added a holiday, so the following weeks are a week later.{describe_shift(change)}"


def insert_week(school_class: SchoolClass, sent: QueryDict) -> str:
    change = weeks.insert(school_class, read_week(sent) or None, is_holiday=False)
    return f"Added an empty week.{describe_shift(change)}"


def remove_week(school_class: SchoolClass, sent: QueryDict) -> str:
    change = weeks.remove(school_class, read_week(sent))
    return f"Removed the week, so the term ends a week earlier.{describe_shift(change)}"


def rename_week(school_class: SchoolClass, sent: QueryDict) -> str:
    week = weeks.rename(school_class, read_week(sent), " ".join(str(sent.get("title", "")).split()))
    return f"Saved the title of {'the holiday' if week.is_holiday else week.title.lower()}."


def move_first_day(school_class: SchoolClass, sent: QueryDict) -> str:
    form = FirstDayForm(sent)
    if not form.is_valid():
        raise Refused(first_error(form))
    day = form.cleaned_data["first_day"]
    change = weeks.move_first_day(school_class, day)
    return f"The plan now begins on {day:%A} {day.day} {day:%B %Y}.{describe_shift(change)}"


ACTIONS: dict[str, Callable[[SchoolClass, QueryDict], str]] = {
    "add": add_before,
    "move": move,
    "remove": remove,
    "undo": undo_removal,
    "title": rename_week,
    **dict.fromkeys(STATUSES, set_status),
    "holiday": skip_week,
    "insert-week": insert_week,
    "remove-week": remove_week,
    "first-day": move_first_day,
}
