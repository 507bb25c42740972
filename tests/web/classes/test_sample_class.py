"""The sample class: what it contains, what it must never touch, and its removal."""

import re
from datetime import date

import pytest
from django.urls import reverse

from academy.accounts import one_time_links, roles
from academy.accounts.models import User
from academy.class_progress import sharing, standings
from academy.classes import members
from academy.classes.models import JoinMethod, SchoolClass
from academy.insight.question_reviews import review_questions
from academy.jobs import worker
from academy.lti import enrolment
from academy.lti.models import Course
from academy.mail import mailings
from academy.mail.models import Message
from academy.planning import copies
from academy.question_bank import access, results
from academy.quiz_management import marking
from academy.quizzes.models import AttemptItem, GradeEvent
from academy.quizzes.regrades import grader_changes, requests
from academy.sample_class import building, midterm
from academy.site.refusals import Refused
from lessons.models import Question
from tests import course

pytestmark = [pytest.mark.django_db, pytest.mark.clock("2027-01-04")]
EXPLORE, OFFER = "/classes/sample/", "Explore a sample class"


def run_jobs():
    while worker.work("grading"):
        pass


def build(instructor):
    sample = building.open_sample(instructor)
    run_jobs()
    return sample


def list_doubtful(sample):
    schedule = midterm.find_midterm(sample)
    reviews = review_questions(schedule, marking.questions(schedule))
    return [review for review in reviews if review.doubts]


@pytest.fixture
def few(monkeypatch):
    monkeypatch.setattr(building, "STUDENTS", 2)


@pytest.fixture
def sample(few, instructor):
    return build(instructor)


@pytest.fixture
def ines(as_user, instructor):
    return as_user(instructor)


@pytest.mark.quick
def test_an_instructor_gets_one_sample_which_a_worker_fills(few, ines, administrator):
    assert all(OFFER in ines.get(page).text for page in ("/", "/classes/"))
    progress = ines.post(EXPLORE).url
    assert ines.post(EXPLORE).url == progress
    assert "0 of 2 students" in ines.get(progress).text
    for _ in ("plan", "first student"):
        worker.run_next(building.build.jobs)
    assert "1 of 2 students" in ines.get(progress).text
    run_jobs()
    assert "2 simulated students, week 7 of 12" in ines.get(progress, follow=True).text
    assert not any(OFFER in ines.get(page).text for page in ("/", "/classes/"))
    assert SchoolClass.objects.get(is_sample=True) != building.open_sample(administrator)


@pytest.mark.quick
def test_strangers_are_refused_and_real_classes_stay(instructor, ines, alice, as_user, taught):
    sample, real, student = building.open_sample(instructor), taught(alice), as_user(alice)
    assert OFFER not in student.get("/classes/").text
    assert student.post(EXPLORE).status_code == 403
    assert student.get(f"/classes/{sample.pk}/sample/").status_code == 404
    assert student.post(f"/classes/{sample.pk}/sample/remove/").status_code == 404
    assert ines.get(f"/classes/{sample.pk}/sample/remove/").status_code == 405
    assert ines.post(f"/classes/{real.pk}/sample/remove/").status_code == 404
    assert SchoolClass.objects.count() == 2


@pytest.mark.full
def test_it_has_work_to_do_and_leaves_no_trace(instructor, ines):
    course.put_course(searchable=False)
    before, bank = course.counts(), set(access.select_listed(instructor).values_list("current"))
    sample = build(instructor)
    schedule, home = midterm.find_midterm(sample), f"/classes/{sample.pk}/"
    assert len(standings.load(sample, sharing.list_students(sample)).behind) == 2
    assert sum(question.waiting for question in marking.questions(schedule)) == 1
    [doubtful] = list_doubtful(sample)
    assert (doubtful.key, doubtful.wrong[0].text) == ("Three servers", "Two servers")
    assert "<b>Exam</b> Midterm" in ines.get(f"{home}plan/").text
    overview = ines.get(home).text
    assert overview.index("1 key to check") < overview.index("Release the results of")
    listed = ines.get(f"{home}quizzes/{schedule.pk}/results/").text
    link = re.search(r'href="([^"]+/attempts/[^"]+)">Simulated student 01<', listed)[1]
    assert "Simulated student 01" in ines.get(link).text

    question = f"{home}regrades/questions/{doubtful.progress.question.uid}"
    ines.post(f"{question}/key/", {"assessment": schedule.pk, "right": "b"})
    chosen = {"assessment": schedule.pk, "version": 2, "mode": "new_key"}
    regrade = ines.post(f"{question}/new/", chosen).url
    run_jobs()
    ines.post(f"{regrade}apply/", {"reason": "Three must remain."})
    assert "A regrade is being applied" in ines.get(f"{home}gradebook/").text
    run_jobs()
    assert "A regrade is being applied" not in ines.get(f"{home}gradebook/").text
    assert list_doubtful(sample) == []
    assert set(access.select_listed(instructor).values_list("current")) == bank

    members.leave(sharing.list_students(sample).first(), removed=True)
    assert OFFER in ines.post(f"{home}sample/remove/", follow=True).text
    grown = {name for name, n in course.counts().items() if n != before[name]}
    # The runs that were prepared for the course's questions belong to no class.
    assert grown - {"lessons_preparedvariant", "lessons_variantstock"} == {"audit_entry"}


