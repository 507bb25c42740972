"""A place in a class belongs to one person: the roster's lines, the door and deleted accounts."""

import datetime
import re
from decimal import Decimal
from types import SimpleNamespace

import pytest
from allauth.socialaccount.models import SocialAccount
from bs4 import BeautifulSoup

from academy.classes import join_requests, matching, members, roster, roster_import
from academy.classes.models import JoinMethod, JoinRequest, Membership, Role, SchoolClass
from academy.gradebook import cell_values, csv_files
from academy.lti import enrolment as lms_enrolment
from academy.privacy import erasure, export
from academy.quizzes.attempts import lifecycle
from academy.quizzes.attempts.lifecycle import Sent
from academy.quizzes.marking import marks
from academy.quizzes.models import Attempt, Mode, QuizSchedule
from academy.quizzes.rooms import codes
from academy.quizzes.schedules import rule_warnings
from academy.site.refusals import Refused
from labs import clock
from lessons.models import Quiz
from lessons.publishing import revisions
from tests.grade_cases import add_marked_column
from tests.quiz_source import VOTES, quiz_of

pytestmark = pytest.mark.django_db
ROSTER = "username,name,email,student number\nmia,Mia Meier,m.meier@school.example,0012345\n"
OTTO = "otto,Otto Lang,o.lang@school.example,0012346\n"
DETAILS = re.compile("Meier|m\\.meier@|0012345")
CLAIMED = "1 place on the roster with a conflict between accounts"
HOUR = datetime.timedelta(hours=1)


@pytest.fixture
def school(taught):
    return taught()


@pytest.fixture
def ines(as_user, instructor):
    return as_user(instructor)


@pytest.fixture
def set_quiz(school, lesson_source):
    def make(**rules):
        revisions.take_file(lesson_source(extra=quiz_of(VOTES)))
        made = QuizSchedule.objects.create(quiz=Quiz.objects.get(), school_class=school, **rules)
        cell_values.add_schedule(made)
        return made

    return make


@pytest.fixture
def signed_on(settings, person):
    """Makes an account for which single sign-on vouches as `login`."""
    settings.OIDC_ISSUER, settings.OIDC_DOMAINS = "https://login.example", ["school.example"]

    def make(name, login):
        user = person(name)
        SocialAccount.objects.create(
            user=user, provider=settings.OIDC_ISSUER, uid=login, extra_data={"login": login}
        )
        return user

    return make


def upload(school, text=ROSTER):
    return roster_import.apply(school, roster.read(text).rows)


def enter_code(school, user):
    return members.join_by_code(user, school.join_code)[0]


def make_link(school):
    [(_, token)] = members.make_links(school, matching.waiting(school))
    return token


def list_students(school):
    students = school.memberships.agreed().filter(role=Role.STUDENT, user__is_active=True)
    return {one.user.username: one.listed_as for one in students}


def read(response):
    return " ".join(re.sub(r"<[^>]+>", " ", response.text).split())


def find_button(client, school, label):
    """The value that the overview's button with this label sends."""
    html = client.get(f"/classes/{school.pk}/").text
    return re.search(rf'name="pair" value="([^"]*)">\s*{label}', html)[1]


def let_in(client, school, pair):
    return client.post(f"/classes/{school.pk}/waiting/let-in/", {"pair": pair})


def export_text(user):
    with export.written(user) as file:
        return file.read().decode()


@pytest.fixture
def deleted(school, set_quiz, person):
    """Mia came by her link, began a take-home exam, answered, and deleted her account."""
    schedule, mia = set_quiz(time_limit_s=3600), person("mm")
    upload(school)
    members.join_by_link(mia, make_link(school))
    attempt = lifecycle.begin(mia, schedule.quiz, school)
    lifecycle.save(attempt.pk, mia, 1, Sent(answer="b", base_rev=0))
    join_requests.open_door(school)
    erasure.erase(mia.pk, "deleted")
    return attempt


# --- what binds a line ---


