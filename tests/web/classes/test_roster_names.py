"""Who of a class is who on its roster, what the class calls them, and the links of those who are
not there yet.
"""

import csv
import datetime
import io
import re

import pytest

from academy.audit.models import Entry
from academy.classes import matching, members
from academy.classes.models import Invitation, JoinMethod, Membership, Role
from academy.gradebook import cell_values
from academy.insight import measures
from academy.quizzes.attempts import lifecycle
from academy.quizzes.models import QuizSchedule
from lessons.models import Quiz
from lessons.publishing import revisions
from tests.quiz_source import VOTES, quiz_of

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
HEAD = "username,email,name\n"


@pytest.fixture
def school(taught):
    return taught(time_zone="Europe/Berlin")


@pytest.fixture
def ines(as_user, instructor):
    return as_user(instructor)


@pytest.fixture
def helper(person, school):
    """A teaching assistant of the class."""
    user = person("tom")
    members.set_role(members.enrol(school, user, JoinMethod.CODE)[0], Role.ASSISTANT)
    return user


def page(response):
    """As it is read: without markup, every run of space one."""
    return re.sub(r"\s+", " ", re.sub(r"<[^>]+>", " ", response.content.decode()))


def apply(client, school, text):
    return page(
        client.post(
            f"/classes/{school.pk}/roster/", {"text": HEAD + text, "do": "apply"}, follow=True
        )
    )


def join(client, school):
    return page(client.post("/classes/join/", {"code": school.join_code}, follow=True))


def enrolment_of(school, user):
    return Membership.objects.get(school_class=school, user=user)


def rename(client, school, user, name):
    return client.post(
        f"/classes/{school.pk}/members/{enrolment_of(school, user).pk}/name/",
        {"name": name},
        follow=True,
    )


def pair(line, enrolment):
    return f"{line.pk}:{enrolment.pk}"


# --- joining by code and standing on the roster ---


def test_an_address_takes_nobodys_place_and_is_shown_to_the_instructors(
    ines, school, person, as_user, helper
):
    """Anybody can type the address of somebody else at sign-up."""
    apply(ines, school, ",mia@example.org,Mia Meier\n")
    mallory = person("mallory", email="MIA@example.org")
    members.enrol(school, mallory, JoinMethod.CODE)
    line, enrolment = Invitation.objects.get(), enrolment_of(school, mallory)
    assert (enrolment.listed_as, line.used_at) == ("", None)
    found = page(ines.get(f"/classes/{school.pk}/people/"))
    assert "Is mallory the same as Mia Meier ?" in found
    assert "MIA@example.org, joined by code, gave the same address" in found
    assert "Are these the same people" not in page(
        as_user(helper).get(f"/classes/{school.pk}/people/")
    )
    ines.post(
        f"/classes/{school.pk}/invitations/match/", {"pair": pair(line, enrolment), "do": "no"}
    )
    assert "Are these the same people" not in page(ines.get(f"/classes/{school.pk}/people/"))
    line.refresh_from_db()
    assert line.used_at is None


def test_a_guess_is_confirmed_with_one_click_and_can_be_taken_back(ines, school, person):
    apply(ines, school, ",mia@example.org,Mia Meier\n")
    mia = person("mm", email="mia@example.org")
    members.enrol(school, mia, JoinMethod.CODE)
    line, enrolment = Invitation.objects.get(), enrolment_of(school, mia)
    said = page(
        ines.post(
            f"/classes/{school.pk}/invitations/match/",
            {"pair": pair(line, enrolment), "do": "yes"},
            follow=True,
        )
    )
    assert "Matched 1 member with the roster." in said
    enrolment.refresh_from_db()
    line.refresh_from_db()
    assert (enrolment.listed_as, line.used_by) == ("Mia Meier", enrolment)
    ines.post(f"/classes/{school.pk}/members/{enrolment.pk}/", {"do": "unmatch"})
    enrolment.refresh_from_db()
    line.refresh_from_db()
    assert (enrolment.listed_as, line.used_by, line.used_at) == ("", None, None)
    assert not matching.guess_lines(school).undisputed, "they were told apart"


