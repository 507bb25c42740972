"""Corrections on paper and in next term's class. The midterm has 8 points: 4 for the votes, 2 for
the word and 2 for the sum.
"""

import re
from decimal import Decimal
from itertools import product

import pytest
from bs4 import BeautifulSoup
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone

from academy.classes import members
from academy.classes.models import JoinMethod, Role, SchoolClass
from academy.exams import editing, setting
from academy.exams.models import make_slot
from academy.gradebook import bulk, finalising, paper_marks, undecided
from academy.privacy.class_deletion import deletion
from academy.quiz_management import curving, scheduling
from academy.quizzes.models import QuizSchedule
from academy.quizzes.pages.attempts import CONFIRM
from academy.quizzes.regrades import (
    corrections,
    effects,
    enforcement,
    modes,
    question_changes,
    requests,
)
from academy.quizzes.schedules.curves import Curve, read_curve
from lessons.models import Question, Quiz
from lessons.publishing import revisions
from tests.quiz_source import ESSAY, VOTES, WORD, keyed, pooled, quiz_of, write_puzzle
from tests.rule_cases import (
    NODE,
    apply,
    begin,
    find_question,
    finish,
    map_items,
    plan_rule,
    read_grades,
    read_node_key,
    store_key,
    submit,
    undo,
)
from tests.web.exams.exam_steps import SET, locate, part
from tests.web.exams.small_bank import publish, write_sum
from tests.web.learning.small_course import write_lesson
from tests.web.marking.desk import Desk
from tests.web.schedules.quiz_steps import publish_as

pytestmark = pytest.mark.django_db
SUM, OTHER_SUM = (write_sum(uid, varies=False) for uid in ("q-sum", "q-other"))


@pytest.fixture
def students(person):
    return [person("s1"), person("s2")]


@pytest.fixture
def school(taught, students):
    publish(1, VOTES, WORD, SUM, OTHER_SUM)
    return taught(*students)


@pytest.fixture
def desk(as_user, instructor):
    return Desk(as_user(instructor))


@pytest.fixture
def exam(school, instructor):
    exam = editing.create_exam(school, instructor, title="Midterm", minutes=30, parts=[])
    points = {"q-votes": "4", "q-word": "2", "q-sum": "2"}
    exam.slots = [make_slot([uid], is_pinned=True) | {"points": points[uid]} for uid in points]
    exam.shuffle = False
    exam.save()
    return exam


def set_exam(exam, mode="take_home"):
    owner = exam.school_class.created_by
    return setting.set_exam(exam, owner, rules={"mode": mode}, points=Decimal(100))


def add_question(exam, block):
    editing.add_question(exam, exam.school_class.created_by, publish(2, block).questions.get().uid)


def correct_votes(schedule, mode="new_key"):
    key = store_key(schedule, "votes", {"right": "a"})
    return apply(plan_rule(schedule, "votes", mode, to_version=key))


def accept_answer(desk, schedule, name):
    desk.open_question(schedule, name).click("Accept").apply()


def read_texts(desk, selector):
    return [" ".join(node.text.split()) for node in desk.page.select(selector)]


def read_key(desk, exam, version=1):
    return read_texts(
        desk.open(f"{locate(exam, 'keys')}?version={version}"), ".exam-answers tbody tr"
    )


def save_totals(desk, *totals, **more):
    names = [field["name"] for field in desk.page.select(".mark-sheet input")]
    return desk.click("Save the marks", **dict(zip(names, totals, strict=False)), **more)


def preview_copy(desk, school):
    desk.open(reverse("planning:copy", args=[school.pk]))
    return desk.click("Preview", opens_on=f"{timezone.now().year - 2}-01-06")


def create_copy(desk, *students, **choices):
    desk.click("Create the copy", **choices)
    copy = SchoolClass.objects.latest("pk")
    for student in students:
        members.enrol(copy, student, JoinMethod.CODE)
    return copy.quiz_schedules.first()


# Printing


