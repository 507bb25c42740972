"""A chapter earns credit only for its gain over the design that we hand out."""

from academy.quizzes.models import AttemptItem
from labs.catalog.studio.brief import Brief
from labs.studio.editions import get_start_percent


def find_start_percent(brief: Brief, item: AttemptItem | None) -> int:
    """The judge's mark that earns nothing. An upgrade has stored it with older answers."""
    return int((item.dealt if item else {}).get("start_percent", get_start_percent(brief)))
