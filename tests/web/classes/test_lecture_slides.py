"""Ines presents a page as slides, and Alice follows."""

import re
from contextlib import closing
from datetime import timedelta

import pytest
from django.db import connection, connections, transaction
from django.utils import timezone

from academy.classes import codes, members
from academy.classes.models import JoinMethod, Role
from academy.lectures import poll_store
from academy.lectures.models import Lecture
from academy.planning import editing
from academy.planning.models import Plan
from academy.quizzes.models import QuizSchedule
from labs.runs.rights import rights
from lessons.item_bank import dealing
from lessons.models import Audience, Lesson, Question
from lessons.publishing import revisions
from tests.lecture_hall import LESSON, SLIDES, publish_talk
from tests.web.question_bank.bank_steps import set_exam

FIGURE, QUESTION = "lab-first:1", "quiz-asked-1:1"


class Hall:
    def __init__(self, school, ines, alice):
        self.school, self.ines, self.alice = school, ines, alice
        self.path = f"/classes/{school.pk}/lecture/"

    @property
    def poll(self):
        return poll_store.load_poll(self.school.pk)

    def present(self, page="9.1/elections"):
        return self.ines.post(f"{self.path}page/", {"page": page}, follow=True)

    def step(self, to):
        self.ines.post(f"{self.path}step/", {"lecture": Lecture.objects.get().pk, "to": to})
        return Lecture.objects.get()

    def watch(self):
        return self.alice.get(self.path).text

    def read_notes(self):
        return self.ines.get(f"{self.path}notes/").text

    def follow_guide(self, phase, client=None, key=None):
        key = key or re.search(r'data-choice="(\w+):', self.ines.get(self.path).text)[1]
        posted = {"lecture": Lecture.objects.get().pk, "step": key, "phase": phase}
        return (client or self.ines).post(f"{self.path}poll/guide/", posted)

    def plan(self, *pages, days=0):
        term = editing.start(self.school, None, timezone.now().date() + timedelta(days), 1)
        editing.add(self.school, term.weeks[0].pk, [f"page:9.1/{page}" for page in pages])


@pytest.fixture
def hall(taught, alice, instructor, as_user):
    revisions.take_file(LESSON)
    hall = Hall(taught(alice), as_user(instructor), as_user(alice))
    yield hall
    poll_store.close_all(hall.school.pk)


def test_a_student_who_comes_at_any_slide_sees_only_that_slide(hall):
    hall.present()
    assert "Join the lecture" in hall.alice.get("/classes/").text
    marks = ["Majorities overlap", "<lab-run", "round trip", "Diagram as text", "Read the page"]
    for mark in marks:
        hall.step("next")
        page = hall.watch()
        assert [other for other in marks if other in page] == [mark]
        assert "And back." not in page and "Who leads" not in page
    assert hall.ines.post(f"{hall.path}end/").url == "/lessons/9.1/page/elections/"


def test_going_back_finds_the_same_run_and_votes_until_the_lecture_ends(hall, alice):
    hall.present()
    run = hall.step(FIGURE).run
    assert rights(alice, run).view
    hall.step("next")
    assert not rights(alice, run).view
    poll = hall.poll
    hall.alice.post(f"{hall.path}poll/vote/", {"poll": poll.id, "q1-value": 1})
    assert (hall.step("previous").run, hall.poll) == (run, None)
    hall.step("next")
    assert "Sent." in hall.watch()
    hall.step("next")
    hall.ines.post(f"{hall.path}end/")
    assert poll_store.count_votes(poll) == 0


def test_a_prediction_is_a_vote_whose_answer_comes_with_the_figures(hall):
    hall.present()
    hall.step(FIGURE)
    hall.follow_guide("predict")
    poll = hall.poll
    right = "AB"[poll.ballot.choices.index("Another server")]
    vote = {"poll": poll.id, "q1-choice": right}
    assert "Who leads" in hall.watch() and "is-right" in hall.read_notes()
    assert "Sent." in hall.alice.post(f"{hall.path}poll/vote/", vote).text
    hall.follow_guide("run")
    assert "too late" in hall.alice.post(f"{hall.path}poll/vote/", vote).text
    for page in (hall.alice.get(hall.path), hall.ines.get(hall.path)):
        assert [row.bars[0].votes for row in page.context["totals"].rows] == [None, None]
        assert "is-right" not in page.text and "Your answer is" not in page.text
    hall.follow_guide("result")
    assert "Your answer is <b>right" in hall.watch()
    hall.step("next")
    hall.step("previous")
    hall.follow_guide("predict")
    assert "Sent." in hall.watch(), "going back finds the votes"
    hall.follow_guide("predict", key="another-step")
    assert hall.poll is None
    hall.ines.post(f"{hall.path}end/")
    assert poll_store.count_votes(poll) == 0


