"""Fills a site that has the course with the kinds of data that are new in release 0.10.0.

Ines teaches two classes, and Adam assists her in the first. Dates are in 2024 or 2099, so nothing
expires.
"""

import json
from datetime import UTC, date, datetime
from pathlib import Path

from django.conf import settings
from django.contrib.auth.models import Group

from academy.accounts.models import User
from academy.classes import forms, join_requests, members
from academy.classes.models import JoinMethod, Membership, Role, SchoolClass
from academy.exams import editing, scope, setting
from academy.exercises.models import ProgramQuestion, Submission
from academy.help_requests.models import HelpRequest
from academy.mail.models import Message
from academy.oncall.models import Shift
from academy.planning import editing as planning
from academy.quiz_management import arranging, graded_items, releases
from academy.quizzes.attempts import lifecycle
from academy.quizzes.models import Attempt, Help, QuizSchedule
from academy.quizzes.preparation import tasks
from academy.studio.models import Design, Judgement
from labs import catalog, runs
from labs.catalog.studio.design import plain
from labs.engine.events import GoalEvent
from labs.exercises import registry
from labs.exercises.changes import pools
from labs.live import sandbox_workers
from labs.models import Run
from labs.runs import progress
from labs.sandbox import jail
from labs.studio import library
from labs.studio.incidents import judge
from lessons.content import privacy
from lessons.content.route_lines import Line
from lessons.item_bank.task_quizzes import DEALT
from lessons.models import Lesson, Quiz
from lessons.publishing import revisions
from lessons.questions.changes import read_change
from tests.compatibility.upgraded_site import client_of
from tests.compatibility.upgraded_term import CLASS
from tests.exercise_cases import play, save
from tests.grant_steps import grant
from tests.job_cases import skip_pauses, work_off
from tests.quiz_source import LONG, TRIPS, VOTES, WORD, quiz_of
from tests.rule_cases import begin, finish, map_items
from tests.web.attempts.practice_steps import HTMX, check
from tests.web.exams.small_bank import write_sum
from tests.web.learning.small_course import make_route, write_lesson
from tests.web.schedules.quiz_steps import set_for_class

PREVIOUS = Path("../made_with_0.9.0")
JOINED, PAST = datetime(2024, 1, 8, 12, tzinfo=UTC), datetime(2024, 3, 4, 12, tzinfo=UTC)
FUTURE = datetime(2099, 1, 8, 12, tzinfo=UTC)
ROSTER = "username,name\nmia,Mia Meyer\notto,Otto Lang\n"


def post(user, address, fields=None, **options):
    response = client_of(user).post(address, fields, **options)
    assert response.status_code < 400, (address, response.text)
    return response


def work():
    for queue in ("live", "default", "sandbox", "grading", "default", "grading"):
        skip_pauses()
        work_off(queue)
    sandbox_workers.announce(jail.availability())


def write_quiz(name, *questions):
    return quiz_of(*questions).replace("check-9-1", name).replace("Check *yourself*", name.title())


def write_text(explanation="Count on by seven."):
    """Of its four quizzes, the last two are private."""
    first = write_quiz("votes", VOTES, LONG) + write_quiz("drill", TRIPS, write_sum("q-drill"))
    second = write_quiz("final", WORD, write_sum("q-final"))
    second += write_quiz("earlier", write_sum("q-earlier", varies=False))
    text = write_lesson("9.1", a=first, b=second.replace("Count on by seven.", explanation))
    return privacy.make_private(privacy.make_private(text, "final"), "earlier")


def find_quiz(name):
    return Quiz.objects.get(name=name)


ines, uma = (User.objects.create_user(name, f"{name}@school.example") for name in ("ines", "uma"))
for instructor in (ines, uma):
    instructor.groups.add(Group.objects.get(name="Instructors"))
adam, alice, bob, cleo, dan = map(User.objects.create_user, ("adam", "alice", "bob", "cleo", "dan"))
lesson, _ = revisions.take_file(write_text())
school = members.open_class(ines, SchoolClass(name="Spring term", time_zone="Europe/Berlin"))
seminar = members.open_class(ines, SchoolClass(name="Seminar", time_zone="Europe/Berlin"))
members.set_role(members.enrol(school, adam, JoinMethod.CODE)[0], Role.ASSISTANT)
for school_class, students in ((school, (alice, bob, cleo)), (seminar, (dan,))):
    for student in students:
        members.join_by_code(student, school_class.join_code)
