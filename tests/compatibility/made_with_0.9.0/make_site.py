"""Fills a site that has the course with the kinds of data that are new in release 0.9.0.

Ines teaches two classes, and Adam assists her in the first. Cleo has no class: she grows a shop,
goes on call for it, and works for a client. Dates are in 2024 or 2099, so nothing expires.
"""

import json
from datetime import UTC, date, datetime, timedelta
from decimal import Decimal
from pathlib import Path

from django.conf import settings
from django.contrib.auth.models import Group
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db.models import F
from django.urls import reverse
from django.utils import timezone

from academy.accounts.models import User
from academy.classes import members
from academy.classes.models import JoinMethod, Role, SchoolClass
from academy.gradebook import columns, undecided
from academy.lectures import presenting
from academy.lectures.cues import Cue
from academy.lti import grades
from academy.lti.models import Course, Platform, Score
from academy.lti.protocol import keys
from academy.oncall.forms import format_value
from academy.oncall.models import Night
from academy.planning import editing, removals
from academy.privacy import erasure
from academy.quiz_management import graded_items, scheduling
from academy.quizzes.models import Attempt
from academy.studio.models import Commission, FirstPass
from labs import catalog, runs
from labs.catalog.studio.brief import Brief
from labs.catalog.studio.design import plain, read
from labs.models import Run
from labs.studio import library
from labs.studio.dealt import pools
from lessons.item_bank.task_quizzes import DEALT
from lessons.models import Audience, Draft, Lesson, Quiz
from lessons.publishing import revisions
from lessons.questions.briefs import find_reference
from tests.compatibility.upgraded_site import client_of
from tests.compatibility.upgraded_term import CLASS, LMS, move_lms
from tests.grade_cases import mark
from tests.job_cases import skip_pauses, work_off
from tests.lecture_hall import LESSON
from tests.login_cases import PASSWORD, add_second_factor
from tests.lti_cases import SITE, decide, launch, synced
from tests.lti_platform import INSTRUCTOR, running_lms
from tests.lti_profiles import Canvas
from tests.quiz_source import TRIPS, VOTES, quiz_of
from tests.rule_cases import begin, finish
from tests.slide_pdfs import pdf, slide
from tests.web.learning.small_course import write_lesson

PREVIOUS = Path("../made_with_0.8.0")
PAST, FUTURE = datetime(2024, 1, 8, 12, tzinfo=UTC), datetime(2099, 1, 8, 12, tzinfo=UTC)
ROSTER = """username,name,email,student number
mia,Mia Meier,m.meier@school.example,0012345
otto,Otto Lang,o.lang@school.example,0012346
"""


def post(user, address, fields=None, **options):
    response = client_of(user).post(address, fields, **options)
    assert response.status_code < 400, (address, response.text)
    return response


def send(user, address, **fields):
    return post(user, address, fields, content_type="application/json")


def create_user(name, **fields):
    return User.objects.create_user(name, password=PASSWORD, **fields)


def judge_design(user, url, design, revision=0):
    send(user, f"{url}save/", design=plain(design), revision=revision)
    post(user, f"{url}judge/")
    work_off("default")


def submit_design(attempt, design):
    url = client_of(attempt.user).get(f"/attempts/{attempt.pk}/1/design/").url
    send(attempt.user, f"{url}save/", design=plain(design), revision=0)
    fields = {"do": "submit", "sure": 1, "submit_key": attempt.submit_key}
    post(attempt.user, f"/attempts/{attempt.pk}/submit/", fields)
    for queue in ("grading", "default", "grading"):
        work_off(queue)


revisions.take_file(LESSON + quiz_of(VOTES, TRIPS))
ines = create_user("ines", is_staff=True)
ines.groups.add(Group.objects.get(name="Instructors"))
adam, alice, bob, cleo, dan = map(create_user, ("adam", "alice", "bob", "cleo", "dan"))
school = members.open_class(ines, SchoolClass(name="Spring term", time_zone="Europe/Berlin"))
members.set_role(members.enrol(school, adam, JoinMethod.CODE)[0], Role.ASSISTANT)
for student in (alice, bob, dan):
    members.join_by_code(student, school.join_code)

# Secrets that nothing else below creates
add_second_factor(ines)
post(alice, "/calendar/")

# Ines takes `mia` for Mia Meier, whose link `meier` then brings. Otto waits for a place
post(ines, f"{CLASS}roster/", {"text": ROSTER, "do": "apply"})
line = school.invitations.get(username="mia")
post(ines, f"{CLASS}accommodations/invited/{line.pk}/", {"time_factor": 2, "extra_attempts": 0})
[(_, token)] = members.make_links(school, school.invitations.filter(pk=line.pk))
mia, meier, otto = map(create_user, ("mia", "meier", "otto"))
request, _ = members.join_by_code(mia, school.join_code)
post(ines, f"{CLASS}waiting/let-in/", {"pair": f"{request.pk}:{line.pk}"})
post(meier, f"/classes/invited/{token}/")
members.join_by_code(otto, school.join_code)
assert school.invitations.get(pk=line.pk).claimed_by and school.join_requests.count() == 1


