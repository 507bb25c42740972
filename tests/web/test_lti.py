"""LTI against a platform that is built on an independent library, over real HTTP."""

import datetime
import html
import json
import logging
import re
import socket
import time
from decimal import Decimal
from urllib.parse import parse_qsl, urlsplit

import jwt
import pytest
from django.contrib.auth.models import Permission
from django.core.cache import cache
from django.test import Client
from django.utils import timezone

from academy.accounts.models import User
from academy.audit.models import Entry
from academy.classes import members
from academy.classes.models import JoinMethod, Membership
from academy.gradebook import cell_values, columns
from academy.jobs.models import Job
from academy.lti import enrolment, grades, rosters, tasks
from academy.lti.models import Course, Identity, Platform, Score, SigningKey
from academy.lti.protocol import keys, registration, remote, services
from academy.planning import copies
from academy.privacy import erasure, export
from academy.quiz_management import scheduling
from academy.quizzes.attempts import lifecycle
from academy.quizzes.marking import marks
from academy.runtime.log_masking import masked
from academy.site.refusals import Refused
from lessons import revisions
from lessons.models import Quiz
from tests.job_cases import skip_pauses, work_off
from tests.lti_platform import INSTRUCTOR, LEARNER, ROLE, TOOL, key_pair, running_lms
from tests.quiz_source import VOTES, quiz_of

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
SITE = "http://testserver"
OWN, FRAME = {"Origin": SITE}, {"Sec-Fetch-Dest": "iframe"}
CLAIM = "https://purl.imsglobal.org/spec/lti/claim/"
QUIZ = {
    "title": "Quiz",
    "custom": {"page": "/quizzes/check-9-1/"},
    "lineItem": {"resourceId": "quiz:check-9-1", "scoreMaximum": 10},
}


@pytest.fixture
def lms(settings, db):
    settings.LTI_PRIVATE_HOSTS = ["localhost"]
    SigningKey.objects.create(private_pem=key_pair("site")[0])
    with running_lms() as running:
        running.platform = running.register_by_hand(SITE, keys.keyset())
        running.add("u-jane", "Jane Doe", email="jane@school.example")
        running.add("u-ines", "Ines Ito", INSTRUCTOR)
        running.add_link({"title": "Lab", "custom": {"page": "/labs/raft/"}})
        yield running


@pytest.fixture
def course(lms, taught):
    return Course.objects.create(
        platform=lms.platform,
        deployment_id="d-1",
        context_id="c-1",
        title="Distributed Systems",
        school_class=taught(),
        line_items_url=f"{lms.url}/items",
        members_url=f"{lms.url}/members",
    )


def begun(client, lms, subject="u-jane", link="Lab"):
    """The form that the platform makes the browser post."""
    response = client.get(lms.login_url(subject, link))
    assert response["Location"].startswith(f"{lms.url}/auth?")
    return lms.launch_form(dict(parse_qsl(urlsplit(response["Location"]).query)))


def launch(client, lms, subject="u-jane", link="Lab", account="new"):
    """Returns the response that leads to the linked page."""
    assert client.post("/lti/launch/", begun(client, lms, subject, link))["Location"]
    return client.post("/lti/enter/", {"account": account})


def text(response):
    return html.unescape(response.content.decode())


def refusal(response):
    assert response.status_code == 400
    return text(response)


def field(response, name):
    return html.unescape(re.search(f'name="{name}" value="([^"]*)"', response.content.decode())[1])


def user_of(client):
    return User.objects.filter(pk=client.session.get("_auth_user_id")).first()


def roles(course):
    enrolments = course.school_class.memberships.agreed()
    return dict(enrolments.values_list("user__username", "role"))


# --- launches ---


@pytest.mark.quick
def test_a_launch_makes_an_account_enrols_it_and_opens_the_page(client, lms, course):
    client.post("/lti/launch/", begun(client, lms))
    assert "first visit from Distributed Systems" in text(client.get("/lti/enter/"))
    assert client.post("/lti/enter/", {"account": "new"})["Location"] == "/labs/raft/"
    jane = user_of(client)
    assert (jane.get_full_name(), jane.email) == ("Jane Doe", "jane@school.example")
    assert not jane.has_usable_password()
    assert roles(course) == {"ines": "instructor", "jane": "student"}
    again = Client()
    again.post("/lti/launch/", begun(again, lms))
    assert again.get("/lti/enter/")["Location"] == "/labs/raft/"
    assert user_of(again) == jane


