"""What reaches an exam while it runs: notices, corrected wordings and extra time."""

import datetime
import json
from decimal import Decimal

import pytest
from django.db import connection
from django.db.models import F
from django.test.utils import CaptureQueriesContext
from django.utils import timezone

from academy.classes import members
from academy.classes.models import JoinMethod, Membership, Role
from academy.privacy import export
from academy.quiz_management import scheduling
from academy.quizzes.attempts import deadlines, lifecycle
from academy.quizzes.marking import reopening
from academy.quizzes.models import Attempt, Notice
from academy.quizzes.schedules import policy
from lessons.models import Quiz
from tests import studio_cases
from tests.quiz_source import TRUTH, VOTES, WORD, pooled, quiz_of
from tests.web.schedules.quiz_steps import begin, hand_in, publish_as

pytestmark = pytest.mark.django_db
ASKED = "How many votes make a leader of five?"
MINUTE = datetime.timedelta(minutes=1)


@pytest.fixture
def publish(lesson_source, instructor):
    return lambda *questions, **how: publish_as(
        instructor, lesson_source(extra=quiz_of(*questions, **how))
    )


@pytest.fixture
def schedule(publish, taught, alice, bob):
    publish(TRUTH, VOTES)
    rules = {
        "shuffle": False,
        "time_limit_s": 3600,
        "attempts_max": 2,
        "released_at": timezone.now(),
    }
    return scheduling.set_quiz(
        taught(alice, bob), Quiz.objects.get(), rules=rules, points=Decimal(1), weight=Decimal(1)
    )


@pytest.fixture
def base(schedule):
    return f"/classes/{schedule.school_class_id}/quizzes/{schedule.pk}/"


@pytest.fixture
def ines(as_user, instructor):
    return as_user(instructor)


@pytest.fixture
def shown_in(as_user):
    return lambda attempt: as_user(attempt.user).get(f"/attempts/{attempt.pk}/").text


@pytest.fixture
def poll(as_user):
    def ask(attempt, shown=""):
        reply = as_user(attempt.user).get(f"/attempts/{attempt.pk}/clock/", {"notices": shown})
        return reply.json().get("notices")

    return ask


def reword(client, base, text, do="send"):
    return client.post(f"{base}wording/q-votes/", {"text": text, "do": do})


def test_a_notice_reaches_open_and_later_attempts_and_stays_in_their_review(
    schedule, base, ines, shown_in, poll, alice, bob
):
    early, running = hand_in(begin(schedule, alice)), begin(schedule, bob)
    assert poll(running) is None
    for _ in range(2):  # a double click
        ines.post(f"{base}notices/", {"text": "Use 2*3*4 <b>ms</b>."})
    shown, notice = "Use 2*3*4 &lt;b&gt;ms&lt;/b&gt;.", Notice.objects.get()
    assert shown in poll(running)["html"] and poll(running, notice.pk) is None
    practice, later = lifecycle.begin(alice, schedule.quiz), begin(schedule, alice)
    assert [shown in shown_in(one) for one in (early, later, practice)] == [False, True, False]
    hand_in(running)
    ines.post(f"{base}notices/{notice.pk}/withdraw/")
    assert shown not in poll(later, notice.pk)["html"]
    assert shown in shown_in(running) and shown in ines.get(f"{base}attempts/{running.pk}/").text
    assert json.loads("".join(export.pieces(bob)))["attempts"][0]["notices"]