@pytest.mark.quick
@pytest.mark.parametrize("is_member", [False, True])
def test_a_user_name_gets_nothing_of_the_line_that_lists_it(school, person, as_user, is_member):
    squatter = person("mia")
    if is_member:
        enter_code(school, squatter)
    upload(school)
    school.invitations.update(time_factor=2)
    client = as_user(squatter)
    seen = client.post("/classes/join/", {"code": school.join_code}, follow=True).text
    assert not DETAILS.search(seen + client.get("/classes/").text + export_text(squatter))
    assert not Membership.with_dropped.exclude(time_factor=None).exists()
    assert list_students(school) == ({"mia": ""} if is_member else {})
    assert matching.waiting(school).count() == 1


def test_an_instructor_confirms_an_equal_user_name_and_later_rosters_follow(school, person):
    enrolment = enter_code(school, person("Mia"))
    upload(school)
    [guess] = matching.guess_lines(school).undisputed
    assert guess.why == "has the same user name"
    members.match(school, [(guess.invitation.pk, enrolment.pk)])
    assert upload(school, ROSTER.replace("Mia Meier", "Mia Bly"))["renames"] == 1
    assert list_students(school) == {"Mia": "Mia Bly"}


def test_deleting_a_namesake_leaves_the_line_whole(school, person):
    upload(school)
    erasure.erase(person("mia", email="m.meier@school.example").pk, "deleted")
    assert school.invitations.values_list("username", "email").get() == (
        "mia",
        "m.meier@school.example",
    )


@pytest.mark.parametrize(
    ("login", "students"),
    [
        ("mia@school.example", {"x": "Mia Meier"}),
        ("m.meier@school.example", {"x": "Mia Meier"}),
        ("mia@elsewhere.example", {}),
    ],
)
def test_single_sign_on_binds_a_line_only_from_the_schools_domain(
    school, signed_on, login, students
):
    upload(school)
    enter_code(school, signed_on("x", login))
    assert list_students(school) == students


def test_a_roster_asks_or_binds_the_accounts_that_single_sign_on_knows(school, signed_on):
    mia, otto = signed_on("x", "mia@school.example"), signed_on("y", "otto@school.example")
    enter_code(school, otto)
    done = upload(school, ROSTER + OTTO)
    assert (done["joins"], done["binds"], list_students(school)) == (1, 1, {"y": "Otto Lang"})
    members.agree(Membership.objects.get(user=mia))
    assert list_students(school) == {"x": "Mia Meier", "y": "Otto Lang"}


def test_a_roster_asks_back_a_student_who_left_without_a_second_line(school, alice):
    upload(school)
    members.leave(members.join_by_link(alice, make_link(school))[0])
    assert (upload(school)["joins"], school.invitations.count()) == (1, 1)
    members.agree(Membership.objects.get(user=alice))
    assert list_students(school) == {"alice": "Mia Meier"}


def test_staff_are_told_of_an_accommodation_that_waits_before_a_timed_assessment(
    school, ines, set_quiz
):
    upload(school)
    school.invitations.update(time_factor=Decimal("1.5"))
    told = "1 accommodation is waiting on an invitation"
    assert told not in read(ines.get(f"/classes/{school.pk}/"))
    schedule = set_quiz(time_limit_s=600)
    for path in ("", f"quizzes/{schedule.pk}/live/"):
        assert told in read(ines.get(f"/classes/{school.pk}/{path}"))
    assert "Mia Meier" in rule_warnings.accommodation_waits(schedule, clock.now())


# --- the door ---


def test_the_code_asks_for_a_place_after_the_first_graded_attempt(
    school, set_quiz, alice, bob, as_user
):
    schedule = set_quiz()
    lifecycle.begin(enter_code(school, alice).user, schedule.quiz, school)
    client = as_user(bob)
    said = read(client.post("/classes/join/", {"code": school.join_code}, follow=True))
    assert "You are waiting for a place in Systems." in said
    assert [client.get(path).status_code for path in (f"/classes/{school.pk}/", "/")] == [404, 200]
    assert isinstance(enter_code(school, alice), Membership)
    client.post(f"/classes/{school.pk}/waiting/withdraw/")
    assert not JoinRequest.objects.exists()


