"""Variants and shared questions over time: practice beside an exam, corrections and old tabs."""

import re

import pytest
from bs4 import BeautifulSoup
from django.test import Client

from academy.gradebook import cell_values
from academy.insight import measures
from academy.quiz_management import notices
from academy.quizzes.attempts import lifecycle
from academy.quizzes.marking import accepted_answers, marks, mastery
from academy.quizzes.models import QuizSchedule
from academy.quizzes.regrades import modes, question_changes, requests
from academy.site.refusals import Refused
from lessons.content.text import parse
from lessons.item_bank import borrowing, dealing, selection
from lessons.item_bank.dealing import Purpose
from lessons.models import Lesson, Question, QuestionVersion, Quiz
from lessons.publishing import revisions
from lessons.questions.model import VARIANT
from lessons.questions.types import ordering
from tests.job_cases import work_off
from tests.quiz_source import LONG, ORDER, TRIPS, VOTES, quiz_of
from tests.web.schedules.quiz_steps import publish_as

CHOICE = """\
:::{question} q-half
:type: single
:points: 1
:let-n: 6..60 by 2
What is a majority of {{ n }}?

- [x] {key} {{ n / 2 }}
- [ ] {more} {{ n / 2 + 1 }}
- [ ] {all} {{ n }}
:::
"""


@pytest.fixture
def publish(lesson_source, instructor):
    return lambda *blocks, **pick: publish_as(
        instructor, lesson_source(extra=quiz_of(*blocks, **pick))
    )


@pytest.fixture
def school(db, taught, alice):
    return taught(alice)


def set_quiz(school, quiz=None, **rules):
    quiz = quiz or Quiz.objects.get(name="check-9-1")
    schedule = QuizSchedule.objects.create(quiz=quiz, school_class=school, shuffle=False, **rules)
    cell_values.add_schedule(schedule)
    return schedule


def load_version(uid="q-trips"):
    return Question.objects.get(uid=uid).current


class Tab:
    def __init__(self, user, school=None, quiz="check-9-1"):
        self.attempt = lifecycle.begin(user, Quiz.objects.get(name=quiz), school)
        self.url, self.client = f"/attempts/{self.attempt.pk}/", Client()
        self.client.force_login(user)
        self.page = BeautifulSoup(self.client.get(self.url).text, "html.parser")
        self.prompt = self.page.select_one("#q1-prompt").text
        self.numbers = [int(number) for number in re.findall(r"\d+", self.prompt)]
        self.versions = [item.question_version for item in self.attempt.items.all()]
        self.uids = [version.question.uid for version in self.versions]

    @property
    def one_way(self):
        return self.numbers[0] * self.numbers[1]

    def post(self, path, value="", **more):
        rev = self.page.select_one("[name=q1-rev]")["value"]
        return self.client.post(self.url + path, {"q1-value": value, "q1-rev": rev} | more)

    def submit(self, value="", **more):
        self.post("submit/", value, sure="1", submit_key=self.attempt.submit_key, **more)
        work_off("grading")
        return marks.graded([self.attempt])[self.attempt.pk][0]


@pytest.mark.quick
def test_a_student_is_marked_and_answered_with_their_own_numbers(publish, alice):
    publish(TRIPS)
    tab = Tab(alice)
    assert "return trip" not in str(tab.page)
    assert tab.attempt.items.get().seed not in str(tab.page)
    assert "You forgot the return trip." in tab.post("1/check/", tab.one_way).text
    assert Tab(alice).submit(2 * tab.one_way).grade.fraction == 1
    publish(TRIPS.replace("11..99", "100..200"))
    review = tab.client.get(tab.url).text
    assert tab.prompt.strip() in review
    assert f"Each call takes {2 * tab.numbers[1]} ms." in review


def test_practice_and_marks_never_share_a_variant_even_after_an_edit(publish):
    few = TRIPS.replace("11..99", "11..15")

    def collect(purpose):
        version = load_version()
        return {str(dealing.deal(version, str(n), purpose)[VARIANT]["values"]) for n in range(100)}

    publish(few)
    practice = collect(Purpose.PRACTICE)
    publish(few.replace("How long", "For how long"))
    for_marks = collect(Purpose.MARKS)
    assert practice.isdisjoint(for_marks)
    assert len(practice | for_marks) > 25


