"""A public quiz as homework: each position earns its best answer, in the page or in the quiz."""

from datetime import timedelta
from decimal import Decimal

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.utils import timezone

from academy.classes import door, members
from academy.classes.models import JoinMethod
from academy.gradebook import consistency
from academy.learning import reviews
from academy.quiz_management import graded_items, scheduling
from academy.quizzes.attempts import lifecycle
from academy.quizzes.marking import interventions
from academy.quizzes.models import Attempt, QuizSchedule
from lessons.models import Quiz
from lessons.publishing import revisions
from tests import rule_cases
from tests.clock import travel
from tests.quiz_source import (
    ESSAY,
    LONG,
    TRIPS,
    UPLOAD,
    VOTES,
    WORD,
    keyed,
    pooled,
    quiz_of,
    write_inline,
)
from tests.web.attempts.practice_steps import HTMX, Form, check
from tests.web.homework.steps import assign, close, list_copies, read_mark

pytestmark = pytest.mark.django_db
PAGE, KEY = "/quizzes/check-9-1/", "Three of five is the least"


@pytest.fixture
def publish(lesson_source):
    def publish(*questions, block=quiz_of, **options):
        revisions.take_file(lesson_source(extra=block(*questions, **options)))
        return Quiz.objects.get()

    return publish


@pytest.fixture
def homework(school, publish):
    return assign(school, publish(VOTES, LONG).line)


def practise(student, **answers):
    return rule_cases.finish(lifecycle.begin(student, Quiz.objects.get()), **answers)


def ask(client, item, what):
    address = f"/attempts/{item.attempt_id}/{item.slot}/check/"
    return client.post(address, {"check": what}, headers=HTMX).text


@pytest.mark.quick
def test_each_position_earns_its_best_answer_in_one_attempt(homework, hers, alice, bob):
    page = hers.get(PAGE).text
    assert page.count("/begin/") == 1 and "Start the homework" in page
    hers.post(f"{PAGE}begin/")
    items = rule_cases.map_items(Attempt.objects.get())
    assert "That’s right" in check(hers, items["votes"], {"choice": "b"}, headers=HTMX)
    assert "Counting" in hers.get(f"{PAGE}note/").text
    assert read_mark(homework, alice) == 50 and "Counting" not in hers.get(f"{PAGE}note/").text
    practise(alice, votes="a", long="150")
    practise(alice, votes="a", long="1")
    assert (read_mark(homework, alice), read_mark(homework, bob)) == (100, None)
    [copy] = list_copies(homework, alice)
    assert [item.draft for item in copy.items.order_by("slot")] == ["b", "150"]
    assert "Your best result is <b>100 %</b>" in hers.get(PAGE).text
    assert consistency.check_class(homework.school_class).differences == []


def test_a_result_does_not_close_the_door(homework, school, alice):
    practise(alice, votes="b")
    assert list_copies(homework, alice) and not door.is_guarded(school)


def test_nobody_begins_an_attempt_in_the_class(homework, hers):
    hers.post(f"{PAGE}begin/", {"class": homework.school_class_id})
    assert not Attempt.objects.exists()


def test_staff_open_the_copy_and_strangers_do_not(homework, alice, bob, instructor, as_user):
    practise(alice, votes="b")
    [copy] = list_copies(homework, alice)
    base = f"/classes/{homework.school_class_id}/quizzes/{homework.pk}/"
    for page in ("", "attempts/", f"attempts/{copy.pk}/", "questions/"):
        assert as_user(instructor).get(base + page).status_code == 200
    assert as_user(alice).get(f"/attempts/{copy.pk}/").status_code == 200
    assert as_user(bob).get(f"/attempts/{copy.pk}/").status_code == 404


def test_a_pool_earns_as_many_answers_as_it_draws(school, publish, alice):
    homework = assign(school, publish(*map(pooled, (VOTES, LONG)), WORD, pick=1).line)
    for _ in range(6):
        practise(alice, votes="b", long="150")
    assert read_mark(homework, alice) == 50


def test_a_review_earns_nothing_and_keeps_the_keys(homework, alice):
    rule_cases.finish(reviews.ask_questions(alice, ["q-votes"], final_of="essentials"), votes="b")
    assert read_mark(homework, alice) is None


@pytest.mark.parametrize("first", ["set", "joined"])
def test_an_earlier_result_counts(first, school, publish, person):
    quiz, carol = publish(VOTES, LONG), person("carol")
    practise(carol, votes="b")
    if first == "joined":
        members.enrol(school, carol, JoinMethod.CODE)
    homework = assign(school, quiz.line)
    if first == "set":
        members.enrol(school, carol, JoinMethod.CODE)
    assert read_mark(homework, carol) == 50


def test_one_answer_counts_in_both_of_a_students_classes(homework, taught, alice):
    other = assign(taught(alice, name="Other"), homework.quiz.line)
    practise(alice, votes="b")
    assert (read_mark(homework, alice), read_mark(other, alice)) == (50, 50)


@pytest.mark.parametrize(("kept", "earned"), [(80, 80), (20, 50)])
def test_a_late_result_counts_only_if_it_is_worth_more(homework, alice, kept, earned):
    practise(alice, votes="b")
    QuizSchedule.objects.update(due_at=timezone.now(), late=[[24, kept]], late_zone="")
    travel(timedelta(minutes=1))
    practise(alice, long="150")
    assert read_mark(homework, alice) == earned


