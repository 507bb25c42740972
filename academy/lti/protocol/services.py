"""The platform's services for rosters and grades. Everything here can raise Refused, or its
subclass Unavailable if another try may succeed.
"""

import hashlib
import json
from collections.abc import Iterator
from dataclasses import replace
from datetime import datetime
from decimal import Decimal
from typing import Any
from urllib.parse import parse_qs, urlsplit

from academy.lti.models import Platform, origin_of
from academy.lti.protocol import claims, keys, remote
from academy.lti.protocol.claims import Person
from academy.lti.protocol.remote import Response, Unavailable
from academy.site.refusals import Refused
from academy.web import outside
from academy.web.credential_cache import credentials

LINE_ITEM_SCOPE = "https://purl.imsglobal.org/spec/lti-ags/scope/lineitem"
LINE_ITEM_READ_SCOPE = "https://purl.imsglobal.org/spec/lti-ags/scope/lineitem.readonly"
RESULT_SCOPE = "https://purl.imsglobal.org/spec/lti-ags/scope/result.readonly"
SCORE_SCOPE = "https://purl.imsglobal.org/spec/lti-ags/scope/score"
ROSTER_SCOPE = "https://purl.imsglobal.org/spec/lti-nrps/scope/contextmembership.readonly"
GRADE_SCOPES = (LINE_ITEM_SCOPE, LINE_ITEM_READ_SCOPE, RESULT_SCOPE, SCORE_SCOPE)
SCOPES = (*GRADE_SCOPES, ROSTER_SCOPE)
CANVAS_SUBMISSION = "https://canvas.instructure.com/lti/submission"
PAGES_MAX = 300
PAGE_SIZE = 100  # Canvas's maximum. Its default is 10.
LIST_S_MAX = 120.0  # for all pages of a list
KEYS_BLOCKED = (
    "It probably could not fetch this site's public keys. Its administrator should check that it "
    "can reach /lti/jwks/ here, which Moodle's blocked hosts and allowed ports can prevent."
)
SCOPE_DENIED = "Its administrator has to allow Academy to use this service."


def members(platform: Platform, url: str) -> list[Person]:
    """The active members, from all pages or not at all."""
    media_type = "application/vnd.ims.lti-nrps.v2.membershipcontainer+json"
    people = []
    for page in pages(platform, ROSTER_SCOPE, url, media_type):
        listed = page.json(dict).get("members")
        if not isinstance(listed, list) or not all(isinstance(one, dict) for one in listed):
            raise Refused("The LMS sent a roster without a list of members.")
        active = [one for one in listed if claims.text(one, "status").lower() in ("", "active")]
        people += [claims.person(one, "user_id") for one in active]
    return people


def list_line_items(platform: Platform, url: str, scope: str) -> list[dict[str, Any]]:
    return list_objects(platform, scope, url, "application/vnd.ims.lis.v2.lineitemcontainer+json")


def create_line_item(platform: Platform, url: str, wanted: dict[str, Any]) -> str:
    """Returns its address."""
    media_type = "application/vnd.ims.lis.v2.lineitem+json"
    return address_of(call(platform, LINE_ITEM_SCOPE, url, media_type, wanted).json(dict))


def address_of(line_item: dict[str, Any]) -> str:
    if url := claims.url(line_item, "id"):
        return url
    raise Refused("The LMS sent a grade column without an address.")


def post_score(
    platform: Platform,
    line_item_url: str,
    subject: str,
    *,
    points: Decimal | None,
    out_of: Decimal | None,
    at: datetime,
    submitted_at: datetime | None,
    is_new_submission: bool,
) -> Response:
    """No points clear the cell. The caller checks the answer, which is about this one score.

    Unless it is told otherwise, Canvas takes every score for a new submission that is handed in
    now, which makes it late and uses up an attempt. Other platforms ignore its extension.
    """
    score: dict[str, Any] = {"userId": subject, "timestamp": at.isoformat(timespec="milliseconds")}
    score[CANVAS_SUBMISSION] = {"new_submission": is_new_submission}
    if submitted_at:
        handed_in = submitted_at.isoformat(timespec="milliseconds")
        score["submission"] = {"submittedAt": handed_in}
        score[CANVAS_SUBMISSION]["submitted_at"] = handed_in  # all that older versions read
    if points is None or out_of is None:
        score |= {"activityProgress": "Initialized", "gradingProgress": "NotReady"}
    else:
        score |= {"activityProgress": "Completed", "gradingProgress": "FullyGraded"}
        score |= {"scoreGiven": float(points), "scoreMaximum": float(out_of)}
    url = extend_path(line_item_url, "scores")
    return call(platform, SCORE_SCOPE, url, "application/vnd.ims.lis.v1.score+json", score)


