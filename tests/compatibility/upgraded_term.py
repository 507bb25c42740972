"""What people see on the site of `made_with_50c7fcea/`, and what happens when they carry on.

`test_upgraded_terms.py` runs `survey` in `manage.py shell`, and compares the result with what
the same functions reported on that commit.
"""

import csv
import hashlib
import io
import json
import traceback
from decimal import Decimal
from urllib.parse import parse_qsl, urlsplit

from asgiref.sync import async_to_sync
from bs4 import BeautifulSoup
from django.conf import settings
from django.db.models import Value
from django.db.models.functions import Replace
from django.test import Client

from academy.accounts.models import User
from academy.classes.models import SchoolClass
from academy.gradebook import cell_values, consistency
from academy.gradebook.numbers import format_points
from academy.lti.models import Course, Identity, LineItem, Platform
from academy.quizzes.attempts import lifecycle
from academy.quizzes.marking import marks
from academy.quizzes.models import Attempt, QuizSchedule
from academy.quizzes.schedules import policy
from labs.live import recording_feed, stream, worker
from labs.live.stream import Cursor
from labs.models import Run
from lessons.models import Lesson
from lessons.progress import tracking
from tests.compatibility.upgraded_site import client_of
from tests.compatibility.upgraded_site import report as report
from tests.job_cases import work_off
from tests.lti_platform import running_lms

LMS = "https://lms.invalid"  # in the backup, in place of the port that its LMS happened to have
CLASS = "/classes/1/"


def user(name):
    return User.objects.get(username=name)


def get(name, address):
    response = client_of(user(name)).get(address)
    assert response.status_code == 200, f"{name} gets {response.status_code} at {address}"
    return response


def page(name, address):
    return BeautifulSoup(get(name, address).text, "html.parser")


def table(address):
    return list(csv.DictReader(io.StringIO(get("ines", address).content.decode("utf-8-sig"))))


def read_grade_table():
    """The export, with the totals that it leaves out while a cell could still change them."""
    lines = table(f"{CLASS}gradebook/grades.csv")
    rows = get("ines", f"{CLASS}gradebook/").context["rows"]
    for line, row in zip(lines, rows, strict=True):
        if row.unsettled:
            assert line["total %"] == ""
            heads = ["total %", *(head for head in line if head.endswith(": category %"))]
            for head, share in zip(heads, [row.total, *row.categories], strict=True):
                line[head] = "" if share is None else format_points(share * 100)
    return lines


def words(element):
    return " ".join(element.get_text(" ").split())


def digest(data):
    return hashlib.sha256(data).hexdigest()


def attempts():
    """By student and quiz, such as `alice/shuffled`."""
    return {f"{one.user.username}/{one.quiz.name}": one for one in Attempt.objects.all()}


def of_each_attempt(look):
    """What `look` finds on the page of each attempt, as its student sees it."""
    return {
        name: look(page(one.user.username, f"/attempts/{one.pk}/"), one)
        for name, one in attempts().items()
    }


def points(attempt):
    rows = marks.graded([attempt])[attempt.pk]
    return {
        row.item.question_version.question.uid: row.grade and float(row.grade.points)
        for row in rows
    }


def pictures():
    """The digest of each file that a page shows, and whether a visitor can fetch it."""
    pages = [
        ("alice", "/lessons/9.4/"),
        ("cleo", f"/attempts/{attempts()['cleo/in-order'].pk}/"),
        ("ines", "/lessons/9.4/draft/1/"),
    ]
    return {
        address: [digest(get(name, address).content), Client().get(address).status_code]
        for name, shown in pages
        for element in page(name, shown).select("[src^='/media/'], [href^='/media/']")
        for address in [element.get("src") or element["href"]]
    }


def draft():
    editor = page("ines", f"/admin/lessons/lesson/{Lesson.objects.get().pk}/change/")
    source = editor.select_one("textarea[name=source]").text.strip()
    assert ":exam: true\n" in source, "publishing it would expose the questions of an exam"
    return {
        "source": digest(source.replace(":exam: true\n", "").encode()),
        "note": editor.select_one("[name=note]")["value"],
        "is_public": "Not ready yet" in get("alice", "/lessons/9.4/").text,
    }


