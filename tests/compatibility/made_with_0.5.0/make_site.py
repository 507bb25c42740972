"""Fills a site that has the course with the kinds of data that are new in release 0.5.0.

Alice knows the answers, Bob does not, Cleo is still in the room, Dora has not begun, and Emil has
no class. Their assessments have no dates or time limits, so nothing expires.
"""

import uuid
from decimal import Decimal
from pathlib import Path
from random import Random

from django.contrib.auth.models import Group

from academy.accounts.models import User
from academy.classes import members
from academy.classes.models import SchoolClass
from academy.exams import setting
from academy.exams.models import Exam, make_slot
from academy.help_requests.models import HelpRequest
from academy.quiz_management import releases, scheduling
from academy.quizzes.attempts import lifecycle
from academy.quizzes.marking import marks
from academy.quizzes.models import Attempt, ResponseEvent
from academy.quizzes.preparation import paper_stock
from academy.quizzes.rooms import codes
from academy.sample_class import building
from academy.studio.models import Judgement
from labs import catalog, runs
from labs.catalog.studio.design import plain
from lessons.course.outlines import load_shapes
from lessons.item_bank import question_store, variant_stock
from lessons.models import Question, Quiz, VariantStock
from lessons.publishing import revisions
from lessons.questions.model import SimulatedStudent
from tests.compatibility.upgraded_room import open_device
from tests.compatibility.upgraded_site import client_of
from tests.job_cases import work_off
from tests.login_cases import PASSWORD
from tests.rule_cases import apply, begin, finish, map_items, plan_rule, store_key
from tests.studio.test_cache_aside import ASIDE
from tests.web.attempts.test_typed_last import decide, plan_acceptance


def post(user, address, fields=None, device="laptop", **options):
    response = open_device(user, device).post(address, fields, **options)
    assert response.status_code < 400, (address, response.text)
    return response


def save_draft(item, field, text, device="laptop"):
    fields = {f"q{item.slot}-{field}": text, f"q{item.slot}-rev": item.draft_rev, "event": uuid.uuid4()}
    return open_device(item.attempt.user, device).post(f"/attempts/{item.attempt_id}/{item.slot}/draft/", fields).status_code


def hand_in(attempt, knows, blank=0):
    student, sent = SimulatedStudent(knows=knows, dice=Random(0), likes=lambda _: 1), {}
    for item in attempt.items.exclude(slot=blank):
        question = question_store.load_question(item.question_version, item.dealt)
        answer = question_store.get_question_type(question).simulated_answer(question, item.dealt, student)
        sent[item.slot] = lifecycle.Sent(answer=answer, base_rev=0)
    lifecycle.submit(attempt.pk, attempt.user, attempt.submit_key, sent)
    assert marks.grade(attempt.pk)


def set_exam(title, uids, **rules):
    slots = [make_slot([uid], is_pinned=True) for uid in uids]
    exam = Exam.objects.create(school_class=school, title=title, minutes=45, slots=slots, shuffle=False, instructions="No notes.")
    return setting.set_exam(exam, ines, rules={"time_limit_s": None, **rules})


def enter(student, device="laptop", **options):
    fields = {"class": school.pk, "code": codes.derive_code(room, None)}
    open_device(student, device).post(f"/quizzes/{room.quiz.name}/begin/", fields, **options)
    return student.attempts.filter(quiz=room.quiz).first()


revisions.take_file(Path("checkout/lessons/9.6.md").read_text())
ines = User.objects.create_user("ines", password=PASSWORD, is_staff=True)
ines.groups.add(Group.objects.get(name="Instructors"))
alice, bob, cleo, dora, emil = (User.objects.create_user(name, password=PASSWORD) for name in ("alice", "bob", "cleo", "dora", "emil"))
school = members.open_class(ines, SchoolClass(name="Spring term", time_zone="Europe/Berlin"))
for student in (alice, bob, cleo, dora):
    members.join_by_code(student, school.join_code)
home, seats = f"/classes/{school.pk}/quizzes/", dict(school.memberships.values_list("user__username", "pk"))

