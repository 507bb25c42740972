"""Mail, through the job queue to a real SMTP server that asks for a password."""

import datetime
import logging
import re
import socket
from decimal import Decimal

import pytest
from django.contrib.auth.models import Permission
from django.core.cache import cache
from django.core.exceptions import ImproperlyConfigured
from django.test import Client
from django.utils import timezone

from academy.audit.models import Entry
from academy.classes import members
from academy.classes.models import Invitation, JoinMethod, Membership
from academy.jobs.models import Job
from academy.mail import mailings, outbox
from academy.mail.models import Message, Preferences
from academy.quiz_management import scheduling
from academy.quizzes.attempts import endings, lifecycle
from academy.runtime import mail_server
from lessons.models import Quiz
from lessons.publishing import revisions
from tests.quiz_source import VOTES, quiz_of
from tests.slow_server import trickling
from tests.web.operations.mail_server import PASSWORD, SITE, reconfigure

pytestmark = [pytest.mark.slow, pytest.mark.django_db]


@pytest.fixture
def alice(person):
    return person("alice", email="alice@example.org")


def path_in(mail):
    return re.search(rf"{SITE}(\S+)", mail.get_content())[1]


def ask_for_reset(account):
    response = Client().post("/accounts/password/mail/", {"account": account}, follow=True)
    return [str(one) for one in response.context["messages"]]


@pytest.mark.quick
def test_a_forgotten_password_is_reset_by_mail(inbox, alice, client, caplog):
    caplog.set_level(logging.DEBUG)
    caplog.set_level(logging.ERROR, "mail.log")  # the test's server
    assert "Send the link" in client.get("/accounts/password/forgot/").content.decode()
    assert ask_for_reset(" Alice@Example.org ") == ask_for_reset("nobody@example.org")
    assert inbox.mails == []  # the request itself sends nothing
    path = path_in(inbox.delivered()["alice@example.org"])
    stored = str([list(model.objects.values()) for model in (Message, Entry)])
    for secret in (path.split("/")[-2], PASSWORD):
        assert secret not in caplog.text + stored
    new = dict.fromkeys(("new_password1", "new_password2"), "another-horse-7")
    client.post(client.get(path)["Location"], new)
    assert client.login(username="alice", password="another-horse-7")


@pytest.mark.quick
def test_resets_are_limited_and_never_give_a_password_to_an_account_without(inbox, alice, person):
    external = person("jane", email="jane@example.org")
    external.set_unusable_password()
    external.save()
    person("gone", email="gone@example.org", is_active=False)
    person("bob")
    for name in ("jane", "gone", "bob", "", *["alice"] * 5):
        ask_for_reset(name)
    assert [one.user for one in Message.objects.all()] == [alice] * 3


def test_an_invitation_is_mailed_once_and_its_link_enrols(inbox, taught, as_user, instructor, bob):
    school = taught(name="Systèmes & co")
    Invitation.objects.create(school_class=school, name="Zoë O'Neil", email="zoe@example.org")
    Invitation.objects.create(school_class=school, name="No address")
    address, client = f"/classes/{school.pk}/invitations/mail/", as_user(instructor)
    assert address in client.get(f"/classes/{school.pk}/people/").content.decode()
    assert as_user(bob).post(address).status_code == 404
    client.post(address)
    client.post(address)
    (first,) = inbox.delivered().values()
    assert first["Subject"] == "Your invitation to Systèmes & co"
    assert "Hello Zoë O'Neil," in first.get_content()
    client.post(address, {"invitation": Invitation.objects.get(email="zoe@example.org").pk})
    (second,) = inbox.delivered().values()
    assert "Send again" in client.get(address).content.decode()
    assert as_user(bob).post(path_in(first)).status_code == 410
    as_user(bob).post(path_in(second))
    assert Membership.objects.get(user=bob).name == "Zoë O'Neil"
    assert as_user(bob).post(address).status_code == 403


