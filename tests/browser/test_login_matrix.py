"""Every way of logging in under every policy, with a real OpenID Connect provider.
tests/web/accounts/test_login_policy.py checks the same table without a browser.
"""

from urllib.parse import urlsplit

import pytest
from django.contrib.auth.models import Group
from django.contrib.sessions.models import Session
from playwright.sync_api import expect

from academy.accounts import logins, one_time_links
from academy.accounts.models import User
from academy.accounts.sessions import SessionStore
from academy.classes import members
from academy.classes.models import JoinMethod, SchoolClass
from academy.lti.protocol import keys
from tests import login_cases as cases
from tests.browser.school_login import SOON, at_the_provider
from tests.browser.school_login import site as site
from tests.lab_page import log_in
from tests.login_cases import INSIDE, OUTSIDE, PASSWORD
from tests.lti_platform import running_lms
from tests.lti_profiles import Moodle
from tests.tiers import sample

pytestmark = [pytest.mark.django_db(transaction=True)]


class Person:
    def __init__(self, page, address, lms):
        self.page, self.address, self.lms = page, address, lms
        self.staff = User.objects.create_user("ines", password=PASSWORD, is_staff=True)
        self.staff.groups.add(Group.objects.get(name="Instructors"))
        self.school_class = members.open_class(self.staff, SchoolClass(name="Systems"))
        student = User.objects.create_user("alice", password=PASSWORD)
        members.enrol(self.school_class, student, JoinMethod.CODE)

    def visit(self, path):
        self.page.goto(self.address + path)
        return urlsplit(self.page.url).path

    def find(self, name, role="button"):
        return self.page.get_by_role("main").get_by_role(role, name=name, exact=True)

    def press(self, name, role="button"):
        with self.page.expect_event("load"):
            self.find(name, role).click()

    def fill_passwords(self):
        for field in self.page.locator("[type=password]").all():
            field.fill(PASSWORD)

    def enter_password(self, name, path=OUTSIDE):
        self.visit(path)
        self.page.get_by_label("User name").fill(name)
        self.fill_passwords()
        self.press("Log in")

    def enter_student_password(self):
        self.enter_password("alice")

    def enter_staff_password(self):
        self.enter_password("ines")

    def open_admin(self):
        self.enter_password("ines", "/admin/")

    def follow_password_link(self):
        self.staff.refresh_from_db()
        self.visit(one_time_links.reset_path(self.staff))
        self.fill_passwords()
        self.press("Set password")
        self.enter_password("ines", INSIDE)

    def keep_older_session(self):
        self.staff.refresh_from_db()
        log_in(self.page, self.address, self.staff)
        forget_in_sessions(logins.METHOD)

    def sign_up(self, name="sam", path="/accounts/signup/"):
        self.visit(path)
        if self.find("Sign up", "link").count():
            self.press("Sign up", "link")
        if self.find("Sign up").count():
            self.page.get_by_label("User name").fill(name)
            self.fill_passwords()
            self.press("Sign up")

    def follow_join_link(self):
        self.sign_up("joe", f"/classes/join/?code={self.school_class.join_code}")

    def follow_invitation(self):
        self.sign_up("nora", cases.invite(self.school_class))

    def become_guest(self):
        self.visit(OUTSIDE)
        if self.find("Try without an account").count():
            self.press("Try without an account")

    def pass_provider(self, button):
        self.find(button).click()
        self.page.wait_for_url("http://localhost:*/**")
        at_the_provider(self.page, "jane")
        self.page.wait_for_url(f"{self.address}/**")

    def sign_on(self):
        self.visit(INSIDE)
        self.pass_provider("Log in with School ID")
        User.objects.filter(socialaccount__isnull=False).update(is_staff=True)

    def launch(self, button="Continue"):
        self.page.goto(self.lms.login_url("u-kim", "Lab"), wait_until="commit")
        self.find(button).click()
        self.page.wait_for_url("**/practice/")
        User.objects.filter(first_name="Kim").update(is_staff=True)

    def follow_one_time_login(self):
        self.visit(cases.print_link("ines"))
        self.press("Log in as ines")

    def follow_first_login(self):
        User.objects.update(last_login=None)
        self.visit(cases.print_link("--first-instructor"))
        self.press("Log in as instructor")

    def promote_with_old_login(self):
        forget_in_sessions(logins.CONFIRMED_AT)
        self.visit(f"/classes/{self.school_class.pk}/people/")
        self.page.get_by_label("Change alice").click()
        self.page.locator("details[open] [name=role]").first.select_option("assistant")
        self.page.locator("details[open] [value=role]").click()
        expect(self.find("Confirm your login", "heading")).to_be_visible(**SOON)

    def expect_promotion(self):
        expect(self.page.get_by_text("alice now has the role")).to_be_visible(**SOON)


