"""What students and staff do during an exam in a room."""

import re
from datetime import timedelta
from decimal import Decimal
from html import unescape

from django.db.models import F
from django.utils import timezone
from django.utils.html import strip_tags

from academy.gradebook import open_work, undecided
from academy.quiz_management import scheduling
from academy.quizzes.attempts import contact, deadlines
from academy.quizzes.models import Attempt
from academy.quizzes.rooms import codes
from labs.live import redis_client
from tests.grant_steps import grant
from tests.job_cases import work_off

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


def read_text(reply):
    assert reply.status_code == 200
    return " ".join(strip_tags(reply.text.replace("<", " <")).split())


def decide_cell(staff, exam, student, do, **fields):
    url = f"/classes/{exam.school_class_id}/gradebook/cells/{exam.column.pk}/"
    fields |= {"do": do, "reason": "Decided."}
    assert staff.post(f"{url}{student.memberships.get().pk}/", fields).status_code == 302


def release(staff, exam, do, **fields):
    url = f"/classes/{exam.school_class_id}/quizzes/{exam.pk}/release/"
    return staff.post(url, {"do": do, **fields})


def set_make_up(staff, exam, student, **fields):
    """It is open from now on."""
    now = timezone.now()
    return grant(staff, student, exam, opens_at=now, until=now + 300 * MINUTE, **fields)


def read_own_code(staff, exam, student):
    return re.search(r"<b>(\d{6})</b>", staff.get(locate(exam, student)).text)[1]


def read_lift(staff, url):
    """The value of the tick that lifts a decision."""
    return re.search(r'name="lift" value="(\d+)"', staff.get(url).text)[1]


def lift_offered(staff, page):
    """Follows the page's offer, if it has one, and says how many grades that lifted."""
    if not (link := re.search(r'href="([^"]*/gradebook/lift/[^"]*)"', page.text)):
        return 0
    url = unescape(link[1])
    ticks = re.findall(r'name="lift" value="(\d+)" checked', staff.get(url).text)
    assert staff.post(url, {"lift": ticks, "reason": "Why."}).status_code == 302
    return len(ticks)


def answer(client, attempt, percent):
    """Submits a paper of `sealed`, and has it marked."""
    word = "majority" if percent else "most"
    fields = {"submit_key": attempt.submit_key, "sure": "1", "q1-value": word}
    fields |= {"q2-value": "150" if percent == 100 else "75"}
    fields |= {f"q{item.slot}-rev": item.draft_rev for item in attempt.items.all()}
    client.post(f"/attempts/{attempt.pk}/submit/", fields)
    work_off("grading")


def change_rules(exam, **rules):
    return scheduling.change(exam, rules=rules, points=Decimal(100), weight=Decimal(1))


def list_findings(exam):
    """The names that finalising lists for hidden work, and for work after the solutions."""
    groups = undecided.list_groups(exam.school_class)
    hidden = [entry for group in groups if group.cause == "hidden_work" for entry in group.entries]
    check = open_work.check_exposures(open_work.load_standings(exam.school_class, [exam.column]))
    return [
        [entry.enrolment.name for entry in hidden],
        [link.label.partition(",")[0] for link in check.links],
    ]
