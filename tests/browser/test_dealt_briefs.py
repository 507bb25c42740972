"""An instructor grades a dealt brief, and two students answer theirs."""

from datetime import timedelta

import pytest
from django.contrib.auth.models import Group
from django.utils import timezone
from playwright.sync_api import expect

from academy.accounts.models import User
from academy.classes import members
from academy.classes.models import JoinMethod, SchoolClass
from academy.quizzes.attempts import lifecycle
from academy.quizzes.models import AttemptItem
from labs.catalog.studio.design import plain
from lessons.questions.briefs import brief_of, describe_instance, find_reference
from tests.browser.axe import violations
from tests.browser.board_steps import press
from tests.lab_page import log_in

pytestmark = [pytest.mark.full, pytest.mark.django_db(transaction=True)]

JUDGED = {"timeout": 120_000}


def begin(page, site, student):
    log_in(page, site, student)
    page.goto(f"{site}/studio/briefs/client/")
    press(page, "Start attempt 1")
    item = AttemptItem.objects.get(attempt__user=student)
    expect(page.locator(".board [data-id]")).to_have_count(1)
    expect(page.locator("#task")).to_contain_text(brief_of(None, item.dealt).story[:40])
    expect(page.locator(".board-budget")).to_contain_text("the mark is zero")
    return item


def draw(page, item, design):
    sent = lifecycle.Sent(answer=plain(design), base_rev=item.draft_rev)
    lifecycle.save(item.attempt_id, item.attempt.user, item.slot, sent)
    page.reload()


def ask_judge(page):
    press(page, "Test")
    mark = page.locator(".design-grade b")
    expect(mark).to_be_visible(**JUDGED)
    expect(page.locator("#ask-advice")).to_have_count(0)
    return int(mark.inner_text().split()[0])


def test_only_the_design_for_ones_own_brief_earns_the_mark(page, live_site):
    errors = []
    page.on("pageerror", lambda error: errors.append(error))
    ines = User.objects.create_user("ines", is_staff=True)
    ines.groups.add(Group.objects.get_or_create(name="Instructors")[0])
    school = members.open_class(ines, SchoolClass(name="Systems"))
    alice, bob = students = [User.objects.create_user(name) for name in ("alice", "bob")]
    for student in students:
        members.enrol(school, student, JoinMethod.CODE)

    log_in(page, live_site, ines)
    page.goto(f"{live_site}/studio/dealt/")
    page.get_by_role("link", name="Another brief").click()
    assert violations(page, "the preview of dealt briefs") == []
    page.goto(f"{live_site}/classes/{school.pk}/plan/")
    page.get_by_label("First day").fill(str(timezone.localdate() - timedelta(days=79)))
    page.get_by_label("Grade a final design").check()
    press(page, "Create the plan")
    page.get_by_text("Each student is dealt a different brief").wait_for(state="attached")

    hers = begin(page, live_site, alice)
    assert violations(page, "the empty board of a dealt brief") == []
    witness = find_reference(hers.dealt)
    draw(page, hers, witness)
    assert ask_judge(page) == 100
    page.get_by_role("link", name="Review and submit").click()
    page.get_by_role("button", name="Submit").first.click()
    expect(page.locator("main")).to_contain_text("100 %", **JUDGED)

    his = begin(page, live_site, bob)
    fixes = page.locator(".board-problems .broken button:not(.link)")
    while fixes.count():
        with page.expect_response("**/save/"):
            fixes.first.click()
        expect(page.locator(".board-saved")).to_have_text("Saved")
    assert ask_judge(page) == 0

    log_in(page, live_site, ines)
    page.goto(f"{live_site}/classes/{school.pk}/quizzes/{school.quiz_schedules.get().pk}/attempts/")
    assert describe_instance(hers.dealt) != describe_instance(his.dealt)
    for item in (hers, his):
        expect(page.locator(".attempts-table")).to_contain_text(describe_instance(item.dealt))
    assert errors == []
