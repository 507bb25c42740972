"""The home page, mastery and review, on two small lessons. test_routes.py has the routes."""

import datetime
from decimal import Decimal

import pytest
from django.utils import timezone

from academy.exercises.models import Achievement
from academy.learning import review_schedule, reviews
from academy.learning.results import Results
from academy.quizzes.attempts import lifecycle
from academy.quizzes.attempts.lifecycle import Sent
from academy.quizzes.marking import marks, mastery
from academy.quizzes.models import Attempt, QuizSchedule
from academy.quizzes.schedules import policy, visibility
from academy.site.refusals import Refused
from labs.exercises import registry
from labs.models import ChallengePassed
from labs.pages.cards import listings
from lessons.content import concepts
from lessons.models import Question, Quiz
from lessons.progress import tracking
from lessons.publishing import revisions
from tests.clock import travel
from tests.course import put_course
from tests.quiz_source import ELECT, RIGHT, VOTES, WHICH, quiz_of
from tests.studio_cases import pass_brief

DAY, MINUTE = datetime.timedelta(days=1), datetime.timedelta(minutes=1)
VARIED = """\
:::{question} q-varied
:type: single
:points: 1
:concepts: majority
:let-f: 2..1000000000
How many votes make a leader of {{ 2 * f + 1 }}?

- [ ] {a} {{ f }} | Less than half.
- [x] {b} {{ f + 1 }} | More than half.
:::
"""


def votes(n):
    return VOTES.replace("q-votes", f"q-votes-{n}").replace(":concepts: majority\n", "")


@pytest.fixture
def varied_quiz(db, lesson_source):
    revisions.take_file(lesson_source(extra=quiz_of(VARIED)))
    return Quiz.objects.get()


@pytest.fixture
def quiz(db, lesson_source):
    """9.1 ends with a quiz of two questions, and 9.2 with one of seven without concepts."""
    check = "\n## Check\n"
    revisions.take_file(lesson_source(extra=check + quiz_of(VOTES, WHICH)))
    long = quiz_of(*map(votes, range(7))).replace("check-9-1", "check-9-2")
    revisions.take_file(lesson_source("9.2", "Queues", extra=check + long))
    return Quiz.objects.get(name="check-9-1")


@pytest.fixture
def long_quiz(quiz):
    return Quiz.objects.get(name="check-9-2")


def hand_in(attempt, right=True, days_ago=0):
    """With the right answers, or blank."""
    sent = {
        item.slot: Sent(answer=RIGHT.get(uid_of(item), RIGHT["q-votes"]), base_rev=item.draft_rev)
        for item in (attempt.items.all() if right else ())
    }
    lifecycle.submit(attempt.pk, attempt.user, attempt.submit_key, sent)
    marks.grade_answers(attempt.pk, one_replay=False)
    Attempt.objects.filter(pk=attempt.pk).update(submitted_at=timezone.now() - days_ago * DAY)


def practise(user, quiz, **how):
    hand_in(lifecycle.begin(user, quiz), **how)


def uid_of(item):
    return item.question_version.question.uid


def offer(user):
    return reviews.offer(Results(user))


def due(user):
    return {one.uid for one in offer(user).due}


def levels(user):
    return {slug: one.level.words for slug, one in Results(user).mastery.items()}


def next_of(client):
    return client.get("/path/next/")["Location"]


# --- the path ---


def test_a_visitor_is_led_through_the_course_as_a_guest(client, quiz, long_quiz):
    assert next_of(client) == "/lessons/9.1/"
    client.post("/lessons/9.1/read/")
    assert next_of(client) == "/quizzes/check-9-1/"
    assert "Continue: Check yourself, 2 min" in client.get("/").text
    attempt = client.post("/quizzes/check-9-1/begin/")["Location"]
    hand_in(Attempt.objects.get(), right=False)
    assert 'href="/lessons/9.2/" rel="next"' in client.get(attempt).text
    assert next_of(client) == "/lessons/9.2/"
    home = client.get("/").text
    assert "1 of 2 pages read, 1 of 2 tasks done" in home
    client.post("/lessons/9.2/read/")
    practise(Attempt.objects.get().user, long_quiz)
    assert next_of(client) == "/path/end/"
    assert "Everything on your route is done" in client.get("/").text


