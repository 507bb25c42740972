"""Counts the rows that PostgreSQL reads for the everyday pages and the periodic tasks, first with
one class and then in the site's third year. Unlike a time, that does not depend on the machine.
"""

import re
import uuid
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import timedelta
from random import Random
from unittest.mock import patch

from django.conf import settings
from django.db import connection
from django.utils import timezone
from django.utils.module_loading import import_string

from academy.jobs import worker
from academy.lti import grades
from academy.lti.tasks import sweep_grades
from academy.mail import outbox
from academy.operations.bench.student import AttemptPage, chosen
from academy.operations.bench.survey.pages import Pages
from academy.operations.bench.survey.probe import Row, measure, open_client, roll_back
from academy.operations.bench.term import lms, opening, third_year

EVERYDAY = re.compile(
    r"^/([\w-]+/)?(\?.*)?$"  # the pages of the menu
    r"|^/lessons/<number>/(page/<page_id>/)?$"
    r"|^/classes/<pk>/((gradebook|progress|plan|insight|quizzes|gallery|people|exams/<exam_id>)/)?$"
    r"|^/(quizzes/<name>|attempts/<pk>|classes/<pk>/insight/<schedule>)/ quiz$|/live/ exam$"
    r"|^/(studio/shop|exercises/<slug>|labs/<slug>|accounts/login)/$|/shared/<key>/$|\.ics$"
)
VISITED = re.compile(r"^/(search|labs|studio|concepts|exercises|lessons/<number>(/page/.*)?)/$")
READ_SO_FAR = """SELECT relname, seq_tup_read + coalesce(idx_tup_fetch, 0)
    FROM pg_stat_xact_user_tables"""
SKIPPED_TASKS = ("back-up", "export-traces")  # which write files, or call another server
WITH_BACKLOG = ("expire-guests", "expire-runs")


@contextmanager
def count_rows() -> Iterator[Counter[str]]:
    """Fills the counter, by table, when the block ends. Use it inside a transaction."""
    read: Counter[str] = Counter()
    with connection.cursor() as cursor:
        cursor.execute("SET LOCAL max_parallel_workers_per_gather = 0")  # they count separately
        before = Counter(dict(cursor.execute(READ_SO_FAR).fetchall()))
        yield read
        read.update(Counter(dict(cursor.execute(READ_SO_FAR).fetchall())) - before)


def compare_years(pages: Pages) -> dict[str, Row]:
    """Each figure is a pair, for one class and for ten. What has grown most comes first."""
    first = Survey(pages).measure_all()
    third_year.age_site(pages.school_class)
    return pair_rows(first, Survey(pages).measure_all())


def pair_rows(first: dict[str, Row], third: dict[str, Row]) -> dict[str, Row]:
    rows = {}
    for name, one in first.items():
        ten = third[name]
        added = (ten["read"] - one["read"]).most_common(1)
        rows[name] = {
            "ms": [one["ms"], ten["ms"]],
            "queries": [one["queries"], ten["queries"]],
            "rows": [one["read"].total(), ten["read"].total()],
            "ratio": round(max(1, ten["read"].total()) / max(1, one["read"].total()), 1),
            "grown_table": added[0][0] if added else None,
        }
    return dict(sorted(rows.items(), key=lambda entry: -entry[1]["ratio"]))


class Survey:
    """Does everything twice, and rolls it back. The second time counts."""

    def __init__(self, pages: Pages) -> None:
        self.pages, self.probe = pages, pages.probe
        self.rows: dict[str, Row] = {}

    def measure_all(self) -> dict[str, Row]:
        self.request_pages()
        for _ in range(2):
            self.take_exam()
        self.run_tasks()
        return {name: row for name, row in self.rows.items() if self.probe.is_selected(name)}

    @contextmanager
    def record(self, name: str) -> Iterator[None]:
        with count_rows() as read, measure() as row:
            yield
        self.rows[name] = row | {"read": read}

    def request_pages(self) -> None:
        for route, label, path in self.pages.addresses:
            clients = self.pages.choose_clients(route) if EVERYDAY.search(label) else {}
            if VISITED.search(label):
                clients |= {"visitor": open_client()}
            for role, client in clients.items():
                if not self.probe.is_selected(name := f"{role} {label}"):
                    continue
                with roll_back():
                    if self.probe.send(client, "get", path)[0]["status"] == 200:
                        with self.record(name):
                            client.get(path).getvalue()

    @roll_back()
    def take_exam(self) -> None:
        school_class, client = self.pages.school_class, self.pages.clients["student"]
        exam = school_class.quiz_schedules.filter(quiz__title=opening.EXAM)
        end = timezone.now() + timedelta(hours=2)
        exam.update(opens_at=end - timedelta(hours=3), due_at=end, closes_at=end, attempts_max=2)
        begin = f"/quizzes/{exam.get().quiz.name}/begin/"
        with self.record("exam: begin"):
            path = client.post(begin, {"class": school_class.pk})["Location"]
        with self.record("exam: open"):
            page = AttemptPage(client.get(path).content.decode())
        number, question = next(one for one in enumerate(page.questions, 1) if one[1].fields)
        answer = chosen(question, Random(1))  # noqa: S311
        answer |= {f"q{number}-rev": str(question.revision), "event": str(uuid.uuid4())}
        with self.record("exam: save an answer"):
            saved = client.post(f"{path}drafts/", answer, headers={"Accept": "application/json"})
        assert saved.status_code == 200, saved.status_code

    def run_tasks(self) -> None:
        """A night's first run deletes what has expired, of which a new site has nothing."""
        for name, entry in settings.CELERY_BEAT_SCHEDULE.items():
            if name in SKIPPED_TASKS or not self.probe.is_selected(label := f"task: {name}"):
                continue
            first = f"{label}, with a backlog" if name in WITH_BACKLOG else label
            with roll_back(), lms.activate_platform(), patch.object(outbox, "is_on", lambda: True):
                for row in (first, label):
                    with self.record(row):
                        run_task(entry["task"])


def run_task(name: str) -> None:
    """With the jobs that compare the grades of an LMS, because those do all of the sweep's work."""
    import_string(name).run()
    while name == sweep_grades.name and worker.run_next(worker.due([grades.passback])):
        pass