Membership.objects.update(joined_at=JOINED, agreed_at=JOINED)
post(ines, f"{CLASS}settings/", {"name": school.name, "time_zone": school.time_zone})
assert not SchoolClass.objects.get(pk=school.pk).assistants_grant_dates

lines = ("page 9.1/a", "exercise counter", "brief shop-1")
planning.start(school, make_route("short", *lines), date(2024, 1, 8), 1)
SchoolClass.objects.update(closes_on=FUTURE.date())
school.refresh_from_db()


def assign(kind, name):
    return graded_items.grade(school, Line(kind, name), due_at=FUTURE)


# A quiz as homework. Alice has one answer right, and Bob has read a solution
quiz = assign("quiz", "votes")
finish(lifecycle.begin(alice, quiz.quiz), votes="b")
his, items = client_of(bob), map_items(lifecycle.begin(bob, quiz.quiz))
check(his, items["votes"], {"choice": "a"}, headers=HTMX)
address = f"/attempts/{items['votes'].attempt_id}/{items['votes'].slot}/check/"
post(bob, address, {"check": "solution-for-half"}, headers=HTMX)
check(his, items["votes"], {"choice": "b"}, headers=HTMX)
work()

# An exercise as homework. Alice passes it, and watches the run of a question for practice
assign("exercise", "counter")
program = pools.find_alternative(registry.find("counter")).text.replace("pull", "catch_up")
save(client_of(alice), program, "/exercises/counter/", run="")
work()
post(alice, "/exercises/counter/changes/1/run/")
work()
assert Submission.objects.get(kind="tests").digest and Submission.objects.get(kind="change").case

# A chapter as homework. Alice passes it, and Bob does so after the judge's advice
assign("brief", "shop-1")


def judge_chapter(student, design):
    url = post(student, "/studio/designs/", {"brief": "shop-1"}).url.partition("#")[0]
    fields = {"design": plain(design), "revision": Design.objects.get(user=student).revision}
    post(student, f"{url}save/", fields, content_type="application/json")
    post(student, f"{url}judge/")
    work()
    return url


post(alice, f"{judge_chapter(alice, library.reference('shop-1'))}limits/")
url = judge_chapter(bob, library.starter(library.briefs()["shop-1"]))
post(bob, f"{url}judge/", {"advise": "", "sure": ""})
work()
judge_chapter(bob, library.reference("shop-1"))
assert Help.objects.count() == 2 and Judgement.objects.exclude(digest="").exists()

# A lab and an incident as homework, of which Cleo does a part
assign("lab", "raft")
challenge = runs.lab("raft").challenges[0]
fields = {"challenge": challenge.name}
started = post(cleo, "/labs/raft/runs/", fields, content_type="application/json")
run = Run.objects.get(pk=started.json()["run"])
play(run, challenge.solution)
met = GoalEvent(seq=1, t_us=1, challenge=challenge.name, progress=1, text="", evidence=())
progress.record(run, [met])
assign("incident", "bank")
url = post(cleo, "/on-call/start/", {"incident": "bank"}).url
variant = Shift.objects.get().variant
labels = {one: label for label, one in judge.list_amplifiers(variant.design).items()}
causes = {"trigger": variant.trigger, "amplifier": labels[variant.incident.amplifier]}
repair = {f"{variant.incident.amplifier.of}.replica_reads": "off"}
post(cleo, f"{url}act/", {"turn": 0, "what": "set", **repair})
post(cleo, f"{url}post-mortem/", causes | repair)
work()

# A private quiz that both classes are asked, so the release to the first leaves out its solutions
final = set_for_class(school, find_quiz("final"), shuffle=False, closes_at=FUTURE)
set_for_class(seminar, final.quiz, results="closed", closes_at=FUTURE)
finish(begin(final, alice), word="majority")
assert releases.release(final, shown=True).omitted

# A quiz as the upgrade from 0.9.0 leaves it: made private, and its students keep what they saw
earlier = set_for_class(school, find_quiz("earlier"), closes_at=FUTURE)
for student in (alice, bob):
    finish(begin(earlier, student), earlier="10")
