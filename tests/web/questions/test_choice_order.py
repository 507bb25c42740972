"""The order of a question's choices: shuffled, pinned or as written, by question and by quiz."""

import json
from decimal import Decimal
from importlib import import_module

import pytest
from django.apps import apps
from django.utils import timezone

from academy.quiz_management import scheduling
from academy.quizzes.attempts import lifecycle
from academy.quizzes.schedules import rule_warnings
from lessons.content import course_files
from lessons.item_bank import question_store
from lessons.models import Quiz
from lessons.publishing import revisions
from lessons.questions import item_flaws, shuffling
from tests.quiz_source import ORDER, VOTES, quiz_of

IDS = list("abcdefghijkl")  # so many that no shuffle leaves them in this order
MARKS = {"points": Decimal(1), "weight": Decimal(1)}


def block(options="", kind="single", uid="q-many"):
    choices = "".join(f"- [{' x'[one == 'a']}] {{{one}}} Server {one} | No.\n" for one in IDS)
    return f":::{{question}} {uid}\n:type: {kind}\n:points: 1\n{options}Who?\n\n{choices}:::\n"


def orders(source):
    question, problems = question_store.read_block(source)
    assert problems == []
    return [
        question_store.get_question_type(question).deal(question, str(n))["order"]
        for n in range(20)
    ]


@pytest.fixture
def set_quiz(lesson_source, taught, alice, bob):
    def set_quiz(*questions, **rules):
        revisions.take_file(lesson_source(extra=quiz_of(*questions)))
        return scheduling.set_quiz(taught(alice, bob), Quiz.objects.get(), rules=rules, **MARKS)

    return set_quiz


def dealt_to(student, schedule):
    attempt = lifecycle.begin(student, schedule.quiz, schedule.school_class)
    return [one.dealt["order"] for one in attempt.items.order_by("slot")]


@pytest.mark.parametrize("kind", ["single", "multiple"])
def test_a_question_keeps_its_order_or_pins_single_choices(kind):
    assert orders(block(":shuffle: false\n", kind)) == [IDS] * 20
    pinned = orders(block(":pinned: b, l\n", kind))
    assert {(order[1], order[-1]) for order in pinned} == {("b", "l")}
    assert len(set(map(tuple, pinned))) == 20 and all(sorted(one) == IDS for one in pinned)


@pytest.mark.parametrize("option", [":shuffle: sometimes\n", ":pinned: z\n"])
def test_an_order_that_means_nothing_is_a_problem(option):
    [problem] = question_store.read_block(block(option))[1]
    assert option.split()[1] in problem.what


def test_other_questions_keep_their_version_and_their_deal():
    assert question_store.hash_question(question_store.read_block(VOTES)[0]).startswith(
        "d0471d3a71aa001a"
    )
    assert orders(block())[7] == shuffling.shuffled(IDS, "7")


def test_a_choice_about_the_others_is_advised_against_until_it_is_pinned():
    def advice(options):
        source = block(options).replace("Server l", "None of the above")
        return [one.what for one in item_flaws.tells(question_store.read_block(source)[0])]

    assert "not pinned" in advice("")[0] and advice(":pinned: l\n") == []


def test_a_quiz_without_shuffling_keeps_its_choices_but_not_its_steps(set_quiz, alice):
    choices, steps = dealt_to(alice, set_quiz(block(), ORDER, shuffle=False))
    assert choices == IDS
    assert steps != question_store.read_block(ORDER)[0].key["order"]


@pytest.mark.parametrize("rules", [{}, {"shuffle": False, "shuffle_choices": True}])
def test_choices_are_shuffled_with_or_without_the_questions(set_quiz, alice, bob, rules):
    schedule = set_quiz(block(), **rules)
    assert [IDS] != dealt_to(alice, schedule) != dealt_to(bob, schedule)


def test_an_attempt_keeps_its_order_when_the_rules_change(set_quiz, alice, as_user):
    schedule = set_quiz(block())
    [order] = dealt_to(alice, schedule)
    scheduling.change(schedule, rules={"shuffle": False}, **MARKS)
    attempt = lifecycle.begin(alice, schedule.quiz, schedule.school_class)
    page = as_user(alice).get(f"/attempts/{attempt.pk}/").text
    assert sorted(IDS, key=lambda one: page.index(f"Server {one}")) == order


def test_a_quiz_that_was_set_before_the_upgrade_goes_on_shuffling_its_choices(set_quiz, alice):
    schedule = set_quiz(block(), shuffle=False)
    import_module("academy.quizzes.migrations.0012_shuffle_choices").keep_shuffling(apps, None)
    assert dealt_to(alice, schedule) != [IDS]


def test_built_in_questions_do_not_show_their_key_by_its_place(set_quiz, alice, bob):
    uids = sorted(course_files.built_in_questions())[:8]
    schedule = set_quiz(*(block(uid=one) for one in uids), shuffle=False)
    hers = dealt_to(alice, schedule)
    assert hers == dealt_to(bob, schedule)
    assert len({order.index("a") for order in hers}) > 3


def test_an_instructor_is_told_if_the_key_is_always_in_one_place(set_quiz):
    schedule = set_quiz(*(block(uid=f"q-{n}") for n in range(4)), shuffle=False)
    assert "choice 1 is the right one in all 4" in str(rule_warnings.of(schedule, timezone.now()))
    schedule.shuffle_choices = True
    assert "the right one" not in str(rule_warnings.of(schedule, timezone.now()))


def test_the_form_pins_a_choice_and_keeps_the_order(as_user, instructor):
    def ask(what, **fields):
        address = f"/lessons/questions/{what}/"
        return as_user(instructor).post(address, {"number": "9.1", **fields}).json()

    content = block(":pinned: b\n").partition("\n")[2].removesuffix(":::\n")
    question = ask("open", uid="q", content=content)["question"]
    assert [row["id"] for row in question["rows"] if row["pinned"]] == ["b"]
    question["rows"][-1]["pinned"] = "x"
    assert ":pinned: b, l\n" in ask("check", question=json.dumps(question))["text"]
    question["options"]["shuffle"] = "false"
    assert orders(ask("check", question=json.dumps(question))["text"])[0] == IDS