def test_a_prediction_leaves_the_phones_when_its_page_closes(hall):
    hall.plan("elections", days=-1)
    Lesson.objects.update(audience=Audience.DATED)
    hall.present()
    hall.step(FIGURE)
    hall.follow_guide("predict")
    assert "Who leads" in hall.alice.get(f"{hall.path}poll/").text
    Plan.objects.update(first_day=timezone.now().date() + timedelta(7))
    assert "Who leads" not in hall.alice.get(f"{hall.path}poll/").text


def test_an_unplanned_question_does_not_cost_a_slide_its_votes(hall):
    hall.present()
    hall.step(QUESTION)
    asked = hall.poll
    hall.ines.post(f"{hall.path}poll/unplanned/")
    hall.step("next")
    assert hall.poll is None
    hall.step("previous")
    assert hall.poll == asked


def test_the_notes_have_the_key_and_the_numbers_that_are_asked(hall):
    hall.present()
    hall.step(QUESTION)
    for _ in range(3):
        hall.step("again")
        asked, notes = re.search(r"One way takes (\d+)", hall.watch())[1], hall.read_notes()
        assert set(re.findall(r"One way takes (\d+)", notes)) == {asked}
        assert re.search(rf"answer-key.*?{2 * int(asked)}", notes.replace(",", ""), re.S)


def test_imported_slides_are_numbered_through_their_pages(hall):
    publish_talk()
    hall.present("9.2/talk")
    for to, label, picture in (
        ("last", "Slide 2 of 2", SLIDES[2]),
        ("1", "Slide 1 of 2", SLIDES[0]),
        ("next", "Slide 1 of 2", SLIDES[1]),
        ("3", "Slide 1 of 2", SLIDES[1]),
        ("2", "Slide 2 of 2", SLIDES[2]),
        ("first", "Slide 1 of 2", SLIDES[0]),
    ):
        hall.step(to)
        assert label in hall.watch() and picture in hall.watch(), to


def test_a_slide_first_asks_the_variant_of_the_handout(hall):
    paper = hall.ines.get(f"/lessons/9.1/handout/?class={hall.school.pk}&page=elections").text
    hall.present()
    hall.step(QUESTION)
    assert re.search(r"One way takes \d+", paper)[0] in hall.watch()


def test_a_slide_has_the_choices_in_the_order_of_the_handout(hall):
    choices = "".join(f"- [ ] {{c{n}}} Choice{n} | No.\n" for n in range(5)) + "- [x] {z} Choice9\n"
    question = f":::{{question}} q-pick\n:type: single\n:points: 1\nWhich?\n\n{choices}:::"
    quiz = f"::::{{quiz}} pick\n:display: inline\n{question}\n::::\n"
    revisions.take_file(LESSON.replace("{#logs}\n", f"{{#logs}}\n\n{quiz}"))
    paper = hall.ines.get(f"/lessons/9.1/handout/?class={hall.school.pk}&page=logs").text
    hall.present("9.1/logs")
    hall.step("next")
    printed, projected = (re.findall(r"Choice\d", html) for html in (paper, hall.watch()))
    assert len(printed) == 6 and printed == projected


def test_a_table_is_a_slide(hall):
    revisions.take_file(LESSON.replace("{#logs}\n", "{#logs}\n\n| Index |\n|-|\n| x=7 |\n"))
    hall.present("9.1/logs")
    assert hall.step("next").slide == "table:1" and "x=7" in hall.watch()


def test_paragraphs_reach_only_the_notes_unless_a_section_has_nothing_else(hall):
    publish_talk()
    hall.present("9.2/stores")
    shown = noted = ""
    while hall.step("next").page == "9.2/stores":
        shown += hall.watch() + hall.ines.get(hall.path).text
        noted += hall.read_notes()
    for words in ("THE-END", "+----------+", "renew 8", "Timeline", "<mi>t</mi>", "Nothing but"):
        assert words in shown
    for words in ("Say this first.", "Whisper this:"):
        assert words not in shown and noted.count(words) == 1