def test_an_exam_is_due_only_for_its_class(as_user, alice, bob, quiz, taught):
    schedule = QuizSchedule.objects.create(quiz=quiz, school_class=taught(alice))
    assert "Due in Systems" in as_user(alice).get("/").text
    assert "Systems" not in as_user(bob).get("/").text
    hand_in(lifecycle.begin(alice, quiz, schedule.school_class))
    assert "Due in Systems" not in as_user(alice).get("/").text


def test_a_site_without_lessons_has_an_empty_path(client, db):
    assert "No lesson has been published" in client.get("/path/").text
    assert client.get("/path/next/", follow=True).redirect_chain[-1][0] == "/path/"


# --- mastery ---


@pytest.mark.quick
def test_mastery_comes_from_the_newest_answers_and_not_from_reading(alice, bob, quiz):
    tracking.mark_lesson_read(alice, quiz.lesson)
    assert levels(alice) == {}
    practise(alice, quiz, right=False, days_ago=2)
    assert levels(alice) == {"majority": "to review"}
    practise(alice, quiz, days_ago=1)
    assert levels(alice) == {"majority": "in progress"}
    practise(alice, quiz)
    assert levels(alice) == {"majority": "mastered"}
    assert levels(bob) == {}


@pytest.mark.parametrize(
    ("block", "level"), [(VOTES, "in progress"), (VARIED, "mastered")], ids=["fixed", "varied"]
)
def test_one_question_shows_mastery_only_in_two_variants_on_two_days(
    alice, lesson_source, block, level
):
    revisions.take_file(lesson_source(extra=quiz_of(block)))
    for _ in range(2):
        practise(alice, Quiz.objects.get(), days_ago=3)
    assert levels(alice) == {"majority": "in progress"}
    hand_in(reviews.begin(alice))
    assert levels(alice) == {"majority": level}


def test_a_key_that_a_result_has_just_shown_earns_nothing(alice, quiz):
    practise(alice, quiz, right=False)
    practise(alice, quiz)
    assert levels(alice) == {"majority": "to review"}


def test_a_key_from_discarded_practice_earns_nothing(alice, quiz):
    attempt = lifecycle.begin(alice, quiz)
    checked, other = attempt.items.all()
    lifecycle.note_check(checked, "a", policy.now())
    lifecycle.abandon(attempt.pk, alice)
    practise(alice, quiz)
    assert [answer.task for answer in mastery.answers(alice)] == [uid_of(other)]


@pytest.mark.parametrize(("steps", "share"), [("check", 0), ("check again", 1), ("again check", 0)])
def test_after_a_check_only_a_fresh_variant_counts(alice, varied_quiz, steps, share):
    attempt = lifecycle.begin(alice, varied_quiz)
    for step in steps.split():
        if step == "check":
            lifecycle.note_check(attempt.items.get(), "a", policy.now())
        else:
            lifecycle.deal_again(attempt.pk, alice, 1)
    hand_in(attempt)
    assert [answer.share for answer in mastery.answers(alice)] == [share]


def test_a_challenge_and_an_exercise_count_for_mastery(alice, lesson_source):
    revisions.take_file(lesson_source(extra=quiz_of(ELECT)))
    asked = Question.objects.get().current
    ChallengePassed.objects.create(user=alice, lab="raft", challenge=asked.key["challenge"], t_us=1)
    assert levels(alice) == {asked.concepts[0]: "in progress"}
    ChallengePassed.objects.update(passed_at=timezone.now() - DAY)
    Achievement.objects.create(user=alice, slug="raft-election", kind="holds")
    assert levels(alice)[asked.concepts[0]] == "mastered"


@pytest.mark.quick
def test_a_mark_that_is_not_released_does_not_show_in_mastery(alice, quiz, taught):
    schedule = QuizSchedule.objects.create(quiz=quiz, school_class=taught(alice))
    hand_in(lifecycle.begin(alice, quiz, schedule.school_class))
    assert levels(alice) == {}