def test_a_receipt_comes_once_and_not_for_practice(inbox, alice, taught, lesson_source):
    revisions.take_file(lesson_source(extra=quiz_of(VOTES)))
    school, quiz = taught(alice, time_zone="Europe/Berlin"), Quiz.objects.get()
    rules = {"released_at": timezone.now()}
    scheduling.set_quiz(school, quiz, rules=rules, points=Decimal(1), weight=Decimal(1))
    for where in (None, school):
        attempt = lifecycle.begin(alice, quiz, where)
        lifecycle.submit(attempt.pk, alice, attempt.submit_key, {})
    endings.ask_for_marks([attempt.pk])
    text = inbox.delivered()["alice@example.org"].get_content()
    attempt.refresh_from_db()
    for part in (attempt.receipt.code, "(Europe/Berlin)", "Question 1: blank", str(attempt.pk)):
        assert part in text


def test_an_announcement_reaches_the_members_who_want_it(
    inbox, alice, bob, person, taught, as_user, instructor
):
    quiet, stranger = (person(name, email=f"{name}@example.org") for name in ("quiet", "charlie"))
    school = taught(alice, bob, quiet, person("no-address"))
    Membership.objects.filter(user__in=[alice, bob]).update(email="roster@example.org")
    as_user(quiet).post("/accounts/mail/", {"email": quiet.email, "receipts": "on"})
    address = f"/classes/{school.pk}/announcements/"
    form = {"subject": "Room\r\nBcc: x@example.org", "text": "We meet in <b>B 12</b>.\n.\nBye"}
    assert as_user(alice).post(address, form).status_code == 403
    assert as_user(stranger).get(address).status_code == 404
    as_user(instructor).post(address, form)
    assert "already been sent" in as_user(instructor).post(address, form).content.decode()
    mails = inbox.delivered()
    assert set(mails) == {"alice@example.org", "roster@example.org"}
    mail = mails["alice@example.org"]
    assert (mail["Subject"], mail["Bcc"]) == ("[Systems] Room Bcc: x@example.org", None)
    assert mail.get_content().splitlines()[:3] == form["text"].splitlines()
    page = as_user(quiet).get(address).content.decode()
    assert "&lt;b&gt;B 12" in page
    assert "2 sent" not in page
    assert "2 sent" in as_user(instructor).get(address).content.decode()


@pytest.mark.quick
@pytest.mark.parametrize("name", ["Dept. of CS", "Müller, J.", "CS: labs [1]"])
def test_a_sender_needs_no_quotes(inbox, alice, settings, name):
    assert mail_server.format_sender(f'"{name}" <a@x.org>') == f'"{name}" <a@x.org>'
    settings.DEFAULT_FROM_EMAIL = mail_server.format_sender(f"{name} <a@x.org>")
    mailings.send_resets("alice")
    [sender] = inbox.delivered()[alice.email]["From"].addresses
    assert (sender.display_name, sender.addr_spec) == (name, "a@x.org")


@pytest.mark.quick
def test_what_is_no_sender_is_noticed_at_the_start():
    texts = ("", "Academy", "a@", "a@x.org, b@x.org", "ü@x.org")
    assert [mail_server.format_sender(text) for text in texts] == [""] * len(texts)


@pytest.mark.quick
@pytest.mark.parametrize("address", ["\N{LATIN SMALL LETTER DOTLESS I}@x.org", "a..b@x.org"])
def test_an_address_that_cannot_be_written_fails_once(inbox, person, address):
    person("ivan", email=address)
    mailings.send_resets("ivan")
    assert inbox.delivered() == {}
    message = Message.objects.get()
    assert (message.state, message.answer) == ("failed", "The address is not valid.")
    assert not outbox.send.jobs.exists()


@pytest.mark.quick
def test_a_long_link_to_unsubscribe_is_not_encoded(
    inbox, alice, taught, as_user, instructor, settings
):
    settings.SITE_URL = f"https://{'distributed-systems.' * 4}example.org"
    page = f"/classes/{taught(alice).pk}/announcements/"
    as_user(instructor).post(page, {"subject": "Room", "text": "B 12"})
    headers = dict(inbox.delivered()[alice.email].raw_items())
    assert headers["List-Unsubscribe"] == f"<{settings.SITE_URL}/accounts/mail/>"


