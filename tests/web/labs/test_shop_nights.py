"""A night at a student's own shop, from the search to the repair, and who may see what."""

import json
from functools import cache

import pytest
from django.urls import reverse
from django.utils import timezone
from msgspec.structs import replace

from academy.judging import requests
from academy.learning.completion import Completion
from academy.learning.models import SharedReport
from academy.oncall import console, forms
from academy.oncall.models import Night, Shift
from academy.oncall.nights.histories import read_history
from academy.privacy import export
from academy.studio import jobs
from academy.studio.models import FirstPass, Judgement
from labs.catalog.studio.design import plain
from labs.studio import library
from labs.studio.incidents.files import OWN_SHOP
from labs.studio.ladder import list_open
from labs.studio.search import paging
from labs.studio.search.faults import KINDS
from labs.studio.search.growth import LEVEL_MAX
from labs.studio.search.limits import Limits, Margin
from labs.studio.shop import read_solution
from lessons.content.route_lines import Line
from lessons.item_bank.task_quizzes import write_questions
from lessons.routes import steps
from tests.job_cases import work_off
from tests.studio_cases import pass_brief

pytestmark = pytest.mark.slow

NIGHTS = f"/on-call/incidents/{OWN_SHOP}/"
BRIEF, DESIGN = library.briefs()["shop-6"], read_solution("shop-6").design
RESTORED = {"restoration": {"restored": True}}
find_playable = paging.find_playable


@cache
def find_dead_worker():
    """One real search serves all tests. This kind needs no rush, so its runs are short."""
    others = tuple(kind for kind in KINDS if kind != "dead-worker")
    return find_playable(DESIGN, BRIEF, paging.Request(accepted=others))


@pytest.fixture
def hers(as_user, alice):
    pass_brief(alice, "shop-6", drawing=plain(DESIGN), verdict=describe_pass())
    return as_user(alice)


def describe_pass():
    return {
        "mark_percent": 100,
        "cost_dollars": 400,
        "budget_dollars": 505,
        "days": [],
        "boxes": [],
    }


@pytest.fixture(autouse=True)
def quick_search(monkeypatch):
    monkeypatch.setattr(paging, "find_playable", lambda *asked: find_dead_worker())


def search(client, **form):
    client.post(f"{NIGHTS}search/", form)
    work_off("default")
    return Night.objects.last()


def skip_to_debrief(night):
    Shift.objects.filter(pk=night.shift_id).update(asked_at=timezone.now(), verdict=RESTORED)


def is_step_done(user):
    step = steps.find_step(Line("incident", OWN_SHOP), ())
    return bool(Completion([user.pk]).find_goal(step, {}).reached_at(user.pk))


