"""How students did on one version of a question, wherever it was asked.

Each student counts once for marks and once in practice, with their first submitted answer, and
under the version by which that is marked now. An answer that was changed after its check is wrong.

A colleague's quiz counts only after it has closed, because its answers would show what it asks.
"""

import json
from dataclasses import dataclass
from decimal import Decimal
from typing import Any

from django.db import connection

from academy.accounts.models import User
from academy.classes.access import managed_by
from academy.insight import answer_counts
from academy.insight.first_attempts import EFFECTIVE, FIRST_CHECK, LISTED_ANSWER, Answer
from academy.insight.statistics import N_MIN
from academy.quizzes.models import OVER, QuizSchedule, ResponseEvent
from academy.quizzes.schedules import closing, policy
from lessons.models import QuestionVersion
from lessons.questions.value_answers import LINE

STUDENTS_MAX = 2_000  # the newest, of each purpose

FIRST_ANSWERS = f"""
WITH firsts AS (
  SELECT DISTINCT ON (a.user_id) i.id, i.attempt_id, i.question_version_id, r.answer, i.draft
  FROM quizzes_attemptitem i
  JOIN quizzes_attempt a ON a.id = i.attempt_id
  JOIN lessons_questionversion v ON v.id = i.question_version_id
  JOIN accounts_user u ON u.id = a.user_id
  LEFT JOIN quizzes_responseevent r ON r.item_id = i.id AND r.kind = '{ResponseEvent.Kind.FINAL}'
  WHERE v.question_id = %(question)s AND a.state = ANY(%(over)s) AND NOT u.is_simulated
    AND CASE WHEN %(is_practice)s
      THEN a.school_class_id IS NULL AND NOT u.is_staff AND r.answer <> 'null'
      ELSE a.school_class_id IS NOT NULL AND (a.school_class_id, a.quiz_id) NOT IN (
        SELECT school_class_id, quiz_id FROM quizzes_quizschedule WHERE id = ANY(%(hidden)s)
      )
    END
  ORDER BY a.user_id, i.id
)
SELECT i.id, i.attempt_id, i.question_version_id,
  CASE WHEN c.answer <> i.draft AND g.facts ? '{LINE}' THEN jsonb_build_object('{LINE}', NULL)
    WHEN c.answer <> i.draft THEN c.answer ELSE COALESCE({LISTED_ANSWER}, i.answer) END,
  CASE WHEN c.answer <> i.draft THEN 0 ELSE g.fraction END,
  CASE WHEN c.answer <> i.draft THEN 0 ELSE g.points END, g.points_max
FROM firsts i
{EFFECTIVE}
{FIRST_CHECK}
WHERE g.points_max > 0 AND COALESCE(g.question_version_id, i.question_version_id) = %(version)s
ORDER BY i.id DESC LIMIT {STUDENTS_MAX}
"""  # noqa: S608 - built of constants


@dataclass(frozen=True, slots=True, kw_only=True)
class Result:
    title: str
    table: answer_counts.Table
    facility: Decimal | None  # the mean share of the points, if the students are enough


def summarise_results(version: QuestionVersion, user: User) -> list[Result]:
    others = QuizSchedule.objects.exclude(school_class__in=managed_by(user))
    still_open = closing.select_open(others.filter(school_class__archived_at=None), policy.now())
    hidden = list(still_open.values_list("pk", flat=True))
    results = []
    for title, is_practice in (("For marks", False), ("In practice", True)):
        answers = list_first_answers(version, hidden, is_practice=is_practice)
        earned = sum((answer.fraction or Decimal(0) for answer in answers), Decimal(0))
        # Totals of different quizzes cannot be compared, so there is nothing to correlate with.
        table = answer_counts.table(version, answers, [Decimal(0)] * len(answers))
        facility = earned / len(answers) if len(answers) >= N_MIN else None
        results.append(Result(title=title, table=table, facility=facility))
    return results


def list_first_answers(
    version: QuestionVersion, hidden: list[int], *, is_practice: bool
) -> list[Answer]:
    """`hidden` has the keys of the schedules to leave out."""
    values: dict[str, Any] = {
        "question": version.question_id,
        "over": list(map(str, OVER)),
        "version": version.pk,
        "hidden": hidden,
        "is_practice": is_practice,
    }
    with connection.cursor() as cursor:
        cursor.execute(FIRST_ANSWERS, values)
        rows = cursor.fetchall()
    return [
        Answer(
            item=item,
            attempt=attempt,
            asked=asked,
            version=version.pk,
            answer=None if answer is None else json.loads(answer),
            fraction=fraction,
            points=points,
            most=most,
        )
        for item, attempt, asked, answer, fraction, points, most in rows
    ]
