"""A class's plan: how it is started, changed, read and copied. The term spans a clock change."""

import re
from contextlib import suppress
from datetime import UTC, date, datetime, timedelta
from decimal import Decimal
from html import unescape
from itertools import combinations, pairwise
from random import Random
from statistics import pvariance
from urllib.parse import urlencode
from zoneinfo import ZoneInfo

import pytest
from django.db import connection
from django.http import QueryDict
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from hypothesis import given
from hypothesis import strategies as st

from academy.classes import members, sections
from academy.classes.models import Membership
from academy.planning import actions, copies, editing, openings, section_dates, terms
from academy.planning.balance import divide_steps
from academy.quiz_management import scheduling
from academy.quizzes.schedules import policy
from academy.site.refusals import Refused
from lessons.concepts import own_concepts
from lessons.content.concepts import Concept
from lessons.content.route_lines import Line
from lessons.models import Audience, Lesson, Quiz
from lessons.publishing import revisions
from lessons.routes import files
from lessons.routes.steps import Step
from tests import grade_reviews
from tests.clock import travel, travel_logged_in
from tests.quiz_source import VOTES, quiz_of
from tests.tiers import repeats, sample
from tests.web.learning.small_course import make_route, write_first, write_lesson

pytestmark = pytest.mark.django_db
BERLIN = ZoneInfo("Europe/Berlin")
NOW = datetime(2037, 3, 10, tzinfo=UTC)
FIRST_DAY = date(2037, 3, 16)  # a Monday; the clocks go forward on 29 March
ROUTE = make_route("essentials", *(f"page 9.{n}/{id}" for n in "123" for id in "abc"))
QUIZ = "quiz:check-9-1"


def berlin(month, day, hour=23, minute=59):
    return datetime(2037, month, day, hour, minute, tzinfo=BERLIN)


class Planner:
    """An instructor at the plan's pages."""

    def __init__(self, client, school):
        self.client, self.school, self.url = client, school, f"/classes/{school.pk}/plan/"

    @property
    def term(self):
        return terms.load_term(self.school)

    def week(self, position):
        return self.term.weeks[position].pk

    def list_weeks(self):
        return [" ".join(entry.name for entry in week.entries) for week in self.term.weeks]

    def post(self, address, **sent):
        response = self.client.post(self.url + address, sent, headers={"HX-Request": "true"})
        assert response.status_code == 200
        return unescape(re.sub(r"<[^>]+>", "", response.text))

    def do(self, action, *keys, **sent):
        return self.post("", do=action, keys=keys, **sent)

    def edit(self, key, query="", **changes):
        address = f"item/?key={key}{query}"
        shown = self.client.get(self.url + address).context["form"].initial
        return self.post(address, **shown | changes)


@pytest.fixture
def school(taught, alice, bob, monkeypatch):
    monkeypatch.setattr(files, "read_folders", lambda: ({"essentials": ROUTE}, ()))
    travel(NOW)
    for source in (write_first(), write_lesson("9.2"), write_lesson("9.3")):
        revisions.take_file(source)
    return taught(alice, bob, time_zone="Europe/Berlin")


@pytest.fixture
def ines(as_user, instructor, school):
    editing.start(school, ROUTE, FIRST_DAY, 3)
    return Planner(as_user(instructor), school)


@pytest.fixture
def evening(school, alice):
    made = sections.add(school, "Evening")
    sections.move(made, [Membership.objects.get(user=alice).pk], into=True)
    return made


def set_quiz(school, **rules):
    quiz = Quiz.objects.get(name="check-9-1")
    return scheduling.set_quiz(school, quiz, rules=rules, points=Decimal(1), weight=Decimal(1))


def find_due(user, key):
    [term] = terms.list_terms(user)
    return term.find(key).due_at


