"""allauth's OpenID Connect client, configured from the settings. Importing it loads `requests`, so
only the views that talk to the provider do that.
"""

import logging
from typing import Any

from allauth.core.exceptions import ImmediateHttpResponse
from allauth.socialaccount.adapter import DefaultSocialAccountAdapter
from allauth.socialaccount.models import SocialAccount, SocialApp, SocialLogin, SocialToken
from allauth.socialaccount.providers.base import AuthError, AuthProcess
from allauth.socialaccount.providers.oauth2.client import OAuth2Error
from allauth.socialaccount.providers.oauth2.views import OAuth2CallbackView
from allauth.socialaccount.providers.openid_connect.provider import OpenIDConnectProvider
from allauth.socialaccount.providers.openid_connect.views import OpenIDConnectOAuth2Adapter
from django.conf import settings
from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse
from requests import HTTPError, RequestException

from academy.accounts import external, logins, policy
from academy.accounts.models import User
from academy.accounts.sso import domains
from academy.web import outside_http
from academy.web.credential_cache import credentials

logger = logging.getLogger(__name__)
DISCOVERY_KEPT_S = 600
NEEDED = ("authorization_endpoint", "token_endpoint", "jwks_uri")
CONFIRM = AuthProcess.REDIRECT  # allauth then identifies the person, and leaves the session alone


class Client(OpenIDConnectOAuth2Adapter):
    @property
    def openid_config(self) -> dict[str, Any]:
        key = f"oidc:{settings.OIDC_ISSUER}"
        if (config := credentials.get(key)) is None:
            config = fetch_object(self.get_provider().server_url)
            if str(config.get("issuer")).rstrip("/") != self.provider_id:
                raise OAuth2Error(f"its issuer is {config.get('issuer')}, and not OIDC_ISSUER")
            if missing := [name for name in NEEDED if not config.get(name)]:
                raise OAuth2Error(f"its configuration lacks {missing[0]}")
            credentials.set(key, config, DISCOVERY_KEPT_S)
        return config

    def complete_login(
        self, request: HttpRequest, app: SocialApp, token: SocialToken, **details: Any
    ) -> SocialLogin:
        """The claims of the ID token and the user info together, since providers fill either."""
        id_token = details["response"].get("id_token")
        claims = self._decode_id_token(app, id_token) if id_token else {}
        if not claims.get("sub"):
            raise OAuth2Error("its ID token is missing, or has no subject")
        if user_info := self.fetch_user_info(token):
            if user_info.get("sub") != claims["sub"]:  # OpenID Connect Core, 5.3.2
                raise OAuth2Error("its user info is about another person than its ID token")
            claims |= {name: value for name, value in user_info.items() if value}
        claims.setdefault("preferred_username", claims.get("upn"))  # as AD FS calls it
        return self.get_provider().sociallogin_from_response(request, {"id_token": claims})

    def fetch_user_info(self, token: SocialToken) -> dict[str, Any]:
        """Empty if the provider has no such endpoint, or does not open it to this client."""
        url = self.openid_config.get("userinfo_endpoint")
        try:
            return fetch_object(url, Authorization=f"Bearer {token.token}") if url else {}
        except HTTPError as error:
            if error.response is None or error.response.status_code not in (401, 403):
                raise
            return {}

    def get_callback_url(self, request: HttpRequest, app: SocialApp) -> str:
        return request.build_absolute_uri(reverse("sso_callback"))


def fetch_object(url: str, **headers: str) -> dict[str, Any]:
    with outside_http.Session() as session:
        response = session.get(url, headers=headers)
    response.raise_for_status()
    if not isinstance(found := response.json(), dict):
        raise OAuth2Error("its answer is not a JSON object")
    return found


class Provider(OpenIDConnectProvider):
    oauth2_adapter_class = Client

    def extract_extra_data(self, data: dict[str, Any]) -> dict[str, Any]:
        """allauth looks the identity up afterwards, so it finds one whose subject has changed."""
        claims = data["id_token"]
        identity = find_identity(str(claims["sub"]), domains.read_oid(claims))
        return domains.describe_identity(claims, identity.extra_data if identity else None)


def find_identity(subject: str, oid: str) -> SocialAccount | None:
    """Entra gives each client its own subjects, so a new registration changes them all."""
    identity = domains.select_identities().filter(uid=subject).first()
    if identity is None and oid:
        identity = domains.select_identities().filter(extra_data__oid=oid).first()
        if identity is not None:
            identity.uid = subject
            identity.save(update_fields=["uid"])
    return identity


