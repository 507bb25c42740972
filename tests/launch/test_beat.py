"""A periodic task is sent unless it certainly has no work."""

from types import SimpleNamespace

from celery.beat import PersistentScheduler

from academy.runtime import beat


def test_only_a_task_that_finds_nothing_to_do_is_left_out(monkeypatch):
    looks = {"idle": list, "busy": lambda: [1], "broken": lambda: 1 / 0}
    tasks = {name: SimpleNamespace(name=name, has_work=look) for name, look in looks.items()}
    sent, scheduler = [], object.__new__(beat.Scheduler)
    scheduler.app = SimpleNamespace(tasks=tasks | {"plain": object()})
    monkeypatch.setattr(beat, "close_old_connections", lambda: None)
    monkeypatch.setattr(
        PersistentScheduler, "apply_entry", lambda _, one, __: sent.append(one.task)
    )
    for name in (*scheduler.app.tasks, "unknown"):
        scheduler.apply_entry(SimpleNamespace(task=name))
    assert sent == ["busy", "broken", "plain", "unknown"]
