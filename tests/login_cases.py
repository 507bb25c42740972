"""The ways of logging in, and where each must end under each login policy."""

import io
import time
from urllib.parse import parse_qsl, urlsplit

import jwt
from allauth.mfa.recovery_codes.internal.auth import RecoveryCodes
from allauth.mfa.totp.internal import auth as totp
from django.core.management import call_command

from academy.accounts import logins
from academy.classes import members

PASSWORD = "correct-horse-9"
SECRET = "A" * 32
INSIDE, OUTSIDE = "/accounts/data/", "/accounts/login/"
CONNECT, SET_UP, CODE = "/accounts/connect/", "/accounts/2fa/set-up/", "/accounts/2fa/code/"
POLICIES = {
    "defaults": {},
    "no sign-up": {"ALLOW_SIGNUP": False},
    "no guests": {"ALLOW_GUESTS": False},
    "school login": {"REQUIRE_SCHOOL_LOGIN": True},
    "second factor": {"REQUIRE_STAFF_MFA": True},
}
# After each way, a visit to INSIDE ends on this page, for the policies in the order above.
ENDINGS = {
    "enter_student_password": (INSIDE, INSIDE, INSIDE, CONNECT, INSIDE),
    "enter_staff_password": (INSIDE, INSIDE, INSIDE, CONNECT, SET_UP),
    "open_admin": (INSIDE, INSIDE, INSIDE, CONNECT, SET_UP),
    "follow_password_link": (INSIDE, INSIDE, INSIDE, CONNECT, SET_UP),
    "keep_older_session": (INSIDE, INSIDE, INSIDE, CONNECT, SET_UP),
    "sign_up": (INSIDE, OUTSIDE, INSIDE, OUTSIDE, INSIDE),
    "follow_join_link": (INSIDE, OUTSIDE, INSIDE, OUTSIDE, INSIDE),
    "follow_invitation": (INSIDE, INSIDE, INSIDE, OUTSIDE, INSIDE),
    "become_guest": (INSIDE, INSIDE, OUTSIDE, OUTSIDE, INSIDE),
    "sign_on": (INSIDE,) * 5,
    "launch": (INSIDE,) * 5,
    "follow_one_time_login": (INSIDE,) * 5,
    "follow_first_login": (INSIDE,) * 5,
}


def apply_policy(settings, policy):
    """Returns the page on which each way must end."""
    for name, value in POLICIES[policy].items():
        setattr(settings, name, value)
    return {way: endings[list(POLICIES).index(policy)] for way, endings in ENDINGS.items()}


def find_ending(client):
    return client.get(INSIDE, follow=True).request["PATH_INFO"]


def enter_password(client, user, url=OUTSIDE):
    return client.post(url, {"login": user.username, "password": PASSWORD})


def age_login(client):
    session = client.session
    session[logins.CONFIRMED_AT] -= logins.RECENT_S
    session.save()
    return client


def add_second_factor(user):
    """Returns the recovery codes."""
    totp.TOTP.activate(user, SECRET)
    return RecoveryCodes.activate(user).get_unused_codes()


def compute_code(secret=SECRET):
    return totp.format_hotp_value(totp.hotp_value(secret, int(time.time()) // 30))


def print_link(*arguments):
    printed = io.StringIO()
    call_command("login_link", *arguments, base="", stdout=printed, stderr=io.StringIO())
    return printed.getvalue().strip()


def invite(school_class):
    school_class.invitations.create(name="Nora")
    [(_, token)] = members.make_links(school_class, school_class.invitations.all())
    return f"/classes/invited/{token}/"


def answer_as_provider(server, claims, user_info=None, without=""):
    url = server.url
    config = {"issuer": url, "jwks_uri": f"{url}/keys"}
    config |= {f"{name}_endpoint": f"{url}/{name}" for name in ("authorization", "token")}
    config |= {"userinfo_endpoint": f"{url}/userinfo"} if user_info else {}
    config.pop(without, None)
    basics = {"iss": url, "aud": "academy", "sub": "s-1", "exp": time.time() + 600}
    key = jwt.Key.load("k" * 32, "HS256")
    tokens = {"access_token": "a", "id_token": jwt.encode(basics | claims, key)}
    answers = {"/token": (200, tokens), "/userinfo": user_info}
    headers = {"Content-Type": "application/json"}
    server.instead = lambda path, body: (*answers.get(path, (200, config)), headers)


def return_from_provider(client, leaving):
    state = dict(parse_qsl(urlsplit(leaving.context["url"]).query))["state"]
    return client.get("/accounts/sso/callback/", {"state": state, "code": "c"})


def sign_on(client, url="/accounts/sso/login/", **form):
    return return_from_provider(client, client.post(url, form))
