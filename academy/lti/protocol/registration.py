"""Dynamic registration. The caller chooses an address that the site fetches, and ends up as a
platform that can log people in, so it needs an administrator's one-time link.
"""

from dataclasses import dataclass
from datetime import timedelta
from typing import Any
from urllib.parse import urlsplit

from django.db.models import QuerySet

from academy.brand.memory import get_site_name
from academy.classes import codes
from academy.lti.models import Platform, RegistrationLink, origin_of
from academy.lti.protocol import claims, remote, services
from academy.site.refusals import Refused
from labs import clock

LINK_LIFETIME = timedelta(days=3)
TOOL = "https://purl.imsglobal.org/spec/lti-tool-configuration"
PLATFORM = "https://purl.imsglobal.org/spec/lti-platform-configuration"
CANVAS_DOMAIN = "https://canvas.instructure.com/lti/account_domain"
PLACEMENTS = ("link_selection", "assignment_selection", "ContentArea")  # of the picker
NO_SUCH_LINK = (
    "This registration link has expired or has been used. An administrator of Academy can create "
    "a new one."
)


@dataclass(frozen=True, slots=True, kw_only=True)
class ToolAddresses:
    login: str
    launch: str
    keyset: str


def new_link() -> str:
    """The token. Only its hash is stored."""
    token = codes.new_token()
    RegistrationLink.objects.create(
        token_hash=codes.token_hash(token), expires_at=clock.now() + LINK_LIFETIME
    )
    return token


def open_link(token: str) -> QuerySet[RegistrationLink]:
    return RegistrationLink.objects.filter(
        token_hash=codes.token_hash(token), expires_at__gt=clock.now()
    )


def register(token: str, configuration_url: str, bearer: str, tool: ToolAddresses) -> Platform:
    """A failed try uses the link up too, so that nobody can probe addresses with it."""
    if not open_link(token).delete()[0]:
        raise Refused(NO_SUCH_LINK)
    headers = {"Accept": "application/json"}
    headers |= {"Authorization": f"Bearer {bearer}"} if bearer and bearer.isascii() else {}
    offer = remote.request("GET", configuration_url, headers=headers).json(dict)
    issuer = claims.identifier(offer, "issuer", "issuer")
    if origin_of(issuer) != origin_of(configuration_url):
        raise Refused(
            f"The configuration at {origin_of(configuration_url)} claims to be that of {issuer}. "
            "If that is right, register the LMS by hand."
        )
    names = ("authorization_endpoint", "token_endpoint", "jwks_uri", "registration_endpoint")
    auth_url, token_url, jwks_url, endpoint = urls = [claims.url(offer, name) for name in names]
    if not all(urls):
        raise Refused(f"The configuration of the LMS lacks `{names[urls.index('')]}`.")
    response = remote.request("POST", endpoint, headers=headers, json=description(tool, offer))
    client = response.json(dict)
    platform, is_new = Platform.objects.get_or_create(
        issuer=issuer,
        client_id=claims.identifier(client, "client_id", "client ID"),
        defaults={
            "name": (urlsplit(issuer).hostname or issuer)[:120],
            "deployment_ids": claims.text(claims.part(client, TOOL), "deployment_id")
            or claims.text(client, "deployment_id"),  # where Canvas has it
            "other_origins": read_school_origin(offer, issuer),
            "auth_url": auth_url,
            "token_url": token_url,
            "jwks_url": jwks_url,
            "token_audience": claims.text(offer, "authorization_server"),
        },
    )
    if not is_new:
        raise Refused(f"This LMS is already registered with that client ID, as {platform}.")
    return platform


def read_school_origin(offer: dict[str, Any], issuer: str) -> str:
    """Hosted Canvas has one issuer for all schools, and frames the site from the school's host."""
    domain = claims.text(claims.part(offer, PLATFORM), CANVAS_DOMAIN)
    return origin_of(domain) or origin_of(f"{urlsplit(issuer).scheme}://{domain}")


def description(tool: ToolAddresses, offer: dict[str, Any]) -> dict[str, Any]:
    supported = claims.strings(offer, "scopes_supported") or services.SCOPES
    picker: dict[str, Any] = {
        "type": "LtiDeepLinkingRequest",
        "target_link_uri": tool.launch,
        "label": get_site_name(),
    }
    messages = claims.part(offer, PLATFORM).get("messages_supported")
    for message in messages if isinstance(messages, list) else ():
        if isinstance(message, dict) and message.get("type") == picker["type"]:
            offered = claims.strings(message, "placements")
            placements = [one for one in offered if one.rpartition("/")[2] in PLACEMENTS]
            picker |= {"placements": placements} if placements else {}
    return {
        "application_type": "web",
        "response_types": ["id_token"],
        "grant_types": ["implicit", "client_credentials"],
        "client_name": get_site_name(),
        "initiate_login_uri": tool.login,
        "redirect_uris": [tool.launch],
        "jwks_uri": tool.keyset,
        "token_endpoint_auth_method": "private_key_jwt",
        "scope": " ".join(scope for scope in services.SCOPES if scope in supported),
        TOOL: {
            "domain": urlsplit(tool.launch).netloc,
            "description": "Lessons, live labs and quizzes on distributed systems",
            "target_link_uri": tool.launch,
            "claims": ["iss", "sub", "name", "given_name", "family_name", "email"],
            "messages": [picker],
        },
    }