@pytest.mark.quick
def test_one_click_lets_in_all_who_were_shown_and_confirms_their_guesses(school, ines, person):
    upload(school, ROSTER + OTTO + "ute,Ute Berg,ute@school.example,7\n")
    for user in (person("mia"), person("ol", email="o.lang@school.example"), person("ute.berg")):
        enter_code(school, user)
    pair = find_button(ines, school, "Let in all")
    assert "3 people are waiting for a place" in read(ines.get(f"/classes/{school.pk}/"))
    enter_code(school, person("ute"))
    let_in(ines, school, pair)
    assert list_students(school) == {"mia": "Mia Meier", "ol": "Otto Lang", "ute.berg": "Ute Berg"}
    assert [one.user.username for one in JoinRequest.objects.all()] == ["ute"]


def test_two_claims_are_a_conflict_with_both_addresses(school, ines, person):
    upload(school)
    enter_code(school, person("mia", email="evil@example.org"))
    enter_code(school, person("mm", email="m.meier@school.example"))
    said = read(ines.get(f"/classes/{school.pk}/"))
    assert CLAIMED in said and "Let in all" not in said
    assert "evil@example.org, has the same user name" in said
    assert "m.meier@school.example, gave the same address" in said
    ines.post(*find_claim(ines, school, "mm"))
    ines.post(f"/classes/{school.pk}/waiting/{JoinRequest.objects.get().pk}/decline/")
    assert (list_students(school), JoinRequest.objects.count()) == ({"mm": "Mia Meier"}, 0)
    assert CLAIMED not in read(ines.get(f"/classes/{school.pk}/"))


def test_let_in_all_leaves_out_strangers_and_addresses_that_contradict(school, ines, person):
    upload(school, ROSTER + OTTO)
    for user in (person("mia", email="evil@example.org"), person("otto"), person("nobody")):
        enter_code(school, user)
    assert "The roster has another address" in read(ines.get(f"/classes/{school.pk}/"))
    let_in(ines, school, find_button(ines, school, "Let in all"))
    assert list_students(school) == {"otto": "Otto Lang"}


def test_a_declined_student_is_told_and_is_only_let_in_singly(school, ines, as_user, person):
    upload(school, ROSTER + OTTO)
    request = enter_code(school, person("mia"))
    ines.post(f"/classes/{school.pk}/waiting/{request.pk}/decline/")
    hers = as_user(request.user)
    assert "Systems has declined your request" in hers.get("/classes/").text
    enter_code(school, request.user)
    hers.post(f"/classes/{school.pk}/waiting/withdraw/")
    for user in (request.user, person("otto")):
        enter_code(school, user)
    let_in(ines, school, find_button(ines, school, "Let in all"))
    join_requests.open_door(school)
    assert not join_requests.let_in_from_room(school, enter_code(school, request.user).user)
    assert list_students(school) == {"otto": "Otto Lang"}
    let_in(ines, school, find_button(ines, school, "Let in as Mia Meier"))
    assert "declined" not in hers.get("/classes/").text and "mia" in list_students(school)


def test_a_guess_about_a_member_shows_the_accounts_own_address(school, ines, person):
    enter_code(school, person("mia", email="evil@example.org"))
    upload(school)
    said = read(ines.get(f"/classes/{school.pk}/people/"))
    assert "the same as Mia Meier ? evil@example.org, joined" in said


