"""A launch: OpenID Connect's third-party login, which ends in a signed ID token.

The site gives the browser a secret when the login begins, and sends its hash to the platform as the
nonce. Only a browser that shows the secret can finish that launch, so nobody can plant their own
launch in somebody else's browser. The nonce is then used up, so nobody can replay it.

The content picker needs no secret, because it always runs in a frame, where a browser may keep
nothing. It logs nobody in, and only returns links to the address in the platform's signed token.
"""

import secrets
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import timedelta
from typing import Any
from urllib.parse import urlencode, urlsplit

import msgspec
from django.core import signing
from django.utils import timezone

from academy.classes.codes import token_hash
from academy.lti.models import Platform, UsedNonce
from academy.lti.protocol import claims, keys, services
from academy.lti.protocol.claims import DEEP_LINKING, GRADES, LTI, ROSTER, Person
from academy.site.refusals import Refused

LOGIN_S = 600
TICKET_S = 1800
NONCE_KEPT = timedelta(days=1)  # much longer than either of the above
HINTS = ("login_hint", "lti_message_hint")
EXPIRED = "This launch has expired or has already been used."
OTHER_BROWSER = (
    "This launch began in another browser, or this browser keeps no data for sites in a frame. In "
    "the second case, allow this site's cookies, or have the link set to open in a new window."
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Login:
    platform: Platform
    nonce: str
    storage_target: str  # the frame in which the platform offers to keep data, if it does

    @property
    def name(self) -> str:
        """Under which the browser keeps the secret. Several logins can be under way at once."""
        return f"lti_{self.nonce[:16]}"

    def began_with(self, secret: str) -> bool:
        return secrets.compare_digest(token_hash(secret), self.nonce)


class Picker(msgspec.Struct, frozen=True, kw_only=True):
    """What a deep linking request allows."""

    return_url: str
    takes_many: bool
    takes_line_items: bool
    product: str = ""  # the platform's product family, such as "moodle"
    data: Any = None  # goes back unchanged


class Launch(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """What the site needs of a verified ID token."""

    platform_id: int
    nonce: str
    deployment_id: str
    person: Person
    context_id: str = ""
    context_title: str = ""
    title: str = ""
    page: str = ""  # as the link names it, and not checked yet
    line_item_url: str = ""
    line_items_url: str = ""
    scopes: str = ""  # as `Course.scopes`
    members_url: str = ""
    picker: Picker | None = None


def begin(parameters: Mapping[str, Any], redirect_uri: str) -> tuple[Login, str, str]:
    """The login, the browser's secret, and the address to send the browser to. Raises Refused."""
    platform, secret = named_platform(parameters), secrets.token_urlsafe(32)
    target = parameters.get("lti_storage_target", "")[:100]
    login = Login(platform=platform, nonce=token_hash(secret), storage_target=target)
    query = {
        "scope": "openid",
        "response_type": "id_token",
        "response_mode": "form_post",
        "prompt": "none",
        "client_id": platform.client_id,
        "redirect_uri": redirect_uri,
        "state": signing.dumps([platform.pk, login.nonce, target], salt="lti.state"),
        "nonce": login.nonce,
    }
    query |= {name: parameters[name] for name in HINTS if name in parameters}
    separator = "&" if "?" in platform.auth_url else "?"
    return login, secret, platform.auth_url + separator + urlencode(query)


def named_platform(parameters: Mapping[str, Any]) -> Platform:
    if not (parameters.get("iss") and parameters.get("login_hint")):
        raise Refused("This address is for an LMS, which sends `iss` and `login_hint` with it.")
    found = Platform.objects.filter(is_active=True, issuer=parameters["iss"])
    if parameters.get("client_id"):
        found = found.filter(client_id=parameters["client_id"])
    platforms = list(found)
    if len(platforms) > 1:
        deployment = parameters.get("lti_deployment_id")
        platforms = [one for one in platforms if deployment in one.deployment_ids.split()]
    if len(platforms) != 1:
        raise Refused(
            "This LMS is not registered here, or is switched off. An administrator needs its "
            f"issuer, {parameters['iss'][:255]}, and its client ID, "
            f"{parameters.get('client_id', 'which it did not send')[:255]}."
        )
    return platforms[0]


def resume(state: str) -> Login:
    try:
        platform_id, nonce, target = signing.loads(state, salt="lti.state", max_age=LOGIN_S)
    except signing.BadSignature:
        raise Refused(EXPIRED) from None
    return Login(platform=active_platform(platform_id), nonce=nonce, storage_target=target)


def active_platform(pk: int) -> Platform:
    platform = Platform.objects.filter(pk=pk, is_active=True).first()
    if platform is None:
        raise Refused("An administrator has switched off the connection to this LMS.")
    return platform


def finish(login: Login, id_token: str, *, has_secret: bool) -> Launch:
    """`has_secret` says whether the browser has shown the login's secret. Raises Refused."""
    token = keys.verify(login.platform, id_token)
    if token["nonce"] != login.nonce:
        raise Refused("The token belongs to another launch (nonce).")
    if token.get(f"{LTI}version") != "1.3.0":
        raise Refused("The LMS did not launch with LTI 1.3.")
    deployment_id = claims.identifier(token, f"{LTI}deployment_id", "deployment ID")
    if deployment_id not in login.platform.deployment_ids.split():
        raise Refused(
            f"The deployment {deployment_id} is not registered here. An administrator can add it "
            f"to the deployment IDs of {login.platform}."
        )
    launch = read(token, login, deployment_id)
    if not has_secret and launch.picker is None:
        raise Refused(OTHER_BROWSER)
    if not use_up(login.nonce):
        raise Refused(EXPIRED)
    return launch


def read(token: dict[str, Any], login: Login, deployment_id: str) -> Launch:
    kind, link = token.get(f"{LTI}message_type"), claims.part(token, f"{LTI}resource_link")
    if kind == "LtiResourceLinkRequest":
        claims.identifier(link, "id", "resource link")
    elif kind != "LtiDeepLinkingRequest":
        raise Refused("The LMS sent a kind of message that this site does not handle.")
    context, grades = claims.part(token, f"{LTI}context"), claims.part(token, GRADES)
    target = urlsplit(claims.url(token, f"{LTI}target_link_uri")).path
    return Launch(
        platform_id=login.platform.pk,
        nonce=login.nonce,
        deployment_id=deployment_id,
        person=claims.person(token, "sub"),
        context_id=claims.identifier(context, "id", "course ID") if context else "",
        context_title=claims.text(context, "title", 120) or claims.text(context, "label", 120),
        title=claims.text(link, "title", 120),
        page=claims.text(claims.part(token, f"{LTI}custom"), "page") or target[:255],
        line_item_url=claims.url(grades, "lineitem"),
        line_items_url=claims.url(grades, "lineitems"),
        scopes=" ".join(
            scope.rpartition("/")[2]
            for scope in services.GRADE_SCOPES
            if scope in claims.strings(grades, "scope")
        ),
        members_url=claims.url(claims.part(token, ROSTER), "context_memberships_url"),
        picker=picker(token) if kind == "LtiDeepLinkingRequest" else None,
    )


def picker(token: dict[str, Any]) -> Picker:
    wishes = claims.part(token, f"{DEEP_LINKING}deep_linking_settings")
    return_url = claims.url(wishes, "deep_link_return_url", 8000)  # may carry a token of its own
    if not return_url or "ltiResourceLink" not in claims.strings(wishes, "accept_types"):
        raise Refused("The LMS does not accept a link to a tool in this place.")
    return Picker(
        return_url=return_url,
        takes_many=wishes.get("accept_multiple") in (True, "true"),
        takes_line_items=wishes.get("accept_lineitem") not in (False, "false"),
        product=claims.text(claims.part(token, f"{LTI}tool_platform"), "product_family_code"),
        data=wishes.get("data"),
    )


def use_up(nonce: str) -> bool:
    """True once, also among concurrent requests, because the nonce is the primary key."""
    return UsedNonce.objects.get_or_create(value=nonce)[1]


def forget_old_nonces() -> None:
    UsedNonce.objects.filter(created_at__lt=timezone.now() - NONCE_KEPT).delete()


def ticket_of(launch: Launch) -> str:
    """Carries a verified launch to the next request, where there may be no session."""
    return signing.dumps(msgspec.to_builtins(launch), salt="lti.ticket", compress=True)


def launch_of(ticket: str) -> tuple[Launch, Platform]:
    try:
        launch = msgspec.convert(signing.loads(ticket, salt="lti.ticket", max_age=TICKET_S), Launch)
    except signing.BadSignature:
        raise Refused(EXPIRED) from None
    return launch, active_platform(launch.platform_id)


def deep_linking_response(platform: Platform, launch: Launch, items: list[dict[str, Any]]) -> str:
    data = launch.picker.data if launch.picker else None
    return keys.sign(
        {
            "iss": platform.client_id,
            "aud": platform.issuer,
            "nonce": secrets.token_hex(16),
            f"{LTI}message_type": "LtiDeepLinkingResponse",
            f"{LTI}version": "1.3.0",
            f"{LTI}deployment_id": launch.deployment_id,
            f"{DEEP_LINKING}content_items": items,
        }
        | ({} if data is None else {f"{DEEP_LINKING}data": data})
    )
