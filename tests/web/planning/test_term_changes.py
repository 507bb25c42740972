"""A running term: late starts, absences, removals that are undone, and grades that must stay."""

from contextlib import suppress
from datetime import UTC, date, datetime, timedelta
from random import Random

import pytest
from django.urls import reverse

from academy.class_progress import standings
from academy.classes import members, sections
from academy.classes.models import Membership, SchoolClass
from academy.gradebook import grid, undecided
from academy.gradebook.models import KeptGrades
from academy.learning.agendas import find_agenda, group_work, list_graded_next
from academy.learning.paths import Path
from academy.planning import editing, removals, section_dates, terms, weeks
from academy.planning.catalogue import load_course
from academy.planning.prerequisites import list_prerequisites
from academy.quiz_management import scheduling
from academy.quizzes.attempts import lifecycle
from academy.quizzes.attempts.lifecycle import Sent
from academy.quizzes.models.schedules import FixedKeys
from academy.quizzes.schedules import policy
from academy.site.refusals import Refused
from lessons.concepts import own_concepts
from lessons.content.concepts import Concept
from lessons.models import Audience, Lesson
from lessons.publishing import revisions
from lessons.routes import files
from tests.clock import travel
from tests.grant_steps import grant, locate_grant
from tests.job_cases import work_off
from tests.quiz_source import TRIPS, VOTES, quiz_of
from tests.tiers import repeats, sample
from tests.web.learning.small_course import make_route, write_lesson

pytestmark = pytest.mark.django_db
FIRST_DAY = date(2037, 3, 2)
ROUTE = make_route("essentials", *(f"page 9.{n}/{id}" for n in "123" for id in "abc"))
FIXED, VARIED, EXAM = "quiz:fixed", "quiz:varied", "quiz:final"
QUIZZES = {
    "9.1": quiz_of(VOTES).replace("check-9-1", "fixed"),
    "9.2": quiz_of(TRIPS).replace("check-9-1", "varied\n:display: none"),
    "9.3": quiz_of(VOTES.replace("q-votes", "q-final")).replace("check-9-1", "final\n:exam: true"),
}


def march(day):
    return datetime(2037, 3, day, 23, 59, tzinfo=UTC)


@pytest.fixture
def school(taught, alice, bob, monkeypatch):
    """Each of three weeks has a lesson and a graded quiz. It is week 3, and Bob has just joined."""
    monkeypatch.setattr(files, "read_folders", lambda: ({"essentials": ROUTE}, ()))
    travel(march(3))
    for number, quiz in QUIZZES.items():
        revisions.take_file(write_lesson(number, a=quiz))
    made = taught(alice, bob)
    term = editing.start(made, ROUTE, FIRST_DAY, 3)
    assert term.find(VARIED).status == "optional"  # it is no step of the route
    editing.add(made, term.weeks[2].pk, [EXAM])
    editing.set_status(made, [FIXED, VARIED], "homework")
    editing.set_status(made, EXAM, "exam")
    attempt = lifecycle.begin(alice, find_schedule(made, FIXED).quiz)
    lifecycle.submit(attempt.pk, alice, attempt.submit_key, {1: Sent(answer="b", base_rev=0)})
    work_off("grading")
    travel(march(17))
    Membership.objects.filter(user=bob).update(agreed_at=march(16))
    return made


@pytest.fixture
def ines(as_user, instructor, school):
    return as_user(instructor)


def find_schedule(school, key):
    return school.quiz_schedules.get(quiz__name=key.removeprefix("quiz:"))


def list_totals(school):
    return {row.enrolment.user.username: row.total for row in grid.build_grid(school).rows}


def list_overdue(school, student):
    assignments = find_agenda(Path(student), school).assignments
    return [work.entry.name for work in assignments if work.is_overdue]