def test_an_open_door_lets_in_for_an_hour_and_binds_no_line(school, as_user, person, alice, bob):
    members.set_role(members.enrol(school, alice, JoinMethod.CODE)[0], Role.ASSISTANT)
    upload(school, ROSTER + OTTO)
    enter_code(school, person("mia"))
    assert not DETAILS.search(read(as_user(alice).get(f"/classes/{school.pk}/")))
    as_user(alice).post(f"/classes/{school.pk}/door/", {"do": "open"})
    enter_code(school, person("otto"))
    assert list_students(school) == {"mia": "", "otto": ""}
    school.refresh_from_db()
    SchoolClass.objects.update(door_open_until=school.door_open_until - HOUR)
    assert isinstance(enter_code(school, bob), JoinRequest)


def test_showing_the_code_offers_the_door(school, ines):
    offer, pages = (
        "Open the door for an hour",
        (f"/classes/{school.pk}/{p}" for p in ("", "people/")),
    )
    assert offer not in ines.get(f"/classes/{school.pk}/people/").text
    upload(school)
    assert all(offer in ines.get(page).text for page in pages)
    address = f"/classes/{school.pk}/door/"
    assert "Close the door" in ines.post(address, headers={"HX-Request": "true"}).text
    assert offer in ines.post(address, {"do": "close"}, follow=True).text


def test_only_instructors_answer_requests(school, taught, ines, as_user, person, alice, bob):
    members.set_role(members.enrol(school, alice, JoinMethod.CODE)[0], Role.ASSISTANT)
    enter_code(school, bob)
    upload(school)
    waiting = enter_code(school, person("mia"))
    paths = ("waiting/let-in/", f"waiting/{waiting.pk}/decline/", "deleted/dismiss/")
    sent = {"pair": f"{waiting.pk}:0"}
    for user, status in ((alice, 403), (bob, 403), (waiting.user, 404)):
        for path in paths if user == alice else (*paths, "door/"):
            assert as_user(user).post(f"/classes/{school.pk}/{path}", sent).status_code == status
    other = taught(name="Other")
    for path in paths:
        ines.post(f"/classes/{other.pk}/{path}", sent)
    assert JoinRequest.objects.get() == waiting


def type_room_code(client, schedule, code=None):
    code = code or codes.derive_code(schedule, schedule.opens_at)
    address = f"/classes/{schedule.school_class_id}/waiting/room/"
    return client.post(address, {"code": code}, follow=True)


def test_a_rooms_code_lets_in_who_waits_and_begins_the_exam(school, set_quiz, person, as_user):
    upload(school)
    exam = set_quiz(mode=Mode.ROOM, opens_at=clock.now() - HOUR, closes_at=clock.now() + HOUR)
    client = as_user(enter_code(school, person("mia")).user)
    assert "enter the code shown in the room" in client.get("/quizzes/").text
    assert "That is not the code" in type_room_code(client, exam, "12").text
    type_room_code(as_user(person("charlie")), exam)
    assert list_students(school) == {}
    assert type_room_code(client, exam).request["PATH_INFO"].startswith("/attempts/")
    assert list_students(school) == {"mia": ""}


@pytest.mark.parametrize("obstacle", ["over", "network"])
def test_a_rooms_code_works_only_in_the_room(school, set_quiz, alice, as_user, obstacle):
    upload(school)
    rules = {"closes_at": clock.now()} if obstacle == "over" else {"networks": ["192.0.2.0/24"]}
    exam = set_quiz(mode=Mode.ROOM, **rules)
    type_room_code(as_user(enter_code(school, alice).user), exam)
    assert list_students(school) == {}


# --- proof against a confirmed guess ---


@pytest.fixture
def link(school):
    upload(school)
    school.invitations.update(time_factor=2)
    return make_link(school)


@pytest.fixture
def impostor(school, link, ines, person):
    """Signed up with Mia's user name, and was let in as her."""
    request = enter_code(school, person("mia"))
    let_in(ines, school, find_button(ines, school, "Let in as Mia Meier"))
    assert list_students(school) == {"mia": "Mia Meier"}
    return request.user


def find_claim(client, school, name=""):
    """The address and the fields of the button that gives a disputed place to this account."""
    page = BeautifulSoup(client.get(f"/classes/{school.pk}/people/").text, "html.parser")
    form = page.select_one(f"[aria-labelledby=conflicts] form:-soup-contains('Give it to {name}')")
    return form["action"], {field["name"]: field["value"] for field in form.select("input")}


