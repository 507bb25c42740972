"""Alice has submitted with 50 %, Bob was absent, and the exam has closed."""

import pytest
from django.urls import reverse
from django.utils import timezone

from academy.classes import members
from academy.classes.models import Role
from academy.help_requests.models import HelpRequest
from academy.planning import editing, terms
from academy.quiz_management import releases, scheduling
from academy.quizzes.marking import interventions
from academy.quizzes.models import GradeEvent
from academy.quizzes.schedules import policy
from tests.rule_cases import read_grades
from tests.web.rooms.room_steps import (
    MINUTE,
    QUESTION,
    act,
    answer,
    change_rules,
    decide_cell,
    enter,
    lift_offered,
    list_findings,
    locate,
    read_lift,
    read_own_code,
    read_text,
    release,
    set_make_up,
)


@pytest.fixture
def exam(sealed, laptop, alice):
    enter(laptop, sealed)
    answer(laptop, alice.attempts.get(), 50)
    return change_rules(sealed, closes_at=timezone.now())


@pytest.fixture
def read(exam, ines):
    return lambda route, *args: read_text(
        ines.get(reverse(route, args=[exam.school_class_id, *args]))
    )


@pytest.fixture
def sit(exam, ines, as_user):
    def write_everything_right(student):
        device = as_user(student)
        enter(device, exam, read_own_code(ines, exam, student))
        answer(device, student.attempts.get(state="in_progress"), 100)

    return write_everything_right


def test_a_typed_zero_does_not_hide_a_make_up_unnoticed(exam, ines, bob, read, sit):
    decide_cell(ines, exam, bob, "override", points=0)
    assert "The last sitting has ended" in read("classes:class")
    url = locate(exam).replace("live", "release")
    asked = ines.post(url, {"do": "release"}, headers={"Accept": "text/html"})
    assert "has not sat it bob" in read_text(asked)
    assert "mark by hand (0 of 100) hides any result" in set_make_up(ines, exam, bob, lift="")
    assert "The last sitting has ended" not in read("classes:class")
    assert "Yet to sit bob" in read_text(release(ines, exam, "release"))
    assert "update the final grades. Midterm : bob" in read("gradebook:finalise")
    sit(bob)
    assert "in Midterm: bob. A mark by hand or an exemption hides later work" in read(
        "classes:class"
    )
    cell = read("gradebook:cell", exam.column.pk, bob.memberships.get().pk)
    assert "hides work that was done later" in cell
    assert "hides later work" in read("gradebook:final")
    assert "bob get an Incomplete" in read("gradebook:finalise").replace("gets", "get")
    act(ines, exam, bob, "lift", reason="Made up.")
    assert read_grades(exam, bob) == [100] and list_findings(exam) == [[], []]


def test_reopening_after_the_solutions_warns_needs_a_code_and_has_a_way_back(
    exam, ines, laptop, alice, bob, as_user, read, sit
):
    bob.memberships.update(role=Role.ASSISTANT)
    assistant, first = as_user(bob), alice.attempts.get()
    release(ines, exam, "release")
    release(ines, exam, "back")
    for url in locate(exam, alice), locate(exam).replace("live", f"attempts/{first.pk}"):
        assert "the solutions were shown to alice" in assistant.get(url).text
    done = act(assistant, exam, alice, "reopen", minutes=9, reason="Asked.").json()["done"]
    assert read_own_code(ines, exam, alice) in done
    page = enter(laptop, exam)
    assert "not the code of your reopened attempt" in page and QUESTION not in page
    assert list_findings(exam) == [[], []]
    sit(alice)
    assert read_grades(exam, alice) == [100]
    assert "Written after the solutions were shown in Midterm: alice" in read("classes:class")
    assert "Attempt 1 (reopened) has answers from after" in read("gradebook:finalise")
    act(ines, exam, alice, "void", reason="Copied.")
    assert "stays in the log (2 of 2 points)" in ines.get(locate(exam, alice)).text
    assert "(1 of 2 points)" in act(ines, exam, alice, "go_back", reason="Copied.").json()["done"]
    assert read_grades(exam, alice) == [50] and list_findings(exam) == [[], []]
    assert act(ines, exam, alice, "reopen", minutes=9, reason="Again.").status_code == 200


def test_an_assistant_is_told_of_a_mark_by_hand_but_cannot_lift_it(exam, ines, alice, bob, as_user):
    bob.memberships.update(role=Role.ASSISTANT)
    decide_cell(ines, exam, alice, "override", points=70)
    fields = {"minutes": 9, "reason": "Asked.", "lift": read_lift(ines, locate(exam, alice))}
    assert "(70 of 100) hides" in act(as_user(bob), exam, alice, "reopen", **fields).json()["done"]
    assert read_grades(exam, alice) == [70]


def test_a_form_that_is_sent_twice_excludes_one_attempt(exam, ines, alice, sit):
    set_make_up(ines, exam, alice)
    sit(alice)
    fields = {"attempt": alice.attempts.get(number=2).pk, "reason": "Copied."}
    assert [act(ines, exam, alice, "void", **fields).status_code for _ in "12"] == [200, 422]
    assert read_grades(exam, alice) == [50]


