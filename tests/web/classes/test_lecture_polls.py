"""A question from the bank in a lecture: Ines asks, Alice and Bob answer."""

import json

import pytest

from academy.lectures import polls
from academy.quizzes.models import Attempt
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
        return polls.load_poll(self.school.pk)

    def draw(self, **criteria):
        return self.ines.post(f"{self.path}draw/", criteria, headers={"HX-Request": "true"}).text

    def advance(self, stage):
        return self.ines.post(f"{self.path}advance/", {"poll": self.poll.id, "stage": stage}).text

    def vote(self, client, value):
        return client.post(f"{self.path}vote/", {"poll": self.poll.id, "q1-value": value}).text


@pytest.fixture
def hall(taught, alice, bob, instructor, as_user):
    hall = Hall(taught(alice, bob), as_user(instructor))
    hall.draw(uid=hall.question.uid)
    yield hall
    polls.close_poll(hall.school.pk)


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
    assert shown.context["bars"] == [
        polls.Bar(str(2 * one_way), True, 1),
        polls.Bar("Other answers (rare ones stay private)", False, 1),
    ]
    assert alice.get(hall.path, {"state": shown.context["state"]}).status_code == 204
    closed = hall.poll
    hall.advance("closed")
    assert (hall.poll, polls.load_votes(closed), Attempt.objects.count()) == (None, {}, 0)


def test_the_totals_of_a_large_class_fit_on_a_screen():
    votes = {n: polls.Vote(posted="", words=str(n // 2), is_right=n < 40) for n in range(100)}
    right, *quoted, others = polls.tally_votes(votes)
    assert right == polls.Bar("20 different answers", True, 40)
    assert (len(quoted), others.votes) == (8, 44)


def test_an_order_is_quoted_by_the_numbers_of_the_key(hall, alice, as_user):
    rows = [{"text": text} for text in ("Resolve", "Connect", "Send")]
    written = {"options": {"type": "ordering", "points": "1"}, "prompt": "Sort.", "rows": rows}
    hall.ines.post("/bank/save/", {"question": json.dumps(written)})
    hall.draw(uid=Question.objects.get(type="ordering").uid)
    hall.advance("open")
    ids = hall.ines.get(hall.path).context["question"].key["order"]
    places = {f"q1-place-{id}": place for id, place in zip(ids, (3, 1, 2), strict=True)}
    as_user(alice).post(f"{hall.path}vote/", {"poll": hall.poll.id, **places})
    assert polls.load_votes(hall.poll)[alice.pk].words == "2 → 3 → 1"


def test_a_lecture_shows_only_practice_variants(hall):
    for _ in range(12):
        polls.begin_poll(hall.school.pk, hall.question.current)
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
        for action in ("draw/", "advance/"):
            assert asker.post(hall.path + action, posted).status_code == status
    assert stranger.get(hall.path).status_code == 404
    for path in (f"{hall.path.partition('lecture/')[0]}lecture/", "/classes/999999/lecture/"):
        refusal = stranger.get(path)
        assert refusal.status_code == 404 and "Join the class first" in refusal.text
    assert stranger.post(f"{hall.path}vote/", posted).status_code == 404
    assert hall.poll == before