def test_mail_outlasts_every_kind_of_outage(inbox, alice, settings):
    usual = dict(settings.MAILERS["default"]["OPTIONS"])
    mailings.send_resets("alice")

    def waits(reason):
        assert inbox.delivered() == {}
        message = Message.objects.get()
        assert (message.state, reason in message.answer) == ("waiting", True), message.answer

    with socket.socket() as broken:
        broken.bind(("127.0.0.1", 0))
        reconfigure(settings, port=broken.getsockname()[1])
        for _ in range(6):
            waits("could not be reached")
        broken.listen()
        reconfigure(settings, timeout=0.05)
        waits("does not answer")
    reconfigure(settings, **usual)
    waits("does not answer")  # it is not even tried, so that no worker is held up
    cache.delete(outbox.SILENT)
    reconfigure(settings, password="wrong")
    waits("535")
    reconfigure(settings, password=PASSWORD)
    inbox.refusals[alice.email] = "450 Greylisted"
    waits("450 Greylisted")
    inbox.refusals.clear()
    assert list(inbox.delivered()) == [alice.email]
    assert not Job.objects.exists()


@pytest.mark.parametrize(("code", "days"), [(550, 0), (450, 4)])
def test_mail_is_given_up_when_it_is_refused_or_old(inbox, alice, code, days):
    inbox.refusals[alice.email] = f"{code} <{alice.email}> is unknown"
    mailings.send_resets("alice")
    Message.objects.update(created_at=timezone.now() - datetime.timedelta(days=days))
    assert inbox.delivered() == {}
    message = Message.objects.get()
    assert message.state == "failed"
    assert message.answer == f"The mail server answered: {code} <address> is unknown"
    assert not Job.objects.exists()


def test_a_refusal_is_retried_only_if_it_can_be_repaired(inbox, alice):
    repairable = [
        "553 5.7.1 <academy@example.org>: Sender address rejected: not owned by user academy",
        "550 5.4.5 Daily user sending limit exceeded.",
        "554 5.7.1 <alice@example.org>: Relay access denied",
        "550 5.1.0 <academy@example.org>: Sender address rejected: User unknown",
        "554 5.2.252 SendAsDenied",
        "552 5.2.2 Mailbox full",
        "530 Must issue a STARTTLS command first",
        "550 relay not permitted",
    ]
    hopeless = [
        "550 5.1.1 <alice@example.org>: User unknown in relay recipient table",
        "550 5.4.1 Recipient address rejected: Access denied",
        "552 5.3.4 Message size exceeds fixed limit",
        "550 No such user <quota.sender@example.org>",
    ]
    for refusal in (*hopeless, *repairable):
        Message.objects.all().delete()
        mailings.send_resets("alice")
        inbox.refusals[alice.email] = refusal
        assert inbox.delivered() == {}
        assert Message.objects.get().state == ("failed" if refusal in hopeless else "waiting")
    inbox.refusals.clear()
    assert list(inbox.delivered()) == [alice.email]


def test_a_server_that_trickles_is_cut_off(inbox, alice, settings, monkeypatch):
    monkeypatch.setattr("academy.web.outside.CALL_S_MAX", 0.3)
    mailings.send_resets("alice")
    with trickling(b"220 ") as server:
        reconfigure(settings, port=server.port)
        assert (inbox.delivered(), server.finished) == ({}, [])
    assert Message.objects.values_list("state", "answer").get() == ("waiting", outbox.NO_ANSWER)


