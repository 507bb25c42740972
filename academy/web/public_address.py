"""Links that one person passes on to others, who may be on other machines."""

from django.conf import settings
from django.http import HttpRequest

from academy.runtime.site_address import is_loopback, read_host, read_origin


def build_public_url(request: HttpRequest, path: str) -> str:
    if origin := read_origin(settings.SITE_URL):
        return origin + path
    url, served = request.build_absolute_uri(path), read_origin(settings.ADDRESS)
    if served and is_loopback(read_host(url)) and not is_loopback(read_host(served)):
        return served + path
    return url