def test_a_launch_cannot_be_replayed_even_with_its_cookies_and_an_empty_cache(client, lms):
    form = begun(client, lms)
    thief = Client()
    thief.cookies.load({name: one.value for name, one in client.cookies.items()})
    client.post("/lti/launch/", form)
    cache.clear()
    assert "already been used" in refusal(thief.post("/lti/launch/", form))
    thief.cookies["lti_ticket"] = client.cookies["lti_ticket"].value
    client.post("/lti/enter/", {"account": "new"})
    assert "already been used" in refusal(thief.get("/lti/enter/"))
    assert user_of(thief) is None


def test_a_launch_cannot_be_planted_in_another_browser(client, lms):
    form, victim = begun(client, lms), Client()
    secret = next(one.value for name, one in client.cookies.items() if name.startswith("lti_"))
    assert 'data-step="repost"' in text(victim.post("/lti/launch/", form))
    for sent, origin in (("", SITE), ("wrong", SITE), (secret, lms.url)):
        response = victim.post("/lti/launch/", form | {"secret": sent}, headers={"Origin": origin})
        assert "another browser" in refusal(response)
    page = Client().post("/lti/launch/", form | {"secret": secret}, headers=OWN | FRAME)
    ticket = {"ticket": field(page, "ticket")}
    assert "another site" in refusal(victim.post("/lti/open/", ticket, headers={"Origin": lms.url}))
    assert victim.post("/lti/open/", ticket, headers=OWN)["Location"] == "/lti/enter/"


def test_tokens_that_are_wrong_are_refused_with_their_reason(client, lms):
    now = int(time.time())
    form = begun(client, lms)
    good = jwt.decode(form["id_token"], options={"verify_signature": False})
    header = {"kid": jwt.get_unverified_header(form["id_token"])["kid"]}
    private, other = (keys.loaded(key_pair(name)[0])[0] for name in ("usual", "site"))

    def posted(changes, key=private, algorithm="RS256"):
        claims = {name: value for name, value in (good | changes).items() if value is not None}
        token = jwt.encode(claims, key, algorithm, headers=header)
        return client.post("/lti/launch/", form | {"id_token": token})

    for changes, reason in (
        ({"exp": None}, 'missing the "exp"'),
        ({"exp": now - 600}, "has expired"),
        ({"iat": now + 3600}, "clocks"),
        ({"azp": "client-2"}, "azp"),
        ({"azp": None, "aud": ["client-1", "client-2"]}, "azp"),
        ({"aud": "client-2"}, "Audience"),
        ({"iss": f"{lms.url}/other"}, "issuer"),
        ({"nonce": "0" * 64}, "nonce"),
        ({"sub": None}, "user ID"),
        ({"sub": "x" * 256}, "user ID"),
        ({f"{CLAIM}deployment_id": "d-9"}, "deployment d-9 is not registered"),
        ({f"{CLAIM}version": "1.1"}, "LTI 1.3"),
        ({f"{CLAIM}message_type": "LtiSubmissionReviewRequest"}, "kind of message"),
        ({f"{CLAIM}resource_link": []}, "resource link"),
    ):
        assert reason in refusal(posted(changes)), changes
    assert "Signature" in refusal(posted({}, other))
    assert "alg" in refusal(posted({}, None, "none"))
    assert "alg" in refusal(posted({}, "k" * 32, "HS256"))
    assert "not valid" in refusal(client.post("/lti/launch/", form | {"id_token": "x"}))
    assert "expired" in refusal(client.post("/lti/launch/", form | {"state": "x"}))
    a_little_ahead = {"iat": int(time.time()) + 30, "name": "Ja\0ne", f"{CLAIM}roles": "odd"}
    assert posted(a_little_ahead)["Location"] == "/lti/enter/"


