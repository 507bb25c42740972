"""A seeded term in which staff only ever accept the defaults, against a plain model.

Each week has homework and a private exam. A second class takes them after the first, and the first
is copied for next term in its first week.

Students join late, are absent, get extra time and extensions, and send answers too late. Impostors
claim their places, and they leave for a week or move to a section that has closed. Each has a twin
who does the same but skips one more piece of work. Times are minutes since an exam opened.
"""

import re
from collections import Counter
from dataclasses import dataclass, replace
from datetime import timedelta
from decimal import Decimal
from random import Random
from statistics import mean

import pytest
from bs4 import BeautifulSoup

from academy.classes import join_requests, members, sections
from academy.gradebook import categories, consistency, final_grades, undecided
from academy.planning import copies, section_dates
from academy.quiz_management import graded_items, releases, scheduling
from academy.quizzes import tasks
from academy.quizzes.attempts import lifecycle
from academy.quizzes.attempts.refusals import AttemptOver
from academy.quizzes.schedules import policy
from lessons.content import privacy
from lessons.content.route_lines import Line
from lessons.publishing import revisions
from tests import rule_cases
from tests.clock import travel
from tests.grade_cases import add_marked_column, mark
from tests.job_cases import work_off
from tests.quiz_source import VOTES, quiz_of
from tests.tiers import sample

pytestmark = pytest.mark.django_db
WEEKS, LIMIT, CLOSING, EXTENSION = 3, 20, 25, 600
BEFORE_MARKING, AFTER_MARKING = 1, 6
NUMBER = "70012345"
ESSAY = 2 * WEEKS  # the last piece of work is a column by hand
GIVEAWAYS = ("Two majorities share a server", "Two candidates could", "Three of five is the least")


@dataclass(frozen=True)
class Sitting:
    starts: int
    answers: tuple[str, str]  # "b" is right
    is_extended: bool
    late_by: int  # minutes after the deadline at which the second answer arrives

    def compute_mark(self, is_forgiven):
        """By default, a late answer is accepted, since its student has seen no mark."""
        first, second = (answer == "b" for answer in self.answers)
        return 50 * (first or is_forgiven) + 50 * second


@dataclass(frozen=True)
class Student:
    name: str
    first_week: int
    factor: int
    away_week: int  # they leave before it and return after it, unless it is negative
    moving_week: int  # during whose exam they change section
    # Each week's Sitting, each week's homework, and the essay's points. None where they skip it.
    work: tuple

    def find_closing(self, week):
        sitting = self.work[week]
        return EXTENSION if sitting and sitting.is_extended else CLOSING + LIMIT * (self.factor - 1)

    def find_deadline(self, week):
        return min(self.work[week].starts + LIMIT * self.factor, self.find_closing(week))

    def find_end(self, week):
        """From then on, nobody can ask them this week's questions."""
        sitting = self.work[week]
        if sitting is None:
            return self.find_closing(week)
        return self.find_deadline(week) if sitting.late_by else sitting.starts + 2

    def compute_grade(self, forgiven):
        """`forgiven`: the weeks in which the first question was corrected to full credit."""
        marks = [
            one.compute_mark(week in forgiven) if one else 0
            for week, one in enumerate(self.work[:WEEKS])
            if week >= self.first_week
        ]
        homework = [100 * (one == "b") for one in self.work[WEEKS + self.first_week : ESSAY]]
        kept = sorted([*homework, self.work[ESSAY] or 0])[1:]
        return 0.3 * mean(kept) + 0.7 * mean(marks)