def test_an_exam_deals_other_variants_and_closes_practice_only_to_its_writers(
    publish, school, alice, bob
):
    publish(TRIPS, VOTES)
    set_quiz(school)
    graded, practice = Tab(alice, school), Tab(bob)
    assert graded.uids == sorted(practice.uids) == ["q-trips", "q-votes"]
    for tab, purpose in (graded, Purpose.MARKS), (practice, Purpose.PRACTICE):
        variant = dealing.get_variant_id(
            tab.attempt.items.get(question_version=load_version()).dealt
        )
        assert dealing.find_purpose(load_version().question, variant) == purpose
    with pytest.raises(Refused, match="Submit your exam first"):
        Tab(alice)


def test_an_exam_follows_a_correction_but_not_new_points(publish, school, alice):
    publish(TRIPS, VOTES)
    set_quiz(school, Quiz.objects.create(name="exam", slots=Quiz.objects.get().slots))
    publish(TRIPS.replace("How long", "For how long"), VOTES.replace(":points: 1", ":points: 5"))
    assert [version.n for version in Tab(alice, school, "exam").versions] == [2, 1]


def test_a_new_scoring_rule_does_not_reach_a_quiz_that_is_set(
    publish, school, alice, lesson_source
):
    publish(ORDER)
    QuestionVersion.objects.update(rule=ordering.FORMER_RULE, sha256="")
    set_quiz(school)
    revisions.take_file(lesson_source(extra=quiz_of(ORDER, VOTES)))
    kept, current = Tab(alice, school).versions[0], load_version("q-order")
    assert kept.rule == ordering.FORMER_RULE != current.rule
    assert question_changes.changes(kept, current) == []


@pytest.mark.quick
def test_an_old_tab_is_judged_by_its_own_variant_and_earns_nothing(publish, alice):
    publish(TRIPS)
    old = Tab(alice)
    old.post("1/again/")
    assert Tab(alice).numbers != old.numbers
    assert "1 of 1" in old.post("1/check/", 2 * old.one_way).text
    assert "does not count" in old.post("1/draft/", 2 * old.one_way).json()["heard"]
    row = old.submit(2 * old.one_way)
    assert (row.final.answer, row.grade.fraction) == (None, 0)


@pytest.mark.parametrize(("delays", "share"), [("11..99", 1), ("11", 0)])
def test_only_a_fresh_variant_counts_after_a_key_was_shown(publish, alice, delays, share):
    publish(TRIPS.replace("2..9", "2").replace("11..99", delays))
    Tab(alice).post("1/check/", 1)
    Tab(alice).post("1/again/")
    tab = Tab(alice)
    tab.submit(2 * tab.one_way)
    assert [result.share for result in mastery.answers(alice)] == [share]


def test_a_regrade_keeps_the_values_and_corrects_the_formula(publish, school, alice):
    publish(TRIPS.replace("2 * calls", "3 * calls"))
    set_quiz(school)
    tab = Tab(alice, school)
    row = tab.submit(2 * tab.one_way)
    assert row.grade.fraction == 0
    publish(TRIPS.replace("2 * calls", "3 * calls").replace("11..99", "100..200"))
    assert not requests.offered(school)
    publish(TRIPS)
    assert [offer.what for offer in requests.offered(school)] == ["key"]
    assert modes.judge(row, "new_key", load_version()).fraction == 1
    publish(TRIPS.replace("calls", "hops"))
    kept = modes.judge(row, "new_key", load_version())
    assert (kept.left, kept.fraction) == (modes.UNJUDGED, 0)
    assert "needs the value hops" in kept.note