def test_an_unknown_or_inactive_platform_is_refused(client, lms):
    form = begun(client, lms)
    Platform.objects.update(is_active=False)
    assert "switched off" in refusal(client.post("/lti/launch/", form))
    assert "client-1" in refusal(client.get(lms.login_url("u-jane", "Lab")))


def test_a_new_key_of_the_platform_is_fetched_but_not_for_every_bad_token(client, lms):
    launch(client, lms)
    lms.use_key("site")
    launch(client, lms)
    form = begun(client, lms)
    for kid in "abc":
        forged = jwt.encode({}, "k" * 32, headers={"kid": kid})
        assert "key" in refusal(client.post("/lti/launch/", form | {"id_token": forged}))
    assert lms.requests.count(("GET", "/jwks")) == 3


def test_only_the_platform_may_frame_a_launch_and_no_other_page(client, lms):
    Platform.objects.update(other_origins="https://lms.school.example/path")
    response = client.get(lms.login_url("u-jane", "Lab"), headers=FRAME)
    policy = response["Content-Security-Policy"].split("; ")
    allowed = next(one for one in policy if one.startswith("frame-ancestors")).split()[1:]
    assert set(allowed) == {lms.url, "https://lms.school.example"}
    assert "X-Frame-Options" not in response
    client.post("/lti/launch/", begun(client, lms))
    assert client.get("/lti/enter/")["X-Frame-Options"] == "DENY"


def test_an_equal_address_joins_no_accounts_but_their_owner_can(lms, person, as_user):
    own = person("jane", email="jane@school.example")
    lms.add("u-other", "Other", email=own.email)
    stranger = Client()
    launch(stranger, lms, "u-other")
    assert user_of(stranger) not in (None, own)
    client = as_user(own)
    launch(client, lms, account="this")
    assert Identity.objects.get(subject="u-jane").user == own
    # the next person at the same computer
    assert "another person" in refusal(launch(client, lms, "u-ines", account="this"))


def test_a_launch_opens_neither_an_administrator_nor_an_inactive_account(lms, administrator):
    client = Client()
    client.force_login(administrator)
    assert launch(client, lms, account="this")["Location"] == "/labs/raft/"
    client = Client()
    assert launch(client, lms)["Location"] == "/accounts/login/?next=/lti/enter/"
    User.objects.update(is_superuser=False, is_active=False)
    assert launch(client, lms).status_code == 403
    assert user_of(client) is None


def test_the_platforms_roles_give_no_rights_on_the_site(client, lms, course):
    lms.add("u-tom", "Tom", INSTRUCTOR)
    lms.add(
        "u-dean", "Dean", "http://purl.imsglobal.org/vocab/lis/v2/institution/person#Instructor"
    )
    lms.add("u-mum", "Mum", f"{ROLE}#Mentor")
    for subject in ("u-tom", "u-dean", "u-mum"):
        launch(client, lms, subject)
        assert not (user_of(client).is_staff or user_of(client).groups.exists())
    assert roles(course) == {"ines": "instructor", "tom": "assistant"}


def test_a_link_leads_nowhere_but_to_a_page_of_the_site(client, lms):
    for page in (f"{lms.url}/labs/", "//localhost/labs/", "/lti/enter/", "/no/such/page/"):
        lms.add_link({"title": "Odd", "custom": {"page": page}})
        assert launch(client, lms, link="Odd")["Location"] == "/"


def test_only_who_teaches_both_connects_a_course_to_a_class(lms, as_user, instructor, taught, bob):
    own, client, student = taught(), as_user(instructor), Client()
    launch(student, lms)
    address = f"/lti/courses/{Course.objects.get().pk}/"
    assert client.get(address).status_code == student.get(address).status_code == 404
    assert launch(client, lms, "u-ines", account="this")["Location"] == address
    foreign = taught(name="Foreign")
    foreign.memberships.update(user=bob)
    assert client.post(address, {"class": foreign.pk}).status_code == 404
    assert client.post(address, {"class": own.pk})["Location"] == f"/classes/{own.pk}/lms/"
    work_off("default")
    course = Course.objects.get()
    launch(student, lms)
    for path in ("lms/", f"lms/{course.pk}/1/"):
        assert student.get(f"/classes/{own.pk}/{path}").status_code == 403
        assert as_user(bob).get(f"/classes/{own.pk}/{path}").status_code == 404
    change = f"/classes/{own.pk}/lms/{course.pk}/"
    assert student.post(change, {"disconnect": ""}).status_code == 403
    client.post(change, {"disconnect": ""})
    assert Course.objects.get().school_class is None
    assert Entry.objects.filter(content_type__model="course", actor=instructor).count() >= 2


