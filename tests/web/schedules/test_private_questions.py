"""Questions that a class takes for marks: in no response for anybody but staff until it is over."""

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
from academy.learning import reviews
from academy.quiz_management import scheduling
from academy.quizzes.attempts import challenges, lifecycle
from academy.quizzes.attempts.lifecycle import Sent
from academy.quizzes.marking import marks
from academy.quizzes.models import Attempt, QuizSchedule
from academy.quizzes.schedules import embargoes, policy, visibility
from academy.site.refusals import Refused
from labs import runs
from labs.runs import copies
from lessons.item_bank import question_store
from lessons.models import Quiz
from lessons.publishing import revisions
from lessons.search import indexing, queries
from tests import rule_cases
from tests.quiz_source import (
    CAUSE,
    ELECT,
    LONG,
    ORDER,
    PAIRS,
    RIGHT,
    VOTES,
    WHICH,
    WORD,
    quiz_of,
    write_inline,
)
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


def closed(held):
    """The quiz closes for the class at this moment."""
    rules = {"closes_at": timezone.now()}
    return scheduling.change(held, rules=rules, points=Decimal(1), weight=Decimal(1))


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
def people(quiz, person, taught, alice, instructor):
    """Each with practice from before the quiz was set: an attempt that is over, and one under way.

    Dora's class is done with the quiz.
    """
    dora, guest = person("dora"), person("guest-1", is_guest=True)
    former = taught(dora, name="Last year")
    done = set_for(former, quiz, released_at=timezone.now())
    own = {dora: [handed_in(dora, quiz, former)]}
    closed(done)
    for user in (alice, dora, guest, instructor):
        own.setdefault(user, []).append(handed_in(user, quiz))
        running = lifecycle.begin(user, quiz)
        lifecycle.save(running.pk, user, 1, Sent(answer=None, base_rev=0))
        own[user].append(running)
    school = taught(alice, name="This year")
    set_for(school, quiz, closes_at=ahead(days=3))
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
        "uid": ["q-votes"],
        "schedule": [schedule.pk],
        "column": [schedule.column.pk],
        "invitation": [1],
        "claimant": [1],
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


def addresses(own):
    """A list of them for each route."""
    known = values(own)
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


class Undone(Exception):
    pass


def responses(user, own):
    """Of every page, read and posted to. What was posted is undone, so all stays as it was.

    A route refuses a method whatever its values are, so it is asked only once with that method.
    """
    client = Client()
    if user.is_authenticated:
        client.force_login(user)
    cookies, form = client.cookies.output(header=""), posted(own)
    for route in addresses(own):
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


@pytest.mark.parametrize("who", ["stranger", "alice", "guest-1", "dora"])
def test_no_page_tells_a_question_that_a_class_takes_for_marks(people, who):
    user = next((one for one in people if one.username == who), AnonymousUser())
    known, own = texts(), people.get(user) or next(iter(people.values()))
    assert len(known) > 20
    leaks = {place: told_by(response, known) for place, response in responses(user, own)}
    assert {place: found for place, found in leaks.items() if found} == {}
    assert len(leaks) > 150


def test_staff_see_it_and_are_told_that_others_do_not(people, instructor, as_user):
    client, known = as_user(instructor), texts()
    over, running = people[instructor]
    for one in (over, running):
        shown = client.get(f"/attempts/{one.pk}/")
        assert len(told_by(shown, known)) > 10
        assert "You see this as staff." in shown.content.decode()
    assert "You see this as staff." in client.get("/quizzes/check-9-1/").content.decode()
    assert "8 questions in the bank; under embargo" in page(client, "/concepts/majority/")
    assert "in the bank" not in page(Client(), "/concepts/majority/")


def test_the_search_knows_no_question(people):
    indexing.rebuild_index()
    for text in texts():
        assert not any(
            text in strip_tags(one.text) for one in queries.search_entries(text[:200]).results
        )


# --- the same pages during an exam from the bank ---

IN_PAGE = """\
:::{question} q-in-page
:type: single
:points: 1
:concepts: majority
:why: Two of three servers always overlap.
How many of three servers make a quorum?

- [ ] {a} One | A single server can miss a write.
- [x] {b} Two | Any two of them intersect.
:::
"""
NEVER_THE_SAME = ("/exercises/echo/starter/", "/accounts/tokens/", "/accounts/2fa/set-up/")
# Tokens, ids and times, which differ between two requests.
FLEETING = re.compile(r"[\w-]{22,}|\d{8,}|\d\d:\d\d(:[\d.]+)?")


