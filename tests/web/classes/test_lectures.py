"""Who begins and ends a lecture, and which runs it opens to whom."""

import pytest
from django.utils import timezone

from academy.classes.models import Role, SchoolClass
from academy.lectures import presenting
from academy.lectures.models import Lecture
from labs import runs
from labs.models import Run
from labs.runs import copies
from labs.runs.rights import Rights, rights


@pytest.fixture
def school(taught, alice):
    return taught(alice)


@pytest.fixture
def lecture(school, instructor):
    return presenting.begin(instructor, school, ("raft", "steady"))


@pytest.mark.quick
def test_an_instructor_presents_a_copy_and_the_class_finds_it(school, instructor, alice, as_user):
    own = runs.create(instructor, "raft", seed=77)
    as_user(instructor).post(f"/classes/{school.pk}/lecture/begin/", {"what": own.pk})
    shown = Lecture.objects.get().run
    assert shown.seed == 77
    assert (rights(alice, shown), rights(alice, own)) == (Rights(view=True), Rights())
    for path in ("/classes/", f"/classes/{school.pk}/"):
        assert "Join the lecture" in as_user(alice).get(path).text
    page = as_user(alice).get(f"/classes/{school.pk}/lecture/").text
    assert str(shown.pk) in page
    assert "Where the class is" not in page


@pytest.mark.quick
def test_only_staff_begin_and_end(school, lecture, alice, bob, as_user, client):
    base = f"/classes/{school.pk}/lecture/"
    for asker, status in ((as_user(alice), 403), (as_user(bob), 404), (client, 302)):
        for door in ("begin/", "end/"):
            assert asker.post(base + door, {"what": "raft/steady"}).status_code == status
    assert as_user(bob).get(base).status_code == 404
    assert "Join the lecture" not in as_user(bob).get("/classes/").text
    assert Lecture.objects.get() == lecture


def test_a_refused_choice_leaves_the_lecture_going(school, lecture, instructor, alice, as_user):
    old = runs.create(instructor, "raft")
    Run.objects.filter(pk=old.pk).update(lab_version=0)
    for what in ("", "raft/none", runs.create(alice, "raft").pk, old.pk):
        path = f"/classes/{school.pk}/lecture/begin/"
        assert "message error" in as_user(instructor).post(path, {"what": what}, follow=True).text
        assert Lecture.objects.get() == lecture


def test_the_class_sees_the_presenters_branches_and_no_classmates(taught, instructor, alice, bob):
    lecture = presenting.begin(instructor, taught(alice, bob), ("raft", "steady"))
    assert rights(bob, runs.copy_of(lecture.run, instructor, Run.Origin.BRANCH)).view
    hers = copies.copy(alice, lecture.run)
    assert not rights(bob, hers).view
    assert presenting.turn_to(lecture, hers.pk) is None


@pytest.mark.parametrize(
    "change",
    [
        presenting.end,
        lambda school: SchoolClass.objects.update(archived_at=timezone.now()),
        lambda school: school.memberships.filter(role=Role.STUDENT).delete(),
        lambda school: school.memberships.filter(role=Role.INSTRUCTOR).update(role=Role.STUDENT),
    ],
    ids=["ended", "archived", "student removed", "presenter no longer staff"],
)
def test_the_run_closes_with_the_lecture(school, lecture, alice, bob, change):
    assert rights(alice, lecture.run).view
    assert not rights(bob, lecture.run).view
    change(school)
    assert not rights(alice, lecture.run).view


def test_the_gallery_replaces_the_scenarios_which_can_still_be_posted(school, instructor, as_user):
    ines, path = as_user(instructor), f"/classes/{school.pk}/lecture/"
    assert "raft/" not in ines.get(path).text
    gallery = ines.get(f"{path}gallery/").text
    assert 'value="raft#islands"' in gallery and 'value="raft/"' in gallery

    def present(what):
        ines.post(f"{path}begin/", {"what": what})
        return Lecture.objects.get()

    assert present("raft#islands").figure["name"] == "islands"
    assert present("raft/leader-crash").run.scenario == "leader-crash"
    assert present("raft/").run.scenario == runs.lab("raft").free_play.scenario
