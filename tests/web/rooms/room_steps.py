"""What students and staff do during an exam in a room."""

from datetime import timedelta

from django.db.models import F
from django.utils.html import strip_tags

from academy.quizzes.attempts import contact, deadlines
from academy.quizzes.models import Attempt
from academy.quizzes.rooms import codes
from labs.live import redis_client

MINUTE = timedelta(minutes=1)
JSON = {"Accept": "application/json"}
QUESTION = "What is more than half called?"


def enter(client, exam, code=None, **extra):
    """The text of the page that follows."""
    code = codes.derive_code(exam, exam.opens_at) if code is None else code
    fields = {"class": exam.school_class_id, "code": code}
    return client.post("/quizzes/midterm/begin/", fields, follow=True, **extra).text


def save(client, attempt, word, rev=0, **extra):
    fields = {"q1-value": word, "q1-rev": rev}
    return client.post(f"/attempts/{attempt.pk}/1/draft/", fields, **extra).status_code


def hand_in(client, attempt, word="", rev=0):
    fields = {"submit_key": attempt.submit_key, "sure": "1", "q1-value": word, "q1-rev": rev}
    return client.post(f"/attempts/{attempt.pk}/submit/", fields)


def fall_silent(exam, attempt, minutes):
    """Moves the attempt and its last contact into the past."""
    Attempt.objects.filter(pk=attempt.pk).update(started_at=F("started_at") - minutes * MINUTE)
    attempt.items.update(drafted_at=F("drafted_at") - minutes * MINUTE)
    deadlines.redate(exam)
    attempt.refresh_from_db()
    at_s = int(attempt.started_at.timestamp())
    redis_client.connection().hset(contact.name_key(exam), str(attempt.pk), at_s)


def locate(exam, student=None):
    url = f"/classes/{exam.school_class_id}/quizzes/{exam.pk}/live/"
    return f"{url}{student.memberships.get().pk}/" if student else url


def act(staff, exam, student, action, **fields):
    return staff.post(f"{locate(exam, student)}?do={action}", fields, headers=JSON)


def read_row(staff, exam, student):
    rows = dict(staff.get(f"{locate(exam)}rows/").json()["rows"])
    return " ".join(strip_tags(rows[student.memberships.get().pk]).split())
