"""Places keep their stored texts, and any text that a browser sends is a place."""

from uuid import UUID

import pytest

from labs import runs
from labs.models import Run
from labs.places import Kind, Place, match_places

ID = UUID("12345678-90ab-4cde-8f01-234567890abc")


@pytest.mark.parametrize(
    ("place", "stored", "is_graded", "is_of_question"),
    [
        (Place.in_page("8.5", "raft-first"), "8.5#raft-first", False, False),
        (Place.at(Kind.LAB, "raft"), "lab:raft", False, False),
        (Place.at(Kind.SHARED, "key"), "shared:key", False, False),
        (Place.at(Kind.LECTURE, 7), "lecture:7", False, False),
        (Place.at(Kind.DESIGN, ID), f"design:{ID}", True, False),
        (Place.at(Kind.ATTEMPT, ID, 3), f"attempt:{ID}:3", True, True),
        (Place.at(Kind.CHECKED, 9, 0), "checked:9:0", False, True),
        (Place.at(Kind.REVIEW, 9), "review:9", False, True),
    ],
)
def test_each_kind_has_its_stored_text_and_its_rules(place, stored, is_graded, is_of_question):
    assert (place, place.is_graded, place.is_of_question) == (stored, is_graded, is_of_question)


def test_a_place_names_its_attempt_its_design_or_its_page():
    assert (Place(f"attempt:{ID}:3").attempt, Place(f"attempt:{ID}:3").slot) == (ID, 3)
    assert (Place(f"design:{ID}").design, Place(f"design:{ID}").attempt) == (ID, None)
    assert (Place("8.5#raft-first").page, Place("lab:raft").page) == ("8.5", "")


@pytest.mark.parametrize(
    "text", ["", ":", "attempt", "attempt:", "attempt:x:1", f"attempt:{ID}:²", "design:1", str(ID)]
)
def test_an_invented_place_names_no_question_and_no_design(text):
    assert (Place(text).slot, Place(text).design) == (None, None)


def test_a_run_has_a_place_however_it_was_read(alice):
    made = runs.create(alice, "raft", place="lecture:1")
    runs.create(alice, "raft", place="lecture:12")
    own = Run.objects.filter(match_places(Kind.LECTURE, 1))
    read = [made.place, own.get().place, own.only("pk").get().place, own.values_list("place")[0][0]]
    assert [place.kind for place in read] == [Kind.LECTURE] * 4