def test_a_night_is_restored_explained_and_repaired(hers, alice, client, monkeypatch):
    hers.post(f"{NIGHTS}search/")
    assert "Position 1" in hers.get(NIGHTS).text
    night = search(hers)  # a second click starts no second search
    url, found = night.shift.get_absolute_url(), night.found
    assert hers.get(f"{NIGHTS}?poll")["HX-Redirect"].startswith(url)
    work_off("live")
    places = [box.id for box in night.shift.plan.design.boxes]
    seen = [hers.get(f"{url}?at={at}&tab={tab}").text for at in places for tab in console.TABS]
    seen += [hers.get(page).text for page in (NIGHTS, "/studio/shop/", "/studio/shop/document/")]
    rows = (export.shop_nights(alice), export.shifts(alice), export.judgements(alice))
    seen += [json.dumps(list(one), default=str) for one in rows]
    for secret in (found.kind, KINDS[found.kind].title, found.cause[:30], "post-mortem"):
        assert not any(secret in text for text in seen), secret
    assert "Failing for" in seen[0]
    assert hers.get(f"{url}repair/").url == hers.get(f"{url}post-mortem/").url == url
    assert hers.post(f"{url}accept/", {"risk": "Why not."}).status_code == 404
    assert hers.post(f"{url}watch/").status_code == 404
    assert (
        "lower the limit" in hers.post(f"{url}act/", {"turn": 0, "what": "shed"}, follow=True).text
    )

    typo = {"turn": 0, "what": "set", "of": "shop", "tab": "configuration", "shop.machines": "222"}
    refused = hers.post(f"{url}act/", typo, follow=True).text
    assert 'aria-label="shop" open' in refused and 'value="222"' in refused

    hers.post(f"{url}act/", {"turn": 0, "what": "scale", "of": "workers"})
    page = hers.get(url).text
    assert page.index('value="wait"') < page.index("Runbook")
    hers.post(f"{url}end/")
    work_off("default")
    debrief = hers.get(url, {"signal": "age", "threshold": 1, "window": 1}).text
    assert all(one in debrief for one in ("You survived", KINDS[found.kind].story, "Detected"))
    assert (
        debrief.count("minutes after you took over, and") == 3 and "with our mitigation." in debrief
    )
    assert hers.post(f"{url}watch/").url.startswith("/runs/")
    assert not is_step_done(alice)

    board = hers.get(f"{url}repair/").context["workspace"].url
    saved = {"design": plain(found.repair), "revision": 0}
    hers.post(f"{board}save/", saved, content_type="application/json")
    hers.post(f"{board}judge/")
    work_off("default")
    assert is_step_done(alice)
    assert FirstPass.objects.get().drawing == plain(DESIGN)
    document = hers.get("/studio/shop/document/").text
    design, _, history = document.partition("How the bill grew")
    assert found.repair_steps[0][:10] in history
    assert f"${found.repair_dollars}" in design and found.scenario.title in design
    assert "Cache runs on a single machine" in design and '"problems"' not in document
    assert f"${found.repair_dollars}" in hers.get("/studio/shop/").text
    monkeypatch.setattr(jobs, "find_limits", lambda *asked, **more: Limits(Margin(7), Margin(3)))
    assert "Ours" not in hers.post(f"{board}limits/").text
    work_off("default")
    assert "About 7 times the peak" in hers.get("/studio/shop/").text
    hers.post("/path/end/share/", {"part": ["shop", "nights"]})
    response = client.get(f"/path/shared/{SharedReport.objects.get().key}/")
    shared, shown = response.text, response.context["board"]
    assert (shown["design"], shown["problems"]) == (plain(found.repair), [])
    assert "The design was repaired" in shared and "$400" not in shared
    assert found.scenario.title in shared and f"${found.repair_dollars}" in shared
    assert "about 7 times the peak" in shared

    following = search(hers)
    assert following.drawing == plain(found.repair)
    assert following.request["replayed"] == [plain(found.scenario)]
    assert hers.get(f"{url}repair/").url == url


@pytest.mark.full
def test_an_accepted_risk_is_documented_and_not_replayed(hers, alice):
    night = search(hers)
    skip_to_debrief(night)
    accept = f"{night.shift.get_absolute_url()}accept/"
    for typed in (" ", "x"):
        assert "Say in a sentence" in hers.post(accept, {"risk": typed}).text
    assert search(hers) == night
    hers.post(accept, {"risk": "It is <b>rare</b>."})
    document = hers.get("/studio/shop/document/").text
    assert "It is &lt;b&gt;rare" in document and "whose risk is accepted" in document
    assert "is-unticked" in hers.get(reverse("learning:showcase")).text
    assert is_step_done(alice)
    Shift.objects.update(verdict={"restoration": {"restored": False}})
    assert not is_step_done(alice)
    request = search(hers).request
    assert (request["accepted"], request["replayed"]) == (["dead-worker"], [])


@pytest.mark.full
def test_a_repair_that_differs_from_the_mitigation_is_explained(hers):
    night = search(hers)
    skip_to_debrief(night)
    url = f"{night.shift.get_absolute_url()}repair/"
    assert "our mitigation" not in hers.get(url).text
    larger = [{"of": "workers", "name": "machines", "value": 5}]
    Night.objects.update(finding=night.finding | {"mitigation": larger})
    assert "our mitigation: At Workers, set “Machines” to 5." in hers.get(url).text


@pytest.mark.full
def test_the_console_says_when_the_errors_have_dipped_since_the_page(hers):
    shift = search(hers).shift
    work_off("live")
    shift.refresh_from_db()
    for errors, had_lull in (([0] * 8 + [50] * 8, False), ([0] * 8 + [50, 50, 0] + [50] * 5, True)):
        shift.readings["metrics"]["users"]["errors"] = errors
        assert console.build(shift, "", "")["had_lull"] == had_lull


