"""Finds the private questions whose fixed keys a class has been shown, and could pass on."""

from django.db.models import Exists, OuterRef, Q

from academy.classes.models import SchoolClass
from academy.quizzes.models import Attempt, Mode, QuizSchedule
from academy.quizzes.models.schedules import FixedKeys, Results
from academy.quizzes.schedules import policy
from lessons.models import Question


def map_released(school_class: SchoolClass | None = None) -> dict[QuizSchedule, set[str]]:
    """Their ids by exam, in one class or in all."""
    attempts = Attempt.objects.filter(quiz=OuterRef("quiz"), school_class=OuterRef("school_class"))
    exams = QuizSchedule.objects.filter(
        Exists(attempts) | Q(mode=Mode.PAPER),
        ~Q(results=Results.RELEASE) | Q(released_at__isnull=False),
        fixed_keys__gt=FixedKeys.NONE,
        school_class__is_sample=False,
    ).select_related("quiz", "school_class")
    own = list(exams.filter(school_class=school_class) if school_class else exams)
    rules, at = policy.of_whole_class(own), policy.now()
    shown = {
        exam: exam.uids.difference(exam.omitted, exam.left_out)
        for exam in own
        if policy.within(exam.school_class, rules[exam.pk]).shows("key", at)
    }
    asked = Question.objects.filter(uid__in={uid for uids in shown.values() for uid in uids})
    fixed = set(
        asked.filter(is_private=True, current__has_fixed_key=True).values_list("uid", flat=True)
    )
    return {exam: uids & fixed for exam, uids in shown.items() if uids & fixed}
