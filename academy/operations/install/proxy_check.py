"""Asks the site through its proxy, and verifies the certificate for the site's name.

It connects to 127.0.0.1, because many networks do not let a server reach its own public address.
"""

import http.client
import socket
import ssl
import time
from contextlib import closing

from academy.operations.install.layout import Choices, Layout
from academy.operations.launch.errors import LaunchError

CERTIFICATE_S = 120  # for an authority to issue one
PAGES = ("/readyz", "/accounts/login/")


def check_certificate(choices: Choices) -> None:
    """Shakes hands in memory, so that a wrong certificate is refused before anything changes."""
    server = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    to_server, to_client = ssl.MemoryBIO(), ssl.MemoryBIO()
    try:
        server.load_cert_chain(choices.certificate, choices.key, password="")
        client = trust(choices.certificate).wrap_bio(to_client, to_server, False, choices.domain)
        for side in (client, server.wrap_bio(to_server, to_client, True), client):
            try:
                side.do_handshake()
            except ssl.SSLWantReadError:
                continue
    except ssl.SSLCertVerificationError as error:
        raise LaunchError(f"{choices.certificate} cannot be used: {error.verify_message}") from None
    except OSError as error:
        raise LaunchError(
            f"{choices.certificate} and {choices.key} must be a certificate and its key, in PEM "
            f"format and without a passphrase: {error.strerror}"
        ) from None


def trust(certificate: str | None) -> ssl.SSLContext:
    context = ssl.create_default_context(cafile=certificate)
    context.verify_flags = ssl.VERIFY_X509_PARTIAL_CHAIN  # a school's file may lack the root
    return context


def connect(layout: Layout) -> http.client.HTTPSConnection:
    choices, internal = layout.choices, layout.proxy_state / "caddy/pki/authorities/local/root.crt"
    context = trust(choices.certificate or None)
    if internal.exists():
        context.load_verify_locations(internal)
    connection = http.client.HTTPSConnection(choices.domain, choices.https_port, context=context)
    with socket.create_connection(("127.0.0.1", choices.https_port), timeout=60) as plain:
        connection.sock = context.wrap_socket(plain, server_hostname=choices.domain)
    return connection


def find_problem(layout: Layout) -> str:
    for page in PAGES:
        try:
            with closing(connect(layout)) as connection:
                connection.request("GET", page)
                status = connection.getresponse().status
        except ssl.SSLError as error:
            return (
                f"Caddy has no valid certificate ({error.reason}). To get one, "
                f"{layout.choices.domain} must lead to this machine, with ports 80 and 443 open to "
                "the internet. Otherwise use --certificate and --key."
            )
        except (OSError, http.client.HTTPException) as error:
            return f"Caddy does not answer ({error})."
        if status != 200:
            return f"{page} answered with status {status}."
    return ""


def await_site(layout: Layout) -> str:
    """Returns what is still wrong after the wait, or "" as soon as the site answers."""
    deadline = time.monotonic() + CERTIFICATE_S
    while (problem := find_problem(layout)) and time.monotonic() < deadline:
        time.sleep(1)
    return problem
