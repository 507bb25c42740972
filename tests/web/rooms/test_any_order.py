"""Staff act in a random order, and after each step every page agrees with `standing_model`."""

import csv
import random
import re
from collections import Counter
from dataclasses import replace
from decimal import Decimal

import pytest
from bs4 import BeautifulSoup
from django.test import Client
from django.utils import timezone

from academy.exams.invigilation.student_actions import ACTIONS
from academy.gradebook import consistency
from academy.gradebook.models import GradebookEvent
from academy.grants import missed_work
from academy.help_requests.models import HelpRequest
from academy.lti import outbox
from academy.lti.models import Identity, LineItem, Platform
from academy.planning.terms import WEEK
from academy.quiz_management import curving, releases
from academy.quizzes.models import Outage
from academy.quizzes.schedules.curves import Curve
from tests.grant_steps import grant
from tests.job_cases import work_off
from tests.tiers import repeats, sample
from tests.web.planning import graded_work
from tests.web.rooms import room_steps as steps
from tests.web.rooms.standing_model import Exam, Paper, Rules, Student

STEPS_MIN, STEPS_MAX = 30, 200
WEIGHTS = {"begin": 4, "submit": 3, "reopen": 3, "make_up": 2, "mark": 2, "release": 0.2}
WORDS = {  # by outcome, on the home page and in Progress
    "open": ("due next", "not done"),
    "missed": ("missed", "missed"),
    "done": ("done", "done"),
    "excused": ("excused", "excused"),
}


