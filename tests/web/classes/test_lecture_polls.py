"""A question from the bank in a lecture: Ines asks, Alice and Bob answer."""

import json
from datetime import timedelta

import pytest
from django.db.models import F

from academy.audit.models import Entry
from academy.lectures import poll_store, polls, tasks, totals
from academy.lectures.models import StoredPoll, StoredVote
from academy.question_bank import tryouts
from academy.quizzes.models import Attempt
from labs.live import stream
from lessons.item_bank import dealing
from lessons.models import Question
from lessons.questions.model import VARIANT
from tests.web.question_bank.bank_steps import set_exam, write_question


class Hall:
    def __init__(self, school, ines):
        self.school, self.ines = school, ines
        self.path = f"/classes/{school.pk}/lecture/poll/"
        self.question = write_question(ines)

    @property
    def poll(self):
        return poll_store.load_poll(self.school.pk)

    def draw(self, **criteria):
        return self.ines.post(f"{self.path}draw/", criteria, headers={"HX-Request": "true"}).text

    def advance(self, stage):
        return self.ines.post(f"{self.path}advance/", {"poll": self.poll.id, "stage": stage}).text

    def vote(self, client, value):
        return client.post(f"{self.path}vote/", {"poll": self.poll.id, "q1-value": value}).text


def read_totals(response):
    rows = response.context["totals"].rows
    return {row.letter or row.words: [bar.votes for bar in row.bars] for row in rows}


@pytest.fixture
def hall(taught, alice, bob, instructor, as_user):
    hall = Hall(taught(alice, bob), as_user(instructor))
    hall.draw(uid=hall.question.uid)
    yield hall
    poll_store.close_all(hall.school.pk)


def test_the_class_votes_and_learns_nothing_until_the_answer_is_shown(hall, alice, bob, as_user):
    alice, bob = as_user(alice), as_user(bob)
    one_way = int(hall.poll.dealt[VARIANT]["values"]["ms"])
    assert "round trip" not in alice.get(hall.path).text + hall.vote(alice, 1)
    hall.advance("open")
    assert "Join the lecture" in alice.get("/classes/").text
    assert "Sent." not in hall.vote(alice, "soon") + hall.vote(alice, "")
    wrong = hall.vote(alice, one_way)
    assert "Sent." in wrong
    assert "And back." not in wrong
    hall.vote(bob, 1)
    hall.vote(bob, 2 * one_way)
    assert "2 students have answered" in hall.advance("open"), "a double click goes no further"
    assert "No answer was given" not in hall.advance("revealed")
    assert "no longer takes answers" in hall.vote(alice, 2 * one_way)
    shown = alice.get(hall.path)
    assert "And back." in shown.text
    assert read_totals(shown) == {str(2 * one_way): [1]}
    assert "2 answers, of which 1 not shown" in shown.text
    assert alice.get(hall.path, {"state": shown.context["state"]}).status_code == 204
    closed = hall.poll
    hall.advance("closed")
    assert (hall.poll, poll_store.count_votes(closed), Attempt.objects.count()) == (None, 0, 0)


def test_the_class_sees_its_totals_discusses_and_votes_again(hall, alice, bob, as_user):
    alice, bob = as_user(alice), as_user(bob)
    hall.advance("next")
    dealt, right = hall.poll.dealt, 2 * int(hall.poll.dealt[VARIANT]["values"]["ms"])
    hall.vote(alice, 1)
    hall.vote(bob, 1)
    hall.advance("next")
    shown = alice.get(hall.path)
    assert read_totals(shown) == {"1": [2]} and "not right" not in shown.text
    assert "no longer takes answers" in hall.vote(alice, right)
    hall.advance("next")
    assert "In the first vote, you answered <b>1</b>" in alice.get(hall.path).text
    late = {"poll": hall.poll.id, "from": "open", "q1-value": 1}
    assert "too late" in alice.post(f"{hall.path}vote/", late).text
    hall.vote(alice, right)
    assert read_totals(hall.ines.get(hall.path)) == {"1": [2]}, "the second vote is not projected"
    hall.advance("next")
    assert read_totals(bob.get(hall.path)) == {str(right): [0, 1], "1": [2, 0]}
    assert hall.poll.dealt == dealt
    hall.advance("previous")
    assert "is-right" not in hall.ines.get(hall.path).text
    assert "Sent." in alice.get(hall.path).text


