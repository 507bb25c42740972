"""Plans a sample's term as its instructor would have done before the first day."""

from datetime import date, timedelta

from academy.classes.models import SchoolClass
from academy.insight.simulation.students import Clock
from academy.planning import editing
from academy.planning.terms import Entry, TermWeek
from academy.sample_class import midterm
from lessons.models import Question, Quiz
from lessons.questions import registry
from lessons.routes.files import DEFAULT, list_routes

WEEKS = 12
WEEKS_PAST = 6  # the midterm was in the last of them
QUIZZES_PAST = 3


def plan_term(sample: SchoolClass, first_day: date) -> None:
    term = editing.start(sample, list_routes().get(DEFAULT), first_day, WEEKS)
    past, coming = term.weeks[:WEEKS_PAST], term.weeks[WEEKS_PAST:]
    # Simulated students read and do quizzes as homework. Any other work would be overdue for all.
    tasks = [entry.key for week in past for entry in week.entries if entry.kind != "page"]
    graded = choose_quizzes(past[:-1])[-QUIZZES_PAST:] + choose_quizzes(coming)[:1]
    with Clock(past[0].starts_at - timedelta(days=1)).instead():
        editing.set_status(sample, tasks, "optional")
        if graded:
            editing.set_status(sample, graded, "homework")
        midterm.set_midterm(sample, past[-1])
    sample.quiz_schedules.update(created_at=past[0].starts_at)


def choose_quizzes(weeks: tuple[TermWeek, ...]) -> list[str]:
    """Returns the key of at most one quiz in each week."""
    firsts = (next(filter(is_quick_quiz, week.entries), None) for week in weeks)
    return [entry.key for entry in firsts if entry]


def is_quick_quiz(entry: Entry) -> bool:
    """A question that needs a run of a lab would make the job wait for another worker."""
    if entry.kind != "quiz":
        return False
    questions = Question.objects.filter(uid__in=Quiz.objects.get(name=entry.name).uids)
    names = questions.values_list("type", flat=True)
    return all(registry.is_quick(name) and not registry.type_of(name).simulates for name in names)