class SocialAccountAdapter(DefaultSocialAccountAdapter):
    def get_provider(self, request: HttpRequest, provider: str, client_id: Any = None) -> Provider:
        """allauth stores `provider_id` with each identity. It is the issuer, so that the subjects
        of another provider never open the accounts of this one.
        """
        app = SocialApp(
            provider=Provider.id,
            provider_id=settings.OIDC_ISSUER,
            name=settings.OIDC_NAME,
            client_id=settings.OIDC_CLIENT_ID,
            secret=settings.OIDC_CLIENT_SECRET,
            settings={"server_url": settings.OIDC_ISSUER, "oauth_pkce_enabled": True},
        )
        return Provider(request, app=app)

    def get_requests_session(self) -> outside_http.Session:
        return outside_http.Session()

    def authenticate_by_email(self, sociallogin: SocialLogin) -> None:
        """Never: anybody can type an address here, and some providers do not verify theirs."""

    def new_user(self, request: HttpRequest, sociallogin: SocialLogin) -> User:
        """Not the guest's row, because the identity may turn out to have an account."""
        return User()

    def populate_user(
        self, request: HttpRequest, sociallogin: SocialLogin, data: dict[str, Any]
    ) -> User:
        claims = {name: str(data.get(name) or "") for name in ("name", "first_name", "last_name")}
        sociallogin.user = external.unsaved_account(
            **claims, email=str(data.get("email") or ""), login=str(data.get("username") or "")
        )
        sociallogin.described = sociallogin.user
        return sociallogin.user

    def pre_social_login(self, request: HttpRequest, sociallogin: SocialLogin) -> None:
        """Completes an account that the provider has so far given neither name nor address."""
        refuse_outsider(request, sociallogin)
        note_login(request, sociallogin)
        user, described = sociallogin.user, sociallogin.described
        if user.pk and not (user.get_full_name() or user.email or user.has_usable_password()):
            fields = ("first_name", "last_name", "email")
            for name in fields:
                setattr(user, name, getattr(described, name))
            user.save(update_fields=fields)

    def get_connect_redirect_url(self, request: HttpRequest, socialaccount: Any) -> str:
        return reverse("sso")

    def on_authentication_error(
        self, request: HttpRequest, provider: Any, error: Any = None, **details: Any
    ) -> None:
        raise ImmediateHttpResponse(failed(request, details.get("exception"), error))


def refuse_outsider(request: HttpRequest, sociallogin: SocialLogin) -> None:
    """A new identity that is not the school's login gets only what a password would get."""
    if sociallogin.user.pk or domains.read_admission(sociallogin.account.extra_data):
        return
    is_connecting = sociallogin.state.get("process") == AuthProcess.CONNECT
    if settings.REQUIRE_SCHOOL_LOGIN or not (is_connecting or policy.allows_signup()):
        logger.warning("single sign-on failed: it vouches for no address in OIDC_DOMAINS")
        page = {"is_outsider": True, "domains": settings.OIDC_DOMAINS}
        raise ImmediateHttpResponse(render(request, "account/sso_failed.html", page, status=403))


def note_login(request: HttpRequest, sociallogin: SocialLogin) -> None:
    """Confirming the account's identity, or connecting a new one, counts as logging in with it."""
    process, owner = sociallogin.state.get("process"), sociallogin.user.pk
    if not request.user.is_authenticated:
        return
    if owner == request.user.pk or (process == AuthProcess.CONNECT and owner is None):
        logins.record(request.session, logins.Method.SSO)
        policy.note_identity(request.session, sociallogin.account)
    elif process == CONFIRM:
        messages.error(request, f"That login does not belong to the account {request.user}.")


def failed(request: HttpRequest, exception: Exception | None, error: Any = None) -> HttpResponse:
    if exception is not None:
        # allauth puts the provider's whole answer behind a colon, and that may hold a token.
        reason = str(exception).partition(": ")[0]
        logger.warning("single sign-on failed: %s (%s)", reason, type(exception).__name__)
    page = {"cancelled": error == AuthError.CANCELLED, "provider_failed": exception is not None}
    return render(request, "account/sso_failed.html", page, status=502 if exception else 401)


def begin(request: HttpRequest, process: str, next_url: str) -> HttpResponse:
    """A page that moves on to the provider. A redirect would not do: browsers apply the site's
    `form-action` to every redirect after a form, and a provider may pass people on to other hosts.
    """
    provider = SocialAccountAdapter(request).get_provider(request, settings.OIDC_ISSUER)
    prompt = {"prompt": "login"} if process == CONFIRM else {}
    try:
        redirect = provider.redirect(request, process, next_url or None, auth_params=prompt)
    except (RequestException, OAuth2Error) as error:
        return failed(request, error)
    except ImmediateHttpResponse as error:
        return error.response
    if "Location" not in redirect:
        return redirect
    response = render(request, "account/sso_leaving.html", {"url": redirect["Location"]})
    response["Refresh"] = f"0; url={redirect['Location']}"
    return response


def finish(request: HttpRequest) -> HttpResponse:
    try:
        return OAuth2CallbackView.adapter_view(Client(request, settings.OIDC_ISSUER))(request)
    except (RequestException, OAuth2Error) as error:  # of the discovery
        return failed(request, error)