def test_a_computed_choice_hides_its_id_and_is_regraded_by_its_value(publish, school, alice):
    publish(CHOICE)
    set_quiz(school)
    tab = Tab(alice, school)
    values = {row.label.text: row.input["value"] for row in tab.page.select(".option")}
    assert list(values.values()) == ["1", "2", "3"]
    row = tab.submit(**{"q1-choice": values[str(tab.numbers[0] // 2 + 1)]})
    assert (row.final.answer, row.grade.fraction) == ("more", 0)
    publish(CHOICE.replace("n / 2 + 1", "n/2").replace("n / 2", "floor(n/2) + 1"))
    assert modes.judge(row, "new_key", load_version("q-half")).fraction == 1
    publish(CHOICE.replace("{{ n / 2 }}", "{{ n * 2 }}"))
    assert "not among the choices" in modes.judge(row, "new_key", load_version("q-half")).note


def test_one_mistake_is_one_row_whatever_the_numbers(publish, taught, person):
    publish(TRIPS)
    students = [person(f"student{n}") for n in range(10)]
    school = taught(*students)
    schedule = set_quiz(school)
    for tab in (Tab(student, school) for student in students):
        tab.submit(tab.one_way)
    (line,) = measures.of_quiz(schedule).questions[0].tables[0].lines
    assert (line.count, line.right) == (10, False)
    assert "You forgot the return trip." in line.label


def test_right_choices_are_one_row_whichever_was_right(publish, taught, person):
    answers = "- [if n % 4] {a} Odd\n- [if n % 4 == 0] {b} Even\n:::\n"
    publish(CHOICE.partition("- [x]")[0] + answers)
    students = [person(f"student{n}") for n in range(10)]
    school = taught(*students)
    schedule = set_quiz(school)
    for n, tab in enumerate(Tab(student, school) for student in students):
        values = {row.label.text: row.input["value"] for row in tab.page.select(".option")}
        tab.submit(
            **{"q1-choice": values["Odd" if bool(tab.numbers[0] % 4) == (n < 7) else "Even"]}
        )
    right, *wrong = measures.of_quiz(schedule).questions[0].tables[0].lines
    assert (right.count, right.right, sum(line.count for line in wrong)) == (7, True, 3)


def test_an_accepted_answer_holds_only_for_its_variant(publish, alice):
    publish(TRIPS)
    row = Tab(alice).submit(1)
    before = accepted_answers.compute_fingerprint(row)
    row.item.dealt[VARIANT]["id"] = "another"
    assert accepted_answers.compute_fingerprint(row) != before


def test_a_corrected_wording_has_each_students_values(publish, school, alice):
    publish(TRIPS)
    schedule, version = set_quiz(school), load_version()
    calls, delay = Tab(alice, school).numbers
    assert not notices.WordingForm(schedule, version, {"text": "Take 3 calls."}).is_valid()
    form = notices.WordingForm(schedule, version, {"text": "{{ calls }} times {{ delay }}?"})
    assert form.is_valid()
    notices.send(schedule, form.notice(), author=None)
    assert f"{calls} times {delay}?" in Tab(alice, school).prompt


def test_draws_never_share_a_question_or_run_short():
    assert selection.divide_candidates([["a", "b"], ["a"]]) == [["b"], ["a"]]
    with pytest.raises(selection.Shortage) as shortage:
        selection.divide_candidates([["a", "b"], ["a"]], pinned=["a"])
    assert shortage.value.position == 1


def test_a_lesson_asks_and_draws_public_questions_of_the_bank(publish, lesson_source, alice):
    def write(options):
        return lesson_source().replace("9.1", "9.2") + f"\n::::{{quiz}} recap\n{options}\n::::\n"

    publish(TRIPS, LONG, VOTES)
    revisions.take_file(write(":ask: q-long\n:draw: 1 concept=majority type=numeric pages=9.1"))
    tab = Tab(alice, quiz="recap")
    assert set(tab.versions) == {load_version("q-long"), load_version()}
    tab.submit()
    Question.objects.filter(uid="q-votes").update(is_private=True)
    for options in ":ask: q-votes", ":ask: q-none", ":ask: q-long\n:draw: 2 type=numeric":
        assert len(list(borrowing.check_references(parse(write(options))))) == 1
    revisions.withdraw_lesson(Lesson.objects.get(number="9.1"), 1)
    with pytest.raises(Refused, match="None of its questions"):
        Tab(alice, quiz="recap")
