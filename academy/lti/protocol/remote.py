"""Every request that the site makes to a platform.

The platform chooses most of these addresses, so they must use TLS and lie on the public internet,
unless the operator has listed the host in `LTI_PRIVATE_HOSTS`. A name that resolves differently a
moment later gains nothing, because the host behind it would need the name's certificate. Redirects
are not followed. `academy.web.outside` limits the time, and frees what a waiting page would hold.
"""

import ipaddress
import json
import re
import socket
from dataclasses import dataclass
from typing import Any
from urllib.parse import urljoin, urlsplit

from django.conf import settings

from academy.lti.models import origin_of
from academy.runtime.log_masking import masked
from academy.site.refusals import Refused
from academy.web import outside
from lessons.questions.programs import NOT_STORABLE

TIMEOUT_S = 5.0  # to connect, and for each read
RESPONSE_S_MAX = 20.0
RESPONSE_BYTES_MAX = 8 * 1024 * 1024
MESSAGE_LENGTH_MAX = 150
# Where OAuth, Moodle and Canvas put the reason of an error.
MESSAGE_FIELDS = ("error_description", "message", "errorMessage", "reason", "errors", "error")
# Brightspace's reasons, which are recognised in a body of any format.
UNKNOWN_STUDENT = (
    "User in requested score is not enrolled in the org unit",
    "User in requested score does not exist",
)
NO_QUOTA = re.compile(r"0(\.\d*)?|-[\d.]+")
LINK = re.compile(r'<([^<>]*)>((?:"[^"]*"|[^,"<])*)')
RELATION = re.compile(r';\s*rel\s*=\s*(?:"([^"]*)"|([^\s;]+))', re.IGNORECASE)


class Unavailable(Refused):
    """The platform has a problem that may pass, so the same request is worth another try."""


class NotFound(Refused):
    """The platform answered 404."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Response:
    status: int
    body: bytes
    next_url: str = ""
    quota: str = ""  # Canvas's header X-Rate-Limit-Remaining

    @property
    def is_success(self) -> bool:
        return 200 <= self.status < 300

    @property
    def is_throttled(self) -> bool:
        """Canvas throttles with 403, also while some quota is left."""
        is_limited = bool(NO_QUOTA.fullmatch(self.quota)) or b"Rate Limit Exceeded" in self.body
        return self.status == 429 or (self.status == 403 and is_limited)

    @property
    def is_temporary(self) -> bool:
        return self.status >= 500 or self.status in (401, 408) or self.is_throttled

    @property
    def error_text(self) -> str:
        """A known reason, or that of a JSON error. Any other body is ignored, because it can
        contain secrets such as Moodle's session key, and the message is stored and shown.
        """
        for reason in UNKNOWN_STUDENT:
            if reason.encode() in self.body:
                return reason
        try:
            found = find_message(json.loads(self.body))
        except ValueError, RecursionError:
            return ""
        if re.search(r"<[a-z!/]|sesskey", found, re.IGNORECASE):
            return ""
        return masked(" ".join(NOT_STORABLE.sub("", found).split()))[:MESSAGE_LENGTH_MAX]

    @property
    def summary(self) -> str:
        message = "too many requests" if self.is_throttled else self.error_text.rstrip(".")
        return f"The LMS answered HTTP {self.status}{f' ({message})' if message else ''}."

    def check(self) -> Response:
        """Raises Unavailable or Refused for anything but a success."""
        if self.is_temporary:
            raise Unavailable(self.summary)
        if not self.is_success:
            raise (NotFound if self.status == 404 else Refused)(self.summary)
        return self

    def json(self, kind: type) -> Any:
        try:
            value = json.loads(self.check().body)
        except ValueError, RecursionError:
            value = None
        if not isinstance(value, kind):  # such as a maintenance page
            raise Unavailable("The LMS did not answer with the JSON that LTI prescribes.")
        return value


def find_message(error: Any) -> str:
    if isinstance(error, dict):
        error = [error.get(name) for name in MESSAGE_FIELDS]
    if isinstance(error, list):
        return next(filter(None, map(find_message, error)), "")
    return error if isinstance(error, str) else ""


def request(method: str, url: str, **options: Any) -> Response:
    """The options are those of `requests`. Raises Unavailable, or Refused for a bad address."""
    import requests
    import urllib3

    from academy.web.outside_http import Session, TooLarge

    host = urlsplit(origin_of(url)).hostname or ""
    try:
        with outside.call(host, RESPONSE_S_MAX), Session(RESPONSE_BYTES_MAX) as session:
            check_address(url)  # inside the call, because a name server can be slow too
            reply = session.request(
                method, url, timeout=TIMEOUT_S, allow_redirects=False, **options
            )
    except outside.TooSlow, TooLarge:
        raise Unavailable(f"The answer of {host} was too long or too slow.") from None
    except requests.Timeout, outside.Crowded:
        raise Unavailable(f"{host} did not answer in time.") from None
    except requests.exceptions.SSLError:
        raise Unavailable(f"The TLS certificate of {host} could not be verified.") from None
    except requests.RequestException, urllib3.exceptions.HTTPError:
        raise Unavailable(f"{host} could not be reached.") from None
    following = find_next_link(reply.headers.get("Link", ""))
    return Response(
        status=reply.status_code,
        body=reply.content,
        next_url=following and urljoin(url, following),
        quota=reply.headers.get("X-Rate-Limit-Remaining", ""),
    )


def check_address(url: str) -> str:
    """Returns the host."""
    if not origin_of(url):
        raise Refused("The LMS named an address that is not a web address.")
    host = urlsplit(url).hostname or ""
    if host in settings.LTI_PRIVATE_HOSTS:
        return host
    advice = "An administrator can allow this host with LTI_PRIVATE_HOSTS."
    if urlsplit(url).scheme != "https":
        raise Refused(f"The address at {host} does not use https. {advice}")
    try:
        addresses = socket.getaddrinfo(host, None, type=socket.SOCK_STREAM)
    except OSError, UnicodeError:
        raise Unavailable(f"The name {host} could not be resolved.") from None
    if not all(ipaddress.ip_address(address[4][0]).is_global for address in addresses):
        raise Refused(f"{host} is on a private network. {advice}")
    return host


def find_next_link(header: str) -> str:
    """Finds the next page in a `Link` header (RFC 8288), in which `rel` may lack its quotes or name
    several types.
    """
    for url, parameters in LINK.findall(header):
        relation = RELATION.search(parameters)
        if relation and "next" in (relation[1] or relation[2] or "").lower().split():
            return str(url)
    return ""
