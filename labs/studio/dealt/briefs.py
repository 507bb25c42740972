"""The conditions of a dealt brief.

The loads are chosen so that sizes are clear-cut: the right size has room to spare, and the next
smaller one is overloaded. Otherwise a sound design could pass or fail by the luck of a seed.
"""

from collections.abc import Iterator

from labs.catalog.studio.brief import (
    Brief,
    Crowd,
    Incident,
    Objectives,
    Provider,
    RequestKind,
    Scenario,
)
from labs.studio.dealt.businesses import Business, choose_business
from labs.studio.dealt.traits import Traits

SLUG = "dealt"
HOME, OVERSEAS = "london", "sydney"
PAYMENT = "payment"
STALE_S, LATER_S, KEYS = 600, 10, 10
RUSH = Incident(what="spike", times=3, at_s=1, rise_s=6)
FLOOD = Incident(what="flood", times=5, at_s=1)
SLOW_PAYMENT_TIMES, SLOW_PARTNER_TIMES = 30, 50
RUSH_P99_MS, OUTAGE_P99_MS = 2_500, 4_500
RECOVERY_S, OUTAGE_AVAILABILITY_PERCENT = 4, 40
OUTAGE_S = 6
POWER_CUT_S = LATER_S + 4  # so queued jobs cannot wait for the workers of the lost zone
OUTAGES = {
    "crash": ("The machine with the records dies", Incident(what="crash", of="database")),
    "zone": ("A data centre loses power", Incident(what="dead-zone")),
    "partition": ("The machines with the records lose touch", Incident(what="cut-leader")),
}


def make_conditions(traits: Traits, budget_dollars: int) -> Brief:
    """The brief without its story and its seeds."""
    business = choose_business(traits)
    is_required, is_overseas = traits.partner == "required", traits.users == "overseas"
    peaks = {HOME: 18, OVERSEAS: 9} if is_overseas else {HOME: 27}
    return Brief(
        slug=SLUG,
        title=business.title,
        users=tuple(Crowd(region=region, peak_per_s=peak) for region, peak in peaks.items()),
        requests=_make_requests(traits, business),
        providers=(
            Provider(
                name=business.partner, work_ms=250 if is_required else 30, optional=not is_required
            ),
            Provider(name=PAYMENT, work_ms=60, at_once=20, charges=True),
        ),
        objectives=Objectives(
            p99_ms=900 + 400 * is_required + 200 * is_overseas,
            no_duplicates=True,
            no_split_brain=True,
        ),
        budget_dollars=budget_dollars,
        days=tuple(_make_scenarios(traits, business)),
        aims_incidents=True,
        marks_strictly=True,
    )


def _make_requests(traits: Traits, business: Business) -> tuple[RequestKind, ...]:
    is_stale, may_wait = traits.reads == "stale", traits.payment == "later"
    fresh_ms = 130 if traits.surge == "none" else 110  # then the usual peak alone must need cores
    page = RequestKind(
        name=business.page,
        share=6,
        work_ms=90,
        data_ms=250 if is_stale else fresh_ms,
        keys=KEYS if is_stale else 1_000,
        stale_s=STALE_S * is_stale,
        must_reach_service=True,
        providers=(business.partner,),
    )
    write = RequestKind(
        name=business.write,
        share=2,
        writes=True,
        work_ms=60,
        data_ms=20,
        stored_bytes=500,
        providers=(PAYMENT,),
        later_s=LATER_S * may_wait,
        later_only=(PAYMENT,) * may_wait,
    )
    picture = RequestKind(
        name=business.picture, work_ms=5, keys=KEYS, stale_s=3600, public=True, answer_bytes=460_000
    )
    return page, write, picture


def _make_scenarios(traits: Traits, business: Business) -> Iterator[Scenario]:
    if traits.payment == "later":
        yield _slow_down(PAYMENT, SLOW_PAYMENT_TIMES, "Card payments are slow")
    if traits.partner == "optional":
        yield _slow_down(business.partner, SLOW_PARTNER_TIMES, "The partner is slow")
    if traits.surge == "rush":
        yield Scenario(
            name="rush",
            title="The monthly rush",
            hidden=False,
            seconds=11,
            incidents=(RUSH,),
            p99_ms=RUSH_P99_MS,
        )
    if traits.surge == "bots":
        yield Scenario(
            name="bots", title="The scripts arrive", hidden=False, seconds=5, incidents=(FLOOD,)
        )
    if traits.outage == "zone":
        yield _make_outage("zone", POWER_CUT_S)
    else:
        yield _make_outage("crash", OUTAGE_S, may_be_noticed=traits.outage == "pause")
    yield _make_outage("partition", OUTAGE_S)


def _slow_down(provider: str, times: int, title: str) -> Scenario:
    incident = Incident(what="slow", of=provider, times=times, at_s=1)
    name = "slow-payment" if provider == PAYMENT else "slow-partner"
    return Scenario(name=name, title=title, hidden=False, seconds=5, incidents=(incident,))


def _make_outage(name: str, lasts_s: int, may_be_noticed: bool = True) -> Scenario:
    title, incident = OUTAGES[name]
    return Scenario(
        name=name,
        title=title,
        hidden=False,
        seconds=incident.at_s + lasts_s,
        incidents=(incident,),
        p99_ms=OUTAGE_P99_MS,
        availability_percent=OUTAGE_AVAILABILITY_PERCENT if may_be_noticed else None,
        recovery_s=RECOVERY_S if may_be_noticed else None,
    )