def test_a_corrected_wording_replaces_the_question_until_it_is_withdrawn(
    schedule, base, ines, shown_in, poll, alice
):
    attempt = begin(schedule, alice)
    assert ines.get(f"{base}wording/q-votes/").context["form"]["text"].value() == ASKED
    assert "<em>least</em>" in reword(ines, base, "At *least*?", do="preview").text
    assert not Notice.objects.exists()
    reword(ines, base, "A first try?")
    reword(ines, base, "At *least*?")
    update = poll(attempt)
    assert "Question 2 was corrected" in update["html"] and "A first try" not in update["html"]
    prompt = update["prompts"]["2"]
    assert prompt.index("<em>least</em>") < prompt.index("Earlier wording") < prompt.index(ASKED)
    assert prompt in shown_in(attempt)
    for notice in Notice.objects.all():
        ines.post(f"{base}notices/{notice.pk}/withdraw/")
    assert poll(attempt, "1")["prompts"] == {"2": f"<p>{ASKED}</p>\n"}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("old", "new", "is_corrected"),
    [("Four", "Five", True), (ASKED, "At least?", False), ("of five", "of seven", False)],
)
def test_a_correction_gives_way_to_a_wording_that_is_published_later(
    schedule, base, ines, publish, shown_in, alice, bob, old, new, is_corrected
):
    running = begin(schedule, alice)
    reword(ines, base, "At least?")
    publish(TRUTH, VOTES.replace(old, new))
    assert "was corrected" in shown_in(running)
    assert ("was corrected" in shown_in(begin(schedule, bob))) == is_corrected


@pytest.mark.slow
def test_a_notice_about_a_question_reaches_only_those_who_have_it(
    schedule, base, ines, publish, poll, alice, taught
):
    publish(pooled(VOTES), pooled(WORD), pick=1)
    schedule.refresh_from_db()
    attempt = begin(schedule, alice)
    own = attempt.items.get().question_version.question.uid
    [other] = {"q-votes", "q-word"} - {own}
    ines.post(f"{base}notices/", {"text": "Not yours.", "question": other})
    assert poll(attempt) is None
    ines.post(f"{base}notices/", {"text": "Yours.", "question": own})
    assert "Yours." in poll(attempt)["prompts"]["1"]
    elsewhere = scheduling.set_quiz(
        taught(alice, name="Other"), schedule.quiz, rules={}, points=Decimal(1), weight=Decimal(1)
    )
    ines.post(f"{base}notices/", {"text": "For this class."})
    assert poll(begin(elsewhere, alice)) is None


@pytest.mark.slow
def test_a_correction_starts_without_the_hidden_scenarios_of_a_design(
    schedule, base, ines, publish
):
    publish(studio_cases.QUESTION)
    form = ines.get(f"{base}wording/{studio_cases.SLUG}/").context["form"]
    assert form["text"].value() == "A kiosk sells *lemonade*."


def test_notices_cost_the_clock_one_query(schedule, base, ines, as_user, alice):
    def count(attempt):
        hers, address = as_user(alice), f"/attempts/{attempt.pk}/clock/"
        hers.get(address)
        with CaptureQueriesContext(connection) as queries:
            hers.get(address)
        return len(queries)

    practice = lifecycle.begin(alice, schedule.quiz)
    Attempt.objects.update(deadline_at=timezone.now() + MINUTE * 60)
    without = count(practice)
    ines.post(f"{base}notices/", {"text": "Read carefully.", "question": "q-truth"})
    reword(ines, base, "At least?")
    assert count(begin(schedule, alice)) == without + 1 + 2  # two read the due time


@pytest.mark.slow
def test_a_text_that_cannot_be_sent_says_why(schedule, base, ines):
    for text, said in [
        ("", "required"),
        (ASKED, "own wording"),
        ("![A tree](media:tree.png)", "cannot open tree.png"),
        ("a\u202eb", "invisible character"),
        ("x" * 10_001, "at most 10000"),
    ]:
        refused = reword(ines, base, text)
        assert refused.status_code == 422 and said in refused.text
    assert ines.post(f"{base}notices/", {"text": "Hi", "question": "q-no"}).status_code == 422
    assert ines.get(f"{base}wording/q-no/").status_code == 404
    assert not Notice.objects.exists()


