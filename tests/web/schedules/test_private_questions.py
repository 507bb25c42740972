"""Crawls the whole site: a private question is in no response, and a class changes none for anybody
outside it.
"""

import datetime
import html
import re
from decimal import Decimal
from http import HTTPStatus
from http.cookies import SimpleCookie
from itertools import product

import pytest
from django.contrib.auth.models import AnonymousUser
from django.core.cache import cache
from django.db import transaction
from django.test import Client
from django.urls import NoReverseMatch, reverse
from django.utils import timezone
from django.utils.html import strip_tags

from academy.classes.models import Membership
from academy.exams import editing, setting
from academy.exams.scope import list_lessons
from academy.learning import reviews
from academy.quiz_management import graded_items, scheduling
from academy.quizzes.attempts import challenges, lifecycle
from academy.quizzes.attempts.lifecycle import Sent
from academy.quizzes.homework import help
from academy.quizzes.marking import marks
from academy.quizzes.models import QuizSchedule
from labs import runs
from labs.runs import copies
from lessons.content import privacy
from lessons.content.route_lines import Line
from lessons.item_bank import question_store, task_quizzes
from lessons.models import Quiz
from lessons.publishing import revisions
from lessons.search import indexing, queries
from tests import rule_cases
from tests.job_cases import work_off
from tests.quiz_source import (
    CAUSE,
    ELECT,
    LONG,
    ORDER,
    PAIRS,
    RIGHT,
    TRIPS,
    VOTES,
    WHICH,
    WORD,
    quiz_of,
    write_inline,
)
from tests.tiers import sample
from tests.web.site.addresses import list_url_patterns

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
QUIZ = quiz_of(VOTES, WHICH, LONG, WORD, PAIRS, ORDER, CAUSE, ELECT)
LETTERS_MIN = 12  # of a text that is looked for: shorter ones are words that any page may have


def ahead(**time):
    return timezone.now() + datetime.timedelta(**time)


def texts(name="check-9-1", only_feedback=False):
    """All that the questions say: prompts, choices, feedback, explanations."""
    found = set()
    for version in Quiz.objects.get(name=name).uids:
        question = question_store.load_question(
            question_store.Question.objects.get(uid=version).current
        )
        found |= {question.why_html, *(item.feedback_html for item in question.items)}
        if not only_feedback:
            found |= {question.prompt_html, *(item.html for item in question.items)}
    words = {" ".join(html.unescape(strip_tags(str(one))).split()) for one in found}
    return {one for one in words if len(one) >= LETTERS_MIN}


def told_by(response, known):
    """Which of the texts a response has, whatever it is written in."""
    return find_texts(response.getvalue(), known)


def find_texts(body, known):
    plain = html.unescape(body.decode(errors="replace").replace("\\n", " ").replace('\\"', '"'))
    shown = [" ".join(one.split()) for one in (plain, strip_tags(plain))]
    return {one for one in known if any(one in text for text in shown)}


# --- every page there is ---


@pytest.fixture
def quiz(db, lesson_source):
    revisions.take_file(lesson_source(number="8.5"))  # it teaches their concept
    revisions.take_file(lesson_source(extra=QUIZ))
    return Quiz.objects.get()


def slots_of(attempt):
    return dict(attempt.items.values_list("question_version__question__uid", "slot"))


def set_for(school, quiz, **rules):
    return scheduling.set_quiz(school, quiz, rules=rules, points=Decimal(1), weight=Decimal(1))


def page(client, address):
    return client.get(address).content.decode()


def handed_in(user, quiz, school_class=None):
    made = lifecycle.begin(user, quiz, school_class)
    slots = slots_of(made).items()
    sent = {slot: Sent(answer=RIGHT[uid], base_rev=0) for uid, slot in slots if uid in RIGHT}
    lifecycle.submit(made.pk, user, made.submit_key, sent)
    assert marks.grade(made.pk)
    return made


@pytest.fixture
def make_private(lesson_source):
    source = lesson_source(extra=privacy.make_private(QUIZ, "check-9-1"))
    return lambda: revisions.take_file(source)


def practise(user, quiz):
    """An attempt that is over, and one under way."""
    over, running = handed_in(user, quiz), lifecycle.begin(user, quiz)
    lifecycle.save(running.pk, user, 1, Sent(answer=None, base_rev=0))
    return [over, running]


