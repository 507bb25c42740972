"""Fills a site that has lesson 9.3 with a class that took its quiz `exam-9-3`.

Three simulated students have handed in. Alice's attempt is still open, and one run of hers has met
each challenge. It works at the commits 6c0907c and 7ac5106.
"""

import uuid

from django.conf import settings
from django.contrib.auth.models import Group
from django.core.management import call_command
from django.test import Client
from django.utils import timezone

from academy.accounts.models import User
from academy.classes.models import Membership, SchoolClass
from academy.quizzes.models import Attempt, QuizSchedule
from labs import catalog, runs
from labs.models import Run

try:
    from labs.live.stream import Cursor
    from labs.live.worker import simulate
except ImportError:
    from labs.slices import simulate
    from labs.stream import Cursor

PASSWORD = "a window seat on the night train"  # of accounts that exist nowhere else
settings.ALLOWED_HOSTS = ["*"]

ines = User.objects.create_user("ines", password=PASSWORD, is_staff=True)
ines.groups.add(Group.objects.get(name="Instructors"))
call_command("simulate_class", quiz="exam-9-3", students=3, school_class="Runs", instructor="ines", seed="7", password=PASSWORD, yes=True)
school = SchoolClass.objects.get()
QuizSchedule.objects.update(closes_at=None, time_limit_s=None)

alice = User.objects.create_user("alice", password=PASSWORD)
Membership.objects.create(school_class=school, user=alice, role="student", agreed_at=timezone.now())
hers = Client()
hers.force_login(alice)
hers.post("/quizzes/exam-9-3/begin/", {"class": school.pk})
attempt = Attempt.objects.get(user=alice, school_class=school)


def play(run, script):
    for at_us, action, args in script:
        branch = at_us < max((one.at_us for one in runs.log_of(run)), default=0)
        command = {"at_us": at_us, "action": action, "args": args, "branch": branch}
        run = Run.objects.get(pk=runs.append(alice, run.pk, client_id=uuid.uuid4(), revision=run.revision, **command).run)
    return run


for item in attempt.items.filter(dealt__has_key="challenge"):
    run = Run.objects.get(pk=hers.post(f"/attempts/{attempt.pk}/{item.slot}/lab/runs/").json()["run"])
    challenge = next(one for one in catalog.find(run.lab).challenges if one.name == item.dealt["challenge"])
    run = play(run, challenge.solution)
    for until_us in range(4_000_000, 120_000_000, 4_000_000):  # as a worker does while she watches
        simulate(run.pk, until_us, Cursor(), run.revision)
        if run.challenges_passed.filter(challenge=challenge.name).exists():
            break
    else:
        raise SystemExit(f"The solution of {challenge.name} missed under this seed. Start again.")
