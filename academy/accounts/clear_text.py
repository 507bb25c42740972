"""Keeps the staff's passwords off a network without HTTPS. They use one-time logins there.

A password that the site refuses has already crossed the network. So the login page warns first,
and no other page offers a member of staff a field for it.
"""

from allauth.account.adapter import get_adapter
from django.conf import settings
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render

from academy.accounts import policy
from academy.runtime.site_address import is_loopback
from labs.users import AnyUser

REFUSED = (
    "Without HTTPS, staff log in with a one-time link. Others on this network may have read your "
    "password, so change it in a browser on the server."
)


def is_unencrypted(request: HttpRequest) -> bool:
    """Whether the request has crossed a network in clear."""
    # A site may leave HTTPS to its proxy, and only name that proxy's origin.
    has_tls_proxy = f"https://{request.get_host()}" in settings.CSRF_TRUSTED_ORIGINS
    return not (request.is_secure() or has_tls_proxy or is_from_this_machine(request))


def is_from_this_machine(request: HttpRequest) -> bool:
    if settings.IS_PUBLISHED_LOCALLY and "X-Forwarded-For" not in request.headers:
        return True  # the container sees its gateway's address
    address = get_adapter().get_client_ip(request)
    return is_loopback(address) or address == request.META["SERVER_NAME"]  # the socket's own end


def bars_password(request: HttpRequest, user: AnyUser) -> bool:
    return user.is_authenticated and is_unencrypted(request) and policy.counts_as_staff(user)


def refuse_page(request: HttpRequest) -> HttpResponse:
    return render(request, "account/unencrypted.html", status=403)