def test_deep_linking_offers_every_kind_and_returns_what_was_chosen(client, lms, lesson_source):
    revisions.take_file(lesson_source(extra=quiz_of(VOTES)))
    page = client.post("/lti/launch/", begun(client, lms, "u-ines", "pick"))
    offered = re.findall(r'name="page" value="([^"]*)"', text(page))
    kinds = {one.split("/")[1]: one for one in offered}
    assert set(kinds) == {"lessons", "labs", "exercises", "studio", "quizzes"}
    form = {"ticket": field(page, "ticket"), "page": [*kinds.values(), "/admin/"]}
    assert "another site" in refusal(client.post("/lti/pick/", form))
    assert "choosing content" in refusal(client.post("/lti/open/", form, headers=OWN))
    token = field(client.post("/lti/pick/", form, headers=OWN), "JWT")
    items = lms.config.validate_deeplinking_resp({"JWT": token})
    assert [one["custom"]["page"] for one in items] == list(kinds.values())
    assert [one["lineItem"]["resourceId"] for one in items if "lineItem" in one] == [
        "quiz:check-9-1"
    ]
    claims = lms.config.tool_validate_and_decode(token)
    assert (claims["iss"], claims["aud"]) == ("client-1", lms.url)
    assert claims["https://purl.imsglobal.org/spec/lti-dl/claim/data"] == "opaque"
    cancelled = field(client.post("/lti/pick/", form | {"cancel": ""}, headers=OWN), "JWT")
    assert lms.config.validate_deeplinking_resp({"JWT": cancelled}) == []


def test_deep_linking_offers_an_exam_only_to_a_class_that_has_set_it(
    client, lms, course, lesson_source, taught
):
    exam = quiz_of(VOTES).replace(":title:", ":exam: true\n:title:")
    revisions.take_file(lesson_source(extra=exam))
    worth = {"rules": {}, "points": Decimal(10), "weight": Decimal(1)}

    def listed_and_linked():
        page = client.post("/lti/launch/", begun(client, lms, "u-ines", "pick"))
        form = {"ticket": field(page, "ticket"), "page": "/quizzes/check-9-1/"}
        token = field(client.post("/lti/pick/", form, headers=OWN), "JWT")
        links = lms.config.validate_deeplinking_resp({"JWT": token})
        return form["page"] in text(page), len(links)

    scheduling.set_quiz(taught(), Quiz.objects.get(), **worth)
    assert listed_and_linked() == (False, 0)
    scheduling.set_quiz(course.school_class, Quiz.objects.get(), **worth)
    assert listed_and_linked() == (True, 1)


# --- rosters ---


def synced(course):
    rosters.ask_for(course)
    work_off("default")
    course.refresh_from_db()
    return set(roles(course)) - {"ines"}


def test_a_roster_is_read_to_its_last_page_and_removes_nobody(lms, course, as_user, instructor):
    lms.add("u-lukasz", "Łukasz Żak", lis_person_sourcedid="00417", email="lz@school.example")
    lms.add("u-gone", "Gone", status="Inactive")
    lms.add("u-kim", "Kim Lee")
    assert synced(course) == {"jane", "lz", "kim_lee"}
    enrolment = Membership.objects.get(user__username="lz")
    assert (enrolment.name, enrolment.student_number) == ("Łukasz Żak", "00417")
    del lms.people["u-kim"]
    members.leave(enrolment, removed=True)
    assert synced(course) == {"jane", "kim_lee"}
    page = text(as_user(instructor).get(f"/classes/{course.school_class_id}/lms/"))
    assert "no longer lists Kim Lee." in page