class Days:
    """Each method `do_…` takes one step, both on the site and in the model."""

    def __init__(self, seed, schedule, staff, devices):
        self.random, self.schedule, self.staff = random.Random(seed), schedule, staff
        self.devices, self.exam, self.now, self.done = devices, Exam(), 0, Counter()
        self.models = {user: Student(self.exam) for user in devices}
        self.base = f"/classes/{schedule.school_class_id}/"

    def list_possible(self, model):
        if not self.now:
            return ["factor"]  # it may never be possible again
        latest = (model.counting or model.excluded)[-1:]
        is_idle = not any(other.running for other in self.models.values())
        conditions = {
            "begin admit unadmit": model.can_begin,
            "submit end time time_for_all give_back review": model.running,
            "mark_answer excuse_answer reply": model.counting and not model.running,
            "clear_answer": any(
                p.second_mark is not None for p in model.counting[-1:] if p.ended_at
            ),
            "own_rules": not (model.running or model.rules[-1].is_make_up),
            "usual_rules": (model.rules[-1].attempts > 1 or model.has_make_up)
            and not model.running,
            "open": not self.exam.is_open,
            "reopen void": model.counting and not model.running,
            "go_back": latest and (model.running or latest[0]).earlier,
            "restore": model.excluded,
            "make_up": not model.running,
            "mark curve": True,
            "lift": model.decision not in (None, "exempt"),
            "excuse": model.decision != "exempt",
            "unexcuse": model.decision == "exempt",
            "close": self.exam.is_open and is_idle,
            "release_marks": not self.exam.shows,
            "release": self.exam.shows != "solutions",
            "hide": self.exam.shows,
        }
        return [name for names, holds in conditions.items() if holds for name in names.split()]

    def take_step(self):
        """A step that has been rare so far is more likely."""
        options = [
            (user, name) for user in self.models for name in self.list_possible(self.models[user])
        ]
        weights = [WEIGHTS.get(name, 1) / 10 ** self.done[name] for _, name in options]
        [(self.user, name)] = self.random.choices(options, weights)
        self.model, self.device = self.models[self.user], self.devices[self.user]
        self.now += 1
        self.done[name] += 1
        print(self.now, self.user, name)
        getattr(self, f"do_{name}")()
        work_off("grading")
        papers = [paper for model in self.models.values() for paper in model.papers]
        if self.exam.shows == "solutions" and any(paper.ended_at for paper in papers):
            self.exam.has_leaked = True

    def act(self, action, **fields):
        reply = steps.act(self.staff, self.schedule, self.user, action, reason="Why.", **fields)
        assert reply.status_code == 200, reply.json()

    def act_on(self, paper, action, route="do", prefix="", lift="", **fields):
        """On Live, or on the attempt's own page."""
        if self.random.random() < 0.5:
            return self.act(action, lift=lift, **fields)
        url = f"{self.base}quizzes/{self.schedule.pk}/attempts/{self.find(paper).pk}/{route}/"
        fields = {prefix + name: value for name, value in (fields | {"reason": "Why."}).items()}
        assert self.staff.post(url, fields | {"do": action, "lift": lift}).status_code == 302
        return None

    def find(self, paper):
        return self.user.attempts.get(number=paper.number)

    def choose_lift(self):
        if self.model.decision is None or self.random.random() < 0.6:
            return ""
        self.model.decision = None
        return steps.read_lift(self.staff, steps.locate(self.schedule, self.user))

    def choose_lift_in_grant(self):
        """A grant always takes the place of an excuse."""
        if self.model.decision != "exempt" and self.random.random() < 0.6:
            return ""
        self.model.decision = None
        return "on"

    def grant(self, **fields):
        assert "Nothing was changed" not in grant(self.staff, self.user, self.schedule, **fields)

    def enter(self, code):
        assert steps.QUESTION in steps.enter(self.device, self.schedule, code)

    def add_rules(self, rules=None, **changes):
        self.model.rules.append(replace(rules or self.model.rules[-1], since=self.now, **changes))

    def do_begin(self):
        self.enter(steps.read_own_code(self.staff, self.schedule, self.user))
        self.model.papers.append(Paper(len(self.model.papers) + 1))

    def do_admit(self):
        self.act("admit")
        self.enter("")
        self.model.papers.append(Paper(len(self.model.papers) + 1))

    def do_unadmit(self):
        self.act("admit")
        self.act("unadmit")
        assert steps.QUESTION not in steps.enter(self.device, self.schedule, "")

    def do_submit(self):
        paper, percent = self.model.running, self.random.choice([0, 50, 100])
        steps.answer(self.device, self.find(paper), percent)
        paper.is_exposed |= self.exam.has_leaked and percent != paper.percent
        if paper.percent is None or (percent == 100) != (paper.percent == 100):
            paper.second_mark = None  # it stays only with its answer
        paper.percent, paper.ended_at = percent, self.now

    def do_end(self):
        self.act_on(self.model.running, "end")
        self.model.running.ended_at = self.now

    def do_time(self):
        self.act_on(self.model.running, "time", "extend", "extra-", minutes=1)
        if not self.model.running.earlier:
            self.add_rules()

    def do_time_for_all(self):
        url, fields = f"{steps.locate(self.schedule)}time/", {"minutes": 1, "reason": "Why."}
        self.extend_all(url, url, fields)

    def do_give_back(self):
        Outage.objects.create(start=timezone.now(), end=timezone.now())
        url = f"{self.base}quizzes/{self.schedule.pk}/late/"
        fields = {"outage-to_return": 2, "outage-reason": "Why.", "done": 0}
        self.extend_all(url, f"{url}give-back/", fields)

    def extend_all(self, page, url, fields):
        writing = [model for model in self.models.values() if model.running]
        self.take_offer(self.staff.get(page), [m for m in writing if m.decision is not None])
        assert self.staff.post(url, fields | {"seen_at": timezone.now()}).status_code == 302
        for model in writing:
            if not model.running.earlier:
                model.rules.append(replace(model.rules[-1], since=self.now))

    def take_offer(self, page, outranked):
        assert steps.lift_offered(self.staff, page) == len(outranked)
        for model in outranked:
            model.decision = None

    def do_review(self):
        """The student changes device, and the first one still sends an answer."""
        first, attempt = self.device, self.find(self.model.running)
        self.device = self.devices[self.user] = Client()
        self.device.force_login(self.user)
        self.enter(steps.read_own_code(self.staff, self.schedule, self.user))
        assert steps.save(first, attempt, f"word {self.now}") == 410
        self.act("review", seen_at=timezone.now())

    def do_reply(self):
        paper = self.model.counting[-1]
        self.device.post(f"/ask/?place=attempt:{self.find(paper).pk}:2", {"text": "Why?"})
        asked, lift = HelpRequest.objects.get(closed_at=None), self.choose_lift()
        self.act("reply", request=asked.pk, text="So.", audience="student", points=0.2, lift=lift)
        paper.second_mark = 0.2

    def do_mark_answer(self, do="mark", mark=1):
        paper = self.model.counting[-1]
        url = f"{self.base}quizzes/{self.schedule.pk}/attempts/{self.find(paper).pk}/mark/2/"
        fields = {"do": do, "q2-points": 1, "q2-reason": "Why."}
        assert self.staff.post(url, fields).status_code == 302
        paper.second_mark = mark

    def do_excuse_answer(self):
        self.do_mark_answer("excuse", "excused")

    def do_clear_answer(self):
        self.do_mark_answer("clear", None)

    def do_curve(self):
        self.exam.curve = 5 - self.exam.curve
        curve = Curve(added=Decimal(self.exam.curve))
        curving.set_curve(self.schedule, curve, actor=None, reason="Why.")

    def do_own_rules(self):
        attempts = self.model.rules[-1].attempts + 1
        self.grant(extra_attempts=attempts - 1, lift=self.choose_lift_in_grant())
        self.add_rules(attempts=attempts)

    def do_usual_rules(self):
        self.grant(do="back")
        self.add_rules(Rules())
        if self.model.decision == "exempt":
            self.model.decision = None

    def do_open(self):
        steps.change_rules(self.schedule, closes_at=timezone.now() + 300 * steps.MINUTE)
        self.exam.is_open = True

    def do_factor(self):
        self.grant(time_factor="1.1")
        self.add_rules()

    def do_reopen(self):
        paper, number = self.model.counting[-1], len(self.model.papers) + 1
        self.act_on(paper, "reopen", "reopen", "reopen-", self.choose_lift(), minutes=30)
        self.model.papers.append(replace(paper, number=number, earlier=paper, ended_at=None))
        paper.counts = False
        page = self.device.get(f"/attempts/{self.find(paper).pk}/", follow=True).text
        assert (steps.QUESTION not in page) == self.exam.has_leaked
        if self.exam.has_leaked:
            self.enter(steps.read_own_code(self.staff, self.schedule, self.user))

    def do_go_back(self):
        paper = self.model.running or (self.model.counting or self.model.excluded)[-1]
        self.act_on(paper, "go_back")
        paper.counts, paper.earlier.counts, paper.ended_at = False, True, paper.ended_at or self.now

    def do_void(self):
        self.act_on(self.model.counting[-1], "void")
        self.model.counting[-1].counts = False

    def do_restore(self):
        self.act_on(self.model.excluded[-1], "restore")
        self.model.excluded[-1].counts = True

    def do_make_up(self):
        lift = self.choose_lift_in_grant()
        done = steps.set_make_up(self.staff, self.schedule, self.user, lift=lift)
        assert ("hides any result" in done) == (self.model.decision is not None)
        assert ("could be copied" in done) == self.exam.has_leaked
        attempts = max(self.model.rules[-1].attempts, len(self.model.counting) + 1)
        self.add_rules(attempts=attempts, is_make_up=True)

    def do_mark(self):
        self.model.decision, self.model.decided_at = self.random.choice([0, 0, 70]), self.now
        steps.decide_cell(
            self.staff, self.schedule, self.user, "override", points=self.model.decision
        )

    def do_excuse(self):
        self.grant(excuse="on")
        self.model.decision, self.model.decided_at = "exempt", self.now

    def do_lift(self):
        self.act("unexcuse" if self.model.decision == "exempt" else "lift")
        self.model.decision = None

    do_unexcuse = do_lift

    def do_close(self):
        steps.change_rules(self.schedule, closes_at=timezone.now() - 300 * steps.MINUTE)
        self.exam.is_open = False

    def do_release(self, do="release", shows="solutions"):
        asks = any(
            model.running or model.is_awaited or (model.decision is None and not model.counting)
            for model in self.models.values()
        )
        assert steps.release(self.staff, self.schedule, do).status_code == (200 if asks else 302)
        steps.release(self.staff, self.schedule, do, sure=1)
        self.exam.shows = shows

    def do_release_marks(self):
        self.do_release("marks", "marks")

    def do_hide(self):
        steps.release(self.staff, self.schedule, "back")
        self.exam.shows = ""

    def name(self, trait):
        return [user.username for user, model in self.models.items() if getattr(model, trait)]

    def check_standings(self):
        rows = dict(self.staff.get(f"{steps.locate(self.schedule)}rows/").json()["rows"])
        for user, model in self.models.items():
            row = rows[user.memberships.get().pk].lower()
            assert re.search(r'data-groups="(\w+)', row)[1] == model.group
            assert ("later work does not count" in row) == model.has_hidden_work
            assert ("after the solutions" in row) == model.is_exposed
        self.schedule.refresh_from_db()
        turnout = releases.count_turnout(self.schedule)
        assert (turnout.writing, turnout.expected) == (
            self.name("running"),
            self.name("is_awaited"),
        )
        findings = [self.name("is_undecided"), self.name("is_exposed")]
        assert steps.list_findings(self.schedule) == findings

    def check_grades(self):
        grades = [model.cell for model in self.models.values()]
        grid = self.staff.get(f"{self.base}gradebook/").text.partition("<tbody")[2]
        rows = grid.partition("</tbody")[0].split("<tr")[1:]
        assert [read_number(row.rpartition("<td")[2].partition(">")[2]) for row in rows] == grades
        export = self.staff.get(f"{self.base}gradebook/grades.csv").getvalue().decode()
        heads, *lines = csv.reader(export.splitlines())
        at = next(at for at, head in enumerate(heads) if head.startswith("Midterm"))
        assert [read_number(line[at]) for line in lines] == grades
        item = LineItem.objects.get()
        outbox.update(LineItem.objects.all())
        scores = dict(item.scores.values_list("member__identity__user", "points"))
        for user, model in self.models.items():
            shown = model.cell if self.exam.shows else None
            assert scores.get(user.pk) == shown
            page = self.devices[user].get(f"{self.base}marks/")
            assert page.status_code == (302 if model.running else 200)
            if not model.running:
                mark = BeautifulSoup(page.text, "html.parser").select_one(".mark-number")
                assert read_number(mark.text) == shown

    def check_progress(self):
        """Of the student of this step. The home page of one who is writing leads to their exam."""
        at_home, in_progress = WORDS[self.model.outcome]
        assert graded_work.read_progress(self.staff, self.user) == in_progress
        if not self.model.running:
            assert graded_work.read_home(self.device) == at_home
        today = timezone.now().date()
        [work] = missed_work.list_missed(self.user.memberships.get(), today - WEEK, today + WEEK)
        assert (work.has_mark, work.is_excused) == (self.model.has_mark, at_home == "excused")