@pytest.mark.parametrize("press", ["next", "revealed"])
def test_an_answer_without_votes_needs_a_second_press(hall, press):
    hall.advance("open")
    hall.advance(press)
    assert hall.poll.stage == "open"
    hall.advance(press)
    assert hall.poll.stage == "revealed"
    hall.advance("previous")
    hall.advance(press)
    assert hall.poll.stage == "open"


def test_an_unplanned_question_interrupts_another_and_can_be_brought_back(hall, alice, as_user):
    alice, drawn = as_user(alice), hall.poll
    hall.ines.post(f"{hall.path}unplanned/")
    asked = hall.poll
    assert "Sent." in alice.post(f"{hall.path}vote/", {"poll": asked.id, "q1-choice": "D"}).text
    hall.advance("revealed")
    assert "Your answer is" not in alice.get(hall.path).text, "nobody knows the key"
    hall.advance("next")
    assert hall.poll == drawn
    hall.ines.post(f"{hall.path}unplanned/", {"resumes": "yes"})
    assert (hall.poll.id, poll_store.count_votes(asked)) == (asked.id, 1)
    hall.advance("parked")
    hall.ines.post(f"{hall.path}unplanned/")
    assert hall.poll.id != asked.id and poll_store.count_votes(asked) == 0


def test_a_poll_and_its_confirmed_votes_outlast_redis(hall, alice, as_user):
    hall.advance("open")
    assert "Sent." in hall.vote(as_user(alice), "7")
    stream.connection().flushdb()
    assert "1 student has answered" in hall.ines.get(hall.path).text
    hall.advance("revealed")
    assert "Your answer is <b>not right" in as_user(alice).get(hall.path).text


def test_a_vote_names_nobody_and_is_deleted_after_twelve_hours(hall, alice, as_user):
    audited = Entry.objects.count()
    hall.advance("open")
    hers = as_user(alice)
    hall.vote(hers, "7")
    voter = StoredVote.objects.get().voter
    assert voter != poll_store.name_voter(polls.Poll(), alice.pk) and len(voter) == 64
    assert Entry.objects.count() == audited and not tasks.has_expired_polls()
    for model in (StoredPoll, StoredVote):
        model.objects.update(stored_at=F("stored_at") - timedelta(hours=12))
    assert hall.poll is None and tasks.has_expired_polls()
    tasks.expire_polls()
    assert not StoredPoll.objects.exists() and not StoredVote.objects.exists()


@pytest.mark.parametrize(
    ("moves", "votes", "stages"),
    [
        ("next next next next next", 1, "open totals again revealed revealed"),
        ("open next next previous", 0, "open open revealed open"),
        ("open next previous next", 0, "open open open open"),
        ("revealed previous open open previous", 1, "preview preview open open open"),
        ("open next revealed previous previous", 1, "open totals revealed totals open"),
    ],
)
def test_a_poll_makes_only_the_moves_of_its_stage(moves, votes, stages):
    poll, reached = polls.Poll(), []
    for move in moves.split():
        poll.make_move(move, votes)
        reached.append(poll.stage)
    assert reached == stages.split()