def test_removing_one_sample_leaves_a_colleagues(sample, administrator, ines):
    other = build(administrator)
    ines.post(f"/classes/{sample.pk}/sample/remove/")
    assert building.count_students(other) == other.attempts.count() == 2


def test_an_unfinished_sample_says_so_and_can_be_removed(instructor, ines):
    progress = ines.post(EXPLORE).url
    job = building.build.jobs.get()
    building.build.cancel([job.key])
    assert "could not be completed" in ines.get(progress).text
    ines.post(f"{progress}remove/")
    assert building.build.run(job) is None and not SchoolClass.objects.exists()


def test_nobody_real_can_join_it(instructor, ines, alice):
    sample = building.open_sample(instructor)
    for address, sent in {
        "code": {"do": "new"},
        "members": {"username": "alice", "role": "student"},
        "roster": {"text": "username,email\nalice,\n,bob@example.org\n", "do": "apply"},
    }.items():
        response = ines.post(f"/classes/{sample.pk}/{address}/", sent, follow=True)
        assert members.SAMPLE_IS_CLOSED in response.text
    with pytest.raises(Refused, match="sample"):
        enrolment.connect(Course(), sample)
    with pytest.raises(Refused, match="sample"):
        copies.copy(sample, instructor, name="Real", opens_on=date(2037, 1, 5), time_zone="UTC")
    sample.refresh_from_db()
    assert (sample.join_code, sample.memberships.count(), sample.invitations.count()) == (
        None,
        1,
        0,
    )


def test_its_students_cannot_log_in_or_join_a_real_class(sample, client, administrator, taught):
    student = User.objects.filter(is_simulated=True).first()
    assert not student.has_usable_password()
    assert not roles.may_hand_out_reset_link(administrator, student)
    student.set_password("correct-horse-9")
    student.save()
    client.post(reverse("account_login"), {"login": str(student), "password": "correct-horse-9"})
    client.post(one_time_links.make_login_path(student))
    assert "_auth_user_id" not in client.session
    with pytest.raises(Refused, match="simulated"):
        members.enrol(taught(), student, JoinMethod.HAND)


@pytest.mark.parametrize("is_sample", [True, False])
def test_only_a_real_class_sends_mail(sample, instructor, settings, is_sample):
    settings.MAIL_HOST = "mail.invalid"  # the messages are only queued
    User.objects.update(email="somebody@example.org")
    SchoolClass.objects.update(is_sample=is_sample)
    mailings.announce(sample, instructor, "Welcome", "Hello")
    mailings.send_release_reminders()
    assert Message.objects.count() == (0 if is_sample else 4)


def test_it_adds_nothing_to_the_statistics(few, instructor):
    course.put_course(searchable=False)
    homework = build(instructor).quiz_schedules.filter(is_homework=True).first()
    answered = Question.objects.filter(uid__in=homework.uids)

    def is_counted():
        return any(
            results.list_first_answers(row.current, [], is_practice=is_practice)
            for row in answered
            for is_practice in (True, False)
        )

    assert not is_counted()
    SchoolClass.objects.update(is_sample=False)
    User.objects.update(is_simulated=False)
    assert is_counted()


def test_a_release_never_asks_it_for_a_regrade(few, instructor, monkeypatch):
    course.put_course(searchable=False)
    sample = build(instructor)
    answered = AttemptItem.objects.filter(attempt__quiz__is_exam=False).filter(draft__isnull=False)
    version = answered.filter(attempt__school_class=sample).first().question_version
    marks = set(GradeEvent.objects.values_list("pk", flat=True))
    monkeypatch.setattr(grader_changes, "find_affected", lambda *_: {version.question_id: marks})
    assert not requests.offered(sample)
    SchoolClass.objects.update(is_sample=False)
    assert requests.offered(SchoolClass.objects.get())
