"""An exam asks what practice cannot show, and stays as it was set. Ines teaches Alice, and Otto is
an author who teaches Bob.
"""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from academy.classes import members
from academy.classes.models import JoinMethod, SchoolClass
from academy.exams import editing, scope, setting
from academy.exams.drafts import load_draft
from academy.quiz_management import graded_items, releases
from academy.quizzes.attempts import lifecycle
from academy.quizzes.marking import mastery
from academy.quizzes.models import QuizSchedule
from academy.quizzes.regrades import requests
from academy.site.refusals import Refused
from lessons.content import course_files
from lessons.models import Quiz
from lessons.publishing import revisions
from tests.quiz_source import LONG, VOTES, keyed, quiz_of
from tests.web.exams.exam_steps import SET, locate, part, sit, store_alone
from tests.web.exams.small_bank import write_sum
from tests.web.learning.small_course import write_lesson
from tests.web.schedules.quiz_steps import begin, publish_as, set_for_class

NAME = "check-9-1"
ASKED, EXPLAINED = "How many votes", "Three of five is the least"
PRACTISED = "students can practise it"


def write_text(*questions, is_private=False):
    """Page a has these questions, and page b has one with a fixed key."""
    quiz = quiz_of(*questions).replace(":title:", ":exam: true\n" * is_private + ":title:")
    return write_lesson("9.1", a=quiz, b=quiz_of(LONG).replace(NAME, "other"))


def edit(author, source):
    return publish_as(author, source).quizzes.get(name=NAME)


@pytest.fixture
def quiz(db):
    revisions.take_file(write_text(VOTES, write_sum("q-sum")))
    return Quiz.objects.get(name=NAME)


@pytest.fixture
def school(quiz, taught, alice):
    return taught(alice)


@pytest.fixture
def ines(as_user, instructor):
    return as_user(instructor)


@pytest.fixture
def otto(person, instructor):
    made = person("otto", is_staff=True)
    made.groups.set(instructor.groups.all())
    return made


@pytest.fixture
def other(otto, bob):
    made = members.open_class(otto, SchoolClass(name="Evening"))
    members.enrol(made, bob, JoinMethod.CODE)
    return made


@pytest.fixture
def read_needs(ines, school):
    return lambda: ines.get(f"/classes/{school.pk}/").text


@pytest.fixture
def draft(school, instructor):
    def create_draft():
        [lesson] = scope.list_lessons(school)
        parts = [lesson.make_part({"9.1/a", "9.1/b"})]
        return editing.create_exam(school, instructor, title="Midterm", minutes=30, parts=parts)

    return create_draft


def list_asked(exam):
    return sorted(load_draft(exam, exam.school_class.created_by).questions)


def locate_offer(school, name="from_quiz"):
    return reverse(f"exams:{name}", args=[school.pk, NAME])


@pytest.mark.quick
def test_a_draft_takes_no_public_fixed_key_and_names_the_pages_that_it_misses(draft, ines):
    exam = draft()
    assert list_asked(exam) == ["q-sum"]
    page = ines.get(locate(exam))
    assert page.context["draft"].uncovered_pages == ["9.1 Page b"]
    assert "could not cover 1 page" in page.text and PRACTISED not in page.text


def test_a_public_question_that_is_added_is_labelled_and_hides_nothing(draft, ines, quiz, alice):
    exam = draft()
    assert ines.post(locate(exam, "add"), {"uid": "q-votes"}).status_code == 302
    assert ines.get(locate(exam)).text.count(PRACTISED) == 1
    ines.post(locate(exam, "set"), SET)
    assert "q-votes" in QuizSchedule.objects.get().uids
    assert lifecycle.begin(alice, quiz).items.count() == 2


def test_a_built_in_quiz_leads_to_a_draft_on_its_pages(school, quiz, ines, monkeypatch):
    monkeypatch.setattr(course_files, "read_built_in_text", lambda: quiz.lesson.published.source)
    choice = {"kind": "exam", "quiz": quiz.pk}
    offer = ines.get(reverse("quiz_management:set", args=[school.pk]), choice, follow=True)
    assert "Draft the exam" in offer.text and "Make this quiz private" not in offer.text
    ines.post(locate_offer(school), {"do": "private"})
    exam = school.exams.get()
    assert (list(exam.pages), list_asked(exam)) == (["9.1/a"], ["q-sum"])
    assert not Quiz.objects.get(name=NAME).is_exam


def test_an_own_quiz_becomes_private_in_its_lesson_and_in_the_drafts_of_it(
    school, quiz, ines, otto, other, alice, bob, person
):
    lesson, reader = quiz.lesson, person("rita")
    lifecycle.begin(reader, quiz)
    set_for_class(other, quiz, **graded_items.HOMEWORK_RULES)
    lesson.drafts.create(author=otto, source=lesson.published.source + "More.\n", base=1)
    offer = " ".join(ines.get(locate_offer(school)).text.split())
    assert "1 person has practised it" in offer and "1 other class keeps it as homework" in offer
    assert "Set the exam" in ines.post(locate_offer(school), {"do": "private"}, follow=True).text
    quiz = edit(otto, lesson.drafts.get().source)
    assert quiz.is_exam and quiz.lesson.published.n == 3
    for student in reader, alice:
        with pytest.raises(Refused, match="private"):
            lifecycle.begin(student, quiz)
    assert lifecycle.begin(bob, quiz).items.count() == 2


