"""A puzzle is dealt from the stock, answered in letters, and marked by a worker."""

from dataclasses import replace

import pytest
from django.core.cache import cache
from django.urls import reverse

from academy.learning import reviews
from academy.learning.seen_variants import list_seen_variants
from academy.privacy import export
from academy.quizzes.attempts import lifecycle
from academy.quizzes.inline.questions import list_questions
from academy.quizzes.marking import marks
from academy.quizzes.models import Attempt, AttemptItem, QuizSchedule, State
from academy.quizzes.regrades import modes
from labs import catalog
from labs.budget.guard import forbid_simulation
from labs.catalog.raft.node import RaftNode
from labs.catalog.raft.puzzles import TwoLeaders
from labs.engine.puzzles.scene import Rect, Scene
from labs.releases import installed
from labs.replay import puzzles
from labs.runs.faults import LabFaulty
from lessons.item_bank import dealing, question_store, variant_stock
from lessons.models import Question, Quiz
from lessons.publishing import revisions
from lessons.questions.model import Unreadable
from lessons.questions.pictures.scenes import draw_scene
from lessons.questions.types.lab_puzzle import TYPE, list_solution
from tests.quiz_source import quiz_of, write_inline, write_puzzle
from tests.web.attempts.practice_steps import HTMX, Form, check, reveal
from tests.web.questions.fake_workers import fake_runs as fake_runs
from tests.web.questions.fake_workers import site as site


def deal(lab="raft", name="two-leaders"):
    source = "\n".join(write_puzzle(lab, name).splitlines()[1:-1])
    return TYPE.deal(question_store.parse_question("q-1", source), "seed")


def get_letters(item):
    return TYPE.key_view(None, item.dealt)["value"]


def hand_in(item, answer):
    sent = {1: lifecycle.Sent(answer=answer, base_rev=0)}
    lifecycle.submit(item.attempt_id, item.attempt.user, item.attempt.submit_key, sent)
    marks.grade(item.attempt_id)
    item.attempt.refresh_from_db()
    return marks.graded([item.attempt])[item.attempt_id][0]


@pytest.fixture
def quiz(db, lesson_source):
    revisions.take_file(lesson_source(extra=quiz_of(write_puzzle())))
    return Quiz.objects.get()


@pytest.fixture
def item(quiz, taught, alice):
    school = taught(alice)
    QuizSchedule.objects.create(school_class=school, quiz=quiz, results="at_once")
    return lifecycle.begin(alice, quiz, school).items.get()


@pytest.mark.quick
def test_a_solution_is_marked_reviewed_regraded_and_exported(item, alice, as_user):
    client, verdict = as_user(alice), item.dealt["solution"]["verdict"]
    variant = dealing.get_variant_id(item.dealt)
    assert dealing.find_purpose(Question.objects.get(), variant) == dealing.Purpose.MARKS
    page = client.get(f"/attempts/{item.attempt_id}/").text
    assert item.dealt["goal"] in page
    checked = check(client, item, {"moves": get_letters(item)}, headers=HTMX)
    assert verdict not in page + checked + "".join(export.pieces(alice))

    row = hand_in(item, list_solution(item.dealt))
    assert row.grade.points == 3 and modes.mark_by(item.question_version, row).fraction == 1
    assert verdict in row.grade.feedback[0][2]
    assert row.final.answer[0] in client.get(f"/attempts/{item.attempt_id}/", follow=True).text
    assert row.final.answer[0] in "".join(export.pieces(alice))


def test_the_sweeper_leaves_a_puzzle_to_a_worker_without_an_error(item, alice, caplog):
    sent = {1: lifecycle.Sent(answer=list_solution(item.dealt), base_rev=0)}
    lifecycle.submit(item.attempt_id, alice, item.attempt.submit_key, sent)
    with forbid_simulation():
        assert marks.grade_together([item.attempt_id]) == [item.attempt_id]
    assert not [record for record in caplog.records if record.levelname == "ERROR"]
    assert marks.grade_together([item.attempt_id]) == []


