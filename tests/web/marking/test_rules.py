"""Corrections and curves, through the instructor's pages."""

import re
from datetime import timedelta
from decimal import Decimal

import pytest
from django.core.management import call_command
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import timezone

from academy.classes import members
from academy.classes.models import JoinMethod
from academy.gradebook import cell_values, finalising, open_work
from academy.planning import copies
from academy.privacy.class_deletion import deletion
from academy.quiz_management import curving
from academy.quizzes.marking import interventions, marks, reopening, rubric_versions
from academy.quizzes.models import GradeEvent, QuizSchedule, RegradeRun
from academy.quizzes.pages import presentation
from academy.quizzes.regrades import requests, rules, stored_keys
from academy.quizzes.schedules import policy, visibility
from academy.quizzes.schedules.curves import Curve, read_curve
from academy.site.refusals import Refused
from tests.grade_cases import add_marked_column
from tests.grade_reviews import confirm, is_review, read_changes
from tests.job_cases import work_off
from tests.quiz_source import (
    CAUSE,
    ESSAY,
    LONG,
    ORDER,
    PAIRS,
    TRIPS,
    TRUTH,
    VOTES,
    WHICH,
    WORD,
    keyed,
    quiz_of,
)
from tests.rule_cases import (
    NODE,
    apply,
    begin,
    fill_key_form,
    find_question,
    finish,
    map_items,
    plan_rule,
    read_grades,
    set_exam,
    store_batch,
    store_key,
    undo,
)
from tests.web.marking.desk import Desk
from tests.web.schedules.quiz_steps import publish_as


@pytest.fixture
def publish(lesson_source, instructor):
    return lambda *questions: publish_as(instructor, lesson_source(extra=quiz_of(*questions)))


@pytest.fixture
def students(person):
    return [person(name) for name in ("anna", "dora", "emil")]


@pytest.fixture
def school(taught, students):
    return taught(*students)


@pytest.fixture
def exam(publish, school):
    publish(VOTES, LONG)
    return set_exam(school)


@pytest.fixture
def desk(as_user, instructor):
    return Desk(as_user(instructor))


@pytest.fixture
def by(instructor):
    return {"actor": instructor, "reason": "Decided."}


def list_unreached(school):
    links = open_work.check_unreached(school).links
    assert not any("q-" in link.label for link in links), "questions are named by their text"
    return [link.detail for link in links]


def test_a_question_is_left_out_for_all_sittings_and_a_writer_is_told(
    exam, students, desk, as_user
):
    anna, dora, emil = students
    finish(begin(exam, anna), long="150")
    running = begin(exam, dora)
    assert "Finished: anna Writing: dora" in desk.preview(exam, "votes", "drop_item").text
    client, clock = as_user(dora), f"/attempts/{running.pk}/clock/"
    assert "no longer counts" not in client.get(clock).text
    desk.apply()
    assert "no longer counts" in client.get(clock).text and "Two" not in client.get(clock).text
    undo(RegradeRun.objects.get())
    assert "counts again" in client.get(clock).text and "no longer" not in client.get(clock).text
    desk.preview(exam, "votes", "drop_item").apply()
    finish(running, long="150")
    finish(begin(exam, emil), long="150")
    assert read_grades(exam, *students) == [100] * 3


def test_a_rule_keeps_to_its_assessment_and_offers_the_others(exam, school, students, desk):
    final, anna = set_exam(school, "final"), students[0]
    desk.preview(exam, "votes", "full_credit").apply()
    for schedule in exam, final:
        finish(begin(schedule, anna))
    assert read_grades(exam, anna) + read_grades(final, anna) == [50, 0]
    assert "Preview it" not in desk.click("Preview it for Final").apply().text
    assert read_grades(final, anna) == [50]