def draw_pair(rng, name, first_week, away_week=-1):
    def draw_sitting():
        is_extended = rng.random() < 0.3
        starts = rng.randrange(100, 500) if is_extended else rng.randrange(1, 20)
        answers = rng.choice("ab"), rng.choice("ab")
        return Sitting(
            starts, answers, is_extended, rng.choice([0, 0, BEFORE_MARKING, AFTER_MARKING])
        )

    attends = [away_week != week >= first_week and rng.random() < 0.85 for week in range(WEEKS)]
    work = [draw_sitting() if is_there else None for is_there in attends]
    work += [*(rng.choice("abb") if is_there else None for is_there in attends), rng.randrange(101)]
    moving_week = rng.choice([week for week in range(first_week, WEEKS) if week != away_week])
    student = Student(name, first_week, rng.choice([1, 2]), away_week, moving_week, tuple(work))
    work[rng.choice([at for at, one in enumerate(work) if one is not None])] = None
    return student, replace(student, name=f"{name}-twin", work=tuple(work))


def press_default(client, address, selector):
    """Sends the first such form as it stands, with its first button. False if there is none."""
    page = client.get(address)
    assert page.status_code == 200, address
    form = BeautifulSoup(page.text, "html.parser").select_one(selector)
    if form is None:
        return False
    fields = {}
    for field in (*form.select("input[name], textarea[name]"), form.select_one("button")):
        is_unticked = field.get("type") in ("checkbox", "radio") and not field.has_attr("checked")
        if field.get("name") and not is_unticked:
            fields.setdefault(field["name"], []).append(field.get("value", field.text.strip()))
    assert client.post(form.get("action") or address, fields).status_code == 302, address
    work_off("grading")
    return True


