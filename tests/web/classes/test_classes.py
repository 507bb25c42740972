"""Classes: joining, invitations, dates on the class's clock, leaving and archiving."""

import datetime
import re
from zoneinfo import ZoneInfo

import pytest
from django.core.exceptions import ValidationError
from django.utils import timezone

from academy.accounts import guests
from academy.accounts.models import User
from academy.classes import access, codes, members, time_zones
from academy.classes.models import Invitation, JoinMethod, Membership, Role, SchoolClass
from academy.site.refusals import Refused
from labs import runs

pytestmark = [pytest.mark.slow, pytest.mark.django_db, pytest.mark.clock("2027-01-04")]
NEW = {
    "name": "Systems",
    "time_zone": "Europe/Berlin",
    "opens_on": "2027-01-11",
    "closes_on": "2027-04-30",
}
BERLIN = ZoneInfo("Europe/Berlin")
HEAD = "username,email,name\n"


@pytest.fixture
def school(taught):
    return taught(time_zone="Europe/Berlin")


@pytest.fixture
def ines(as_user, instructor):
    return as_user(instructor)


def page(response):
    return response.content.decode()


def apply(client, school, text):
    return client.post(f"/classes/{school.pk}/roster/", {"text": text, "do": "apply"}, follow=True)


# --- opening ---


def test_who_is_in_no_class_reads_how_to_come_into_one(ines, as_user, alice):
    assert "To teach a class, choose “Create a class”" in page(ines.get("/classes/"))
    assert "ask your instructor for a code or a link" in page(as_user(alice).get("/classes/"))


def test_a_teacher_who_is_called_by_the_role_has_it_said_once(
    ines, as_user, alice, instructor, school
):
    members.enrol(school, alice, JoinMethod.CODE)
    members.agree(school.memberships.get(user=alice))
    User.objects.filter(pk=instructor.pk).update(username="instructor", first_name="", last_name="")
    assert "<li>The instructor</li>" in page(as_user(alice).get(f"/classes/{school.pk}/"))
    assert "Students see you as “instructor”" in page(ines.get(f"/classes/{school.pk}/people/"))


@pytest.mark.quick
def test_an_instructor_opens_a_class_and_is_in_it(ines, instructor):
    response = ines.post("/classes/new/", NEW, follow=True)
    school = SchoolClass.objects.get()
    assert (school.created_by, school.time_zone) == (instructor, "Europe/Berlin")
    enrolment = Membership.objects.get()
    assert (enrolment.user, enrolment.role, enrolment.how) == (
        instructor,
        Role.INSTRUCTOR,
        JoinMethod.HAND,
    )
    assert codes.spelled(school.join_code) in page(response)


@pytest.mark.parametrize(
    ("wrong", "said"),
    [
        ({"name": ""}, "required"),
        ({"name": "x" * 121}, "at most 120"),
        ({"time_zone": "Mars/Olympus"}, "There is no time zone"),
        ({"time_zone": "../../etc/passwd"}, "There is no time zone"),
        ({"opens_on": "2027-05-01"}, "comes before the first"),
        ({"closes_on": "soon"}, "year-month-day"),
    ],
)
def test_a_class_that_cannot_be_says_why(ines, wrong, said):
    assert said in page(ines.post("/classes/new/", NEW | wrong))
    assert not SchoolClass.objects.exists()


@pytest.mark.parametrize(
    ("typed", "meant"),
    [("london", "Europe/London"), ("america/new york", "America/New_York"), ("utc", "UTC")],
)
def test_a_time_zone_is_found_by_its_city_in_any_case(ines, typed, meant):
    ines.post("/classes/new/", NEW | {"time_zone": typed})
    assert SchoolClass.objects.get().time_zone == meant


# --- joining by code ---


def test_a_student_joins_by_code_however_it_is_typed(as_user, alice, school):
    typed = f" {codes.spelled(school.join_code).lower()} "
    response = as_user(alice).post("/classes/join/", {"code": typed}, follow=True)
    assert "You are in Systems." in page(response)
    enrolment = Membership.objects.get(user=alice)
    assert (enrolment.role, enrolment.how) == (Role.STUDENT, JoinMethod.CODE)
    again = page(as_user(alice).post("/classes/join/", {"code": typed}, follow=True))
    assert "You were in Systems already" in again
    assert Membership.objects.filter(user=alice).count() == 1


def test_an_instructor_who_types_the_code_stays_instructor(ines, school, instructor):
    ines.post("/classes/join/", {"code": school.join_code})
    assert Membership.objects.get(user=instructor).role == Role.INSTRUCTOR


