"""Two devices of one student at the same moment in a room, and two instructors afterwards."""

from functools import partial

import pytest
from django.test import RequestFactory

from academy.quizzes.attempts import devices, lifecycle, locks
from academy.quizzes.attempts.sent import Sent
from academy.quizzes.marking import interventions, reopening
from academy.quizzes.models import ResponseEvent
from academy.quizzes.rooms import codes, entry
from academy.site.refusals import Refused
from tests.races.rounds import LEADER, Queue, race
from tests.tiers import repeats

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.usefixtures("asked")]
ROUNDS = repeats(8, 200)
ANSWERS = {"laptop": "a", "phone": "b"}


def enter(schedule, user, device):
    request = RequestFactory().post("/", {"code": codes.derive_code(schedule, None)})
    request.user, request.COOKIES = user, {devices.COOKIE: device}
    return entry.enter(request, schedule)


def save(attempt, device):
    with devices.recognise({devices.COOKIE: device}):
        sent = Sent(answer=ANSWERS[device], base_rev=0)
        return lifecycle.save(attempt.pk, attempt.user, LEADER, sent)


def read_log(attempt):
    return dict(ResponseEvent.objects.filter(item__attempt=attempt).values_list("answer", "kind"))


def test_two_devices_begin_one_attempt_and_only_one_writes_it(course):
    room = course(mode="room")
    users = room.enrol(ROUNDS)
    race(ROUNDS, *(lambda i, name=name: enter(room.schedule, users[i], name) for name in ANSWERS))
    attempts = [user.attempts.get() for user in users]
    race(ROUNDS, *(lambda i, name=name: save(attempts[i], name) for name in ANSWERS))
    for attempt in attempts:
        assert read_log(attempt) == {
            answer: "draft"
            if devices.identify({devices.COOKIE: name}) == attempt.device
            else "aside"
            for name, answer in ANSWERS.items()
        }
        events = room.schedule.room_events.filter(user=attempt.user)
        assert sorted(event.kind for event in events) == ["began", "moved"]


def test_a_save_counts_before_a_move_and_is_set_aside_after_it(course, eventually):
    room = course(mode="room")
    for user, order, kind in zip(room.enrol(2), (1, -1), ("draft", "aside"), strict=True):
        attempt = enter(room.schedule, user, "laptop")
        move = partial(entry.move, room.schedule, attempt, "phone", "127.0.0.1")
        with Queue(partial(locks.lock, attempt.pk), eventually) as queue:
            for step in [partial(save, attempt, "laptop"), move][::order]:
                queue.add(step)
        assert read_log(attempt) == {"a": kind} and user.attempts.get().device == "phone"


def test_only_one_version_of_a_paper_is_restored(course, eventually):
    quiz = course()
    [first], by = quiz.begun(quiz.enrol(1)), {"actor": quiz.instructor, "reason": "Asked."}
    interventions.end(first.pk, **by)
    second = reopening.reopen(first, minutes=5, **by)
    interventions.end(second.pk, **by)
    interventions.void(second.pk, **by)
    with Queue(partial(locks.lock_enrolment, first.school_class, first.user), eventually) as queue:
        for version in (first, second):
            queue.add(partial(interventions.restore, version.pk, **by))
    assert isinstance(queue.told[1], Refused)
    assert first.user.attempts.exclude(state="voided").get() == first
