"""Decides whether a student may read the solution of an exercise."""

from academy.exercises import progress
from academy.quizzes.models import AttemptItem, State
from labs.exercises.definition import Exercise
from labs.exercises.solutions import list_related, read_annotations
from labs.users import AnyUser, require_user


def explain_refusal(user: AnyUser, exercise: Exercise) -> str:
    """Returns "" if the student may read it."""
    if read_annotations(exercise) is None:
        return "Only staff can read the solution of this exercise."
    if not progress.standings(user)[exercise.slug].passed:
        return "You can read the solution after you have passed the exercise."
    in_exam = AttemptItem.objects.filter(
        attempt__user=require_user(user),
        attempt__state=State.IN_PROGRESS,
        attempt__school_class__isnull=False,
        dealt__program__in=sorted(list_related(exercise.slug)),
    )
    return "You can read the solution after you have submitted your exam." * in_exam.exists()
