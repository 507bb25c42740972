"""Launches, rosters and registration, over real HTTP."""

import re
import socket
import time
from decimal import Decimal
from urllib.parse import parse_qsl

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
from academy.lti.models import Course, Identity, Platform
from academy.lti.protocol import registration, remote, services
from academy.quiz_management import scheduling
from academy.runtime.log_masking import masked
from academy.site.refusals import Refused
from lessons.models import Quiz
from lessons.publishing import revisions
from tests.job_cases import skip_pauses, work_off
from tests.lti_cases import OWN, SITE, begun, field, launch, roles, synced, text, user_of
from tests.lti_platform import CLAIM, INSTRUCTOR, ROLE, TOOL, key_pair, running_lms
from tests.quiz_source import VOTES, quiz_of

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
FRAME = {"Sec-Fetch-Dest": "iframe"}

SECRET = jwt.Key.load("k" * 32, "HS256")


def refusal(response):
    assert response.status_code == 400
    return text(response)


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
    private, other = (jwt.Key.load(key_pair(name)[0], "RS256") for name in ("usual", "site"))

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
    assert "alg" in refusal(posted({}, SECRET, "HS256"))
    assert "not valid" in refusal(client.post("/lti/launch/", form | {"id_token": "x"}))
    assert "expired" in refusal(client.post("/lti/launch/", form | {"state": "x"}))
    a_little_ahead = {"iat": int(time.time()) + 30, "name": "Ja\0ne", f"{CLAIM}roles": "odd"}
    assert posted(a_little_ahead)["Location"] == "/lti/enter/"


@pytest.mark.quick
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
        forged = jwt.encode({}, SECRET, headers={"kid": kid})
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
    assert f'href="/classes/{course.school_class_id}/people/">remove them' in page


def test_a_roster_that_breaks_off_changes_nothing_and_says_so(lms, course):
    lms.add("u-kim", "Kim Lee")
    pages = lambda: lms.requests.count(("GET", "/members"))  # noqa: E731
    lms.instead = lambda path, _: path == "/members" and pages() == 2 and (500, "Oops", {})
    assert synced(course) == set()
    assert course.sync_problem == "The LMS answered HTTP 500."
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
    assert remote.find_next_link(header) == found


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
    for limit in ("RESPONSE_BYTES_MAX", "RESPONSE_S_MAX"):
        with monkeypatch.context() as patch, pytest.raises(remote.Unavailable, match="too long"):
            patch.setattr(remote, limit, 0)
            remote.request("GET", f"{lms.url}/jwks")
    monkeypatch.setattr(remote, "TIMEOUT_S", 0.05)
    with (
        socket.create_server(("127.0.0.1", 0)) as silent,
        pytest.raises(remote.Unavailable, match="did not answer in time"),
    ):
        remote.request("GET", f"http://localhost:{silent.getsockname()[1]}/")


def test_the_pages_of_a_list_share_one_deadline(lms, monkeypatch):
    monkeypatch.setattr(services, "LIST_S_MAX", 0)
    with pytest.raises(remote.Unavailable, match="did not finish its list"):
        services.members(lms.platform, f"{lms.url}/members")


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
