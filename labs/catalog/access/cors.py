"""What a browser and a server do about origins.

Source: the Fetch standard (https://fetch.spec.whatwg.org/): CORS-safelisted method, CORS-safelisted
request-header, CORS check and CORS-preflight fetch. Header names are in lower case. The limits on
the length and bytes of safelisted values, the `Range` header and the preflight cache are left out.
"""

from collections.abc import Mapping
from urllib.parse import urlsplit

ALLOW_ORIGIN = "access-control-allow-origin"
ALLOW_CREDENTIALS = "access-control-allow-credentials"
ALLOW_METHODS = "access-control-allow-methods"
ALLOW_HEADERS = "access-control-allow-headers"

SAFE_METHODS = ("GET", "HEAD", "POST")
SAFE_HEADERS = ("accept", "accept-language", "content-language")
SAFE_TYPES = ("application/x-www-form-urlencoded", "multipart/form-data", "text/plain")

type Headers = Mapping[str, str]


def same_site(a: str, b: str) -> bool:
    """Equal schemes and registrable domains, given that every public suffix here has one label."""
    one, other = (
        (url.scheme, (url.hostname or "").split(".")[-2:]) for url in map(urlsplit, (a, b))
    )
    return one == other


def unsafe_headers(headers: Headers) -> list[str]:
    return [
        name
        for name, value in headers.items()
        if name not in SAFE_HEADERS
        and not (name == "content-type" and value.split(";")[0].strip().lower() in SAFE_TYPES)
    ]


def needs_preflight(method: str, headers: Headers) -> bool:
    return method not in SAFE_METHODS or bool(unsafe_headers(headers))


def cors_check(origin: str, credentials: bool, response: Headers) -> bool:
    """Whether a script from this origin may read the response."""
    allowed = response.get(ALLOW_ORIGIN)
    if not credentials:
        return allowed in ("*", origin)
    return allowed == origin and response.get(ALLOW_CREDENTIALS) == "true"


def preflight_allows(method: str, headers: Headers, credentials: bool, response: Headers) -> bool:
    """Whether a preflight response that passed the CORS check permits the request itself."""
    methods = [one.strip() for one in response.get(ALLOW_METHODS, "").split(",")]
    names = [one.strip().lower() for one in response.get(ALLOW_HEADERS, "").split(",")]
    any_method, any_name = ("*" in listed and not credentials for listed in (methods, names))
    return (method in SAFE_METHODS or method in methods or any_method) and all(
        name in names or (any_name and name != "authorization") for name in unsafe_headers(headers)
    )


def response_headers(policy: str, origin: str, trusted: str) -> dict[str, str]:
    """The server's side."""
    allowed = {"wildcard": "*", "reflect": origin, "allowlist": origin * (origin == trusted)}
    if not origin or not allowed.get(policy):
        return {}
    return {
        ALLOW_ORIGIN: allowed[policy],
        ALLOW_CREDENTIALS: "true",
        ALLOW_METHODS: "PUT",
        ALLOW_HEADERS: "content-type",
    }
