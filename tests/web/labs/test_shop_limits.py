"""Finding the limits of a shop that has passed a chapter."""

import re
from datetime import timedelta

import pytest
from django.db.models import F

from academy.judging import requests
from academy.studio import jobs, judgements
from academy.studio.limits import surveys
from academy.studio.models import FirstPass, Judgement
from labs.catalog.studio import LAB
from labs.catalog.studio.design import plain
from labs.engine import testing
from labs.models import Run
from labs.studio import library
from labs.studio.incidents.files import Setting, configure
from labs.studio.ladder import list_chapters
from labs.studio.search.landmarks import read_landmarks
from tests.studio_cases import EARLIER_VERDICT, drawn, judge_all, pass_brief

pytestmark = pytest.mark.django_db
LIMITS = "/studio/shop/shop-0/limits/"
OURS = library.reference("shop-0")


@pytest.fixture
def hers(as_user, alice):
    verdict = EARLIER_VERDICT | {"mark_percent": 100, "met": True, "cost_dollars": 231}
    pass_brief(alice, "shop-0", drawing=plain(OURS), verdict=verdict)
    return as_user(alice)


def find_limits(client):
    client.post(LIMITS)
    judge_all()
    return client.get(LIMITS).text


def list_points(page):
    return re.findall(r'data-source="(\w+)" data-cost="(\d+)"', page)


def test_the_limits_are_found_in_turns_and_the_run_is_the_one_that_gave_way(
    hers, alice, monkeypatch
):
    monkeypatch.setattr(jobs, "TURN_S", 0)
    assert f'action="{LIMITS}"' in hers.get("/studio/shop/shop-0/compare/").text
    assert "Position 1 in the queue" in hers.post(LIMITS, follow=True).text
    assert "<progress" in hers.get(f"{LIMITS}progress/").text
    page = find_limits(hers)
    assert hers.get(f"{LIMITS}progress/").headers["HX-Refresh"] == "true"
    assert "It survives about 5 times the peak" in page
    assert "With a machine down, it survives less than the peak" in page
    points = list_points(page)
    assert points[0] == ("latest", "231") and {"ours", "computed"} <= dict(points).keys()
    survey = surveys.find_latest(alice, plain(OURS))
    assert (survey.text, survey.cost_dollars) == ("about 5 times the peak", 231)

    watch = f"{LIMITS}{Judgement.objects.get().pk}/watch/"
    assert hers.post(watch, {"day": "crash"}).status_code == 404
    assert hers.post(watch, {"day": "healthy"}).url == f"/runs/{Run.objects.get().pk}/"
    run = Run.objects.get()
    script = [(one.at_us, one.action, one.args) for one in run.commands.all()]
    [note] = testing.play(LAB, 18_000_000, script, run.parameters, run.seed).notes("rehearsed")
    assert f"Only {survey.limits.healthy.result.availability_percent:g} % " in note.fields["result"]


@pytest.mark.full
def test_a_design_above_the_budget_adds_a_point_that_stays_and_changes_no_pass(hers):
    find_limits(hers)
    url = drawn(hers, plain(configure(OURS, (Setting("database", "size", "large"),))), "shop-0")
    hers.post(f"{url}judge/")
    judge_all()
    assert "A newer design of yours" in hers.get(LIMITS).text
    find_limits(hers)
    Judgement.objects.update(created_at=F("created_at") - timedelta(days=1))
    judgements.expire()
    page = hers.get(LIMITS).text
    (_, newer), older = list_points(page)[:2]
    assert int(newer) > library.briefs()["shop-0"].budget_dollars and older == ("earlier", "231")
    assert "A cheaper one meets every scenario" in page
    assert FirstPass.objects.get().drawing == plain(OURS)


def test_it_shares_the_limits_of_the_judge_and_can_be_cancelled(hers, monkeypatch):
    hers.post(LIMITS)
    assert "Find the limits" in hers.post(LIMITS, {"cancel": "yes"}, follow=True).text
    judge_all()
    assert Judgement.objects.get().verdict == {}
    monkeypatch.setattr(requests, "PER_HOUR_MAX", 1)
    assert "which is the limit" in hers.post(LIMITS, follow=True).text
    assert not Judgement.unfinished().exists()


def test_nobody_gets_limits_without_a_pass_or_watches_those_of_another(hers, as_user, bob, client):
    find_limits(hers)
    watch = f"{LIMITS}{Judgement.objects.get().pk}/watch/"
    for stranger in (client, as_user(bob)):
        for url in (LIMITS, watch):
            assert stranger.post(url, {"day": "healthy"}).url == "/studio/briefs/shop-0/"
    pass_brief(bob, "shop-0")
    assert as_user(bob).post(watch, {"day": "healthy"}).status_code == 404
    assert not list_points(as_user(bob).get(LIMITS).text)
    assert Judgement.objects.count() == 1 and not Run.objects.exists()
    assert as_user(bob).get("/studio/shop/bank/limits/").status_code == 404


def test_the_limits_are_closed_during_an_exam(hers, alice, monkeypatch):
    find_limits(hers)
    monkeypatch.setattr("academy.studio.briefs.why_limited", lambda user, slug: "It is graded.")
    watch = f"{LIMITS}{Judgement.objects.get().pk}/watch/"
    assert hers.get(LIMITS).url == hers.post(watch, {"day": "healthy"}).url == "/studio/shop/"
    assert surveys.find_latest(alice, plain(OURS)) is None


@pytest.mark.full
def test_every_chapter_has_landmarks():
    assert all(len(read_landmarks()[brief.slug]) > 1 for brief in list_chapters())


@pytest.mark.full
def test_a_missed_scenario_of_a_chapter_can_be_watched_even_if_it_is_not_its_trouble(hers):
    url = drawn(hers, plain(library.starter(library.briefs()["shop-0"])), "shop-1")
    hers.post(f"{url}judge/")
    judge_all()
    assert library.briefs()["shop-1"].chapter.trouble != "crash"
    assert hers.post(f"{url}watch/", {"day": "crash"}).url == f"/runs/{Run.objects.get().pk}/"