def test_a_roster_that_breaks_off_changes_nothing_and_says_so(lms, course):
    lms.add("u-kim", "Kim Lee")
    pages = lambda: lms.requests.count(("GET", "/members"))  # noqa: E731
    lms.instead = lambda path, _: path == "/members" and pages() == 2 and (500, "Oops", {})
    assert synced(course) == set()
    assert course.sync_problem == "The LMS answered HTTP 500 Oops"
    skip_pauses()
    work_off("default")
    assert set(roles(course)) == {"ines", "jane", "kim_lee"}


@pytest.mark.parametrize("listed_first", [False, True])
def test_an_invited_student_who_comes_from_the_lms_has_the_accommodation(
    lms, course, alice, as_user, listed_first
):
    lms.add("u-mia", "Mia Meier", lis_person_sourcedid="0042")
    invitation = course.school_class.invitations.create(student_number="0042", time_factor=2)
    if listed_first:
        synced(course)
    launch(as_user(alice), lms, "u-mia", account="this")
    invitation.refresh_from_db()
    assert (invitation.used_by.user, invitation.used_by.time_factor) == (alice, 2)


def test_a_listed_student_can_keep_the_account_that_they_had(lms, course, alice, as_user):
    assert synced(course) == {"jane"}
    section = course.school_class.sections.create(name="Evening")
    given = {"section": section, "time_factor": Decimal("1.5"), "student_number": "007"}
    members.set_details(Membership.objects.get(user__username="jane"), given)
    launch(as_user(alice), lms, account="this")
    assert synced(course) == {"alice"}
    assert Membership.objects.filter(user=alice, **given).exists()
    assert not User.objects.filter(username="jane").exists()


@pytest.mark.quick
def test_a_removal_holds_until_the_instructor_adds_the_student(lms, course, as_user, instructor):
    browser, ines, school = Client(), as_user(instructor), course.school_class
    launch(browser, lms)
    jane, people = user_of(browser), f"/classes/{school.pk}/members/"

    def remove():
        ines.post(f"{people}{Membership.objects.get(user=jane).pk}/", {"do": "remove"})

    def is_in_after_launch():
        launch(browser, lms)
        return "jane" in roles(course)

    remove()
    assert not is_in_after_launch()
    assert "An instructor removed you from Systems" in text(browser.get("/classes/"))
    with pytest.raises(Refused, match="removed you"):
        members.join_by_code(jane, school.join_code)
    course.members.all().delete()  # as after connecting the course again
    assert synced(course) == set() and not Membership.objects.filter(user=jane).exists()
    ines.post(people, {"username": "jane", "role": "student"})
    remove()  # withdraws the request
    assert not is_in_after_launch()
    ines.post(people, {"username": "jane", "role": "student"})
    assert is_in_after_launch()
    members.leave(Membership.objects.get(user=jane))
    assert is_in_after_launch(), "she left by herself"


@pytest.mark.parametrize("removed", ["jane", "alice"])
def test_choosing_another_account_does_not_undo_a_removal(lms, course, alice, as_user, removed):
    synced(course)
    if removed == "alice":
        members.enrol(course.school_class, alice, JoinMethod.CODE)
    members.leave(Membership.objects.get(user__username=removed), removed=True)
    hers = as_user(alice)
    launch(hers, lms, account="this")
    assert "removed you" in text(hers.get("/classes/"))
    assert synced(course) == set()


def test_a_roster_only_asks_an_account_that_is_in_use(lms, course, alice):
    Identity.objects.create(
        issuer=lms.url, subject="u-jane", user=alice, first_launch_at=timezone.now()
    )
    assert synced(course) == set()
    launch(Client(), lms)
    assert synced(course) == {"alice"}


@pytest.mark.parametrize(
    ("header", "found"),
    [
        ("<a>; rel=next", "a"),
        ('<a?x=1,2;3>; rel="next"', "a?x=1,2;3"),
        ('<a>; rel="first", <b>; title="x, y"; REL = "last Next"', "b"),
        ('<a>; rel="differences",<b>;rel=next;type=x', "b"),
        ("<a>; rel=nextish", ""),
    ],
)
def test_the_next_page_is_found_however_the_header_spells_it(header, found):
    assert remote.next_link(header) == found


# --- what the site fetches ---


