"""After any sequence of marks, regrades, outages and refusals, the LMS has our latest grade, or the
instructor sees which cell differs, why, and what to do. Once that is done, the LMS has the grade.
"""

import json
import random
import re
from contextlib import suppress
from datetime import timedelta

import pytest
from django.core.management import call_command
from django.utils import timezone

from academy.accounts.models import User
from academy.gradebook import cell_values, grid
from academy.lti import grades, tasks
from academy.site.refusals import Refused
from academy.web.credential_cache import credentials
from lessons.publishing import revisions
from tests.lti_cases import decide, hand_in, pick, read_overview, read_rows, synced
from tests.quiz_source import VOTES, keyed, quiz_of
from tests.tiers import repeats

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
STUDENTS = {"jane": "Jane Doe", "kim": "Kim", "lee": "Lee"}
STEPS = 40
PAUSES_S = (0, 0, 0.2, 0.9, 3, 40, 400)
# The words that name each cause, and what they tell the instructor to do.
ADVICE = {
    "outage": ("The site keeps trying.", "tell the LMS's administrator"),
    "deleted": ("probably deleted", "Send again"),
    "unenrolled": ("no longer enrolled", "Send again"),
    "locked": ("probably locked", "Unlock it"),
    "unpublished": ("probably unpublished", "Send again"),
    "edited": ("changed or overrode", "Send again"),
    "lookup": ("The LMS answered", "The site keeps trying."),
}


class Term:
    """Each method whose name begins with `do_` is one thing that can happen."""

    def __init__(self, seed, lms, columns, lesson_source):
        self.random, self.lms, self.columns = random.Random(seed), lms, columns
        self.lesson_source, self.people = lesson_source, dict(lms.people)
        self.causes = set()  # by name and subject, or by name alone if it concerns everybody

    def take_step(self):
        self.column = self.random.choice(self.columns)
        self.name = self.random.choice(list(STUDENTS))
        self.subject = f"u-{self.name}"
        self.cell = self.lms.cell(self.column.title, self.subject)
        steps = [name for name in dir(self) if name.startswith("do_")]
        steps += ["do_mark"] * 6 + ["do_hand_in", "do_recover"] * 2
        getattr(self, self.random.choice(steps))()

    def do_mark(self):
        decide(self.column, self.name, self.random.randrange(41) / 4)()

    def do_exempt(self):
        decide(self.column, self.name, None, "exempt")()

    def do_lift(self):
        with suppress(Refused):  # nothing was decided by hand
            decide(self.column, self.name, None, "lifted")()

    def do_hand_in(self):
        hand_in(self.columns[0], self.name, self.random.choice("ab"))

    def do_regrade(self):
        source = self.random.choice([quiz_of(VOTES), keyed(quiz_of(VOTES), "a")])
        revisions.take_file(self.lesson_source(extra=source))
        options = ["--class", str(self.column.school_class_id), "--apply", "--reason", "The key"]
        call_command("regrade", "q-votes", *options)

    def do_fail(self):
        status = self.random.choice([401, 429, 502, 503])
        self.lms.instead = lambda *_: (status, "<h1>Sorry</h1>", {})
        self.causes |= {"outage", "lookup"}

    def do_lose_answers(self):
        """The LMS takes the scores, and a proxy reports a timeout."""

        def take_silently(path, body):
            if path.endswith("/scores") and (number := path.split("/")[2]) in self.lms.items:
                score = json.loads(body)
                self.lms.take_score((number, score["userId"]), score)
                return 504, "", {}
            return None

        self.lms.instead = take_silently
        self.causes.add("outage")

    def do_shut_out(self):
        if self.lms.product == "moodle":
            self.lms.blocks_keyset = True
            credentials.clear()  # the access tokens expire
        else:
            self.lms.is_throttling = True
        self.causes |= {"outage", "lookup"}

    def do_recover(self):
        self.lms.instead = lambda *_: None
        self.lms.blocks_keyset = self.lms.is_throttling = False

    def do_unenrol_or_enrol(self):
        if self.lms.people.pop(self.subject, None) is None:
            self.lms.people[self.subject] = self.people[self.subject]
        self.causes.add(("unenrolled", self.subject))

    def do_edit(self):
        if self.cell in self.lms.scores:
            self.lms.edits[self.cell] = 9.99
            self.causes.add(("edited", self.subject))

    def do_restrict(self):
        if self.lms.product == "moodle":
            self.lms.locked ^= {self.cell}
            self.causes.add(("locked", self.subject))
        else:
            self.lms.is_published = not self.lms.is_published
            self.causes.add("unpublished")

    def do_delete_column(self):
        if self.cell and self.random.random() < 0.3:
            del self.lms.items[self.cell[0]]
            self.causes.add("deleted")

    def remove_causes(self):
        self.do_recover()
        self.lms.people, self.lms.edits = dict(self.people), {}
        self.lms.locked, self.lms.is_published = set(), True

    def find_differences(self, column):
        """The students whose share of the points is another one in the LMS."""
        cells = grid.load_class_cells(column.school_class).cells  # an undecided one has no number
        for user in User.objects.filter(username__in=STUDENTS):
            ours = cells.get((user.pk, column.pk), cell_values.EMPTY).fraction
            grade = self.lms.grade(column.title, f"u-{user.username}")
            theirs = grade and grade[0] / grade[1]
            if theirs != (None if ours is None else pytest.approx(float(ours), abs=1e-4)):
                yield user.username

    def is_explained(self, name, row):
        """By something that really happened to this student or to everybody."""
        return any(
            why in row and what in row
            for cause, (why, what) in ADVICE.items()
            if {cause, (cause, f"u-{name}")} & self.causes
        )


@pytest.mark.parametrize("seed", range(repeats(1, 150)))
def test_the_lms_has_the_grade_or_the_instructor_knows_what_to_do(
    lms, course, ines, essay, set_quiz, committed, lesson_source, seed
):
    lms.add("u-lee", "Lee")
    synced(course)
    quiz = set_quiz(attempts_max=None, released_at=timezone.now())
    pick(lms, "/quizzes/check-9-1/")
    committed(lambda: grades.start(course, quiz))
    term = Term(f"{lms.product} {seed}", lms, [quiz, essay], lesson_source)
    lms.delay = timedelta(seconds=term.random.choice([0.05, 0.9, 20]))
    lms.attempts_max = term.random.choice([None, 1, 2])

    def wait(*pauses_s):
        for pause_s in pauses_s:
            committed(tasks.sweep_grades, after_s=pause_s)

    for _ in range(STEPS):
        committed(term.take_step, after_s=term.random.choice(PAUSES_S))
    is_down = term.random.random() < 0.3  # if the last outage has not ended by itself
    if not is_down:
        term.do_recover()
    wait(600, 600, 600, 3600, 86_400, 600)

    for column in term.columns:
        rows = read_rows(ines, course, column)
        for name in term.find_differences(column):
            row = rows[STUDENTS[name]]
            assert term.is_explained(name, row), (name, rows, term.causes)
            if is_down and "not been read back lately" in row:
                continue  # nobody can know what a teacher has changed in an LMS that is down
            assert not row.endswith("Accepted")
            assert re.search("grades? needs? you", read_overview(ines, course))

    term.remove_causes()
    address = f"/classes/{course.school_class_id}/lms/{course.pk}/"
    for column in term.columns:
        committed(lambda column=column: ines.post(address, {"send": column.pk}))
    wait(600, 600)
    assert [list(term.find_differences(column)) for column in term.columns] == [[], []]
    assert not re.search("grades? needs? you", read_overview(ines, course))
    assert len(lms.items) == 2