def decide(client, student, decision, **changes):
    choice = {"excuse": {"excuse": "on"}, "extend": {"until": march(30)}, "reset": {"do": "back"}}
    period = {"first": "2037-03-02", "last": "2037-03-16"}
    return grant(client, student, **period | choice[decision] | changes)


def test_a_late_joiner_is_excused_with_one_decision(school, ines, alice, bob):
    assert len(list_overdue(school, bob)) == 6 and list_totals(school)["bob"] is None
    assert locate_grant(bob) in ines.get(f"/classes/{school.pk}/").text
    assert "8 items are due" in ines.get(locate_grant(bob)).text
    said = decide(ines, bob, "excuse")
    assert "excused from 8 items" in said
    assert "joined late" not in ines.get(f"/classes/{school.pk}/").text
    assert list_overdue(school, bob) == [] and list_totals(school)["bob"] is None
    assert Path(bob).next.name == "9.3/a" and len(list_overdue(school, alice)) == 6
    Membership.objects.update(progress_notice_at=march(16))
    [standing] = standings.load(school, [Membership.objects.get(user=bob)]).standings
    assert set(standing.tallies[0].states) == {"excused"} and standing.tallies[0].total == 0
    revisions.take_file(write_lesson("9.1", "azcd", a=QUIZZES["9.1"]).replace("{#b}", "{#z}"))
    assert list_overdue(school, bob) == []
    decide(ines, bob, "reset")
    assert len(list_overdue(school, bob)) == 6 and list_totals(school)["bob"] is None


@pytest.mark.parametrize("zero", ["decided", "kept"])
def test_progress_agrees_with_the_gradebook_about_a_late_start(school, instructor, bob, zero):
    def read_quiz():
        [standing] = standings.load(school, [Membership.objects.get(user=bob)]).standings
        [state] = [state for entry, state in standing.tallies[0].rows if entry.schedule]
        return (
            state,
            standing.missed + standing.overdue,
            len(list_overdue(school, bob)),
            list_totals(school)["bob"],
        )

    Membership.objects.update(progress_notice_at=march(16))
    assert read_quiz() == ("joined-late", 6, 6, None)
    if zero == "kept":
        KeptGrades.objects.create(school_class=school, upgraded_at=march(17), is_settled=False)
    else:
        [group] = undecided.list_groups(school)
        undecided.decide_group(school, group.digest, "zero", actor=instructor)
    assert read_quiz() == ("missed", 8, 8, 0)


def test_catching_up_reopens_work_except_an_exam_with_fixed_keys(
    school, ines, instructor, alice, bob
):
    exams = school.quiz_schedules.filter(is_homework=True)
    exams.filter(quiz__name="fixed").update(fixed_keys=FixedKeys.QUICK)
    exams.update(is_homework=False, results="closed", attempts_max=1)
    fixed, varied = find_schedule(school, FIXED), find_schedule(school, VARIED)
    scheduling.override(varied, bob, actor=instructor, reason="More tries", attempts_max=5)
    assert ines.get(locate_grant(bob)).text.count("Choose it to set a make-up") == 1
    assert "for 7 items" in decide(ines, bob, "extend")
    rules = policy.for_user(varied, bob)
    assert (rules.closes_at, rules.attempts_max) == (march(30), 5)
    assert policy.for_user(fixed, bob).closes_at == march(8)
    assert policy.for_user(varied, alice).closes_at == march(15)
    assert terms.list_terms(bob)[0].find("page:9.1/a").due_at == march(30)
    assert list_overdue(school, bob) == []
    decide(ines, bob, "reset")
    rules = policy.for_user(varied, bob)
    assert (rules.closes_at, rules.attempts_max) == (march(15), 5)


def test_an_absence_covers_only_its_days_and_keeps_marks(school, ines, alice):
    total = list_totals(school)["alice"]
    assert "excused from 3 items" in decide(ines, alice, "excuse", last="2037-03-08")
    assert list_overdue(school, alice) == ["9.2/a", "varied", "9.2/b", "9.2/c"]
    assert list_totals(school)["alice"] == total > 0


