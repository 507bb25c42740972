"""Inspects the site of `made_with_0.5.0/`. It runs in that site's `manage.py shell`."""

import os
from contextlib import redirect_stdout
from io import StringIO
from pathlib import Path
from tempfile import NamedTemporaryFile

from academy.classes.models import SchoolClass
from academy.gradebook import consistency
from academy.help_requests.models import HelpRequest
from academy.quiz_management import releases
from academy.quizzes.attempts import devices, lifecycle
from academy.quizzes.marking import marks
from academy.quizzes.models import Attempt, QuizSchedule, RoomEvent, State
from academy.quizzes.regrades import modes
from academy.sample_class import building, midterm
from academy.studio.models import Design
from labs.models import Run
from labs.releases import replay
from tests.compatibility.upgraded_site import client_of, watch
from tests.compatibility.upgraded_site import report as report
from tests.compatibility.upgraded_term import CLASS, digest, get, page, points, table, user
from tests.rule_cases import begin, finish, read_grades


def open_device(person, device):
    client = client_of(person)
    client.cookies["academy_device"] = f"{person.username}{device}"
    return client


def find_schedule(title):
    return QuizSchedule.objects.get(school_class__is_sample=False, quiz__title=title)


def submit_drafts(attempt):
    lifecycle.submit(attempt.pk, attempt.user, attempt.submit_key, {})
    assert marks.grade(attempt.pk)
    return points(attempt)


def open_pages():
    room, design = f"{CLASS}quizzes/{find_schedule('Midterm').pk}/", Design.objects.get()
    for name, address, words in (
        ("ines", f"{room}live/", "cleo"),
        ("ines", f"{room}curve/", "It was hard."),
        ("ines", f"/mistakes/{HelpRequest.objects.get(user=user('emil')).pk}/", "It is corrected."),
        ("alice", f"{CLASS}marks/{find_schedule('On paper').column.pk}/", "83.3"),
        ("alice", f"/studio/designs/{design.pk}/", "catalogue"),
        ("alice", "/lessons/9.6/", "Counting votes"),
    ):
        assert words in get(name, address).text, address
    for attempt in Attempt.objects.filter(state=State.GRADED, user__is_simulated=False):
        get(attempt.user.username, f"/attempts/{attempt.pk}/")


def mark_puzzles():
    """Marks each answer by the version of the lab that dealt it. Dora's are still drafts."""
    attempts = Attempt.objects.filter(quiz=find_schedule("Puzzles").quiz)
    unfinished = attempts.get(user=user("dora"))
    fields = page("dora", f"/attempts/{unfinished.pk}/").select("input[name$='-moves']")
    submit_drafts(unfinished)
    found = {"drafts": [field["value"] for field in fields]}
    for attempt in attempts.order_by("user"):
        for row in marks.graded([attempt])[attempt.pk]:
            mark = modes.mark_by(row.item.question_version, row)
            found.setdefault(row.item.dealt["puzzle"]["name"], []).append(float(mark.fraction))
    return found


def finish_room():
    """Cleo goes on with her laptop, Dora uses her admission, and the rules reach them both."""
    room, cleo, dora = find_schedule("Midterm"), user("cleo"), user("dora")
    hers = cleo.attempts.get()
    for device in ("phone", "laptop"):
        text = open_device(cleo, device).get(f"/attempts/{hers.pk}/", follow=True).text
        assert ('value="quorum"' in text) == (device == "laptop"), device
    fields = {"class": room.school_class_id, "code": ""}
    reply = client_of(dora).post(f"/quizzes/{room.quiz.name}/begin/", fields)
    events = [f"{event.user.username} {event.kind}" for event in RoomEvent.objects.all()]
    # The answer from her phone is over seven days old, so the upgrade has declined it.
    events.remove("cleo reviewed")
    found = {"events": events}
    with devices.recognise({devices.COOKIE: "cleolaptop"}):
        found["cleo"] = submit_drafts(hers)
    with devices.recognise(reply.wsgi_request.COOKIES):
        found["dora"] = points(finish(dora.attempts.get(quiz=room.quiz), votes="b"))
    mark = f"{CLASS}marks/{room.column.pk}/"
    assert "It was hard." not in client_of(user("bob")).get(mark).text
    releases.release(room, shown=True)
    assert "It was hard." in get("bob", mark).text
    return found


def answer_arranged_quiz():
    attempt = begin(find_schedule("Votes"), user("bob"))
    return list(points(finish(attempt, term="term", votes="a", word="majority")).items())


def read_final():
    final = get("emil", "/path/end/").context["report"]
    return {"questions": final.questions, "percent": final.percent, "taken": final.finals_taken}


def read_sample():
    """Leaves out the totals, which change as the sample's due dates pass."""
    sample = building.find_sample(user("ines"))
    for tab in ("", "gradebook/", "quizzes/"):
        get("ines", f"/classes/{sample.pk}/{tab}")
    seats = sample.memberships.filter(user__is_simulated=True).order_by("pk")
    grades = read_grades(midterm.find_midterm(sample), *(seat.user for seat in seats))
    return [None if grade is None else float(grade) for grade in grades]


def replay_run(run):
    with NamedTemporaryFile() as file, redirect_stdout(StringIO()) as output:
        Path(file.name).write_bytes(get("alice", f"/runs/{run.pk}/export/").content)
        assert replay.main([file.name, "--until", "6s", "--digest"], "replay") == 0
    return output.getvalue().strip()


def survey():
    open_pages()
    return {
        "settings": [os.environ.get(name) for name in ("ALLOW_SIGNUP", "BACKUP_HOUR")],
        "own_lesson": digest(Path(os.environ["LESSONS_DIR"], "9.6.md").read_bytes()),
        "differences": consistency.check_class(SchoolClass.objects.earliest("pk")).differences,
        "puzzles": mark_puzzles(),
        "room": finish_room(),
        "layout": answer_arranged_quiz(),
        "grades": table(f"{CLASS}gradebook/grades.csv"),
        "final": read_final(),
        "sample": read_sample(),
        "watched": dict(watch(owner=user("alice"))),
        "digests": {run.lab: replay_run(run) for run in Run.objects.filter(owner=user("alice"))},
    }
