"""Sections with their dates and assistants, accommodations, and the copy for next term."""

import datetime
from decimal import Decimal
from zoneinfo import ZoneInfo

import pytest
from django.urls import reverse
from django.utils import timezone

from academy.classes import join_requests, matching, members, roster, roster_import, sections
from academy.classes.models import JoinMethod, Membership, Role, SchoolClass
from academy.gradebook import categories, columns, consistency, grid, letters
from academy.gradebook.models import Category
from academy.learning.agendas import list_agendas
from academy.learning.paths import Path
from academy.planning import copies, section_dates
from academy.planning.models import Item
from academy.planning.shifts import Shift
from academy.quiz_management import releases, scheduling
from academy.quizzes.attempts import lifecycle
from academy.quizzes.attempts.lifecycle import Sent
from academy.quizzes.marking import marks
from academy.quizzes.models import Attempt
from academy.quizzes.schedules import policy, rule_warnings
from academy.site.refusals import Refused
from lessons.models import Quiz
from lessons.publishing import revisions
from tests.quiz_source import VOTES, quiz_of

pytestmark = [pytest.mark.slow, pytest.mark.django_db, pytest.mark.clock("2027-01-04")]
BERLIN = ZoneInfo("Europe/Berlin")
FEEDBACK = "Two majorities"


def ahead(**time):
    return timezone.now() + datetime.timedelta(**time)


def berlin(*wall):
    return datetime.datetime(*wall, tzinfo=BERLIN).astimezone(datetime.UTC)


def page(response):
    assert response.status_code == 200
    return response.content.decode()


def dates(opens_at=None, due_at=None, closes_at=None):
    return {"opens_at": opens_at, "due_at": due_at, "closes_at": closes_at}


def handed_in(user, schedule):
    made = lifecycle.begin(user, schedule.quiz, schedule.school_class)
    lifecycle.submit(made.pk, user, made.submit_key, {1: Sent(answer="b", base_rev=0)})
    assert marks.grade(made.pk)
    return Attempt.objects.get(pk=made.pk)


@pytest.fixture
def ines(as_user, instructor):
    return as_user(instructor)


@pytest.fixture
def school(taught, alice, bob):
    return taught(alice, bob, time_zone="Europe/Berlin")


@pytest.fixture
def evening(school, alice):
    """A section with Alice in it."""
    made = sections.add(school, "Evening")
    sections.move(made, [Membership.objects.get(user=alice).pk], into=True)
    return made


@pytest.fixture
def scheduled(school, lesson_source):
    revisions.take_file(lesson_source(extra=quiz_of(VOTES)))

    def make(**rules):
        worth = {"points": Decimal(100), "weight": Decimal(1)}
        return scheduling.set_quiz(school, Quiz.objects.get(), rules=rules, **worth)

    return make


# --- sections ---


@pytest.mark.quick
def test_a_section_takes_a_quiz_at_its_own_time(ines, school, evening, scheduled, alice, bob):
    schedule = scheduled(closes_at=ahead(hours=-1), results="closed")
    address = f"/classes/{school.pk}/sections/{evening.pk}/quizzes/{schedule.pk}/"
    assert "needs one too" in ines.post(address, dates("", "", "")).content.decode()
    typed = dates("", "", f"{ahead(days=2):%Y-%m-%d}T12:00")
    assert "own dates" in page(ines.post(address, typed, follow=True))
    closes = evening.quiz_dates.get().closes_at
    assert lifecycle.begin(alice, schedule.quiz, school).deadline_at == closes
    with pytest.raises(Refused, match="closed"):
        lifecycle.begin(bob, schedule.quiz, school)
    # Bob's quiz has closed, but he must not be able to tell Alice the answers.
    assert not policy.for_user(schedule, bob).shows("key", ahead())
    assert policy.for_user(schedule, bob).solutions_at == closes + datetime.timedelta(
        seconds=schedule.grace_s
    )
    assert [one.deadline for one in list_agendas(Path(alice))[0].assignments] == [closes]
    ines.post(address, {"do": "back"})
    assert Attempt.objects.get().is_over and policy.for_user(schedule, bob).shows("key", ahead())


def test_a_change_of_section_can_forgive_work_but_never_makes_it_late(
    school, evening, scheduled, bob
):
    schedule = scheduled(due_at=ahead(hours=-1), late=[[24, 50]])
    school.memberships.update(joined_at=ahead(days=-1))
    section_dates.change(schedule, evening, dates(due_at=ahead(days=1)))
    handed_in(bob, schedule)
    assert grid.build_grid(school).rows[1].points == [50]
    Membership.objects.filter(user=bob).update(student_number="7")
    upload(school, "username,student number,section\nbob,7,evening")
    assert grid.build_grid(school).rows[1].points == [100]
    sections.delete(evening)
    assert grid.build_grid(school).rows[1].points == [100]
    assert not consistency.check_class(school).differences