def test_dates_neither_claim_nor_erase_the_past(exam, ines, alice, bob, sit):
    set_make_up(ines, exam, bob)
    sit(bob)
    change_rules(exam, results="closed", grace_s=0)  # the earlier closing showed nothing
    change_rules(exam, closes_at=timezone.now() + 60 * MINUTE, attempts_max=2)
    sit(alice)
    assert list_findings(exam) == [[], ["alice"]]


def test_unarchiving_remembers_the_keys_that_archiving_showed(exam, ines, bob):
    change_rules(exam, results="closed", closes_at=timezone.now() + 60 * MINUTE)
    assert "could be copied" not in ines.get(locate(exam, bob)).text
    members.archive(exam.school_class)
    members.take_out_of_archive(exam.school_class)
    assert "solutions were shown to classmates" in ines.get(locate(exam, bob)).text


def test_a_make_up_keeps_exact_rules(exam, ines, bob, instructor):
    scheduling.override(exam, bob, actor=instructor, reason="Set.", exact=True, time_limit_s=3000)
    set_make_up(ines, exam, bob)
    assert policy.for_user(change_rules(exam, time_limit_s=6000), bob).time_limit_s == 3000


def test_a_reply_changes_the_mark_once(exam, ines, laptop, alice, bob, as_user, instructor):
    first = alice.attempts.get()
    laptop.post(f"/ask/?place=attempt:{first.pk}:2", {"text": "One way?", "is_regrade": "on"})
    url = reverse("help_requests:reply", args=[exam.school_class_id, HelpRequest.objects.get().pk])
    act(ines, exam, alice, "reopen", minutes=9, reason="Asked.")
    assert "New mark" not in ines.get(url).text
    answer(laptop, second := alice.attempts.get(number=2), 50)
    for client, points, status in (laptop, 1, 403), (ines, 2, 422), *[(ines, 0.5, 302)] * 2:
        assert client.post(url, {"text": "Half.", "points": points}).status_code == status
    assert read_grades(exam, alice) == [75] and GradeEvent.objects.get(kind="override")
    bob.memberships.update(role=Role.ASSISTANT)
    interventions.excuse(second.items.get(slot=2), actor=instructor, reason="Unclear.")
    as_user(bob).post(url, {"text": "Half.", "points": 0})
    assert read_grades(exam, alice) == [100]


def test_a_make_up_on_paper_is_awaited_until_it_is_marked(sealed, ines, bob):
    paper = change_rules(sealed, mode="paper", closes_at=timezone.now())
    sheet = locate(paper).replace("live", "questions")

    def mark_paper(points):
        shown = ines.get(sheet).context["form"].initial
        ines.post(
            sheet, {"last_event": shown["last_event"], f"score-{bob.memberships.get().pk}": points}
        )

    mark_paper(0)
    set_make_up(ines, paper, bob)
    assert releases.count_turnout(paper).expected == ["bob"]
    mark_paper(2)
    assert releases.count_turnout(paper).is_over


@pytest.mark.parametrize("where", ["plan", "section", "accommodation"])
def test_new_dates_or_attempts_offer_to_lift_a_mark(exam, ines, alice, bob, where):
    school, later = exam.school_class, f"{timezone.now() + 900 * MINUTE:%Y-%m-%dT%H:%M}"
    for student in alice, bob:
        decide_cell(ines, exam, student, "override", points=7)
    fields, grades = {"due_at": later, "closes_at": later}, [7, None]
    if where == "plan":
        editing.start(school, None, timezone.now().date(), 1)
        term = terms.load_term(school)
        path = f"plan/item/?key={term.entries[0].key}"
        fields |= {"week": term.weeks[0].pk, "status": "exam"}
    elif where == "section":
        section = school.sections.create(name="Late")
        bob.memberships.update(section=section)
        path = f"sections/{section.pk}/quizzes/{exam.pk}/"
    else:
        change_rules(exam, closes_at=timezone.now() + 90 * MINUTE)
        path = f"exceptions/{alice.memberships.get().pk}/"
        fields, grades = {"extra_attempts": 1}, [50, 7]
    page = ines.post(f"/classes/{school.pk}/{path}", fields, follow=True)
    assert "mark by hand (7 of 100) would hide a new result of" in read_text(page)
    assert lift_offered(ines, page) == 1
    assert read_grades(exam, alice, bob) == grades


def test_only_its_instructors_lift_the_mark_that_they_saw(
    exam, ines, alice, bob, as_user, person, taught
):
    marks, url = [], f"/classes/{exam.school_class_id}/gradebook/lift/"
    for points in 7, 8:
        decide_cell(ines, exam, alice, "override", points=points)
        marks.append({"lift": [exam.column.events.latest("pk").pk, "x"], "reason": "Why."})
    bob.memberships.update(role=Role.ASSISTANT)
    for asker, status in (alice, 403), (bob, 403), (person("charlie"), 404):
        assert as_user(asker).post(url, marks[1]).status_code == status
    ines.post(f"/classes/{taught(name='Other').pk}/gradebook/lift/", marks[1])
    assert ines.post(f"{url}?next=//a.example/", marks[0]).url == url.removesuffix("lift/")
    assert read_grades(exam, alice) == [8]
    assert "Earlier work with 50 points" in ines.get(url, {"marks": marks[1]["lift"][0]}).text