Quiz.objects.filter(name="earlier").update(public_display="card")
for student, kept in ((alice, {"total": 2, "paper": 2, "score": 2}), (bob, {"total": 2})):
    Attempt.objects.filter(quiz=earlier.quiz, user=student).update(kept_parts=kept)

# Uma, who teaches neither class, edits both quizzes. Ines declines that for one exam
lesson = Lesson.objects.get(pk=lesson.pk)
revisions.publish_edit(lesson, write_text("Add seven."), author=uma, base=lesson.published.n)
arranging.settle_changes(final, adopts=False)
assert QuizSchedule.objects.get(pk=final.pk).declined


def set_exam(title, parts, *uids, **rules):
    exam = editing.create_exam(school, ines, title=title, minutes=20, parts=parts)
    for uid in uids:
        if not any(uid in slot["candidates"] for slot in exam.slots):
            editing.add_question(exam, ines, uid)
            exam.refresh_from_db()
    return setting.set_exam(exam, ines, rules={"closes_at": FUTURE, "time_limit_s": None, **rules})


# Questions about homework. Alice is writing the midterm, and her question for the resit is ready
week = [one.make_part(one.pages) for one in scope.list_weeks(school)]
midterm = set_exam("Midterm", week, "change_counter", "q-8-1-predict-customers")
resit = set_exam("Resit", [], "change_counter", results="closed")
tasks.order_papers()
work()
attempt = begin(midterm, alice)
item = attempt.items.get(dealt__is_own=True)
answer = str(read_change(item.dealt).key_line)
lifecycle.save(attempt.pk, alice, item.slot, lifecycle.Sent(answer=answer, base_rev=0))
assert ProgramQuestion.objects.get().dealt

# Bob has been dealt a brief with a network partition
dealt = graded_items.grade(school, DEALT, due_at=FUTURE)
client_of(bob).get(f"/attempts/{begin(dealt, bob).pk}/1/design/")

# Exceptions: extra days, a later date, a make-up and an excuse
staff, forms.YEARS_OFF_MAX = client_of(ines), 100
grant(staff, alice, extra_days=3)
grant(staff, bob, quiz, until=FUTURE.replace(month=2))
grant(staff, cleo, midterm, opens_at=FUTURE.replace(month=3), until=FUTURE.replace(month=4))
grant(staff, cleo, resit, excuse="on")
assert quiz.overrides.exists() and midterm.overrides.exists()

# Dan has missed homework, and has left and come back since
missed = graded_items.grade(seminar, find_quiz("drill").line, due_at=PAST)
QuizSchedule.objects.filter(pk=missed.pk).update(created_at=JOINED)
members.leave(seminar.memberships.get(user=dan))
members.join_by_code(dan, seminar.join_code)
assert seminar.memberships.get(user=dan).earlier_stays

# A roster, in which Ines corrects Mia's name and gives Otto extra days
post(ines, f"{CLASS}roster/", {"text": ROSTER, "do": "apply"})
[(_, token)] = members.make_links(school, school.invitations.filter(username="mia"))
mia, eve = map(User.objects.create_user, ("mia", "eve"))
post(mia, f"/classes/invited/{token}/")
members.rename(school.memberships.get(user=mia), "Mia Meier")
line = school.invitations.get(username="otto")
post(ines, f"{CLASS}exceptions/invited/{line.pk}/", {"extra_days": 2})

# Eve asks for a place, which is mailed to Ines, who declines
settings.MAIL_HOST = "mail.invalid"
request, _ = members.join_by_code(eve, school.join_code)
settings.MAIL_HOST = ""
join_requests.decline(school, request.pk)
assert Message.objects.get().kind == "applicants"

# Adam passes Cleo's question on
post(cleo, "/ask/?place=page:9.1:a", {"text": "May I use a calculator?"})
post(adam, f"{CLASS}inbox/{HelpRequest.objects.get().pk}/", {"pass_on": ""})

# A run of each new lab version
versions = json.loads((PREVIOUS / "lists/lab_versions.json").read_text())
for slug in catalog.slugs():
    lab = catalog.find(slug)
    if not any(line.startswith(f"{slug} {lab.version} ") for line in versions):
        runs.create(alice, slug, lab.scenarios[-1].name, seed=9001)
work_off("grading")