def test_a_result_after_the_closing_counts_once_there_is_an_extension(
    homework, hers, alice, instructor
):
    close(homework)
    practise(alice, votes="b")
    assert not read_mark(homework, alice) and "homework is closed" in hers.get(PAGE).text
    later = dict.fromkeys(("due_at", "closes_at"), timezone.now() + timedelta(days=1))
    scheduling.override(homework, alice, actor=instructor, reason="Ill.", **later)
    assert read_mark(homework, alice) == 50


def test_a_solution_asks_first_and_halves_that_question(homework, hers, alice, bob, as_user):
    items = rule_cases.map_items(lifecycle.begin(alice, homework.quiz))
    check(hers, items["votes"], {"choice": "a"}, headers=HTMX)
    asked = ask(hers, items["votes"], "solution")
    assert "solution-for-half" in asked and KEY not in asked
    assert KEY in ask(hers, items["votes"], "solution-for-half")
    assert "Half of that counts" in check(hers, items["votes"], {"choice": "b"}, headers=HTMX)
    practise(alice)
    practise(alice, votes="b", long="150")
    practise(bob, votes="b", long="150")
    assert (read_mark(homework, alice), read_mark(homework, bob)) == (75, 100)

    rule_cases.apply(rule_cases.plan_rule(homework, "long", "drop_item"))
    assert read_mark(homework, alice) == 50
    close(homework)
    item = rule_cases.map_items(lifecycle.begin(alice, homework.quiz))["votes"]
    told = check(hers, item, {"choice": "b"}, headers=HTMX)
    assert "That’s right" in told and "Half of that" not in told


def test_no_page_gives_a_solution_away_until_it_has_closed(homework, hers, alice):
    attempt = practise(alice, votes="a", long="150")
    [copy] = list_copies(homework, alice)
    pages = [f"/attempts/{one.pk}/" for one in (attempt, copy)]
    assert not any(KEY in hers.get(page).text for page in pages)
    for _ in range(2):
        hers.post(f"/attempts/{attempt.pk}/retry/")
        hers.post("/review/")
    assert not Attempt.objects.filter(is_review=True, items__question_version__has_fixed_key=True)
    close(homework)
    assert KEY in hers.get(pages[0]).text


def test_in_a_page_a_fresh_variant_earns_in_full(school, publish, hers, alice):
    homework, form = assign(school, publish(TRIPS, block=write_inline).line), Form(hers)
    form.press(value=1)
    assert "Each call takes" not in form.press("solution")
    assert "Each call takes" in form.press("solution-for-half")
    form.press("again")
    form.press(value=1)
    assert not read_mark(homework, alice)
    form.press(value=2 * form.one_way)
    assert read_mark(homework, alice) == 100


def test_edits_lower_no_mark_and_count_for_later_answers(homework, publish, alice, bob):
    practise(alice, votes="b", long="150")
    publish(keyed(VOTES, "a"), LONG, WORD)
    for student in (alice, bob):
        practise(student, votes="a")
    assert read_mark(homework, alice) == 100
    assert round(read_mark(homework, bob)) == 33


def test_a_regrade_reaches_the_copies(homework, alice):
    practise(alice, votes="a", long="150")
    rule_cases.apply(rule_cases.plan_rule(homework, "votes", "full_credit"))
    assert read_mark(homework, alice) == 100
    practise(alice, votes="a", long="150")
    assert read_mark(homework, alice) == 100


def test_an_excluded_result_is_not_copied_again(homework, alice, instructor):
    practise(alice, votes="b", long="150")
    interventions.void(list_copies(homework, alice)[0].pk, actor=instructor, reason="Copied.")
    practise(alice, votes="b")
    assert read_mark(homework, alice) == 50


def test_essays_and_files_count_once_they_are_handed_in(
    school, publish, hers, alice, instructor, as_user, person
):
    quiz = publish(VOTES, ESSAY, UPLOAD)
    practise(alice, essay="For my eyes only.")
    homework = assign(school, quiz.line)
    assert not read_mark(homework, alice) and not list_copies(homework, alice)

    def upload(student):
        item = rule_cases.map_items(lifecycle.begin(student, quiz))["upload"]
        file = {"file": SimpleUploadedFile("mine.pdf", b"drawn")}
        response = as_user(student).post(f"/attempts/{item.attempt_id}/{item.slot}/upload/", file)
        item.refresh_from_db()
        return response.status_code, item

    assert upload(person("carol"))[0] == 422
    _, item = upload(alice)
    page = hers.get(f"/attempts/{item.attempt_id}/").text
    assert "Replace the file" in page and "Nobody marks" not in page
    rule_cases.finish(item.attempt, votes="b", essay="The vote splits.", upload=item.draft)
    assert "Two candidates split" not in hers.get(f"/attempts/{item.attempt_id}/").text
    assert "waits for your instructor" in hers.get(PAGE).text

    [copy] = list_copies(homework, alice)
    items = rule_cases.map_items(copy)
    assert as_user(instructor).get(f"/attempts/{copy.pk}/3/file/").content == b"drawn"
    for name, points in ("essay", 4), ("upload", 1):
        interventions.mark(items[name], Decimal(points), actor=instructor, reason="Read.")
    assert read_mark(homework, alice) == 75
    practise(alice, votes="b", essay="I would rather say this.")
    assert read_mark(homework, alice) == 75


def test_ungrading_keeps_the_marks_for_when_it_is_set_again(homework, hers, alice):
    practise(alice, votes="b")
    assert graded_items.ungrade(homework)
    assert "Homework in" not in hers.get(PAGE).text
    practise(alice, long="150")
    assert assign(homework.school_class, homework.quiz.line).pk == homework.pk
    assert read_mark(homework, alice) == 100