def test_an_override_is_measured_against_the_section(evening, scheduled, alice, instructor):
    schedule, between = scheduled(closes_at=ahead(days=1)), ahead(days=2)
    section_dates.change(schedule, evening, dates(closes_at=ahead(days=3)))
    scheduling.override(schedule, alice, actor=instructor, reason="Away", closes_at=between)
    assert policy.for_user(schedule, alice).closes_at == between


def test_the_gradebook_is_filtered_and_opens_on_an_assistants_section(
    ines, as_user, school, evening, scheduled, person, alice
):
    scheduled()
    tara = members.enrol(school, person("tara"), JoinMethod.CODE)[0]
    members.set_role(tara, Role.ASSISTANT)
    ines.post(
        f"/classes/{school.pk}/sections/{evening.pk}/", {"name": "Late", "assistants": tara.pk}
    )
    book = f"/classes/{school.pk}/gradebook/"

    def shown(client, query=""):
        return [row.name for row in client.get(book + query).context["rows"]]

    assert shown(ines) == shown(as_user(tara.user), "?section=all") == ["alice", "bob"]
    assert shown(as_user(tara.user)) == shown(ines, f"?section={evening.pk}") == ["alice"]
    assert shown(ines, "?section=none") == ["bob"]
    assert "bob" not in page(ines.get(f"{book}grades.csv?section={evening.pk}"))
    assert "for your section" in page(as_user(alice).get(f"/classes/{school.pk}/"))
    assert "assisted by tara" in page(ines.get(f"/classes/{school.pk}/sections/"))


def test_only_instructors_plan(as_user, ines, taught, school, evening, scheduled, person, alice):
    tara = members.enrol(school, person("tara"), JoinMethod.CODE)[0]
    members.set_role(tara, Role.ASSISTANT)
    own, section = Membership.objects.get(user=alice).pk, f"sections/{evening.pk}/"
    of_rows = [f"members/{own}/details/", section]
    of_rows += [f"{section}quizzes/", f"{section}quizzes/{scheduled().pk}/"]
    clients = [ines, *map(as_user, (tara.user, alice, person("charlie")))]
    for path in ["copy/", "sections/", "exceptions/", *of_rows]:
        codes = [one.get(f"/classes/{school.pk}/{path}").status_code for one in clients]
        assert codes == [200, 403, 403, 404], path
    for path in (f"{section}students/", f"{section}delete/"):
        codes = [one.post(f"/classes/{school.pk}/{path}").status_code for one in clients[1:]]
        assert codes == [403, 403, 404], path
    other = taught(name="Other")
    assert {ines.get(f"/classes/{other.pk}/{path}").status_code for path in of_rows} == {404}
    foreign = {"section": sections.add(other, "Foreign").pk}
    assert ines.post(f"/classes/{school.pk}/members/{own}/details/", foreign).status_code == 422
    ines.post(f"/classes/{school.pk}/members/{own}/details/", {"student_number": "007"})
    assert Membership.objects.values_list("student_number", "section").get(pk=own) == ("007", None)


# --- accommodations ---


@pytest.mark.quick
def test_an_accommodation_holds_for_later_quizzes_and_attempts_in_progress(
    ines, school, scheduled, alice, bob, instructor
):
    address = f"/classes/{school.pk}/exceptions/{Membership.objects.get(user=alice).pk}/"
    ines.post(address, {"time_factor": "1,5", "extra_attempts": "1"})
    schedule = scheduled(time_limit_s=3600, attempts_max=1)

    def limits(user):
        rules = policy.for_user(schedule, user)
        return rules.time_limit_s, rules.attempts_max

    assert (limits(alice), limits(bob)) == ((5400, 2), (3600, 1))
    attempt = lifecycle.begin(alice, schedule.quiz, school)
    assert "2 times the time" in page(ines.post(address, {"time_factor": "2"}, follow=True))
    attempt.refresh_from_db()
    assert attempt.deadline_at - attempt.started_at == datetime.timedelta(hours=2)
    for factor, seconds in (("1.5", 7200), ("3", 10800)):  # the longer time, never the product
        scheduling.override(
            schedule, alice, actor=instructor, reason="R", time_factor=Decimal(factor)
        )
        assert limits(alice) == (seconds, 1)
    assert ines.post(address, {"time_factor": "0.5"}).status_code == 422


