"""Invitations from addresses that were typed or pasted."""

import pytest
from django.urls import reverse

from academy.classes import typed_roster
from academy.classes.models import Invitation

ADA, PAT = "ada@example.org", "pat.o'neil+ds@example.org"


def read(text):
    roster = typed_roster.read(text.replace("ADA", ADA).replace("PAT", PAT))
    return [(row.email, row.name) for row in roster.rows] or [one.what for one in roster.problems]


@pytest.mark.parametrize(
    "text",
    [
        "ADA PAT",
        "ADA,PAT",
        "ADA; PAT;",
        "ADA\tPAT",
        "\r\nADA,\r\n\r\nPAT\xa0\r\nADA",
        "ADA, and PAT.",
        "ADA and also PAT.",
        "- mailto:ADA\n2. \u200bPAT",
        "To: 'ADA' <ADA>; PAT<mailto:PAT>",
        "E-mail\nADA\nPAT",
    ],
)
def test_addresses_alone(text):
    assert read(text) == [(ADA, ""), (PAT, "")]


@pytest.mark.parametrize(
    "text",
    [
        "Ada King <ADA>, Pat O'Neil <PAT>",
        '"King, Ada" <ADA>, "Pat O\'Neil" <PAT>',
        "King, Ada <ADA>; O'Neil, Pat <PAT>",
        "To: Ada King <ADA>,\nCc: Pat O'Neil [mailto:PAT]",
        "Ada King (ADA), Pat O'Neil (PAT)",
        "ADA (Ada King), PAT (Pat O'Neil)",
        "Ada\tKing\tADA\n17\tPat O'Neil\tB\tPAT\tenrolled",
        "ADA\tKing, Ada\nPAT (Pat O'Neil)",
        "Ada,King,ADA\nPat O'Neil - PAT",
        "Ada, King, ADA\nPat, O'Neil, PAT",
        "Last name\tFirst name\tEmail\nKing\tAda\tADA\nO'Neil\tPat\tPAT",
    ],
)
def test_addresses_with_names(text):
    assert read(text) == [(ADA, "Ada King"), (PAT, "Pat O'Neil")]


@pytest.mark.parametrize(
    "text",
    [
        "ADA, bob.example.org",
        "ADA bob.example.org PAT",
        "ADA, bob, PAT",
        "bob; Ada King <ADA>",
        "ADA\nbob",
        "ADA, bob@example",
        "ADA, bob@example,org",
    ],
)
def test_a_mistyped_address_is_never_taken_for_a_name(text):
    assert "bob" in read(text)[0]


def test_no_address_and_too_many_are_refused():
    assert read(" , ") == ["There is no email address."]
    many = " ".join(f"s{n}@example.org" for n in range(2001))
    assert read(many) == ["There are too many addresses."]
    assert read(many * 3) == ["The text is too long."]


def test_an_instructor_corrects_previews_and_invites(as_user, instructor, alice, taught):
    url, client = reverse("classes:roster", args=[taught(alice).pk]), as_user(instructor)
    assert as_user(alice).post(url, {"addresses": ADA, "do": "apply"}).status_code == 403
    assert f">{ADA}, bob@</textarea>" in client.post(url, {"addresses": f"{ADA}, bob@"}).text
    preview = client.post(url, {"addresses": f"Ada King <{ADA}>, {PAT}"})
    assert not Invitation.objects.exists()
    client.post(url, {"text": preview.context["text"], "do": "apply"})
    assert set(Invitation.objects.values_list("email", "name")) == {(ADA, "Ada King"), (PAT, "")}