def test_only_instructors_of_the_class_send_and_extend(
    schedule, base, ines, as_user, alice, person, taught
):
    attempt, tara = begin(schedule, alice), person("tara")
    members.set_role(members.enrol(schedule.school_class, tara, JoinMethod.CODE)[0], Role.ASSISTANT)
    ines.post(f"{base}notices/", {"text": "Hello."})
    paths = ["notices/", "wording/q-votes/", f"notices/{Notice.objects.get().pk}/withdraw/"]
    paths.append(f"attempts/{attempt.pk}/extend/")
    typed = {"text": "Mine.", "do": "send", "extra-minutes": 5, "extra-reason": "Mine."}
    for user, status in ((tara, 403), (alice, 403), (person("charlie"), 404)):
        assert {as_user(user).post(base + one, typed).status_code for one in paths} == {status}
    other = f"/classes/{taught(name='Other').pk}/quizzes/{schedule.pk}/"
    assert {ines.post(other + one, typed).status_code for one in paths} == {404}
    assert Notice.objects.get().withdrawn_at is None and not schedule.overrides.exists()


# --- extra time ---


def extend(client, base, attempt, minutes=10, **more):
    """Returns the response, and how far the deadline moved."""
    attempt.refresh_from_db()
    before = attempt.deadline_at
    typed = {"minutes": minutes, "reason": "Fire alarm", "seen": before.isoformat(), **more}
    response = client.post(
        f"{base}attempts/{attempt.pk}/extend/",
        {f"extra-{name}": value for name, value in typed.items()},
        follow=True,
    )
    attempt.refresh_from_db()
    return response, attempt.deadline_at - before


def test_extra_time_adds_to_an_accommodation_and_to_earlier_extensions(
    schedule, base, ines, alice, instructor
):
    members.set_details(Membership.objects.get(user=alice), {"time_factor": Decimal("1.5")})
    own = {"attempts_max": 5, "time_factor": Decimal(2)}
    scheduling.override(schedule, alice, actor=instructor, reason="Ill", **own)
    attempt = begin(schedule, alice)
    seen = attempt.deadline_at.isoformat()
    assert f'name="extra-seen" value="{seen}"' in ines.get(f"{base}attempts/{attempt.pk}/").text
    response, moved = extend(ines, base, attempt)
    assert moved == 10 * MINUTE and "gave 10 minutes of extra time" in response.text
    response, moved = extend(ines, base, attempt, seen=seen)  # a double click
    assert not moved and "no time was added" in response.text
    assert extend(ines, base, attempt, 5)[1] == 5 * MINUTE
    rules = policy.for_user(schedule, alice)
    assert (rules.time_limit_s, rules.attempts_max) == (135 * 60, 5)


@pytest.mark.slow
def test_extra_time_goes_past_the_closing_and_is_not_late(schedule, base, ines, alice, bob):
    end = timezone.now() + 20 * MINUTE
    rules = {"due_at": end, "closes_at": end, "late": [[1, 50]]}
    schedule = scheduling.change(schedule, rules=rules, points=Decimal(1), weight=Decimal(1))
    attempt, other = begin(schedule, alice), begin(schedule, bob)
    assert extend(ines, base, attempt, 50)[1] == 50 * MINUTE
    assert policy.for_user(schedule, alice).credit(Attempt(submitted_at=attempt.deadline_at)) == 1
    other.refresh_from_db()
    assert other.deadline_at == end


@pytest.mark.slow
def test_extra_time_for_an_ended_and_for_a_reopened_attempt(
    schedule, base, ines, alice, instructor
):
    attempt = hand_in(begin(schedule, alice))
    response, moved = extend(ines, base, attempt)
    assert not moved and "Reopen it instead" in response.text
    Attempt.objects.update(started_at=F("started_at") - datetime.timedelta(days=3))
    again = reopening.reopen(attempt, minutes=5, actor=instructor, reason="Power cut.")
    assert extend(ines, base, again, 0)[0].status_code == 422
    assert extend(ines, base, again)[1] == 10 * MINUTE
    deadlines.redate(schedule)
    assert Attempt.objects.get(pk=again.pk).deadline_at == again.deadline_at