@pytest.fixture
def people(quiz, person, taught, alice, instructor, make_private):
    """Each with practice from before the quiz became private, and the exam of Alice's class."""
    guest = person("guest-1", is_guest=True)
    own = {user: practise(user, quiz) for user in (alice, guest, instructor)}
    make_private()
    set_for(taught(alice), Quiz.objects.get(), closes_at=ahead(days=3))
    return own


def values(own):
    """What is tried for each name of a parameter. A page with another fails until it is here."""
    schedule = QuizSchedule.objects.latest("pk")
    held = [one.pk for one in own]
    challenge = own[-1].items.get(question_version__question__uid="q-elect").slot
    some = "11111111-1111-4111-8111-111111111111"
    return {
        "pk": [*held, schedule.school_class_id],
        "slot": [1, challenge],
        "attempt": held,
        "name": list(Quiz.objects.values_list("name", flat=True)),
        "number": ["9.1"],
        "page_id": ["quorum"],
        "slug": ["raft", "majority", "echo"],
        "figure": ["election"],
        "kind": ["labs"],
        "uid": ["q-votes"],
        "schedule": [schedule.pk],
        "column": [schedule.column.pk],
        "invitation": [1],
        "join_request": [1],
        "course": [1],
        "section": [1],
        "category": [1],
        "notice": [1],
        "enrolment": [Membership.objects.latest("pk").pk],
        "run": [1],
        "item": [own[-1].items.first().pk],
        "run_id": [some],
        "a": [some],
        "b": [some],
        "sweep": [some],
        "id": [some],
        "key": ["x"],
        "token": ["x"],
        "exam_id": [1],
        "request_id": [1],
        "uidb64": ["x"],
    }


def addresses(known):
    """A list of them for each route."""
    for name, parameters in list_url_patterns():
        assert set(parameters) <= set(known), f"{name} has a parameter without a value to try"
        made = set()
        for chosen in product(*(known[one] for one in parameters)):
            try:
                made.add(reverse(name, kwargs=dict(zip(parameters, chosen, strict=True))))
            except NoReverseMatch:
                continue  # a number where an id stands
        assert made, f"{name} was not tried"
        yield sorted(made)


def posted(own):
    """A form for everything: the answers of an attempt, and what other forms ask."""
    fields = {
        "do": "save",
        "quiz": "check-9-1",
        "q": "votes",
        "next": "/",
        "username": "x",
        "password": "x",
    }
    for one in own:
        fields["submit_key"] = one.submit_key
        for slot in range(1, 9):
            fields |= {f"q{slot}-rev": "7", f"q{slot}-choice": "b", f"q{slot}-value": "many"}
    return fields


def responses(user, own, known=None):
    """Of every page, read and posted to. What was posted is undone, so all stays as it was.

    A route refuses a method whatever its values are, so it is asked only once with that method.
    """
    client = Client()
    if user.is_authenticated:
        client.force_login(user)
    cookies, form = client.cookies.output(header=""), posted(own)
    for route in addresses(known or values(own)):
        variants = ({}, {"HX-Request": "true"}) if "/attempts/" in route[0] else ({},)
        has_get = has_post = True
        for address, headers in product(route, variants):
            client.cookies, place = SimpleCookie(cookies), f"{'htmx ' * len(headers)}{address}"
            if has_get:
                response = client.get(address, headers=headers)
                has_get = response.status_code != HTTPStatus.METHOD_NOT_ALLOWED
                yield f"get {place}", response
            if has_post:
                with transaction.atomic():
                    response = client.post(address, form, headers=headers)
                    has_post = response.status_code != HTTPStatus.METHOD_NOT_ALLOWED
                    yield f"post {place}", response
                    transaction.set_rollback(True)


@pytest.mark.parametrize("who", sample(["alice", "stranger", "guest-1"]))
def test_no_page_tells_a_private_question(people, who):
    user = next((one for one in people if one.username == who), AnonymousUser())
    known, own = texts(), people.get(user) or next(iter(people.values()))
    assert len(known) > 20
    leaks = {place: told_by(response, known) for place, response in responses(user, own)}
    assert {place: found for place, found in leaks.items() if found} == {}
    assert len(leaks) > 150


