"""A class with an assessment, for tests of corrections and curves."""

from decimal import Decimal

from academy.gradebook import cell_values
from academy.quiz_management import scheduling
from academy.quizzes.attempts import lifecycle
from academy.quizzes.attempts.lifecycle import Sent
from academy.quizzes.regrades import class_keys, deltas, effects, modes, requests
from lessons.models import Question, Quiz
from tests.job_cases import work_off

NODE = """\
:::{question} q-node
:type: short
:points: 2
:concepts: majority
:let-key: 100..999
Even keys live on A and odd keys on B. Where is key {{ key }}?

- [x] {{ ["A", "B"][key % 2] }}
:::
"""


def set_exam(school_class, name="midterm", **rules):
    """With the questions of the lesson's quiz. By default, its results need no release."""
    slots = Quiz.objects.get(name="check-9-1").slots
    quiz = Quiz.objects.create(
        name=name, title=name.title(), slots=slots, is_exam=True, is_asked=False
    )
    rules = {"shuffle": False, "attempts_max": None, "results": "at_once", **rules}
    return scheduling.set_quiz(
        school_class, quiz, rules=rules, points=Decimal(100), weight=Decimal(1)
    )


def begin(schedule, student):
    return lifecycle.begin(student, schedule.quiz, schedule.school_class)


def map_items(attempt):
    items = attempt.items.select_related("question_version__question")
    return {item.question_version.question.uid.removeprefix("q-"): item for item in items}


def read_node_key(attempt):
    """From the prompt, as a student would."""
    source = map_items(attempt)["node"].dealt["_variant"]["source"]
    return "AB"[int(source.partition("Where is key ")[2][:3]) % 2]


def submit(attempt, **answers):
    items = map_items(attempt).items()
    sent = {
        item.slot: Sent(answer=answers.get(name), base_rev=item.draft_rev) for name, item in items
    }
    lifecycle.submit(attempt.pk, attempt.user, attempt.submit_key, sent)


def finish(attempt, **answers):
    submit(attempt, **answers)
    work_off("grading")
    return attempt


def find_question(name):
    return Question.objects.get(uid=f"q-{name}")


def fill_key_form(version, changes):
    shown = {field.name: field.initial for field in class_keys.KeyForm(version)}
    return class_keys.KeyForm(version, shown | changes)


def store_key(schedule, name, changes):
    base = find_question(name).current
    form = fill_key_form(base, changes)
    assert form.is_valid(), form.errors
    return class_keys.store_key(schedule.school_class, base, form.corrected)


def plan_rule(schedule, name, mode, **more):
    return requests.plan(
        find_question(name), schedule.school_class, mode, None, schedule=schedule, **more
    )


def apply(run):
    requests.apply(run.pk, actor=None, reason="It was faulty.")
    work_off("grading")
    run.refresh_from_db()
    assert run.state == "applied", run.error
    return run


def store_batch(school_class, name, mode):
    """A one-off regrade of an earlier release, which the upgrade interrupted at its start."""
    question = find_question(name)
    batch = school_class.regrades.create(
        question=question, to_version=question.current, mode=mode, state="applying", reason="Old"
    )
    for _, rows in effects.read(question, effects.attempts_of(question, school_class)):
        for row in rows:
            if row.item.question_version.question_id == question.pk:
                proposed = modes.judge(row, mode, question.current)
                batch.deltas.create(item=row.item, **deltas.fields(batch, proposed, 0))
    return batch


def undo(run):
    requests.revert(run.pk, actor=None, reason="It was fine.")
    work_off("grading")


def read_grades(schedule, *students):
    cells = cell_values.load_cells(schedule.school_class)
    return [
        cells.get((student.pk, schedule.column.pk), cell_values.EMPTY).points
        for student in students
    ]
