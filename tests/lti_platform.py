"""A small LMS on loopback. `lti1p3platform` builds its launches, issues and checks its access
tokens, and verifies what the site signs. This file adds the storage, the pages, and dynamic
registration, which that library lacks. `lti_profiles` makes it behave like Moodle or Canvas.
"""

import itertools
import json
import threading
from contextlib import contextmanager
from functools import cache
from html import escape
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qsl, urlencode, urlsplit

from jwcrypto.jwk import JWK
from lti1p3platform.ltiplatform import LTI1P3PlatformConfAbstract
from lti1p3platform.membership import Context
from lti1p3platform.message_launch import LTIAdvantageMessageLaunchAbstract
from lti1p3platform.oidc_login import OIDCLoginAbstract
from lti1p3platform.registration import Registration
from lti1p3platform.request import Request
from lti1p3platform.response import generate_next_link
from lti1p3platform.service_connector import NamesRoleProvisioningService

from academy.lti.models import Platform
from academy.lti.protocol import keys

ROLE = "http://purl.imsglobal.org/vocab/lis/v2/membership"
LEARNER, INSTRUCTOR = f"{ROLE}#Learner", f"{ROLE}#Instructor"
TOOL = "https://purl.imsglobal.org/spec/lti-tool-configuration"
CLAIM = "https://purl.imsglobal.org/spec/lti/claim/"
GRADES = "https://purl.imsglobal.org/spec/lti-ags/"
PAGE_SIZE = 2
SIZE = 'style="width: 100%; height: 600px; border: 0"'
STORAGE = """<script>
const kept = {};
addEventListener("message", ({ data, source, origin }) => {
  if (data.subject === "org.imsglobal.lti.close") document.title = "closed";
  if (data.subject === "lti.put_data") kept[data.key] = data.value;
  const subject = `${data.subject}.response`;
  source.postMessage({ ...data, subject, value: kept[data.key] }, origin);
});
</script>"""


@cache
def key_pair(name="usual"):
    key = JWK.generate(kty="RSA", size=2048)
    return key.export_to_pem(True, None).decode(), key.export_to_pem().decode()


class QuickRegistration(Registration):
    """The library would parse and validate the private key twice for every token."""

    def get_platform_private_key(self):
        return keys.loaded(super().get_platform_private_key())[0]

    def platform_encode_and_sign(self, payload, expiration=None):
        key = self.get_platform_private_key()
        kid = self.get_jwk(self.get_platform_public_key())["kid"]
        return self.encode_and_sign(payload, key, {"kid": kid}, expiration)


class Config(LTI1P3PlatformConfAbstract):
    def init_platform_config(self, registration):
        self._registration = registration

    def get_registration_by_params(self, **kwargs):
        return self._registration


class Asked(Request):
    def build_metadata(self, request):
        return request


class Login(OIDCLoginAbstract):
    def set_lti_message_hint(self, hint):
        self._lti_message_hint = hint

    def get_redirect(self, url):
        return url


class Message(LTIAdvantageMessageLaunchAbstract):
    def render_launch_form(self, launch_data, **kwargs):
        return launch_data


class Roster(NamesRoleProvisioningService):
    def __init__(self, lms, request):
        super().__init__(request, lms.config, f"{lms.url}/members")
        self.lms = lms

    def get_context_by_id(self):
        return Context(id="c-1", label="DS", title="Distributed Systems")

    def get_member_data_page(self, page, limit):
        people = self.lms.list_members()
        content = people[(page - 1) * limit : page * limit]
        return {"content": content, "has_next": page * limit < len(people)}