def forget_in_sessions(key):
    for row in Session.objects.all():
        session = SessionStore(row.pk)
        session.pop(key, None)
        session.save()


@pytest.fixture
def person(page, site, settings):
    settings.LTI_PRIVATE_HOSTS = ["localhost"]
    settings.PASSWORD_HASHERS = ["django.contrib.auth.hashers.MD5PasswordHasher"]
    with running_lms(Moodle) as lms:
        lms.register_by_hand(site, keys.keyset())
        lms.add("u-kim", "Kim Lee")
        lms.add_link({"title": "Lab", "custom": {"page": "/practice/"}})
        yield Person(page, site, lms)


def test_staff_set_up_a_second_factor_and_use_it(person, page, settings):
    settings.REQUIRE_STAFF_MFA = True
    person.enter_password("ines", INSIDE)
    code = page.get_by_label("Code", exact=True)
    code.fill(cases.compute_code(page.locator(".totp-key code").inner_text()))
    person.press("Turn on")
    recovery_codes = page.locator(".recovery-codes li").all_inner_texts()
    person.press("Continue", "link")
    assert page.url.endswith(INSIDE)
    for way in (person.follow_password_link, person.open_admin, person.follow_one_time_login):
        page.context.clear_cookies()
        way()
        code.fill(recovery_codes.pop())
        person.press("Log in")
    person.promote_with_old_login()
    person.fill_passwords()
    code.fill(recovery_codes.pop())
    person.find("Confirm").click()
    person.expect_promotion()


@pytest.mark.full
def test_a_password_connects_single_sign_on_which_then_confirms(person, settings):
    settings.REQUIRE_SCHOOL_LOGIN = True
    person.enter_password("ines", INSIDE)
    person.pass_provider("Connect School ID")
    person.promote_with_old_login()
    person.pass_provider("Confirm with School ID")
    person.expect_promotion()


@pytest.mark.full
def test_a_password_connects_the_lms_which_then_confirms(person, page, settings):
    settings.REQUIRE_SCHOOL_LOGIN, settings.OIDC_ISSUER = True, ""
    person.enter_staff_password()
    person.launch("Continue as ines")
    person.promote_with_old_login()
    other_tab = page.context.new_page()
    other_tab.goto(person.lms.login_url("u-kim", "Lab"), wait_until="commit")
    other_tab.wait_for_url("**/practice/")
    person.find("Continue", "link").click()
    person.expect_promotion()


@pytest.mark.full
@pytest.mark.usefixtures("live_site")  # whose worker computes the lab's poster
def test_without_guests_a_lab_leads_to_the_login_and_back(person, page, settings):
    settings.ALLOW_GUESTS = False
    person.visit("/labs/raft/")
    page.get_by_role("button", name="Let Ana pay").first.click()
    page.get_by_role("link", name="Go to the login").click()
    expect(page.locator("main [name=next]").first).to_have_value("/labs/raft/", **SOON)
    assert not User.objects.filter(is_guest=True).exists()


@pytest.mark.parametrize("policy", sample(cases.POLICIES))
def test_every_way_in_obeys_the_policy(person, page, settings, policy):
    for way, ending in cases.apply_policy(settings, policy).items():
        page.context.clear_cookies()
        getattr(person, way)()
        assert person.visit(INSIDE) == ending, way
