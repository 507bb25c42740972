"""Pages take turns, so that a class that hands in together takes neither the database nor the
interpreter from the others. Answers go first.
"""

import asyncio
import threading
import uuid
from dataclasses import replace

import pytest
from django.urls import resolve

from academy.quizzes.preparation.demand import CeleryWorkers
from academy.web import arrivals, page_queue, priorities
from academy.web.priorities import ANSWER, BEGIN, ENTRY, EXAM, INVIGILATION, ORDINARY, POLL
from labs.live import redis_client, rush
from labs.models import Run

ATTEMPT = uuid.UUID(int=7)


class Site:
    """An application that answers when it is told to; `begun` names the requests that it was given,
    in order.
    """

    def __init__(self, pages_max=2):
        self.begun, self.ready, self.tasks = [], {}, []
        self.turns = page_queue.PageQueue(self.answer, pages_max)

    async def answer(self, scope, receive, send):
        self.begun.append(scope["path"])
        self.body = (await receive())["body"]
        await self.ready.setdefault(scope["path"], asyncio.Event()).wait()
        await send({"type": "http.response.start", "status": 200, "headers": []})
        await self.ready.setdefault(f"{scope['path']} is read", asyncio.Event()).wait()
        await send({"type": "http.response.body", "body": b""})

    def ask(self, path, method="GET", body=(b"",), headers=(), session=None):
        """Each request comes from another visitor, unless it has a `session` or a cookie."""
        visitor = Visitor(body)
        headers = [(b"cookie", f"sessionid={session or uuid.uuid4()}".encode()), *headers]
        scope = {"type": "http", "path": path, "method": method, "headers": headers}
        scope["query_string"] = b"next=/"
        visitor.task = asyncio.ensure_future(self.turns(scope, visitor.receive, visitor.send))
        self.tasks.append(visitor.task)
        return visitor

    async def wait_until_begun(self, path):
        await until(lambda: path in self.begun)

    async def wait_until_queued(self, count):
        await until(lambda: len(self.turns.slots.waiting) == count)

    async def close(self):
        for path in self.begun:
            self.finish(path)
            self.finish(f"{path} is read")
        await asyncio.gather(*self.tasks)

    def finish(self, path):
        self.ready.setdefault(path, asyncio.Event()).set()


class Visitor:
    def __init__(self, body):
        self.sent, self.messages = asyncio.Queue(), []
        for part in body:
            self.sent.put_nowait(
                {"type": "http.request", "body": part, "more_body": part != body[-1]}
            )

    async def receive(self):
        return await self.sent.get()

    async def send(self, message):
        self.messages.append(message)

    def leave(self):
        self.sent.put_nowait({"type": "http.disconnect"})


async def until(condition):
    async with asyncio.timeout(20):
        while not condition():
            await asyncio.sleep(0)


async def settle():
    for _ in range(20):
        await asyncio.sleep(0)


async def test_so_many_pages_are_made_at_once_and_the_others_come_in_their_order():
    site = Site()
    for path in ("a", "b", "c", "d"):
        site.ask(path)
    await settle()
    assert site.begun == ["a", "b"]
    site.finish("b")  # it begins to answer; nobody has read it yet
    await settle()
    assert site.begun == ["a", "b", "c"]
    site.finish("a")
    await settle()
    assert site.begun == ["a", "b", "c", "d"]


async def test_an_attempts_page_goes_first_and_then_a_poll_a_beginning_and_a_reader():
    site, page, begin = Site(pages_max=1), f"/attempts/{ATTEMPT}/", "/quizzes/midterm/begin/"
    first, *others = paths = ["/", page, f"{page}clock/", begin, "/labs/"]
    for path in (first, *reversed(others)):
        site.ask(path, "POST" if path == begin else "GET")
    await site.wait_until_queued(len(others))
    for path in paths:
        site.finish(path)
    await until(lambda: len(site.begun) == len(paths))
    assert site.begun == paths
    await site.close()