@pytest.mark.quick
def test_a_printed_version_keeps_its_letters_and_its_key_follows_the_rules(exam, desk, students):
    midterm, paper = set_exam(exam), locate(exam, "papers") + "?version=1"
    desk.client.post(locate(exam, "print"), {"count": 1})
    printed = read_texts(desk.open(paper), ".prompt, .option label")
    finish(begin(midterm, students[0]), word="<b>quorum")
    accept_answer(desk, midterm, "word")
    correct_votes(midterm)
    dropped = apply(plan_rule(midterm, "sum", "drop_item"))
    assert read_texts(desk.open(paper), ".prompt, .option label") == printed
    assert "6 points" in desk.text and "left out" in desk.text and "quorum" not in desk.text
    assert read_key(desk, exam) == [
        "1 Two The key was corrected. 4",
        "2 majority Also accept: <b>quorum 2",
        "3 This question is left out, and does not count. 0",
    ]
    assert desk.page.select_one(".exam-answers li")["value"] == str(printed.index("Two"))
    assert desk.open(locate(exam)).text.count("6 points") == 2 and "8 points" not in desk.text
    assert desk.text.count("key corrected") == 2 and "left out: 0 points" in desk.text
    desk.client.post(locate(exam, "print"), {"count": 2})
    undo(dropped)
    assert read_key(desk, exam)[2] == "3 10 2" and len(read_key(desk, exam, 2)) == 2


def test_a_key_agrees_with_the_marks_under_any_three_rules(exam, school, students, person):
    midterm, question = set_exam(exam), find_question("votes")
    members.enrol(school, third := person("s3"), JoinMethod.CODE)
    sitters = zip([*students, third], "abc", strict=True)
    attempts = [finish(begin(midterm, student), votes=choice) for student, choice in sitters]
    cases = list(enforcement.load_cases(attempts, question_id=question.pk))
    keys = [store_key(midterm, "votes", {"right": choice}) for choice in "aca"]
    rules = [
        [
            requests.draft_regrade(question, school, mode, key, schedule=midterm)
            for mode in modes.METHODS
        ]
        for key in keys
    ]
    for *chosen, case in product(*rules, cases):
        correction, grade = (
            corrections.apply_rules(chosen, question.current),
            case.rule(*chosen).grade,
        )
        is_right = any(f"[x] {{{case.row.final.answer}}}" in key.source for key in correction.keys)
        most = correction.get_points(case.row.item.dealt)
        expected = (most * (is_right or correction.has_full_marks), most)
        assert (grade.points, grade.points_max) == expected, chosen


def test_each_variant_gets_its_own_corrected_key_and_accepted_answer(exam, desk, students):
    publish(2, NODE, write_sum("q-varied"))
    exam.slots = [make_slot([uid], is_pinned=True) for uid in ("q-node", "q-varied")]
    exam.save()
    midterm = set_exam(exam)
    desk.client.post(locate(exam, "print"), {"count": 6})
    node = read_node_key(finish(begin(midterm, students[0]), node="that one"))
    accept_answer(desk, midterm, "node")
    key = store_key(midterm, "varied", {"text-0": "{{ n + 8 }}"})
    apply(plan_rule(midterm, "varied", "accept_both", to_version=key))
    seen = set()
    for version in range(1, 7):
        first, second = read_key(desk, exam, version)
        n = int(re.search(r"what is (\d+)", desk.text)[1])
        assert second.startswith(f"2 {n + 8} or {n + 7} ")
        seen.add((first.split()[1] == node, "that one" in first))
    assert seen == {(True, True), (False, False)}


def test_lettered_choices_get_numerals_and_an_essay_its_limit(exam, desk):
    publish(1, VOTES.replace("} Three", "} The query to B"), WORD, SUM)
    add_question(exam, ESSAY)
    desk.client.post(locate(exam, "print"), {"count": 1})
    desk.open(locate(exam, "papers") + "?version=1")
    assert "Write at most" in desk.text and "Words: 0" not in desk.text
    assert len(desk.page.select(".exam-numerals")) == 1
    read_key(desk, exam)
    assert desk.page.select_one(".exam-answers ol")["type"] == "i"


