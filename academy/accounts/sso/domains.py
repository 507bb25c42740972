"""Decides which names single sign-on proves, and whether a login counts as the school's.

An identity keeps the few claims that say so in allauth's `extra_data`. Its addresses are compared
with `OIDC_DOMAINS` whenever they are used, so a change of that setting applies at once.

| key           | value                                                                       |
|---------------|-----------------------------------------------------------------------------|
| `email`       | an address for which the provider vouches                                   |
| `login`       | the person's user name at the provider, with its domain                     |
| `hd`          | Google's name for the organisation that manages the account                 |
| `oid`         | Entra's ID of the person, which unlike `sub` is the same for every client   |
| `admitted_by` | why it counts as the school's login, which it then does for good; "" if not |
"""

from collections.abc import Collection, Mapping
from typing import Any
from urllib.parse import urlsplit

from allauth.socialaccount.models import SocialAccount
from django.conf import settings
from django.db.models import Q, QuerySet

from academy.accounts.models import User

GOOGLE = "accounts.google.com"
# Anybody can get an account at these. The last is Microsoft's tenant of personal accounts.
PUBLIC = {
    GOOGLE,
    "appleid.apple.com",
    "api.login.yahoo.com",
    "cilogon.org",
    "gitlab.com",
    "login.live.com",
    "orcid.org",
    "www.facebook.com",
    "www.linkedin.com",
    "9188040d-6c67-4c5b-b112-36a304b66dad",
}
BY_DOMAIN, BY_PROVIDER = "domain", "provider"


def select_identities() -> QuerySet[SocialAccount]:
    identities: QuerySet[SocialAccount] = SocialAccount.objects.filter(
        provider=settings.OIDC_ISSUER
    )
    return identities


def is_public() -> bool:
    issuer = urlsplit(settings.OIDC_ISSUER)
    return not PUBLIC.isdisjoint([issuer.hostname, *issuer.path.split("/")])


def read_oid(claims: Mapping[str, Any]) -> str:
    return str(claims.get("oid") or "") if claims.get("tid") else ""


def read_addresses(claims: Mapping[str, Any]) -> dict[str, str]:
    """Leaves out what people can choose for themselves, as they can `preferred_username` at most
    providers. Only a directory's principal name, from Entra or AD FS, is assigned to them.
    """
    email, name, principal, hd = (
        str(claims.get(claim) or "").strip().lower()
        for claim in ("email", "preferred_username", "upn", "hd")
    )
    verified = str(claims.get("email_verified")).lower()
    if is_public():
        # Anybody can make a private Google account with a school's address, but that has no `hd`.
        is_private = urlsplit(settings.OIDC_ISSUER).hostname == GOOGLE and not hd
        is_proven = verified == "true" and not is_private
        return {"email": email, "login": email, "hd": hd} if is_proven else {}
    if read_oid(claims):
        if str(claims["tid"]) not in str(claims.get("idp") or claims["tid"]):
            return {}  # a guest of the tenant, whose claims come from elsewhere
        principal = principal or name
    email = "" if verified == "false" else email
    is_login = name in ("", email, email.partition("@")[0])
    return {"email": email, "login": principal or (email if is_login else "")}


def describe_identity(
    claims: Mapping[str, Any], before: Mapping[str, str] | None
) -> dict[str, str]:
    """The identity's `extra_data` after a login. `before` is None for a new one."""
    data = read_addresses(claims) | {"oid": read_oid(claims)}
    admitted_by = "" if before is None else read_admission(before)
    return data | {"admitted_by": admitted_by or decide_admission(data)}


def read_admission(data: Mapping[str, str]) -> str:
    """An identity without the key is from a release that admitted whomever the provider did."""
    return data.get("admitted_by", BY_PROVIDER)


def decide_admission(data: Mapping[str, str]) -> str:
    if settings.OIDC_DOMAINS:
        return BY_DOMAIN if list_names(data) else ""
    relied_on = ~Q(extra_data__has_key="admitted_by") | Q(extra_data__admitted_by=BY_PROVIDER)
    return BY_PROVIDER if not is_public() or select_identities().filter(relied_on).exists() else ""


def list_names(data: Mapping[str, str]) -> set[str]:
    """The addresses and the user name by which a roster may list this person. A user name without
    a domain belongs to the first one, because two domains can each have a "mia".
    """
    domains = settings.OIDC_DOMAINS
    if data.get("hd") and data["hd"] not in domains:
        return set()
    addresses = (data.get("email", ""), data.get("login", ""))
    names = {address for address in addresses if address.partition("@")[2] in domains}
    name, _, domain = data.get("login", "").partition("@")
    return names | {name} if name and domain in domains[:1] else names


def load_names(user: User) -> set[str]:
    identities = select_identities().filter(user=user) if settings.OIDC_DOMAINS else []
    return {name for identity in identities for name in list_names(identity.extra_data)}


def find_owners(names: Collection[str]) -> dict[str, Any]:
    """The active account of each lower-case name, unless the provider has given it to two."""
    if not settings.OIDC_DOMAINS:
        return {}
    addresses = [name if "@" in name else f"{name}@{settings.OIDC_DOMAINS[0]}" for name in names]
    named = Q(extra_data__email__in=addresses) | Q(extra_data__login__in=addresses)
    owners: dict[str, set[Any]] = {}
    for identity in select_identities().filter(named, user__is_active=True).select_related("user"):
        for name in list_names(identity.extra_data):
            owners.setdefault(name, set()).add(identity.user)
    return {name: users.pop() for name, users in owners.items() if len(users) == 1}
