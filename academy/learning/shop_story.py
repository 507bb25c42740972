"""The story of the student's shop, as the home page, the lessons and Your progress tell it."""

from dataclasses import dataclass

from academy.learning.paths import Path
from labs.catalog.studio.chapter import Chapter
from labs.studio.shop import list_chapters
from lessons.content.route_lines import Line
from lessons.routes.steps import Step, list_cards, make_card_step


@dataclass(frozen=True, slots=True, kw_only=True)
class Episode:
    """A chapter, for one reader."""

    number: int  # from 1
    step: Step
    chapter: Chapter
    is_passed: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class LessonEnd:
    episodes: list[Episode]
    own: Episode  # of this lesson

    @property
    def earlier(self) -> Episode | None:
        """The last one that was passed before this lesson's."""
        passed = (one for one in reversed(self.episodes[: self.own.number - 1]) if one.is_passed)
        return next(passed, None)

    @property
    def upcoming(self) -> Episode | None:
        ahead = self.episodes[self.own.number - 1 :]
        return next((one for one in ahead if not one.is_passed), None)


def name_chapter(step: Step) -> str:
    slugs = [brief.slug for brief in list_chapters()]
    return "the capstone" if step.name == slugs[-1] else f"chapter {slugs.index(step.name) + 1}"


def list_episodes(path: Path) -> list[Episode]:
    """Nothing on a site whose reader has none of the shop's lessons."""
    passed, cards = path.completion.briefs[path.user.pk], list_cards("brief")
    episodes = [
        Episode(
            number=number,
            step=make_card_step(cards[brief.slug]),
            chapter=brief.chapter,
            is_passed=brief.slug in passed,
        )
        for number, brief in enumerate(list_chapters(), 1)
        if brief.chapter
    ]
    return episodes if any(one.chapter.lesson in path.shapes for one in episodes) else []


def find_lesson_end(path: Path, number: str, page: Line) -> LessonEnd | None:
    """None unless `page` is the route's last in lesson `number`, whose chapter is on it too."""
    pages = path.list_pages(number)
    steps = (step for step in path.steps if step.chapter and step.chapter.lesson == number)
    if not pages or pages[-1].line != page or (step := next(steps, None)) is None:
        return None
    episodes = list_episodes(path)
    return LessonEnd(
        episodes=episodes, own=next(one for one in episodes if one.step.line == step.line)
    )