def test_equal_addresses_are_confirmed_together_but_not_where_two_gave_the_same(
    ines, school, person
):
    lines = "".join(f",s{n}@example.org,Student {n}\n" for n in range(4))
    apply(ines, school, lines)
    for n in range(4):
        members.enrol(school, person(f"x{n}", email=f"s{n}@example.org"), JoinMethod.CODE)
    members.enrol(school, person("mallory", email="s3@example.org"), JoinMethod.CODE)
    together = matching.guess_lines(school).undisputed
    assert sorted(one.person.user.username for one in together) == ["x0", "x1", "x2"]
    assert "Whose place is this?" in page(ines.get(f"/classes/{school.pk}/people/"))
    sent = re.search(
        r'name="pair" value="([^"]+ )"', ines.get(f"/classes/{school.pk}/people/").content.decode()
    )[1]
    assert sent.split() == [pair(one.invitation, one.person) for one in together]
    ines.post(f"/classes/{school.pk}/invitations/match/", {"pair": sent})
    assert [
        enrolment.listed_as
        for enrolment in Membership.objects.filter(user__username__startswith="x").order_by("user")
    ] == [
        "Student 0",
        "Student 1",
        "Student 2",
        "",
    ]


@pytest.mark.parametrize(
    ("username", "line", "alike"),
    [
        ("mia.meier", ",m@example.org,Mia Meier", True),
        ("MeierMia", ',m@example.org,"Meier, Mia"', True),
        ("jose-nunez", ",m@example.org,José Núñez", True),
        ("mia_meier", ",mia.meier@example.org,", True),
        ("mia", ",m@example.org,Mia Meier", False),
        ("li", ",li@example.org,", False),
    ],
)
def test_similar_names_are_guessed_and_never_taken(ines, school, person, username, line, alike):
    apply(ines, school, line + "\n")
    members.enrol(school, person(username), JoinMethod.CODE)
    assert [one.why for one in matching.guess_lines(school).undisputed] == (
        ["has a similar name"] if alike else []
    )
    assert Invitation.objects.get().used_at is None


def test_any_student_can_be_chosen_by_hand_for_an_invitation(ines, school, alice, bob, helper):
    apply(ines, school, ",mia@example.org,Mia Meier\n")
    enrolment, _ = members.enrol(school, alice, JoinMethod.CODE)
    line = Invitation.objects.get()
    found = page(ines.get(f"/classes/{school.pk}/invitations/{line.pk}/"))
    assert "alice" in found
    assert "tom" not in found, "an assistant is nobody of the roster"
    ines.post(f"/classes/{school.pk}/invitations/match/", {"pair": pair(line, enrolment)})
    assert enrolment_of(school, alice).listed_as == "Mia Meier"
    assert ines.get(f"/classes/{school.pk}/invitations/{line.pk}/").status_code == 404
    other, _ = members.enrol(school, bob, JoinMethod.CODE)
    said = page(
        ines.post(
            f"/classes/{school.pk}/invitations/match/", {"pair": pair(line, other)}, follow=True
        )
    )
    assert "Somebody else decided about the other invitations in the meantime" in said
    assert enrolment_of(school, bob).listed_as == ""


@pytest.mark.parametrize("sent", ["", "1", "x:y", ":", "9" * 40 + ":1", "²:²", "0:0"])
def test_a_pair_that_is_none_matches_nobody(ines, school, alice, sent):
    apply(ines, school, ",mia@example.org,Mia Meier\n")
    members.enrol(school, alice, JoinMethod.CODE)
    assert ines.post(f"/classes/{school.pk}/invitations/match/", {"pair": sent}).status_code == 302
    assert Invitation.objects.get().used_at is None


