"""Ask or report. Alice asks, Bob is in her class, and Ines teaches it."""

import re
from decimal import Decimal
from html import unescape

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.utils import timezone

from academy.accounts.guests import new_guest
from academy.classes import members
from academy.classes.models import JoinMethod, Role, SchoolClass
from academy.gradebook.signals import checks_wanted
from academy.help_requests import sending
from academy.help_requests.models import HelpRequest
from academy.mail import letters
from academy.mail.models import Message, Preferences
from academy.quiz_management import scheduling
from academy.quizzes.attempts import lifecycle
from academy.quizzes.models import Notice
from labs import runs
from lessons.models import Audience, Lesson, Quiz
from lessons.publishing import revisions
from tests import exercise_cases, quiz_source
from tests.quiz_source import TRIPS, VOTES, quiz_of, write_inline
from tests.web.attempts.practice_steps import PAGE, Form
from tests.web.classes.lesson_figures import ELECTION_FIGURE
from tests.web.schedules.quiz_steps import begin, hand_in

ABOUT_PAGE = "/ask/?place=page:9.1:"


@pytest.fixture
def school(taught, alice, bob, lesson_source):
    revisions.take_file(lesson_source(extra=write_inline(TRIPS) + quiz_of(VOTES)))
    return taught(alice, bob)


@pytest.fixture
def hers(as_user, alice, school):
    return as_user(alice)


@pytest.fixture
def ines(as_user, instructor):
    return as_user(instructor)


@pytest.fixture
def assistant(school, person):
    members.enrol(school, user := person("tara"), JoinMethod.CODE)
    school.memberships.filter(user=user).update(role=Role.ASSISTANT)
    return user


@pytest.fixture
def schedule(school):
    quiz = Quiz.objects.get(name="check-9-1")
    rules = {"time_limit_s": 3600}
    return scheduling.set_quiz(school, quiz, rules=rules, points=Decimal(1), weight=Decimal(1))


def find_link(client, page, kind):
    return unescape(re.search(rf'href="(/ask/\?place={kind}[^"]*)"', client.get(page).text)[1])


def ask(client, url=ABOUT_PAGE, text="Why <b>so</b>?", **fields):
    """Returns the staff's page of the request."""
    assert client.post(url, {"text": text, **fields}).status_code == 302
    asked = HelpRequest.objects.last()
    return f"/classes/{asked.school_class_id}/inbox/{asked.pk}/"


@pytest.mark.quick
def test_a_reply_returns_to_the_place_and_is_announced_until_it_is_read(hers, ines, school):
    link, overview = find_link(hers, PAGE, "page"), f"/classes/{school.pk}/"
    assert "Write your question" in hers.post(link, {"text": " "}).text
    assert (url := ask(hers, link)) == ask(hers, link)
    assert "1 message from students" in ines.get(overview).text
    assert "Why &lt;b&gt;so" in ines.get(url).text
    for _ in range(2):
        assert ines.post(url, {"text": "Because <i>."}).status_code == 302
    assert "in the meantime" in ines.post(url, {"close": ""}).text
    assert "from students" not in ines.get(overview).text
    assert url in ines.get(f"{overview}inbox/?show=closed").text
    assert 'data-state="new reply"' in hers.get(PAGE).text
    assert "You have a reply" in hers.get(overview).text
    assert "Because &lt;i&gt;." in hers.get(link).text
    assert "You have a reply" not in hers.get(overview).text


def test_a_reply_is_announced_by_mail_unless_that_is_off(hers, ines, school, alice, settings):
    settings.MAIL_HOST = "mail.invalid"
    school.memberships.update(email="member@school.example")
    ines.post(ask(hers), {"text": "Because."})
    Preferences.objects.create(user=alice, announcements=False)
    ines.post(ask(hers), {"text": "Because."})
    body = letters.compose(Message.objects.get(user=alice)).body
    assert f"/classes/{school.pk}/asked/" in body and "Because" not in body


@pytest.mark.quick
def test_nobody_else_reads_or_answers(hers, ines, school, as_user, bob, person, taught, client):
    url, stranger = ask(hers), as_user(person("charlie"))
    for other, code in ((as_user(bob), 403), (stranger, 404), (client, 302)):
        assert other.post(url, {"text": "No."}).status_code == code
        for page in (url, ABOUT_PAGE, *(f"/classes/{school.pk}/{x}/" for x in ("inbox", "asked"))):
            assert "Why &lt;" not in other.get(page).text
    asked = HelpRequest.objects.get(closed_at=None)
    assert ines.get(f"/classes/{taught().pk}/inbox/{asked.pk}/").status_code == 404
    assert "Ask or report" not in stranger.get(PAGE).text
    stranger.post(ABOUT_PAGE, {"text": "From outside"})
    assert "From outside" not in ines.get(f"/classes/{school.pk}/inbox/").text
    assert ines.get(f"/mistakes/{asked.pk}/").status_code == 404
    assert "Why &lt;" not in ines.get("/mistakes/").text