def read_everything(client, user, school):
    """All that the class's pages and the data export tell this account."""
    paths = ["/", "/classes/", "/quizzes/", "/calendar/", "/quizzes/check-9-1/"]
    paths += [f"/classes/{school.pk}/{path}" for path in ("", "marks/", "asked/", "gallery/")]
    paths += [f"/classes/{school.pk}/marks/{column.pk}/" for column in school.columns.all()]
    joined = client.post("/classes/join/", {"code": school.join_code}, follow=True)
    return " ".join([*(read(one) for one in (joined, *map(client.get, paths))), export_text(user)])


@pytest.mark.parametrize("end", ["unmatch", "remove", "claim"])
def test_a_guessed_member_never_reads_the_line(
    school, impostor, ines, set_quiz, as_user, person, end
):
    numbers = r"(?<![\w:.-])(?:7654|2\.00|2\.25)(?!\d)"  # but not inside a timestamp or an id
    secrets = re.compile(f"{DETAILS.pattern}|Bly|Night|{numbers}|times the time")
    lifecycle.begin(impostor, set_quiz(time_limit_s=600).quiz, school)
    upload(school, "username,name,student number,section\nmia,Mia Bly,7654,Night")
    members.set_details(enrolment := impostor.memberships.get(), {"time_factor": Decimal("2.25")})
    assert "7654" in ines.get(f"/classes/{school.pk}/people/").text
    assert not secrets.findall(read_everything(client := as_user(impostor), impostor, school))
    if end == "claim":
        enter_code(school, person("mm", email="m.meier@school.example"))
        assert CLAIMED in read(ines.get(f"/classes/{school.pk}/"))
        ines.post(*find_claim(ines, school))
        owner = Membership.objects.get(user__username="mm")
        assert (owner.name, owner.student_number, owner.time_factor) == ("Mia Bly", "7654", 2.25)
    else:
        ines.post(f"/classes/{school.pk}/members/{enrolment.pk}/", {"do": end})
    assert not secrets.findall(read_everything(client, impostor, school))
    assert (Membership.with_dropped.get(user=impostor).time_factor is None) == (end != "remove")


@pytest.mark.parametrize("proof", ["new link", "LMS"])
def test_a_guessed_member_reads_the_line_after_proof(school, impostor, ines, as_user, proof):
    if proof == "LMS":
        number = SimpleNamespace(student_number="0012345")
        lms_enrolment.keep_student_number(school, impostor, number)
    else:
        sent = {"invitation": school.invitations.get().pk}
        made = ines.post(f"/classes/{school.pk}/invitations/links/", sent).text
        as_user(impostor).post(re.search(r"/classes/invited/[\w-]+/", made)[0])
    said = read(as_user(impostor).get(f"/classes/{school.pk}/"))
    assert "Your student number is 0012345. You get 2 times the time." in said


def test_a_stale_button_takes_no_place_from_its_new_holder(school, link, ines, person):
    requests = [enter_code(school, person(name)) for name in ("mia", "mia.meier")]
    claims = [find_claim(ines, school, request.user.username) for request in requests]
    for claim in claims:
        ines.post(*claim)
    assert list_students(school) == {"mia": "Mia Meier", "mia.meier": ""}