def test_an_administrator_sends_any_failed_mail_again(
    inbox, alice, person, taught, lesson_source, as_user, instructor, administrator
):
    def send_again(user):
        keys = list(Message.objects.values_list("pk", flat=True))
        form = {"action": "send_again", "_selected_action": keys}
        return as_user(user).post("/admin/mail/message/", form, follow=True).content.decode()

    revisions.take_file(lesson_source(extra=quiz_of(VOTES)))
    bob, quiet, jane = (person(one, email=f"{one}@example.org") for one in ("bob", "quiet", "jane"))
    school, quiz = taught(bob, quiet), Quiz.objects.get()
    mailings.announce(school, instructor, "Room", "B 12")
    members.enrol(school, alice, JoinMethod.CODE)
    scheduling.set_quiz(school, quiz, rules={}, points=Decimal(1), weight=Decimal(1))
    attempt = lifecycle.begin(alice, quiz, school)
    lifecycle.submit(attempt.pk, alice, attempt.submit_key, {})
    mailings.send_resets("jane")
    zoe = Invitation.objects.create(school_class=school, name="Zoë", email="zoe@example.org")
    addresses = {one.email for one in (alice, bob, quiet, jane, zoe)}
    inbox.refusals = dict.fromkeys(addresses, "550 5.1.1 Unknown")
    for _ in range(2):  # the second invitation replaces the first
        mailings.send_invitations(school, str(zoe.pk))
        assert inbox.delivered() == {}
    Message.objects.update(created_at=timezone.now() - datetime.timedelta(days=10))
    Preferences.objects.create(user=quiet, announcements=False)

    instructor.user_permissions.add(Permission.objects.get(codename="view_message"))
    send_again(instructor)
    assert [one.state for one in Message.objects.all()] == ["failed"] * 6
    assert "4 mails are queued again" in send_again(administrator)
    inbox.refusals = dict.fromkeys(addresses, "450 Later")
    assert inbox.delivered() == {}  # and their age does not end the retries
    inbox.refusals.clear()
    assert set(inbox.delivered()) == addresses - {quiet.email}
    assert "6 mails were already sent or no longer needed" in send_again(administrator)
    assert inbox.delivered() == {}


def test_a_new_address_needs_the_password(inbox, alice, as_user):
    for password, address in (("wrong", alice.email), ("correct-horse-9", "new@example.org")):
        as_user(alice).post("/accounts/mail/", {"email": "new@example.org", "password": password})
        alice.refresh_from_db()
        assert alice.email == address


def test_without_a_server_there_are_no_pages_and_no_messages(alice, taught, as_user, instructor):
    school, client = taught(alice), as_user(instructor)
    for path in (
        "/accounts/mail/",
        "/accounts/password/mail/",
        f"/classes/{school.pk}/announcements/",
        f"/classes/{school.pk}/invitations/mail/",
    ):
        assert client.post(path, {"account": "alice"}).status_code == 404
        assert path not in client.get(f"/classes/{school.pk}/people/").content.decode()
    assert not Message.objects.exists()


def test_the_outbox_tells_an_administrator_that_no_server_is_set(as_user, administrator):
    assert b"This site sends no mail" in as_user(administrator).get("/admin/mail/message/").content


def test_the_servers_address_is_read_and_a_bad_one_is_not_repeated():
    read = mail_server.parse("smtp+tls://me@example.org:a+b%2Fc@mail.example.org")
    assert read == ("mail.example.org", 587, "me@example.org", "a+b/c", "smtp+tls")
    for url in ("smtp://me:se/cret@host", "smtp://me:25/cret@host", "imap://me:cret@host", "cret"):
        with pytest.raises(ImproperlyConfigured) as error:
            mail_server.parse(url)
        assert "cret" not in str(error.value)
        assert error.value.__context__ is None


def test_instructors_are_told_once_that_people_wait(inbox, taught, instructor, alice, bob):
    instructor.email = "ines@example.org"
    instructor.save()
    (school := taught()).invitations.create(name="Zoë")
    for student in (alice, bob):
        members.join_by_code(student, school.join_code)
    assert Message.objects.count() == 1
    assert path_in(inbox.delivered()["ines@example.org"]).startswith(
        f"/classes/{school.pk}/people/"
    )


def test_a_guessed_member_proves_the_rosters_address_by_mail(inbox, taught, as_user, alice, bob):
    school = taught(alice, bob)
    line = school.invitations.create(name="Zoë", email="zoe@example.org", student_number="0042")
    members.match(school, [(line.pk, bob.memberships.get().pk)])
    address, his = f"/classes/{school.pk}/own-link/", as_user(bob)
    assert not mailings.subscribers("receipts").filter(user=bob).exists()
    assert address in his.get(f"/classes/{school.pk}/").text
    as_user(alice).post(address)
    assert not Message.objects.exists()
    assert ["last hour" in his.post(address, follow=True).text for _ in "12"] == [False, True]
    assert "0042" in his.post(path_in(inbox.delivered()["zoe@example.org"]), follow=True).text