def test_a_class_has_its_own_key(exam, school, students, desk, taught, bob, publish):
    anna, dora, _ = students
    published, other = find_question("votes").current, set_exam(taught(bob, name="Other"), "other")
    finish(begin(exam, anna), votes="b")
    running = begin(exam, dora)
    desk.open_question(exam, "votes").click("Correct the key for this class")
    assert "already has" in desk.click("See what this key").text
    assert "is now a “Two”" in desk.click("See what this key", right="a").text
    desk.click("See the effect").apply()
    finish(running, votes="a")
    finish(begin(other, bob), votes="a")
    assert read_grades(exam, anna, dora) + read_grades(other, bob) == [0, 50, 0]
    rows, _ = presentation.looked_back(running, visibility.disclose(policy.PRACTICE))
    assert rows[0].key == {"right": ["a"]}
    assert find_question("votes").current == published
    for url in (
        reverse("bank:question", args=["q-votes"]),
        reverse("class_regrades:question", args=[other.school_class_id, "q-votes"]),
    ):
        assert [desk.client.get(url, {"version": n}).status_code for n in (1, 2)] == [200, 404]
    publish(VOTES.replace("than needed", "than enough"), LONG)
    assert requests.offered(school) == []


@pytest.mark.full
def test_every_type_with_a_written_key_can_be_corrected(publish, school, students, desk):
    publish(WHICH, LONG, TRIPS, WORD, PAIRS, ORDER, CAUSE, TRUTH)
    exam = set_exam(school)
    corrections = {
        "which": ({"mark-1": False, "mark-2": True}, ["a", "c"]),
        "long": ({"text-2": "75"}, "75"),
        "trips": ({"text-0": "{{ calls - calls + 1 }}"}, "1"),
        "word": ({"text-1": "quorum"}, "quorum"),
        "pairs": ({"pair-0": "none"}, {"raft": "none", "ring": "keys"}),
        "order": ({"position-0": 3, "position-2": 1}, ["commit", "store", "append"]),
        "cause": ({"after-0": ["wait"], "after-2": []}, ["wait", "send", "receive"]),
        "truth": ({"answer": "true"}, "true"),
    }
    for name, (changes, _) in corrections.items():
        desk.open_question(exam, name).click("Correct the key for this class")
        apply(plan_rule(exam, name, "new_key", to_version=store_key(exam, name, changes)))
    finish(begin(exam, students[0]), **{name: answer for name, (_, answer) in corrections.items()})
    assert read_grades(exam, students[0]) == [100]
    for name, changes in ("order", {"position-0": 2}), ("trips", {"text-0": "{{ x }}"}):
        assert not fill_key_form(find_question(name).current, changes).is_valid()


@pytest.mark.parametrize("mode", ["best_of", "accept_both"])
def test_the_old_key_also_counts_in_a_paper_with_the_new_version(exam, students, publish, mode):
    finish(begin(exam, students[0]), votes="b")
    publish(keyed(VOTES, "a"), LONG)
    apply(plan_rule(exam, "votes", mode))
    finish(begin(exam, students[1]), votes="b")
    assert read_grades(exam, *students[:2]) == [50, 50]


@pytest.mark.parametrize("edit", [("of five?", "of three?"), ("} Two", "} Most")])
def test_a_key_does_not_mark_a_version_that_asked_something_else(
    exam, school, students, publish, desk, edit
):
    anna = students[0]
    finish(begin(exam, anna), votes="b")
    publish(keyed(VOTES, "a").replace(*edit), LONG)
    assert "anna. Version 1 asked something else" in desk.preview(exam, "votes", "new_key").text
    desk.apply()
    assert (read_grades(exam, anna), list_unreached(school)) == ([50], ["anna"])
    desk.preview(exam, "votes", "new_key").click("It asks the same").apply()
    assert (read_grades(exam, anna), list_unreached(school)) == ([0], [])


