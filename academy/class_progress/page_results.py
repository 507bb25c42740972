"""A class's results on one page: how many have read it, and their first answers to its questions.

It keeps to what students were told. Only a planned page is counted, and answers appear only as the
totals of `totals`. The staff see who has finished an item but not who has read a part of one, so
the readers of a page within a whole lesson are counted in groups too.
"""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from academy.accounts.models import User
from academy.class_progress import sharing, topics
from academy.class_progress.topics import Topic
from academy.class_progress.totals import FEW, GROUP_SIZE, count_answers
from academy.classes.models import SchoolClass
from academy.learning.completion import Completion
from academy.planning.catalogue import Course, load_course
from academy.planning.skipping import list_page_entries
from academy.planning.terms import Entry, Term, personalise
from lessons.content.page_changes import CoursePage


@dataclass(frozen=True, slots=True, kw_only=True)
class Readers:
    assigned: int  # the students who have the page in their plan
    sharing: int  # those of them whose progress the staff may see
    read: int  # a lower bound unless `is_exact`
    is_exact: bool

    @property
    def uninformed(self) -> int:
        return self.assigned - self.sharing


@dataclass(frozen=True, slots=True, kw_only=True)
class PageResults:
    school_class: SchoolClass
    readers: Readers | None = None  # None if the page is not planned
    topics: Sequence[Topic] = ()
    planned_quizzes: Sequence[str] = ()
    week_id: int | None = None
    group_size: int = GROUP_SIZE


def load_results(
    school_class: SchoolClass, term: Term | None, page: CoursePage, viewer: User
) -> PageResults:
    planned = term.find_page(page.name) if term else None
    if term is None or planned is None:
        return PageResults(school_class=school_class)
    course = load_course()
    reading = replace(
        planned, steps=tuple(step for step in planned.steps if step.name == page.name)
    )
    quizzes = [entry for entry in list_page_entries(term, page) if entry.kind == "quiz"]
    entries = [reading, *quizzes]
    return PageResults(
        school_class=school_class,
        readers=count_readers(term, reading, course, is_exact=len(planned.steps) == 1),
        topics=topics.count_topics(school_class, entries, course, viewer, count_answers),
        planned_quizzes=[entry.name for entry in quizzes],
        week_id=next((week.pk for week in term.weeks if planned in week.entries), None),
    )


def count_readers(term: Term, entry: Entry, course: Course, *, is_exact: bool) -> Readers:
    """`entry` has the page as its only step."""
    students = list(sharing.list_students(term.school_class))
    own_terms = personalise(term, students)
    assigned = [student for student in students if own_terms[student.user_id].find(entry.key)]
    users = [
        student.user_id for student in assigned if sharing.is_shared(term.school_class, student)
    ]
    shapes = {lesson.number: lesson.shape for lesson in course}
    goal = Completion(users).find_goal(entry.steps[0], shapes)
    read = len(goal.map_reached(users))
    if not is_exact:
        read = max(0, min(read, len(users) - FEW + 1)) // GROUP_SIZE * GROUP_SIZE
    return Readers(assigned=len(assigned), sharing=len(users), read=read, is_exact=is_exact)