def test_every_exercise_names_concepts_that_exist():
    listed = listings()["exercise"]
    assert all(listed[slug].concepts for slug in registry.exercises())
    assert {slug for one in listed.values() for slug in one.concepts} <= concepts.by_slug().keys()


@pytest.mark.full
def test_the_map_shows_the_askers_own_mastery_of_a_design(as_user, client, alice):
    put_course(searchable=False)
    asked = Question.objects.filter(current__spec__has_key="studio_brief").first().current
    pass_brief(alice, asked.spec["studio_brief"])
    box = f'data-concept="{asked.concepts[0]}" data-level="on-the-way"'
    address = f"/concepts/map/?concept={asked.concepts[0]}"
    assert box in as_user(alice).get(address).text
    assert box not in client.get(address).text
    designs = Question.objects.filter(current__spec__has_key="studio_brief")
    credited = {slug for design in designs for slug in design.current.concepts}
    assert "back-of-envelope" not in credited, "the judge does not look at the estimate"


# --- review ---


def test_right_answers_lengthen_the_interval_and_a_wrong_one_shortens_it():
    day, answers, intervals = datetime.date(2030, 1, 1), [], []
    for share in (1, 1, 1, 1, 0):
        answers.append(
            mastery.Result(task=str(day), concepts=["raft"], share=Decimal(share), day=day)
        )
        following = review_schedule.schedule_topics(answers)["raft"]
        intervals.append((following - day).days)
        day = following
    assert intervals[:4] == [2, 11, 46, review_schedule.INTERVAL_DAYS_MAX]
    assert intervals[4] < 7


def test_a_concept_gets_the_least_recent_question_and_a_known_key_last():
    day = datetime.date(2030, 1, 1)
    answers = [
        mastery.Result(task=uid, concepts=["a"], share=Decimal(uid != "missed"), day=day + n * DAY)
        for n, uid in enumerate(["known", "missed", "varied"])
    ]
    candidates = []
    for uid in ("known", "varied", "missed", "new", "new varied"):
        candidates.append(
            review_schedule.Candidate(
                uid=uid, concepts=["a", "b"], has_fixed_key="varied" not in uid
            )
        )
        [drawn] = review_schedule.draw_questions({"a": day, "b": day}, candidates, answers)
        assert drawn.uid == uid


def test_a_review_draws_a_new_question_once_its_page_is_read(alice, quiz, lesson_source):
    later = quiz_of(VARIED).replace("check-9-1", "check-9-3")
    lesson, _ = revisions.take_file(lesson_source("9.3", "Votes", extra=later))
    practise(alice, quiz, days_ago=9)
    assert due(alice) == {"q-votes"}
    tracking.mark_lesson_read(alice, lesson)
    assert due(alice) == {"q-varied"}


def test_variants_are_reviewed_during_an_exam_but_not_during_ones_attempt(
    alice, varied_quiz, taught
):
    practise(alice, varied_quiz, days_ago=9)
    schedule = QuizSchedule.objects.create(quiz=varied_quiz, school_class=taught(alice))
    assert due(alice) == {"q-varied"}
    lifecycle.begin(alice, varied_quiz, schedule.school_class)
    assert not reviews.list_reviewable(alice)


def test_a_review_asks_about_each_due_topic_and_leaves_the_rest_to_the_next(
    as_user, alice, quiz, long_quiz, monkeypatch
):
    monkeypatch.setattr(reviews, "QUESTIONS_MAX", 5)
    practise(alice, quiz, days_ago=9)
    practise(alice, long_quiz, right=False, days_ago=1)
    client = as_user(alice)
    assert "5 questions" in client.get("/").text
    address = client.post("/path/review/")["Location"]
    assert client.post("/path/review/")["Location"] == address
    assert "<h1>Review</h1>" in client.get(address).text
    review = Attempt.objects.get(is_review=True)
    asked = [uid_of(item) for item in review.items.all()]
    assert len(asked) == 5 and asked[0] in quiz.uids and set(asked[1:]) < long_quiz.uids
    assert lifecycle.begin(alice, quiz) != review
    hand_in(review)
    assert "100 %" in client.get(address).text
    assert due(alice) == long_quiz.uids - set(asked)
    unmarked = reviews.begin(alice)
    lifecycle.submit(unmarked.pk, alice, unmarked.submit_key, {})
    assert offer(alice) == reviews.Offer(next_on=timezone.now().date() + DAY)
    assert "Nothing is due" in client.post("/path/review/", follow=True).text


