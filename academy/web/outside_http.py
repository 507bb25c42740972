"""HTTP under the rules of `outside`. Importing this loads `requests`, so callers do that late."""

import socket
from functools import cache
from typing import Any
from urllib.parse import urlsplit

import requests
from requests.adapters import HTTPAdapter
from urllib3.connection import HTTPSConnection
from urllib3.util import create_urllib3_context

from academy.runtime.site_address import is_loopback, read_host
from academy.web import outside

TIMEOUT_S = 5.0  # to connect, and for each read
ANSWER_BYTES_MAX = 8 * 1024 * 1024


class TooLarge(requests.RequestException):
    """The answer's body is larger than the session allows."""


class Session(requests.Session):
    """Each request, with its redirects and its body, is one `outside.call`."""

    def __init__(self, bytes_max: int = ANSWER_BYTES_MAX) -> None:
        super().__init__()
        for scheme in ("http://", "https://"):
            self.mount(scheme, Adapter(bytes_max))

    def send(self, request: requests.PreparedRequest, **options: Any) -> requests.Response:
        options["timeout"] = options.get("timeout") or TIMEOUT_S
        if is_loopback(read_host(request.url or "")):  # a proxy would ask its own machine
            options["proxies"] = {}
        try:
            with outside.call(urlsplit(request.url or "").hostname or ""):
                return super().send(request, **options)
        except TimeoutError as error:
            raise requests.Timeout(str(error)) from error


class Adapter(HTTPAdapter):
    def __init__(self, bytes_max: int) -> None:
        super().__init__()
        self.bytes_max = bytes_max

    def get_connection_with_tls_context(self, *args: Any, **options: Any) -> Any:
        pool: Any = super().get_connection_with_tls_context(*args, **options)
        pool.ConnectionCls = make_watched(type(pool).ConnectionCls)
        return pool

    def send(self, *args: Any, **options: Any) -> requests.Response:
        body = bytearray()
        try:
            with super().send(*args, **options) as response:
                for piece in response.iter_content(65_536):
                    body += piece
                    if len(body) > self.bytes_max:
                        raise TooLarge(f"the answer has more than {self.bytes_max} bytes")
        finally:
            self.close()  # a connection that is used again would not be under the next deadline
        response._content = bytes(body)
        return response


@cache
def make_watched(connection_class: Any) -> type:
    """Of one of urllib3's classes, which differ for TLS and for proxies."""

    class Watched(connection_class):
        def _new_conn(self) -> socket.socket:
            opened: socket.socket = super()._new_conn()
            outside.watch(opened)
            return opened

        def connect(self) -> None:
            if isinstance(self, HTTPSConnection):
                relax_checks(self)
            super().connect()

    return Watched


def relax_checks(connection: HTTPSConnection) -> None:
    """urllib3 loads the trusted certificates into the server's context, but not the proxy's."""
    connection.ssl_context = outside.relax_checks(create_urllib3_context())
    has_tls_proxy = connection.proxy and connection.proxy.scheme == "https"
    if has_tls_proxy and connection.proxy_config and connection.proxy_is_tunneling:
        context = outside.relax_checks(create_urllib3_context())
        context.load_verify_locations(connection.ca_certs, connection.ca_cert_dir)
        connection.proxy_config = connection.proxy_config._replace(ssl_context=context)
