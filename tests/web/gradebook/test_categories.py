"""Categories with weights, dropping the lowest scores, letter grades, and their explanations."""

from datetime import timedelta
from decimal import Decimal

import pytest
from django.utils import timezone

from academy.audit.models import Entry
from academy.classes import members
from academy.classes.models import JoinMethod, SchoolClass
from academy.gradebook import cell_values, columns, csv_files, grid, letters, signals
from academy.gradebook.cell_values import Cell
from academy.gradebook.forms import CategoryForm
from academy.gradebook.models import Category, Column
from academy.gradebook.total import compute_total
from academy.quiz_management import graded_items, scheduling
from academy.site.refusals import Refused
from lessons.content.route_lines import Line
from lessons.models import Quiz
from lessons.publishing import revisions
from tests.grade_cases import mark
from tests.quiz_source import VOTES, quiz_of

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
SCALE = "A 90\nB+: 80,5 %\n\nF 0"


def page(response):
    return response.content.decode()


def at(school, path=""):
    return f"/classes/{school.pk}/gradebook/{path}"


@pytest.fixture
def ines(as_user, instructor):
    return as_user(instructor)


@pytest.fixture
def school(taught, alice, ines):
    """Alice has 20, 80 and 100 % in Homework (40, drops one) and 75 % in the exam (60)."""
    made = taught(alice)
    for title, points, weight in (("H1", 20, 1), ("H2", 80, 1), ("H3", 100, 1), ("Exam", 75, 60)):
        column = columns.add_column(made, title=title, points=Decimal(100), weight=Decimal(weight))
        cell_values.record_decision(
            column, alice, "override", actor=None, reason="R", points=Decimal(points)
        )
    homework = [one.pk for one in made.columns.exclude(title="Exam")]
    sent = {"name": "Homework", "weight": "40", "drop_lowest": "1", "columns": homework}
    assert ines.post(at(made, "categories/new/"), sent).status_code == 302
    assert ines.post(at(made, "scheme/"), {"scale": SCALE}).status_code == 302
    return made


@pytest.mark.quick
def test_the_total_and_its_letter_are_calculated_and_explained(ines, as_user, school, alice):
    (row,) = grid.build_grid(school).rows
    assert (row.total, row.letter, row.categories) == (Decimal("0.81"), "B+", [Decimal("0.9")])
    assert '<td class=" lowest">20' in page(ines.get(at(school)))
    own = as_user(alice).get(f"/classes/{school.pk}/marks/")
    for shown in map(page, (own, ines.get(at(school, f"students/{row.enrolment.pk}/")))):
        assert "(80 % × 1 + 100 % × 1) ÷ 2 (the sum of the weights) = 90 %." in shown
        assert "(90 % × 40 + 75 % × 60) ÷ 100 (the sum of the weights) = 81 %." in shown
        assert "81 % gives the grade B+, which starts at 80.5 %. A starts at 90 %." in shown
    cell = page(ines.get(at(school, f"cells/{school.columns.first().pk}/{row.enrolment.pk}/")))
    assert "In Homework: 20 ÷ 100 = 0.2, which is among the lowest scores, so it is dropped" in cell
    assert "All 2 parts that count so far: 81 ÷ 100" in cell and "the grade B+" in cell
    assert "40 % of the total" in page(ines.get(at(school, "scheme/")))
    assert "13.33 %" in page(ines.get(at(school, "columns/")))
    data = ines.get(at(school, "grades.csv")).content
    head, line = data.decode().splitlines()
    assert head.endswith(",Homework: category %,letter grade") and line.endswith(",90,B+")
    assert csv_files.plan_import(school, data).notes == []
    assert {"category", "lettergrade"} <= set(
        Entry.objects.values_list("content_type__model", flat=True)
    )


@pytest.mark.parametrize(
    ("scores", "drop", "dropped", "total"),
    [
        ([(0, 1), (50, 1), (100, 1)], 2, {0, 1}, "1"),
        ([(40, 1), (None, 1), (None, 1)], 1, set(), "0.4"),  # one always stays
        ([(0, 0), (50, 1), (100, 1)], 1, {1}, "1"),  # a weight of 0 uses up no drop
        ([(50, 1), (50, 3), (100, 1)], 1, {1}, "0.75"),  # of equal ones the heavier
        ([(None, 1)], 1, set(), None),
    ],
)
def test_which_scores_are_dropped(scores, drop, dropped, total):
    category = Category(pk=1, weight=Decimal(30), drop_lowest=drop)
    made = [Column(pk=pk, weight=Decimal(w), category=category) for pk, (_, w) in enumerate(scores)]
    cells = {
        pk: Cell(points=Decimal(points), max=Decimal(100))
        for pk, (points, _) in enumerate(scores)
        if points is not None
    }
    found = compute_total(made, cells)
    assert (found.dropped, found.fraction) == (dropped, total and Decimal(total))


def test_a_dropped_score_leaves_its_share_to_the_others(as_user, school, alice):
    response = as_user(alice).get(f"/classes/{school.pk}/marks/")
    shares = [share for _, share in response.context["marks"]]
    assert shares == [None, Decimal("0.2"), Decimal("0.2"), Decimal("0.6")]
    assert response.text.count("of the final grade") == 3


