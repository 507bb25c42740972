"""A moment before which an attempt's time cannot be up, whichever of its rules wins.

`policy` needs three more queries for the exact deadline, so a save asks it only after this moment.
Time factors, grace and reopening are left out, because they only ever add time. A new rule that can
shorten an attempt must be added here.
"""

from django.db.models import DateTimeField
from django.db.models.expressions import RawSQL

# For annotating attempts as `earliest_end`. `least` ignores nulls.
EARLIEST_END = RawSQL(
    """least(
        '9999-01-01'::timestamptz,
        quizzes_attempt.deadline_at,
        (SELECT c.archived_at FROM classes_schoolclass c
         WHERE c.id = quizzes_attempt.school_class_id),
        (SELECT min(least(
             coalesce(section.closes_at, s.closes_at),
             own.closes_at,
             quizzes_attempt.started_at + least(s.time_limit_s, own.time_limit_s) * interval '1 s'
         ))
         FROM quizzes_quizschedule s
         LEFT JOIN quizzes_policyoverride own
             ON own.schedule_id = s.id AND own.user_id = quizzes_attempt.user_id
         LEFT JOIN classes_membership m
             ON m.school_class_id = s.school_class_id AND m.user_id = quizzes_attempt.user_id
         LEFT JOIN quizzes_sectiondates section
             ON section.schedule_id = s.id AND section.section_id = m.section_id
         WHERE s.quiz_id = quizzes_attempt.quiz_id
           AND s.school_class_id = quizzes_attempt.school_class_id)
    )""",
    (),
    output_field=DateTimeField(),
)
