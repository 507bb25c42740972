"""Time that was granted is given and shown, and submitted work never becomes late."""

from datetime import timedelta
from decimal import Decimal
from importlib import import_module

import pytest
from django.db import connection
from django.utils import timezone
from django.utils.html import strip_tags

from academy.classes import sections
from academy.planning import section_dates, terms
from academy.planning.models import Plan
from academy.quiz_management import scheduling
from academy.quizzes.marking import reopening
from academy.quizzes.models import Attempt
from academy.quizzes.schedules import policy
from academy.quizzes.schedules.moved_dates import read_dates
from tests.rule_cases import read_grades
from tests.web.schedules.quiz_steps import begin, hand_in, submit_right_answer

MINUTE, HOUR, DAY = timedelta(minutes=1), timedelta(hours=1), timedelta(days=1)
LATE = [[24, 70]]
MIGRATION = "academy.quizzes.migrations.0033_granted_time"


@pytest.fixture
def now():
    return timezone.now()


@pytest.fixture
def school(taught, alice, bob):
    return taught(alice, bob, time_zone="UTC")


def change(held, **rules):
    return scheduling.change(held, rules=rules, points=Decimal(100), weight=Decimal(1))


def read(client, url):
    return " ".join(strip_tags(client.get(url).text).split())


def give_section(held, **dates):
    section = sections.add(held.school_class, "Evening")
    section_dates.change(held, section, dict.fromkeys(read_dates(held)) | dates)
    return section


def test_twice_the_time_is_given_in_a_quiz_and_the_plan_shows_it(scheduled, school, alice, now):
    end = now + 19 * MINUTE
    held = scheduled(opens_at=now - MINUTE, due_at=end, closes_at=end, time_limit_s=1200)
    school.memberships.filter(user=alice).update(time_factor=2)
    assert begin(held, alice).deadline_at == held.opens_at + 40 * MINUTE
    Plan.objects.get_or_create(school_class=school, defaults={"first_day": now.date()})
    school.plan.weeks.create(position=0)
    assert terms.list_terms(alice)[0].entries[0].due_at == end + 20 * MINUTE


@pytest.mark.parametrize("has_due_time", [True, False])
def test_an_earlier_due_time_makes_no_submitted_work_late(scheduled, alice, bob, now, has_due_time):
    held = scheduled(**{"due_at": now + DAY, "late": LATE} if has_due_time else {})
    submit_right_answer(held, alice)
    begin(held, bob)
    change(held, due_at=now - HOUR, late=LATE)
    submit_right_answer(held, bob)
    assert read_grades(held, alice, bob) == [100, 70]
    change(held, due_at=now - 2 * DAY)
    assert read_grades(held, alice, bob) == [100, 70]
    change(held, due_at=now + DAY)
    assert read_grades(held, alice, bob) == [100, 100]


def test_another_section_makes_no_submitted_work_late(scheduled, school, alice, instructor, now):
    held = scheduled(due_at=now + DAY, late=LATE)
    section = give_section(held, due_at=now - HOUR)
    first = submit_right_answer(held, alice)
    sections.move(section, [school.memberships.get(user=alice).pk], into=True)
    assert read_grades(held, alice) == [100]
    hand_in(reopening.reopen(first, minutes=5, actor=instructor, reason="A typo."))
    assert read_grades(held, alice) == [100]


def test_a_late_mark_is_shown_as_it_counts(scheduled, alice, as_user, ines, now):
    held = scheduled(due_at=now - HOUR, late=LATE, released_at=now)
    attempt, client = submit_right_answer(held, alice), as_user(alice)
    staff = f"/classes/{held.school_class_id}/quizzes/{held.pk}/attempts/{attempt.pk}/"
    pages = ["/quizzes/clocks/", "/quizzes/", f"/attempts/{attempt.pk}/"]
    for text in (read(client, url) for url in pages):
        assert "70 %" in text and "100 %" not in text
    assert '<b class="mark">70 %</b>' in ines.get(staff).text


@pytest.mark.parametrize(
    ("open_for", "kept_for"), [(3 * MINUTE, 3 * MINUTE), (3 * DAY, DAY), (timedelta(0), None)]
)
def test_late_credit_is_promised_only_until_the_closing(
    scheduled, alice, as_user, now, open_for, kept_for
):
    held = scheduled(due_at=now + HOUR, closes_at=now + HOUR + open_for, late=LATE)
    cut_offs = [(held.due_at + kept_for, Decimal("0.7"))] if kept_for else []
    assert policy.for_user(held, alice).cut_offs == cut_offs
    text = read(as_user(alice), "/quizzes/clocks/")
    assert ("then nothing" in text) == (open_for > DAY)
    assert ("not accepted" in text) == (not open_for)


@pytest.mark.parametrize("due_in", [HOUR, -HOUR])
def test_the_clock_gives_the_due_time_and_what_being_late_costs(
    scheduled, alice, as_user, give, now, due_in
):
    held = scheduled(due_at=now + due_in, closes_at=now + 3 * DAY, late=LATE)
    url, client = f"/attempts/{begin(held, alice).pk}/", as_user(alice)
    text, is_late = read(client, url), due_in < timedelta(0)
    assert "Late work keeps 70 % until" in text and ("You are late." in text) == is_late
    clock = client.get(f"{url}clock/").json()
    assert "70 % until" in clock["due"] and (clock["due_ms"] == 0) == is_late
    give(held, due_at=held.closes_at)
    clock = client.get(f"{url}clock/").json()
    assert clock["ends"].startswith("Due ") and "due" not in clock


@pytest.mark.parametrize(
    ("own", "changed", "moved"),
    [
        ((2, 4, 5), (8, 10, 11), (9, 11, 12)),
        ((2, 4, 5), (1, 3, 6), (2, 4, 7)),  # only the closing
        ((2, 4, 5), (1, 3, None), (2, 4, None)),
        ((2, 4, 5), (None, 4, 5), (3, 5, 6)),
        ((3.5, 4, 5), (2, 3, 4), (3.5, 4, 5)),  # it would open after it is due
        ((-3, -2, -1), (8, 10, 11), (-3, -2, -1)),  # it has finished
        ((-1, 1, 1), (-1, 1, 2), (-1, 1, 1)),  # it would end at once
        ((2, 4, 5), (-2, -1, -1), (2, 4, 5)),  # the class's is closed now
    ],
)
def test_a_section_moves_with_its_class(scheduled, now, own, changed, moved):
    def date(days):
        names = ("opens_at", "due_at", "closes_at")
        return {name: n and now + n * DAY for name, n in zip(names, days, strict=True)}

    held = scheduled(**date((1, 3, 4)))
    give_section(held, **date(own))
    change(held, **date(changed))
    assert read_dates(held.section_dates.get()) == date(moved)


def test_the_upgrade_changes_no_mark(scheduled, alice, bob, give, now):
    held = scheduled(due_at=now - MINUTE, late=LATE)
    give(held, due_at=now + DAY)
    for student in alice, bob:
        submit_right_answer(held, student)
    kept = dict(Attempt.objects.values_list("user", "due_at"))
    Attempt.objects.update(due_at=None)
    with connection.cursor() as cursor:
        cursor.execute(import_module(MIGRATION).KEEP_DUE_TIMES)
    assert dict(Attempt.objects.values_list("user", "due_at")) == kept
    change(held, aggregate="last")
    assert read_grades(held, alice, bob) == [100, 70]
