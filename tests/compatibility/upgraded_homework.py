"""Inspects the site of `made_with_0.10.0/`. It runs in that site's `manage.py shell`.

It reads stored verdicts, and never asks for the judge or the sandbox.
"""

import re

from academy.accounts.models import User
from academy.classes import members
from academy.classes.models import SchoolClass
from academy.exams import needs
from academy.exercises.models import Submission
from academy.gradebook import consistency, grid
from academy.mail import letters
from academy.mail.models import Message
from academy.oncall.models import Shift
from academy.quizzes.attempts import lifecycle
from academy.quizzes.marking import marks
from academy.quizzes.models import Attempt, AttemptRun, QuizSchedule
from academy.quizzes.schedules import policy
from academy.studio.models import Design
from labs.models import Run
from lessons.questions.changes import read_change
from tests.compatibility.upgraded_room import replay_run
from tests.compatibility.upgraded_site import client_of
from tests.compatibility.upgraded_site import report as report
from tests.compatibility.upgraded_term import CLASS, get, page, points, user, words
from tests.job_cases import skip_pauses, work_off
from tests.rule_cases import begin, finish

OWN_LINE = "def catch_up():"  # of Alice's program


def find_schedule(title):
    return QuizSchedule.objects.get(school_class__name="Spring term", quiz__title=title)


def find_attempt(name, title):
    return Attempt.objects.get(user=user(name), quiz__title=title)


def read_grades():
    """Dan's zero needs his earlier stay in the class."""
    found = {}
    for school_class in SchoolClass.objects.order_by("pk"):
        assert consistency.check_class(school_class).differences == []
        table = grid.build_grid(school_class)
        for row in table.rows:
            found[row.name] = {
                column.title: f"{'' if earned is None else float(earned)} {sign}".strip()
                for column, earned, sign in zip(table.columns, row.points, row.signs, strict=True)
                if sign != "empty"
            }
    return found


def read_results():
    """The final's solutions are omitted, and the earlier quiz shows each student what they saw."""
    found = {}
    for name, title in (("alice", "Final"), ("alice", "Earlier"), ("bob", "Earlier")):
        shown = get(name, f"/attempts/{find_attempt(name, title).pk}/")
        assert "Count on by seven." not in shown.text
        rows = shown.context.get("rows", ()) if "plus seven?" in shown.text else ()
        found[f"{name}/{title}"] = {
            "total": re.findall(r"(\d+)\s%", shown.text)[:1],
            "points": [row.grade and float(row.grade.points) for row in rows],
        }
    return found


def list_needs():
    """Ines has declined the new questions of the final, so only the earlier quiz offers them."""
    school_class = find_schedule("Final").school_class
    return [need.title for need in needs.list_needs(school_class, user("ines"))]


def read_exceptions():
    own = {"alice": "Votes", "bob": "Votes", "cleo": "Midterm"}
    rules = {name: policy.for_user(find_schedule(title), user(name)) for name, title in own.items()}
    promised = get("ines", f"{CLASS}exceptions/").context["promised"]
    enrolment = find_schedule("Votes").school_class.memberships.get(user=user("cleo"))
    address = f"{CLASS}exceptions/{enrolment.pk}/?for={find_schedule('Votes').pk}"
    return {
        "dates": {name: [str(one.opens_at), str(one.closes_at)] for name, one in rules.items()},
        "promised": [[line.name, line.extra_days] for line in promised],
        "assistant": client_of(user("adam")).get(address).status_code,
    }


def read_work():
    """The stored verdicts are shown, and staff can watch the copies of a run and of a night."""
    hers, his = (Design.objects.get(user=user(name), item=None) for name in ("alice", "bob"))
    limits = get("alice", f"{hers.get_absolute_url()}limits/").context["survey"]
    get("bob", his.get_absolute_url())
    get("ines", f"/runs/{AttemptRun.objects.get().run_id}/")
    get("ines", Shift.objects.exclude(attempt=None).get().get_absolute_url())
    get("alice", f"/runs/{Submission.objects.get(kind='change').run_id}/")
    submission = get("alice", "/exercises/counter/").context["submission"]
    return {"limits": list(limits.figures), "program": submission.verdict["outcome"]}


# The functions from here on change the site.


def continue_homework():
    """A new answer joins Alice's best one, and Bob's help still halves his."""
    homework = find_schedule("Votes")
    for name, answer in (("alice", "a"), ("bob", "b")):
        finish(lifecycle.begin(user(name), homework.quiz), votes=answer, long="150")
    skip_pauses()
    work_off("grading")
    copies = homework.school_class.attempts.filter(quiz=homework.quiz)
    return {copy.user.username: points(copy) for copy in copies}


def finish_midterm():
    """Alice has answered the question about her program, and now answers that about a shop."""
    attempt = find_attempt("alice", "Midterm")
    assert OWN_LINE in get("alice", f"/attempts/{attempt.pk}/").text
    shop = attempt.items.get(dealt__lab="studio")
    sent = {shop.slot: lifecycle.Sent(answer=shop.dealt["facts"]["measured"], base_rev=0)}
    lifecycle.submit(attempt.pk, attempt.user, attempt.submit_key, sent)
    marks.grade(attempt.pk)
    return points(attempt)


def begin_resit():
    """It asks the question that was prepared before the upgrade."""
    asked = read_change(begin(find_schedule("Resit"), user("alice")).items.get().dealt)
    assert OWN_LINE in asked.listing
    return [asked.key_line, [change.line for change in asked.changes]]


def read_dealt_brief():
    attempt = Attempt.objects.get(user=user("bob"), state="in_progress", quiz__task="brief client")
    board = client_of(attempt.user).get(f"/attempts/{attempt.pk}/1/design/", follow=True)
    brief = board.context["workspace"].task.brief
    return [brief.title, brief.budget_dollars, [day.title for day in brief.days]]


def read_people():
    """The same roster keeps the corrected name, and Eve, who asks again, is only let in singly."""
    school_class = find_schedule("Votes").school_class
    roster = {"text": "username,name\nmia,Mia Meyer\n", "do": "apply"}
    client_of(user("ines")).post(f"{CLASS}roster/", roster)
    request, _ = members.join_by_code(user("eve"), school_class.join_code)
    return {
        "name": school_class.memberships.get(user=user("mia")).name,
        "was_declined": request.declined_at is not None,
        "mail": letters.compose(Message.objects.get()).subject,
        "passed_on": "passed on" in words(page("ines", CLASS)),
    }


def list_publishable():
    """The quiz that the upgrade from 0.9.0 made private is offered to staff once it is over."""
    User.objects.filter(username="ines").update(is_staff=True)
    QuizSchedule.objects.filter(quiz__title="Earlier").update(closes_at=policy.now(), grace_s=0)
    return [quiz.name for quiz in needs.list_publishable(user("ines"))]


def survey():
    return {
        "grades": read_grades(),
        "results": read_results(),
        "needs": list_needs(),
        "exceptions": read_exceptions(),
        "work": read_work(),
        "homework": continue_homework(),
        "midterm": finish_midterm(),
        "resit": begin_resit(),
        "dealt": read_dealt_brief(),
        "people": read_people(),
        "publishable": list_publishable(),
        "digests": {run.lab: replay_run(run) for run in Run.objects.filter(seed=9001)},
    }
