"""Django's SMTP backend, with its socket under the deadline of `outside.call`."""

import smtplib
import socket
from typing import Any

from django.core.mail.backends import smtp

from academy.web import outside

WRONG_PASSWORD = 535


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
