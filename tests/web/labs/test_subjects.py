"""The subjects of free play: their declaration, their order and their addresses."""

from dataclasses import replace

import pytest

from labs import catalog
from labs.engine.errors import DefinitionError, ParameterError
from labs.engine.subjects import Subject
from labs.pages.gallery import is_replaced
from labs.pages.subjects import describe_subjects, find_subject, list_subjects

LOCKS = catalog.find("locks")
OFFERED = [figure for figure in LOCKS.figures if not is_replaced("locks", figure.name)]


def test_a_lab_that_declares_nothing_offers_its_figures():
    assert list_subjects(replace(LOCKS, subjects=())) == OFFERED
    assert find_subject(replace(LOCKS, subjects=(), figures=(), challenges=()), "") is None


def test_a_subject_comes_first_and_leaves_the_lessons_figure_alone():
    subject = Subject("lease", task="Try it.", controls=("fencing",), parameters={"fencing": True})
    lab = replace(LOCKS, subjects=(subject,))
    first, *others = list_subjects(lab)
    assert (first.task, first.scenario) == ("Try it.", "lease")
    assert [control.name for control in first.controls] == ["fencing"]
    assert first.controls[0].start == first.controls[0].options[1].value
    assert others == OFFERED
    assert lab.figures == LOCKS.figures


@pytest.mark.parametrize(
    "subject",
    [
        Subject("typo"),
        Subject("lease", controls=("typo",)),
        Subject("lease", scenario="typo"),
        Subject("lease", parameters={"typo": 1}),
    ],
)
def test_a_mistake_in_a_subject_is_named_when_the_lab_loads(subject):
    with pytest.raises((DefinitionError, ParameterError), match="typo"):
        replace(LOCKS, subjects=(subject,))


def test_a_replaced_figure_still_draws_the_runs_of_its_scenario():
    drawn = {figure["name"]: figure for figure in describe_subjects(LOCKS)["figures"]}
    assert drawn["lease"]["replaced"] and drawn["lease"]["scenarios"] == ["lease"]
    assert "replaced" not in drawn["timeline"]


def test_a_picture_does_not_need_the_parameters_that_its_controls_change():
    [seats] = describe_subjects(catalog.find("tickets"))["figures"]
    assert seats["needs"] == {"think_ms": 1200}


@pytest.mark.parametrize("slug", [slug for slug in catalog.slugs() if slug != "studio"])
def test_free_play_opens_with_a_short_task_and_several_actions(slug):
    lab = catalog.find(slug)
    subject = find_subject(lab, "")
    assert len(subject.task) <= 110
    assert len(subject.controls) + len(lab.scenario(subject.scenario).steps) >= 2


@pytest.mark.django_db
def test_the_address_of_free_play_may_name_a_subject(client):
    assert 'href="/labs/locks/?play"' in client.get("/practice/labs/").text
    assert 'data-subject="timeline"' in client.get("/labs/locks/?play").text
    page = client.get("/labs/locks/?play=majority").context
    assert (page["figure"], page["scenario"].name) == (None, "quorum")
    assert page["parameters"]["majority"] is False
    assert client.get("/labs/locks/?play=typo").status_code == 404
    assert client.get("/labs/studio/?play").context["scenario"].name == "free-play"


@pytest.mark.django_db
def test_a_figures_page_leaves_the_subjects_for_a_later_request(client):
    page = client.get("/labs/locks/").text
    assert 'data-subjects-url="/labs/locks/subjects/"' in page and "pictures/cycle" not in page
    subjects = client.get("/labs/locks/subjects/").json()
    assert set(subjects["addresses"]) == {figure["module"] for figure in subjects["figures"]}
    assert client.get("/labs/typo/subjects/").status_code == 404
    assert client.post("/labs/locks/subjects/").status_code == 405