def test_staff_see_it_and_are_told_that_others_do_not(people, instructor, as_user):
    client, known = as_user(instructor), texts()
    for one in people[instructor]:
        assert len(told_by(client.get(f"/attempts/{one.pk}/"), known)) > 10
    assert "This quiz is private." in page(client, "/quizzes/check-9-1/")


def test_the_search_knows_no_question(people):
    indexing.rebuild_index()
    for text in texts():
        assert not any(
            text in strip_tags(one.text) for one in queries.search_entries(text[:200]).results
        )


# --- the same pages during an exam from the bank ---

NEVER_THE_SAME = ("/exercises/echo/starter/", "/accounts/tokens/", "/accounts/2fa/set-up/")
# Tokens, ids and times, which differ between two requests.
FLEETING = re.compile(r"[\w-]{22,}|\d{8,}|\d\d:\d\d(:[\d.]+)?")


@pytest.fixture
def sitting(quiz, person, taught, make_private):
    """By name, the user and their attempts. Each had a self-test with one of the exam's questions
    before they became private.
    """
    early, writing, guest = person("early"), person("writing"), person("guest", is_guest=True)
    own = {}
    for user in (early, writing, guest):
        final = reviews.ask_questions(user, ["q-votes"], final_of="essentials")
        own[user] = [rule_cases.finish(final, votes="a")]
    own[guest].append(handed_in(guest, quiz))
    make_private()
    exam = rule_cases.set_exam(
        taught(early, writing), results="release", attempts_max=1, closes_at=ahead(days=3)
    )
    own[early].append(rule_cases.finish(rule_cases.begin(exam, early), votes="a", long="150"))
    own[writing].append(rule_cases.begin(exam, writing))
    return {user.username: (user, attempts) for user, attempts in own.items()}


@pytest.mark.parametrize("who", sample(["writing", "guest"]))
def test_no_page_tells_a_question_of_an_unreleased_exam(sitting, who):
    user, own = sitting[who]
    everything, feedback = texts("midterm"), texts("midterm", only_feedback=True)
    leaks = {}
    for place, response in responses(user, own):
        has_paper = str(own[-1].pk) in place or place.endswith(reverse("privacy:export"))
        leaks[place] = told_by(response, feedback if who == "writing" and has_paper else everything)
    assert {place: found for place, found in leaks.items() if found} == {}


def test_no_page_tells_a_question_or_a_mark_to_one_who_has_finished_early(sitting):
    """A page that changes with the marks shows a result in whatever form: a total, a level of
    mastery, a button or a reason.
    """
    known, exam = texts("midterm"), QuizSchedule.objects.get()
    before = read_pages(*sitting["early"])
    leaks = {place: find_texts(body, known) for place, body in before.items()}
    assert {place: found for place, found in leaks.items() if found} == {}
    rule_cases.apply(rule_cases.plan_rule(exam, "votes", "full_credit"))
    check_unchanged(before, read_pages(*sitting["early"]))


@transaction.atomic
def read_pages(*asking):
    cache.clear()
    pages = {
        place: f"{one.status_code} {one.get('Location')}\n".encode() + one.getvalue()
        for place, one in responses(*asking)
    }
    transaction.set_rollback(True)  # reading leaves traces in the data export
    return pages


def check_unchanged(before, after):
    def list_lines(body):
        return set(FLEETING.sub("", body.decode(errors="replace")).splitlines())

    changes = {
        place: list_lines(body) ^ list_lines(before[place])
        for place, body in after.items()
        if not place.endswith(NEVER_THE_SAME)
    }
    report = "\n".join(f"{place}: {lines}" for place, lines in changes.items() if lines)
    assert not report, report


# --- the same pages before and after another class sets its work ---

TASKS = [
    *(Line("lab", "raft"), Line("exercise", "echo"), Line("incident", "bank")),
    *(Line("brief", slug) for slug in ("shop-1", "ticket-sale")),
]