def test_an_accepted_text_holds_for_variants_with_the_same_key(publish, school, students, desk):
    publish(NODE)
    exam = set_exam(school)

    def sit(student, number, key):
        attempt = begin(exam, student)
        source = f":type: short\n:points: 2\nWhere is key {number}?\n\n- [x] {key}\n"
        variant = {"id": str(number), "values": {"key": number}, "source": source}
        attempt.items.update(dealt={"_variant": variant})
        finish(attempt, node="node B")

    sit(students[0], 101, "B")
    desk.open_question(exam, "node").click("Accept node B").apply()
    sit(students[1], 103, "B")
    sit(students[2], 104, "A")
    assert read_grades(exam, *students) == [100, 100, 0]
    undo(RegradeRun.objects.get())
    desk.open_question(exam, "node").click("Accept node B")
    assert "key 103? (dora)" in desk.text and "key 104? (emil)" not in desk.text
    assert "at least one" in desk.click("Apply", variants=[]).text
    assert "This is a dry run" in desk.click("Apply", variants=["103"]).text
    desk.apply()
    assert read_grades(exam, *students) == [0, 100, 0]


def test_a_corrected_rubric_and_a_left_out_essay_last(publish, school, students, by):
    publish(VOTES, ESSAY)
    exam, (anna, dora, _) = set_exam(school), students
    essay = map_items(finish(begin(exam, anna), votes="b", essay="Split."))["essay"]
    scores = {"scores": {"cause": "3", "fix": "0"}, "comments": {}}
    marks.decide(essay, "manual", fraction=Decimal("0.75"), facts=scores, **by)
    running = begin(exam, dora)
    publish(VOTES, ESSAY.replace("[3] {cause}", "[1] {cause}").replace("[1] {fix}", "[3] {fix}"))
    rubric, out = (apply(plan_rule(exam, "essay", mode)) for mode in ("new_key", "drop_item"))
    later = map_items(finish(running, votes="b", essay="Split."))["essay"]
    assert read_grades(exam, anna, dora) == [100, 100]
    with pytest.raises(Refused, match="comes from a regrade"):
        interventions.take_back(essay, **by)
    undo(out)
    assert read_grades(exam, anna, dora) == [40, None] and rubric_versions.of(later).n == 2
    publish(VOTES, ESSAY.replace("[3] {cause}", "[1] {more} More\n- [2] {cause}"))
    longer = apply(plan_rule(exam, "essay", "new_key"))
    assert read_grades(exam, anna) == [None]
    undo(rubric)
    undo(longer)
    assert read_grades(exam, anna) == [80]


def test_slow_marking_under_a_rule_is_left_to_a_worker(exam, students, by, monkeypatch):
    monkeypatch.setattr(rules, "is_quick", lambda version: False)
    anna, dora, _ = students
    item = map_items(finish(begin(exam, anna), votes="a"))["votes"]
    interventions.mark(item, Decimal(0), **by)
    apply(plan_rule(exam, "votes", "new_key", to_version=store_key(exam, "votes", {"right": "a"})))
    interventions.take_back(item, **by)
    assert anna.attempts.get().state == "submitted"
    finish(begin(exam, dora), votes="a")
    assert read_grades(exam, anna, dora) == [50, 50]
    assert anna.attempts.get().state == dora.attempts.get().state == "graded"


@pytest.mark.full
def test_the_command_makes_a_rule_in_each_assessment(exam, school, students):
    anna, dora, _ = students
    other = set_exam(school, "final")
    for schedule in (exam, other):
        finish(begin(schedule, anna), long="150")
    call_command(
        "regrade",
        "q-votes",
        f"--class={school.pk}",
        "--mode=drop_item",
        "--apply",
        "--reason=Unclear",
    )
    for schedule in (exam, other):
        finish(begin(schedule, dora), long="150")
        assert read_grades(schedule, anna, dora) == [100, 100] and schedule.rules.count() == 1
    assert not school.regrades.filter(schedule=None)


