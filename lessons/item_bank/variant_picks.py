"""Picks stored variants of predictions, and asks for more of them (see `variant_stock`)."""

import json
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from functools import partial
from hashlib import md5
from itertools import accumulate
from typing import Any

from django.db.models import F, Func, JSONField, Value

from labs.engine.definition import ENGINE_VERSION
from labs.engine.errors import LabError
from lessons.item_bank import variant_stock
from lessons.item_bank.purposes import Purpose
from lessons.models import PreparedVariant, QuestionVersion, VariantStock
from lessons.questions import workers
from lessons.questions.model import VARIANT
from lessons.questions.trials import SURVEY_RUNS

TOP_UP_RUNS = 16
# A whole paper in one statement. Unseen variants come first, and then those seen longest ago.
PICK = """
    SELECT stock.*, pick.dealt::text AS picked, coalesce(pick.choices, 0) AS choices
    FROM unnest(%(versions)s::bigint[], %(labs)s::int[], %(seeds)s::text[])
        AS asked (version_id, lab_version, seed)
    JOIN lessons_variantstock stock USING (version_id, lab_version)
    JOIN lessons_questionversion version ON version.id = stock.version_id
    LEFT JOIN LATERAL (
        SELECT dealt, count(*) OVER () AS choices
        FROM lessons_preparedvariant
        WHERE stock_id = stock.id AND (version.has_fixed_key OR purpose = %(purpose)s)
        ORDER BY array_position(%(seen)s::text[], digest::text) DESC, md5(digest || asked.seed)
        LIMIT 1
    ) pick ON true
    WHERE stock.engine_version = %(engine)s
"""
type Seeds = Mapping[QuestionVersion, str]


def pick_variants(
    seeds: Seeds, purpose: Purpose, seen: Sequence[str] = ()
) -> dict[QuestionVersion, dict[str, Any]]:
    """Never waits. Raises NotReady, or another LabError if a question's runs fail."""
    if not seeds:
        return {}
    stocks = load_ready(seeds, purpose, seen)
    if missing := [version for version in seeds if version.pk not in stocks]:
        supply_first_runs(missing, purpose)
        stocks = load_ready(seeds, purpose, seen)
    for version in seeds:
        if not stocks[version.pk].picked:
            raise LabError(f"The lab gives no run for the question {version.question.uid}.")
    top_up(stocks.values())
    return {version: json.loads(stocks[version.pk].picked) for version in seeds}


def pick_ready(
    seeds: Seeds, purpose: Purpose, seen: Sequence[str]
) -> dict[QuestionVersion, dict[str, Any]]:
    """Leaves out the questions that have no run yet, and asks for none."""
    stocks = load_ready(seeds, purpose, seen) if seeds else {}
    picked = {version: stocks[version.pk].picked for version in seeds if version.pk in stocks}
    return {version: json.loads(dealt) for version, dealt in picked.items() if dealt}


def pick_demanding(version: QuestionVersion, seed: str, seen: Sequence[str]) -> dict[str, Any]:
    """Picks an unseen run for practice that meets the condition for marks, if the stock has one."""
    runs = PreparedVariant.objects.filter(stock__version=version, purpose=Purpose.PRACTICE)
    avoided = [run.digest for run in runs if not variant_stock.meets_condition(version, run.dealt)]
    return pick_variants({version: seed}, Purpose.PRACTICE, [*avoided, *seen])[version]


def list_former_picks(digests: Sequence[str], seed: str) -> list[str]:
    """Each variant that `PICK` has given for this seed while the stock grew in this order."""

    def rank(digest: str) -> str:
        return md5((digest + seed).encode(), usedforsecurity=False).hexdigest()

    return list(dict.fromkeys(accumulate(digests, partial(min, key=rank))))


def pick_pinned(version: QuestionVersion, seed: str, purpose: Purpose) -> dict[str, Any]:
    """Gives the same variant for the same seed, although the stock grows meanwhile."""
    pin, variants = [f"{purpose}/{seed}"], PreparedVariant.objects.filter(stock__version=version)
    if pinned := variants.filter(pins__contains=pin).first():
        return dict(pinned.dealt)
    dealt = pick_variants({version: seed}, purpose)[version]
    variants.filter(digest=dealt[VARIANT]["id"], dealt=dealt).update(
        pins=Func(F("pins"), Value(pin, JSONField()), function="jsonb_concat")
    )
    return dealt


def load_ready(seeds: Seeds, purpose: Purpose, seen: Sequence[str]) -> dict[int, Any]:
    """The stocks that can deal, by the id of their version, each with what was `picked`."""
    given = {
        "versions": [version.pk for version in seeds],
        "labs": [variant_stock.find_lab_version(version) for version in seeds],
        "seeds": list(seeds.values()),
        "engine": ENGINE_VERSION,
        "purpose": purpose.value,
        "seen": list(reversed(seen)),
    }
    stocks: Iterable[Any] = VariantStock.objects.raw(PICK, given)
    return {
        stock.version_id: stock
        for stock in stocks
        if stock.choices >= variant_stock.READY_MIN or variant_stock.is_surveyed(stock)
    }


def supply_first_runs(versions: Sequence[QuestionVersion], purpose: Purpose) -> None:
    if site_workers := workers.current.get():
        for version in versions:
            site_workers.ask_to_make_ready(version.pk, purpose)
        raise workers.NotReady
    for version in sorted(versions, key=lambda version: version.pk):  # the order of the locks
        variant_stock.make_ready(version, purpose)


def top_up(stocks: Iterable[VariantStock]) -> None:
    """A stock grows with its use."""
    if (site_workers := workers.current.get()) is None:
        return
    orders = defaultdict(list)
    for stock in stocks:
        runs = min(max(stock.runs + TOP_UP_RUNS, SURVEY_RUNS), variant_stock.RUNS_MAX)
        if runs > stock.runs_wanted:
            orders[runs].append(stock.version_id)
    for runs, version_ids in orders.items():
        site_workers.ask_to_stock(sorted(version_ids), runs)