class Term:
    def __init__(self, school, instructor, person, as_user, rng):
        self.school, self.instructor, self.rng = school, instructor, rng
        self.person, self.as_user = person, as_user
        self.users, self.attempts = {}, {}
        categories.add_defaults(school)

    @property
    def ines(self):
        """A new session, because the other class's weeks outlast any."""
        return self.as_user(self.instructor)

    def wait(self, minutes):
        self.mark_what_has_ended()
        travel(timedelta(minutes=minutes))

    def mark_what_has_ended(self):
        tasks.end_attempts()
        work_off("grading")

    def enrol(self, student):
        """An impostor with their user name comes first, and is let in if the defaults allow it."""
        address, listed = f"{student.name}@school.example", f"{student.name}-listed"
        line = self.school.invitations.create(
            username=listed, email=address, student_number=NUMBER, time_factor=student.factor
        )
        impostor = self.person(listed, email=self.rng.choice(["", "evil@example.org"]))
        user = self.users[student] = self.person(student.name, email=address)
        overview = f"/classes/{self.school.pk}/"
        members.join_by_code(impostor, self.school.join_code)
        page = BeautifulSoup(self.ines.get(overview).text, "html.parser")
        for button in page.select("[aria-labelledby=applicants] .primary"):
            self.ines.post(f"{overview}waiting/let-in/", {"pair": button["value"]})
        assert NUMBER not in self.as_user(impostor).get(overview).text
        members.join_by_code(user, self.school.join_code)
        give = f"[aria-labelledby=conflicts] li:-soup-contains('{address}, gave') form"
        assert press_default(self.ines, overview, give)
        assert NUMBER not in self.as_user(impostor).get(overview).text
        for enrolment in impostor.memberships.all():
            members.leave(enrolment, removed=True)
        for request in self.school.join_requests.all():
            join_requests.decline(self.school, request.pk)
        assert self.school.invitations.get(pk=line.pk).used_by.user == user

    def come_and_go(self, week):
        for student, user in self.users.items():
            if student.away_week == week:
                members.leave(user.memberships.get())
            elif student.away_week == week - 1 >= 0:
                members.join_by_code(user, self.school.join_code)

    def move(self, student, held):
        """Into a section for which this exam has just closed."""
        section = sections.add(self.school, f"For {student.name}")
        closed = policy.now() - timedelta(minutes=LIMIT * (student.factor - 1))
        dates = {"opens_at": closed - timedelta(days=2), "due_at": closed, "closes_at": closed}
        section_dates.change(held, section, dates)
        sent = {"do": "in", "student": self.users[student].memberships.get().pk}
        self.ines.post(f"/classes/{self.school.pk}/sections/{section.pk}/students/", sent)

    def set_week(self, week):
        """The exam gets its real dates when its turn comes."""
        due_at = policy.now() + timedelta(days=30)
        return [
            graded_items.grade(self.school, Line("quiz", f"{kind}-{week}"), due_at=due_at)
            for kind in ("homework", "exam")
        ]

    def do_homework(self, week, homework):
        for student, user in self.users.items():
            if answer := student.work[WEEKS + week]:
                for tried in ("a", answer):
                    attempt = lifecycle.begin(user, homework.quiz)
                    rule_cases.finish(attempt, **{f"own-{week}": tried})
        graded_items.move(homework, due_at=policy.now())

    def play_week(self, week, held):
        opens_at = policy.now()

        def at(minutes):
            return opens_at + timedelta(minutes=minutes)

        rules = {"opens_at": opens_at, "due_at": at(CLOSING), "closes_at": at(CLOSING)}
        rules |= {"time_limit_s": 60 * LIMIT}
        held = scheduling.change(held, rules=rules, points=Decimal(100), weight=held.column.weight)
        events, attempts, minute = [(CLOSING + 1, "", None), (7 * 24 * 60, "", None)], {}, 0
        for student, user in self.users.items():
            if student.moving_week == week:
                events.append((self.rng.randrange(1, CLOSING), "move", student))
            if sitting := student.work[week]:
                ends = student.find_end(week) + sitting.late_by
                events += [(sitting.starts, "begin", student), (ends, "end", student)]
                if sitting.late_by == AFTER_MARKING:
                    events.append((ends - 1, "", None))
                if sitting.is_extended:
                    extension = {"reason": "Ill", "closes_at": at(EXTENSION)}
                    scheduling.override(held, user, actor=self.instructor, **extension)
        for then, what, student in sorted(events, key=lambda event: event[0]):
            if then > minute:
                self.wait(then - minute)
            minute = then
            if what == "begin":
                self.check_keys(attempts, week, minute)  # while no attempt of theirs holds them
                attempts[student] = self.begin(held, student, week)
            elif what == "move":
                self.move(student, held)
            elif what == "end":
                self.end(attempts[student], student.work[week])
            self.check_keys(attempts, week, minute)
        self.mark_what_has_ended()
        press_default(self.ines, self.locate(held, "late"), "form[action$='/accept/']")
        for step in ("marks", "release"):
            self.ines.post(self.locate(held, "release"), {"do": step, "sure": "yes"})
        self.attempts[week] = list(self.school.attempts.filter(quiz=held.quiz, state="graded"))

    def locate(self, held, page):
        return f"/classes/{self.school.pk}/quizzes/{held.pk}/{page}/"

    def shows_keys(self, week):
        """After the instructor has released what Needs you offers. Every paper and mark shows."""
        for held in releases.list_completable(self.school):
            self.ines.post(self.locate(held, "release"), {"do": "omitted"})
        for attempt in self.attempts[week]:
            page = self.as_user(attempt.user).get(f"/attempts/{attempt.pk}/").text
            assert "How many votes" in page and '<b class="mark">' in page
        return set(map(self.sees_key, self.attempts[week]))

    def check_keys(self, attempts, week, minute):
        last = max(student.find_end(week) for student in self.users)
        finished = [student for student in attempts if student.find_end(week) < minute]
        if finished and minute < last:
            assert not self.sees_key(attempts[finished[0]]), f"A key at {minute}, before {last}"

    def begin(self, held, student, week):
        attempt = lifecycle.begin(self.users[student], held.quiz, self.school)
        given = (attempt.deadline_at - attempt.started_at) / timedelta(minutes=1)
        assert given == pytest.approx(
            student.find_deadline(week) - student.work[week].starts, abs=1
        )
        self.save(attempt, "first", student.work[week].answers[0])
        return attempt

    def save(self, attempt, name, answer):
        item = attempt.items.get(question_version__question__uid__startswith=f"q-{name}")
        sent = lifecycle.Sent(answer=answer, base_rev=item.draft_rev)
        lifecycle.save(attempt.pk, attempt.user, item.slot, sent)

    def end(self, attempt, sitting):
        if sitting.late_by:
            with pytest.raises(AttemptOver):
                self.save(attempt, "second", sitting.answers[1])
        else:
            self.save(attempt, "second", sitting.answers[1])
            lifecycle.submit(attempt.pk, attempt.user, attempt.submit_key, {})
        work_off("grading")

    def sees_key(self, attempt):
        page = self.as_user(attempt.user).get(f"/attempts/{attempt.pk}/").text
        return any(words in page for words in GIVEAWAYS)

    def finalise(self):
        address = f"/classes/{self.school.pk}/gradebook/final/"
        for _ in range(4 * len(self.users)):
            if not press_default(self.ines, address, "form:has([name=group])"):
                break
        form = BeautifulSoup(self.ines.get(address).text, "html.parser").select_one(
            "[href*=confirm]"
        )
        assert press_default(self.ines, form["href"], "main form[method=post]")
        grades = final_grades.load_released(self.school)
        return {student: float(grades[user.pk].calculated) for student, user in self.users.items()}