def test_every_code_that_opens_nothing_gets_the_same_answer(as_user, alice, school, taught):
    expired, off, over = taught(name="Expired"), taught(name="Off"), taught(name="Over")
    SchoolClass.objects.filter(pk=expired.pk).update(
        code_expires_at=timezone.now() - datetime.timedelta(seconds=1)
    )
    old = off.join_code
    members.switch_code_off(off)
    over_code = over.join_code
    members.archive(over)
    client = as_user(alice)
    said = set()
    for code in ("ABCDEFGH", "x", "", "\N{SNOWMAN}" * 40, expired.join_code, old, over_code):
        response = client.post("/classes/join/", {"code": code})
        said.add(
            (
                response.status_code,
                re.sub(r'value="[^"]*"', "", page(response).split("<main")[1].split("</main>")[0]),
            )
        )
    assert len(said) == 1
    assert "No class uses this code now" in said.pop()[1]
    assert not Membership.objects.filter(user=alice).exists()


def test_guessing_codes_is_slowed_down(as_user, alice, settings):
    settings.ACCOUNT_RATE_LIMITS = {"join_class": "3/m/user"}
    client = as_user(alice)
    assert [client.post("/classes/join/", {"code": "ABCDEFGH"}).status_code for _ in range(5)] == [
        200,
        200,
        200,
        429,
        429,
    ]
    assert client.get("/classes/join/").status_code == 200


@pytest.mark.parametrize("who", ["guest", "nobody"])
def test_without_an_account_one_is_asked_to_sign_up_first_and_comes_back(client, school, who):
    if who == "guest":
        client.post("/accounts/guest/")
    found = page(client.post("/classes/join/", {"code": school.join_code}))
    assert "You need an account to join a class" in found
    assert f"/accounts/signup/?next=/classes/join/%3Fcode%3D{school.join_code}" in found
    assert Membership.objects.count() == 1
    password = "correct-horse-9"
    form = {
        "username": "carol",
        "email": "",
        "password1": password,
        "password2": password,
        "next": f"/classes/join/?code={school.join_code}",
    }
    response = client.post("/accounts/signup/", form, follow=True)
    assert f'value="{school.join_code}"' in page(response)
    client.post("/classes/join/", {"code": school.join_code})
    assert Membership.objects.filter(user__username="carol", school_class=school).exists()


def test_a_look_at_the_page_joins_nothing(as_user, alice, school):
    as_user(alice).get(f"/classes/join/?code={school.join_code}")
    assert not Membership.objects.filter(user=alice).exists()


def test_a_new_code_ends_the_old_one(ines, school, as_user, alice):
    old = school.join_code
    ines.post(f"/classes/{school.pk}/code/", {"do": "new", "expires_at": ""})
    school.refresh_from_db()
    assert school.join_code != old
    as_user(alice).post("/classes/join/", {"code": old})
    assert not Membership.objects.filter(user=alice).exists()
    ines.post(f"/classes/{school.pk}/code/", {"do": "off"})
    school.refresh_from_db()
    assert school.join_code is None


def test_a_code_does_not_expire_in_the_past(ines, school):
    old = school.join_code
    response = ines.post(
        f"/classes/{school.pk}/code/", {"do": "new", "expires_at": "2020-01-01T10:00"}, follow=True
    )
    assert "20 years" in page(response) or "has passed" in page(response)
    school.refresh_from_db()
    assert school.join_code == old


def test_a_code_is_drawn_from_letters_that_cannot_be_mistaken():
    drawn = {codes.new_code() for _ in range(200)}
    assert len(drawn) == 200
    assert not set("".join(drawn)) & set("ILO01")
    assert all(codes.read(codes.spelled(code)) == code for code in drawn)


def test_the_door_gives_no_enrolment_to_a_guest_or_to_an_account_that_is_switched_off(
    school, person
):
    for nobody in (guests.new_guest(), person("off", is_active=False)):
        with pytest.raises(Refused):
            members.enrol(school, nobody, JoinMethod.CODE)


def test_a_full_class_says_so(as_user, alice, school, monkeypatch):
    monkeypatch.setattr(members, "MEMBERS_MAX", 1)
    assert "full" in page(as_user(alice).post("/classes/join/", {"code": school.join_code}))


# --- asked by others ---