def test_a_time_factor_is_read_as_it_was_meant(ines, school, alice):
    address = f"/classes/{school.pk}/exceptions/{Membership.objects.get(user=alice).pk}/"
    for typed, factor in {"2x": "2", "1,5": "1.5", "3×": "3", "× 1,25": "1.25"}.items():
        ines.post(address, {"time_factor": typed})
        assert Membership.objects.get(user=alice).time_factor == Decimal(factor)
    for typed in ("x", "double"):
        assert "a number from 1 to 5" in ines.post(address, {"time_factor": typed}).text


@pytest.fixture
def invited(ines, school):
    """Mia is on the roster without an account, and has an accommodation."""
    upload(school, "name,username,email,student number\nMia Meier,mia,mia@example.org,0042")
    invitation = school.invitations.get()
    listed = f"/classes/{school.pk}/exceptions/"
    assert f'value="invited-{invitation.pk}">Mia Meier' in page(ines.get(listed))
    address = ines.get(listed, {"student": f"invited-{invitation.pk}"}).url
    ines.post(address, {"time_factor": "1.5", "extra_attempts": "1"})
    assert "1 extra attempt, as soon as they join" in page(ines.get(listed))
    return invitation


def upload(school, text):
    roster_import.apply(school, roster.read(text).rows)


def join_by_link(school, person):
    [(_, token)] = members.make_links(school, school.invitations.all())
    return members.join_by_link(person("m2"), token)[0]


def join_by_code(school, person, name="Mia"):
    """An instructor lets them in, and confirms the guess if there is one."""
    request, _ = members.join_by_code(person(name), school.join_code)
    [applicant] = join_requests.list_applicants(school, matching.guess_lines(school))
    join_requests.let_in(school, {request.pk: applicant.likely and applicant.likely.invitation.pk})
    return Membership.objects.get(user=request.user)


def join_with_a_number(school, person):
    enrolment, _ = members.enrol(school, person("m2"), JoinMethod.HAND)
    members.set_details(enrolment, {"student_number": "0042"})
    return members.agree(enrolment)


@pytest.mark.parametrize(
    "join",
    [
        pytest.param(join_by_link, marks=pytest.mark.quick),
        join_by_code,
        join_with_a_number,
    ],
)
def test_an_invited_student_has_the_accommodation_on_joining(
    school, scheduled, invited, person, join
):
    schedule = scheduled(time_limit_s=3600, attempts_max=1)
    rules = policy.for_user(schedule, join(school, person).user)
    assert (rules.time_limit_s, rules.attempts_max) == (5400, 2)


def test_a_match_by_hand_brings_the_accommodation_and_undoing_it_takes_it_away(
    school, scheduled, invited, person
):
    schedule, enrolment = scheduled(time_limit_s=3600), join_by_code(school, person, "m2")
    attempt = lifecycle.begin(enrolment.user, schedule.quiz, school)

    def minutes():
        attempt.refresh_from_db()
        return (attempt.deadline_at - attempt.started_at) / datetime.timedelta(minutes=1)

    def is_warned():
        return any("invitation of Mia Meier" in one for one in rule_warnings.of(schedule, ahead()))

    assert (minutes(), is_warned()) == (60, True)
    members.match(school, [(invited.pk, enrolment.pk)])
    assert (minutes(), is_warned()) == (90, False)
    members.unmatch(Membership.objects.get(pk=enrolment.pk))
    assert (minutes(), is_warned()) == (60, True)


def test_a_shared_student_number_matches_nobody(school, invited, person):
    school.invitations.create(name="Max Meier", student_number="0042")
    assert join_with_a_number(school, person).time_factor is None


def test_only_instructors_accommodate_the_invited_even_while_they_join(
    ines, as_user, school, invited, person, alice, taught
):
    path = f"exceptions/invited/{invited.pk}/"
    address, given = f"/classes/{school.pk}/{path}", {"time_factor": "2"}
    others = [as_user(one).post(address, given).status_code for one in (alice, person("charlie"))]
    assert others == [403, 404]
    assert ines.post(f"/classes/{taught(name='Other').pk}/{path}", given).status_code == 404
    assert ines.post(address, {"time_factor": "9"}).status_code == 422
    enrolment = join_by_code(school, person)
    ines.post(address, given)
    assert Membership.objects.get(pk=enrolment.pk).time_factor == 2
    assert ines.get(address).url == f"/classes/{school.pk}/exceptions/{enrolment.pk}/"