def test_mistakes_and_other_classes_decide_nothing(school, ines, taught, bob):
    for said, changes in [
        ("in the future", {"until": march(1)}),
        ("years away", {"until": "9999-12-31T12:00"}),
        ("not before the first", {"last": "2037-01-01"}),
        ("This is not a date", {"first": "soon"}),
        ("first and the last day", {"first": ""}),
        ("Give a reason", {"reason": " "}),
    ]:
        assert said in decide(ines, bob, "extend", **changes)
    foreign = locate_grant(bob).replace(f"classes/{school.pk}/", f"classes/{taught().pk}/")
    assert ines.get(foreign).status_code == 404
    assert len(list_overdue(school, bob)) == 6


def test_undo_brings_items_back_with_their_dates_rules_and_marks(school, ines, taught):
    evening, address = sections.add(school, "Evening"), f"/classes/{school.pk}/plan/"
    editing.set_dates(school, "page:9.3/b", evening, None, march(20))
    before, totals = terms.load_term(school), list_totals(school)
    sent = {"do": "remove", "keys": [FIXED, "page:9.1/b", "page:9.3/b", EXAM]}
    assert "Undo the removal" in ines.post(address, sent, follow=True).text
    assert list_totals(school) != totals
    weeks.insert(school, before.weeks[2].pk, is_holiday=True)
    undo = {"do": "undo", "removal": school.plan.removals.get().pk}
    with pytest.raises(Refused):
        removals.undo(editing.start(taught(), None, FIRST_DAY, 1).school_class, undo["removal"])
    assert "Put 4 items back" in ines.post(address, undo, follow=True).text
    assert "undone already" in ines.post(address, undo, follow=True).text
    after = terms.load_term(school)
    assert [(e.key, e.schedule) for e in after.entries] == [
        (e.key, e.schedule) for e in before.entries
    ]
    assert (after.find(FIXED).due_at, after.find(EXAM).due_at) == (march(8), march(29))
    assert after.find("page:9.3/b").sections[evening.pk].due_at == march(27)
    assert list_totals(school) == totals


def test_an_exam_gets_one_timed_attempt_and_its_own_category(school):
    exam, quiz = find_schedule(school, EXAM), find_schedule(school, FIXED)
    assert (exam.attempts_max, exam.time_limit_s) == (1, 900)
    assert (quiz.attempts_max, quiz.time_limit_s) == (None, None)
    assert [str(schedule.column.category) for schedule in (exam, quiz)] == ["Exams", "Homework"]


def test_students_see_graded_work_first_and_no_title_that_is_held_back(
    school, ines, as_user, alice, bob
):
    travel(march(4))
    for student, keys in ((alice, [VARIED, EXAM]), (bob, [FIXED, VARIED, EXAM])):
        agenda = find_agenda(Path(student), school)
        assert [work.entry.key for work in list_graded_next([agenda])] == keys
    groups = [(group.title, len(group.assignments)) for group in group_work(agenda.this_week)]
    assert groups == [("", 1), ("9.1 Lesson 9.1", 3)]
    revisions.take_file(write_lesson("9.3", a=QUIZZES["9.3"]).replace("Lesson 9.3", "Secret"))
    Lesson.objects.filter(number="9.3").update(audience=Audience.DATED)
    assert terms.load_term(school).weeks[2].topic == "Secret"
    for title in ("<b>Votes", "x" * 81):
        ines.post(
            f"/classes/{school.pk}/plan/", {"do": "title", "week": agenda.week.pk, "title": title}
        )
    page = as_user(bob).get(f"/classes/{school.pk}/").text
    assert "&lt;b&gt;Votes" in page and "Secret" not in page


