"""Fills a site that has the course with the kinds of data that are new in release 0.4.0.

Alice knows the answers, Bob guesses, and Cleo is still working on the exam. The exam has no time
limit and the plan begins in 2099, so nothing expires.
"""

import json
import re
import uuid
from datetime import date, timedelta
from random import Random

from django.contrib.auth.models import Group
from django.core.files.uploadedfile import SimpleUploadedFile
from django.utils import timezone

from academy.accounts.models import User
from academy.classes import members
from academy.classes.models import SchoolClass
from academy.exams import balance, candidates, papers, scope, setting
from academy.exams.models import Exam, make_slot
from academy.gradebook import csv_files, finalising
from academy.gradebook.column_headings import make_heading
from academy.gradebook.models import Column
from academy.help_requests.models import HelpRequest
from academy.planning import catching_up, editing
from academy.planning.terms import load_term
from academy.quizzes.attempts import lifecycle
from academy.quizzes.marking import marks
from academy.quizzes.models import Attempt, Outage
from lessons.course.outlines import load_shapes
from lessons.item_bank import question_store, variant_stock
from lessons.models import Question, VariantStock
from lessons.questions.model import SimulatedStudent
from lessons.routes.files import list_routes
from tests.compatibility.upgraded_site import client_of
from tests.login_cases import PASSWORD, add_second_factor
from tests.web.attempts.test_typed_last import decide, plan_acceptance
from tests.web.question_bank.test_bank_pages import write_question


def post(user, address, fields=None):
    response = client_of(user).post(address, fields)
    assert response.status_code < 400 or response.status_code == 422 and "/draft/" in address, (address, response.text)
    return response


def type_answer(attempt, question, text):
    item = attempt.items.get(question_version__question=question)
    fields = {f"q{item.slot}-value": text, f"q{item.slot}-rev": item.draft_rev, "event": uuid.uuid4()}
    post(attempt.user, f"/attempts/{attempt.pk}/{item.slot}/draft/", fields)


def hand_in(attempt, knows):
    student, sent = SimulatedStudent(knows=knows, dice=Random(0), likes=lambda _: 1), {}
    for item in attempt.items.filter(draft_rev=0):
        question = question_store.load_question(item.question_version, item.dealt)
        answer = question_store.get_question_type(question).simulated_answer(question, item.dealt, student)
        sent[item.slot] = lifecycle.Sent(answer=answer, base_rev=0)
    lifecycle.submit(attempt.pk, attempt.user, attempt.submit_key, sent)
    assert marks.grade(attempt.pk)


ines = User.objects.create_user("ines", password=PASSWORD, is_staff=True)
ines.groups.add(Group.objects.get(name="Instructors"))
alice, bob, cleo, dora = (User.objects.create_user(name, password=PASSWORD) for name in ("alice", "bob", "cleo", "dora"))
add_second_factor(dora)
school = members.open_class(ines, SchoolClass(name="Spring term", time_zone="Europe/Berlin"))
for student in (alice, bob, cleo):
    members.join_by_code(student, school.join_code)
home = f"/classes/{school.pk}/"

# Questions in a page, a message to the staff, a token, and a final with its shared report
for page in load_shapes()["8.0"].pages:
    html = client_of(alice).get(f"/lessons/8.0/page/{page.id}/").text
    for address, form in re.findall(r'hx-post="(/quizzes/[^"]+)"(.*?)</form>', html, re.DOTALL):
        fields = re.findall(r'<input[^>]*?name="([^"]+)"[^>]*?value="([^"]*)"', form)
        client_of(alice).post(address, {name: value or "3" for name, value in fields})
assert Attempt.objects.exclude(page_slot=None).exists()
post(alice, f"/ask/?place=page:8.0:{page.id}", {"text": "Why is that so?"})
post(ines, f"{home}inbox/{HelpRequest.objects.get().pk}/", {"text": "Because messages get lost."})
post(alice, "/accounts/tokens/", {"name": "Laptop", "reads_practice": "on"})
hand_in(Attempt.objects.get(pk=post(alice, "/path/end/final/").url.split("/")[2]), knows=True)
post(alice, "/path/end/share/", {"name": "Alice"})

# The bank: a written question with variants, and an imported one
trip = write_question(client_of(ines))
file = SimpleUploadedFile("bank.gift", b"What is more than half called?{=majority}")
read = post(ines, "/lessons/questions/bank/upload/", {"file": file}).json()
post(ines, "/bank/import/", {"chosen": json.dumps([entry["chosen"] for entry in read["questions"]])})
word = Question.objects.exclude(pk=trip.pk).get(owner=ines)

# An exam with prepared runs and printed versions
parts = [lesson.make_part(lesson.pages) for lesson in scope.list_lessons(school)]
exam = Exam(school_class=school, title="Midterm", minutes=90, parts=parts)
varied = [candidate for candidate in candidates.list_drawable(exam, ines) if not candidate.version.has_fixed_key]
chosen = balance.choose_questions(varied, [], exam.minutes, "bench")[:20]
exam.slots = [make_slot(candidates.list_alike(candidate, varied)) for candidate in chosen]
exam.slots += [make_slot([question.uid], is_pinned=True) for question in (trip, word)]
exam.save()
rules = dict.fromkeys(("score_when", "feedback_when", "key_when"), "at_once") | {"time_limit_s": None}
schedule = setting.set_exam(exam, ines, rules=rules)
VariantStock.objects.update(runs_wanted=0)
variant_stock.order_runs(variant_stock.select_simulated().filter(question__uid__in=schedule.quiz.uids), 12)
while stock := variant_stock.find_neediest():
    variant_stock.add_run(stock)
papers.store_papers(exam, ines, 2)

# Attempts with unreadable answers and an accepted one
hers, his, unfinished = (lifecycle.begin(student, schedule.quiz, school) for student in (alice, bob, cleo))
for attempt in (his, unfinished):
    type_answer(attempt, trip, "twice as long")
    type_answer(attempt, word, "quorum")
hand_in(hers, knows=True)
hand_in(his, knows=False)
decide(client_of(ines), plan_acceptance(client_of(ines), schedule, word.uid, "quorum"), "apply")
Outage.objects.create(start=timezone.now() - timedelta(minutes=4), end=timezone.now())

# A plan with a week's title, a removal and an excused absence
weeks = editing.start(school, list_routes()["essentials"], date(2099, 3, 16), 8).weeks
post(ines, f"{home}plan/", {"do": "title", "week": weeks[0].pk, "title": "Getting started"})
post(ines, f"{home}plan/", {"do": "remove", "keys": [load_term(school).weeks[1].entries[0].key]})
enrolment = school.memberships.get(user=bob)
missed = catching_up.list_missed(load_term(school), enrolment, date(2099, 3, 16), date(2099, 3, 23))
assert catching_up.decide(enrolment, missed, "excuse", actor=ines, reason="Ill")

# Imported marks, a rule for missing work, and final grades
post(ines, f"{home}gradebook/columns/", {"title": "Essay", "points": 50, "weight": 1})
text = f"username,{make_heading(Column.objects.get(title='Essay'))}\nalice,40\nbob,EX\ncleo,25\n"
digest = csv_files.plan_import(school, text.encode()).digest
post(ines, f"{home}gradebook/import/", {"text": text, "do": "apply", "digest": digest, "reason": "Marked on paper"})
post(ines, f"{home}gradebook/scheme/rules/", {"do": "ignore-missing"})
assert finalising.finalise(school, digest=finalising.compute_digest(finalising.list_standings(school)), actor=ines)