def set_each_kind_of_work(school, student, instructor):
    """Its student is in the middle of an exam with public questions, and has taken help."""
    quizzes = [Line("quiz", name) for name in ("check-9-1", "here", "kept")]
    for line in (*quizzes, *TASKS, task_quizzes.DEALT):
        graded_items.grade(school, line, due_at=ahead(days=3))
    parts = [lesson.make_part(lesson.pages) for lesson in list_lessons(school)]
    drafted = editing.create_exam(school, instructor, title="Drafted", minutes=30, parts=parts)
    setting.set_exam(drafted, instructor, rules={"closes_at": ahead(days=3)})
    help.grant_help(student, "brief_shop-1", "shop-1", is_confirmed=True)
    handed_in(student, Quiz.objects.get(name="check-9-1"))
    work_off("grading")
    rule_cases.begin(rule_cases.set_exam(school, closes_at=ahead(days=3)), student)


@pytest.mark.parametrize("who", sample(["student of another class", "visitor", "lone learner"]))
def test_a_class_changes_no_page_for_anybody_outside_it(
    who, quiz, lesson_source, taught, alice, bob, instructor, as_user
):
    kept = quiz_of(VOTES.replace("q-votes", "q-kept")).replace("check-9-1", "kept")
    blocks = QUIZ + write_inline(TRIPS) + privacy.make_private(kept, "kept")
    revisions.take_file(lesson_source(extra=blocks))
    school, other = taught(alice), taught(*[bob] * who.startswith("student"), name="Other")
    for line in (quiz.line, TASKS[3]):
        graded_items.grade(other, line, due_at=ahead(days=3))
    own = practise(bob, quiz)
    design = as_user(bob).post("/studio/designs/", {"brief": "shop-1"}).url.split("/")[-2]
    work_off("grading")
    known = values(own) | {"id": [design], "name": ["check-9-1", "here", "kept", "brief_shop-1"]}
    known["slug"] = ["majority", "shop-2", *(line.name for line in TASKS)]
    known["pk"].append(school.pk)
    asking = (AnonymousUser() if who == "visitor" else bob, own, known)

    before = read_pages(*asking)
    set_each_kind_of_work(school, alice, instructor)
    check_unchanged(before, read_pages(*asking))
    assert sum(body.startswith(b"200") for body in before.values()) > 50


# --- runs that answer a question ---


@pytest.fixture
def schedule(quiz, taught, alice):
    def make(*students, name="Systems", **rules):
        return set_for(taught(*students, name=name), quiz, **rules)

    return make


def test_a_run_that_is_an_answer_is_not_passed_on(schedule, quiz, alice, bob, as_user, client):
    held = schedule(alice)
    attempt = lifecycle.begin(alice, quiz, held.school_class)
    run = challenges.begin(attempt.items.get(question_version__question__uid="q-elect"), alice)
    other = runs.create(alice, "raft", None, None, None, "attempt:none:1")
    student = as_user(alice)
    refused = student.post(f"/runs/{run.pk}/share/")
    assert refused.status_code == 403
    assert "answers a question of an exam" in refused.json()["text"]
    assert student.get(f"/runs/{run.pk}/export/").status_code == 302
    assert student.post(f"/runs/{other.pk}/share/").status_code == 201
    QuizSchedule.objects.update(released_at=timezone.now())
    link = student.post(f"/runs/{run.pk}/share/").json()["url"]
    assert client.get(link).status_code == 200
    QuizSchedule.objects.update(released_at=None)
    assert client.get(link).status_code == 404


def test_the_figure_of_an_answer_cannot_be_exported(schedule, quiz, alice, as_user):
    attempt = lifecycle.begin(alice, quiz, schedule(alice).school_class)
    item = attempt.items.get(question_version__question__uid="q-elect")
    run, student = challenges.begin(item, alice), as_user(alice)
    copy = student.post(f"/runs/{run.pk}/copy/", {}, "application/json").json()["run"]

    def offers_export(address):
        page = student.get(address).text
        assert "<lab-run" in page
        return "data-export-url" in page

    in_attempt = f"/attempts/{attempt.pk}/{item.slot}/lab/"
    QuizSchedule.objects.update(released_at=timezone.now())
    own = [in_attempt, f"{in_attempt}?part=figure", f"/runs/{run.pk}/", f"/runs/{copy}/"]
    assert not any(map(offers_export, own))
    assert offers_export(f"/runs/{runs.create(alice, 'raft').pk}/")
    shared = f"/runs/{copies.share(alice, run).pk}/"
    assert offers_export(shared)
    QuizSchedule.objects.update(released_at=None)
    assert not offers_export(shared)