def test_the_preview_of_an_import_says_which_score_is_dropped(ines, school):
    shown = page(ines.post(at(school, "import/"), {"text": "username,H1\nalice,90"}))
    before, after = (shown.index(f"with “{one}” dropped as the lowest") for one in ("H1", "H2"))
    assert before < after


def test_a_hidden_score_cannot_be_deduced_from_what_is_dropped(as_user, school, alice):
    columns.change_column(school.columns.get(title="H1"), hidden_from_students=True)
    shown = page(as_user(alice).get(f"/classes/{school.pk}/marks/"))
    assert "H1" not in shown and "<s>80 %</s>" in shown and "Total so far: 85 %" in shown


def test_without_the_category_columns_count_by_themselves_and_listeners_hear_of_it(ines, school):
    heard = []

    def listen(**told):
        heard.append(told["school_class_id"])

    signals.grades_changed.connect(listen)
    ines.post(at(school, f"categories/{school.categories.get().pk}/"), {"do": "delete"})
    signals.grades_changed.disconnect(listen)
    assert grid.build_grid(school).rows[0].total == Decimal(47) / 63
    assert set(heard) == {school.pk}


def test_the_letter_follows_the_total_as_it_is_shown(school):
    scale = list(school.letter_grades.all())
    totals = (Decimal("0.89995"), Decimal("0.89994"), Decimal(0), None)
    assert [letters.find_letter(scale, one) for one in totals] == ["A", "B+", "F", ""]
    assert letters.parse_scale("1,3 90,5\nnot passed,0") == {
        Decimal("90.5"): "1,3",
        0: "not passed",
    }


def test_a_scale_and_a_weight_can_be_typed_as_a_syllabus_has_them(school):
    typed = "A 93 - 100\nA- 92.9%\u201390%\nB >= 80\nC ≥ 70 %\nF: 0-69"
    assert letters.parse_scale(typed) == {93: "A", 90: "A-", 80: "B", 70: "C", 0: "F"}
    form = CategoryForm(school.categories.get(), {"name": "W", "weight": "40 %", "drop_lowest": 0})
    assert form.is_valid() and form.cleaned_data["weight"] == 40


@pytest.mark.parametrize(
    "text",
    [
        "A- 89 to 100\nC 70 to 79\nF 0",
        "A- < 93% to 89%\nC\t< 89 %\tto 70%\nF < 70% to 0%",
        "A- 89 and above\nC (70 through 88)\nF below 70",
        "A-: 89+\nC 70 bis 88,9\nF<70",
        "89-100 A-\n70 to 88: C\n69 or below F",
    ],
)
def test_a_letter_starts_at_the_lower_end_of_its_range(text):
    assert letters.parse_scale(text) == {89: "A-", 70: "C", 0: "F"}


@pytest.mark.parametrize(
    ("text", "said"),
    [
        ("A 93-100 4.0\nF 0", "Line 1: expected a grade"),
        ("A 90 100\nF 0", "Line 1: expected a grade"),
        ("A 90\nB 80", "below 80 % would get no letter"),
        ("A 90\nB 90\nF 0", "Line 2 repeats"),
        ("A 190\nF 0", "Line 1: 190 is out of range"),
        ("A\nF 0", "Line 1: expected a grade"),
    ],
)
def test_a_bad_scale_is_refused(text, said):
    with pytest.raises(Refused, match=said):
        letters.parse_scale(text)


def test_only_instructors_change_the_scheme(as_user, school, alice, bob):
    for path in ("scheme/", "categories/new/", f"categories/{school.categories.get().pk}/"):
        sent = {"scale": "", "do": "delete"}
        assert [as_user(one).post(at(school, path), sent).status_code for one in (alice, bob)] == [
            403,
            404,
        ]


def test_a_new_class_weighs_homework_30_and_exams_70_by_their_minutes(ines, alice, lesson_source):
    revisions.take_file(lesson_source(extra=quiz_of(VOTES)))
    ines.post("/classes/new/", {"name": "New", "time_zone": "UTC"})
    made, due_at = SchoolClass.objects.get(), timezone.now() + timedelta(days=1)
    members.enrol(made, alice, JoinMethod.CODE)
    quiz = Quiz.objects.get()
    for line, points in ((Line("quiz", quiz.name), 10), (Line("exercise", "echo"), 100)):
        mark(graded_items.grade(made, line, due_at=due_at).column, alice, points)
    for name, minutes, points in (("midterm", 30, 100), ("final", 90, 20)):
        exam = Quiz.objects.create(name=name, title=name, slots=quiz.slots, is_exam=True)
        rules = {"time_limit_s": 60 * minutes}
        schedule = scheduling.set_quiz(made, exam, rules=rules, points=Decimal(100))
        mark(Column.objects.get(schedule=schedule), alice, points)
    (row,) = grid.build_grid(made).rows
    assert (row.categories, row.total) == ([1, Decimal("0.4")], Decimal("0.58"))
