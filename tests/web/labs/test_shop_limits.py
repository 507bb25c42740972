"""How good a pass is: its bill and its limits, beside ours and the student's best."""

import pytest

from academy.judging import requests
from academy.studio import jobs
from academy.studio.limits import surveys
from academy.studio.limits.scores import Figures, write_challenge
from academy.studio.limits.views import read_our_figures
from academy.studio.models import FirstPass, Judgement
from labs.catalog.studio import LAB
from labs.catalog.studio.design import plain
from labs.engine import testing
from labs.models import Run
from labs.studio import library
from labs.studio.incidents.files import Setting, configure
from labs.studio.search.limits import Limits, Margin
from tests.studio_cases import EARLIER_VERDICT, drawn, judge_all, pass_brief, send

pytestmark = pytest.mark.django_db
OURS = library.reference("shop-0")
PASS = EARLIER_VERDICT | {"mark_percent": 100, "met": True, "cost_dollars": 231}


@pytest.fixture
def hers(as_user, alice):
    pass_brief(alice, "shop-0", drawing=plain(OURS), verdict=PASS)
    return as_user(alice)


@pytest.fixture
def url(hers):
    url = hers.post("/studio/designs/", {"brief": "shop-0"}).url.partition("#")[0]
    hers.post(f"{url}judge/", {"cancel": "yes"})
    return url


@pytest.fixture
def measure(hers, url, monkeypatch):
    """Stores a further pass, and gives it these limits without running it."""

    def measure(machines, cost_dollars, times):
        drawing = plain(configure(OURS, (Setting("shop", "machines", machines),)))
        FirstPass.objects.update(drawing=drawing, verdict=PASS | {"cost_dollars": cost_dollars})
        monkeypatch.setattr(jobs, "find_limits", lambda *_: Limits(Margin(times), Margin(0)))
        hers.post(f"{url}limits/")
        judge_all()
        return hers.get(f"{url}limits/").context["scores"]

    return measure


def count_surveys():
    return Judgement.objects.filter(kind=Judgement.Kind.LIMITS).count()


def test_the_bill_shows_at_once_and_the_run_is_the_one_that_gave_way(hers, alice, url, monkeypatch):
    monkeypatch.setattr(jobs, "TURN_S", 0)
    waiting = hers.post(f"{url}limits/")
    assert [one.own for one in waiting.context["scores"]] == ["$231", "…", "…"]
    assert "<progress" in waiting.text
    judge_all()
    done, ours = hers.post(f"{url}limits/"), read_our_figures("shop-0")
    assert [one.own for one in done.context["scores"]] == ["$231", f"{ours.times}×", "under 1×"]
    assert "Ours is cheaper." in done.text and "Watch it give way" in done.text
    assert count_surveys() == 1

    gave_way = surveys.find_latest(alice, plain(OURS)).limits.healthy.result
    asked = {"scenario": "healthy", "seed": gave_way.seed, "turn": gave_way.turn}
    assert send(hers, f"{url}run/", design=plain(OURS), **asked).status_code == 201
    run = Run.objects.get()
    script = [(one.at_us, one.action, one.args) for one in run.commands.all()]
    [note] = testing.play(LAB, 18_000_000, script, run.parameters, run.seed).notes("rehearsed")
    assert f"Only {gave_way.availability_percent:g} % " in note.fields["result"]


def test_the_best_of_each_figure_outlives_later_passes(measure, monkeypatch):
    monkeypatch.setattr(surveys, "KEPT_MAX", 1)
    measure(3, 100, 2)
    measure(4, 280, 12)
    measure(5, 9_000, 16)  # as a repair may cost
    bill, load, _ = measure(6, 250, 10)
    assert (bill.own, bill.best, bill.beats_ours) == ("$250", "$100", False)
    assert (load.own, load.best, load.beats_ours) == ("10×", "12×", True)


def test_the_limits_are_outside_the_quota_and_wait_for_verdicts(hers, url, monkeypatch):
    monkeypatch.setattr(requests, "PER_HOUR_MAX", 2)
    monkeypatch.setattr(requests, "OPEN_PER_USER_MAX", 1)
    hers.post(f"{url}limits/")
    assert "Position 1 in the queue" in hers.post(f"{url}judge/").text
    Judgement.objects.filter(kind=Judgement.Kind.LIMITS).delete()
    assert "<progress" in hers.post(f"{url}limits/").text


def test_nobody_gets_limits_without_a_pass_or_on_the_board_of_another(url, as_user, bob, client):
    his = as_user(bob)
    for stranger in (client, his):
        assert stranger.post(f"{url}limits/").status_code == 404
    assert not his.post(f"{drawn(his, plain(OURS), 'shop-0')}limits/").text.strip()
    assert count_surveys() == 0


def test_the_limits_are_closed_during_an_exam(hers, alice, url, measure, monkeypatch):
    measure(3, 250, 10)
    monkeypatch.setattr("academy.studio.briefs.why_limited", lambda user, slug: "It is graded.")
    assert not hers.post(f"{url}limits/").text.strip()
    assert surveys.find_latest(alice, FirstPass.objects.get().drawing) is None


def test_the_former_page_leads_to_the_chapter(client):
    assert client.get("/studio/shop/shop-0/limits/").url == "/studio/briefs/shop-0/"


@pytest.mark.parametrize(
    ("own", "challenge"),
    [
        ((200, 5, 2), "It ties with ours. Can you beat it?"),
        ((190, 6, 2), "You beat our design: yours is cheaper and survives more load."),
        ((210, 6, 2), "Yours survives more load, but ours is cheaper. Can you have both?"),
        ((200, 5, 0), "Ours does better with a machine down. Can you match it?"),
    ],
)
def test_a_pass_is_asked_to_beat_ours(own, challenge):
    assert write_challenge(Figures(*own), Figures(200, 5, 2)) == challenge


@pytest.mark.full
def test_a_missed_scenario_of_a_chapter_can_be_watched_even_if_it_is_not_its_trouble(hers):
    url = drawn(hers, plain(library.starter(library.briefs()["shop-0"])), "shop-1")
    hers.post(f"{url}judge/")
    judge_all()
    assert library.briefs()["shop-1"].chapter.trouble != "crash"
    assert hers.post(f"{url}watch/", {"day": "crash"}).url == f"/runs/{Run.objects.get().pk}/"