def test_a_long_exercise_is_spread_over_weeks_and_due_in_the_last(taught, alice):
    school = taught(alice)
    route = make_route("raft", "exercise raft-election", "exercise raft-replication")
    term = editing.start(school, route, FIRST_DAY, 6)
    weeks.insert(school, term.weeks[4].pk, is_holiday=True)
    assert [week.minutes for week in terms.load_term(school).weeks] == [60, 60, 60, 60, 0, 60, 60]
    shown = find_agenda(Path(alice), school).weeks
    assert [len(week.begun) for week in shown] == [1, 0, 1, 1, 0, 1, 0]
    editing.move(school, ["exercise:raft-replication"], term.weeks[0].pk)
    assert terms.load_term(school).minutes == term.minutes


def test_a_new_class_proposes_the_zone_of_the_last_one(taught, ines):
    members.archive(taught(time_zone="Asia/Tokyo"))
    assert ines.get("/classes/new/").context["form"]["time_zone"].value() == "Asia/Tokyo"


def change_plan(school, dice):
    term = terms.load_term(school)
    week, key = dice.choice(term.weeks).pk, dice.choice(term.entries).key
    day = FIRST_DAY + timedelta(days=dice.randint(-10, 30))
    graded = [entry.key for entry in term.entries if entry.schedule]
    changes = [
        lambda: weeks.insert(school, week, is_holiday=dice.random() < 0.5),
        lambda: weeks.remove(school, week),
        lambda: weeks.move_first_day(school, day),
        lambda: editing.start(school, ROUTE, day, dice.randint(1, 6)),
        lambda: editing.move(school, [key] if key.startswith("page") else graded, week),
    ]
    with suppress(Refused):
        dice.choice(changes)()


def change_lesson(school, dice):
    """Withdraws one, or changes its pages and moves, drops or rekeys its quiz."""
    lesson = Lesson.objects.get(number=dice.choice(list(QUIZZES)))
    if lesson.published and dice.random() < 0.2:
        revisions.withdraw_lesson(lesson, lesson.published.n)
        return
    quiz = QUIZZES[lesson.number]
    rekeyed = quiz.replace("[x] {b}", "[ ] {b}").replace("[ ] {c}", "[x] {c}")
    placed = {dice.choice("abc"): dice.choice([quiz, rekeyed, ""])}
    source = write_lesson(lesson.number, dice.choice(["ad", "abd", "acd", "abcd"]), **placed)
    old, new = dice.choice("abc"), dice.choice("xyz")
    source = source.replace(f"{{#{old}}}", f"{{#{new}}}").replace(f"{old}: Page", f"{new}: Page")
    revisions.publish_edit(lesson, source, author=None, base=lesson.standing.n)


def remove_and_undo(school, dice):
    removals.remove(school, dice.sample([FIXED, VARIED, EXAM], 2))
    dice.choice([change_plan, change_lesson])(school, dice)
    removals.undo(school, school.plan.removals.first().pk)


def grade_again(school, dice):
    editing.set_status(school, FIXED, "required")
    dice.choice([change_plan, change_lesson])(school, dice)
    editing.set_status(school, FIXED, "homework")


@pytest.mark.parametrize("seed", sample(range(repeats(3, 40))))
def test_no_change_to_a_plan_or_a_lesson_alters_a_grade_or_reopens_work(school, alice, bob, seed):
    dice, evening = Random(seed), sections.add(school, "Evening")
    sections.move(evening, [Membership.objects.get(user=bob).pk], into=True)
    dates = {"opens_at": None, "due_at": march(18), "closes_at": march(19)}
    section_dates.change(find_schedule(school, EXAM), evening, dates)

    def observe():
        closed = {
            (schedule.pk, student.pk)
            for schedule in school.quiz_schedules.all()
            for student in (alice, bob)
            if not policy.for_user(schedule, student).goes_on(policy.now())
        }
        return closed, list_totals(school), school.columns.filter(removed_at=None).count()

    for step in range(20):
        travel(timedelta(hours=dice.randrange(24)), tick=False)
        before = observe()
        change = dice.choice([change_plan, change_lesson, remove_and_undo, grade_again])
        change(school, dice)
        assert observe() == before, (step, change.__name__)
    assert before[0] and before[1]["alice"] > 0


