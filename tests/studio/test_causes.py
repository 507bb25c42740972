"""The verdict names the component or the setting that made a design miss a day."""

import pytest
from msgspec.structs import replace

from labs.catalog.studio.design import Change, changed
from labs.studio import edits
from labs.studio.judge import judge
from labs.studio.library import briefs, reference
from labs.studio.repairs import list_repairs
from labs.studio.scenario_run import play
from tests.studio_cases import drawing, lacking
from tests.tiers import sample

pytestmark = pytest.mark.slow

TEXTBOOK = drawing(
    "people lb:balancer s:service c:cache db:database",
    "people-lb lb-s s-c c-db",
    s={"machines": 2},
    c={"ttl_s": 3600},
)


def textbook(**settings):
    return changed(TEXTBOOK, edits.rewired(TEXTBOOK.wires[1], attempts=2, **settings))


def test_a_long_timeout_is_blamed_and_not_the_balancer_that_waits_for_it():
    verdict = judge(textbook(), briefs()["shortener"])
    [scenario] = [scenario for scenario in verdict.days if not scenario.met]
    assert scenario.culprit == "lb-s"
    assert "the wire from lb to s has a timeout of 3,000 ms" in scenario.cause
    assert "lb" not in scenario.text


def test_the_same_design_with_a_short_timeout_gets_full_marks():
    assert judge(textbook(timeout_ms=200), briefs()["shortener"], explain=False).mark_percent == 100


@pytest.mark.parametrize(
    ("slug", "id", "values", "name", "words"),
    sample(
        [
            ("shop", "shop", {"size": "small"}, "newsletter", "shop was overloaded"),
            ("shop", "w3", {"timeout_ms": 20}, "backup", "timeout of 20 ms on the wire from shop"),
            ("shop", "w1", {"under_way_max": 2}, "backup", "bulkhead of the wire from people"),
            ("shop", "catalogue", {"ttl_s": 1}, "backup", "keeps an answer for only 1 s"),
            ("shortener", "links", {"machines": 1}, "crash", "single point of failure"),
            ("shortener", "w2", {"attempts": 1}, "crash", "has only one attempt"),
            ("news", "limiter", {"per": "key"}, "flood", "let the flood through"),
            ("news", "limiter", {"per": "gateway"}, "big-news", "refused real users"),
            ("ticket-sale", "queue", {"at_once": 1}, "opening", "hands out only 1 at once"),
            ("video", "converter", {"most": 1}, "premiere", "could not keep up with queue"),
            ("sale-day", "shop", {"most": 3}, "sale", "shop was overloaded"),
            ("sale-day", "w4", {"fallback": False}, "slow-tips", "and no fallback"),
            ("bank", "ledger", {"replicas": 0}, "dead-zone", "single point of failure"),
            ("bank", "ledger", {"failover": "timeout"}, "dead-zone", "replicates asynchronously"),
            ("bank", "ledger", {"failover": "timeout"}, "cut-zone", "which is split brain"),
            ("bank", "ledger", {"replicas": 1}, "cut-zone", "needs 2 of its 2 votes"),
            ("bank", "people", {"idempotency_key": "none"}, "stall", "No idempotency key is set"),
            ("bank", "w2", {"attempts": 1}, "cut-zone", "passed its health checks"),
            ("messenger", "dns", {"ttl_s": 60}, "dead-region", "time to live of 60 s"),
        ],
        2,
    ),
)
def test_a_wrong_setting_is_named_and_its_remedy_saves_the_run(slug, id, values, name, words):
    design = lacking(slug, id, values)
    scenario = judged(slug, design, name)
    assert (scenario.met, scenario.culprit) == (False, id)
    assert words in scenario.cause
    brief = briefs()[slug]
    [day] = [day for day in brief.days if day.name == name]
    repairs = list_repairs(design, brief, play(design, brief, day, 1, scenario.turn))
    named = (one.design for one in repairs if one.suspect.text == scenario.cause)
    assert any(play(one, brief, day, 1, scenario.turn).result.met for one in named)


@pytest.mark.parametrize(
    ("slug", "id", "name", "words"),
    sample(
        [
            ("shop", "catalogue", "backup", "again and again"),
            ("shortener", "balancer", "crash", "can reach only the first machine of links"),
            ("news", "limiter", "flood", "no rate limiter protects it"),
            ("ticket-sale", "queue", "slow-payment", "no queue stands between it and shop"),
            ("video", "cdn", "slow-store", "files is far from Tokyo"),
        ],
        2,
    ),
)
def test_a_missing_box_is_named(slug, id, name, words):
    assert words in judged(slug, lacking(slug, id, {}), name).cause


def test_a_service_that_does_long_jobs_itself_is_named():
    design = changed(reference("video"), Change(remove=("queue", "converter")))
    assert "does the job of each “upload” itself" in judged("video", design, "slow-store").cause


def judged(slug, design, name):
    brief = briefs()[slug]
    only = tuple(scenario for scenario in brief.days if scenario.name == name)
    return judge(design, replace(brief, days=only), (1,)).days[-1]
