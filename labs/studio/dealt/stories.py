"""The story of a dealt brief, as its client tells it.

It names no component. Every number comes from the brief's conditions, so the story says exactly
what the judge will test, and what it assumes.
"""

from labs.catalog.studio.brief import HOURS, Brief
from labs.parts import pricing
from labs.studio.dealt import briefs
from labs.studio.dealt.businesses import choose_business
from labs.studio.dealt.traits import Traits

LOADS = (
    "At the evening peak we get {peak} requests a second. Of every {shares}, {page.share} are for "
    "{a_page}, {write.share} are for {a_write} and {picture.share} is for {a_picture}. Each "
    "{page.name} is put together for its visitor, which takes {page.work_ms} ms of a core, and "
    "looking up its records takes another {page.data_ms} ms. Each {write.name} takes "
    "{write.work_ms} ms, and {write.data_ms} ms more to put on record. Each {picture.name} has "
    "{picture_kb} kB, is the same for everybody, and may be an hour old."
)
PROMISES = (
    "At least {availability:g} % of each kind of request must be answered, and 99 in 100 answers "
    "must come within {p99_ms:,} ms. A confirmed {write.name} must never be lost or recorded "
    "twice, nobody may be charged twice, and we must never have two versions of our records. We "
    "can pay ${budget:,} a month, of which about ${egress} will go on sending the {picture.name}s."
)
PARTITION = "can also keep running, but lose touch with any others that hold them"
RECOVERY = (
    "answers may take {outage_p99_s:g} seconds, and {outage_failures} % of the requests may "
    "fail, but we must be answering again after {recovery_s} seconds."
)
# What follows the client's own sentences about the value of a trait.
SHARED = {
    "later": "The card company is sometimes {payment_times} times slower than its usual "
    "{payment.work_ms} ms, and nobody should have to wait for that.",
    "now": "The card company is reliable, and takes about {payment.work_ms} ms.",
    "required": "They are reliable but slow: {partner.work_ms} ms on average, and sometimes "
    "several times as long.",
    "optional": "They usually answer in {partner.work_ms} ms. On a bad day they take "
    "{partner_times} times as long, and then we would rather do without them than be slow.",
    "overseas": "Plan for their peak to come at the same time as ours.",
    "none": "Apart from that, one day is like the next.",
    "rush": "Answers may then take {rush_p99_s:g} seconds.",
    "crash": "Last year the machine that held our records died. When that happens again, answers "
    "may take {outage_p99_s:g} seconds, but we must answer as many people as on any other day. "
    f"The machine that holds our records {PARTITION}. Then {RECOVERY}",
    "zone": "Any one data centre in London can lose its power for {power_cut_s} seconds. The "
    f"machine that holds our records {PARTITION}. In both cases, {RECOVERY}",
    "pause": f"The machine that holds our records can die. It {PARTITION}. In both cases, "
    f"{RECOVERY}",
}


def tell_story(traits: Traits, brief: Brief) -> str:
    def tell(*names: str) -> str:
        return " ".join(filter(None, (tell_trait(traits, name, brief) for name in names)))

    numbers = _list_numbers(brief)
    paragraphs = (
        f"{choose_business(traits).opening} {tell('users')}",
        tell("reads", "partner"),
        f"{tell('payment')} You can assume that no card is declined.",
        f"{LOADS.format(**numbers)} {tell('surge')}",
        tell("outage"),
        PROMISES.format(**numbers),
    )
    return "\n\n".join(paragraphs)


def tell_trait(traits: Traits, name: str, brief: Brief) -> str:
    value = getattr(traits, name)
    own = choose_business(traits).says.get(name, {}).get(value, "")
    return f"{own} {SHARED.get(value, '')}".strip().format(**_list_numbers(brief))


def tell_change(before: Traits, after: Traits, brief: Brief) -> str:
    """What the client says when one trait has changed. `brief` is the new one."""
    [name] = before.list_differences(after)
    page = brief.requests[0]
    ended = {
        "stale": "We were wrong about how old our answers may be.",
        "fresh": "We have simplified what we show.",
        "now": "Our accountants have relaxed a rule.",
        "later": "Our accountants have tightened a rule, and we have a new card company.",
        "rush": "We have spread our business over the month, so the rush is gone.",
        "bots": "The scripts have stopped for good.",
    }[getattr(before, name)]
    lookup = f" Each {page.name} now takes {page.data_ms} ms to look up." * (name == "reads")
    return (
        f"{ended} {tell_trait(after, name, brief)}{lookup} Everything else stays as it is, and we "
        f"can now pay ${brief.budget_dollars:,} a month."
    )


def _list_numbers(brief: Brief) -> dict[str, object]:
    kinds = dict(zip(("page", "write", "picture"), brief.requests, strict=True))
    with_articles = {
        f"a_{role}": f"{'an' if kind.name[0] in 'aeiou' else 'a'} {kind.name}"
        for role, kind in kinds.items()
    }
    return {
        **kinds,
        **with_articles,
        "partner": brief.providers[0],
        "payment": brief.providers[1],
        "peak": sum(crowd.peak_per_s for crowd in brief.users),
        "shares": sum(kind.share for kind in brief.requests),
        "picture_kb": kinds["picture"].answer_bytes // 1000,
        "keys": kinds["page"].keys,
        "stale_minutes": kinds["page"].stale_s // 60,
        "later_s": kinds["write"].later_s,
        "availability": brief.objectives.availability_percent,
        "p99_ms": brief.objectives.p99_ms,
        "budget": brief.budget_dollars,
        "egress": _estimate_egress_dollars(brief),
        "payment_times": briefs.SLOW_PAYMENT_TIMES,
        "partner_times": briefs.SLOW_PARTNER_TIMES,
        "rush_times": briefs.RUSH.times,
        "rise_s": briefs.RUSH.rise_s,
        "rush_p99_s": briefs.RUSH_P99_MS / 1000,
        "flood_times": briefs.FLOOD.times,
        "outage_p99_s": briefs.OUTAGE_P99_MS / 1000,
        "outage_failures": 100 - briefs.OUTAGE_AVAILABILITY_PERCENT,
        "power_cut_s": briefs.POWER_CUT_S,
        "recovery_s": briefs.RECOVERY_S,
    }


def _estimate_egress_dollars(brief: Brief) -> int:
    """The board shows only the rent until the judge has run, so the client warns of the rest."""
    mean_per_s = sum(one.peak_per_s * sum(one.hours) for one in brief.users) / (100 * HOURS)
    shares = sum(kind.share for kind in brief.requests)
    mean_bytes = sum(kind.share * kind.answer_bytes for kind in brief.requests) / shares
    picodollars = mean_per_s * pricing.MONTH_S * mean_bytes * pricing.BALANCER.byte_picodollars
    return 10 * round(picodollars / 10**13)
