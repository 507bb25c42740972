"""A learner's own brief: it is dealt, passed, changed, adapted and written down."""

import re

import pytest
from django.utils.html import strip_tags

from academy.accounts import guests
from academy.studio.clients import commissions
from academy.studio.models import Commission, Design, FirstPass, Judgement
from labs.catalog.studio.brief import Brief
from labs.catalog.studio.design import plain, read
from labs.studio.dealt import pools
from tests.studio_cases import judge_all, send

pytestmark = pytest.mark.django_db
OPENING = "/studio/briefs/client/"
DECISION = {"choice": "<b>Cores", "rejected": "A cache", "cost": "Money", "technology": "Postgres"}


@pytest.fixture
def hers(as_user, alice):
    return as_user(alice)


def ask_about_witness(client, url):
    design = Commission.objects.first().design
    story = read(design.brief, Brief).story
    instance = next(one for one in pools.list_practice() if one.make_brief().story == story)
    send(client, f"{url}save/", design=plain(instance.make_witness()), revision=design.revision)
    client.post(f"{url}judge/")


def get_stage():
    return Commission.objects.get().stage


def test_a_visitor_passes_adapts_and_writes_the_decision_down(client):
    assert "Meet your client" in client.get(OPENING).text
    assert not Design.objects.exists()
    url = client.post(OPENING, {"easy": ""}).url
    commission = Commission.objects.get()
    assert [box["part"] for box in commission.design.drawing["boxes"]] == ["people"]
    assert client.get(OPENING).url == url
    assert "Everything else stays" not in client.get(url).text

    client.post(f"{url}change/")
    assert get_stage() == "drawing"
    ask_about_witness(client, url)
    judge_all()
    assert get_stage() == "passed" and not FirstPass.objects.exists()
    assert client.post(f"{url}decision/", DECISION).url == url

    client.post(f"{url}change/")
    assert "Everything else stays" in client.get(url).text
    client.post(f"{url}judge/")
    judge_all()
    assert get_stage() == "adapting" and not FirstPass.objects.exists()
    ask_about_witness(client, url)
    judge_all()
    assert get_stage() == "adapted" and FirstPass.objects.get().slug == "client"

    summary = client.post(f"{url}decision/", DECISION, follow=True).text
    assert all(text in summary for text in ("&lt;b&gt;Cores", "Postgres", "Another brief"))
    assert "Nothing. Your first design" not in summary
    too_long = client.post(f"{url}decision/", DECISION | {"cost": "x" * 401})
    assert "Shorten it" in too_long.text and Commission.objects.get().cost == "Money"

    following = client.post(OPENING, {"easy": ""}).url
    assert following != url and url in client.get(following).text
    assert len({one.code for one in Commission.objects.all()}) == 2


def test_a_verdict_on_the_first_brief_does_not_pass_the_changed_one(alice):
    commission = commissions.deal_commission(alice, is_easy=False)
    late = Judgement(design=commission.design, brief=commission.design.brief, drawing={"boxes": []})
    assert not commissions.record_pass(late)
    commissions.apply_change(commission)
    assert not commissions.record_pass(late)
    assert get_stage() == "adapting"


def test_a_commission_outlives_its_pool(hers, monkeypatch):
    url = hers.post(OPENING).url
    Commission.objects.update(stage="passed")
    monkeypatch.setattr(pools, "list_instances", tuple)
    assert hers.post(f"{url}change/", follow=True).status_code == 200
    commission = Commission.objects.get()
    assert commission.design.brief == commission.changed_brief
    assert not re.search(
        r"\bmarks?\b", strip_tags(hers.get(url).text.partition("<studio-board")[0])
    )
    assert hers.get(url).context["board"]["zero_dollars"] is None
    assert "Back to the board" in hers.get(f"{url}?workbench").text


def test_a_stranger_gets_nothing_of_a_commission(as_user, alice, bob):
    url = commissions.deal_commission(alice, is_easy=False).design.get_absolute_url()
    Commission.objects.update(stage="passed")
    his = as_user(bob)
    replies = [his.get(url), his.post(f"{url}change/"), his.post(f"{url}decision/", DECISION)]
    assert [reply.status_code for reply in replies] == [404] * 3
    assert "Meet your client" in his.get(OPENING).text and get_stage() == "passed"


def test_a_guest_keeps_their_commission_when_they_log_in(client, alice):
    client.post(OPENING)
    guests.adopt(Commission.objects.get().user, alice)
    assert commissions.list_commissions(alice).get().design.user == alice


def test_the_number_of_commissions_is_limited(hers, monkeypatch):
    monkeypatch.setattr(commissions, "DESIGNS_MAX", 1)
    hers.post(OPENING)
    assert "which is the limit" in hers.post(OPENING, follow=True).text
    assert Commission.objects.count() == 1
