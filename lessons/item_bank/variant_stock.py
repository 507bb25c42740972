"""Simulates and stores the variants of predictions. No web request runs this.

A new version counts as having variants, and they are divided from its first run on. Once it has
`SURVEY_RUNS` runs, it may turn out to have a fixed key. That is never reversed, because practice
then shows all of its variants. For the same reason, the question's other versions stop dealing
those variants for marks.

Seeds are derived from the question's secret, and a variant's id is a digest of what the student
sees. The 32 public runs of a question that an earlier release stored always belong to practice,
which may have shown them.
"""

import logging
import math
import time
from collections import Counter
from collections.abc import Iterable
from contextlib import suppress
from datetime import datetime
from hashlib import blake2b
from typing import Any

from django.db import transaction
from django.db.models import F, Q, QuerySet

from labs.engine.definition import ENGINE_VERSION
from labs.releases import installed
from lessons.item_bank import question_store
from lessons.item_bank.purposes import Purpose, find_purpose
from lessons.item_bank.question_store import questions_changed
from lessons.models import PreparedVariant, QuestionVersion, VariantStock
from lessons.questions import registry
from lessons.questions.model import VARIANT
from lessons.questions.trials import SURVEY_RUNS, find_best_guess, is_key_told, suits_marks
from lessons.questions.variants.errors import FormulaError
from lessons.questions.variants.template import DISTINCT_MIN

logger = logging.getLogger(__name__)
RUNS_MAX = 160
READY_MIN = 4  # variants for a purpose, before the first is dealt
PUBLIC_RUNS = 32  # that earlier releases dealt, in practice too
FAILURES_MAX = 5
SPARE = "spare"  # in place of marks, for a variant that is too easy or too hard for them
FIXED_SHARE = 0.9  # of the variants, for which one answer is right


def select_simulated() -> QuerySet[QuestionVersion]:
    """The current versions of the questions that need a stock."""
    names = [name for name, kind in registry.types().items() if kind.simulates]
    current = QuestionVersion.objects.filter(question__current=F("pk"), question__type__in=names)
    return current.select_related("question")


def find_lab_version(version: QuestionVersion) -> int:
    """0 if the lab is not installed."""
    lab = installed.lab(version.spec["lab"])
    return lab.version if lab else 0


def open_stock(version: QuestionVersion) -> VariantStock:
    stock, _ = version.stocks.get_or_create(
        lab_version=find_lab_version(version),
        engine_version=ENGINE_VERSION,
        defaults={"runs": -PUBLIC_RUNS if version.question.had_public_runs else 0},
    )
    return stock


def order_runs(versions: Iterable[QuestionVersion], runs: int, at: datetime | None = None) -> None:
    """`at` is when somebody asked for these questions. The latest are surveyed first."""
    stocks = VariantStock.objects.filter(pk__in=[open_stock(version).pk for version in versions])
    stocks.filter(runs_wanted__lt=runs).update(runs_wanted=runs)
    if at:
        stocks.update(wanted_at=at)


def find_neediest() -> VariantStock | None:
    short = VariantStock.objects.filter(runs__lt=F("runs_wanted"), failures__lt=FAILURES_MAX)
    ranked = short.alias(is_surveyed=Q(runs__gte=SURVEY_RUNS)).order_by(
        "is_surveyed", F("wanted_at").desc(nulls_last=True), "runs", "pk"
    )
    for stock in ranked.filter(engine_version=ENGINE_VERSION).select_related("version__question"):
        if stock.lab_version == find_lab_version(stock.version):
            return stock
    return None


def is_short(stock: VariantStock) -> bool:
    return stock.runs < stock.runs_wanted and stock.failures < FAILURES_MAX


def is_surveyed(stock: VariantStock) -> bool:
    return stock.runs >= SURVEY_RUNS or stock.failures >= FAILURES_MAX


def is_ready(stock: VariantStock, purpose: Purpose) -> bool:
    variants = stock.variants.all()
    usable = variants if stock.version.has_fixed_key else variants.filter(purpose=purpose)
    return is_surveyed(stock) or usable.count() >= READY_MIN


def make_ready(version: QuestionVersion, purpose: Purpose, within_s: float = math.inf) -> bool:
    """Simulates only as many runs as the first deal needs. False if it ran out of time."""
    stock, until_s = open_stock(version), time.monotonic() + within_s
    while not is_ready(stock, purpose):
        add_run(stock)
        if time.monotonic() >= until_s:
            return False
    return True


