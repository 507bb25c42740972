"""Keeps the scope of exams when a lesson is published with other pages. Their questions stay."""

from academy.exams.models import Exam
from lessons.content.page_changes import Comparison


def follow_pages(comparison: Comparison) -> None:
    """Runs within the transaction that publishes the pages."""
    heirs = {change.old.name: [new.name for new in change.heirs] for change in comparison.changes}
    exams = Exam.objects.filter(parts__icontains=f'"{comparison.number}/').order_by("pk")
    for exam in exams.select_for_update():
        if heirs.keys() & exam.pages:
            for part in exam.parts:
                names = (name for old in part["pages"] for name in heirs.get(old) or [old])
                part["pages"] = list(dict.fromkeys(names))
            exam.save(update_fields=["parts"])