def write_week(week):
    def write_quiz(name, *questions):
        renamed = (VOTES.replace("q-votes", f"q-{one}-{week}") for one in questions)
        return quiz_of(*renamed).replace("check-9-1", f"{name}-{week}")

    homework = re.sub("|".join(GIVEAWAYS), "So", write_quiz("homework", "own"))
    return homework + privacy.make_private(write_quiz("exam", "first", "second"), f"exam-{week}")


@pytest.mark.parametrize("seed", sample(range(8), 1))
def test_two_classes_and_a_copy_with_the_defaults(
    seed, taught, instructor, person, as_user, lesson_source
):
    rng = Random(seed)
    early, late = (Term(taught(name=name), instructor, person, as_user, rng) for name in "AB")
    pairs = {
        early: [draw_pair(rng, "s0", 0), draw_pair(rng, "s1", rng.randrange(1, 3))],
        late: [draw_pair(rng, "s2", 0, away_week=1)],
    }
    forgiven = {term: [week for week in range(WEEKS) if rng.random() < 0.4] for term in pairs}
    for week in range(WEEKS):
        revisions.take_file(lesson_source(f"9.{week + 1}", extra=write_week(week)))
        work = {term: term.set_week(week) for term in pairs}
        if week == 0:
            next_year = policy.now().date() + timedelta(days=365)
            copies.copy(early.school, instructor, name="C", opens_on=next_year, time_zone="UTC")
        for term, (homework, exam) in work.items():
            for student in (one for pair in pairs[term] for one in pair if one.first_week == week):
                term.enrol(student)
            term.come_and_go(week)
            term.do_homework(week, homework)
            term.play_week(week, exam)
            if week in forgiven[term] and term.attempts[week]:
                rule_cases.apply(rule_cases.plan_rule(exam, f"first-{week}", "full_credit"))
            is_free = term is late and week > 0
            assert early.shows_keys(week) | term.shows_keys(week) <= {is_free}
    for term in pairs:
        check_grades(term, pairs[term], forgiven[term], rng)


def check_grades(term, pairs, forgiven, rng):
    essay = add_marked_column(
        term.school, "Essay", {}, category=term.school.categories.get(name="Homework")
    )
    for student, user in term.users.items():
        if student.work[ESSAY] is not None:
            mark(essay, user, rng.randrange(101))
            mark(essay, user, student.work[ESSAY])  # a correction

    groups = undecided.list_groups(term.school)
    away = [entry.enrolment.user for one in groups if one.cause == "away" for entry in one.entries]
    assert Counter(away) == {user: 2 for one, user in term.users.items() if one.away_week >= 0}
    grades = term.finalise()
    assert consistency.check_class(term.school).differences == []
    assert [twin for student, twin in pairs if grades[twin] > grades[student]] == []
    assert grades == pytest.approx({one: one.compute_grade(forgiven) for one in grades}, abs=0.01)