@pytest.fixture
def sitting(db, lesson_source, person, taught):
    """By name, the user and their attempts. Each had a final with the exam's questions before it
    was set, and one of those questions is asked in a page.
    """
    revisions.take_file(lesson_source(number="8.5"))
    revisions.take_file(lesson_source(extra=QUIZ + write_inline(IN_PAGE)))
    early, writing, guest = person("early"), person("writing"), person("guest", is_guest=True)
    own = {}
    for user in (early, writing, guest):
        final = reviews.ask_questions(user, ["q-votes", "q-in-page"], final_of="essentials")
        own[user] = [rule_cases.finish(final, votes="a")]
    own[guest].append(handed_in(guest, Quiz.objects.get(name="check-9-1")))
    assert told_by(Client().get("/lessons/9.1/"), texts("here"))
    exam = rule_cases.set_exam(
        taught(early, writing), holds_results=True, attempts_max=1, closes_at=ahead(days=3)
    )
    exam.quiz.slots.append({"ask": "q-in-page"})
    exam.quiz.save()
    own[early].append(rule_cases.finish(rule_cases.begin(exam, early), votes="a", long="150"))
    own[writing].append(rule_cases.begin(exam, writing))
    return {user.username: (user, attempts) for user, attempts in own.items()}


@pytest.mark.parametrize("who", ["guest", "writing"])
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
    known = texts("midterm")

    @transaction.atomic
    def read_pages():
        cache.clear()
        bodies = {place: response.getvalue() for place, response in responses(*sitting["early"])}
        leaks = {place: find_texts(body, known) for place, body in bodies.items()}
        assert {place: found for place, found in leaks.items() if found} == {}
        pages = {
            place: set(FLEETING.sub("", body.decode(errors="replace")).splitlines())
            for place, body in bodies.items()
            if not place.endswith(NEVER_THE_SAME)
        }
        transaction.set_rollback(True)  # reading leaves traces in the data export
        return pages

    exam, before = QuizSchedule.objects.get(), read_pages()
    rule_cases.apply(rule_cases.plan_rule(exam, "votes", "full_credit"))
    changes = {place: lines ^ before[place] for place, lines in read_pages().items()}
    report = "\n".join(f"{place}: {lines}" for place, lines in changes.items() if lines)
    assert not report, report


# --- when, and from whom ---


@pytest.fixture
def schedule(quiz, taught, alice):
    def make(*students, name="Systems", **rules):
        return set_for(taught(*students, name=name), quiz, **rules)

    return make


def refusal(user, quiz):
    try:
        with transaction.atomic():
            lifecycle.begin(user, quiz)
            raise Undone
    except Refused as refused:
        return str(refused)
    except Undone:
        return ""


@pytest.mark.quick
def test_a_quiz_is_closed_until_all_are_done(schedule, quiz, alice, bob, person, instructor):
    charlie = person("charlie")
    assert refusal(charlie, quiz) == ""
    held = schedule(alice, bob, opens_at=ahead(days=1), closes_at=ahead(days=2))
    assert "A class takes these questions for marks. They are under embargo" in refusal(
        charlie, quiz
    )
    assert "Systems takes these questions" in refusal(alice, quiz), "its own students know it"
    QuizSchedule.objects.update(opens_at=ahead(days=-2), closes_at=ahead(days=-1))
    assert refusal(charlie, quiz) == ""
    scheduling.override(held, bob, actor=instructor, reason="ill", closes_at=ahead(days=1))
    assert "until that is over" in refusal(charlie, quiz), "nobody learns who still answers"
    scheduling.override(held, bob, actor=instructor, reason="well again")
    assert refusal(charlie, quiz) == ""


@pytest.mark.quick
def test_without_a_date_the_instructor_opens_it(schedule, quiz, alice, bob):
    from academy.classes import members

    held = schedule(alice)
    assert "until that is over" in refusal(bob, quiz)
    handed_in(alice, quiz, held.school_class)
    assert refusal(bob, quiz)
    QuizSchedule.objects.update(released_at=timezone.now())
    assert refusal(bob, quiz) == ""
    QuizSchedule.objects.update(released_at=None)
    members.archive(held.school_class)
    assert refusal(bob, quiz) == ""


@pytest.mark.quick
def test_of_two_classes_the_stricter_wins(schedule, quiz, alice, bob, instructor, as_user):
    opened = schedule(alice, name="Open", released_at=timezone.now())
    schedule(bob, name="Secret section", closes_at=ahead(days=2))
    assert "A class takes" in refusal(alice, quiz)
    listed = page(as_user(instructor), f"/classes/{opened.school_class_id}/quizzes/")
    assert "Another class takes the same questions for marks." in listed
    assert "Practice stays closed until" in listed
    assert "Secret section" not in listed


def test_a_class_shows_no_key_before_another_does(schedule, quiz, alice, bob, as_user):
    early = schedule(alice, name="Early", released_at=timezone.now())
    made = handed_in(alice, quiz, early.school_class)
    assert visibility.restrict_rules(Attempt.objects.get(pk=made.pk)).shows("key", policy.now())
    late = schedule(bob, name="Late", key_when="closed", closes_at=ahead(days=1))
    rules = visibility.restrict_rules(Attempt.objects.get(pk=made.pk))
    assert [rules.shows(what, policy.now()) for what in ("score", "feedback", "key")] == [
        True,
        False,
        False,
    ]
    shown = as_user(alice).get(f"/attempts/{made.pk}/").content.decode()
    assert "How many votes make a leader" in shown, "her own class goes on"
    assert "Another class is answering the same questions" in shown
    closed(late)
    assert visibility.restrict_rules(Attempt.objects.get(pk=made.pk)).shows("key", policy.now())