def test_a_member_and_a_line_are_in_one_pair_only(ines, school, alice, bob):
    apply(ines, school, ",mia@example.org,Mia Meier\n,otto@example.org,Otto Lang\n")
    mia, otto = Invitation.objects.order_by("name")
    enrolments = [members.enrol(school, user, JoinMethod.CODE)[0] for user in (alice, bob)]
    sent = " ".join((pair(mia, enrolments[0]), pair(mia, enrolments[1]), pair(otto, enrolments[1])))
    ines.post(f"/classes/{school.pk}/invitations/match/", {"pair": sent})
    assert [enrolment_of(school, user).listed_as for user in (alice, bob)] == [
        "Mia Meier",
        "Otto Lang",
    ]


def test_a_pair_of_another_class_matches_nobody(ines, school, taught, alice):
    other = taught(alice, name="Other")
    apply(ines, school, ",mia@example.org,Mia Meier\n")
    for place in (school, other):
        ines.post(
            f"/classes/{place.pk}/invitations/match/",
            {"pair": pair(Invitation.objects.get(), enrolment_of(other, alice))},
        )
    assert enrolment_of(other, alice).listed_as == ""


# --- links ---


def test_an_instructor_who_tries_a_link_does_not_use_it_up(ines, school, as_user, alice):
    apply(ines, school, ",mia@example.org,Mia Meier\n")
    links = ines.post(f"/classes/{school.pk}/invitations/links/").content.decode()
    link = re.search(r"http://testserver(/classes/invited/[^<]+)", links)[1]
    for found in (ines.get(link), ines.post(link)):
        assert "You teach this class, so you cannot use the link yourself" in page(found)
    as_user(alice).post(link)
    assert enrolment_of(school, alice).listed_as == "Mia Meier"


def test_who_is_in_the_class_already_closes_their_invitation_by_its_link(
    ines, school, as_user, alice
):
    members.enrol(school, alice, JoinMethod.CODE)
    apply(ines, school, ",mia@example.org,Mia Meier\n")
    links = ines.post(f"/classes/{school.pk}/invitations/links/").content.decode()
    link = re.search(r"http://testserver(/classes/invited/[^<]+)", links)[1]
    found = page(as_user(alice).get(link))
    assert (
        "You are already in this class as alice. If this invitation is for you, close it with the "
        "button. Your name in the class is then Mia Meier." in found
    )
    said = page(as_user(alice).post(link, follow=True))
    assert "You were in Systems already, as student. Its staff see you as Mia Meier." in said
    assert Membership.objects.filter(user=alice).count() == 1


# --- a roster for people who are in the class ---


def test_a_roster_updates_the_names_of_students_and_says_so_first(ines, school, alice, bob):
    members.enrol(school, alice, JoinMethod.CODE)
    members.enrol(school, bob, JoinMethod.CODE, "Bob Best")
    apply(ines, school, "alice,,\nbob,,\n")
    members.match(
        school,
        [(one.invitation.pk, one.person.pk) for one in matching.guess_lines(school).undisputed],
    )
    text = "ALICE,,Alice Liddell\nbob,,\nines,,Not Her\n"
    preview = page(ines.post(f"/classes/{school.pk}/roster/", {"text": HEAD + text}))
    assert (
        "Is in the class already, as student. The name changes from “alice” to “Alice Liddell”."
        in preview
    )
    assert (
        "Is in the class already, as instructor. Staff keep the name they have in the class."
        in preview
    )
    assert enrolment_of(school, alice).listed_as == ""
    apply(ines, school, text)
    assert [enrolment.name for enrolment in school.memberships.order_by("user__username")] == [
        "Alice Liddell",
        "Bob Best",
        "ines",
    ]