def test_nothing_is_due_on_the_day_of_the_answer(alice, quiz):
    practise(alice, quiz)
    assert offer(alice) == reviews.Offer(next_on=timezone.now().date() + 2 * DAY)


def test_a_review_falls_due_at_midnight_and_counts_for_the_day_of_its_submission(
    as_user, alice, varied_quiz
):
    def set_clock(days, minutes):
        travel(review_schedule.find_midnight(today + days * DAY) + minutes * MINUTE)

    def submit_blank(attempt):
        lifecycle.submit(attempt.pk, alice, attempt.submit_key, {})
        marks.grade_answers(attempt.pk, one_replay=False)

    today, client = timezone.now().date(), as_user(alice)
    set_clock(1, -10)
    submit_blank(lifecycle.begin(alice, varied_quiz))
    assert "Nothing is due" in client.post("/path/review/", follow=True).text
    set_clock(1, 10)
    assert due(alice) == {"q-varied"}

    set_clock(2, -10)
    address = client.post("/path/review/")["Location"]
    set_clock(2, 10)
    assert client.post("/path/review/")["Location"] == address
    submit_blank(Attempt.objects.get(is_review=True))
    assert [answer.day for answer in Results(alice).answers] == [today, today + 2 * DAY]
    assert offer(alice) == reviews.Offer(next_on=today + 3 * DAY)


def test_an_answer_that_was_corrected_after_a_check_comes_back_the_next_day(alice, quiz):
    attempt = lifecycle.begin(alice, quiz)
    items = {uid_of(item): item for item in attempt.items.all()}
    lifecycle.note_check(items["q-votes"], "a", policy.now())
    lifecycle.note_check(items["q-which"], RIGHT["q-which"], policy.now())
    hand_in(attempt, days_ago=1)
    assert due(alice) == {"q-votes"}


def test_a_review_leaves_out_only_ones_own_open_homework(alice, bob, quiz, taught):
    practise(alice, quiz, days_ago=9)
    QuizSchedule.objects.create(quiz=quiz, school_class=taught(bob), is_homework=True)
    assert due(alice) == {"q-votes"}
    QuizSchedule.objects.create(quiz=quiz, school_class=taught(alice), is_homework=True)
    with pytest.raises(Refused):
        reviews.begin(alice)
    QuizSchedule.objects.update(closes_at=timezone.now() - DAY)
    assert due(alice) == {"q-votes"}


def test_a_review_that_was_begun_tells_nothing_during_an_exam(alice, quiz, long_quiz, taught):
    practise(alice, quiz, days_ago=9)
    practise(alice, long_quiz, days_ago=5)
    review = reviews.begin(alice)
    assert review.quiz == quiz
    schedule = QuizSchedule.objects.create(quiz=long_quiz, school_class=taught(alice))
    assert visibility.why_no_feedback(review) == ""
    lifecycle.begin(alice, long_quiz, schedule.school_class)
    assert visibility.why_no_feedback(review) == visibility.HAND_IN_FIRST


def test_a_review_belongs_to_its_student(as_user, client, alice, bob, quiz):
    practise(alice, quiz, days_ago=9)
    review = reviews.begin(alice)
    assert as_user(bob).get(f"/attempts/{review.pk}/").status_code == 404
    assert as_user(bob).post("/path/review/")["Location"] == "/path/review/"
    assert client.post("/path/review/")["Location"] == "/accounts/login/"
    assert "in progress" in as_user(alice).get("/path/review/").text
    assert "in progress" not in as_user(bob).get("/path/review/").text
    assert as_user(alice).post(f"/attempts/{review.pk}/abandon/")["Location"] == "/path/"
    assert due(alice) == {"q-votes"}