def order_of_choices():
    """The questions in the order shown, each with its choices. A star marks what was chosen."""

    def look(shown, _):
        found = {}
        for answer in shown.select(".answer-choices, .answer-matching, .answer-places"):
            choices = [
                one["value"] + "*" * (one.has_attr("checked") or one.has_attr("selected"))
                for one in answer.select("input, .pairing option:not([value=''])")
            ]
            steps = [words(one) for one in answer.select(".place-words")]
            prompt_id = answer.get("aria-labelledby") or answer["data-asked-by"]
            found[words(shown.find(id=prompt_id))] = " ".join(choices + steps)
        return [f"{prompt} {choices}" for prompt, choices in found.items()]

    return of_each_attempt(look)


def essays():
    def look(shown, _):
        return [one.text.strip() for one in shown.select(".essay-text, textarea[data-essay]")]

    return {name: found for name, found in of_each_attempt(look).items() if found}


def uploads():
    """The name of each file, and its digest as the student and as the instructor download it."""

    def look(shown, attempt):
        return [
            [link.text, *(digest(get(one, link["href"]).content) for one in (attempt.user, "ines"))]
            for link in shown.select(".answer-file a[href$='/file/']")
        ]

    return {name: found for name, found in of_each_attempt(look).items() if found}


def marks_and_rubrics():
    def look(shown, attempt):
        rubrics = [words(one) for one in shown.select(".rubric-marks")]
        return {"state": attempt.state, "points": points(attempt), "rubrics": rubrics}

    return of_each_attempt(look)


def late_answer():
    """The log of Dan's answers, of which the last came too late."""
    attempt = attempts()["dan/timed"]
    schedule = QuizSchedule.objects.get(quiz=attempt.quiz)
    get("ines", f"{CLASS}quizzes/{schedule.pk}/attempts/{attempt.pk}/")
    return list(attempt.items.get().responses.order_by("seq").values_list("kind", "answer"))


def gradebook():
    get("ines", f"{CLASS}gradebook/")
    get("alice", f"{CLASS}marks/")
    differences = consistency.check_class(SchoolClass.objects.get()).differences
    return {"table": read_grade_table(), "differences": differences}


def sections():
    """Each member's section, and when the quiz `in-order` is due for a student of each section."""
    get("ines", f"{CLASS}sections/")
    schedule = QuizSchedule.objects.get(quiz__name="in-order")
    due = {name: str(policy.for_user(schedule, user(name)).due_at) for name in ("alice", "bob")}
    roster = {row["username"]: row["section"] for row in table(f"{CLASS}roster.csv")}
    return {"roster": roster, "due": due}


def reading_progress():
    get("alice", "/progress/")
    hers = tracking.load_reading(user("alice"), Lesson.objects.get())
    places = user("alice").labs_tried.order_by("place").values_list("place", flat=True)
    return {
        "done": [one.title for one in hers.sections + hers.guides if one.done],
        "tried": [place.partition("#")[2] for place in places if "#" in place],
        "place": tracking.find_last_place(user("alice")).section,
    }


def recording():
    """What the websocket sends to a player."""
    run = Run.objects.get(lab="valkey-cache")

    async def watch():
        return [frame async for frame in recording_feed.feed(run.pk, 0)]

    *chunks, last = async_to_sync(watch)()
    return {
        "has_player": bool(page("alice", f"/runs/{run.pk}/").select("lab-run")),
        "chunks": digest("".join(chunks).encode()),
        "has_reply": "PONG" in "".join(chunks),
        "end": [json.loads(last)[name] for name in ("kind", "until_us")],
    }


def own_lab():
    """Its figure in the lesson, and the run in which Alice changed a setting."""
    run = Run.objects.get(lab="ferry")
    get("alice", f"/runs/{run.pk}/")
    worker.simulate(run.pk, 4_000_000, Cursor(), run.revision)
    return {
        "has_figure": "pictures/ferry.js" in get("alice", "/lessons/9.4/").text,
        "digest": json.loads(stream.frame_holding(run.pk, 3_999_999))["digest"],
    }


# The functions from here on change the site.


def accommodation():
    """Alice begins the quiz of twenty minutes and two attempts."""
    get("ines", f"{CLASS}exceptions/")
    client_of(user("alice")).post("/quizzes/timed/begin/", {"class": 1})
    attempt = attempts()["alice/timed"]
    rules = policy.for_user(QuizSchedule.objects.get(quiz=attempt.quiz), attempt.user)
    minutes = (attempt.deadline_at - attempt.started_at).total_seconds() / 60
    return {"minutes": minutes, "attempts": rules.attempts_max}