def test_a_roster_renames_who_is_invited_and_finds_who_came_by_its_line(
    ines, school, alice, as_user
):
    apply(ines, school, ",mia@example.org,Mia Maier\n")
    assert "The name changes from “Mia Maier” to “Mia Meier”." in page(
        ines.post(f"/classes/{school.pk}/roster/", {"text": HEAD + ",mia@example.org,Mia Meier\n"})
    )
    apply(ines, school, ",mia@example.org,Mia Meier\n")
    links = ines.post(f"/classes/{school.pk}/invitations/links/").content.decode()
    as_user(alice).post(re.search(r"http://testserver(/classes/invited/[^<]+)", links)[1])
    assert enrolment_of(school, alice).listed_as == "Mia Meier"
    apply(ines, school, ",MIA@example.org,Mia Meier-Bly\n")
    assert enrolment_of(school, alice).listed_as == "Mia Meier-Bly"
    assert Invitation.objects.count() == 1, "the same file can be sent again"


def test_a_line_whose_address_a_member_gave_says_so_before_it_invites(ines, school, person):
    members.enrol(school, person("mm", email="mia@example.org"), JoinMethod.CODE)
    preview = page(
        ines.post(f"/classes/{school.pk}/roster/", {"text": HEAD + ",mia@example.org,Mia Meier\n"})
    )
    assert (
        "mm, who is in the class, gave this address: say under People whether that is "
        "the same person." in preview
    )


# --- correcting a name ---


def test_a_corrected_name_is_told_to_the_student_once_and_stays_on_their_page(
    ines, helper, school, alice, as_user
):
    members.enrol(school, alice, JoinMethod.CODE, "Alice Lidell")
    client = as_user(alice)
    own = page(client.get(f"/classes/{school.pk}/"))
    assert "Your name in this class Alice Lidell" in own
    assert "ask your instructor to correct it" in own
    said = page(rename(as_user(helper), school, alice, "Alice Liddell"))
    assert "Alice Lidell is called Alice Liddell in this class from now on, and is told so." in said
    notice = "tom changed your name in Systems to Alice Liddell."
    assert notice in page(client.get("/classes/"))
    assert notice not in page(client.get("/classes/"))
    found = page(client.get(f"/classes/{school.pk}/"))
    assert notice not in found
    assert re.search(
        r"Your name in this class Alice Liddell tom changed "
        r"it on \d+ \w+ \d+.",
        found,
    )
    entry = Entry.objects.filter(content_type__model="membership").first()
    assert (entry.actor_name, entry.changes) == (
        "tom",
        {"listed_as": ["Alice Lidell", "Alice Liddell"]},
    )


def test_a_first_name_and_none_are_told_as_well(ines, school, alice, as_user):
    members.enrol(school, alice, JoinMethod.CODE)
    rename(ines, school, alice, "Al")
    assert "ines changed your name in Systems to Al." in page(as_user(alice).get("/classes/"))
    rename(ines, school, alice, "")
    assert "ines changed your name in Systems to alice." in page(as_user(alice).get("/classes/"))


def test_a_name_that_somebody_takes_by_joining_is_nobodys_change(ines, school, person, as_user):
    apply(ines, school, "mia,,Mia Meier\n")
    client = as_user(person("mia"))
    [(_, token)] = members.make_links(school, school.invitations.all())
    client.post(f"/classes/invited/{token}/")
    found = page(client.get(f"/classes/{school.pk}/"))
    assert "Your name in this class Mia Meier The staff see this name" in found
    assert "changed" not in found


@pytest.mark.parametrize("name", ["x" * 151, "a\u202eb", "a\nb\x00"])
def test_a_name_that_cannot_be_is_refused(ines, school, alice, name):
    members.enrol(school, alice, JoinMethod.CODE, "Alice")
    rename(ines, school, alice, name)
    assert enrolment_of(school, alice).listed_as == "Alice"


