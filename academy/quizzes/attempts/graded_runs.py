"""The runs that marks rest on. They last as long as their class, so that staff can watch them and
a reopened attempt can count them.
"""

from django.db.models import Exists, OuterRef, Q, TextField
from django.db.models.fields.json import KT
from django.db.models.functions import Cast

from academy.quizzes.models import AttemptRun, GradeEvent
from labs.models import Run


def match_graded_runs() -> Q:
    """A run's place alone proves nothing, because browsers name it."""
    own = Q(item__attempt__school_class__isnull=False, item__attempt__user=OuterRef("owner"))
    begun = AttemptRun.objects.filter(own)
    is_begun = Q(Exists(begun.filter(run=OuterRef("pk"))))
    is_branch = Q(Exists(begun.filter(run__place=OuterRef("place"))), origin=Run.Origin.BRANCH)
    # Homework has a copy of any other run, but its mark names the student's own recording.
    marks = GradeEvent.objects.filter(own, facts__has_key="run").alias(run_id=KT("facts__run"))
    is_named = Exists(marks.filter(run_id=Cast(OuterRef("pk"), TextField())))
    return is_begun | is_branch | Q(is_named, host=Run.Host.REAL)