def test_imported_slides_show_every_step_and_run_on_across_pages(hall):
    publish_talk()
    hall.present("9.2/talk")
    for to, name in zip(["next"] * 3 + ["previous"], [*SLIDES[:3], SLIDES[1]], strict=True):
        hall.step(to)
        assert re.findall(r'"slide-imported" src="/media/([^"]+)', hall.watch()) == [name]
    notes = hall.read_notes()
    assert "Pause here." in notes and "Next page: Thanks" in notes


def test_the_qr_code_is_on_the_first_title_only_and_comes_without_a_command(hall, settings):
    def count_codes():
        html = hall.ines.get(hall.path).text
        assert "--host" not in html
        return html.count("QR code of") - 1  # which a key brings up

    settings.SITE_URL = "http://localhost:8000"
    hall.present()
    assert count_codes() == 1 and "--host" in hall.read_notes()
    hall.step("end")
    assert hall.step("next").slide == "title" and count_codes() == 0


def test_an_open_join_code_is_projected_only_by_those_who_may_see_it(hall, bob, as_user):
    code = codes.spelled(hall.school.join_code)
    assert hall.present().text.count(code) == 2, "on the title, and where a key brings it up"
    assert code not in hall.watch() + as_user(bob).get(hall.path).text
    hall.school.code_expires_at = timezone.now() - timedelta(1)
    hall.school.save()
    assert code not in hall.present().text
    hall.school.code_expires_at = None
    hall.school.save()
    hall.school.memberships.update(role=Role.ASSISTANT)
    shown = hall.alice.post(f"{hall.path}page/", {"page": "9.1/elections"}, follow=True).text
    assert "QR code of" in shown and code not in shown


def test_a_press_on_an_empty_vote_is_forgotten_after_back_or_a_detour(hall):
    def move(stage):
        hall.ines.post(f"{hall.path}poll/advance/", {"poll": hall.poll.id, "stage": stage})
        return hall.poll.stage, hall.poll.is_held

    hall.present()
    hall.step(QUESTION)
    assert move("next") == ("open", True)
    hall.step("previous")
    hall.step("next")
    assert move("next") == ("open", True)
    hall.ines.post(f"{hall.path}poll/unplanned/")
    assert move("parked") == ("open", False)
    hall.alice.post(f"{hall.path}poll/vote/", {"poll": hall.poll.id, "q1-value": 1})
    assert [move("next") for _ in range(3)][-1] == ("again", True)
    assert [move("previous") for _ in range(2)] == [("again", False), ("totals", False)]


def test_the_notes_have_the_totals_first_but_quote_no_lone_answer(hall, bob, as_user):
    members.enrol(hall.school, bob, JoinMethod.CODE)
    hall.present()
    hall.step(FIGURE)
    assert "round trip" in hall.read_notes(), "as the next slide"
    hall.step("next")
    vote = {"poll": hall.poll.id, "q1-value": 7654321}
    hall.alice.post(f"{hall.path}poll/vote/", vote)
    notes = hall.read_notes()
    assert "so that nobody is singled out" in notes and not re.search("7,?654,?321", notes)
    as_user(bob).post(f"{hall.path}poll/vote/", vote)
    for html, has_totals in ((hall.read_notes(), True), (hall.ines.get(hall.path).text, False)):
        assert bool(re.search("7,?654,?321", html)) == has_totals


def test_only_the_lecturer_is_warned_of_a_solution_to_an_open_graded_question(hall):
    warning = "counts for marks in\\s+“Midterm”"
    set_exam(Question.objects.get(uid="q-trip"), hall.school)
    assert re.search(warning, hall.present().text) and not Lecture.objects.exists()
    hall.ines.post(f"{hall.path}page/", {"page": "9.1/elections", "warned": 1})
    assert re.search(warning, hall.read_notes())
    hall.step(QUESTION)
    assert re.search(warning, hall.read_notes())
    assert "Midterm" not in hall.ines.get(hall.path).text + hall.watch()
    handout = hall.ines.get(f"/lessons/9.1/handout/?class={hall.school.pk}&answers=1").text
    tools, _, paper = handout.partition("handout-paper")
    assert re.search(warning, tools) and "Midterm" not in paper