def read_days(school):
    school.refresh_from_db()
    return [(day - FIRST_DAY).days for day in (school.opens_on, school.closes_on)]


def test_the_days_of_a_class_come_from_its_plan(school, ines):
    assert read_days(school) == [0, 20]
    weeks.insert(school, school.plan.weeks.last().pk, is_holiday=True)
    assert read_days(school) == [0, 27]
    weeks.remove(school, school.plan.weeks.get(is_holiday=True).pk)
    weeks.move_first_day(school, FIRST_DAY + timedelta(days=7))
    assert read_days(school) == [7, 27]
    editing.start(school, ROUTE, FIRST_DAY + timedelta(days=70), 4)
    sent = {"name": "Renamed", "time_zone": "UTC", "opens_on": FIRST_DAY, "closes_on": ""}
    ines.post(f"/classes/{school.pk}/settings/", sent)
    assert (read_days(school), school.name) == ([70, 97], "Renamed")


def test_starting_again_moves_the_deadlines_that_have_not_passed(school):
    travel(march(10))
    editing.start(school, ROUTE, FIRST_DAY + timedelta(days=28), 3)
    due = [find_schedule(school, key).due_at for key in (FIXED, VARIED, EXAM)]
    assert due == [march(8), march(15) + timedelta(days=28), march(22) + timedelta(days=28)]


def test_an_optional_check_has_no_prerequisite_until_it_is_graded(school, monkeypatch):
    concept = Concept(slug="majority", name="Majority", lesson="9.3", section="c", definition="")
    monkeypatch.setattr(own_concepts, "list_concepts", lambda: [concept])

    def list_needing():
        return [one.entry.key for one in list_prerequisites(terms.load_term(school), load_course())]

    assert list_needing() == [FIXED]
    editing.set_status(school, [FIXED, VARIED, EXAM], "optional")
    assert terms.load_term(school).find(FIXED) and list_needing() == []


def test_only_an_administrator_withdraws_what_another_class_plans(
    school, ines, as_user, person, administrator, instructor
):
    colleague, lesson = person("jo", is_staff=True), Lesson.objects.get(number="9.2")
    colleague.groups.set(instructor.groups.all())
    address = reverse("admin:lessons_lesson_withdraw", args=[lesson.pk])
    refused = as_user(colleague).post(address, {"base": 1}, follow=True)
    assert "only an administrator can withdraw it" in refused.text
    assert "only an administrator" not in ines.get(address).text
    assert "was withdrawn" not in ines.get(f"/classes/{school.pk}/").text
    as_user(administrator).post(address, {"base": 1})
    assert "9.2 Lesson 9.2 was withdrawn" in ines.get(f"/classes/{school.pk}/").text


def test_a_copy_asks_about_private_questions_whose_keys_were_released(school, ines, alice):
    exam, address = find_schedule(school, EXAM), f"/classes/{school.pk}/copy/"
    attempt = lifecycle.begin(alice, exam.quiz, school)
    lifecycle.submit(attempt.pk, alice, attempt.submit_key, {})

    def copy(name, choice=""):
        sent = {"name": name, "opens_on": "2037-10-05", "time_zone": "UTC", "do": "copy"}
        sent |= {"previewed": "2037-10-05 UTC", f"released-{exam.pk}": choice}
        said = ines.post(address, sent).text
        made = SchoolClass.objects.filter(name=name).first()
        return made.quiz_schedules.filter(quiz=exam.quiz).exists() if made else said

    assert copy("Before the release") is True
    school.quiz_schedules.filter(pk=exam.pk).update(released_at=march(17))
    assert "has 1 private question whose answer" in copy("Undecided")
    assert (copy("Kept", "keep"), copy("Dropped", "drop")) == (True, False)