@pytest.mark.quick
def test_a_plan_starts_from_a_route_and_an_item_is_due_with_its_week(as_user, instructor, school):
    ines = Planner(as_user(instructor), school)
    assert ines.client.get(ines.url).url == f"{ines.url}start/"
    sent = {"route": "essentials", "first_day": FIRST_DAY, "week_count": 3}
    for wrong in (
        {"week_count": 61},
        {"first_day": "9999-12-31"},
        {"first_day": ""},
        {"route": "x"},
    ):
        assert ines.client.post(f"{ines.url}start/", sent | wrong).status_code == 422
    shown = ines.client.post(f"{ines.url}start/", sent, follow=True).text
    assert ines.list_weeks() == [
        "9.1/a check-9-1 9.1/b 9.1/c",
        "9.2/a 9.2/b 9.2/c",
        "9.3/a 9.3/b 9.3/c",
    ]
    assert "30 March to 5 April" in shown and "do not hide anything" in shown
    entry = ines.term.find("page:9.2/b")
    assert (entry.opens_at, entry.due_at) == (berlin(3, 23, 0, 0), berlin(3, 29))
    assert ines.term.find(QUIZ).minutes == 0  # its page's minutes include it


def make_steps(minutes, lessons):
    return [
        Step(line=Line("page", str(n)), title="", url="", minutes=one, lesson=lesson)
        for n, (one, lesson) in enumerate(zip(minutes, lessons, strict=True))
    ]


@given(st.lists(st.integers(1, 90), min_size=4, max_size=9), st.integers(1, 4))
def test_no_other_division_is_more_even(minutes, count):
    steps = make_steps(minutes, "a" * len(minutes))
    weeks = divide_steps(steps, count)
    assert [step for week in weeks for step in week] == steps
    best = min(
        pvariance([sum(minutes[a:b]) for a, b in pairwise((0, *cuts, len(minutes)))])
        for cuts in combinations(range(1, len(minutes)), count - 1)
    )
    assert pvariance([sum(step.minutes for step in week) for week in weeks]) == best


@pytest.mark.parametrize(
    ("lessons", "count", "sizes"),
    [
        ("aaaaaaabbbbb", 2, [7, 5]),
        ("aaaaaaaaaabb", 2, [6, 6]),
        ("ab", 3, [1, 1, 0]),
        ("", 2, [0, 0]),
    ],
)
def test_a_week_ends_with_a_lesson_if_that_costs_little(lessons, count, sizes):
    weeks = divide_steps(make_steps([10] * len(lessons), lessons), count)
    assert [len(week) for week in weeks] == sizes


def test_items_are_moved_added_and_removed_and_a_quiz_follows_its_page(ines):
    said = ines.do("move", "page:9.1/a", week=ines.week(1), before="page:9.2/b")
    assert "Moved 2 items to week 2." in said
    assert ines.list_weeks()[:2] == ["9.1/b 9.1/c", "9.2/a 9.1/a check-9-1 9.2/b 9.2/c"]
    ines.do("remove", "page:9.1/a", "page:9.2/b")
    assert ines.list_weeks()[1] == "9.2/a 9.2/c"
    keys = ["lab:tickets", "exercise:echo", "brief:shop", "lesson:9.1", "page:9.2/b", "page:9.3/a"]
    assert "Added 6 items." in ines.post(f"add/?week={ines.week(1)}", keys=keys, name="<b>Report")
    assert ines.list_weeks()[1] == "9.2/a 9.2/b 9.2/c tickets echo shop 9.1 <b>Report"
    assert "&lt;b&gt;Report" in ines.client.get(ines.url).text
    assert [step.name for step in ines.term.find("lesson:9.1").steps] == ["9.1/a", "9.1/b", "9.1/c"]
    assert [step.name for step in ines.term.steps].count("9.1/b") == 1