@pytest.mark.full
def test_an_assistant_checks_the_letters_of_a_puzzle(exam, school, desk, students, as_user, person):
    add_question(exam, write_puzzle())
    midterm = set_exam(exam, "paper")
    desk.client.post(locate(exam, "print"), {"count": 2})
    letters = read_key(desk, exam, 2)[3][2:].partition(" or any")[0]
    school.memberships.filter(user=students[1]).update(role=Role.ASSISTANT)
    marker = Desk(as_user(students[1])).open(part(midterm, "questions"))
    marker.click("Check a puzzle").click("Version 2")
    for typed, verdict in ((letters.lower(), "Solved by"), ("A", "Not solved"), ("?", "no move")):
        url = f"{marker.url}&q4={typed}"
        assert verdict in Desk(marker.client).open(url).text
    assert marker.client.get(marker.url + "0").status_code == 404
    for user, status in ((students[0], 403), (person("charlie"), 404)):
        assert as_user(user).get(url).status_code == status


# The mark sheet


def test_totals_keep_their_scale_and_a_later_rule_asks_to_mark_again(exam, school, desk, students):
    midterm = set_exam(exam, "paper")
    sheet = part(midterm, "questions")
    save_totals(desk.open(sheet), "4")
    dropped = apply(plan_rule(midterm, "sum", "drop_item"))
    save_totals(desk, "4", "7,5")  # on a sheet that was opened before the rule
    assert read_grades(midterm, *students) == [50, 93.75]
    for url in (f"/classes/{school.pk}/", part(midterm, "results"), sheet):
        assert re.search("2 papers (need marking|to mark) again", desk.open(url).text)
    assert [group.cause for group in undecided.list_groups(school)] == ["outdated_paper"]
    assert "from 0 to 6" in save_totals(desk, "7").text
    assert "1 paper needs" in save_totals(desk, "4.5").text
    assert read_grades(midterm, *students) == [75, 93.75]
    undo(dropped)
    assert read_texts(desk.open(sheet), ".mark-sheet .hint") == [
        "Mark again. It has 4.5 of 6 so far."
    ]
    save_totals(desk, keep="on")
    assert "Saved 0 marks" in save_totals(desk).text and not paper_marks.count_outdated(midterm)
    assert read_grades(midterm, *students) == [75, 93.75]


@pytest.mark.full
def test_a_question_that_only_some_versions_have_gives_two_scales(exam, desk, students):
    exam.slots[2] |= {"candidates": ["q-sum", "q-other"], "is_pinned": False}
    exam.save()
    midterm = set_exam(exam, "paper")
    desk.client.post(locate(exam, "print"), {"count": 8})
    apply(plan_rule(midterm, "sum", "drop_item"))
    shorter = next(n for n in range(1, 9) if "left out" in read_key(desk, exam, n)[2])
    assert "6 to 8 points" in desk.open(part(midterm, "questions")).text
    assert "The versions have 6 or 8 points" in save_totals(desk, "3").text
    save_totals(desk, "3/8").click("Fill in", pasted=f"username,Version,Total\ns2,{shorter},3")
    save_totals(desk)
    assert read_grades(midterm, *students) == [37.5, 50]


def test_imported_totals_are_on_the_papers_scale_and_curved(
    exam, school, desk, students, instructor
):
    def upload():
        return SimpleUploadedFile("paper-marks.csv", b"username,Midterm\ns1,4\ns2,7.5\n")

    midterm = set_exam(exam, "paper")
    desk.open(reverse("gradebook:import", args=[school.pk])).click("Preview", file=upload())
    assert " 4 % Total" in desk.text and "its paper is out of 8" in desk.text
    desk.click("under Marking").click("Fill in", file=upload())
    assert read_grades(midterm, *students) == [None, None]
    save_totals(desk)
    assert read_grades(midterm, *students) == [50, 93.75]
    curving.set_curve(midterm, Curve(added=Decimal(5)), actor=instructor, reason="Hard.")
    assert read_grades(midterm, *students) == [55, 98.75]
    assert "2 graded" in desk.open(part(midterm, "results")).text