def open_attempts():
    """Cleo changes an answer in each, and hands in."""
    found = {}
    for quiz in ("in-order", "shuffled"):
        attempt = attempts()[f"cleo/{quiz}"]
        item = attempt.items.get(question_version__question__uid=f"q-{quiz}-which")
        fields = {f"q{item.slot}-choice": ["a", "b", "e"], f"q{item.slot}-rev": item.draft_rev}
        client_of(attempt.user).post(f"/attempts/{attempt.pk}/{item.slot}/draft/", fields)
        lifecycle.submit(attempt.pk, attempt.user, attempt.submit_key, {})
        work_off("grading")
        found[quiz] = points(attempt)
    return found


def waiting_answers():
    """Ines marks Bob's essay and file with their rubrics."""
    attempt = attempts()["bob/in-order"]
    schedule = QuizSchedule.objects.get(quiz=attempt.quiz)
    for uid, scores in {
        "q-essay": {"score-cause": "2", "score-fix": "0"},
        "q-upload": {"score-votes": "1.5", "score-terms": "1"},
    }.items():
        item = attempt.items.get(question_version__question__uid=uid)
        address = f"{CLASS}quizzes/{schedule.pk}/questions/{uid}/{item.pk}/"
        get("ines", address)
        client_of(user("ines")).post(address, scores)
    attempt.refresh_from_db()
    return {"state": attempt.state, "points": points(attempt)}


def invitation():
    """Erin follows her link, and gets her place on the roster."""
    erin = User.objects.create_user("erin")
    client_of(erin).post("/classes/invited/the-link-of-erin/")
    place = erin.memberships.agreed().get()
    return [place.name, place.email, place.student_number, place.section_name]


def move_lms(old, new):
    for model, fields in (
        (Platform, ("issuer", "auth_url", "token_url", "jwks_url")),
        (Identity, ("issuer",)),
        (Course, ("line_items_url", "members_url")),
        (LineItem, ("url",)),
    ):
        model.objects.update(**{name: Replace(name, Value(old), Value(new)) for name in fields})


def lms_connection():
    """Jane's launch finds her account, and her new grade goes to the column that the LMS has."""
    settings.LTI_PRIVATE_HOSTS = ["localhost"]
    get("ines", f"{CLASS}lms/")
    browser = Client()
    keyset = browser.get("/lti/jwks/").json()
    with running_lms() as lms:
        move_lms(LMS, lms.url)
        item = LineItem.objects.get()
        lms.know("http://testserver/lti/login/", "http://testserver/lti/launch/")
        lms.registration.set_tool_key_set(keyset)
        listed = {"id": item.url, "resourceId": "talk", "scoreMaximum": float(item.column.points)}
        lms.items[urlsplit(item.url).path.split("/")[-1]] = listed
        lms.add("u-jane", "Jane Doe")
        lms.add_link({"title": "Lesson", "custom": {"page": "/lessons/9.4/"}})

        asked = urlsplit(browser.get(lms.login_url("u-jane", "Lesson")).url).query
        browser.post("/lti/launch/", lms.launch_form(dict(parse_qsl(asked))))
        arrival = browser.get("/lti/enter/").url
        jane = User.objects.get(pk=browser.session["_auth_user_id"])
        given = {"actor": user("ines"), "reason": "An appeal.", "points": Decimal(17)}
        cell_values.record_decision(item.column, jane, "override", **given)
        work_off("default")
    return {
        "keys": [key["kid"] for key in keyset["keys"]],
        "launch": [jane.username, arrival],
        "grade": lms.grade("talk", "u-jane"),
    }


def survey():
    """A failure is reported in place of its result, so that it fails only its own test."""
    found = {}
    for look in (
        pictures,
        draft,
        order_of_choices,
        essays,
        uploads,
        marks_and_rubrics,
        late_answer,
        gradebook,
        sections,
        reading_progress,
        recording,
        own_lab,
        accommodation,
        open_attempts,
        waiting_answers,
        invitation,
        lms_connection,
    ):
        try:
            found[look.__name__] = look()
        except Exception:
            found[look.__name__] = traceback.format_exc()
    return found