@pytest.fixture
def guest(school, as_user):
    return as_user(new_guest())


def report(client, url=ABOUT_PAGE):
    ask(client, url)
    return f"/mistakes/{HelpRequest.objects.get(school_class=None).pk}/"


@pytest.mark.quick
def test_a_guest_reports_a_mistake_to_the_authors_and_reads_their_reply(guest, ines):
    assert "Report a mistake" in guest.get(PAGE).text
    url = report(guest, link := find_link(guest, PAGE, "question"))
    assert "1 reported mistake" in ines.get("/", follow=True).text
    assert url in ines.get("/mistakes/").text
    page = ines.get(url).text
    assert "Why &lt;b&gt;so" in page and "calls take" in page
    assert HelpRequest.objects.get().user.username not in page
    assert ines.post(url, {"text": "Corrected."}).status_code == 302
    assert url not in ines.get("/mistakes/").text
    assert url in ines.get("/mistakes/?show=closed").text
    assert "You have a reply" in guest.get("/path/").text
    assert "Corrected." in guest.get(link).text


@pytest.mark.quick
def test_only_authors_read_reported_mistakes(guest, hers, as_user, assistant, client):
    url = report(guest)
    for other, code in ((guest, 403), (hers, 403), (as_user(assistant), 403), (client, 302)):
        replies = (other.get("/mistakes/"), other.get(url), other.post(url, {"text": "No."}))
        assert {reply.status_code for reply in replies} == {code}
    assert "Why &lt;" not in as_user(new_guest()).get(ABOUT_PAGE).text


@pytest.mark.parametrize("limit", ["REQUESTS_PER_HOUR_MAX", "OPEN_REQUESTS_MAX"])
def test_reports_to_the_authors_have_the_same_limits(guest, monkeypatch, limit):
    monkeypatch.setattr(sending, limit, 1)
    report(guest)
    assert "One more</textarea>" in guest.post(ABOUT_PAGE, {"text": "One more"}).text


def test_a_graded_attempt_never_goes_to_the_authors(hers, school, schedule, alice):
    link = f"/ask/?place=attempt:{hand_in(begin(schedule, alice)).pk}:1"
    members.archive(school)
    assert sending.NO_CLASS in hers.post(link, {"text": "Hello"}).text


def test_hidden_and_malformed_places_are_refused(hers, schedule, bob):
    his = f"attempt:{begin(schedule, bob).pk}:1"
    for place in ("", his, "attempt:x:1", "page:9.1:x", "lab:9.1:x", "question:here:9"):
        assert hers.post(f"/ask/?place={place}", {"text": "Why?"}).status_code == 422
    Lesson.objects.update(audience=next(kind for kind in Audience if kind != Audience.EVERYONE))
    schedule.school_class.memberships.update(school_class=SchoolClass.objects.create())
    for place in ("page:9.1:", "question:here:1"):
        assert hers.post(f"/ask/?place={place}", {"text": "Why?"}).status_code == 422


def test_staff_see_the_variant_and_the_answer_of_that_moment(hers, ines):
    form, link = Form(hers), find_link(hers, PAGE, "question")
    values = re.search(r"do \d+ calls take if one way takes \d+", form.html)[0]
    before = ask(hers, link)
    form.press(value=1)
    form.press(value=987)
    after = ask(hers, link, "And now?")
    form.press("solution")
    form.press("again")
    assert values in ines.get(before).text and values in ines.get(after).text
    assert "987" in str(ines.get(after).context["row"].view)
    refused = hers.post(link, {"text": "Kept words"}).text
    assert "has changed" in refused and "Kept words" in refused


def test_staff_can_open_each_type_of_question(hers, ines, alice, lesson_source):
    names = ("WHICH", "WORD", "PAIRS", "ORDER", "CAUSE", "ELECT", "PREDICT", "ESSAY", "UPLOAD")
    sources = [getattr(quiz_source, name) for name in names] + [exercise_cases.question()]
    revisions.take_file(lesson_source(extra=quiz_of(*sources)))
    attempt = lifecycle.begin(alice, Quiz.objects.get(name="check-9-1"))
    for item in attempt.items.all():
        url = ask(hers, f"/ask/?place=attempt:{attempt.pk}:{item.slot}")
        assert item.question_version.question.uid in ines.get(url).text
    attempt.delete()
    assert not HelpRequest.objects.exists()


def test_only_her_own_run_is_attached_to_a_figure(hers, ines, alice, bob, lesson_source):
    revisions.take_file(lesson_source(extra=ELECTION_FIGURE))
    link = find_link(hers, PAGE, "lab")
    for owner in (alice, bob):
        run = runs.create(owner, "raft")
        page = ines.get(ask(hers, f"{link}&run={run.pk}", owner.username)).text
        assert (f"/runs/{run.pk}/" in page) == (owner == alice)