def test_a_regrade_shows_grades_and_totals_before_it_is_applied_or_undone(
    exam, school, students, desk
):
    anna, dora, _ = students
    for student in (anna, dora):
        finish(begin(exam, student), long="150")
    add_marked_column(school, "Talk", {anna: 100, dora: 0})
    rule = plan_rule(exam, "votes", "full_credit")
    url = f"/classes/{school.pk}/regrades/{rule.pk}/"
    shown = desk.client.get(url)
    assert read_changes(shown) == [
        ("anna", "Midterm", "50 %", "100 %"),
        ("anna", "Total", "75 %", "100 %"),
        ("dora", "Midterm", "50 %", "100 %"),
        ("dora", "Total", "25 %", "50 %"),
    ]
    assert is_review(desk.client.post(f"{url}apply/", {"reason": "R"}, review=False))
    sent = {"reason": "R", "reviewed": re.search(r'"reviewed" value="(\w+)"', shown.text)[1]}
    assert desk.client.post(f"{url}apply/", sent, review=False).status_code == 302
    work_off("grading")
    asked = desk.client.post(f"{url}revert/", {"reason": "R"}, review=False)
    assert read_changes(asked) == [(*row[:2], row[3], row[2]) for row in read_changes(shown)]
    work_off("grading")
    assert read_grades(exam, anna, dora) == [100, 100]
    confirm(desk.client, asked)
    work_off("grading")
    assert read_grades(exam, anna, dora) == [50, 50]


def test_a_replaced_attempt_is_neither_counted_nor_listed(exam, school, students, desk, by):
    attempt = finish(begin(exam, students[0]))
    finish(reopening.reopen(attempt, minutes=5, **by))
    rule = apply(plan_rule(exam, "votes", "full_credit"))
    shown = desk.client.get(f"/classes/{school.pk}/regrades/{rule.pk}/").context
    assert (shown["effect"].answers, len(shown["page"])) == (1, 1)


@pytest.mark.full
def test_a_stored_batch_reaches_nobody_else_until_it_is_made_a_rule(exam, school, students, desk):
    anna, dora, emil = students
    finish(begin(exam, anna), long="150")
    requests.finish(store_batch(school, "votes", "drop_item"))
    finish(begin(exam, dora), long="150")
    assert (read_grades(exam, anna, dora), list_unreached(school)) == ([100, 50], ["dora"])
    assert "dora, attempt 1" in desk.open(f"/classes/{school.pk}/regrades/").text
    desk.click("Preview it as a rule")
    apply(exam.rules.get())
    finish(begin(exam, emil), long="150")
    assert (read_grades(exam, *students), list_unreached(school)) == ([100] * 3, [])
    undo(exam.rules.get())
    assert read_grades(exam, *students) == [100, 50, 50]


def test_a_stored_batch_takes_its_turn_among_the_rules(exam, school, students):
    anna, dora, _ = students
    attempt = finish(begin(exam, anna))
    apply(plan_rule(exam, "votes", "drop_item"))
    batch = requests.finish(store_batch(school, "votes", "full_credit"))
    finish(begin(exam, dora))
    assert read_grades(exam, anna, dora) == [50, 0]
    undo(batch)
    logged = GradeEvent.objects.count()
    attempt.refresh_from_db()
    marks.settle(attempt)
    assert (read_grades(exam, anna), GradeEvent.objects.count()) == ([0], logged)


@pytest.mark.full
def test_a_batch_that_was_adopted_keeps_its_place_and_an_old_dry_run_is_refused(
    exam, school, students
):
    anna, dora, _ = students
    finish(begin(exam, anna))
    batch = requests.finish(store_batch(school, "votes", "drop_item"))
    apply(plan_rule(exam, "votes", "full_credit"))
    apply(plan_rule(exam, "votes", "drop_item", adopts=batch))
    finish(begin(exam, dora))
    assert read_grades(exam, anna, dora) == [50, 50]
    old = store_batch(school, "votes", "new_key")
    RegradeRun.objects.filter(pk=old.pk).update(state="previewed")
    with pytest.raises(Refused, match="An earlier release"):
        apply(old)