@pytest.mark.quick
def test_what_cannot_be_done_is_refused_with_the_reason(ines, taught):
    before, week = ines.list_weeks(), ines.week(0)
    foreign = editing.start(taught(name="Other"), None, FIRST_DAY, 1).weeks[0].pk
    for said, action, keys, sent in [
        ("no longer in the plan", "move", [QUIZ], {"week": foreign}),
        ("no longer in the plan", "remove-week", [], {"week": "9" * 30}),
        ("removed this from the plan", "remove", [QUIZ, "page:9.9/a"], {}),
        ("The course has no", "add", ["lab:tickets", "page:9.9/a"], {"week": week}),
        ("The course has no", "add", ["date:" + "x" * 121], {"week": week}),
        ("has that already", "add", [QUIZ], {"week": week}),
        ("Select at least one", "optional", [], {}),
        ("can be homework", "homework", ["page:9.1/a"], {}),
        ("what students cannot practise", "exam", [QUIZ], {}),
        ("This is not a date", "first-day", [], {"first_day": "soon"}),
        ("Nothing was changed", "?", [], {}),
    ]:
        assert said in ines.do(action, *keys, **sent)
    assert ines.list_weeks() == before
    members.archive(ines.school)
    assert "plan-grip" not in ines.client.get(ines.url).text
    assert ines.client.post(ines.url, {"do": "remove", "keys": QUIZ}).status_code == 404


def test_a_graded_item_has_a_schedule_that_moves_with_it(ines, alice):
    editing.add(ines.school, ines.week(0), ["exercise:echo"])
    assert "1 item cannot be homework" in ines.do("homework", "exercise:echo", "page:9.1/a")
    assert ines.school.quiz_schedules.get().due_at == berlin(3, 22)
    ines.do("move", "exercise:echo", week=ines.week(2))
    schedule = ines.school.quiz_schedules.get()
    assert schedule.due_at == schedule.closes_at == find_due(alice, "exercise:echo") == berlin(4, 5)

    travel_logged_in(ines.client, berlin(3, 24))
    assert "would be due in the past" in ines.do("move", "exercise:echo", week=ines.week(0))
    assert ines.school.quiz_schedules.get().due_at == berlin(4, 5)
    assert "due in the past" in ines.do("homework", QUIZ)
    assert "due in the past" in ines.edit("exercise:echo", due_at="2037-03-23T08:00")
    ines.do("optional", "exercise:echo")
    assert not ines.school.quiz_schedules.exists()
    assert (ines.term.find("exercise:echo").status, ines.term.weeks[2].minutes) == ("optional", 3)


def test_homework_and_exam_say_what_they_mean_wherever_work_is_set(ines):
    homework, exam = "Practice with a due date", "Asks what practice cannot show"
    listed = f"/classes/{ines.school.pk}/quizzes/"
    for address in (ines.url, f"{ines.url}item/?key={QUIZ}", listed):
        shown = ines.client.get(address).text
        assert homework in shown and exam in shown
    assert homework in ines.client.get(f"{listed}set/").text
    for address in (f"{listed}set/?kind=exam", reverse("exams:new", args=[ines.school.pk])):
        assert exam in ines.client.get(address).text


def test_an_exam_that_was_made_optional_becomes_an_exam_again(ines, instructor, bob):
    schedule = set_quiz(ines.school, due_at=berlin(3, 20))
    scheduling.override(schedule, bob, actor=instructor, reason="Ill", due_at=berlin(3, 27))
    for status in ("optional", "exam"):
        ines.edit(QUIZ, status=status)
    assert ines.term.find(QUIZ).schedule == schedule


def test_an_exam_waits_until_it_is_graded_and_then_for_its_week(ines, alice):
    exam = quiz_of(VOTES.replace("q-votes", "q-final")).replace("check-9-1", "final\n:exam: true")
    revisions.take_file(write_lesson("9.4", a=exam))
    offered = ines.client.get(f"{ines.url}add/?week={ines.week(2)}").context["groups"]
    assert "quiz:final" in [offer.key for group in offered for offer in group.offers]
    assert "private until you make it an exam" in ines.do("add", "quiz:final", week=ines.week(2))
    assert terms.list_terms(alice)[0].find("quiz:final") is None
    ines.do("exam", "quiz:final")
    ines.do("homework", QUIZ)
    [term] = terms.list_terms(alice)
    assert [term.find(key).opens_at for key in ("quiz:final", QUIZ)] == [berlin(3, 30, 0, 0), None]