def test_an_instructor_lifts_the_grades_that_hide_totals(
    exam, school, desk, students, instructor, person, as_user
):
    midterm = set_exam(exam, "paper")
    imported = [(student.pk, midterm.column, Decimal(4)) for student in students]
    bulk.override_cells(school, imported, actor=instructor, reason="Imported.")
    members.enrol(school, assistant := person("bob"), JoinMethod.CODE)
    school.memberships.filter(user=assistant).update(role=Role.ASSISTANT)
    save_totals(Desk(as_user(assistant)).open(part(midterm, "questions")), "4", lift="on")
    assert read_grades(midterm, *students) == [4, 4]
    assert "Lift them" in desk.open(part(midterm, "questions")).text
    save_totals(desk, lift="on")
    assert read_grades(midterm, *students) == [50, 4]


@pytest.mark.full
def test_tables_are_read_as_they_were_meant_or_refused_with_the_cause(exam, school, desk, students):
    ada = {"listed_as": "Ada Byron", "student_number": "007"}
    school.memberships.filter(user=students[0]).update(**ada)
    sheet = part(set_exam(exam, "paper"), "questions")

    def paste(text):
        desk.show(desk.client.post(sheet, {"pasted": text}))
        return [field.get("value") for field in desk.page.select(".mark-sheet input")]

    for text in (
        "S1\t4\r\n\r\ns2\t7,5",
        "Byron, Ada 4\ns2 7.5/8",
        "007,4\ns2,7.5",
        "Autumn\nName;Q1;Total (out of 8);Total %\nada byron;1;4;50\ns2;2;7,5;94\nAverage;1;6;72",
        "username,Result,Comment\ns1,4 of 8,good\ns2,7.50,",
    ):
        assert paste(text) == ["4", "7.5"], text
    assert paste("username,Total\ns1,3.3333\ns2,7.5") == ["3.33", "7.5"]
    paste("Elev,Q1,Q2\ns1,1,2\ns2,3,")
    packed = desk.page.select_one("[name=packed]")["value"]
    chosen = {"packed": packed, "role": ["username", "", "total"], "refill": ""}
    desk.show(desk.client.post(sheet, chosen))
    assert [field.get("value") for field in desk.page.select(".mark-sheet input")] == ["2", None]
    assert paste("s1\tabsent\ns2\t0") == [None, "0"] and "Skipped as absent" in desk.text
    for text, cause in (
        ("s1\t4\ns3\t5", "Line 2: 's3' is not a student"),
        ("ss2\t4", "Did you mean s2?"),
        ("s1\t9", "from 0 to 8"),
        ("s1\t4\ns2\t#DIV/0!", "is not a number of points"),
        ("s1\t4/10", "No paper is out of"),
        ("s1\t4\ns1\t5", "Line 2: 's1' is already in line 1"),
        ("username,Midterm:100\ns1,4", "is out of 100, but the paper has 8"),
        ("username,Q1,Q2\ns1,1,2", "which column"),
        ("username,Midterm %\ns1,4", "which column"),
        ("4\n7.5", "no column username"),
    ):
        assert paste(text) == [None, None] and cause in desk.text, text
        assert desk.page.select_one("#id_pasted").text == text


# Next term


@pytest.mark.quick
def test_a_copy_has_the_corrections_and_outlives_its_class(
    exam, school, desk, students, instructor
):
    midterm = set_exam(exam)
    finish(begin(midterm, students[0]), word="quorum")
    accept_answer(desk, midterm, "word")
    correct_votes(midterm, "best_of")
    apply(plan_rule(midterm, "sum", "drop_item"))
    undo(apply(plan_rule(midterm, "word", "drop_item")))
    curving.set_curve(midterm, Curve(added=Decimal(5)), actor=instructor, reason="Hard.")
    assert read_texts(preview_copy(desk, school), "label:has([name=take][checked])") == [
        "Use the corrected key: “Two” instead of “Three”",
        "Accept “quorum”",
        "Leave the question out",
    ]
    second = create_copy(desk)
    assert len(Quiz.objects.get(pk=midterm.quiz_id).slots) == 3
    members.archive(school)
    deletion.delete_records(school)
    assert "Accept “quorum”" in preview_copy(desk, second.school_class).text
    third = create_copy(desk, *students)
    assert "deletes its 2 corrections" in desk.open(part(third, "change")).text
    attempt = finish(begin(third, students[0]), votes="a", word="Quorum")
    finish(begin(third, students[1]), votes="b")
    assert set(map_items(attempt)) == {"votes", "word"} and not read_curve(third)
    assert read_grades(third, *students) == [100, 0]
    assert [rule.reason for rule in third.rules.all()] == ["", ""] and not third.notices.exists()