def test_a_private_host_is_not_asked_unless_the_operator_lists_it(lms, settings):
    settings.LTI_PRIVATE_HOSTS = []
    with pytest.raises(Refused, match="does not use https"):
        remote.request("GET", f"{lms.url}/jwks")
    for host in ("localhost", "127.0.0.1"):
        with pytest.raises(Refused, match="private network"):
            remote.request("GET", lms.url.replace("http://localhost", f"https://{host}"))
    assert lms.requests == []


def test_neither_a_redirect_nor_a_next_page_leads_to_another_host(lms):
    with running_lms() as other:
        for answer, reason in (
            ((302, "", {"Location": f"{other.url}/members"}), "HTTP 302"),
            ((200, {"members": []}, {"Link": f"<{other.url}/members>; rel=next"}), "another host"),
            ((200, {"members": []}, {"Link": "</members>; rel=next"}), "do not end"),
        ):
            lms.instead = lambda path, _, answer=answer: path == "/members" and answer
            with pytest.raises(Refused, match=reason):
                services.members(lms.platform, f"{lms.url}/members")
        assert other.requests == []


def test_an_answer_is_limited_in_time_and_size(lms, monkeypatch):
    for limit in ("ANSWER_BYTES_MAX", "ANSWER_S_MAX"):
        with monkeypatch.context() as patch, pytest.raises(remote.Unavailable, match="too long"):
            patch.setattr(remote, limit, 0)
            remote.request("GET", f"{lms.url}/jwks")
    monkeypatch.setattr(remote, "TIMEOUT_S", 0.05)
    with (
        socket.create_server(("127.0.0.1", 0)) as silent,
        pytest.raises(remote.Unavailable, match="did not answer in time"),
    ):
        remote.request("GET", f"http://localhost:{silent.getsockname()[1]}/")


def test_two_registrations_with_one_issuer_share_no_access_token(lms):
    clients = []

    def grant(path, body):
        assertion = dict(parse_qsl(body))["client_assertion"]
        clients.append(lms.config.tool_validate_and_decode(assertion)["sub"])
        return 200, {"access_token": f"for-{clients[-1]}", "expires_in": 3600}, {}

    lms.instead = grant
    second = Platform(issuer=lms.url, client_id="client-2", token_url=lms.platform.token_url)
    tokens = [services.access_token(one, "s") for one in (lms.platform, second, lms.platform)]
    assert tokens == ["for-client-1", "for-client-2", "for-client-1"]
    assert clients == ["client-1", "client-2"]


# --- dynamic registration ---


def test_a_platform_registers_once_with_an_administrators_link(client, lms, as_user, administrator):
    Platform.objects.all().delete()
    page = as_user(administrator).post("/admin/lti/platform/", {"do": "link"})
    link = re.search(r'id="registration-link">([^<]*)', text(page))[1]
    url = lms.registration_url(link)
    assert "Register this LMS" in text(client.get(url))
    assert lms.requests == []
    assert "is registered" in text(client.post(url))
    assert lms.tool["jwks_uri"] == f"{SITE}/lti/jwks/"
    assert lms.tool[TOOL]["messages"][0]["type"] == "LtiDeepLinkingRequest"
    assert launch(client, lms)["Location"] == "/labs/raft/"
    asked = len(lms.requests)
    for address in (url, lms.registration_url("/lti/register/guessed/")):
        assert "expired or has been used" in refusal(client.post(address))
    assert len(lms.requests) == asked
    for secret in (link.split("/")[-2], "rt-1"):
        assert secret not in masked(url)
        assert secret not in str(list(Entry.objects.values()))


def test_a_platform_cannot_register_under_another_issuer(client, lms):
    lms.offer = {"issuer": "https://lms.school.example"}
    url = lms.registration_url(f"/lti/register/{registration.new_link()}/")
    assert "claims to be that of" in refusal(client.post(url))
    assert (lms.tool, Platform.objects.count()) == (None, 1)