@pytest.mark.parametrize(
    ("method", "path", "pauses"),
    [
        ("POST", "/quizzes/check-8-5/begin/", True),
        ("GET", f"/attempts/{ATTEMPT}/", True),
        ("GET", "/lessons/8.3/", False),
    ],
)
async def test_labs_pause_while_a_class_queues_unless_they_are_graded(method, path, pauses):
    site, free, graded = Site(pages_max=1), Run(place="lab:raft"), Run(place=f"attempt:{ATTEMPT}:1")
    for _ in range(page_queue.URGENT_VISITORS_MAX + 1):
        site.ask(path, method)
    await site.wait_until_begun(path)
    await site.wait_until_queued(page_queue.URGENT_VISITORS_MAX)
    assert not rush.must_yield(free) and not rush.is_on()
    site.ask(path, method)
    await site.wait_until_queued(page_queue.URGENT_VISITORS_MAX + 1)
    await until(lambda: rush.is_on() == pauses)
    await site.close()
    assert (rush.must_yield(free), rush.must_yield(graded)) == (pauses, False)
    assert not page_queue.urgent_visitors
    assert redis_client.connection().ttl(rush.KEY) in (range(4) if pauses else [-2])


@pytest.mark.parametrize(
    "headers",
    [
        [(b"cookie", b"theme=dark; sessionid=alice")],
        [(b"cookie", b"csrftoken=alice")],
        [(b"cookie", b""), (b"authorization", b"Bearer alice")],
        [(b"cookie", b"")],
    ],
)
async def test_forty_reloads_of_one_visitor_take_one_slot_and_pause_no_lab(headers):
    site, paths = Site(), [f"/attempts/{ATTEMPT}/?{n}" for n in range(40)]
    for path in paths:
        site.ask(path, headers=headers)
    await settle()
    site.ask("/lessons/8.3/")
    await settle()
    assert site.begun == [paths[0], "/lessons/8.3/"]
    assert not rush.must_yield(Run(place="lab:raft")) and not rush.is_on()
    for path in paths:
        site.finish(path)
    await site.wait_until_begun(paths[-1])
    assert site.begun[2:] == paths[1:]
    await site.close()
    assert not site.turns.slots.parked and not page_queue.urgent_visitors


async def test_a_visitors_answer_goes_before_their_other_requests_even_if_one_has_left():
    site, answer = Site(), f"/attempts/{ATTEMPT}/drafts/"
    _, left, _ = (site.ask(path, session="alice") for path in ("first", "left", "last"))
    site.ask(answer, "POST", session="alice")
    await until(lambda: sum(map(len, site.turns.slots.parked.values())) == 3)
    left.leave()
    await left.task
    site.finish("first")
    site.finish(answer)
    await site.wait_until_begun("last")
    assert site.begun == ["first", answer, "last"]
    await site.close()


async def test_a_page_that_still_waits_when_the_process_stops_tries_again_by_itself():
    site = Site(pages_max=1)
    site.ask("first")
    waiting = site.ask("second")
    await site.wait_until_queued(1)
    waiting.task.cancel()
    await asyncio.wait([waiting.task])
    start, _ = waiting.messages
    assert start["status"] == 503 and b"refresh" in dict(start["headers"])
    assert waiting.task.cancelled()


async def test_a_page_that_has_begun_when_the_process_stops_is_finished():
    site = Site()
    visitor = site.ask("login", "POST")
    await site.wait_until_begun("login")
    visitor.task.cancel()
    await settle()
    assert not visitor.task.done()
    await site.close()
    start, _ = visitor.messages
    assert start["status"] == 200


async def test_a_page_that_hangs_does_not_keep_the_process_from_stopping(monkeypatch):
    monkeypatch.setattr(page_queue, "STOP_GRACE_S", 0)
    site = Site()
    visitor = site.ask("hanging")
    await site.wait_until_begun("hanging")
    visitor.task.cancel()
    await until(visitor.task.done)
    assert visitor.task.cancelled() and not site.turns.slots.granted


async def test_who_sends_slowly_holds_up_nobody():
    site = Site(pages_max=1)
    slow = site.ask("slow", "POST", body=())
    slow.sent.put_nowait({"type": "http.request", "body": b"half", "more_body": True})
    site.ask("quick")
    await settle()
    assert site.begun == ["quick"]
    site.finish("quick")
    slow.sent.put_nowait({"type": "http.request", "body": b"whole", "more_body": False})
    await settle()
    assert site.begun == ["quick", "slow"]


