"""The page that a student shares: what is on it, and who sees what."""

import pytest
from django.test import Client

from academy.exercises.models import Achievement
from academy.learning.models import SharedReport
from academy.oncall.nights.records import Standing
from academy.studio.models import Decision, FirstPass
from labs.catalog.studio.design import plain
from labs.models import Run
from labs.studio import library
from labs.studio.shop import read_solution
from tests.studio_cases import pass_brief

CHOICES, SHARE, REVOKE = "/path/share/", "/path/end/share/", "/path/end/revoke/"
SCENARIO = {"name": "crash", "title": "A crash", "seed": 3, "p99_ms": 1234}


def pass_chapter(user, number):
    slug = f"shop-{number}"
    drawing = plain(read_solution(slug).design)
    drawing["boxes"][0]["name"] = f"<i>Crowd {number}"
    days = [SCENARIO | {"availability_percent": 97.5}]
    verdict = {"met": True, "cost_dollars": 250, "budget_dollars": 270, "days": days}
    return pass_brief(user, slug, drawing=drawing, verdict=verdict)


def share(client, *parts, name=""):
    client.post(SHARE, {"part": parts, "name": name})
    return f"/path/shared/{SharedReport.objects.get().key}/"


@pytest.fixture
def hers(as_user, alice):
    pass_chapter(alice, 0)
    Decision.objects.create(
        user=alice, slug="shop-0", choice="<u>Two machines.", rejected="A big one.", cost="Money."
    )
    Achievement.objects.create(user=alice, slug="broadcast", kind="holds", tier="Silver")
    Achievement.objects.create(user=alice, slug="lock", kind="broken")
    return as_user(alice)


def test_nothing_is_shared_unless_it_is_ticked(hers, client, bob, as_user):
    assert " checked>" not in hers.get(CHOICES).text
    for parts in ([], ["decisions"], ["subjects", "parts"]):
        assert "Nothing was shared" in hers.post(SHARE, {"part": parts}, follow=True).text
    for stranger in (client, as_user(bob)):
        assert "Once you have passed" in stranger.post(SHARE, {"part": "shop"}, follow=True).text
    assert not SharedReport.objects.exists()


def test_a_link_shows_a_copy_of_the_chosen_parts_without_a_final(hers, alice):
    link = share(hers, "shop", name="<b>A.")
    page = Client().get(link).text
    assert all(text in page for text in ("&lt;b&gt;A.", "&lt;i&gt;Crowd 0", "1,234", "97.5"))
    assert not any(text in page for text in (alice.username, "Silver", "Two machines", "<i>Crowd"))
    pass_chapter(alice, 1)
    assert "Crowd 1" not in Client().get(link).text
    assert share(hers, "shop", "decisions", "exercises") == link
    shared = Client().get(link)
    assert "Crowd 1" in shared.text and "&lt;u&gt;Two machines." in shared.text
    assert "Rejected: A big one." in shared.text
    assert [one.tier for one in shared.context["showcase"].exercises] == ["Silver"]
    assert hers.get(CHOICES).text.count(" checked>") == 3


def test_a_margin_alone_claims_no_night(hers, monkeypatch):
    standing = Standing(slug="shop-0", survived=[], margin="about 3 times the peak", cost_dollars=9)
    monkeypatch.setattr("academy.learning.sharing.showcases.describe_standing", lambda _: standing)
    page = Client().get(share(hers, "nights")).text
    assert "about 3 times the peak" in page
    assert not any(claim in page for claim in ("On call for", "paged", "0 nights"))


def test_another_design_is_shown_without_its_hidden_scenarios(hers, alice, monkeypatch):
    days = [{"title": "hidden-scenario"}]
    pass_brief(alice, "bank", brief={"slug": "bank", "title": "My bank", "days": days})
    FirstPass.objects.filter(slug="bank").update(verdict={"met": True, "days": days})
    link = share(hers, "designs")
    assert "My bank" in Client().get(link).text
    assert "hidden-scenario" not in str(SharedReport.objects.get().content)
    monkeypatch.setattr("academy.studio.briefs.why_limited", lambda user, slug: "For marks.")
    assert "My bank" not in Client().get(link).text + hers.get(CHOICES).text


def test_a_stranger_can_run_the_shop_until_its_owner_revokes_the_link(hers, alice, bob, as_user):
    link, stranger = share(hers, "shop"), Client()

    def run():
        asked = {"design": FirstPass.objects.get().drawing, "seed": 3}
        return stranger.post(f"{link}run/", asked, "application/json").status_code

    assert run() == 201 and Run.objects.get().owner != alice
    assert Run.objects.get().parameters["brief"]["title"] == library.briefs()["shop-0"].title
    for client, status in ((stranger, 200), (as_user(bob), 200), (hers, 404)):
        client.post(REVOKE, {"key": link.split("/")[-2]})
        assert stranger.get(link).status_code == status
        assert Run.objects.exists() == (status == 200)
    assert run() == 404
    assert share(hers, "exercises") != link
    link = share(hers, "exercises")
    assert run() == 404