def test_a_holiday_moves_later_deadlines_and_keeps_their_time_of_day(ines, evening, alice, bob):
    schedule = set_quiz(ines.school, opens_at=berlin(3, 17, 8, 0), due_at=berlin(3, 27, 18, 0))
    own = {"opens_at": berlin(3, 26, 9, 0), "due_at": berlin(3, 28, 9, 0), "closes_at": None}
    section_dates.change(schedule, evening, own)
    ines.edit("page:9.1/b", due_at="2037-03-20T12:00")
    ines.edit("page:9.2/b", due_at="2037-03-25T12:00")

    def list_dues():
        keys = ("page:9.1/b", "page:9.2/b", "page:9.2/c", QUIZ)
        return [*(find_due(bob, key) for key in keys), find_due(alice, QUIZ)]

    before = list_dues()
    assert "1 graded deadline moved too" in ines.do("holiday", week=ines.week(1))
    assert [week.title for week in ines.term.weeks] == ["Week 1", "Holiday", "Week 2", "Week 3"]
    assert list_dues() == [
        berlin(3, 20, 12, 0),
        berlin(4, 1, 12, 0),
        berlin(4, 5),
        berlin(4, 3, 18, 0),
        berlin(4, 4, 9, 0),
    ]
    assert ines.term.find(QUIZ).opens_at == berlin(3, 17, 8, 0)
    ines.do("remove-week", week=ines.week(1))
    assert list_dues() == before
    ines.do("first-day", first_day="2037-03-17")
    assert list_dues()[2:4] == [berlin(3, 30), berlin(3, 28, 18, 0)]


def test_the_items_of_a_removed_week_join_its_neighbour(ines):
    editing.add(ines.school, ines.week(2), ["exercise:echo"])
    ines.do("homework", QUIZ, "exercise:echo")
    ines.do("insert-week")
    ines.do("remove-week", week=ines.week(0))
    assert ines.list_weeks()[0] == "9.1/a check-9-1 9.1/b 9.1/c 9.2/a 9.2/b 9.2/c"
    assert [one.due_at for one in ines.school.quiz_schedules.all()] == [
        berlin(3, 22),
        berlin(3, 29),
    ]
    for _ in range(2):
        ines.do("remove-week", week=ines.week(-1))
    assert {one.due_at for one in ines.school.quiz_schedules.all()} == {berlin(3, 22)}
    assert "at least one week" in ines.do("remove-week", week=ines.week(0))
    assert len(ines.term.entries) == 11


def test_a_quiz_that_is_set_outside_the_plan_is_listed_in_the_week_of_its_date(ines):
    ines.do("remove", QUIZ)
    schedule = set_quiz(ines.school, due_at=berlin(3, 25))
    assert ines.list_weeks()[1] == "9.2/a 9.2/b 9.2/c check-9-1"
    ines.do("move", QUIZ, week=ines.week(0))
    assert ines.term.find(QUIZ).due_at == berlin(3, 18)
    for due_at, position in ((berlin(3, 24), 0), (berlin(3, 31), 2), (berlin(9, 1), 2)):
        scheduling.change(schedule, rules={"due_at": due_at}, points=Decimal(1), weight=Decimal(1))
        assert "check-9-1" in ines.list_weeks()[position]
    editing.start(ines.school, None, FIRST_DAY, 2)
    assert ines.list_weeks() == ["", "check-9-1"]