def derive_run_seed(version: QuestionVersion, number: int) -> str:
    return blake2b(
        f"run/{version.n}/{number}".encode(), key=version.question.secret.bytes
    ).hexdigest()


def simulate_run(version: QuestionVersion, number: int) -> dict[str, Any] | None:
    question = question_store.load_question(version)
    public_seed = f"{question.uid}/{number + PUBLIC_RUNS}"
    seed = public_seed if number < 0 else derive_run_seed(version, number)
    try:
        return registry.type_of(question.type).deal(question, seed)
    except Exception:  # the lab may be anybody's, and must not hold up the other questions
        logger.exception("a run of %s failed", version)
        return None


def add_run(stock: VariantStock) -> None:
    """Holds no lock while it simulates. If two workers simulate the same run, one is dropped."""
    number = stock.runs
    dealt = simulate_run(stock.version, number)
    with transaction.atomic():
        unchanged = VariantStock.objects.filter(pk=stock.pk, runs=number)
        is_first = unchanged.update(runs=number + 1, failures=F("failures") + int(dealt is None))
        stock.refresh_from_db(fields=["runs", "failures"])
        if is_first and dealt is not None:
            store_variant(stock, dealt, is_public=number < 0)
        is_due = stock.runs == SURVEY_RUNS or stock.failures == FAILURES_MAX
        if is_first and is_due and stock.variants.exists() and can_be_memorised(stock):
            fix_key(stock.version)


def select_variants(version: QuestionVersion) -> QuerySet[PreparedVariant]:
    """Those of all versions of its question."""
    return PreparedVariant.objects.filter(stock__version__question=version.question_id)


def choose_purpose(version: QuestionVersion, dealt: dict[str, Any]) -> str:
    """A spare stays out of practice, because an exam may have kept a version that deals it."""
    if find_purpose(version.question, dealt[VARIANT]["id"]) == Purpose.PRACTICE:
        return Purpose.PRACTICE
    return Purpose.MARKS if meets_condition(version, dealt) else SPARE


def meets_condition(version: QuestionVersion, dealt: dict[str, Any]) -> bool:
    with suppress(FormulaError):
        return suits_marks(question_store.load_question(version), dealt)
    return False


def store_variant(stock: VariantStock, dealt: dict[str, Any], is_public: bool) -> None:
    version, digest = stock.version, dealt[VARIANT]["id"]
    version.refresh_from_db(fields=["has_fixed_key"])
    copies = select_variants(version).filter(digest=digest)
    purpose = choose_purpose(version, dealt)
    if is_public or version.has_fixed_key or copies.filter(purpose=Purpose.PRACTICE).exists():
        purpose = Purpose.PRACTICE
        release_for_practice(copies)
    stock.variants.get_or_create(digest=digest, defaults={"purpose": purpose, "dealt": dealt})


def can_be_memorised(stock: VariantStock) -> bool:
    variants = list(stock.variants.all())
    counts = Counter(variant.purpose for variant in variants)
    if len(variants) < DISTINCT_MIN or min(counts[purpose] for purpose in Purpose) < READY_MIN:
        return True
    question = question_store.load_question(stock.version)
    deals = [variant.dealt for variant in variants]
    kind = registry.type_of(question.type)
    if kind.count_cases(deals) < DISTINCT_MIN or kind.has_common_solution(deals):
        return True
    hits, _ = find_best_guess(question, deals)
    return hits >= FIXED_SHARE * len(deals) or is_key_told(question, deals)


def fix_key(version: QuestionVersion) -> None:
    QuestionVersion.objects.filter(pk=version.pk).update(has_fixed_key=True)
    uids = [version.question.uid]
    transaction.on_commit(lambda: questions_changed.send(QuestionVersion, uids=uids))
    digests = PreparedVariant.objects.filter(stock__version=version).values("digest")
    release_for_practice(select_variants(version).filter(digest__in=digests))


def release_for_practice(variants: QuerySet[PreparedVariant]) -> None:
    """A version that is left with too few variants for marks has a fixed key from then on."""
    reserved = variants.exclude(purpose=Purpose.PRACTICE)
    stocks = list(VariantStock.objects.filter(pk__in=reserved.values("stock")))
    reserved.update(purpose=Purpose.PRACTICE)
    for stock in stocks:
        if is_surveyed(stock) and not stock.version.has_fixed_key and can_be_memorised(stock):
            fix_key(stock.version)


def forget_failures() -> None:
    """Lets questions without any run be tried again, because their lab may have been repaired."""
    VariantStock.objects.filter(failures__gte=FAILURES_MAX, variants=None).delete()