def test_the_totals_of_a_large_class_fit_on_a_screen_and_hide_the_key(hall):
    votes = [polls.Vote(answer=None, words=str(99 - n // 2), is_right=n < 40) for n in range(100)]
    tryout = tryouts.load_tryout(hall.question.current, hall.poll.dealt)
    shown = totals.count_totals(tryout, [votes], shows_key=True)
    right, *quoted = shown.rows
    assert (right.words, right.bars[0].votes) == ("20 different answers", 40)
    assert (len(quoted), shown.rounds) == (8, [(100, 44)])
    unmarked = [polls.Vote(answer=None, words=vote.words, is_right=False) for vote in votes]
    hidden = [totals.count_totals(tryout, [one], shows_key=False) for one in (votes, unmarked)]
    assert hidden[0] == hidden[1]


def test_an_order_is_quoted_by_the_numbers_of_the_key_only_once_it_is_shown(
    hall, alice, bob, as_user
):
    rows = [{"text": text} for text in ("Resolve", "Connect", "Send")]
    written = {"options": {"type": "ordering", "points": "1"}, "prompt": "Sort.", "rows": rows}
    hall.ines.post("/bank/save/", {"question": json.dumps(written)})
    hall.draw(uid=Question.objects.get(type="ordering").uid)
    hall.advance("open")
    ids = hall.ines.get(hall.path).context["question"].key["order"]
    places = {f"q1-place-{id}": place for id, place in zip(ids, (3, 1, 2), strict=True)}
    for student in (alice, bob):
        as_user(student).post(f"{hall.path}vote/", {"poll": hall.poll.id, **places})
    hall.advance("next")
    assert read_totals(hall.ines.get(hall.path)) == {"Connect → Send → Resolve": [2]}
    hall.advance("revealed")
    assert read_totals(hall.ines.get(hall.path)) == {"2 → 3 → 1": [2]}


def test_a_lecture_shows_only_practice_variants(hall):
    for _ in range(12):
        poll_store.begin_poll(hall.school.pk, hall.question.current)
        variant = dealing.get_variant_id(hall.poll.dealt)
        assert dealing.find_purpose(hall.question, variant) == dealing.Purpose.PRACTICE


def test_a_private_question_is_never_drawn_and_only_its_owner_picks_it(hall, alice):
    assert "No public question fits" in hall.draw(type="numeric")
    Question.objects.update(owner=alice, is_shared=True)
    assert "cannot ask this question" in hall.draw(uid=hall.question.uid)


def test_an_exam_takes_its_question_out_of_the_lecture(hall, alice, as_user):
    hall.advance("open")
    set_exam(hall.question, hall.school)
    assert "round trip" not in as_user(alice).get(hall.path).text
    assert "cannot ask this question" in hall.draw(uid=hall.question.uid)


def test_only_staff_ask_and_only_members_answer(hall, alice, person, as_user, client):
    stranger, before = as_user(person("charlie")), hall.poll
    posted = {"poll": before.id, "stage": "open", "uid": hall.question.uid}
    for asker, status in ((as_user(alice), 403), (stranger, 404), (client, 302)):
        for action in ("draw/", "advance/", "unplanned/", "guide/"):
            assert asker.post(hall.path + action, posted).status_code == status
    assert stranger.get(hall.path).status_code == 404
    for path in (f"{hall.path.partition('lecture/')[0]}lecture/", "/classes/999999/lecture/"):
        refusal = stranger.get(path)
        assert refusal.status_code == 404 and "Join the class first" in refusal.text
    assert stranger.post(f"{hall.path}vote/", posted).status_code == 404
    assert hall.poll == before


def test_votes_that_are_all_different_are_too_few_to_show(hall, alice, bob, as_user):
    hall.advance("closed")
    hall.ines.post(f"{hall.path}unplanned/")
    for student, choice in ((alice, "A"), (bob, "C")):
        vote = {"poll": hall.poll.id, "q1-choice": choice}
        assert "Sent." in as_user(student).post(f"{hall.path}vote/", vote).text
    shown = hall.advance("next")
    assert "too few votes to show" in shown
    assert "0 or 1" not in shown and "<progress" not in shown