def test_only_a_superuser_manages_platforms(lms, as_user, instructor, administrator):
    instructor.user_permissions.set(Permission.objects.filter(content_type__app_label="lti"))
    for path in ("platform/", "platform/add/", "identity/"):
        assert as_user(instructor).post(f"/admin/lti/{path}", {"do": "key"}).status_code == 403
        assert as_user(administrator).get(f"/admin/lti/{path}").status_code == 200
    before = Client().get("/lti/jwks/").json()["keys"]
    assert [set(key) for key in before] == [{"kty", "n", "e", "kid", "alg", "use"}]
    as_user(administrator).post("/admin/lti/platform/", {"do": "key"})
    assert before[0] not in Client().get("/lti/jwks/").json()["keys"]


# --- grades ---


@pytest.fixture
def committed(django_capture_on_commit_callbacks):
    """Runs a function, then what waits for its commit, then the jobs."""

    def run(change=lambda: None):
        with django_capture_on_commit_callbacks(execute=True):
            change()
        skip_pauses()
        work_off("default")

    return run


@pytest.fixture
def essay(lms, course):
    """A column that is marked by hand and sent, in a class with Jane and Kim."""
    lms.add("u-kim", "Kim", LEARNER)
    synced(course)
    column = columns.add(course.school_class, title="Essay", points=Decimal(10), weight=Decimal(1))
    grades.start(course, column)
    return column


def decide(column, name, points, state="override"):
    user = User.objects.get(username=name)
    points = None if points is None else Decimal(points)
    return lambda: cell_values.decide(column, user, state, actor=None, reason="r", points=points)


def test_a_quizs_grade_goes_out_only_when_it_is_released(lms, course, lesson_source, committed):
    revisions.take_file(lesson_source(extra=quiz_of(VOTES)))
    due_at = timezone.now() + datetime.timedelta(days=1)
    rules = {"score_when": "due", "due_at": due_at}
    schedule = scheduling.set_quiz(
        course.school_class, Quiz.objects.get(), rules=rules, points=Decimal(10), weight=Decimal(1)
    )
    lms.add_link(dict(QUIZ))
    client = Client()
    launch(client, lms, link="Quiz")
    jane = user_of(client)
    attempt = lifecycle.begin(jane, schedule.quiz, course.school_class)
    lifecycle.submit(attempt.pk, jane, attempt.submit_key, {})
    committed(lambda: marks.grade(attempt.pk))
    assert (lms.scores, Score.objects.get().state) == ({}, "held")
    assert Score.objects.get().points is None
    type(schedule).objects.update(due_at=timezone.now())  # as if the day had passed
    committed(tasks.sweep_grades)
    assert lms.grade("quiz:check-9-1", "u-jane") == (0, 10)
    assert ("POST", "/items") not in lms.requests


def test_next_term_gets_no_connection_and_archiving_sends_the_last_grades(
    lms, course, lesson_source, committed, instructor
):
    revisions.take_file(lesson_source(extra=quiz_of(VOTES)))
    old, worth = course.school_class, {"points": Decimal(10), "weight": Decimal(1)}
    scheduling.set_quiz(old, Quiz.objects.get(), rules={"score_when": "closed"}, **worth)
    lms.add_link(dict(QUIZ))
    launch(Client(), lms, link="Quiz")
    committed(decide(old.columns.get(), "jane", 7))
    assert lms.scores == {}
    to = {"name": "Next", "opens_on": timezone.now().date(), "time_zone": "UTC"}
    committed(lambda: copies.copy(old, instructor, archive=True, **to))
    assert lms.grade("quiz:check-9-1", "u-jane") == (7, 10)
    assert (Course.objects.get().school_class, course.line_items.get().column) == (
        old,
        old.columns.get(),
    )
    lms.add("u-kim", "Kim", LEARNER)
    kim = Client()
    launch(kim, lms, "u-kim")
    assert "is archived, so what students do here counts as practice" in text(kim.get("/classes/"))


def test_every_change_of_a_cell_arrives_once(lms, essay, committed):
    resource = f"column:{essay.pk}"
    committed(decide(essay, "jane", "7.5"))
    assert lms.grade(resource, "u-jane") == (7.5, 10)
    committed(decide(essay, "jane", 9))
    assert lms.grade(resource, "u-jane") == (9, 10)
    asked = len(lms.requests)
    committed(tasks.sweep_grades)
    assert len(lms.requests) == asked
    committed(decide(essay, "jane", None, "exempt"))
    assert lms.grade(resource, "u-jane") == (None, None)
    assert (len(lms.items), len(lms.scores)) == (1, 1)