@pytest.mark.parametrize(("method", "served"), [("GET", False), ("POST", True)])
async def test_who_left_while_waiting_is_served_only_where_they_sent_something(method, served):
    site = Site(pages_max=1)
    site.ask("first")
    await settle()
    site.ask("gone", method).leave()
    site.ask("next")
    await settle()
    site.finish("first")
    site.finish("gone")
    await settle()
    assert site.begun == (["first", "gone", "next"] if served else ["first", "next"])


@pytest.mark.parametrize(
    ("method", "accept", "kind", "refreshes"),
    [
        ("GET", b"text/html", b"text/html; charset=utf-8", True),
        ("POST", b"text/html", b"text/html; charset=utf-8", False),
        ("POST", b"application/json", b"application/json", False),
    ],
)
async def test_who_waits_too_long_is_told_to_come_back(
    monkeypatch, method, accept, kind, refreshes
):
    site = Site(pages_max=1)
    site.ask("first")
    await settle()
    with monkeypatch.context() as patch:
        patch.setattr(priorities, "classify", lambda scope: priorities.Priority(2, 0.01))
        late = site.ask("late", method, headers=[(b"accept", accept)])
        await late.task
    start, body = late.messages
    headers = dict(start["headers"])
    assert (start["status"], headers[b"content-type"]) == (503, kind)
    assert 4 <= int(headers[b"retry-after"]) <= 10
    assert (b"refresh" in headers) == (b"tries again by itself" in body["body"]) == refreshes
    site.finish("first")
    await settle()
    site.ask("after")
    await settle()
    assert site.begun == ["first", "after"]


async def test_answers_have_a_spare_slot_and_go_before_exam_pages_and_those_before_lessons():
    site, exam = Site(pages_max=1), f"/attempts/{ATTEMPT}/"
    first, second = (f"{exam}{slot}/draft/" for slot in (1, 2))
    for path in ("/lessons/8.1/", "/lessons/8.2/", exam):
        site.ask(path)
    site.ask(first, "POST")
    await site.wait_until_begun(first)
    site.ask(second, "POST")
    await site.wait_until_queued(3)
    for path in ("/lessons/8.1/", first, second, exam):
        site.finish(path)
    await site.wait_until_begun("/lessons/8.2/")
    assert site.begun == ["/lessons/8.1/", first, second, exam, "/lessons/8.2/"]
    await site.close()


@pytest.mark.parametrize(
    ("path", "suffix", "is_first"),
    [
        ("/quizzes/midterm/begin/", b"", True),
        ("/quizzes/midterm/begin/", b"forged", False),
        ("/quizzes/final/begin/", b"", False),
    ],
)
async def test_a_student_who_waits_to_begin_keeps_that_place_in_any_process(
    monkeypatch, path, suffix, is_first
):
    with monkeypatch.context() as patch:
        patch.setattr(priorities, "BEGIN", replace(BEGIN, wait_s_max=0.01))
        student = Site(pages_max=0).ask("/quizzes/midterm/begin/", "POST")
        await student.task
    start, _ = student.messages
    headers = dict(start["headers"])
    assert (start["status"], headers[b"location"]) == (307, b"/quizzes/midterm/begin/?next=/")
    other = Site(pages_max=1)
    other.ask("running")
    other.ask(later := "/quizzes/later/begin/", "POST")
    await other.wait_until_queued(1)
    other.ask(path, "POST", headers=[(b"cookie", headers[b"set-cookie"].split(b";")[0] + suffix)])
    await other.wait_until_queued(2)
    other.finish("running")
    await until(lambda: len(other.begun) == 2)
    assert other.begun[1] == (path if is_first else later)


async def test_a_hand_in_waits_for_an_upload_that_arrived_earlier_in_another_process():
    one, other = Site(), Site()
    upload, submit = f"/attempts/{ATTEMPT}/1/upload/", f"/attempts/{ATTEMPT}/submit/"
    one.ask(upload, "POST")
    await one.wait_until_begun(upload)
    other.ask(submit, "POST")
    other.ask(f"/attempts/{ATTEMPT}/2/draft/", "POST")
    await other.wait_until_begun(f"/attempts/{ATTEMPT}/2/draft/")
    assert submit not in other.begun
    await one.close()
    await other.wait_until_begun(submit)
    assert arrivals.find_waiting([ATTEMPT]) == {ATTEMPT}
    await other.close()
    assert arrivals.find_waiting([ATTEMPT]) == set()