def test_a_section_has_its_own_dates_also_once_the_item_is_graded(ines, evening, alice, bob):
    ines.edit(QUIZ, due_at="2037-03-23T09:00")
    ines.edit(QUIZ, f"&section={evening.pk}", due_at="2037-03-24T09:00")
    expected = [berlin(3, 24, 9, 0), berlin(3, 23, 9, 0)]
    for status in ("required", "homework", "optional"):
        ines.edit(QUIZ, status=status)
        assert ines.term.find(QUIZ).status == status
        assert [find_due(alice, QUIZ), find_due(bob, QUIZ)] == expected
    ines.edit(QUIZ, do="reset")
    ines.edit(QUIZ, f"&section={evening.pk}", do="reset")
    assert find_due(alice, QUIZ) == find_due(bob, QUIZ) == berlin(3, 22)


def test_own_dates_are_typed_on_the_clock_of_the_class(ines):
    for typed, said in [
        ("2037-03-29T02:30", "does not exist in Europe/Berlin"),
        ("2037-03-01T08:00", "due before it opens"),
        ("tomorrow", "Example: 2027-03-01 18:00"),
        ("9999-12-31T23:59", "20 years away"),
    ]:
        assert said in ines.edit(QUIZ, opens_at="2037-03-02T08:00", due_at=typed)
    assert not ines.term.find(QUIZ).has_own_dates
    assert "twice" in ines.edit(QUIZ, due_at="2037-10-25T02:30")
    ines.school.time_zone = "Asia/Tokyo"
    assert ines.term.find(QUIZ).due_at == datetime(2037, 10, 25, 0, 30, tzinfo=UTC)


def test_a_whole_class_is_read_with_two_queries(ines, evening, instructor, alice, bob):
    schedule = set_quiz(ines.school, due_at=berlin(3, 20))
    section_dates.change(schedule, evening, terms.read_dates(None) | {"due_at": berlin(3, 21)})
    scheduling.override(schedule, bob, actor=instructor, reason="Ill", due_at=berlin(3, 27))
    term, enrolments = ines.term, list(ines.school.memberships.all())
    with CaptureQueriesContext(connection) as queries:
        found = terms.personalise(term, enrolments)
    assert len(queries) == 2
    dues = [found[user.pk].find(QUIZ).due_at for user in (instructor, alice, bob)]
    assert dues == [berlin(3, 20), berlin(3, 21), berlin(3, 27)]
    assert terms.list_terms(instructor) == []


def test_a_withdrawn_lesson_is_pointed_out_to_staff_and_left_out_for_students(ines, alice):
    Lesson.objects.filter(number="9.2").update(published=None)
    assert ines.client.get(ines.url).text.count("No longer published") == 3
    assert terms.list_terms(alice)[0].weeks[1].entries == ()


def test_a_warning_names_a_prerequisite_that_is_missing_or_late(ines, monkeypatch):
    def define(slug, lesson, *needs):
        name = slug.capitalize()
        return Concept(slug=slug, name=name, lesson=lesson, section="b", definition="", needs=needs)

    concepts = [define("clock", "9.1"), define("lease", "9.2", "clock")]
    monkeypatch.setattr(own_concepts, "list_concepts", lambda: concepts)
    warning = "Week 2: Page b needs 9.1 Page b (Clock), which "
    assert f"{warning}comes in week 3." in ines.do("move", "page:9.1/b", week=ines.week(2))
    assert f"{warning}comes later in that week." in ines.do("move", "page:9.1/b", week=ines.week(1))
    assert f"{warning}is not in the plan." in ines.do("remove", "page:9.1/b")
    said = ines.do("add", "page:9.1/b", week=ines.week(1), before="page:9.2/b")
    assert "prerequisite" not in said

    concepts.append(define("fence", "9.3", "clock"))
    said = ines.do("remove", "page:9.1/b")
    assert "1 prerequisite is missing" in said and "1 more item needs it too." in said
    concepts.append(define("majority", "9.3"))
    assert "needs 9.3 Page b (Majority), which comes in week 3." in ines.do("insert-week")


