"""Lists the variants that a student has seen, so that a final can avoid them."""

from collections import defaultdict
from collections.abc import Collection, Iterator

from django.contrib.auth.models import AnonymousUser
from django.db.models import F

from academy.accounts.models import User
from academy.quizzes.inline.questions import list_questions
from academy.quizzes.models import AttemptItem
from lessons.content.quiz_display import Display
from lessons.item_bank import dealing, variant_picks
from lessons.models import PreparedVariant, Quiz


def list_seen_variants(user: User, uids: Collection[str]) -> dealing.Used:
    items = (
        AttemptItem.objects.filter(attempt__user=user, question_version__question__uid__in=uids)
        .annotate(uid=F("question_version__question__uid"))
        .order_by("attempt__started_at", "pk")
    )
    stored = [(item.uid, id) for item in items for id in item.list_shown_variants()]
    seen = defaultdict[str, list[str]](list)
    for uid, id in dict.fromkeys(reversed([*list_page_variants(user, uids), *stored])):
        if id:
            seen[uid].insert(0, id)
    return seen


def list_page_variants(user: User, uids: Collection[str]) -> Iterator[tuple[str, str]]:
    """A page stores nothing before the first check, yet a puzzle can be played to its end there.
    So these are derived again, for the student and for the visitor who they were before login.
    """
    inline = Quiz.objects.filter(display=Display.INLINE, is_asked=True)
    quizzes = [quiz for quiz in inline if quiz.uids.intersection(uids)]
    stocks = load_practice_stocks(uids)
    for question in (*list_questions(AnonymousUser(), quizzes), *list_questions(user, quizzes)):
        if item := question.item:
            uid = item.question_version.question.uid
            for digests in stocks[uid].values():
                offered = [id for id in digests if id != question.previous_variant]
                yield from ((uid, id) for id in variant_picks.list_former_picks(offered, item.seed))
            yield uid, dealing.get_variant_id(item.dealt)


def load_practice_stocks(uids: Collection[str]) -> dict[str, dict[int, list[str]]]:
    """The ids of prepared variants, oldest first, by question and stock."""
    stocks: dict[str, dict[int, list[str]]] = defaultdict(lambda: defaultdict(list))
    variants = PreparedVariant.objects.filter(
        purpose=dealing.Purpose.PRACTICE, stock__version__question__uid__in=uids
    )
    columns = ("stock__version__question__uid", "stock", "digest")
    for uid, stock, digest in variants.order_by("pk").values_list(*columns):
        stocks[uid][stock].append(digest)
    return stocks
