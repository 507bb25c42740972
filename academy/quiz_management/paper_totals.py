"""How many points each printed version of an assessment has under the class's rules."""

from collections.abc import Iterable, Mapping, Sequence
from decimal import Decimal
from typing import Any

from academy.quiz_management import marking
from academy.quizzes.models import QuizSchedule, RegradeRun
from academy.quizzes.regrades import corrections
from academy.quizzes.schedules import layouts
from academy.site.seeds import derive_seed
from lessons.item_bank.selection import draw_paper
from lessons.models import QuestionVersion

VERSIONS_MAX = 8  # of an assessment as it is now
OMITTED = "omitted"  # in what was dealt: the question was left out before the version was made
type Items = Sequence[tuple[QuestionVersion, Mapping[str, Any]]]


def derive_lesson_seed(schedule: QuizSchedule, number: int) -> str:
    return derive_seed("printed quiz", f"{schedule.pk} {number}").hex()


def load_items(papers: Iterable[Any]) -> dict[int, Items]:
    """The questions of these rows of `exams.Paper`, by the number of the version."""
    items = {paper.number: paper.items for paper in papers}
    ids = {pk for own in items.values() for pk, _ in own}
    versions = QuestionVersion.objects.select_related("question").in_bulk(ids)
    return {number: [(versions[pk], dealt) for pk, dealt in own] for number, own in items.items()}


def load_versions(schedule: QuizSchedule) -> dict[int, Items]:
    """Without those of an exam's earlier drafts, which had other questions or points."""
    if exam := schedule.school_class.exams.filter(quiz=schedule.quiz_id).first():
        uids, points = schedule.quiz.uids, corrections.compute_point_range(schedule, [])
        return {
            number: items
            for number, items in load_items(exam.papers.all()).items()
            if sum_points(items, []) in points
            and all(version.question.uid in uids for version, _ in items)
        }
    slots, versions = layouts.list_slots(schedule), marking.published_versions(schedule)
    return {
        number: [
            (versions[uid], layouts.deal_points(slots, uid))
            for uid in draw_paper(slots, derive_lesson_seed(schedule, number), shuffle=False)
            if uid in versions
        ]
        for number in range(1, VERSIONS_MAX + 1)
    }


def list_printed(items: Items) -> Items:
    return [(version, dealt) for version, dealt in items if not dealt.get(OMITTED)]


def sum_points(items: Items, rules: Sequence[RegradeRun]) -> Decimal:
    points = (corrections.apply_rules(rules, asked).get_points(dealt) for asked, dealt in items)
    return sum(points, Decimal(0))


def list_scales(schedule: QuizSchedule, rules: Sequence[RegradeRun]) -> dict[Decimal, list[int]]:
    """The numbers of the versions by their points. These differ if a question that is left out
    is on only some of them.
    """
    scales: dict[Decimal, list[int]] = {}
    for number, items in load_versions(schedule).items():
        scales.setdefault(sum_points(list_printed(items), rules), []).append(number)
    return dict(sorted(scales.items())) or {
        points: [] for points in corrections.compute_point_range(schedule, rules)
    }