@pytest.mark.full
def test_a_lessons_quiz_loses_a_question_only_in_the_copy(school, desk, students, as_user):
    quiz = Quiz.objects.get()
    schedule = scheduling.set_quiz(school, quiz, rules={}, points=Decimal(3), weight=Decimal(1))
    apply(plan_rule(schedule, "sum", "drop_item"))
    correct_votes(schedule)
    desk.open(reverse("exams:print_quiz", args=[school.pk, schedule.pk]) + "?key")
    assert "Two The key was corrected" in desk.text and "3 points" in desk.text
    second = create_copy(preview_copy(desk, school))
    third = create_copy(preview_copy(desk, second.school_class), students[0])
    attempt = finish(begin(third, students[0]), votes="a")
    assert set(map_items(attempt)) == {"votes", "word", "other"}
    QuizSchedule.objects.update(released_at=timezone.now())
    result = as_user(students[0]).get(f"/attempts/{attempt.pk}/").text
    assert "1 of 1" in result and "regraded" not in result
    assert len(map_items(begin(schedule, students[1]))) == 4
    assert "4 points" in desk.open(part(second, "content")).click("Ask it again").text
    plain = create_copy(preview_copy(desk, school), take=[], name="Plain")
    assert not plain.left_out and not plain.rules.exists()


@pytest.mark.full
def test_an_exam_without_a_question_left_is_copied_as_a_draft(exam, school, desk):
    midterm = set_exam(exam)
    for name in ("votes", "word", "sum"):
        apply(plan_rule(midterm, name, "drop_item"))
    assert create_copy(preview_copy(desk, school)) is None
    assert SchoolClass.objects.latest("pk").exams.get().slots == []


def test_a_key_does_not_overrule_a_later_edit_unasked(exam, school, desk, instructor):
    correct_votes(set_exam(exam))
    publish_as(instructor, write_lesson("9.1", a=quiz_of(keyed(VOTES, "c"), WORD, SUM)))
    assert "has been edited since" in preview_copy(desk, school).text
    assert not desk.page.select("[name=original]") and not create_copy(desk).rules.exists()


@pytest.mark.parametrize("is_owner", [True, False])
def test_only_the_owner_corrects_the_original(exam, school, desk, students, instructor, is_owner):
    midterm, owner = set_exam(exam), instructor if is_owner else None
    Question.objects.filter(uid="q-votes").update(stands_alone=True, lesson=None, owner=owner)
    finish(begin(midterm, students[0]), votes="c")
    accept_answer(desk, midterm, "votes")
    correct_votes(midterm)
    assert ("Also correct the original" in preview_copy(desk, school).text) == is_owner
    copy = create_copy(desk, *students, original=desk.page.select_one("[name=take]")["value"])
    assert ("[x] {a}" in find_question("votes").current.source) == is_owner, desk.text
    for student, choice in zip(students, "ac", strict=True):
        finish(begin(copy, student), votes=choice)
    assert read_grades(copy, *students) == [50, 50] and not requests.offered(school)


@pytest.mark.full
def test_applying_a_key_can_correct_its_lesson(exam, desk, instructor):
    quiz = quiz_of(pooled(VOTES), pooled(WORD), SUM, pick=1)
    lesson, _ = revisions.take_file(write_lesson("9.1", a=quiz))
    midterm, slots = set_exam(exam, "paper"), lesson.quizzes.get().slots
    type(instructor).objects.filter(pk=instructor.pk).update(is_staff=True, is_superuser=True)
    desk.open(part(midterm, "questions")).click("Correct the key")
    desk.click("See what", right="a", why="Two are enough.").click("See the effect")
    assert "Also correct the original in lesson 9.1" in desk.text
    assert "Corrected the original" in desk.click("Apply", reason="Wrong.", original="on").text
    assert "[x] {a}" in find_question("votes").current.source
    assert lesson.quizzes.get().slots == slots


# Regrades on the site