@pytest.mark.full
def test_previews_and_finalising_name_those_who_are_not_reached(exam, school, students, desk, by):
    attempts = [finish(begin(exam, student)) for student in students]
    interventions.mark(map_items(attempts[0])["votes"], Decimal(0), **by)
    cell_values.record_decision(exam.column, students[1], "override", points=Decimal(7), **by)
    desk.preview(exam, "votes", "full_credit")
    assert "anna. Overridden" in desk.text and "dora. The grade was set by hand" in desk.text
    desk.apply()
    curving.set_curve(exam, Curve(added=Decimal(5)), **by)
    assert read_grades(exam, *students) == [5, 7, 55]
    assert list_unreached(school) == ["anna, dora", "dora"]
    assert "The curve of Midterm" in desk.open(reverse("gradebook:final", args=[school.pk])).text


def test_a_curve_is_previewed_shown_alike_and_removed(exam, school, students, desk, as_user):
    anna, dora, _ = students
    attempt = finish(begin(exam, anna), long="150")
    finish(begin(exam, dora), long="150", votes="b")
    desk.open(f"/classes/{school.pk}/quizzes/{exam.pk}/questions/").click("Results")
    for amount in "0", "-3", "NaN", "1e9", "":
        assert "Expected: a number" in desk.click("Preview", amount=amount).text
    desk.click("Preview", method="full", amount="75")
    assert "60 to <70 % 0 1 50 to <60 % 1 0" in desk.text
    assert "Give a reason" in desk.click("Apply the curve").text
    assert read_grades(exam, *students) == [50, 100, None]
    assert "Too long" in desk.click("Apply the curve", reason="Too long").text
    assert read_grades(exam, *students) == [Decimal("66.66666667"), 100, None]
    QuizSchedule.objects.update(released_at=timezone.now())
    base, own = f"/classes/{school.pk}/", as_user(anna)
    for url in (
        f"/attempts/{attempt.pk}/",
        reverse("quizzes:quiz", args=["midterm"]),
        f"{base}marks/",
    ):
        assert "66.67" in own.get(url).text, url
    for path in (
        "gradebook/",
        f"quizzes/{exam.pk}/attempts/",
        f"quizzes/{exam.pk}/attempts/{attempt.pk}/",
    ):
        assert "66.67" in desk.client.get(base + path).text, path
    assert (
        "before the curve"
        in desk.client.get(reverse("insight:quiz", args=[school.pk, exam.pk])).text
    )
    desk.click("Remove the curve").client.post(desk.url, {"reason": "It was fair."})
    assert read_grades(exam, *students) == [50, 100, None]


def test_final_grades_and_next_term_are_left_alone(exam, school, students, by, instructor):
    finish(begin(exam, students[0]))
    digest = finalising.compute_digest(finalising.list_standings(school))
    finalising.finalise(school, digest=digest, actor=instructor)
    apply(plan_rule(exam, "votes", "full_credit"))
    curving.set_curve(exam, Curve(added=Decimal(15)), **by)
    standing = finalising.list_standings(school)[0]
    assert (standing.released.calculated, standing.proposed.calculated) == (0, 65)
    opens_on = timezone.localdate() + timedelta(days=200)
    copied = copies.copy(school, instructor, name="Next", opens_on=opens_on, time_zone="UTC")
    assert not read_curve(copied.quiz_schedules.get()) and not copied.regrades.exists()


@pytest.mark.full
def test_queries_do_not_grow_with_the_class(exam, school, person, desk):
    rule = apply(
        plan_rule(exam, "votes", "best_of", to_version=store_key(exam, "votes", {"right": "a"}))
    )
    paths = [
        f"regrades/{rule.pk}/",
        "regrades/questions/q-votes/",
        "regrades/questions/q-votes/new/",
    ]
    paths.append(f"quizzes/{exam.pk}/curve/?method=added&amount=3")

    def count_after(*names):
        for student in map(person, names):
            members.enrol(school, student, JoinMethod.CODE)
            finish(begin(exam, student), votes="c")
        counts = []
        for path in paths:
            with CaptureQueriesContext(connection) as queries:
                desk.open(f"/classes/{school.pk}/{path}")
            counts.append(len(queries))
        return counts

    count_after("first")
    assert count_after() == count_after("second", "third")


