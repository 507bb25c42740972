"""The schedule, rotation and warnings of nightly backups. `tests/launch` has the real check."""

import random
import shutil
import sys
from datetime import UTC, datetime, timedelta
from types import SimpleNamespace
from unittest.mock import Mock

import pytest
from django.core.management import CommandError, call_command
from django.utils import timezone

from academy.backups import files, scheduler, status
from academy.backups.exams import describe_exams, is_exam_time
from academy.jobs.advisory_lock import try_advisory_lock
from academy.monitoring.alerts.watcher import check_site
from academy.monitoring.templatetags.alerts import list_warnings
from academy.operations.archive import file, nightly
from academy.operations.archive.file import ArchiveError
from academy.operations.launch.data_directory import DataDirectory
from academy.quizzes.models import Attempt, QuizSchedule
from labs.live import stream
from lessons.models import Quiz
from tests.clock import travel, travel_logged_in

START = datetime(2024, 3, 5, 3, tzinfo=UTC)
MINUTE, HOUR, DAY = timedelta(minutes=1), timedelta(hours=1), timedelta(days=1)
GB = 1 << 30


@pytest.fixture
def machine(db, settings, tmp_path, monkeypatch):
    """A disk that the test sets, with empty backups that pass their check."""
    machine = SimpleNamespace(free=50 * GB, total=100 * GB)
    settings.LOCAL_DIR, settings.BACKUP_KEEP, settings.BACKUP_HOUR = tmp_path, 2, 4
    travel(START, tick=False)
    monkeypatch.setattr(shutil, "disk_usage", lambda path: machine)
    monkeypatch.setattr(nightly, "backup", lambda path: path.touch())
    monkeypatch.setattr(nightly, "check_by_restoring", Mock())
    monkeypatch.setattr(scheduler, "run_backup", back_up_in_process)
    monkeypatch.setattr(status, "KEY", f"tested:{tmp_path}")
    yield machine
    stream.connection().delete(status.KEY)


@pytest.fixture
def school_class(taught, alice):
    return taught(alice)


def back_up_in_process(yields=True):
    try:
        nightly.make_nightly_backup(keep=2)
    except ArchiveError as error:
        return str(error)
    return ""