def test_review_has_a_link_when_nothing_is_due_and_can_be_taken_early(as_user, client, alice, quiz):
    assert "Nothing is due" in client.get("/path/review/").text
    practise(alice, quiz)
    hers = as_user(alice)
    assert 'class="button" href="/path/review/"' in hers.get("/").text
    assert "Review 1 question early" in hers.get("/path/review/").text
    hers.post("/path/review/", {"early": ""})
    assert {uid_of(item) for item in Attempt.objects.get(is_review=True).items.all()} == {"q-votes"}


# --- retrying wrong answers ---


def get_one_wrong(attempt):
    """Leaves q-which blank, and returns the address that retries it."""
    item = attempt.items.get(question_version__question__uid="q-votes")
    sent = {item.slot: Sent(answer=RIGHT["q-votes"], base_rev=0)}
    lifecycle.submit(attempt.pk, attempt.user, attempt.submit_key, sent)
    marks.grade_answers(attempt.pk, one_replay=False)
    return f"/path/review/{attempt.pk}/"


def test_a_result_offers_its_wrong_answers_again_at_once(as_user, alice, bob, quiz):
    attempt, hers = lifecycle.begin(alice, quiz), as_user(alice)
    retry = get_one_wrong(attempt)
    result = hers.get(f"/attempts/{attempt.pk}/").text
    assert result.index("Retry 1 wrong answer") < result.index("<article")
    assert as_user(bob).post(retry).status_code == 404
    address = hers.post(retry)["Location"]
    assert hers.post(retry)["Location"] == address
    again = Attempt.objects.get(is_review=True)
    assert [uid_of(item) for item in again.items.all()] == ["q-which"]
    assert "<h1>Retry of wrong answers</h1>" in hers.get(address).text
    hand_in(again)
    assert "100 %" in hers.get(address).text and "Retry 1" not in hers.get(address).text


def test_a_result_calls_a_wrong_choice_wrong(as_user, alice, quiz):
    attempt = lifecycle.begin(alice, quiz)
    item = attempt.items.get(question_version__question__uid="q-votes")
    lifecycle.save(attempt.pk, alice, item.slot, Sent(answer="a", base_rev=0))
    hand_in(attempt, right=False)
    result = as_user(alice).get(f"/attempts/{attempt.pk}/").text
    assert "Retry" in result and "✗</span> Wrong" in result


def test_a_retry_leaves_the_review_of_the_day_whole(alice, quiz, long_quiz):
    practise(alice, long_quiz, days_ago=9)
    attempt = lifecycle.begin(alice, quiz)
    get_one_wrong(attempt)
    attempt.refresh_from_db()
    hand_in(reviews.begin_retry(attempt))
    assert due(alice) == long_quiz.uids


def test_a_retry_never_discards_the_answers_of_a_review(as_user, alice, quiz, long_quiz):
    practise(alice, long_quiz, days_ago=9)
    retry, review = get_one_wrong(lifecycle.begin(alice, quiz)), reviews.begin(alice)
    lifecycle.save(review.pk, alice, 1, Sent(answer="b", base_rev=0))
    assert "Finish it first" in as_user(alice).post(retry, follow=True).text
    review.items.update(draft=None)
    assert str(review.pk) not in as_user(alice).post(retry)["Location"]
    assert Attempt.objects.get(is_review=True, state="in_progress").items.count() == 1


@pytest.mark.parametrize("obstacle", ["unreleased mark", "homework"])
def test_a_retry_gives_nothing_away(as_user, alice, quiz, taught, obstacle):
    if obstacle == "homework":
        attempt = lifecycle.begin(alice, quiz)
        retry = get_one_wrong(attempt)
        QuizSchedule.objects.create(quiz=quiz, school_class=taught(alice), is_homework=True)
    else:
        schedule = QuizSchedule.objects.create(quiz=quiz, school_class=taught(alice))
        attempt = lifecycle.begin(alice, quiz, schedule.school_class)
        retry = get_one_wrong(attempt)
        QuizSchedule.objects.update(closes_at=timezone.now() - DAY)
    assert "Retry" not in as_user(alice).get(f"/attempts/{attempt.pk}/").text
    assert "no wrong answers that you can" in as_user(alice).post(retry, follow=True).text
    assert not Attempt.objects.filter(is_review=True).exists()
