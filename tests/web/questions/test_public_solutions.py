"""A lone copy of a reference is pointed out, and an answer that is merely right is not."""

from pathlib import Path

import pytest
from msgspec.structs import replace

from academy.quiz_management import code_similarity, public_solutions
from academy.quiz_management.design_similarity import is_copy
from academy.quizzes.attempts import lifecycle
from labs.catalog.studio.design import Design, plain
from labs.catalog.studio.free_play import FIRST_DESIGN
from labs.exercises import registry
from labs.exercises.changes.pools import find_alternative
from labs.studio.library import list_standalone, reference
from lessons.content.route_lines import Line
from lessons.item_bank import task_quizzes
from lessons.questions.model import Program
from tests.web.schedules.quiz_steps import set_for_class

OTHER_SOLUTIONS = Path(__file__).parents[2] / "exercises" / "designs"


def compare(slug, source):
    program = Program(slug=slug, source=source, starter=registry.find(slug).starter.text)
    return public_solutions.compare_code(program, code_similarity.fingerprint(program))


def redraw(design, choose_name):
    """With the ids that the board gives to wires."""
    return Design(
        boxes=tuple(replace(box, name=choose_name(box)) for box in design.boxes),
        wires=tuple(replace(wire, id=f"{wire.source}-{wire.target}") for wire in design.wires),
    )


def test_a_copied_reference_is_found_unless_every_solution_looks_like_it():
    for slug in (*registry.exercises(), *registry.bugs()):
        is_short = slug in ("echo", "unique-ids", *registry.bugs())
        copy = registry.find(slug).reference.text.replace("msg", "letter")
        assert compare(slug, copy) == (0 if is_short else 100), slug
    assert compare("raft-election", registry.find("raft-snapshots").reference.text) == 100


@pytest.mark.parametrize(
    "slug", ["lock", "register", "consumer", "cache", "raft-election", "raft-snapshots"]
)
def test_another_right_solution_is_far_from_the_reference(slug):
    other = find_alternative(registry.find(slug))
    source = other.text if other else (OTHER_SOLUTIONS / "raft_plain.py").read_text()
    assert compare(slug, source) < 10


@pytest.mark.parametrize("slug", list_standalone())
def test_an_imported_reference_is_a_copy_and_the_same_architecture_is_not(slug):
    design = reference(slug)
    disguised = tuple(replace(box, name="Mine", x=box.y, y=box.x) for box in design.boxes)
    assert is_copy(replace(design, boxes=disguised), design)
    assert not is_copy(redraw(design, lambda box: box.type.title), design)
    assert not is_copy(FIRST_DESIGN, design)


@pytest.mark.parametrize(("slug", "is_found"), [("shop", False), ("social-network", True)])
def test_the_same_names_count_only_if_there_are_many(slug, is_found):
    design = reference(slug)
    assert is_copy(redraw(design, lambda box: box.id.title()), design) == is_found


@pytest.mark.django_db
@pytest.mark.parametrize("line", [Line("exercise", "lock"), Line("brief", "shop")], ids=str)
def test_only_staff_see_a_lone_copy(line, taught, alice, instructor, as_user):
    school = taught(alice)
    schedule = set_for_class(school, task_quizzes.publish_quiz(line))
    attempt = lifecycle.begin(alice, schedule.quiz, school)
    code = {"source": registry.find("lock").reference.text}
    attempt.items.update(draft=plain(reference("shop")) if line.kind == "brief" else code)
    lifecycle.submit(attempt.pk, alice, attempt.submit_key, {})
    address = f"/classes/{school.pk}/quizzes/{schedule.pk}/attempts/"
    assert "as the public solution in question 1" in as_user(instructor).get(address).text
    assert "This proves nothing" in as_user(instructor).get(f"{address}{attempt.pk}/").text
    for page in (address, f"/attempts/{attempt.pk}/"):
        assert "public solution" not in as_user(alice).get(page).text