@pytest.mark.parametrize("proof", ["link", "single sign-on", "LMS"])
def test_the_owner_of_a_guessed_line_gets_in_and_one_click_gives_it_to_her(
    school, link, impostor, ines, set_quiz, person, signed_on, as_user, proof
):
    attempt = lifecycle.begin(impostor, set_quiz().quiz, school)
    owner = signed_on("mm", "mia@school.example") if proof == "single sign-on" else person("mm")
    if proof == "link":
        as_user(owner).post(f"/classes/invited/{link}/")
    elif proof == "LMS":
        lms_enrolment.enrol(school, owner, Role.STUDENT)
        lms_enrolment.keep_student_number(school, owner, SimpleNamespace(student_number="0012345"))
    else:
        enter_code(school, owner)
    assert list_students(school) == {"mia": "Mia Meier", "mm": ""}
    assert members.invitation(link) is None and CLAIMED in read(ines.get(f"/classes/{school.pk}/"))
    ines.post(*find_claim(ines, school))
    assert list_students(school) == {"mia": "", "mm": "Mia Meier"}
    details = school.memberships.filter(role=Role.STUDENT).values_list(
        "student_number", "time_factor"
    )
    assert list(details) == [("", None), ("0012345", 2)]
    assert Attempt.objects.get(user=impostor) == attempt
    assert not school.invitations.get().is_guessed
    assert CLAIMED not in read(ines.get(f"/classes/{school.pk}/"))


def test_only_an_instructor_settles_a_claim_and_may_turn_it_down_for_good(
    school, impostor, taught, ines, signed_on, as_user, alice
):
    members.set_role(members.enrol(school, alice, JoinMethod.CODE)[0], Role.ASSISTANT)
    claimant = enter_code(school, signed_on("mm", "mia@school.example"))
    address, give = find_claim(ines, school)
    assert [as_user(one).post(address, give).status_code for one in (alice, claimant.user)] == [
        403
    ] * 2
    ines.post(address.replace(f"/{school.pk}/", f"/{taught(name='Other').pk}/", 1), give)
    ines.post(address, give | {"do": "no"})
    matching.arrived(claimant)
    assert "in the meantime" in ines.post(address, give, follow=True).text
    assert list_students(school) == {"mia": "Mia Meier", "mm": ""}


def test_a_right_guess_becomes_proof_by_the_link_but_not_by_the_number_that_it_gave(
    school, link, impostor
):
    matching.arrived(Membership.objects.get(user=impostor))
    assert school.invitations.get().is_guessed
    members.join_by_link(impostor, link)
    assert school.invitations.values_list("is_guessed", "claimed_by").get() == (False, None)


def test_the_link_of_a_removed_members_line_works_only_for_others(school, link, impostor, alice):
    members.leave(Membership.objects.get(user=impostor), removed=True)
    with pytest.raises(Refused, match="removed you"):
        members.join_by_link(impostor, link)
    members.join_by_link(alice, link)
    assert list_students(school) == {"alice": "Mia Meier"}


@pytest.mark.parametrize("has_work", [False, True])
def test_a_guessed_line_outlives_the_account(
    school, link, impostor, ines, set_quiz, alice, has_work
):
    if has_work:
        lifecycle.begin(impostor, set_quiz().quiz, school)
    erasure.erase(impostor.pk, "deleted")
    assert isinstance(members.join_by_link(alice, link)[0], JoinRequest) == has_work
    if has_work:
        let_in(ines, school, find_button(ines, school, "Let in as Mia Meier"))
    assert list_students(school) == {"alice": "Mia Meier"}
    assert school.invitations.values_list("used_by__time_factor", "is_guessed").get() == (2, False)


@pytest.mark.parametrize("is_same", [True, False])
def test_imported_marks_wait_until_an_equal_user_name_is_decided(school, person, is_same):
    add_marked_column(school, "Essay", {})
    namesake, file = enter_code(school, person("Mia")), b"username,Essay\nmia,15"
    upload(school)
    assert "Nobody has confirmed" in csv_files.plan_import(school, file).problems[0].what
    members.match(school, [(school.invitations.get().pk, namesake.pk)], same=is_same)
    assert [mark.enrolment for mark in csv_files.plan_import(school, file).marks] == [namesake]


def test_the_schools_marks_follow_a_line_to_its_owner(school, link, impostor, ines, alice):
    add_marked_column(school, "Essay", {})
    owner = members.join_by_link(alice, link)[0]
    ines.post(*find_claim(ines, school))
    plan = csv_files.plan_import(school, b"username,student number,Essay\nmia,0012345,15")
    assert [mark.enrolment for mark in plan.marks] == [owner]


