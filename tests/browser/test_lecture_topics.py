"""From a student's wrong prediction to a lecture on that figure."""

import pytest
from django.utils import timezone
from playwright.sync_api import expect

from academy.accounts.models import User
from academy.classes import members
from academy.classes.models import JoinMethod, SchoolClass
from academy.planning import editing
from lessons.course.outlines import load_shape
from lessons.models import Prediction
from lessons.progress import tracking
from lessons.publishing import revisions
from tests.lab_page import log_in, player, until

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
ANSWER_MS = 20_000
LESSON = """---
id: "9.1"
title: Leaders
---
# Leaders

## Elections {#elections}

:::{lab} raft
:name: first
:figure: election
:::

:::{guide} first
1. Who leads after a crash?
   - [ ] Nobody
   - [x] Another server

   Stop the leader. {see: crash}
:::
"""


@pytest.mark.full
def test_a_wrong_prediction_becomes_the_figure_of_a_lecture(
    live_site, page, new_context, eventually
):
    lesson = revisions.take_file(LESSON)[0]
    ines = User.objects.create_superuser("ines")
    school = members.open_class(ines, SchoolClass(name="Systems"))
    term = editing.start(school, None, timezone.now().date(), 1)
    editing.add(school, term.weeks[0].pk, ["page:9.1/elections"])
    alice = User.objects.create_user("alice")
    members.enrol(school, alice, JoinMethod.PLATFORM)
    (key,) = load_shape(lesson).predictions
    for n in range(4):
        other = User.objects.create_user(f"student-{n}")
        members.note_progress_notice(members.enrol(school, other, JoinMethod.CODE)[0])
        tracking.record_predictions(other, lesson, [f"{key}:{n % 2}"])
    student, presenter, errors = page, new_context().new_page(), []
    for one, user in ((student, alice), (presenter, ines)):
        one.on("pageerror", lambda error: errors.append(str(error)))
        log_in(one, live_site, user)

    student.goto(f"{live_site}/lessons/9.1/")
    student.get_by_role("button", name="I understand").click()
    expect(student.get_by_text("follows your progress")).to_have_count(0)
    student.get_by_role("button", name="Nobody").click()
    eventually("the prediction", Prediction.objects.filter(user=alice).exists)

    presenter.goto(f"{live_site}/classes/{school.pk}/")
    expect(presenter.locator(".topic")).to_contain_text(
        "3 of the first 5 predicted", timeout=ANSWER_MS
    )
    presenter.get_by_role("button", name="Present this figure").click()
    until(presenter, "p.playback.here")
    student.goto(f"{live_site}/classes/{school.pk}/lecture/")
    expect(student.locator(".figure-task")).to_contain_text("Who leads after a crash?")

    first = player(presenter, "p.session.run")
    presenter.get_by_role("button", name="Start again").click()
    until(presenter, f"p.session.run && p.session.run !== '{first}'")
    second = player(presenter, "p.session.run")
    until(student, f"p.session.run === '{second}' && p.clock.playing")
    assert errors == []