@pytest.mark.parametrize(
    "dates",
    [{"closes_at": timedelta(-1)}, {"opens_at": timedelta(7)}, {"ungraded_at": timedelta()}],
)
def test_work_that_is_over_far_off_or_ungraded_needs_no_warning(hall, dates):
    set_exam(Question.objects.get(uid="q-trip"), hall.school)
    QuizSchedule.objects.update(**{name: timezone.now() + gap for name, gap in dates.items()})
    hall.present()
    hall.step(QUESTION)
    assert "Midterm" not in hall.read_notes()


def test_asking_again_deals_other_practice_variants(hall):
    hall.present()
    hall.step(QUESTION)
    variants = set()
    for _ in range(8):
        hall.step("again")
        variants.add(dealing.get_variant_id(hall.poll.dealt))
    question = Question.objects.get(uid="q-trip")
    assert len(variants) > 1
    assert {dealing.find_purpose(question, id) for id in variants} == {dealing.Purpose.PRACTICE}


def test_a_private_question_is_taken_off_the_projector_too(hall):
    hall.present()
    hall.step(QUESTION)
    Question.objects.filter(uid="q-trip").update(is_private=True)
    assert "round trip" not in hall.watch() + hall.ines.get(hall.path).text
    hall.step(FIGURE)
    assert hall.step("next").slide == "diagram:1"


def test_a_classs_own_page_is_presented_only_to_it_and_only_while_it_is_open(hall, taught):
    hall.plan("elections", days=7)
    Lesson.objects.update(audience=Audience.DATED)
    assert "not open to Systems" in hall.present().text
    Plan.objects.update(first_day=timezone.now().date() - timedelta(1))
    assert "not open to Other" in Hall(taught(name="Other"), hall.ines, None).present().text
    assert not Lecture.objects.exists()
    hall.present()
    hall.step(QUESTION)
    vote = {"poll": hall.poll.id, "q1-value": 1}
    assert "Sent." in hall.alice.post(f"{hall.path}poll/vote/", vote).text
    Plan.objects.update(first_day=timezone.now().date() + timedelta(7))
    assert "no longer open" in hall.watch()
    assert "round trip" not in hall.alice.get(f"{hall.path}poll/").text


def test_the_slides_go_on_with_the_next_page_of_the_plan(hall):
    hall.plan("elections", "real")
    hall.present("9.1")
    assert hall.step("previous").slide == "title"
    hall.step("end")
    assert hall.step("next").page == "9.1/real"
    assert hall.step("next").run is None, "no worker offers a cluster"
    assert "each screen plays this figure by itself" in hall.watch()
    hall.step("title")
    assert hall.step("previous").page == "9.1/elections"


def test_staff_present_and_only_the_presenter_steps(hall, bob, person, as_user, client):
    members.enrol(hall.school, bob, JoinMethod.CODE)
    bob.memberships.update(role=Role.ASSISTANT)
    hall.present()
    title = Lecture.objects.get()
    posted = {"lecture": title.pk, "to": "next", "page": "9.1/logs"}
    for asker, status in ((hall.alice, 403), (as_user(person("charlie")), 404), (client, 302)):
        for action in ("page/", "step/"):
            assert asker.post(hall.path + action, posted).status_code == status
        for page in ("gallery/", "gallery/raft/election/", "notes/"):
            assert asker.get(hall.path + page).status_code == status
    assistant = as_user(bob)
    assert assistant.post(f"{hall.path}step/", posted).status_code == 403
    assert hall.follow_guide("predict", assistant, "any").status_code == 403
    assert Lecture.objects.get() == title
    for _ in range(2):
        hall.ines.post(f"{hall.path}step/", posted)
    assert Lecture.objects.get().slide == "figure-majorities:1", "an outdated step does nothing"
    assistant.post(f"{hall.path}page/", posted)
    assert Lecture.objects.get().presenter == bob
    assert "<lab-run" in assistant.get(f"{hall.path}gallery/raft/election/").text
    bob.memberships.update(role=Role.STUDENT)
    assert "Nobody is presenting" in hall.watch()


@pytest.mark.django_db(transaction=True)
def test_presenting_does_not_wait_for_a_job_that_holds_the_class(hall):
    with closing(connections.create_connection("default")) as job, transaction.atomic():
        job.set_autocommit(False)
        job.cursor().execute("SELECT FROM classes_schoolclass FOR NO KEY UPDATE")
        connection.cursor().execute("SET LOCAL lock_timeout = '1s'")
        hall.present()
        assert hall.step(FIGURE).run
        job.rollback()