def read_number(text):
    return int(match[0]) if (match := re.match(r"\d+", text)) else None


def connect_lms(schedule, users):
    course = Platform.objects.create().courses.create(school_class=schedule.school_class)
    course.line_items.create(column=schedule.column)
    for user in users:
        identity = Identity.objects.create(subject=user.username, user=user)
        course.members.create(identity=identity, role="student")


@pytest.mark.parametrize("seed", sample(range(repeats(4, 100)), 1))
def test_every_page_agrees_with_the_model(sealed, ines, alice, bob, as_user, seed):
    connect_lms(sealed, [alice, bob])
    graded_work.start_plan(sealed.school_class)
    days = Days(seed, sealed, ines, {user: as_user(user) for user in (alice, bob)})
    wanted = {name.removeprefix("do_") for name in dir(days) if name.startswith("do_")}
    assert ACTIONS.keys() - wanted == {"match", "mismatch"}  # which need a roster
    logged = set()
    while days.now < STEPS_MIN or wanted - days.done.keys():
        assert days.now < STEPS_MAX, wanted - days.done.keys()
        days.take_step()
        days.check_standings()
        days.check_grades()
        days.check_progress()
        before, logged = logged, {*GradebookEvent.objects.all(), *sealed.room_events.all()}
        assert before <= logged
    assert consistency.check_class(sealed.school_class).differences == []