def test_names_are_corrected_by_the_staff_of_the_class_only(
    ines, instructor, helper, school, alice, bob, person, as_user, taught
):
    members.enrol(school, alice, JoinMethod.CODE)
    members.enrol(school, bob, JoinMethod.CODE)
    assert rename(as_user(alice), school, alice, "Queen").status_code == 403
    assert rename(as_user(alice), school, bob, "Fool").status_code == 403
    assert rename(as_user(helper), school, instructor, "Boss").status_code == 403
    assert rename(as_user(person("eve")), school, alice, "Eve").status_code == 404
    other = taught(name="Other")
    away = f"/classes/{other.pk}/members/{enrolment_of(school, alice).pk}/name/"
    assert ines.post(away, {"name": "x"}).status_code == 404
    assert (
        ines.get(f"/classes/{school.pk}/members/{enrolment_of(school, alice).pk}/name/").status_code
        == 405
    )
    members.archive(school)
    assert "archived" in page(rename(ines, school, alice, "Late"))
    assert not Membership.objects.exclude(listed_as="").exists()


def test_a_corrected_name_is_on_every_page_that_shows_the_student(
    ines, school, person, lesson_source
):
    user = person("mm", first_name="M", last_name="Meier")
    enrolment, _ = members.enrol(school, user, JoinMethod.CODE)
    assert enrolment.name == "M Meier"
    revisions.take_file(lesson_source(extra=quiz_of(VOTES)))
    schedule = QuizSchedule.objects.create(quiz=Quiz.objects.get(), school_class=school)
    column = cell_values.add_schedule(schedule)
    attempt = lifecycle.begin(user, schedule.quiz, school)
    lifecycle.submit(attempt.pk, user, attempt.submit_key, {})
    rename(ines, school, user, "Mia Meier")
    quizzes, gradebook = (
        f"/classes/{school.pk}/quizzes/{schedule.pk}/",
        f"/classes/{school.pk}/gradebook/",
    )
    pages = [
        f"/classes/{school.pk}/people/",
        f"/classes/{school.pk}/roster.csv",
        f"/classes/{school.pk}/members/{enrolment.pk}/runs/",
        f"{quizzes}attempts/",
        f"{quizzes}attempts/?who=meier",
        f"{quizzes}attempts/{attempt.pk}/",
        f"/classes/{school.pk}/exceptions/",
        f"/classes/{school.pk}/exceptions/{enrolment.pk}/",
        gradebook,
        f"{gradebook}students/{enrolment.pk}/",
        f"{gradebook}cells/{column.pk}/{enrolment.pk}/",
        f"{gradebook}columns/{column.pk}/",
        f"{gradebook}grades.csv",
    ]
    for path in pages:
        response = ines.get(path)
        assert response.status_code == 200, path
        assert "Mia Meier" in page(response), path
        assert "M Meier" not in page(response), path
    assert [(one.name, one.username) for one in measures.students(school, "9.1")[1]] == [
        ("Mia Meier", "mm")
    ]


# --- invitations as a file ---


def rows_of(response):
    return list(csv.DictReader(io.StringIO(response.content.decode("utf-8-sig"))))


def test_all_invitations_come_as_one_file_with_links_that_work(ines, school, alice, as_user):
    lines = [
        Invitation(school_class=school, name=f"Student {n:03}", email=f"s{n}@example.org")
        for n in range(450)
    ]
    Invitation.objects.bulk_create(lines)
    before = ines.post(f"/classes/{school.pk}/invitations/links/").content.decode()
    assert before.count("/classes/invited/") == 200
    assert "250 more invitations still have no link" in before
    old = re.search(r"http://testserver(/classes/invited/[^<]+)", before)[1]
    assert "Their older links stop working." in page(ines.get(f"/classes/{school.pk}/people/"))
    response = ines.post(f"/classes/{school.pk}/invitations.csv")
    assert response["Content-Disposition"] == 'attachment; filename="systems-invitations.csv"'
    assert "no-store" in response["Cache-Control"]
    rows = rows_of(response)
    assert len({row["link"] for row in rows}) == 450
    assert list(rows[7])[:5] == ["name", "username", "email", "link", "valid until"]
    assert rows[7]["valid until"].endswith(" Europe/Berlin")
    ends = datetime.datetime.strptime(rows[7]["valid until"][:10], "%Y-%m-%d").date()
    assert 13 <= (ends - datetime.date.today()).days <= 15
    assert ines.post(f"/classes/{school.pk}/invitations.csv?as=xlsx").content.startswith(b"PK")
    rows = rows_of(ines.post(f"/classes/{school.pk}/invitations.csv"))
    assert as_user(alice).get(old).status_code == 410
    as_user(alice).post(rows[7]["link"].removeprefix("http://testserver"))
    assert enrolment_of(school, alice).listed_as == "Student 007"


