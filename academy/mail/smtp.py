"""Django's SMTP backend, with its socket under the deadline of `outside.call`."""

import smtplib
import socket
import ssl
from email.errors import MessageError
from functools import cached_property
from typing import Any

from django.core.mail import EmailMessage
from django.core.mail.backends import smtp

from academy.web import outside

WRONG_PASSWORD = 535


class Unsendable(ValueError):
    """No server could take this mail. The text says why, and quotes nothing."""


class Watched(smtplib.SMTP):
    refusal: smtplib.SMTPAuthenticationError | None = None

    def login(self, *args: Any, **options: Any) -> tuple[int, bytes]:
        """After a wrong password, smtplib tries the next method and reports only the last failure.
        Many servers hang up by then, which would look like a fault that passes.
        """
        try:
            return super().login(*args, **options)
        except OSError as error:
            if self.refusal:
                raise self.refusal from error
            raise

    def auth(self, *args: Any, **options: Any) -> tuple[int, bytes]:
        try:
            return super().auth(*args, **options)
        except smtplib.SMTPAuthenticationError as error:
            if error.smtp_code == WRONG_PASSWORD:
                self.refusal = error
            raise

    def _get_socket(self, *args: Any) -> socket.socket:
        opened: socket.socket = super()._get_socket(*args)  # type: ignore[misc]
        outside.watch(opened)
        return opened


class WatchedOverTLS(smtplib.SMTP_SSL, Watched):
    """In this order, so that the socket is watched before the handshake."""


class EmailBackend(smtp.EmailBackend):
    @property
    def connection_class(self) -> type[smtplib.SMTP]:
        return WatchedOverTLS if self.use_ssl else Watched

    @cached_property
    def ssl_context(self) -> ssl.SSLContext:
        return outside.relax_checks(ssl.create_default_context())

    def _send(self, message: EmailMessage) -> bool:
        """The sender was checked when the site started."""
        if not all(map(self.can_address, message.recipients())):
            raise Unsendable("The address is not valid.")
        try:
            return super()._send(message)  # type: ignore[misc]
        except (ValueError, MessageError) as error:
            raise Unsendable("The mail's headers cannot be encoded.") from error

    def can_address(self, recipient: str) -> bool:
        """Only the domain has an encoding for letters such as ı, which Django's forms accept."""
        try:
            return self.prep_address(recipient).isascii()
        except ValueError, MessageError:
            return False