def set_quiz(name, **rules):
    quiz = Quiz.objects.get(name=name)
    return scheduling.set_quiz(school, quiz, rules=rules, points=Decimal(10), weight=Decimal(1))


# A timed quiz, whose due date moves into the past after Alice and Dan have submitted
timed = set_quiz("check-9-1", shuffle=False, time_limit_s=600, due_at=FUTURE, late=[[24, 50]])
for student in (alice, dan):
    finish(begin(timed, student), votes="b")


def answer_late(student):
    """Moves the attempt's start back by an hour, instead of waiting for its deadline."""
    attempt = begin(timed, student)
    Attempt.objects.filter(pk=attempt.pk).update(started_at=F("started_at") - timedelta(hours=1))
    fields = {"q1-choice": "b", "q1-rev": 0, "do": "save"}
    client_of(student).post(f"/attempts/{attempt.pk}/submit/", fields)
    work_off("grading")


# Ines declines Bob's late answer, and Mia's still waits
answer_late(bob)
fields = {"seen_at": timezone.now().isoformat(), "done": 0, "reason": "Too late."}
post(ines, f"{CLASS}quizzes/{timed.pk}/late/accept/", fields)
answer_late(mia)
graded_items.move(timed, due_at=PAST)

# Dan deletes his account, and comes back with a new one
erasure.erase(dan.pk, "deleted the account")
members.join_by_code(create_user("dan"), school.join_code)
assert school.join_requests.get(user__username="dan").vacancies.exists()

# A quiz of the course that asks stand-ins, and that Alice has begun
check = graded_items.grade(school, Quiz.objects.get(name="part-8-0-spof").line, due_at=FUTURE)
begin(check, alice)
assert check.stand_ins

# Two exemptions in Canvas, of which Ines has confirmed Jane's
settings.LTI_PRIVATE_HOSTS = ["localhost"]
with running_lms(Canvas) as lms:
    course = Course.objects.create(
        platform=lms.register_by_hand(SITE, keys.keyset()),
        deployment_id="d-1",
        context_id="c-1",
        title="Distributed Systems",
        school_class=school,
        line_items_url=f"{lms.url}/items",
        members_url=f"{lms.url}/members",
    )
    lms.add("u-ines", "Ines Ito", INSTRUCTOR)
    lms.add("u-jane", "Jane Doe", email="jane@school.example")
    lms.add("u-kim", "Kim")
    lms.add_link({"title": "Lab", "custom": {"page": "/labs/raft/"}})
    browser = client_of(ines)
    launch(browser, lms, "u-ines", account="this")
    Platform.objects.update(auth_url=f"{lms.url}/api/lti/authorize_redirect")
    synced(course)
    talk = columns.add_column(school, title="Talk", points=Decimal(20), weight=Decimal(1))
    for name in ("jane", "kim"):
        decide(talk, name, None, "exempt")()
    grades.start(course, talk)
    skip_pauses()
    work_off("default")
    hers = Score.objects.get(member__identity__user__username="jane")
    post(ines, f"{CLASS}lms/{course.pk}/", {"excused": hers.pk})
    assert sorted(Score.objects.values_list("state", flat=True)) == ["excuse", "excused"]
move_lms(lms.url, LMS)

# Ines counts the talk's empty cells as 0, and Adam asks her to exempt Bob from a paper
mark(talk, alice, 18)
mark(talk, mia, 12)
[group] = undecided.list_groups(school)
undecided.decide_group(school, group.digest, "zero", actor=ines)
paper = set_quiz("midterm", mode="paper")
undecided.ask_for_exemptions(paper.column, [bob.pk], actor=adam)
assert [group.cause for group in undecided.list_groups(school)] == ["exemption_asked"]

# A page that leaves the plan of Bob's other class before it opens
revisions.take_file(write_lesson("9.2"))
Lesson.objects.filter(number="9.2").update(audience=Audience.DATED)
seminar = members.open_class(ines, SchoolClass(name="Seminar", time_zone="Europe/Berlin"))
members.join_by_code(bob, seminar.join_code)
term = editing.start(seminar, None, date(2024, 1, 8), 1)
editing.add(seminar, term.weeks[0].pk, ["page:9.2/a", "page:9.2/b"])
editing.set_dates(seminar, "page:9.2/b", None, FUTURE, FUTURE + timedelta(days=7))
removals.remove(seminar, ["page:9.2/b"])

