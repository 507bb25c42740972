"""The first pass of a brief outlasts the design that earned it."""

from datetime import UTC, datetime
from importlib import import_module

import pytest
from django.apps import apps

from academy.accounts import guests
from academy.learning.completion import Completion
from academy.studio import jobs, passes
from academy.studio.models import Design, FirstPass, Judgement
from academy.studio.views import list_cards
from labs.catalog.studio.design import plain
from labs.studio import library
from tests.studio_cases import STRONG, WEAK, drawn, pass_brief, send

PASSED = {"mark_percent": 100, "met": True}


def decide(client, url, verdict):
    Judgement.objects.update(digest="")  # so that one drawing can get different verdicts
    client.post(f"{url}judge/")
    jobs.finish(Judgement.objects.get(state="waiting"), verdict)


def test_the_first_pass_stays_when_the_design_changes_or_goes(as_user, alice, bob):
    hers = as_user(alice)
    url = drawn(hers, brief="shop")
    decide(hers, url, {"mark_percent": 80, "met": True})
    assert passes.find(alice, "shop") is None, "it is over the budget"
    decide(hers, url, PASSED)
    first = passes.find(alice, "shop")
    send(hers, f"{url}save/", design=WEAK, revision=1)
    decide(hers, url, PASSED)
    send(hers, f"{url}save/", design=STRONG, revision=2)
    decide(hers, url, {"mark_percent": 0, "met": False})
    hers.post(f"{url}delete/")
    kept = passes.find(alice, "shop")
    assert (first.drawing, kept.drawing, kept.verdict) == (STRONG, WEAK, PASSED)
    assert Completion([alice.pk]).briefs[alice.pk] == {"shop": first.passed_at}
    assert [card.slug for card in list_cards(alice) if card.done] == ["shop"]
    assert not passes.list_passed(bob)


def test_meeting_only_the_open_scenarios_is_no_pass(as_user, alice, monkeypatch):
    monkeypatch.setattr("academy.studio.briefs.why_limited", lambda user, slug: "It is graded.")
    hers = as_user(alice)
    decide(hers, drawn(hers, brief="shop"), PASSED)
    assert not passes.list_passed(alice)


def test_the_passes_of_a_guest_join_those_of_the_account(alice):
    guest, own = guests.new_guest(), pass_brief(alice, "shop")
    for slug in ("shop", "bank"):
        pass_brief(guest, slug, drawing=WEAK)
    guests.adopt(guest, alice)
    assert passes.list_passed(alice) == {"shop", "bank"} and passes.find(alice, "shop") == own


@pytest.mark.parametrize("has_full_mark", [True, False])
def test_an_upgrade_keeps_every_brief_that_was_done(alice, bob, has_full_mark):
    def judge(user, slug, day, verdict, kind="design", drawing=WEAK):
        Judgement.objects.create(
            user=user,
            kind=kind,
            design=Design.objects.create(user=user, slug=slug),
            drawing=drawing,
            brief=plain(library.briefs()[slug]),
            verdict=verdict,
            created_at=datetime(2026, 3, day, tzinfo=UTC),
        )

    judge(alice, "shop", 1, {"mark_percent": 25, "met": False})
    judge(alice, "shop", 2, {"mark_percent": 90, "met": True})  # it was done, though over budget
    if has_full_mark:
        judge(alice, "shop", 3, PASSED)
        judge(alice, "shop", 4, PASSED, drawing=STRONG)
    judge(bob, "shop", 1, PASSED, kind="exhibit")
    Judgement.objects.create(user=bob, kind="design", brief={})  # discarded
    import_module("academy.studio.migrations.0004_first_passes").fill_in(apps, None)
    [kept] = FirstPass.objects.all()
    assert (kept.user, kept.slug, kept.passed_at.day) == (alice, "shop", 2)
    assert kept.drawing == (STRONG if has_full_mark else WEAK)