def test_a_hidden_or_stopped_column_sends_nothing(lms, course, essay, committed):
    essay.hidden_from_students = True
    essay.save()
    committed(decide(essay, "jane", 5))
    grades.stop(course, essay)
    essay.hidden_from_students = False
    committed(essay.save)
    committed(tasks.sweep_grades)
    assert lms.scores == {}
    committed(lambda: grades.start(course, essay))
    assert lms.grade(f"column:{essay.pk}", "u-jane") == (5, 10)


def test_an_outage_of_any_length_loses_no_grade(lms, essay, committed, as_user, instructor):
    committed()
    lms.instead = lambda *_: (503, "<h1>Down for maintenance</h1>", {})
    committed(decide(essay, "jane", 3))
    committed(decide(essay, "kim", 4))
    asked = len(lms.requests)
    for _ in range(8):
        committed()
    assert len(lms.requests) == asked + 8
    page = text(as_user(instructor).get(f"/classes/{essay.school_class_id}/lms/"))
    assert "HTTP 503 Down for maintenance" in page
    assert "2 waiting" in page
    lms.instead = lambda *_: None
    committed()
    assert sorted(score["scoreGiven"] for score in lms.scores.values()) == [3, 4]
    assert not Job.objects.exists()


@pytest.mark.parametrize(("status", "state"), [(422, "Refused"), (500, "Waiting")])
def test_one_bad_score_is_shown_and_blocks_no_other(
    lms, course, essay, committed, as_user, instructor, caplog, status, state
):
    caplog.set_level(logging.DEBUG)
    token = services.access_token(lms.platform, services.SCORE_SCOPE)
    lms.instead = lambda _, body: "u-jane" in body and (status, f"Not gradable & {token}", {})
    committed(decide(essay, "jane", 3))
    committed(decide(essay, "kim", 4))
    assert lms.grade(f"column:{essay.pk}", "u-kim") == (4, 10)
    client, address = as_user(instructor), f"/classes/{essay.school_class_id}/lms/{course.pk}/"
    page = client.get(f"{address}{essay.pk}/").content.decode()
    assert f"HTTP {status} Not gradable &amp; ***" in page
    assert f">{state}<" in page
    assert token[-20:] not in page + caplog.text
    lms.instead = lambda *_: None
    committed(lambda: client.post(address, {"send": essay.pk}))
    assert lms.grade(f"column:{essay.pk}", "u-jane") == (3, 10)


def test_a_revoked_token_and_a_deleted_line_item_are_replaced(lms, course, essay, committed):
    committed(decide(essay, "jane", 3))
    refusals = [(401, "", {})]
    lms.instead = lambda path, _: path.endswith("scores") and refusals and refusals.pop()
    committed(decide(essay, "jane", 4))
    assert Score.objects.get().state == "accepted"
    lms.items.clear()
    committed(decide(essay, "kim", 5))
    assert "HTTP 404" in Score.objects.get(state="refused").answer
    committed(lambda: grades.start(course, essay))
    assert list(Score.objects.values_list("state", flat=True)) == ["accepted"] * 2
    assert len(lms.items) == 1


def test_a_student_from_elsewhere_is_named_and_an_erased_one_is_forgotten(
    lms, course, essay, committed, alice, as_user, instructor
):
    members.enrol(course.school_class, alice, JoinMethod.CODE)
    committed(decide(essay, "jane", 3))
    address = f"/classes/{essay.school_class_id}/lms/{course.pk}/{essay.pk}/"
    assert "does not get their grades: alice." in text(as_user(instructor).get(address))
    jane = User.objects.get(username="jane")
    with export.written(jane) as file:
        (identity,) = json.load(file)["lms_identities"]
    assert identity["subject"] == "u-jane"
    assert identity["courses"][0]["scores"][0]["points"] == "3.00000000"
    erasure.erase(jane.pk, "test")
    assert not Score.objects.exists()
    assert enrolment.known(lms.platform, services.Person(subject="u-jane")) is None
    assert "u-jane" not in str(list(Entry.objects.values()))