def test_who_is_put_in_by_others_is_asked_and_gives_nothing_away_until_they_agree(
    ines, instructor, as_user, alice, school
):
    run = runs.create(alice, "raft")
    ines.post(f"/classes/{school.pk}/members/", {"username": "alice", "role": "student"})
    enrolment = Membership.objects.get(user=alice)
    assert enrolment.agreed_at is None
    assert not access.students_of(instructor).exists()
    assert not access.may_watch(instructor, run)
    assert ines.get(f"/classes/{school.pk}/members/{enrolment.pk}/runs/").status_code == 404
    assert "invited, no reply yet" in page(ines.get(f"/classes/{school.pk}/people/"))
    client = as_user(alice)
    assert client.get(f"/classes/{school.pk}/").status_code == 404
    assert "You are invited to join" in page(client.get("/classes/"))
    client.post(f"/classes/{school.pk}/answer/", {"do": "agree"})
    assert access.may_watch(instructor, run)
    assert [one.user for one in access.students_of(instructor)] == [alice]
    assert "You are invited to join" not in page(client.get("/classes/"))


def test_who_is_asked_may_decline(as_user, alice, school):
    members.enrol(school, alice, JoinMethod.HAND)
    as_user(alice).post(f"/classes/{school.pk}/answer/", {"do": "decline"})
    assert not Membership.objects.filter(user=alice).exists()


def test_nobody_answers_for_somebody_else_or_twice(ines, as_user, alice, bob, school):
    members.enrol(school, alice, JoinMethod.HAND)
    assert as_user(bob).post(f"/classes/{school.pk}/answer/", {"do": "agree"}).status_code == 404
    assert ines.post(f"/classes/{school.pk}/answer/", {"do": "decline"}).status_code == 404
    assert as_user(alice).get(f"/classes/{school.pk}/answer/").status_code == 405
    assert Membership.objects.get(user=alice).agreed_at is None


def test_who_is_asked_and_types_the_code_has_agreed(as_user, alice, school):
    members.enrol(school, alice, JoinMethod.HAND)
    as_user(alice).post("/classes/join/", {"code": school.join_code})
    assert Membership.objects.get(user=alice).agreed_at is not None


# --- invitations ---


@pytest.fixture
def link(ines, school):
    apply(ines, school, HEAD + ",grace@example.org,Grace\n")
    found = page(ines.post(f"/classes/{school.pk}/invitations/links/"))
    return re.search(r"http://testserver(/classes/invited/[^<]+)", found)[1]


def test_an_import_ends_with_links_and_a_second_one_keeps_them(ines, school, as_user, alice):
    address, text = f"/classes/{school.pk}/roster/", HEAD + ",grace@example.org,Grace\n"
    assert 'name="with_links"' in page(ines.post(address, {"text": text}))
    links = []
    for roster in (text, text + ",ada@example.org,Ada\n"):
        response = ines.post(address, {"text": roster, "do": "apply", "with_links": "1"})
        assert "no-store" in response["Cache-Control"]
        links += re.findall(r"http://testserver(/classes/invited/[^<]+)", page(response))
    assert [as_user(alice).get(link).status_code for link in links] == [200, 200]


def test_missing_links_are_offered_only_while_some_are_missing(ines, school):
    apply(ines, school, HEAD + ",grace@example.org,Grace\n")
    assert "Create the missing links" in page(ines.get(f"/classes/{school.pk}/people/"))
    ines.post(f"/classes/{school.pk}/invitations/links/")
    assert "Create the missing links" not in page(ines.get(f"/classes/{school.pk}/people/"))


def test_an_invitation_makes_one_enrolment_for_whoever_opens_it_first(
    as_user, alice, bob, link, school
):
    assert "This class has a place for Grace" in page(as_user(alice).get(link))
    assert not Membership.objects.filter(user=alice).exists(), "a look changes nothing"
    as_user(alice).post(link)
    enrolment = Membership.objects.get(user=alice)
    assert (enrolment.how, enrolment.listed_as) == (JoinMethod.LINK, "Grace")
    response = as_user(bob).post(link)
    assert response.status_code == 410
    assert not Membership.objects.filter(user=bob).exists()
    found = Invitation.objects.get()
    assert (found.used_by, found.token_hash) == (enrolment, None)


def test_only_the_hash_of_a_link_is_kept(link):
    token = link.split("/")[3]
    kept = Invitation.objects.get()
    assert kept.token_hash == codes.token_hash(token)
    assert token not in repr(kept.__dict__)


