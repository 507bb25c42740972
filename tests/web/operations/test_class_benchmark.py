"""The benchmark of a class notices lost and doubled answers."""

import uuid
from contextlib import nullcontext
from itertools import islice
from random import Random
from unittest.mock import Mock

import pytest
from django.utils import timezone

from academy.operations.bench import announcements, classroom, exam, main, noise, student, tries
from academy.operations.bench.answers import audit, find_end_of_log
from academy.operations.bench.open_page import OpenPage
from academy.quizzes.attempts import answer_log, lifecycle
from labs.exercises import registry
from lessons.models import Quiz
from tests.course import put_course

pytestmark = pytest.mark.slow


def test_a_missing_a_replaced_and_a_repeated_answer_are_counted(alice):
    put_course()
    attempt = lifecycle.begin(alice, Quiz.objects.get(name="check-8-5"))
    first, second = attempt.items.all()[:2]

    def logged(item, kind, answer):
        answer_log.log(item, kind, answer, timezone.now(), id := uuid.uuid4())
        return str(id)

    def faults(*saved):
        found = audit(list(saved), [str(attempt.pk)])
        return found["lost"], found["doubled"]

    saved = logged(first, "draft", "a"), logged(second, "draft", "a")
    logged(first, "final", "a")
    logged(second, "final", "b")
    assert faults(saved[0]) == (0, 0)
    assert faults(*saved, str(uuid.uuid4())) == (2, 0)
    losses = audit([*saved, "unsent"], [str(attempt.pk)])["losses"]
    assert losses == {"unsent": "is not in the log", saved[1]: "was handed in as 'b'"}
    logged(first, "draft", "a")
    assert faults(saved[0]) == (0, 1)
    end_of_term = find_end_of_log()
    found = audit([logged(first, "draft", "a")], [], end_of_term)
    assert (found["lost"], found["doubled"], found["handed_in"]) == (0, 0, 0)


def test_an_autosave_that_a_restart_cut_off_is_repeated_and_counts_as_failed(monkeypatch):
    monkeypatch.setattr(student, "RETRY_PAUSES_S", (0, 0, 0))
    alice = student.Student("", [], 0)
    alice.page = student.AttemptPage('<p data-draft="/draft/"><input type="text" name="q1">')
    alice.ask = Mock(
        side_effect=[(502, b""), (200, b'{"answers": {"1": {"status": 200, "rev": 1}}}')]
    )
    alice.answer(0)
    first, second = alice.ask.call_args_list
    assert first == second and len(alice.saved) == 1
    assert [visit.failed for visit in alice.visits] == [True, False]


def test_a_rolling_restart_fails_without_every_receipt_process_and_answer():
    counts = {"lost": 0, "doubled": 0, "refused_in_time": 0}
    good = {"answers": counts, "handing_in": 2, "receipts": 2, "restarts": {"web": {"back_s": 4}}}
    assert not classroom.has_failed(good)
    assert classroom.has_failed(good | {"receipts": 1})
    assert classroom.has_failed({"answers": counts, "handing_in": 2, "receipts": 1})
    assert classroom.has_failed(good | {"restarts": {"web": {"back_s": None}}})
    assert classroom.has_failed(good | {"answers": counts | {"lost": 1}})
    assert classroom.has_failed(good | {"server_errors": {"read a lesson": 1}})
    assert classroom.has_failed(good | {"change_to_open_page": {"missed": 1}})


async def test_a_change_is_timed_until_each_page_shows_it_or_closes(monkeypatch):
    monkeypatch.setattr(announcements, "MISSED_AFTER_S", 0)
    reached, closed, _ = pages = [OpenPage(Mock(), Mock()) for _ in range(3)]
    reached.shown_at = {"Ends at 9": 10.5, "<p>Hello</p>": 12, "<p>Hello</p><p>Again</p>": 19}
    closed.closed_at = 13
    announcer = announcements.Announcer(instructor=Mock(), live_path="", do=Mock(), database=Mock())
    await announcer.time_arrivals("a notice", 10, dict.fromkeys(pages, "Hello"))
    assert (announcer.delays_ms["a notice"][:2], announcer.missed) == ([2000, 3000], 1)


def test_a_student_never_changes_only_the_order_of_a_puzzles_moves():
    puzzle, rng = student.Question(url="", fields={"q1-moves": []}), Random(1)
    answers = {student.chosen(puzzle, rng)["q1-moves"] for _ in range(200)}
    assert len(answers) == len({frozenset(answer) for answer in answers}) > 1


@pytest.mark.parametrize(("status", "kept"), [(0, []), (1, ["Traceback"])])
def test_only_a_failed_benchmark_keeps_its_logs(status, kept, tmp_path, monkeypatch, capsys):
    def start_site(data, *_, **__):
        data.logs.mkdir()
        (data.logs / "web.log").write_text("Traceback")
        running = Mock(address="", supervisor=Mock(watched=[]))
        running.supervisor.processes.foreground.return_value = status
        return nullcontext(running)

    monkeypatch.setattr(main, "site", start_site)
    monkeypatch.setattr("tempfile.tempdir", str(tmp_path))
    assert main.on_a_site("class", {}) == status
    assert [log.read_text() for log in tmp_path.rglob("web.log")] == kept
    assert (str(tmp_path) in capsys.readouterr().err) == bool(kept)


def test_a_cost_below_the_noise_is_named_so_and_left_out_of_the_total():
    meter = exam.Meter({})
    meter.steps = [("", {"web": used_s}, 20, 0) for used_s in (0.1, 0.2) * 4]
    meter.steps += [("begin", {"web": 1.15, "redis": 1}, 20, 0.1)]
    meter.steps += [(step, {"web": s}, 160, 1) for step, s in (("less", 1.14), ("more", 1.3))]
    words = "below the noise of 428"
    assert meter.summarise() == {"begin": 200, "less": words, "more": words, "in all": 200}


def test_a_saving_counts_only_if_it_stands_out_from_the_noise():
    plain = [8, 9, 10, 11, 12] * 4
    assert noise.report_saving([ms - 5 for ms in plain], plain) == 50
    assert noise.report_saving([ms + 0.5 for ms in plain], plain) == "below the noise of 12"
    assert noise.report_saving([5], [10]) == "too few samples"


def test_no_try_of_a_room_repeats_another_and_two_thirds_are_wrong():
    programs = [one for n in range(2) for one in islice(tries.write_programs("echo", n), 6)]
    designs = [str(one) for n in range(2) for one in islice(tries.draw_designs("shop-0", n), 6)]
    assert len(set(programs)) == len(set(designs)) == 12
    assert sum(one.startswith(registry.find("echo").reference.text) for one in programs) == 4
