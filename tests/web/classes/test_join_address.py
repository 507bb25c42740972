"""The pages that invite students name an address that students can reach, or say that none is."""

import pytest
from django.urls import reverse

LAN, PUBLIC = "http://192.0.2.7:8000", "https://academy.example.org"


@pytest.mark.parametrize(
    ("served", "site_url", "address"),
    [("http://127.0.0.1:8000", "", "http://localhost"), (LAN, "", LAN), (LAN, PUBLIC, PUBLIC)],
)
def test_an_instructor_at_the_machine_sees_the_students_address(
    taught, instructor, as_user, settings, served, site_url, address
):
    settings.ADDRESS, settings.SITE_URL = served, site_url
    school_class, client = taught(), as_user(instructor)
    school_class.invitations.create(name="Nora")
    people = client.get(reverse("classes:people", args=[school_class.pk]), HTTP_HOST="localhost")
    links = client.post(reverse("classes:links", args=[school_class.pk]), HTTP_HOST="localhost")
    assert f"{address}<wbr>/classes/join/" in people.text
    assert f"{address}/classes/invited/" in links.text
    assert ("QR code" in people.text) == (address in (LAN, PUBLIC))
    for page in (people.text, links.text):
        assert ("Only this machine" in page) == ("localhost" in address)
        assert ("not encrypted" in page) == (address == LAN)