def test_an_instructor_turns_a_reply_into_a_notice(
    hers, ines, schedule, alice, bob, as_user, assistant
):
    attempt, his = begin(schedule, alice), begin(schedule, bob)
    url = ask(hers, find_link(hers, f"/attempts/{attempt.pk}/", "attempt"))
    reply = {"text": "All five are up.", "audience": "question"}
    as_user(assistant).post(url, reply)
    assert not Notice.objects.exists()
    assert "You have a reply" in hers.get(f"/ask/replies/{attempt.pk}/").text
    assert not as_user(bob).get(f"/ask/replies/{attempt.pk}/").text.strip()
    ines.post(url, reply)
    shown = as_user(bob).get(f"/attempts/{his.pk}/").text
    assert "All five are up." in shown and "alice" not in shown and "Why &lt;" not in shown


def test_a_regrade_request_goes_to_its_own_class(hers, ines, school, schedule, alice, taught):
    def list_open_work():
        return str(checks_wanted.send(None, school_class=school))

    other, attempt = taught(alice, name="Other"), hand_in(begin(schedule, alice))
    school.quiz_schedules.update(released_at=timezone.now())
    link = find_link(hers, f"/attempts/{attempt.pk}/", "attempt")
    url = ask(hers, link, is_regrade="on", school_class=other.pk)
    assert HelpRequest.objects.get(school_class=school).is_regrade and url in list_open_work()
    assert f"attempts/{attempt.pk}/#q1" in ines.get(url).text
    ines.post(url, {"close": ""})
    assert url not in list_open_work()
    assert hers.post(ABOUT_PAGE, {"text": "To whom?"}).status_code == 422
    assert ask(hers, school_class=other.pk).startswith(f"/classes/{other.pk}/")


@pytest.mark.parametrize("limit", ["REQUESTS_PER_HOUR_MAX", "OPEN_REQUESTS_MAX"])
def test_a_limit_keeps_the_text_and_spares_an_exam(hers, schedule, alice, monkeypatch, limit):
    monkeypatch.setattr(sending, limit, 1)
    for url in (ABOUT_PAGE, f"/ask/?place=attempt:{begin(schedule, alice).pk}:1"):
        ask(hers, url)
        assert "One more</textarea>" in hers.post(url, {"text": "One more"}).text


def test_assistants_begin_with_their_sections(hers, school, assistant, as_user, alice):
    url, inbox, tara = ask(hers), f"/classes/{school.pk}/inbox/", as_user(assistant)
    section = school.sections.create(name="A")
    section.assistants.create(membership=assistant.memberships.get())
    assert url not in tara.get(inbox).text and url in tara.get(f"{inbox}?section=all").text
    alice.memberships.update(section=section)
    assert url in tara.get(inbox).text


def test_an_archived_class_is_only_read(hers, ines, school):
    url = ask(hers)
    members.archive(school)
    hers.post(ABOUT_PAGE, {"text": "More"})
    assert HelpRequest.objects.get(text="More").school_class is None
    assert ines.post(url, {"text": "Late"}).status_code == 422
    assert "Why &lt;" in hers.get(f"/classes/{school.pk}/asked/").text


def test_requests_cost_a_lesson_one_query(hers):
    def count_queries():
        with CaptureQueriesContext(connection) as queries:
            hers.get(PAGE)
        return len(queries)

    hers.get(PAGE)
    before = count_queries()
    for text in "abc":
        ask(hers, text=text)
    assert count_queries() == before + 1


def test_an_assistant_grants_a_date_from_a_request_or_passes_it_on(
    hers, ines, as_user, assistant, school, alice
):
    url, overview, tara = ask(hers), f"/classes/{school.pk}/", as_user(assistant)
    assert f"/exceptions/{alice.memberships.get().pk}/" in tara.get(url).text
    assert hers.post(url, {"pass_on": ""}).status_code == 403
    assert "passed on to you" not in ines.get(overview).text
    tara.post(url, {"pass_on": ""})
    assert "1 passed on to you" in ines.get(overview).text
    assert "from students to answer" not in tara.get(overview).text
    assert "passed this on to the instructors" in hers.get(f"{overview}asked/").text


def test_a_request_shows_what_was_granted_for_its_work(hers, ines, assistant, schedule, alice):
    attempt = begin(schedule, alice)
    url = ask(hers, find_link(hers, f"/attempts/{attempt.pk}/", "attempt"))
    assert "Granted" not in ines.get(url).text
    scheduling.override(schedule, alice, actor=assistant, reason="Ill", attempts_max=5)
    page = ines.get(url).text
    assert "by tara" in page and "5 attempts" in page