def test_an_answer_that_hits_a_fault_waits_for_staff(item, monkeypatch):
    monkeypatch.setattr(RaftNode, "on_timer", lambda *_: 1 / 0)
    assert hand_in(item, list_solution(item.dealt)).grade is None
    assert item.attempt.state == State.NEEDS_REVIEW


@pytest.mark.quick
def test_only_the_offered_letters_are_read_up_to_the_limit():
    dealt = deal()
    first, second = map(" ".join, dealt["moves"][:2])
    assert TYPE.read(None, dealt, {"moves": ["b, a -> B"]}) == [second, first, second]
    assert TYPE.read(None, dealt, {"moves": [" , "]}) is None
    for typed in ("A Z", "A 1", "A" * (dealt["steps_max"] + 1), "A\0"):
        with pytest.raises(Unreadable):
            TYPE.read(None, dealt, {"moves": [typed]})
    assert len(TYPE.read(None, deal(name="electable"), {"moves": ["A B A"]})) == 2


def test_practice_explains_an_impossible_step_and_keeps_the_solution(quiz, alice, as_user):
    item, client = lifecycle.begin(alice, quiz).items.get(), as_user(alice)
    letters, verdict = get_letters(item), item.dealt["solution"]["verdict"]
    html = check(client, item, {"moves": letters[-1]}, headers=HTMX)
    assert "only a candidate asks for votes" in html and verdict not in html
    assert verdict in reveal(client, item, headers=HTMX)
    assert "3 of 3" in check(client, item, {"moves": letters}, headers=HTMX)


def step(client, item, letters="A", **fields):
    address = f"/attempts/{item.attempt_id}/1/check/"
    return client.post(address, {"check": "step", "q1-moves": letters, **fields})


def begin_final(user):
    uids = [Question.objects.get().uid]
    return reviews.ask_questions(user, uids, final_of="essentials").items.get()


def test_a_step_shows_the_state_to_its_student_and_is_no_try(quiz, alice, bob, as_user):
    item, client = lifecycle.begin(alice, quiz).items.get(), as_user(alice)
    letters = get_letters(item)
    first, impossible, last = (
        step(client, item, one).json() for one in (letters[0], letters[-1], letters)
    )
    assert "candidate, term" in first["scene"] and not first["is_solved"]
    assert impossible["possible"] == 0 and "candidate, term" not in impossible["scene"]
    assert last["is_solved"] and step(client, item, f"{letters} A").status_code == 409
    assert AttemptItem.objects.get().tries == {}
    lifecycle.deal_again(item.attempt_id, alice, 1)
    assert "Another tab" in step(client, item, **{"q1-rev": 0}).text
    assert step(as_user(bob), item).status_code == 404


def test_an_exam_and_a_final_get_only_the_starting_state(item, alice, bob, as_user):
    for user, asked in ((alice, item), (bob, begin_final(bob))):
        client = as_user(user)
        page = client.get(f"/attempts/{asked.attempt_id}/").text
        assert "follower, term" in page and "leader, term" not in page and "data-steps" not in page
        assert list(step(client, asked).json()) == ["text"]
        hand_in(asked, None)
        assert list(step(client, asked).json()) == ["text"]


def test_a_page_steps_only_through_its_own_variant(db, lesson_source, alice, bob, as_user):
    revisions.take_file(lesson_source(extra=write_inline(write_puzzle())))
    form = Form(as_user(alice))
    form.press("show")
    assert form.post("step", moves="A").json()["scene"] and not Attempt.objects.exists()
    shown, final = list_questions(alice, Quiz.objects.all())[0].item, begin_final(alice)
    assert form.post("step", moves="A").status_code == 200
    final.attempt.items.update(dealt=shown.dealt)
    assert "Submit that first" in form.post("step", moves="A").text
    form.client = as_user(bob)
    assert form.post("step", moves="A").status_code == 409