def test_a_copy_for_next_term_has_the_plan(ines, evening, instructor):
    editing.add(ines.school, ines.week(2), ["exercise:echo"])
    ines.do("homework", "exercise:echo")
    ines.do("optional", "page:9.3/a")
    ines.edit("page:9.2/b", due_at="2037-03-25T12:00")
    ines.edit("page:9.2/b", f"&section={evening.pk}", due_at="2037-03-26T12:00")
    ines.do("holiday", week=ines.week(2))
    to = {"name": "Next", "opens_on": date(2037, 10, 19), "time_zone": "Europe/Berlin"}
    made = Planner(ines.client, copies.copy(ines.school, instructor, sections=True, **to))

    assert made.list_weeks() == ines.list_weeks()
    term = made.term
    assert [week.number for week in term.weeks] == [1, 2, None, 3]
    assert [one.status for one in term.entries] == [one.status for one in ines.term.entries]
    assert term.find("exercise:echo").schedule.due_at == term.weeks[3].due_at == berlin(11, 15)
    entry = term.find("page:9.2/b")
    assert entry.due_at == berlin(10, 28, 12, 0)
    assert entry.sections[made.school.sections.get().pk].due_at == berlin(10, 29, 12, 0)


def close_on(day):
    return {"opens_at": day - timedelta(hours=2), "due_at": day, "closes_at": day}


@pytest.mark.parametrize("action", ["holiday", "insert-week", "first-day", "move"])
def test_an_exam_that_has_closed_stays_closed_and_the_instructor_is_told(ines, action):
    schedule = set_quiz(ines.school, **close_on(berlin(3, 17)))
    travel_logged_in(ines.client, berlin(3, 18))
    week = ines.week(2 if action == "move" else 0)
    said = ines.do(action, QUIZ, week=week, first_day="2037-03-30")
    assert f"did not move: “{schedule.quiz}”" in said and "Moved" not in said
    assert ines.term.find(QUIZ).closes_at == berlin(3, 17)
    ines.edit(QUIZ, due_at="2037-04-02T23:59")
    assert ines.term.find(QUIZ).closes_at == berlin(4, 2)


def test_postponing_the_class_does_not_reopen_a_section(ines, evening, alice):
    schedule = set_quiz(ines.school, **close_on(berlin(3, 19)))
    section_dates.change(schedule, evening, close_on(berlin(3, 17)))
    travel_logged_in(ines.client, berlin(3, 18))
    assert "keep their dates" in ines.edit(QUIZ, due_at="2037-03-26T23:59")
    assert "for Evening" in ines.do("holiday", week=ines.week(0))
    assert find_due(alice, QUIZ) == berlin(3, 17)


@pytest.mark.parametrize("action", ["students", "delete"])
def test_leaving_a_section_reopens_nothing_and_shows_no_key(
    ines, evening, instructor, alice, action
):
    schedule = set_quiz(ines.school, results="closed", **close_on(berlin(3, 19)))
    section_dates.change(schedule, evening, close_on(berlin(3, 17)))
    scheduling.override(schedule, alice, actor=instructor, reason="Ill", attempts_max=5)
    travel_logged_in(ines.client, berlin(3, 18))
    address = f"/classes/{ines.school.pk}/sections/{evening.pk}/{action}/"
    sent = {"student": Membership.objects.get(user=alice).pk}
    review = ines.client.post(address, sent, review=False)
    assert "has closed for them, and stays closed" in review.text
    grade_reviews.confirm(ines.client, review)
    rules = policy.for_user(schedule, alice)
    assert (rules.closes_at, rules.attempts_max) == (berlin(3, 17), 5)
    assert not rules.shows("key", berlin(3, 18)) and rules.shows("key", berlin(3, 20))
    scheduling.override(schedule, alice, actor=instructor, reason="She may sit it with the class")
    assert policy.for_user(schedule, alice).closes_at == berlin(3, 19)


