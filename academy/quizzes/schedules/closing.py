"""When the last student of a class finishes an assessment. `policy` has one student's dates.

Sections, extra time, personal dates, reopened attempts and the grace period all count. A personal
closing stops counting once its student has finished their last attempt.
"""

from datetime import datetime

from django.db.models import BooleanField, F, Func, QuerySet, Value

from academy.quizzes.models import QuizSchedule
from academy.quizzes.models.schedules import TIME_LIMIT_S_MAX

ATTEMPTS = """
FROM quizzes_attempt
WHERE quiz_id = s.quiz_id AND school_class_id = s.school_class_id AND state <> 'voided'
"""
# The time limit, or else the longest of the short windows (`placements.measure_window_s`).
USUAL_S = f"""
coalesce(s.time_limit_s, (
    SELECT max(seconds) FROM (
        SELECT extract(epoch FROM coalesce(s.due_at, s.closes_at) - s.opens_at) AS seconds
        UNION ALL SELECT extract(epoch FROM coalesce(due_at, closes_at) - opens_at)
        FROM quizzes_sectiondates WHERE schedule_id = s.id
    ) windows WHERE seconds <= {TIME_LIMIT_S_MAX}
))
"""  # noqa: S608 - built of constants
LONGEST_EXTRA_S = f"""
CASE WHEN s.is_homework THEN (
    SELECT max(extra_days) * 86400 FROM classes_membership
    WHERE school_class_id = s.school_class_id AND extra_days > 0 AND dropped_at IS NULL
) ELSE (SELECT floor(greatest(
    usual.seconds,
    (SELECT max(time_factor) * usual.seconds FROM classes_membership
     WHERE school_class_id = s.school_class_id AND time_factor IS NOT NULL AND dropped_at IS NULL),
    (SELECT max(coalesce(newest.time_limit_s, usual.seconds) * coalesce(newest.factor, 1))
     FROM (SELECT DISTINCT ON (user_id) time_limit_s, time_factor AS factor
           FROM quizzes_policyoverride WHERE schedule_id = s.id ORDER BY user_id, id DESC) newest)
) - usual.seconds)::integer FROM (SELECT {USUAL_S} AS seconds) usual) END
"""  # noqa: S608 - built of constants
# Of the schedule `s`, and infinite without a closing. Attempts are only read after the closing,
# because an autosave can run this.
ENDS_AT = f"""
greatest(
    greatest(
        greatest(
            coalesce(s.closes_at, 'infinity'),
            (SELECT max(coalesce(closes_at, 'infinity')) FROM quizzes_sectiondates
             WHERE schedule_id = s.id)
        ) + coalesce({LONGEST_EXTRA_S}, 0) * interval '1 second',
        (SELECT max(own.closes_at)
         FROM (SELECT DISTINCT ON (user_id) user_id, closes_at, attempts_max
               FROM quizzes_policyoverride WHERE schedule_id = s.id ORDER BY user_id, id DESC) own
         JOIN classes_membership member
             ON member.user_id = own.user_id AND member.school_class_id = s.school_class_id
         WHERE own.closes_at > s.closes_at AND member.dropped_at IS NULL AND (
             s.attempts_max IS NULL
             OR (SELECT count(*) {ATTEMPTS} AND user_id = own.user_id AND state <> 'in_progress')
                < greatest(own.attempts_max, s.attempts_max + member.extra_attempts)
         ))
    ) + s.grace_s * interval '1 second',
    CASE WHEN s.closes_at <= clock_timestamp() THEN greatest(
        (SELECT max(submitted_at) {ATTEMPTS}),
        (SELECT max(deadline_at) + s.grace_s * interval '1 second' {ATTEMPTS}
         AND submitted_at IS NULL)
    ) END
)
"""  # noqa: S608 - built of constants


class EndsAfter(Func):
    """Takes the key of a schedule and a moment."""

    template = f"((SELECT {ENDS_AT} FROM quizzes_quizschedule s WHERE s.id = %(expressions)s)"  # noqa: S608
    arg_joiner = ") > "
    output_field = BooleanField()


def select_open(rows: QuerySet[QuizSchedule], at: datetime) -> QuerySet[QuizSchedule]:
    """Those that somebody can still take, now or once they open."""
    return rows.filter(EndsAfter(F("pk"), Value(at)))
