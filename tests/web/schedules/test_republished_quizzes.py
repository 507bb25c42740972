"""Publishing a lesson whose quiz a class has set: the quiz goes on, and the author is told."""

from decimal import Decimal
from io import StringIO

import pytest
from django.contrib.auth.models import Group
from django.core.management import call_command
from django.urls import reverse
from django.utils import timezone

from academy.gradebook import cell_values
from academy.quiz_management import scheduling
from academy.quizzes.attempts import lifecycle
from academy.quizzes.attempts.refusals import Refused
from lessons.item_bank import quiz_changes
from lessons.models import Question, Quiz
from lessons.publishing import revisions
from tests.quiz_source import VOTES, WORD, keyed, quiz_of
from tests.web.schedules.quiz_steps import submit_right_answer

USE = "It is set for Systems and is open: 1 attempt in progress (bob); 1 attempt submitted (alice)."


@pytest.fixture
def held(lesson, lesson_source, taught, alice, bob):
    """The first revision has no quiz, and the second has the one that is set."""
    revisions.take_file(lesson_source(extra=quiz_of(VOTES)))
    made = scheduling.set_quiz(
        taught(alice, bob),
        Quiz.objects.get(),
        rules={"attempts_max": 2, "released_at": timezone.now()},
        points=Decimal(1),
        weight=Decimal(1),
    )
    submit_right_answer(made, alice)
    lifecycle.begin(bob, made.quiz, made.school_class)
    return made


def edit(client, lesson, source, action):
    address = reverse("admin:lessons_lesson_change", args=[lesson.pk])
    return client.post(address, {"source": source, "base": 2, "action": action}, follow=True).text


def test_a_deleted_quiz_goes_on_in_its_class(
    held, lesson, lesson_source, instructor, as_user, alice, bob
):
    for action in ("check", "publish"):
        said = edit(as_user(instructor), lesson, lesson_source(), action)
        assert "“Check yourself” is not in this text" in said
        assert USE in said
    held.quiz.refresh_from_db()
    assert not held.quiz.is_asked
    student = as_user(alice)
    for page in ("/quizzes/", f"/classes/{held.school_class_id}/"):
        assert "Check yourself" in student.get(page).text
    assert "Start attempt 2" in student.get("/quizzes/check-9-1/").text
    assert submit_right_answer(held, alice).number == 2
    submit_right_answer(held, bob)
    assert [cell.points for cell in cell_values.load_cells(held.school_class).values()] == [1, 1]
    with pytest.raises(Refused, match="No published lesson contains"):
        lifecycle.begin(alice, held.quiz)


@pytest.mark.parametrize(
    ("quiz", "said"),
    [
        (quiz_of(VOTES, WORD), "gets other questions"),
        (quiz_of(keyed(VOTES, "a")), "changes in q-votes"),
    ],
)
def test_a_changed_quiz_is_named(held, lesson_source, instructor, quiz, said):
    [text] = quiz_changes.describe_effects(lesson_source(extra=quiz), instructor)
    assert said in text
    assert text.endswith(USE)


@pytest.mark.parametrize("is_own_edit", [True, False])
def test_what_is_said_about_new_attempts_is_true(
    held, lesson, lesson_source, alice, instructor, person, is_own_edit
):
    first, author = Question.objects.get().current_id, instructor if is_own_edit else person("otto")
    source = lesson_source(extra=quiz_of(keyed(VOTES, "a")))
    [text] = quiz_changes.describe_effects(source, author)
    assert ("New attempts get the changes." if is_own_edit else "keeps its exam as it is") in text
    revisions.publish_edit(lesson, source, author=author, base=2)
    attempt = lifecycle.begin(alice, held.quiz, held.school_class)
    assert (attempt.items.get().question_version_id != first) == is_own_edit


def test_other_changes_affect_nobody(held, lesson_source, instructor):
    for source in (lesson_source(title="New", extra=quiz_of(VOTES)), lesson_source(number="9.2")):
        assert quiz_changes.describe_effects(source, instructor) == []


def test_an_author_who_does_not_teach_the_class_learns_no_names(held, lesson_source, person):
    author = person("otto", is_staff=True)
    author.groups.add(Group.objects.get(name="Instructors"))
    [text] = quiz_changes.describe_effects(lesson_source(), author)
    assert text.endswith(
        "a class that you do not teach and is open: 1 attempt in progress; 1 attempt submitted."
    )


def test_restoring_a_revision_names_them(held, lesson, instructor, as_user):
    address = reverse("admin:lessons_lesson_revisions", args=[lesson.pk])
    assert (
        USE in as_user(instructor).post(address, {"restore": 1, "published": 2}, follow=True).text
    )


def test_an_import_names_the_class_and_no_students(held, lesson_source, tmp_path):
    (tmp_path / "9.1.md").write_text(lesson_source())
    out = StringIO()
    call_command(
        "content", "import", "--folder", tmp_path, "--no-posters", "--keep-going", stdout=out
    )
    assert (
        "set for Systems and is open: 1 attempt in progress; 1 attempt submitted." in out.getvalue()
    )
