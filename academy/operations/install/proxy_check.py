"""Checks Caddy and its certificate, and asks the site through it.

It connects to 127.0.0.1, because many networks do not let a server reach its own public address.
"""

import http.client
import re
import socket
import ssl
import subprocess
import time
from contextlib import closing
from pathlib import Path

from academy.operations.install.layout import Choices, Layout
from academy.operations.launch.errors import LaunchError
from academy.operations.launch.terminal import complain

CERTIFICATE_S = 120  # for an authority to issue one
PAGES = ("/readyz", "/accounts/login/")


def check_certificate(choices: Choices) -> None:
    """Shakes hands in memory, so that a wrong certificate is refused before anything changes."""
    try:
        shake_hands(choices, trust(choices.certificate))
    except ssl.SSLCertVerificationError as error:
        raise LaunchError(f"{choices.certificate} cannot be used: {error.verify_message}") from None
    except OSError as error:
        raise LaunchError(
            f"{choices.certificate} and {choices.key} must be a certificate and its key, in PEM "
            f"format and without a passphrase: {error.strerror}"
        ) from None


def check_chain(choices: Choices, is_new: bool) -> None:
    """Checks that the certificate leads to a root, either in its file or on this machine.

    Only a new certificate without any chain is refused. A longer file may end at a root that just
    the school's devices know, and a file that is already in use must not stop an upgrade.
    """
    client = trust(choices.certificate)
    client.verify_flags = ssl.VERIFY_DEFAULT
    client.load_default_certs()
    try:
        shake_hands(choices, client)
    except ssl.SSLCertVerificationError:
        problem = (
            f"{choices.certificate} does not lead to a known root, so browsers and your LMS may "
            "refuse it. Append the authority's intermediate certificates to the file, and also "
            "the root if it is the school's own."
        )
        if is_new and Path(choices.certificate).read_bytes().count(b"BEGIN CERTIFICATE") == 1:
            raise LaunchError(problem) from None
        complain(f"Warning: {problem}")


def shake_hands(choices: Choices, client_context: ssl.SSLContext) -> None:
    server = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    server.load_cert_chain(choices.certificate, choices.key, password="")
    to_server, to_client = ssl.MemoryBIO(), ssl.MemoryBIO()
    client = client_context.wrap_bio(to_client, to_server, False, choices.domain)
    for side in (client, server.wrap_bio(to_server, to_client, True), client):
        try:
            side.do_handshake()
        except ssl.SSLWantReadError:
            continue


def warn_of_old_caddy(caddy: Path) -> None:
    """Caddy's HTTP/2 comes from Go, so the version of Go tells whether it has the fix."""
    build = subprocess.run([caddy, "build-info"], capture_output=True, text=True).stdout
    if not (go := re.search(r"\bgo(\d+\.\d+\.\d+)", build)):
        return
    version = tuple(map(int, go[1].split(".")))
    if version < (1, 20, 10) or (1, 21) <= version < (1, 21, 3):
        complain(
            "Warning: this Caddy lacks the fix for HTTP/2 Rapid Reset (CVE-2023-44487), with which "
            "one visitor can overload it. On the internet, use Debian 13 or a newer Caddy."
        )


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