def test_a_question_is_closed_wherever_it_stands(schedule, quiz, alice, bob, lesson_source):
    """It was taken out of the quiz after the class was asked it, and another quiz asks it."""
    held = schedule(alice)
    lifecycle.begin(alice, quiz, held.school_class)
    moved = quiz_of(WHICH) + quiz_of(VOTES).replace("check-9-1", "elsewhere")
    revisions.take_file(lesson_source(extra=moved))
    assert refusal(bob, Quiz.objects.get(name="elsewhere"))
    QuizSchedule.objects.update(closes_at=timezone.now())
    assert refusal(bob, Quiz.objects.get(name="elsewhere")) == ""


def test_a_question_that_nobody_was_asked_is_free(schedule, quiz, alice, bob, lesson_source):
    schedule(alice)
    moved = quiz_of(VOTES).replace("check-9-1", "elsewhere")
    revisions.take_file(lesson_source(extra=quiz_of(WHICH) + moved))
    quiz.refresh_from_db()
    assert refusal(bob, quiz)
    assert refusal(bob, Quiz.objects.get(name="elsewhere")) == ""


def test_a_run_that_is_an_answer_is_not_passed_on(schedule, quiz, alice, bob, as_user, client):
    held = schedule(alice)
    attempt = lifecycle.begin(alice, quiz, held.school_class)
    run = challenges.begin(attempt.items.get(question_version__question__uid="q-elect"), alice)
    other = runs.create(alice, "raft", None, None, None, "attempt:none:1")
    student = as_user(alice)
    refused = student.post(f"/runs/{run.pk}/share/")
    assert refused.status_code == 403
    assert "a class takes for marks" in refused.json()["text"]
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
    QuizSchedule.objects.update(released_at=timezone.now())  # which ends the embargo
    own = [in_attempt, f"{in_attempt}?part=figure", f"/runs/{run.pk}/", f"/runs/{copy}/"]
    assert not any(map(offers_export, own))
    assert offers_export(f"/runs/{runs.create(alice, 'raft').pk}/")
    shared = f"/runs/{copies.share(alice, run).pk}/"
    assert offers_export(shared)
    QuizSchedule.objects.update(released_at=None)
    assert not offers_export(shared)


# --- what readers are told, and what they keep ---


def test_the_page_says_why_and_what_is_open(schedule, quiz, alice, client, lesson_source):
    free = quiz_of(VOTES.replace("q-votes", "q-free")).replace("check-9-1", "free")
    revisions.take_file(lesson_source(extra=QUIZ + free))
    schedule(alice, closes_at=datetime.datetime(2087, 3, 1, 8, tzinfo=datetime.UTC))
    shown = client.get("/quizzes/check-9-1/").content.decode()
    assert "A class takes these questions for marks." in shown
    assert "1 March 2087, 08:00" in shown
    assert 'href="/quizzes/free/"' in shown
    assert "Systems" not in shown
    assert "begin/" not in shown
    assert "under embargo" in client.get("/lessons/9.1/").content.decode()


def test_practice_under_way_rests_and_keeps_its_answers(schedule, quiz, bob, alice, as_user):
    running = lifecycle.begin(bob, quiz)
    slots = slots_of(running)
    challenges.begin(running.items.get(slot=slots["q-elect"]), bob)  # playing is an answer too
    held = schedule(alice)
    client, votes, number = as_user(bob), slots["q-votes"], slots["q-long"]
    draft = f"/attempts/{running.pk}/{votes}/draft/"
    assert client.post(draft, {f"q{votes}-choice": "b", f"q{votes}-rev": 0}).status_code == 200
    clash = client.post(draft, {f"q{votes}-choice": "a", f"q{votes}-rev": 0})
    assert clash.status_code == 410, "the page is loaded anew and its browser keeps the answer"
    revs = {f"q{slot}-rev": 0 for slot in slots.values()} | {
        f"q{votes}-rev": 1,
        f"q{votes}-choice": "b",
    }
    client.post(f"/attempts/{running.pk}/drafts/", {f"q{number}-value": "?", f"q{number}-rev": 0})
    sent = revs | {"submit_key": running.submit_key, f"q{number}-value": "a hundred", "do": "save"}
    shown = client.post(f"/attempts/{running.pk}/submit/", sent)
    assert shown.status_code == 422
    assert f"Question {number}: a hundred" in shown.content.decode()
    assert "2 of 8 questions answered so far" in shown.content.decode()
    QuizSchedule.objects.filter(pk=held.pk).update(closes_at=timezone.now())
    shown = client.get(f"/attempts/{running.pk}/").content.decode()
    assert "How many votes make a leader" in shown
    assert running.items.get(slot=votes).draft == "b"


def test_what_is_under_embargo_costs_three_queries(schedule, alice, django_assert_num_queries):
    schedule(alice)
    with django_assert_num_queries(3):
        assert len(embargoes.embargoed(timezone.now())) == 8