@pytest.mark.full
def test_the_shop_grows_while_nothing_is_found(hers, monkeypatch):
    nothing = paging.Outcome(tried=("A rush: No outage.",))
    monkeypatch.setattr(paging, "find_playable", lambda *asked: nothing)
    levels = [search(hers).request["level"] for _ in range(LEVEL_MAX + 2)]
    assert levels == [*range(LEVEL_MAX + 1), LEVEL_MAX] and Night.objects.count() == LEVEL_MAX + 1
    page = hers.get(NIGHTS).text
    assert all(one in page for one in ("A rush: No outage.", "largest size", "for our shop"))
    assert search(hers, ours="yes").is_ours


@pytest.mark.full
def test_a_later_pass_begins_a_new_series(hers, alice):
    skip_to_debrief(search(hers))
    Night.objects.update(repair=plain(read_solution("shop-6").alternative))
    moved = replace(DESIGN, boxes=tuple(replace(box, x=box.x + 80) for box in DESIGN.boxes))
    FirstPass.objects.update(drawing=plain(moved))
    assert read_history(alice).find_series().repaired
    later = plain(read_solution("shop-7").design)
    pass_brief(alice, "shop-7", drawing=later)
    assert read_history(alice).find_series().drawing == later


def test_a_repair_says_truly_where_the_next_night_begins(hers, alice):
    night = search(hers)
    skip_to_debrief(night)
    url = f"{night.shift.get_absolute_url()}repair/"
    assert "begins from this design" in hers.get(url).text
    pass_brief(alice, "shop-7", drawing=plain(read_solution("shop-7").design))
    assert "begins from your design of chapter 8 instead" in hers.get(url).text


@pytest.mark.full
def test_the_console_offers_the_settings_of_the_board():
    brief, design = library.briefs()["shop-10"], read_solution("shop-10").design
    parts = {one.id: getattr(one, "part", "wire") for one in (*design.boxes, *design.wires)}
    keys = (one["key"] for group in forms.list_settings(design, brief) for one in group["fields"])
    offered = {f"{parts[id]}.{name}" for id, name in (key.split(".") for key in keys)}
    used = {*parts.values()} - {"provider"}
    assert offered == {one for one in list_open(brief).settings if one.split(".")[0] in used}


def test_a_search_shares_the_limits_of_the_judge_and_can_be_cancelled(hers, monkeypatch):
    hers.post(f"{NIGHTS}search/")
    hers.post(f"{NIGHTS}search/", {"cancel": "yes"})
    assert not (Night.objects.exists() or Judgement.unfinished().exists())
    monkeypatch.setattr(requests, "PER_HOUR_MAX", 1)
    assert "in the last hour" in hers.post(f"{NIGHTS}search/", follow=True).text
    assert not Night.objects.exists()


def test_a_stranger_gets_nothing(hers, bob, as_user, client):
    night = search(hers)
    skip_to_debrief(night)
    url = night.shift.get_absolute_url()
    for stranger in (as_user(bob), client):
        assert {stranger.get(url + page).status_code for page in ("", "repair/")} == {404}
        posts = (stranger.post(url + door, {"risk": "No."}) for door in ("end/", "accept/"))
        assert {one.status_code for one in posts} == {404}


def test_our_shop_stands_in_until_the_student_has_their_own(alice, as_user):
    hers = as_user(alice)
    night = search(hers)
    assert night.is_ours and night.drawing == plain(DESIGN)
    night.delete()
    pass_brief(alice, "shop-6", drawing=plain(DESIGN))
    assert not search(hers).is_ours


def test_the_night_is_never_graded_and_the_bank_counts_for_it(alice):
    assert write_questions(Line("incident", OWN_SHOP)) == {}
    verdict = RESTORED | {"diagnosis": {"mark": 100}}
    Shift.objects.create(
        user=alice, slug="bank", night={}, verdict=verdict, asked_at=timezone.now()
    )
    assert is_step_done(alice)