class Lms:
    """One course. Browsers know it as `localhost`, which is another site than 127.0.0.1."""

    product = "example"

    def __init__(self, port):
        self.url = f"http://localhost:{port}"
        self.context = "c-1"
        self.people, self.links, self.items = {}, {}, {}
        self.numbers = itertools.count(1)  # of line items
        # By cell, which is a line item's number and a subject:
        self.scores = {}  # the last score that was accepted
        self.edits = {}  # the points that a teacher has typed
        self.scopes = {"lineitem", "lineitem.readonly", "result.readonly", "score"}
        self.requests = []  # method and path
        self.instead = lambda path, body: None  # may return (status, body, headers)
        self.offer = {}  # differences in its OpenID configuration
        self.tool = None  # what the site registered
        self.registration = QuickRegistration().set_iss(self.url).set_client_id("client-1")
        self.registration.set_deployment_id("d-1")
        self.use_key("usual")
        self.config = Config(registration=self.registration)

    def use_key(self, name):
        private, public = key_pair(name)
        self.registration.set_platform_private_key(private).set_platform_public_key(public)

    def register_by_hand(self, site, keyset):
        self.know(f"{site}/lti/login/", f"{site}/lti/launch/").set_tool_key_set(keyset)
        return Platform.objects.create(
            name="Test LMS",
            issuer=self.url,
            client_id="client-1",
            deployment_ids="d-0 d-1",
            auth_url=f"{self.url}/auth",
            token_url=f"{self.url}/token",
            jwks_url=f"{self.url}/jwks",
        )

    def know(self, login, launch):
        self.registration.set_oidc_login_url(login).set_launch_url(launch)
        return self.registration.set_deeplink_launch_url(launch)

    def add(self, subject, name, role=LEARNER, **details):
        self.people[subject] = {"name": name, "roles": [role], **details}

    def add_link(self, item):
        if "lineItem" in item:
            item["line_item_url"] = self.add_item(item["lineItem"])["id"]
        self.links[item["title"]] = item

    def add_item(self, fields):
        number = str(next(self.numbers))
        self.items[number] = {**fields, "id": f"{self.url}/items/{number}?type=7"}
        return self.items[number]

    def copy_course(self):
        """The copy has the links and the line items, under new addresses and without grades."""
        self.context, self.items, old = f"{self.context}-copy", {}, self.items
        urls = {item["id"]: self.add_item(item)["id"] for item in old.values()}
        for link in self.links.values():
            link["line_item_url"] = urls.get(link.get("line_item_url"))

    def cell(self, name, subject):
        """`name` is a line item's resource ID or label."""
        for number, item in self.items.items():
            if name in (item.get("resourceId"), item.get("label")):
                return number, subject
        return None

    def points(self, cell):
        score = self.scores.get(cell, {})
        if cell in self.edits or "scoreGiven" not in score:
            return self.edits.get(cell)
        maximum = self.items[cell[0]]["scoreMaximum"]
        return round(score["scoreGiven"] / score["scoreMaximum"] * maximum, 5)

    def grade(self, name, subject):
        """What the gradebook shows: the points and the column's maximum, or None."""
        cell = self.cell(name, subject)
        points = self.points(cell)
        return None if points is None else (points, self.items[cell[0]]["scoreMaximum"])

    def list_members(self):
        return [{"user_id": subject, **person} for subject, person in self.people.items()]

    def sourced_id(self, person):
        return person.get("lis_person_sourcedid", "")

    def login_url(self, subject, link):
        """`link` is a title, or "pick" for deep linking."""
        login = Login(None, self.config)
        login.set_lti_message_hint(link)
        return login.initiate_login(subject)

    def launch_form(self, query):
        """The answer to the site's authentication request."""
        message = Message(Asked({"get_data": query}), self.config)
        person, title = self.people[query["login_hint"]], query["lti_message_hint"]
        message.set_user_data(
            query["login_hint"], person["roles"], person["name"], person.get("email")
        )
        message.set_launch_context_claim(self.context, context_title="Distributed Systems")
        link = self.links.get(title, {})
        grades = {
            "scope": [f"{GRADES}scope/{name}" for name in sorted(self.scopes)],
            "lineitems": f"{self.url}/items",
            "lineitem": link.get("line_item_url"),
        }
        message.set_extra_claims(
            {
                f"{CLAIM}lis": {"person_sourcedid": self.sourced_id(person)},
                f"{CLAIM}tool_platform": {"product_family_code": self.product},
                f"{GRADES}claim/endpoint": grades,
            }
        )
        message.set_nrps(f"{self.url}/members")
        if title == "pick":
            message.set_dl(f"{self.url}/picked", extra_data="opaque")
        else:
            message.set_resource_link_claim(f"link-{title}", title=title)
            message.set_custom_parameters_claim(link.get("custom", {}))
        return message.lti_launch()

    def answer(self, method, path, query, headers, body):
        self.requests.append((method, path))
        if special := self.instead(path, body):
            return special
        is_json = "json" in headers.get("Content-Type", "")
        data = json.loads(body) if is_json else dict(parse_qsl(body))
        request = {"method": method, "get_data": query, "headers": headers, "json": data}
        name, *rest = path.strip("/").split("/")
        return getattr(self, f"serve_{name}", lambda *_: (404, "", {}))(Asked(request), *rest)

    def serve_frame(self, request):
        return page(f'{STORAGE}<iframe src="{escape(request.get_data["src"])}" {SIZE}></iframe>')

    def in_frame(self, url):
        return f"{self.url}/frame?{urlencode({'src': url})}"

    def serve_auth(self, request):
        form = self.launch_form(request.get_data)
        fields = "".join(f'<input name="{n}" value="{form[n]}">' for n in ("state", "id_token"))
        submit = "<script>document.forms[0].submit()</script>"
        return page(f'<form method="post" action="{form["launch_url"]}">{fields}</form>{submit}')

    def serve_picked(self, request):
        for item in self.config.validate_deeplinking_resp(request.json):
            self.add_link(item)
        return page(f"The course has {len(self.links)} links.")

    def serve_jwks(self, request):
        return 200, self.config.get_jwks(), {}

    def serve_token(self, request):
        asked = request.json["scope"]
        if asked.startswith(GRADES) and asked.rpartition("/")[2] not in self.scopes:
            return 400, {"error": "invalid_scope"}, {}
        return 200, self.config.get_access_token(request.json), {}

    def serve_members(self, request):
        request.get_data.update(page=int(request.get_data.get("page", 1)), limit=PAGE_SIZE)
        roster = Roster(self, request)
        answer = roster.handle_resp(roster.handle_get_members)
        following = (answer.result or {}).pop("next", None)
        link = {"Link": generate_next_link(following)} if following else {}
        return answer.code, answer.result, link

    def serve_items(self, request, number=None, part=None):
        needed = {"scores": ["score"], "results": ["result.readonly"]}.get(part, ["lineitem"])
        needed += ["lineitem.readonly"] if (part, request.method) == (None, "GET") else []
        token = request.headers["Authorization"].removeprefix("Bearer ")
        scopes = [f"{GRADES}scope/{name}" for name in needed if name in self.scopes]
        if not (scopes and self.config.validate_token(token, scopes)):
            return 401, {"status": 401, "reason": "Unauthorized"}, {}
        if part is None:
            if request.method == "POST":
                return 201, self.add_item(request.json), {}
            return 200, list(self.items.values()), {}
        assert request.get_data["type"] == "7"
        if number not in self.items:
            return self.miss_item(number)
        if part == "results":
            return self.list_results(number, int(request.get_data.get("page", 0)))
        return self.take_score((number, request.json["userId"]), request.json)

    def miss_item(self, number):
        return 404, "", {}

    def take_score(self, cell, score):
        if score["timestamp"] <= self.scores.get(cell, {}).get("timestamp", ""):
            return 409, "", {}
        self.scores[cell] = score
        return 200, "", {}

    def list_results(self, number, page):
        cells = sorted(cell for cell in {*self.scores, *self.edits} if cell[0] == number)
        results = [self.describe_result(cell) for cell in cells]
        start, end = page * PAGE_SIZE, (page + 1) * PAGE_SIZE
        following = f'<{self.url}/items/{number}/results?type=7&page={page + 1}>; rel="next"'
        return 200, results[start:end], {"Link": following} if results[end:] else {}

    def describe_result(self, cell):
        points, maximum = self.points(cell), self.items[cell[0]]["scoreMaximum"]
        grade = {} if points is None else {"resultScore": points, "resultMaximum": maximum}
        return {"userId": cell[1], **grade}

    def serve_configuration(self, request):
        endpoints = {
            "issuer": self.url,
            "authorization_endpoint": f"{self.url}/auth",
            "token_endpoint": f"{self.url}/token",
            "jwks_uri": f"{self.url}/jwks",
            "registration_endpoint": f"{self.url}/register",
        }
        return 200, endpoints | self.offer, {}

    def registration_url(self, link):
        query = {"openid_configuration": f"{self.url}/configuration", "registration_token": "rt-1"}
        return f"{link}?{urlencode(query)}"

    def serve_register(self, request):
        if request.headers["Authorization"] != "Bearer rt-1":
            return 403, "", {}
        self.tool = tool = request.json
        self.know(tool["initiate_login_uri"], tool["redirect_uris"][0])
        self.registration.set_tool_key_set_url(tool["jwks_uri"])
        return 200, tool | {"client_id": "client-1"} | self.name_deployment("d-1"), {}

    def name_deployment(self, name):
        return {TOOL: {"deployment_id": name}}


def page(html):
    return 200, html, {"Content-Type": "text/html"}


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        url = urlsplit(self.path)
        sent = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
        status, body, headers = self.server.lms.answer(
            self.command, url.path, dict(parse_qsl(url.query)), self.headers, sent
        )
        self.send_response(status)
        for name, value in headers.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write((body if isinstance(body, str) else json.dumps(body)).encode())

    do_POST = do_GET

    def log_message(self, *args):
        pass


@contextmanager
def running_lms(profile=Lms):
    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        server.lms = profile(server.server_port)
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        try:
            yield server.lms
        finally:
            server.shutdown()