def test_a_link_dies_by_age_by_a_new_one_by_withdrawal_and_with_the_class(
    ines, as_user, alice, link, school
):
    client = as_user(alice)
    Invitation.objects.update(token_expires_at=timezone.now())
    assert client.post(link).status_code == 410
    Invitation.objects.update(token_expires_at=timezone.now() + datetime.timedelta(days=1))
    assert client.get(link).status_code == 200
    members.archive(school)
    assert client.post(link).status_code == 410
    members.take_out_of_archive(school)
    assert client.get(link).status_code == 200
    ines.post(
        f"/classes/{school.pk}/invitations/links/", {"invitation": Invitation.objects.get().pk}
    )
    assert client.post(link).status_code == 410
    ines.post(f"/classes/{school.pk}/invitations/{Invitation.objects.get().pk}/withdraw/")
    assert not Invitation.objects.exists()
    assert not Membership.objects.filter(user=alice).exists()


@pytest.mark.parametrize("asked", ["999", "²", "x", "9" * 30])
def test_a_link_for_an_invitation_that_is_not_there_is_not_made(ines, school, asked):
    assert ines.post(
        f"/classes/{school.pk}/invitations/links/", {"invitation": asked}
    ).status_code in (200, 404)


def test_a_guest_with_a_link_is_asked_to_sign_up(client, link):
    client.post("/accounts/guest/")
    response = client.post(link)
    assert "You need an account to join" in page(response)
    assert response["Referrer-Policy"] == "same-origin"
    assert Membership.objects.count() == 1


# --- dates ---


@pytest.mark.parametrize(
    ("zone", "wall", "utc"),
    [
        ("Europe/Berlin", "2027-03-28 01:59", "2027-03-28 00:59"),
        ("Europe/Berlin", "2027-03-28 03:00", "2027-03-28 01:00"),
        ("Asia/Kolkata", "2027-01-01 00:00", "2026-12-31 18:30"),
        ("Australia/Lord_Howe", "2027-04-04 01:45", "2027-04-03 14:45"),  # put back by half an hour
        ("UTC", "2027-01-01 00:00", "2027-01-01 00:00"),
    ],
)
def test_wall_clocks_become_moments(zone, wall, utc):
    at = time_zones.moment(datetime.datetime.fromisoformat(wall), ZoneInfo(zone))
    assert at == datetime.datetime.fromisoformat(utc).replace(tzinfo=datetime.UTC)


def test_every_hour_of_a_year_is_a_moment_or_a_gap_and_comes_back_as_it_was():
    wall, gaps = datetime.datetime(2027, 1, 1), 0
    while wall.year == 2027:
        try:
            assert time_zones.moment(wall, BERLIN).astimezone(BERLIN).replace(tzinfo=None) == wall
        except ValidationError:
            gaps += 1
        wall += datetime.timedelta(minutes=30)
    assert gaps == 2


# --- people ---


def test_an_instructor_adds_one_by_name_and_takes_them_out_again(ines, school, alice):
    ines.post(f"/classes/{school.pk}/members/", {"username": "Alice", "role": "assistant"})
    enrolment = Membership.objects.get(user=alice)
    assert (enrolment.role, enrolment.how) == (Role.ASSISTANT, JoinMethod.HAND)
    assert "There is no account with this name" in page(
        ines.post(
            f"/classes/{school.pk}/members/", {"username": "zoe", "role": "student"}, follow=True
        )
    )
    ines.post(f"/classes/{school.pk}/members/{enrolment.pk}/", {"do": "remove"})
    assert not Membership.objects.filter(user=alice).exists()


@pytest.mark.quick
def test_the_only_instructor_stays(ines, school, instructor):
    enrolment = Membership.objects.get(user=instructor)
    for path, data in (
        (f"members/{enrolment.pk}/", {"do": "remove"}),
        (f"members/{enrolment.pk}/", {"role": "student"}),
        ("leave/", {}),
    ):
        assert "only instructor" in page(
            ines.post(f"/classes/{school.pk}/{path}", data, follow=True)
        )
    enrolment.refresh_from_db()
    assert enrolment.role == Role.INSTRUCTOR


@pytest.mark.parametrize("role", ["", "admin", "student'--"])
def test_a_role_that_does_not_exist_is_not_given(ines, school, alice, role):
    enrolment, _ = members.enrol(school, alice, JoinMethod.CODE)
    assert "There is no role" in page(
        ines.post(f"/classes/{school.pk}/members/{enrolment.pk}/", {"role": role}, follow=True)
    )


def test_an_enrolment_in_another_class_is_not_changed_from_here(ines, school, taught, alice):
    other = taught(alice, name="Other")
    enrolment = Membership.objects.get(user=alice)
    assert (
        ines.post(f"/classes/{school.pk}/members/{enrolment.pk}/", {"do": "remove"}).status_code
        == 404
    )
    assert other.memberships.filter(user=alice).exists()


