"""An SMTP server on loopback that asks for a password."""

import asyncio
import email
import email.policy
import socket
import threading

from aiosmtpd.smtp import SMTP, AuthResult

from academy.runtime.mail_server import MailServer
from tests.job_cases import skip_pauses, work_off

SITE, PASSWORD = "https://academy.example.org", "smtp-password-1"


class Inbox:
    def __init__(self):
        self.mails, self.refusals = [], {}
        self.hangs_up = False  # after a wrong password

    async def handle_RCPT(self, server, session, envelope, address, options):
        envelope.rcpt_tos.append(address)
        return self.refusals.get(address, "250 OK")

    async def handle_DATA(self, server, session, envelope):
        mail = email.message_from_bytes(envelope.content, policy=email.policy.default)
        assert envelope.rcpt_tos == [mail["To"]]
        self.mails.append(mail)
        return "250 OK"

    def delivered(self):
        """What the jobs send now, by recipient."""
        self.mails.clear()
        skip_pauses()
        work_off("default")
        assert len({mail["To"] for mail in self.mails}) == len(self.mails)
        return {mail["To"]: mail for mail in self.mails}


def serve_inbox(settings, scheme="smtp", tls=None):
    def check(server, session, envelope, mechanism, login):
        is_right = login.password == PASSWORD.encode()
        if inbox.hangs_up and not is_right:
            loop.call_soon(server.transport.close)
        return AuthResult(success=is_right, handled=False)

    inbox, loop = Inbox(), asyncio.new_event_loop()
    options = {"authenticator": check, "auth_require_tls": False, "hostname": "mail", "loop": loop}
    held = socket.create_server(("127.0.0.1", 0))
    thread = threading.Thread(target=loop.run_forever, daemon=True)
    thread.start()
    at_once, on_request = (tls, None) if scheme == "smtp+ssl" else (None, tls)
    starting = loop.create_server(
        lambda: SMTP(inbox, tls_context=on_request, **options), sock=held, ssl=at_once
    )
    server = asyncio.run_coroutine_threadsafe(starting, loop).result()
    settings.MAIL_HOST, port = "localhost" if tls else "127.0.0.1", held.getsockname()[1]
    mailer = MailServer(settings.MAIL_HOST, port, "academy", PASSWORD, scheme).mailer
    settings.MAILERS = {"default": mailer}
    settings.SITE_URL, settings.DEFAULT_FROM_EMAIL = SITE, "Academy <academy@example.org>"
    yield inbox
    loop.call_soon_threadsafe(server.close)
    loop.call_soon_threadsafe(loop.stop)
    thread.join()
    loop.close()


def reconfigure(settings, **options):
    settings.MAILERS["default"]["OPTIONS"] |= options
