"""The address of the mail server, as the setting EMAIL_URL gives it, and that of the sender."""

import email.utils
from email.errors import MessageError
from email.headerregistry import Address
from typing import Any, NamedTuple
from urllib.parse import unquote, urlsplit

from django.core.exceptions import ImproperlyConfigured

PORTS = {"smtp": 25, "smtp+tls": 587, "smtp+ssl": 465}
TIMEOUT_S = 10


class MailServer(NamedTuple):
    host: str = ""  # empty: the site sends no mail
    port: int = 25
    user: str = ""
    password: str = ""
    scheme: str = "smtp"

    @property
    def mailer(self) -> dict[str, Any]:
        """Its entry in the setting MAILERS."""
        options = {
            "host": self.host,
            "port": self.port,
            "username": self.user,
            "password": self.password,
            "use_tls": self.scheme == "smtp+tls",
            "use_ssl": self.scheme == "smtp+ssl",
            "timeout": TIMEOUT_S,
        }
        return {"BACKEND": "academy.mail.smtp.EmailBackend", "OPTIONS": options}


def parse(url: str) -> MailServer:
    """The error never repeats the address, which may contain a password."""
    if not url:
        return MailServer()
    try:
        parts = urlsplit(url)
        usual_port = PORTS[parts.scheme]
        if parts.hostname and not (parts.path.strip("/") or parts.query or parts.fragment):
            user, password = unquote(parts.username or ""), unquote(parts.password or "")
            return MailServer(
                parts.hostname, parts.port or usual_port, user, password, parts.scheme
            )
    except KeyError, ValueError:
        pass
    raise ImproperlyConfigured(
        "EMAIL_URL must look like smtp+tls://user:password@mail.example.org:587, with one of "
        f"{', '.join(PORTS)}. Percent-encode the signs / ? # and % in the password."
    )


def format_sender(text: str, default_name: str = "") -> str:
    """Quotes the name if it needs that, as `Dept. of CS` does. Empty if the text is no sender."""
    name, bracket, address = text.strip().rpartition("<")
    if bracket and address.endswith(">"):
        name, address = email.utils.unquote(name.strip()), address[:-1].strip()
    else:
        name, address = email.utils.parseaddr(text)
    try:
        sender = Address(" ".join((name or default_name).split()), addr_spec=address)
    except ValueError, IndexError, MessageError:
        return ""
    return str(sender) if sender.username.isascii() else ""