# --- next term ---


def test_a_copy_has_the_rules_and_no_people(school, evening, scheduled, instructor, bob):
    rules = {"late": [[1, 80]], "late_zone": "Europe/Berlin", "time_limit_s": 600}
    schedule = scheduled(due_at=berlin(2025, 1, 13, 18), **rules)
    section_dates.change(schedule, evening, dates(due_at=berlin(2025, 1, 14, 18)))
    releases.release(schedule, True)
    handed_in(bob, schedule)
    essay = columns.add_column(school, title="Essay", points=Decimal(50), weight=Decimal(2))
    columns.remove_column(
        columns.add_column(school, title="Gone", points=Decimal(1), weight=Decimal(1))
    )
    work = {"name": "Work", "weight": Decimal(40), "drop_lowest": 1, "columns": [essay.pk]}
    categories.save_category(Category(school_class=school), **work)
    letters.replace_scale(school, letters.parse_scale("Pass 50\nFail 0"))

    to = {"name": "Next", "opens_on": datetime.date(2025, 4, 14), "time_zone": "Europe/Berlin"}
    made = copies.copy(school, instructor, sections=True, **to)

    again, section = made.quiz_schedules.get(), made.sections.get()
    assert (again.due_at, again.released_at) == (berlin(2025, 4, 14, 18), None)
    assert {name: getattr(again, name) for name in rules} == rules
    assert again.section_dates.get(section=section).due_at == berlin(2025, 4, 15, 18)
    assert [(one.schedule, one.points, one.category) for one in made.columns.all()] == [
        (again, 100, None),
        (None, 50, made.categories.get(weight=40, drop_lowest=1)),
    ]
    assert letters.format_scale(made.letter_grades.all()) == "Pass 50\nFail 0"
    assert [one.user for one in made.memberships.all()] == [instructor]
    assert not made.gradebook_events.exists() and not made.attempts.exists()
    assert not SchoolClass.objects.get(pk=school.pk).archived
    Quiz.objects.update(is_asked=False)
    with pytest.raises(Refused, match="You already have a class “Next”"):
        copies.copy(school, instructor, **to)
    bare = copies.copy(school, instructor, **to | {"name": "Bare"})
    assert [str(one) for one in bare.columns.all()] == ["Essay"]
    assert not (bare.quiz_schedules.exists() or bare.sections.exists())


@pytest.mark.parametrize(
    ("days", "due", "expected"),
    [
        (7, (12, 0), ["2027-03-28 03:30+02:00", "2027-03-28 12:00+02:00"]),  # 02:30 is skipped
        (7, (3, 15), ["2027-03-28 03:30+02:00", "2027-03-28 04:15+02:00"]),  # and stays first
        (224, (3, 15), ["2027-10-31 02:30+02:00", "2027-10-31 03:15+01:00"]),  # it comes twice
    ],
)
def test_a_date_that_lands_in_a_clock_change(days, due, expected):
    row = Item(opens_at=berlin(2027, 3, 21, 2, 30), due_at=berlin(2027, 3, 21, *due))
    moved = Shift(days=days, source=BERLIN, target=BERLIN).dates(row).values()
    assert [at.astimezone(BERLIN).isoformat(" ", "minutes") for at in moved] == expected


def test_students_of_an_archived_class_keep_their_results_while_its_copy_runs(
    as_user, school, scheduled, instructor, alice
):
    hers = handed_in(alice, scheduled(results="closed"))
    today = {"opens_on": ahead(days=-1).date(), "time_zone": "UTC"}
    copies.copy(school, instructor, name="Next", archive=True, **today)
    assert "100 of 100" in page(as_user(alice).get(f"/classes/{school.pk}/marks/"))
    assert FEEDBACK in page(as_user(alice).get(reverse("quizzes:attempt", args=[hers.pk])))


def test_a_copy_has_only_dates_that_were_previewed(ines, school, scheduled):
    scheduled(due_at=ahead(days=1))
    day, address = ahead(days=100).date(), f"/classes/{school.pk}/copy/"
    form = {"name": "Next", "opens_on": day, "time_zone": "UTC", "do": "copy"}
    again = page(ines.post(address, form | {"previewed": f"{day} Europe/Berlin"}))
    assert "no copy was created" in again
    assert f'name="previewed" value="{day} UTC"' in again
    assert ines.post(address, form | {"previewed": f"{day} UTC"}).status_code == 302
    assert SchoolClass.objects.filter(name="Next").count() == 1