@pytest.mark.parametrize(
    ("method", "path", "expected"),
    [
        ("POST", "{attempt}submit/", ANSWER),
        ("POST", "{attempt}12/draft/", ANSWER),
        ("POST", "{attempt}1/upload/", ANSWER),
        ("POST", "{attempt}1/code/save/", ANSWER),
        ("POST", "{attempt}1/design/save/", ANSWER),
        ("POST", "{attempt}1/lab/choose/", ANSWER),
        ("GET", "{attempt}1/upload/", EXAM),
        ("GET", "{attempt}", EXAM),
        ("POST", "{attempt}1/lab/runs/", EXAM),
        ("POST", "/quizzes/check-8-5/begin/", BEGIN),
        ("POST", "/accounts/login/", ENTRY),
        ("GET", "/", ENTRY),
        ("GET", "/classes/1/quizzes/2/attempts/", EXAM),
        ("GET", "/classes/1/quizzes/2/live/rows/", EXAM),
        ("POST", "/classes/1/quizzes/2/live/time/", INVIGILATION),
        ("POST", "/classes/1/quizzes/2/notices/", INVIGILATION),
        ("GET", "{attempt}status/", ORDINARY),
        ("GET", "/labs/raft/source/", ORDINARY),
        ("GET", "/labs/raft/beginning/", ORDINARY),
        ("POST", "/progress/read/", ORDINARY),
        ("GET", "{attempt}clock/", POLL),
        ("GET", "/lessons/8.3/", ORDINARY),
        ("GET", "/classes/1/gradebook/", ORDINARY),
        ("POST", "/labs/raft/runs/", ORDINARY),
    ],
)
def test_the_priority_of_a_request(method, path, expected):
    path = path.format(attempt=f"/attempts/{ATTEMPT}/")
    resolve(path)  # the site has such an address
    scope = {"method": method, "path": path, "headers": []}
    assert priorities.classify(scope) == expected


async def test_a_page_that_fails_gives_its_turn_back():
    async def fails(scope, receive, send):
        raise ValueError

    turns = page_queue.PageQueue(fails, 1)
    scope = {"type": "http", "path": "x", "method": "GET", "headers": []}
    for _ in range(2):
        visitor = Visitor((b"",))
        with pytest.raises(ValueError):
            await asyncio.wait_for(
                turns(scope, visitor.receive, visitor.send),
                5,
            )


async def test_whether_the_site_lives_is_answered_at_once():
    site = Site(pages_max=0)
    site.ask("/readyz")
    await settle()
    assert site.begun == ["/readyz"]


async def test_a_long_loop_that_takes_turns_queues_again_behind_later_pages():
    site, queued, done = Site(pages_max=1), threading.Event(), []

    def view():
        assert queued.wait(20)
        CeleryWorkers().pause(0)
        done.append(list(site.begun))

    async def app(scope, receive, send):
        loops = scope["path"] == "loop"
        await (asyncio.to_thread(view) if loops else site.answer(scope, receive, send))

    site.turns.app = app
    for path in ("loop", "second", "third"):
        site.ask(path)
    await site.wait_until_queued(2)
    queued.set()
    await site.wait_until_begun("second")
    await site.wait_until_queued(2)
    site.finish("second")
    await site.wait_until_begun("third")
    site.ask("fourth")
    site.finish("third")
    await site.wait_until_begun("fourth")
    assert done == [["second", "third"]]
    await site.close()


async def test_a_page_that_stepped_aside_queues_again_ahead_of_later_ones():
    site, answered, done = Site(pages_max=1), threading.Event(), []

    def view():
        with page_queue.step_aside():
            assert answered.wait(20)
        done.append(list(site.begun))

    async def app(scope, receive, send):
        waits = scope["path"] == "launch"
        await (asyncio.to_thread(view) if waits else site.answer(scope, receive, send))

    site.turns.app = app
    for path in ("launch", "second", "third"):
        site.ask(path)
    await site.wait_until_begun("second")
    answered.set()
    await site.wait_until_queued(2)
    assert done == []
    site.finish("second")
    await site.wait_until_begun("third")
    assert done == [["second"]]
    await site.close()