def test_a_holiday_does_not_hide_a_lesson_that_had_opened(ines, alice):
    Lesson.objects.filter(number="9.1").update(audience=Audience.DATED)
    travel_logged_in(ines.client, berlin(3, 18))
    ines.edit("page:9.1/b", due_at="2037-03-26T12:00")
    assert "stays open: “Page a”" in ines.do("holiday", week=ines.week(0))
    assert openings.list_openings(alice)["9.1"].at == berlin(3, 16, 0, 0)
    assert ines.term.find("page:9.1/a").due_at == berlin(3, 29)
    assert ines.term.find("page:9.1/b").opens_at == berlin(3, 16, 0, 0)


@pytest.mark.parametrize("seed", sample(range(repeats(2, 40))))
def test_no_change_to_the_term_reopens_closed_work(ines, evening, alice, bob, seed):
    dice, school = Random(seed), ines.school
    keys = [QUIZ, "quiz:labs-9-1", "exercise:echo"]
    editing.add(school, ines.week(1), keys)
    editing.set_status(school, keys, "homework")
    for schedule in school.quiz_schedules.all():
        own = close_on(berlin(3, 17) + timedelta(days=dice.randrange(18)))
        section_dates.change(schedule, evening, own)

    def list_closings():
        rules = {
            (one.pk, user.pk): policy.for_user(one, user)
            for one in school.quiz_schedules.all()
            for user in (alice, bob)
        }
        return {key: one.closes_at for key, one in rules.items()}

    def change_term():
        do = dice.choice(["holiday", "insert-week", "remove-week", "first-day", "move", "", "zone"])
        if do == "zone":
            school.time_zone = dice.choice(["Pacific/Auckland", "America/Los_Angeles"])
            return school.save()
        if not do:
            student = Membership.objects.get(user=dice.choice([alice, bob]))
            return sections.move(evening, [student.pk], into=student.section_id is None)
        sent = {
            "do": do,
            "week": dice.choice(school.plan.weeks.values_list("pk", flat=True)),
            "keys": dice.choice(keys),
            "first_day": FIRST_DAY + timedelta(days=dice.randint(-10, 20)),
        }
        return actions.perform(school, QueryDict(urlencode(sent)))

    now, checked = berlin(3, 20), 0
    for _ in range(25):
        now += timedelta(hours=dice.randrange(72))
        travel(now, tick=False)
        closed = [key for key, at in list_closings().items() if at <= now]
        with suppress(Refused):
            change_term()
        after = list_closings()
        assert [key for key in closed if after[key] > now] == []
        checked += len(closed)
    assert checked


def test_pages_that_are_cut_from_a_planned_page_join_it(ines, evening, alice):
    revisions.take_file(write_lesson("9.4", marked="ad"))
    editing.add(ines.school, ines.week(0), ["page:9.4/a"], before="page:9.1/c")
    ines.edit("page:9.4/a", f"&section={evening.pk}", due_at="2037-03-24T09:00")
    ines.do("remove", "page:9.2/b")
    revisions.take_file(write_lesson("9.4"))
    assert ines.list_weeks()[0] == "9.1/a check-9-1 9.1/b 9.4/a 9.4/b 9.4/c 9.1/c"
    assert find_due(alice, "page:9.4/c") == berlin(3, 24, 9, 0)
    for number in ("9.2", "9.3"):
        source = write_lesson(number, "abecd", b="\n## New {#e}\n\nNothing like it was here.\n")
        revisions.take_file(source)
    assert ines.list_weeks()[1:] == ["9.2/a 9.2/c", "9.3/a 9.3/b 9.3/e 9.3/c"]
    renamed = source.replace("{#c}", "{#z}").replace("c: Page", "z: Page")
    revisions.take_file(renamed.replace("optional:", 'moved: {c: "#z"}\noptional:'))
    assert ines.list_weeks()[2] == "9.3/a 9.3/b 9.3/e 9.3/z"