# A lecture that stands at 3 s
lecture = presenting.begin(ines, school, ("raft", "steady"))
position = {"t_us": 3_000_000, "speed": 2, "playing": True, "scenario": "steady"}
presenting.give_cue(lecture, Cue(lecture=lecture.pk, run=lecture.run_id, **position))

# Two drafts whose imports nobody has reviewed
deck = pdf(slide("Leases"), slide("Exam answers", "half time"), slide("Speaker notes", "smile"))
notes = b"# Quorums\n\nHow many of five?\n\nAnswer: a trio\n\nAnd of seven?<!-- a quartet -->\n"
for name, data in (("leases.pdf", deck), ("quorums.md", notes)):
    fields = {"file": SimpleUploadedFile(name, data), "upload": 1, "audience": Audience.EVERYONE}
    post(ines, reverse("admin:lessons_lesson_upload"), fields)
assert [bool(draft.lesson.recent_imports) for draft in Draft.objects.all()] == [True, True]

# A run of each new lab version, and Bob's copy of one that Adam has shared
versions = json.loads((PREVIOUS / "lists/lab_versions.json").read_text())
for slug in catalog.slugs():
    lab = catalog.find(slug)
    if not any(line.startswith(f"{slug} {lab.version} ") for line in versions):
        runs.create(alice, slug, lab.scenarios[-1].name, seed=9001)
send(adam, f"/runs/{runs.create(adam, 'raft', 'steady', seed=9).pk}/share/")
shared = Run.objects.get(share_key__isnull=False)
send(bob, f"/runs/{shared.pk}/copy/", key=shared.share_key)

# Dealt briefs for marks: Alice's result is held back, and Bob is still at work
dealt = graded_items.grade(school, DEALT, due_at=FUTURE)
dealt.holds_results = True
dealt.save(update_fields=["holds_results"])
attempt = begin(dealt, alice)
submit_design(attempt, find_reference(attempt.items.get().dealt))
assert Attempt.objects.get(pk=attempt.pk).awaits_result
client_of(bob).get(f"/attempts/{begin(dealt, bob).pk}/1/design/")


def pass_commission(url):
    design = Commission.objects.first().design
    story = read(design.brief, Brief).story
    instance = next(one for one in pools.list_practice() if one.make_brief().story == story)
    judge_design(cleo, url, instance.make_witness(), design.revision)


# Cleo passes her client's brief and its change, and writes her decision down
url = post(cleo, "/studio/briefs/client/", {"easy": ""}).url
pass_commission(url)
post(cleo, f"{url}change/")
pass_commission(url)
decision = {"choice": "More cores.", "rejected": "A second cache.", "cost": "A larger bill."}
post(cleo, f"{url}decision/", decision | {"technology": "PostgreSQL"})
assert Commission.objects.get().rejected

# Her next client is waiting to tell her of the change
pass_commission(post(cleo, "/studio/briefs/client/", {"easy": ""}).url)
assert Commission.objects.first().stage == "passed"

# She passes a chapter, names the alternative that she rejected, and shares the design
url = post(cleo, "/studio/designs/", {"brief": "shop-6"}).url.partition("#")[0]
judge_design(cleo, url, library.reference("shop-6"))
assert FirstPass.objects.filter(user=cleo, slug="shop-6").exists()
decision = {"choice": "I queue the work.", "rejected": "Bigger machines.", "cost": "Mail is late."}
post(cleo, "/studio/shop/shop-6/compare/", decision)
post(cleo, f"{url}share/")


def play_night():
    """Cleo applies the mitigation that the search has found."""
    post(cleo, "/on-call/incidents/your-shop/search/")
    work_off("default")
    night = Night.objects.last()
    url = night.shift.get_absolute_url()
    work_off("live")
    mitigation = night.shift.plan.mitigation
    fields = {f"{one.of}.{one.name}": format_value(one.value) for one in mitigation}
    post(cleo, f"{url}act/", fields | {"what": "set", "turn": 0})
    work_off("live")
    post(cleo, f"{url}end/")
    work_off("default")
    return night, url


# She repairs her shop after one night, and accepts the risk of another
night, url = play_night()
board = client_of(cleo).get(f"{url}repair/").context["workspace"].url
judge_design(cleo, board, night.found.repair)
night, url = play_night()
post(cleo, f"{url}accept/", {"risk": "It happens once in ten years."})
assert [(bool(one.repair), bool(one.risk)) for one in Night.objects.all()] == [(1, 0), (0, 1)]

# She finds the limits of the repaired shop, and shares all of it
post(cleo, "/studio/shop/shop-6/limits/")
work_off("default")
post(cleo, "/path/end/share/", {"part": ["shop", "decisions", "nights"], "name": "Cleo M."})
