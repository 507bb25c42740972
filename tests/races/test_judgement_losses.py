"""A judgement of a design outlives its message and its worker."""

import os
import signal

from django.db import connection

from academy.accounts.models import User
from academy.jobs.tasks import wake_workers
from academy.judging import requests
from academy.studio import judgements
from academy.studio.models import Judgement
from labs.catalog.studio.design import plain, read_design
from labs.studio.brief_text import parse_brief
from labs.studio.judge import judge
from tests.studio_cases import QUESTION, WEAK

# A worker that stores its second run waits here for as long as the test holds the lock 21.
GATE = """
ALTER TABLE studio_judgement ADD CONSTRAINT gate CHECK (
    CASE WHEN jsonb_array_length(jsonb_path_query_array(runs, '$.*')) = 2
    THEN pg_advisory_xact_lock(21)::text = '' ELSE true END
);
SELECT pg_advisory_lock(21)
"""
WAITING = """
SELECT 1 FROM pg_locks JOIN pg_database ON database = pg_database.oid
WHERE locktype = 'advisory' AND objid = 21 AND NOT granted AND datname = current_database()
"""


def test_another_worker_goes_on_and_reaches_the_same_verdict(worker, transactional_db, eventually):
    brief = parse_brief(QUESTION.split("```")[1].removeprefix("brief"))
    alice = User.objects.create_user("alice")

    def judging():
        """The process at the gate. The other may be busy with another task, or have just ended
        a turn.
        """
        active = worker("active") or []
        return len(active) == 1 and active[0]["worker_pid"]

    with connection.cursor() as cursor:
        cursor.execute(GATE)
        try:
            requests.ask(Judgement(user=alice, kind="exhibit", **judgements.columns(WEAK, brief)))
            eventually("a worker at the gate", lambda: cursor.execute(WAITING).fetchone(), 60)
            os.kill(eventually("the worker's answer", judging), signal.SIGKILL)
        finally:
            cursor.execute("SELECT pg_advisory_unlock(21)")
            cursor.execute("ALTER TABLE studio_judgement DROP CONSTRAINT gate")

    def verdict():
        wake_workers()
        return Judgement.objects.get().verdict

    assert eventually("the verdict", verdict, 120) == plain(
        judge(read_design(WEAK), brief, explain=False)
    )
