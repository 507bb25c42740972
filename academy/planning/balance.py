"""Divides a route into the weeks of a syllabus: the reading sets the pace, and the tasks follow it.

Dividing the reading is the linear partition problem, solved by dynamic programming. A week costs
the square of its distance from the mean. A cut inside a lesson costs extra, and so does a week
with several lessons, all the more if it has only a part of one.

Each task then goes into the first week that has room for it, but never before the pages that
prepare for it. Exercises are placed last, because they are homework that can run beside
the next lesson. The reading finishes before the term does if that makes the weeks much more even.
"""

from collections.abc import Sequence
from dataclasses import replace
from itertools import accumulate, pairwise

from academy.planning.catalogue import TASKS, Course
from academy.planning.models import TASK_WEEKS_MAX
from lessons.routes.steps import Step, count_minutes, name_page

type Weeks = list[list[Step]]
# Each is as bad as one week that misses the mean by this share.
SPLIT_LESSON_COST, MIXED_WEEK_COST = 0.3, 0.83
# The same as a share of the mean reading, so that a practical route gets more project weeks.
NO_READING_COST = 2.5
SITTING_MINUTES_MAX = 60  # a task of this length is never spread over weeks
LIMIT_GROWTH = 1.1


def divide_steps(steps: Sequence[Step], week_count: int, course: Course = ()) -> Weeks:
    """Exactly `week_count` lists, each in the route's order. The last ones are empty only if the
    steps run out. A long task is in each of its weeks.
    """
    mean = count_required_minutes(steps) / week_count
    readings = divide_reading([step for step in steps if step.kind not in TASKS], week_count)
    ready = advance_labs(steps, course)
    plans = (fit_tasks(ready, reading, mean) for reading in readings)
    weeks = min(plans, key=lambda plan: measure_cost(plan, mean))
    order = {step.line: n for n, step in enumerate(steps)}
    return [sorted(week, key=lambda step: order[step.line]) for week in weeks]


def measure_cost(weeks: Weeks, mean: float) -> float:
    without_reading = sum(all(step.kind in TASKS for step in week) for week in weeks)
    unevenness = sum((count_required_minutes(week) - mean) ** 2 for week in weeks)
    reading = [step for week in weeks for step in week if step.kind not in TASKS]
    mean_reading = count_required_minutes(reading) / len(weeks)
    return unevenness + without_reading * (NO_READING_COST * mean_reading) ** 2


def starts_optional(step: Step) -> bool:
    return step.page is not None and step.page.optional


def count_required_minutes(steps: Sequence[Step]) -> int:
    return count_minutes([step for step in steps if not starts_optional(step)])


def divide_reading(steps: Sequence[Step], week_count: int) -> list[Weeks]:
    """Returns the best division over all the weeks, then over all but the last, and so on."""
    blocks = join_followers(steps)
    divisions = [
        [[step for block in blocks[a:b] for step in block] for a, b in pairwise(cuts)]
        for cuts in (find_cuts(blocks, min(week_count, len(blocks))) if blocks else [[0]])
    ]
    return [weeks + [[] for _ in range(week_count - len(weeks))] for weeks in reversed(divisions)]


def join_followers(steps: Sequence[Step]) -> list[list[Step]]:
    """Neither a page's quiz nor an optional page begins a week."""
    blocks: list[list[Step]] = []
    for step in steps:
        is_its_quiz = blocks and step.kind == "quiz" and step.page == blocks[-1][-1].page
        if is_its_quiz or (blocks and starts_optional(step)):
            blocks[-1].append(step)
        else:
            blocks.append([step])
    return blocks


def find_cuts(blocks: Sequence[Sequence[Step]], count: int) -> list[list[int]]:
    """For 1 to `count` weeks, the index at which each begins, followed by the number of blocks."""
    before = [0, *accumulate(map(count_minutes, blocks))]
    mean = before[-1] / count
    split, mixed = (SPLIT_LESSON_COST * mean) ** 2, (MIXED_WEEK_COST * mean) ** 2
    lessons = [block[0].lesson for block in blocks]
    is_inside = [False, *(a == b for a, b in pairwise(lessons)), False]
    lesson_index = [0, *accumulate(int(a != b) for a, b in pairwise(lessons))]
    # By number of blocks: the cheapest way to fill the weeks so far with them.
    best: dict[int, tuple[float, list[int]]] = {0: (0, [0])}
    divisions = []
    for _ in range(count):
        earlier, best = best, {}
        for start, (cost, cuts) in earlier.items():
            for end in range(start + 1, len(blocks) + 1):
                total = cost + split * is_inside[start] + (before[end] - before[start] - mean) ** 2
                if joins := lesson_index[end - 1] - lesson_index[start]:
                    total += mixed * joins + split * (is_inside[start] + is_inside[end])
                if end not in best or total < best[end][0]:
                    best[end] = (total, [*cuts, end])
        divisions.append(best[len(blocks)][1])
    return divisions


def advance_labs(steps: Sequence[Step], course: Course) -> list[Step]:
    """A route lists a lesson's labs at its end, but each is ready after the last page with it."""
    order = {step.line: n for n, step in enumerate(steps)}
    shown_at = {
        (lesson.number, "lab", slug): order.get(name_page(lesson.number, page), len(steps))
        for lesson in course
        for block, slug in lesson.shape.labs
        if (page := lesson.shape.page_of(block)) and not page.optional
    }

    def find_place(step: Step) -> int:
        return min(order[step.line], shown_at.get((step.lesson, step.kind, step.name), len(steps)))

    return sorted(steps, key=find_place)


def fit_tasks(steps: Sequence[Step], reading: Weeks, mean: float) -> Weeks:
    """Raises the limit on a week's work until all the tasks fit."""
    minutes_max = max(mean, 1)
    while (weeks := place_tasks(steps, reading, minutes_max)) is None:
        minutes_max *= LIMIT_GROWTH
    return weeks


def place_tasks(steps: Sequence[Step], reading: Weeks, minutes_max: float) -> Weeks | None:
    """Adds the tasks to the reading, or returns None if they do not fit."""
    weeks = [list(week) for week in reading]
    read_in = {step.line: n for n, week in enumerate(reading) for step in week}
    for kinds in (set(TASKS) - {"exercise"}, {"exercise"}):
        earliest = 0
        for step in steps:
            earliest = max(earliest, read_in.get(step.line, 0))
            if step.kind not in kinds:
                continue
            if not (span := find_room(step, weeks, earliest, minutes_max)):
                return None
            for n in span:
                weeks[n].append(replace(step, minutes=step.minutes // len(span)))
            earliest = span[-1]
    return weeks


def find_room(task: Step, weeks: Weeks, earliest: int, minutes_max: float) -> range | None:
    """Finds the weeks in which the task is finished soonest, and of those the fewest."""
    count_max = TASK_WEEKS_MAX if task.minutes > SITTING_MINUTES_MAX else 1
    for last in range(earliest, len(weeks)):
        for count in range(1, min(count_max, last - earliest + 1) + 1):
            span = range(last + 1 - count, last + 1)
            if all(has_room(weeks[n], task.minutes // count, minutes_max) for n in span):
                return span
    return None


def has_room(week: Sequence[Step], minutes: int, minutes_max: float) -> bool:
    """Even the lightest term has room for one sitting a week."""
    is_first = minutes <= SITTING_MINUTES_MAX and not any(step.kind in TASKS for step in week)
    return is_first or count_required_minutes(week) + minutes <= minutes_max
