"""Students read the solution of an exercise after passing it, whatever a class sets."""

from datetime import timedelta

from django.utils import timezone

from academy.exercises import solutions
from academy.exercises.models import Achievement
from academy.quiz_management import graded_items
from lessons.content.route_lines import Line


def may_read(client, slug):
    address = f"/exercises/{slug}/solution/"
    is_open = client.get(address).status_code == 200
    assert (address in client.get(f"/exercises/{slug}/?practice").text) == is_open
    return is_open


def pass_exercise(user, slug):
    Achievement.objects.create(user=user, slug=slug, kind="holds")


def test_passing_opens_only_that_solution_for_that_student(as_user, alice, bob, monkeypatch):
    pass_exercise(alice, "echo")
    hers = as_user(alice)
    assert may_read(hers, "echo")
    assert "In a quiz" not in hers.get("/exercises/echo/solution/").text
    assert not may_read(hers, "counter") and not may_read(as_user(bob), "echo")
    monkeypatch.setattr(solutions, "read_annotations", lambda exercise: None)
    assert not may_read(hers, "echo")


def test_homework_closes_no_solution(taught, as_user, alice, bob):
    due_at = timezone.now() + timedelta(days=1)
    graded_items.grade(taught(alice), Line("exercise", "echo"), due_at=due_at)
    for user in (alice, bob):
        pass_exercise(user, "echo")
        assert may_read(as_user(user), "echo")