def test_only_instructors_of_the_class_correct_and_curve(
    exam, school, students, bob, as_user, desk, taught
):
    rule = plan_rule(exam, "votes", "drop_item")
    paths = [
        "regrades/questions/q-votes/key/",
        f"regrades/{rule.pk}/extend/",
        f"regrades/{rule.pk}/scope/",
    ]
    paths.append(f"quizzes/{exam.pk}/curve/?method=added&amount=3")
    school.memberships.filter(user=students[1]).update(role="assistant")
    fields = {"assessment": exam.pk, "right": "a", "reason": "Mine."}
    askers = [(as_user(bob), school, 404), (desk.client, taught(name="Other"), 404)]
    for client, where, status in askers + [(as_user(user), school, 403) for user in students[:2]]:
        for path in paths:
            assert client.post(f"/classes/{where.pk}/{path}", fields).status_code == status


def test_a_wrong_stored_key_is_offered_and_stays_until_then(
    publish, school, students, desk, monkeypatch
):
    monkeypatch.setattr(stored_keys, "CHECKED_AT_ONCE", 1)
    publish(TRIPS)
    exam = set_exam(school)
    attempts = [begin(exam, student) for student in students]
    for attempt, key in zip(attempts, (81, 81, 80), strict=True):
        source = f":type: numeric\n:points: 1\nHow long?\n\n- [x] {key}\n- [ ] 40\n"
        variant = {"id": "old", "values": {"calls": 2, "delay": 20}, "source": source}
        attempt.items.update(dealt={"_variant": variant})
    requests.offered(school)
    finish(attempts[0], trips="80")
    assert read_grades(exam, students[0]) == [0]
    assert [offer.answers for offer in requests.offered(school)] == [2]
    desk.open(f"/classes/{school.pk}/regrades/").click("Regrade ")
    desk.click("See the effect").apply()
    assert requests.offered(school) == []
    finish(attempts[1], trips="80")
    assert read_grades(exam, *students[:2]) == [100, 100]


@pytest.mark.full
def test_a_class_is_deleted_with_its_keys(exam, school, students, desk, monkeypatch):
    finish(begin(exam, students[0]), votes="a")
    apply(plan_rule(exam, "votes", "new_key", to_version=store_key(exam, "votes", {"right": "a"})))
    desk.open(reverse("insight:quiz", args=[school.pk, exam.pk]))
    members.archive(school)
    monkeypatch.setattr(deletion.export, "is_exported", lambda school_class: True)
    deletion.delete_class(school.pk)
    assert find_question("votes").versions.count() == 1


@pytest.mark.full
def test_undo_names_those_who_skipped_a_question_as_told(exam, school, students, desk, by):
    finish(begin(exam, students[0]))
    desk.preview(exam, "votes", "drop_item").apply()
    skipped = finish(begin(exam, students[1]))
    finish(begin(exam, students[2]), votes="a")
    assert "left it blank: dora." in desk.open(desk.url).text and not list_unreached(school)
    assert "Regraded: leave the question out" in desk.click("Midterm").text
    undo(exam.rules.get())
    assert list_unreached(school) == ["dora"]
    interventions.excuse(map_items(skipped)["votes"], **by)
    assert list_unreached(school) == []


def test_the_reason_of_a_rule_waits_for_the_feedback(exam, school, students, as_user):
    attempt, client = finish(begin(exam, students[0])), as_user(students[0])
    apply(plan_rule(exam, "votes", "full_credit"))
    for omitted in [], ["q-votes"]:
        school.quiz_schedules.update(omitted=omitted, released_at=timezone.now())
        for url in f"/attempts/{attempt.pk}/", f"/classes/{school.pk}/marks/{exam.column.pk}/":
            assert ("It was faulty" in client.get(url).text) == (not omitted)