def stay_awake(minutes):
    scheduler.back_up_if_due()
    for _ in range(minutes // 10):
        travel(10 * MINUTE, tick=False)
        scheduler.back_up_if_due()
    return [f"{made_at:%d %H:%M}" for made_at, _ in files.list_checked(timezone.now())]


def begin_attempt(user, school_class, deadline_at):
    quiz = Quiz.objects.create(name=f"quiz-{Quiz.objects.count()}")
    times = {"started_at": START, "deadline_at": deadline_at}
    return Attempt.objects.create(
        quiz=quiz, user=user, school_class=school_class, number=1, **times
    )


@pytest.mark.quick
def test_one_is_made_each_night_and_a_laptop_catches_up_but_not_at_once(machine):
    assert stay_awake(10) == []
    assert stay_awake(90) == ["05 04:00", "05 03:20"]
    travel(START + DAY + 6 * HOUR, tick=False)
    assert stay_awake(40) == ["06 09:20", "05 04:00"]


def test_none_is_made_by_a_second_scheduler_or_if_they_are_off(machine, settings):
    with try_advisory_lock("backup scheduler"):
        assert stay_awake(20) == []
    settings.BACKUP_KEEP = 0
    assert stay_awake(20) == []
    assert status.read_gauges() == {}


def test_it_waits_for_an_exam_but_not_for_homework_or_practice(machine, alice, school_class):
    begin_attempt(alice, school_class, START + 7 * DAY)
    begin_attempt(alice, None, START + HOUR)
    exam = begin_attempt(alice, school_class, START + HOUR)
    assert stay_awake(30) == []
    Attempt.objects.filter(pk=exam.pk).update(state="abandoned")
    assert stay_awake(0) == ["05 03:30"]


def test_it_waits_only_ten_hours_for_exams_that_never_end(machine, monkeypatch):
    assert stay_awake(20) == ["05 03:20"]
    monkeypatch.setattr(scheduler, "is_exam_time", lambda now: True)
    monkeypatch.setattr(scheduler, "run_backup", run := Mock(side_effect=back_up_in_process))
    assert stay_awake(11 * 60) == ["05 14:00", "05 03:20"]
    run.assert_called_once_with(False)


def test_a_running_exam_is_named_and_homework_is_not(alice, school_class):
    begin_attempt(alice, school_class, START + 7 * DAY)
    Quiz.objects.filter(pk=begin_attempt(alice, school_class, START + HOUR).quiz_id).update(
        title="Final"
    )
    assert describe_exams(START + 20 * MINUTE) == [
        f"'Final' in the class '{school_class.name}' has 1 attempt in progress, with up to 40 min "
        "left."
    ]


def test_an_exam_also_counts_just_before_it_opens_and_without_a_deadline(alice, school_class):
    for _ in range(10):
        quiz = begin_attempt(alice, school_class, None).quiz
    QuizSchedule.objects.create(
        quiz=quiz, school_class=school_class, opens_at=START + DAY, time_limit_s=600
    )
    offsets = (HOUR, DAY - HOUR, DAY - 10 * MINUTE)
    assert [is_exam_time(START + offset) for offset in offsets] == [True, False, True]


@pytest.mark.parametrize(
    ("code", "has_exam", "error"),
    [
        ("pass", False, ""),
        ("raise SystemExit('CommandError: No room.')", False, "No room."),
        ("raise SystemExit(9)", False, "It ended with code 9. See the worker's log."),
        ("import time; time.sleep(100); raise SystemExit(1)", True, ""),
    ],
)
def test_the_child_reports_its_failure_and_gives_way_to_an_exam(monkeypatch, code, has_exam, error):
    monkeypatch.setattr(scheduler, "command_line", lambda *_: [sys.executable, "-c", code])
    monkeypatch.setattr(scheduler, "is_exam_time", lambda now: has_exam)
    monkeypatch.setattr(scheduler, "EXAM_POLL_S", 0.02)
    assert scheduler.run_backup(yields=True) == error


def test_only_old_nightly_backups_are_deleted_and_only_after_a_pass(machine):
    folder = files.get_folder()
    folder.mkdir(parents=True)
    old = [folder / f"nightly-2024030{day}-040000.academy" for day in (1, 2, 3)]
    names = ("mine", "nightly-keep", "nightly-20990101-040000")
    others = [folder.parent / old[0].name, *(folder / f"{name}.academy" for name in names)]
    for path in old + others:
        path.touch()
    nightly.check_by_restoring.side_effect = [ArchiveError("Damaged.")] * 2 + [None]
    assert [back_up_in_process(), back_up_in_process()] == ["Damaged."] * 2
    unchecked = folder / "nightly-20240305-030000-unchecked.academy"
    assert set(folder.parent.rglob("*.*")) == {*old, *others, unchecked}
    new = nightly.make_nightly_backup(keep=2)
    assert set(folder.parent.rglob("*.*")) == {old[-1], new, *others}


def test_a_site_whose_check_always_fails_keeps_the_last_backup_of_each_day(machine):
    def back_up_twice_daily(times):
        for _ in range(times):
            back_up_in_process()
            travel(12 * HOUR, tick=False)
        return sorted(path.stem[14:] for path in files.get_folder().glob("nightly-*.academy"))

    nightly.check_by_restoring.side_effect = ArchiveError("No CREATEDB.")
    assert back_up_twice_daily(6) == ["06-150000-unchecked", "07-150000-unchecked"]
    nightly.check_by_restoring.side_effect = None
    assert back_up_twice_daily(2) == ["08-030000", "08-150000"]


def test_administrators_are_warned_until_a_retry_passes(machine, as_user, administrator, alice):
    operator = as_user(administrator)
    assert "academy_backup_age_seconds +Inf" in operator.get("/metrics").text
    machine.free = GB // 10
    assert stay_awake(20) == []
    check_site()
    for path in ("/", "/monitoring/"):
        page = operator.get(path).text
        assert "backup failed. A backup and its check need" in page and "nearly full" in page
    assert "nearly full" not in as_user(alice).get("/").text
    assert "academy_backup_failed 1.0" in operator.get("/metrics").text
    machine.free = 50 * GB
    assert stay_awake(130) == ["05 05:20"]
    page = operator.get("/monitoring/").text
    assert " old</b>, and it passed a test restore" in page
    assert "Keep a copy of the backups' key" in page
    assert "academy_backup_age_seconds 600.0" in operator.get("/metrics").text
    check_site()
    travel(MINUTE, tick=False)
    check_site()
    assert list_warnings() == []
    travel_logged_in(operator, 2 * DAY, tick=False)
    check_site()
    assert "no checked backup from the last 36 hours" in operator.get("/monitoring/").text


def test_a_lost_status_is_rebuilt_from_the_files(machine):
    stay_awake(20)
    stream.connection().delete(status.KEY)
    call_command("backup", "--if-due")
    assert status.read_status().newest_at == timezone.now()


def test_a_site_that_never_stays_up_long_enough_is_warned(machine, alice):
    alice.date_joined = START - 2 * DAY
    alice.save()
    assert stay_awake(0) == []
    check_site()
    assert "no checked backup" in list_warnings()[0]


@pytest.mark.quick
def test_the_command_fails_with_the_backup(machine):
    stay_awake(10)
    machine.free = 0
    travel(10 * MINUTE, tick=False)
    with pytest.raises(CommandError, match="free disk space"):
        call_command("backup", "--if-due")


def test_a_failure_is_still_reported_after_a_restart_until_a_backup_passes(machine):
    nightly.check_by_restoring.side_effect = [None, ArchiveError("Damaged."), None]
    stay_awake(60)
    for _ in range(2):
        check_site()
        assert list_warnings() == ["The last nightly backup failed. Damaged."]
        stream.connection().delete(status.KEY)
        check_site()
        stay_awake(0)
    stay_awake(20)
    check_site()
    assert list_warnings() == []


def test_a_backup_stops_before_it_takes_the_last_space(machine, tmp_path, monkeypatch):
    monkeypatch.setenv("ACADEMY_LOCAL", str(tmp_path))
    machine.free = 200_100_000
    with file.writing(tmp_path / "small") as archive:
        archive.writestr("rows", "a few")
    with pytest.raises(ArchiveError, match="200 MB"), file.writing(tmp_path / "large") as archive:
        archive.writestr("rows", random.Random(1).randbytes(200_000))
    assert [path.name for path in tmp_path.iterdir()] == ["small"]


@pytest.mark.parametrize(("ages", "kept"), [((40, 50, 60, 70), 3), ((0, 1, 2, 29, 31), 4)])
def test_only_old_backups_of_upgrades_are_rotated(machine, ages, kept):
    folder = files.get_folder().parent
    folder.mkdir()
    upgrades = [(START - days * DAY).strftime(files.UPGRADE_NAME) for days in ages]
    names = ("backup-20200101-000000", "replaced-20200101-000000", "before-upgrade-mine")
    others = [f"{name}.academy" for name in names]
    for name in (*upgrades, *others):
        (folder / name).touch()
    files.rotate_upgrade_backups()
    assert {path.name for path in folder.iterdir()} == {*upgrades[:kept], *others}


@pytest.mark.parametrize("is_unfinished", [False, True])
def test_an_upgrades_backup_in_clear_expires_after_30_days(machine, settings, is_unfinished):
    folder, paths = files.get_folder().parent, []
    folder.mkdir()
    for days, member in ((31, file.CLEAR_KEY), (29, file.CLEAR_KEY), (32, file.ENCRYPTED)):
        paths.append(folder / (START - days * DAY).strftime(files.UPGRADE_NAME))
        with file.writing(paths[-1]) as archive:
            archive.writestr(member, "key")
    if is_unfinished:
        DataDirectory(settings.LOCAL_DIR).upgrade_file.touch()
    scheduler.back_up_if_due()
    assert [path.exists() for path in paths] == [is_unfinished, True, True]