def fetch_results(platform: Platform, line_item_url: str) -> dict[str, tuple[Decimal, Decimal]]:
    """The points and the maximum of everybody who has a grade on the platform, by subject."""
    url = ask_for_full_pages(extend_path(line_item_url, "results"))
    media_type = "application/vnd.ims.lis.v2.resultcontainer+json"
    return {
        claims.identifier(result, "userId", "user ID"): (
            points,
            claims.read_number(result, "resultMaximum") or Decimal(1),
        )
        for result in list_objects(platform, RESULT_SCOPE, url, media_type)
        if (points := claims.read_number(result, "resultScore")) is not None
    }


def extend_path(url: str, name: str) -> str:
    parts = urlsplit(url)
    return parts._replace(path=f"{parts.path.rstrip('/')}/{name}").geturl()


def ask_for_full_pages(url: str) -> str:
    parts = urlsplit(url)
    if "limit" in parse_qs(parts.query):
        return url
    return parts._replace(query=f"{parts.query}&limit={PAGE_SIZE}".lstrip("&")).geturl()


def list_objects(platform: Platform, scope: str, url: str, media_type: str) -> list[dict[str, Any]]:
    listed = pages(platform, scope, url, media_type)
    return [one for page in listed for one in page.json(list) if isinstance(one, dict)]


def pages(platform: Platform, scope: str, url: str, media_type: str) -> list[Response]:
    """Under one deadline, so that a slow platform cannot keep a worker for every page in turn."""
    host = urlsplit(origin_of(url)).hostname or ""
    try:
        with outside.call(host, LIST_S_MAX):
            return list(follow_pages(platform, scope, url, media_type))
    except TimeoutError:
        raise Unavailable(f"{host} did not finish its list in time.") from None


def follow_pages(platform: Platform, scope: str, url: str, media_type: str) -> Iterator[Response]:
    seen: set[str] = set()
    origin = origin_of(url)
    while url:
        if url in seen or len(seen) == PAGES_MAX:
            raise Refused("The LMS sent a list whose pages do not end.")
        if origin_of(url) != origin:  # the access token would go with the request
            raise Refused("The LMS continued a list on another host.")
        seen.add(url)
        response = call(platform, scope, url, media_type).check()
        yield response
        url = response.next_url


def call(platform: Platform, scope: str, url: str, media_type: str, body: Any = None) -> Response:
    """GET, or POST if there is a body. A token that was revoked is replaced once."""
    for is_fresh in (False, True):
        token = access_token(platform, scope, is_fresh=is_fresh)
        headers = {"Authorization": f"Bearer {token}"}
        if body is None:
            response = remote.request("GET", url, headers=headers | {"Accept": media_type})
        else:
            headers["Content-Type"] = media_type
            response = remote.request("POST", url, headers=headers, data=json.dumps(body))
        if response.status != 401:
            break
    if response.status < 300:
        return response
    return replace(response, body=response.body.replace(token.encode(), b"***"))  # it will be shown


def access_token(platform: Platform, scope: str, *, is_fresh: bool = False) -> str:
    """Cached for each registration, because hosted platforms share one issuer."""
    owner = json.dumps([platform.issuer, platform.client_id, platform.token_url, scope])
    name = f"lti:token:{hashlib.sha256(owner.encode()).hexdigest()}"
    if not is_fresh and (token := credentials.get(name)):
        return str(token)
    cause = ""
    try:
        response = request_token(platform, scope, platform.token_audience or platform.token_url)
        if platform.token_audience and response.status in (400, 401):
            # Older versions of Canvas accept only this URL, whatever they named at registration.
            response = request_token(platform, scope, platform.token_url)
        if response.status in (400, 401, 404):
            cause = SCOPE_DENIED if "scope" in response.error_text.lower() else KEYS_BLOCKED
        granted = response.json(dict)
    except Refused as refused:  # never about one score, so each of them is worth another try
        raise Unavailable(f"No access token: {refused} {cause}".strip()) from None
    token, lifetime_s = claims.text(granted, "access_token", 16_000), granted.get("expires_in")
    if not (token and token.isascii()):
        raise Unavailable("No access token: the answer of the LMS has none.")
    credentials.set(name, token, min(lifetime_s, 3600) - 60 if isinstance(lifetime_s, int) else 60)
    return token


def request_token(platform: Platform, scope: str, audience: str) -> Response:
    assertion = keys.sign({"iss": platform.client_id, "sub": platform.client_id, "aud": audience})
    form = {
        "grant_type": "client_credentials",
        "client_assertion_type": "urn:ietf:params:oauth:client-assertion-type:jwt-bearer",
        "client_assertion": assertion,
        "scope": scope,
    }
    return remote.request("POST", platform.token_url, data=form)