def test_an_instructor_who_cannot_publish_is_only_offered_a_draft(school, ines, instructor):
    instructor.groups.get().permissions.remove(
        instructor.groups.get().permissions.get(codename="publish_lesson")
    )
    assert "Only somebody who can publish" in ines.get(locate_offer(school)).text
    assert ines.post(locate_offer(school), {"do": "private"}).status_code == 403
    assert not Quiz.objects.get(name=NAME).is_exam


@pytest.mark.parametrize(("do", "stays_private"), [("publish", False), ("keep", True)])
def test_what_an_upgrade_made_private_is_offered_once_no_class_is_to_be_asked_it(
    school, other, otto, ines, read_needs, do, stays_private
):
    set_for_class(other, edit(otto, write_text(VOTES, is_private=True)))
    Quiz.objects.filter(name=NAME).update(public_display="card")
    url = locate_offer(school, "publish_quiz")
    assert url not in read_needs() and ines.post(url, {"do": "publish"}).status_code == 404
    QuizSchedule.objects.update(closes_at=timezone.now(), grace_s=0)
    assert url in read_needs() and "Publish it again" in ines.get(url).text
    ines.post(url, {"do": do})
    assert Quiz.objects.get(name=NAME).is_exam == stays_private and url not in read_needs()


@pytest.mark.quick
def test_a_release_omits_only_what_another_class_is_still_to_be_asked(
    school, other, otto, ines, alice, as_user, read_needs
):
    quiz = edit(otto, write_text(VOTES, write_sum("q-sum"), is_private=True))
    exam = set_for_class(school, quiz, shuffle=False)
    set_for_class(other, quiz, left_out=["q-sum"])
    url, offer = f"/attempts/{sit(exam, alice, 'a', '1').pk}/", "Release the remaining solutions"
    said = ines.post(part(exam, "release"), {"do": "release"}, follow=True).text
    assert "still to be asked 1 private question" in said
    paper = as_user(alice).get(url).text
    assert ASKED in paper and "Count on by seven" in paper
    assert EXPLAINED not in paper and "Two candidates could" not in paper
    rows = as_user(alice).get(url).context["rows"]
    assert [row.grade is not None for row in rows] == [False, True], "points would tell the key"
    assert not mastery.find_released(alice)
    assert offer not in read_needs()
    other.quiz_schedules.update(closes_at=timezone.now(), grace_s=0)
    assert offer in read_needs() and EXPLAINED not in as_user(alice).get(url).text
    ines.post(part(exam, "release"), {"do": "omitted"})
    assert offer not in read_needs() and EXPLAINED in as_user(alice).get(url).text


def test_drafts_skip_a_released_key_and_a_copy_asks_about_it(
    school, draft, instructor, ines, alice
):
    store_alone("q-own", instructor, varies=False)
    exam = setting.set_exam(draft(), instructor, rules={})
    sit(exam, alice)
    releases.release_marks(exam)
    assert list_asked(draft()) == ["q-own", "q-sum"]
    releases.release(exam, True)
    assert list_asked(draft()) == ["q-sum"]
    url, day = f"/classes/{school.pk}/copy/", timezone.localdate() + timedelta(days=200)
    sent = {"do": "copy", "name": "Next", "opens_on": day, "time_zone": "UTC"}
    assert "Choose for each exam first" in ines.post(url, sent).text
    ines.post(url, sent | {f"released-{exam.pk}": "drop"})
    assert QuizSchedule.objects.get(school_class__name="Next").uids == {"q-sum"}


@pytest.mark.parametrize(
    ("do", "asked"), [("keep", ["q-votes v1"]), ("adopt", ["q-votes v2", "q-sum v1"])]
)
def test_an_exam_keeps_its_questions_until_its_instructor_takes_an_outsiders_edit(
    school, other, otto, ines, alice, bob, read_needs, do, asked
):
    def list_versions(exam, student):
        return [str(item.question_version) for item in begin(exam, student).items.all()]

    quiz = edit(otto, write_text(VOTES, is_private=True))
    hers, his = (set_for_class(one, quiz, shuffle=False) for one in (school, other))
    url, edited = part(hers, "changes"), keyed(VOTES, "a").replace("leader", "chief")
    assert url not in read_needs()
    hers.quiz = his.quiz = edit(otto, write_text(edited, write_sum("q-sum"), is_private=True))
    assert list_versions(his, bob) == ["q-votes v2", "q-sum v1"]
    assert url in read_needs()
    offer = ines.get(url).text
    assert "a leader of" in offer and "a chief of" in offer and "now has other questions" in offer
    ines.post(url, {"do": do})
    assert url not in read_needs() and list_versions(hers, alice) == asked
    edit(otto, write_text(edited.replace("Four", "Five"), write_sum("q-sum"), is_private=True))
    assert url in read_needs()


def test_a_closed_exam_is_offered_an_outsiders_edit_only_if_it_can_change_marks(
    school, quiz, otto, ines, alice, read_needs
):
    exam = set_for_class(school, quiz, shuffle=False)
    sit(exam, alice, "a")
    QuizSchedule.objects.update(closes_at=timezone.now(), grace_s=0)
    url = part(exam, "changes")
    edit(otto, write_text(VOTES.replace("leader", "chief"), write_sum("q-sum")))
    assert url not in read_needs()
    edit(otto, write_text(keyed(VOTES, "a"), write_sum("q-sum")))
    assert url in read_needs() and not requests.offered(school)
    ines.post(url, {"do": "adopt"})
    assert [offer.what for offer in requests.offered(school)] == ["key"]