def test_a_student_leaves_and_keeps_the_runs(as_user, school, alice):
    members.enrol(school, alice, JoinMethod.CODE)
    run = runs.create(alice, "raft")
    as_user(alice).post(f"/classes/{school.pk}/leave/")
    assert not Membership.objects.filter(user=alice).exists()
    assert as_user(alice).get(f"/classes/{school.pk}/").status_code == 404
    run.refresh_from_db()
    assert run.owner == alice


def test_nobody_leaves_by_a_look(as_user, school, alice):
    members.enrol(school, alice, JoinMethod.CODE)
    for path in ("leave/", "archive/", "code/", "members/"):
        assert as_user(alice).get(f"/classes/{school.pk}/{path}").status_code == 405
    assert Membership.objects.filter(user=alice).exists()


def test_an_archived_class_is_read_and_not_changed(ines, school, as_user, alice):
    members.enrol(school, alice, JoinMethod.CODE)
    code = school.join_code
    ines.post(f"/classes/{school.pk}/archive/", {"do": "archive"})
    assert "This class is archived" in page(as_user(alice).get(f"/classes/{school.pk}/"))
    for path in ("settings/", "plan/start/", "roster/"):
        assert ines.post(f"/classes/{school.pk}/{path}").status_code == 404
    assert ">Unarchive<" in page(ines.get(f"/classes/{school.pk}/settings/"))
    ines.post(f"/classes/{school.pk}/archive/", {"do": "back"})
    school.refresh_from_db()
    assert (school.archived, school.join_code) == (False, None)
    with pytest.raises(Refused):
        members.join_by_code(alice, code)


def test_a_student_sees_no_roster(as_user, school, alice, bob):
    members.enrol(school, alice, JoinMethod.CODE)
    members.enrol(school, bob, JoinMethod.CODE)
    found = page(as_user(alice).get(f"/classes/{school.pk}/"))
    assert "ines, instructor" in found
    assert "bob" not in found
    assert codes.spelled(school.join_code) not in found


def test_staff_see_the_runs_of_a_student_to_watch(ines, school, alice, as_user):
    enrolment, _ = members.enrol(school, alice, JoinMethod.CODE)
    run = runs.create(alice, "raft")
    assert f"/runs/{run.pk}/" in page(
        ines.get(f"/classes/{school.pk}/members/{enrolment.pk}/runs/")
    )
    assert ines.get(f"/runs/{run.pk}/").status_code == 200
    for path in ("delete/", "name/", "export/"):
        answer = (
            ines.get(f"/runs/{run.pk}/{path}")
            if path == "export/"
            else ines.post(f"/runs/{run.pk}/{path}")
        )
        assert answer.status_code == 404
    assert ines.post(f"/runs/{run.pk}/share/").status_code in (403, 404)
    members.archive(school)
    assert ines.get(f"/classes/{school.pk}/members/{enrolment.pk}/runs/").status_code == 403
    assert ines.get(f"/runs/{run.pk}/").status_code == 404


# --- guests ---


def test_what_a_guest_had_anywhere_goes_with_them_to_their_account(school, alice, taught):
    """A guest joins nothing by itself; what is theirs by other ways moves, and where the account
    has its own, that stays.
    """
    guest, other = guests.new_guest(), taught(name="Other")
    Membership.objects.create(
        school_class=school, user=guest, how=JoinMethod.HAND, listed_as="guest's"
    )
    Membership.objects.create(
        school_class=school, user=alice, how=JoinMethod.CODE, role=Role.ASSISTANT
    )
    Membership.objects.create(school_class=other, user=guest, how=JoinMethod.HAND)
    run = runs.create(guest, "raft")
    guests.adopt(guest, alice)
    assert {
        (enrolment.school_class, enrolment.how, enrolment.role)
        for enrolment in alice.memberships.all()
    } == {
        (school, JoinMethod.CODE, Role.ASSISTANT),
        (other, JoinMethod.HAND, Role.STUDENT),
    }
    run.refresh_from_db()
    assert run.owner == alice
    assert not User.objects.filter(is_guest=True).exists()


def test_every_table_that_points_at_a_user_is_thought_of():
    names = {relation.related_model._meta.label for relation in guests.relations()}
    assert {"labs.Run", "classes.Membership", "lessons.LessonRevision"} <= names
    assert not {name for name in names if name.startswith(("account.", "admin.", "audit."))}