# A quiz with the class's own order and points
quiz = Quiz.objects.get(name="check-9-6")
layout = [["q-term", "4"], ["q-votes", ""], ["q-word", "2.5"]]
arranged = scheduling.set_quiz(school, quiz, rules={"layout": layout, "shuffle": False}, points=Decimal(10), weight=Decimal(1))
finish(begin(arranged, alice), term="term", votes="b")

# An exam on paper, whose marks are released without the solutions
paper = set_exam("On paper", quiz.uids, mode="paper")
post(ines, f"{home}{paper.pk}/questions/", {"last_event": 0, f"score-{seats['alice']}": "2.5", f"score-{seats['bob']}": 0})
releases.release_marks(paper)

# An exam in a room, in which Cleo changes her device and Dora needs an admission
room = set_exam("Midterm", quiz.uids, mode="room", networks=["127.0.0.0/8"])
while paper_stock.take_turn(room.pk):
    pass
finish(enter(alice), votes="b", word="majority")
finish(enter(bob), votes="a", word="quorum")
items = map_items(enter(cleo, "phone"))
enter(cleo)
assert save_draft(items["votes"], "choice", "b") == save_draft(items["word"], "value", "quorum") == 200
save_draft(items["term"], "value", "epoch", "phone")
assert ResponseEvent.objects.filter(kind="aside").exists()
assert not enter(dora, REMOTE_ADDR="192.0.2.1")
post(ines, f"{home}{room.pk}/live/{seats['dora']}/?do=admit")

# Its rules and its curve
apply(plan_rule(room, "votes", "new_key", to_version=store_key(room, "votes", {"right": "b"})))
apply(plan_rule(room, "term", "drop_item"))
decide(client_of(ines), plan_acceptance(client_of(ines), room, "q-word", "quorum"), "apply")
post(ines, f"{home}{room.pk}/curve/?method=added&amount=10", {"reason": "It was hard."})

# Solved, failed and open puzzles of every family
uids = list(Question.objects.filter(type="puzzle").values_list("uid", flat=True))
at_once = dict.fromkeys(("score_when", "feedback_when", "key_when"), "at_once")
puzzles = set_exam("Puzzles", uids, holds_results=False, **at_once)
VariantStock.objects.update(runs_wanted=0)
variant_stock.order_runs(variant_stock.select_simulated().filter(question__uid__in=uids), 8)
while stock := variant_stock.find_neediest():
    variant_stock.add_run(stock)
hand_in(begin(puzzles, alice), knows=True)
hand_in(begin(puzzles, bob), knows=False)
items = begin(puzzles, dora).items.all()
assert {item.dealt["puzzle"]["name"] for item in items} == {family.name for slug in catalog.slugs() for family in catalog.find(slug).puzzles}
for item in items:
    question = question_store.load_question(item.question_version, item.dealt)
    assert save_draft(item, "moves", question_store.get_question_type(question).key_view(question, item.dealt)["value"]) == 200

# A report to the authors, and a final with one slip and its deciding question
post(emil, f"/ask/?place=page:8.0:{load_shapes()['8.0'].pages[0].id}", {"text": "A word is missing."})
post(ines, f"/mistakes/{HelpRequest.objects.get().pk}/", {"text": "It is corrected."})
post(emil, "/path/end/final/")
hand_in(emil.attempts.get(), knows=True, blank=1)
post(emil, "/path/end/final/", {"decide": ""})
hand_in(emil.attempts.get(is_retry=True), knows=True)

# A run of each new lab version and of the site's own lab, and a cache-aside design
for slug in ("raft", "sharding", "caching", "tradeoffs", "bakery"):
    scenario = max(catalog.find(slug).scenarios, key=lambda scenario: len(scenario.script))
    runs.create(alice, slug, scenario.name, seed=9001)
url = post(alice, "/studio/designs/", {"brief": "shop"}).url
post(alice, f"{url}save/", {"design": plain(ASIDE), "revision": 0}, content_type="application/json")
post(alice, f"{url}run/", {"design": plain(ASIDE)}, content_type="application/json")
post(alice, f"{url}judge/")
work_off("default")
assert Judgement.objects.get().verdict

# A sample class
sample = building.open_sample(ines)
work_off("grading")
assert building.count_students(sample) == building.STUDENTS
assert not Attempt.objects.filter(state="in_progress").exclude(deadline_at=None).exists()