def test_a_claim_outlives_the_account_that_had_the_line(school, link, impostor, ines, alice):
    members.join_by_link(alice, link)
    erasure.erase(impostor.pk, "deleted")
    ines.post(*find_claim(ines, school))
    assert list_students(school) == {"alice": "Mia Meier"}


# --- deleted accounts ---


def test_a_rosters_preview_marks_the_place_of_a_deleted_account_without_its_pseudonym(
    school, deleted
):
    mia, otto = (one.text for one in roster_import.plan(school, roster.read(ROSTER + OTTO).rows))
    assert "deleted an account" in mia and "deleted" not in otto
    assert not erasure.PSEUDONYM.search(mia)


@pytest.mark.quick
def test_an_attempt_in_progress_is_submitted_and_the_staff_are_told(school, ines, deleted):
    assert marks.grade(deleted.pk)
    kept = Attempt.objects.get()
    assert erasure.PSEUDONYM.fullmatch(kept.user.username)
    assert [cell.points for cell in cell_values.load_cells(school).values()] == [100]
    assert "1 student account was deleted" in read(ines.get(f"/classes/{school.pk}/"))
    vacancy = school.vacancies.get()
    assert (vacancy.pseudonym, DETAILS.search(vacancy.hashes)) == (kept.user.username, None)
    ines.post(f"/classes/{school.pk}/deleted/dismiss/", {"pair": vacancy.pk})
    assert "was deleted" not in read(ines.get(f"/classes/{school.pk}/"))


def test_a_deletion_closes_the_door_and_the_room(school, deleted, alice, as_user):
    assert isinstance(enter_code(school, alice), JoinRequest)
    QuizSchedule.objects.update(mode=Mode.ROOM)
    said = type_room_code(as_user(alice), QuizSchedule.objects.get()).text
    assert ("Ask the invigilator" in said, list_students(school)) == (True, {})


@pytest.mark.parametrize("way", ["user name", "link", "single sign-on", "guess"])
def test_whoever_comes_for_a_deleted_accounts_place_is_approved_singly(
    school, ines, deleted, person, signed_on, bob, way
):
    name = {"user name": "mm", "guess": "mia.meier"}.get(way, "new")
    user = signed_on(name, "mia@school.example") if way == "single sign-on" else person(name)
    assert upload(school)["invites"] == 1
    if way == "link":
        members.join_by_link(user, token := make_link(school))
        assert members.invitation(token) is None
    if way != "guess":
        join_requests.open_door(school)
    request = enter_code(school, user)
    assert list_students(school) == {}
    join_requests.close_door(school)
    upload(school, "username,name\nbob,Bob")
    enter_code(school, bob)
    let_in(ines, school, find_button(ines, school, "Let in all who are expected"))
    assert list_students(school) == {"bob": "Bob"}
    assert "would get new attempts" in ines.get(f"/classes/{school.pk}/people/").text
    let_in(ines, school, f"{request.pk}:{matching.waiting(school).get().pk}")
    assert list_students(school) == {"bob": "Bob", name: "Mia Meier"}
    assert school.vacancies.get().taken_by == user


def test_a_second_account_in_the_class_does_not_inherit_the_line(school, deleted, signed_on):
    second = signed_on("second", "mia@school.example")
    members.enrol(school, second, JoinMethod.CODE)
    upload(school)
    Membership.objects.filter(user=second).update(student_number="0012345")
    matching.arrived(Membership.objects.get(user=second))
    assert isinstance(members.join_by_link(second, make_link(school))[0], JoinRequest)
    assert list_students(school) == {"second": ""}


def test_a_removal_outlives_the_account(school, person):
    mia = person("mia")
    members.leave(enter_code(school, mia), removed=True)
    erasure.erase(mia.pk, "deleted")
    join_requests.open_door(school)
    assert isinstance(enter_code(school, person("mia")), JoinRequest)