def test_marking_counts_the_answers_that_have_no_mark_yet(exam, desk, students):
    midterm = set_exam(exam)

    def read_review():
        desk.open(part(midterm, "questions"))
        return read_texts(desk, "#question-q-votes > div")[1]

    assert read_review() == "There are no answers yet."
    submit(begin(midterm, students[0]), votes="b")
    assert read_review() == "1 answer is not marked yet."
    finish(begin(midterm, students[1]), votes="b")
    assert read_review() == "100 % of the points 2 right, 0 wrong or blank"


def test_the_mean_of_a_preview_leaves_out_a_partly_marked_attempt(exam, students):
    add_question(exam, ESSAY)
    midterm, essay = set_exam(exam), Question.objects.get(type="essay").uid.removeprefix("q-")
    finish(begin(midterm, students[0]))
    finish(begin(midterm, students[1]), votes="b", **{essay: "Because."})
    rule = plan_rule(midterm, "votes", "full_credit")
    assert effects.compare_rules([rule])[0].shift.before == 0


def test_the_notice_above_the_first_question_names_its_own(exam, students, as_user):
    attempt = begin(midterm := set_exam(exam), students[0])
    apply(plan_rule(midterm, "sum", "drop_item"))
    page = BeautifulSoup(as_user(students[0]).get(f"/attempts/{attempt.pk}/").text, "html.parser")
    assert "Question 3 no longer counts" in page.select_one("[data-notices]").text


def test_a_skipped_question_brings_no_warning_and_no_retry(exam, students, instructor, as_user):
    midterm = set_exam(exam)
    apply(plan_rule(midterm, "sum", "drop_item"))
    attempt, client = begin(midterm, students[0]), as_user(students[0])
    url = f"/attempts/{attempt.pk}/"
    page = client.get(url, {CONFIRM: 1})
    assert [doubt.slots for doubt in page.context["blank"]] == [[1, 2]]
    finish(attempt, votes="b", word="majority")
    as_user(instructor).post(part(midterm, "release"), {"do": "release", "sure": 1})
    result = as_user(students[0]).get(url).text
    assert "does not count" in result and "Retry" not in result


@pytest.mark.full
def test_a_preview_says_that_another_regrade_is_at_work(exam, desk):
    first = correct_votes(midterm := set_exam(exam))
    assert "still at work" not in desk.preview(midterm, "sum", "drop_item").text
    midterm.rules.filter(pk=first.pk).update(state="applying")
    assert "still at work" in desk.open(desk.url).text


def test_a_changed_condition_is_named_by_its_choice(exam):
    varied = VOTES.replace(":why:", ":let-n: 1..90\n:why:").replace("five?", "{{ n }}?")
    publish(
        1, varied.replace("[ ] {a}", "[if n < 40] {a}").replace("[x]", "[if n >= 40]"), WORD, SUM
    )
    key = store_key(set_exam(exam), "votes", {"condition-0": "n <= 39"})
    [change] = question_changes.changes(key.corrects, key)
    assert (change.was, change.becomes) == ("“Two” if n < 40", "“Two” if n <= 39")


def test_only_an_exam_on_paper_can_be_published_afterwards(exam, desk):
    past = SET | {"closes_at": SET["opens_at"].replace("T09", "T10")}
    for mode, status in (("room", 422), ("paper", 302)):
        assert desk.client.post(locate(exam, "set"), past | {"mode": mode}).status_code == status


def test_versions_repeat_no_values_while_there_are_others(exam, desk):
    add_question(exam, write_sum("q-varied"))
    for count in (3, 8):
        desk.client.post(locate(exam, "print"), {"count": count})
    assert len({paper.items[-1][1]["_variant"]["id"] for paper in exam.papers.all()}) == 8


@pytest.mark.full
def test_the_sheet_says_that_final_grades_do_not_follow(exam, school, desk, instructor):
    sheet = part(set_exam(exam, "paper"), "questions")
    assert "are finalised" not in save_totals(desk.open(sheet), "4", "5").text
    desk.client.post(sheet.replace("questions", "release"), {"do": "release", "sure": 1})
    digest = finalising.compute_digest(finalising.list_standings(school))
    finalising.finalise(school, digest=digest, actor=instructor)
    assert "are finalised" in save_totals(desk, "6").text