def test_the_file_is_written_down_without_its_links_and_is_text_in_a_spreadsheet(ines, school):
    Invitation.objects.create(school_class=school, name="=cmd()", email="a@example.org")
    row = rows_of(ines.post(f"/classes/{school.pk}/invitations.csv"))[0]
    assert row["name"] == "'=cmd()"
    entry = Entry.objects.filter(content_type__model="schoolclass").first()
    assert (entry.did, entry.actor_name) == ("made 1 invitation link as a file", "ines")
    token = row["link"].split("/")[-2]
    assert token not in repr(list(Entry.objects.values()))


def test_the_file_is_for_instructors_and_for_a_post(ines, school, helper, alice, person, as_user):
    members.enrol(school, alice, JoinMethod.CODE)
    Invitation.objects.create(school_class=school, name="Mia")
    path = f"/classes/{school.pk}/invitations.csv"
    assert ines.get(path).status_code == 405
    assert as_user(helper).post(path).status_code == 403
    assert as_user(alice).post(path).status_code == 403
    assert as_user(person("eve")).post(path).status_code == 404
    assert Invitation.objects.get().token_hash is None
    for view in ("invitations/match/", f"invitations/{Invitation.objects.get().pk}/"):
        look = "post" if "match" in view else "get"
        assert getattr(as_user(helper), look)(f"/classes/{school.pk}/{view}").status_code == 403
        assert (
            getattr(as_user(person(f"eve-{look}")), look)(
                f"/classes/{school.pk}/{view}"
            ).status_code
            == 404
        )


# --- what pages say happened ---


def test_who_was_asked_and_types_the_code_is_told_that_they_are_in(ines, school, alice, as_user):
    ines.post(f"/classes/{school.pk}/members/", {"username": "alice", "role": "student"})
    again = page(
        ines.post(
            f"/classes/{school.pk}/members/", {"username": "alice", "role": "student"}, follow=True
        )
    )
    assert "alice was already invited, and has not replied." in again
    said = join(as_user(alice), school)
    assert "You are in Systems." in said
    assert "already" not in said


def test_who_agrees_after_the_class_was_archived_is_told_why_they_are_not_in(
    ines, school, alice, as_user
):
    ines.post(f"/classes/{school.pk}/members/", {"username": "alice", "role": "student"})
    members.archive(school)
    said = page(as_user(alice).post(f"/classes/{school.pk}/answer/", {"do": "agree"}, follow=True))
    assert "Systems has been archived. Nobody can join it any more." in said


def test_removing_says_whether_the_code_still_lets_them_in(ines, school, alice, bob):
    for user, wording in ((alice, "They can still join with the code"), (bob, "")):
        enrolment, _ = members.enrol(school, user, JoinMethod.CODE)
        said = page(
            ines.post(
                f"/classes/{school.pk}/members/{enrolment.pk}/", {"do": "remove"}, follow=True
            )
        )
        assert (
            f"{user} is no longer in the class. The class keeps the work that they submitted."
            in said
        )
        assert ("They can still join with the code" in said) == bool(wording)
        members.switch_code_off(school)
    ines.post(f"/classes/{school.pk}/members/", {"username": "bob", "role": "student"})
    said = page(
        ines.post(
            f"/classes/{school.pk}/members/{enrolment_of(school, bob).pk}/",
            {"do": "remove"},
            follow=True,
        )
    )
    assert "bob is no longer invited." in said