def test_a_final_repeats_a_variant_only_when_none_is_left(db, lesson_source, alice):
    puzzle = write_puzzle().replace(":lab:", ":for-marks: steps <= 6\n:lab:")
    revisions.take_file(lesson_source(extra=write_inline(puzzle)))
    stock, shown = variant_stock.open_stock(Question.objects.get().current), set()
    practice = stock.variants.filter(purpose=dealing.Purpose.PRACTICE)
    while practice.count() < 12:  # the page's variant changes as the stock grows
        variant_stock.add_run(stock)
        shown.add(dealing.get_variant_id(list_questions(alice, Quiz.objects.all())[0].item.dealt))
    uid = Question.objects.get().uid
    seen = list_seen_variants(alice, [uid])[uid]
    assert shown - {""} <= set(seen)
    dealt = []
    for _ in range(13 - len(seen)):
        dealt.append(dealing.get_variant_id(begin_final(alice).dealt))
        Attempt.objects.update(state=State.ABANDONED)
    assert len({*seen, *dealt[:-1]}) == 12 and dealt[-1] == seen[0]


def test_an_item_remembers_the_ids_of_deals_that_it_has_dropped():
    item = AttemptItem(earlier_deals=[[0, None]])
    for number in range(30):
        item.remember_deal()
        item.dealt = {dealing.VARIANT: {"id": number}}
    assert item.list_shown_variants() == list(range(30)) and len(item.earlier_deals) == 11


def test_a_case_of_an_earlier_release_opens_steps_and_is_marked(quiz, alice, as_user):
    item, client = lifecycle.begin(alice, quiz).items.get(), as_user(alice)
    del item.dealt["scene"]
    item.dealt["puzzle"]["code"][1] = 7
    item.save()
    assert "sketch-cells" in client.get(f"/attempts/{item.attempt_id}/").text
    state = step(client, item, get_letters(item)).json()
    assert state["is_solved"] and not state["scene"]
    assert "3 of 3" in check(client, item, {"moves": get_letters(item)}, headers=HTMX)


def test_only_authors_step_in_the_bank(quiz, instructor, alice, as_user):
    address = reverse("bank:question", args=[Question.objects.get().uid])
    fields = {"check": "step", "q1-moves": "A"}
    assert as_user(instructor).post(address, fields).json()["scene"]
    assert as_user(alice).post(address, fields).status_code == 403


def test_the_words_of_a_scene_stay_text():
    scene = Scene(50)
    scene.add_box(Rect(0, 0, 50, 50), '"><b>', name='"><b>', tone='"><b>')
    assert "<b>" not in (html := draw_scene(scene.encode())) and "&lt;b&gt;</text>" in html


def test_a_page_needs_a_worker_only_for_a_new_answer(lesson_source, site, alice, as_user):
    revisions.take_file(lesson_source(extra=write_inline(write_puzzle())))
    form = Form(as_user(alice))
    form.press("show")
    assert "Nobody leads" in form.press(moves="A")
    site.is_working = False
    cache.clear()
    assert "Nobody leads" in Form(form.client).html
    assert "Try again in a minute" in form.press(moves="A A") and 'value="A A"' in form.html
    assert AttemptItem.objects.get().tries["count"] == 1


def test_an_answer_is_played_by_the_version_that_dealt_it(db, monkeypatch):
    """The first archive with this version of the lab has no puzzles."""
    dealt, lab = deal("locks", "lost-updates"), catalog.find("locks")
    newer = replace(catalog.find("tickets"), version=lab.version + 1, settings=())
    monkeypatch.setattr(installed, "lab", lambda slug: newer)
    monkeypatch.setattr(lab.puzzles[0], "judge", None)
    assert TYPE.grade(None, dealt, list_solution(dealt)).fraction == 1
    with pytest.raises(LabFaulty, match="no longer here"):
        puzzles.play_answer(dealt["puzzle"] | {"code": ["locks", 999, 1]}, [])


@pytest.mark.parametrize("is_renamed", [False, True])
def test_a_family_whose_cases_differ_only_in_names_has_a_fixed_key(quiz, monkeypatch, is_renamed):
    servers = [["1", 4, n == 0] for n in range(3)]
    if is_renamed:
        monkeypatch.setattr(
            TwoLeaders, "draw", lambda _, rng: {"servers": servers, "n": rng.bits()}
        )
    stock = variant_stock.open_stock(Question.objects.get().current)
    while not variant_stock.is_surveyed(stock):
        variant_stock.add_run(stock)
    assert Question.objects.get().current.has_fixed_key is is_renamed
