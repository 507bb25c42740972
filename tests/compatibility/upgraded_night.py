"""Inspects the site of `made_with_0.9.0/`. It runs in that site's `manage.py shell`.

It reads stored verdicts, and never asks for the judge or a search.
"""

import re

import msgspec
from django.conf import settings
from django.test import Client
from django.urls import reverse

from academy.accounts.models import User
from academy.classes.models import SchoolClass
from academy.gradebook import consistency
from academy.learning.models import SharedReport
from academy.lectures.cues import Cue
from academy.lectures.models import Lecture
from academy.lti.models import LineItem
from academy.quiz_management import releases
from academy.quizzes.marking import own_work
from academy.quizzes.models import Attempt, QuizSchedule
from academy.quizzes.schedules import policy
from academy.studio.limits import surveys
from academy.studio.models import Commission, Design
from labs.models import Run
from lessons.models import Draft
from lessons.questions.briefs import brief_of
from tests.compatibility.upgraded_course import locate_editor
from tests.compatibility.upgraded_room import replay_run
from tests.compatibility.upgraded_site import client_of, watch
from tests.compatibility.upgraded_site import report as report
from tests.compatibility.upgraded_term import (
    CLASS,
    get,
    page,
    points,
    read_grade_table,
    table,
    user,
    words,
)
from tests.login_cases import CODE, INSIDE, compute_code, enter_password, find_ending
from tests.rule_cases import begin

GRADE_COLUMNS = ("9.1 Check yourself:10", "Talk:20", "Talk: state", "total %")
SHOP_WORDS = ("I queue the work.", "Bigger machines.", "Mail is late.")
CLIENT_WORDS = ("More cores.", "A second cache.", "A larger bill.", "PostgreSQL")
LEFT_OUT = ("half time", "smile", "a trio", "a quartet")  # of the two imports


def assert_shows(shown, *texts):
    text = words(shown)
    assert [one for one in texts if " ".join(one.split()) not in text] == []


def find_timed_quiz():
    return QuizSchedule.objects.get(quiz__name="check-9-1")


def read_secrets():
    """Each encrypted value still opens what it opened."""
    ines, visitor = Client(), Client()
    assert enter_password(ines, user("ines")).url == CODE
    ines.post(CODE, {"code": compute_code()})
    assert find_ending(ines) == INSIDE
    assert settings.METRICS_TOKEN == "only-for-this-baseline"
    links = [
        get("alice", "/calendar/").context["address"],
        f"/shared/{Run.objects.get(share_key__isnull=False).share_key}/",
        f"/studio/shared/{Design.objects.get(share_key__isnull=False).share_key}/",
        f"/path/shared/{SharedReport.objects.get().key}/",
    ]
    return {
        "links": {link: visitor.get(link).status_code for link in links},
        "join_codes": dict(SchoolClass.objects.values_list("name", "join_code")),
        "signing_keys": [key["kid"] for key in visitor.get("/lti/jwks/").json()["keys"]],
    }


def print_papers():
    """The numbers in their variants come from a stored seed key."""
    shown = page("ines", f"{CLASS}quizzes/{find_timed_quiz().pk}/print/?count=3")
    return re.findall(r"How long do .*?\?", words(shown))


def read_grades():
    """The check computes each grade again, so it needs the due time that an attempt was given."""
    assert consistency.check_class(SchoolClass.objects.earliest("pk")).differences == []
    rows = {row["username"]: [row[name] for name in GRADE_COLUMNS] for row in read_grade_table()}
    groups = get("ines", f"{CLASS}gradebook/undecided/").context["groups"]
    return {"rows": rows, "undecided": [[group.cause, group.summary] for group in groups]}


def read_excuses():
    item = LineItem.objects.get()
    rows = get("ines", f"{CLASS}lms/{item.course_id}/{item.column_id}/").context["rows"]
    return {name: score.state for name, score, *_ in rows}


def read_late_answers():
    effects = get("ines", f"{CLASS}quizzes/{find_timed_quiz().pk}/late/").context["effects"]
    return {effect.late.attempt.user.username: effect.late.is_declined for effect, _ in effects}


def read_cue():
    """The lecture's socket would send it only for as long as Raft keeps this version."""
    cue = msgspec.convert(Lecture.objects.get().cue, Cue)
    return [cue.scenario, cue.t_us, cue.speed]


def list_open_pages():
    his = client_of(user("bob"))
    return [id for id in "abc" if his.get(f"/lessons/9.2/page/{id}/").status_code == 200]


def read_nights():
    document, found = page("cleo", "/studio/shop/document/"), []
    assert_shows(document, *SHOP_WORDS, "It happens once in ten years.")
    for record in get("cleo", "/on-call/incidents/your-shop/").context["records"]:
        night = record.night
        assert_shows(document, night.found.cause, *record.changes)
        assert_shows(page("cleo", night.shift.get_absolute_url()), night.found.cause)
        found.append([night.found.scenario.title, night.is_survived, night.cost_dollars])
    return found


def read_limits():
    stored = surveys.select_finished(User.objects.get(username="cleo"), "shop-6").first()
    cost_dollars, *margins = surveys.read_survey(stored).figures
    return [*margins, cost_dollars]


def read_showcase():
    shown = Client().get(f"/path/shared/{SharedReport.objects.get().key}/")
    assert all(text in shown.text for text in ("Cleo M.", SHOP_WORDS[0]))
    standing = shown.context["showcase"].nights
    return [standing.nights, standing.margin, standing.cost_dollars]


# The functions from here on change the site.


def read_commissions():
    """The first is finished, and Cleo hears of the second one's change only after the upgrade."""
    waiting, finished = Commission.objects.all()
    summary = page("cleo", f"{finished.design.get_absolute_url()}decision/")
    assert_shows(summary, finished.change)
    assert all(text in str(summary) for text in CLIENT_WORDS)
    address = waiting.design.get_absolute_url()
    before = get("cleo", address).context["brief"]
    client_of(user("cleo")).post(f"{address}change/")
    after = get("cleo", address).context["brief"]
    assert_shows(page("cleo", address), waiting.change)
    return [[brief.title, brief.budget_dollars] for brief in (before, after)]


def read_dealt_briefs():
    """Bob still has his brief, and Alice gets her mark when Ines releases it."""
    his, hers = (
        Attempt.objects.filter(user=user(name), items__dealt__has_key="studio_brief").get()
        for name in ("bob", "alice")
    )
    board = client_of(his.user).get(f"/attempts/{his.pk}/1/design/", follow=True)
    brief = board.context["workspace"].task.brief
    waited = own_work.find_waiting().count()
    releases.release(policy.schedule_of(hers), shown=True)
    own_work.hand_over_waiting()
    item = hers.items.get()
    result = page("alice", f"/attempts/{hers.pk}/")
    assert_shows(result, brief_of(item.question_version, item.dealt).title)
    return {
        "brief": [brief.title, brief.budget_dollars],
        "waiting": [waited, own_work.find_waiting().count()],
        "points": list(points(hers).values()),
    }


def list_stand_ins():
    """Bob starts only after the upgrade, and is not asked the published fixed key either."""
    schedule = QuizSchedule.objects.get(quiz__name="part-8-0-spof")
    asked = [item.question_version for item in begin(schedule, user("bob")).items.all()]
    assert not any(version.has_fixed_key for version in asked)
    return sorted({version.question.uid for version in asked} - schedule.quiz.uids)


def settle_places():
    """Ines gives Mia Meier's place to its claimant, and lets in all who are new."""
    ines, people = client_of(user("ines")), page("ines", f"{CLASS}people/")
    deleted = len(people.select("[aria-labelledby=deleted] li"))
    claim = people.select_one("[aria-labelledby=conflicts] form")
    ines.post(claim["action"], {field["name"]: field["value"] for field in claim.select("input")})
    everybody = people.select_one("[aria-labelledby=applicants] .primary")["value"]
    ines.post(f"{CLASS}waiting/let-in/", {"pair": everybody})
    left = get("ines", f"{CLASS}people/").context["applicants"]
    numbered = [row for row in table(f"{CLASS}roster.csv") if row["student_number"]]
    return {
        "deleted": deleted,
        "waiting": [[one.request.user.username, one.is_returning] for one in left],
        "numbers": {row["username"]: row["student_number"] for row in numbered},
        "due": {
            name: str(policy.for_user(find_timed_quiz(), user(name)).due_at)
            for name in ("mia", "meier")
        },
    }


def revoke_shared_run():
    """Bob's copy goes with the link that he took it from."""
    copy, his = Run.objects.get(owner=user("bob")), client_of(user("bob"))
    before = his.get(f"/runs/{copy.pk}/").status_code
    shared = Run.objects.get(share_key__isnull=False)
    client_of(shared.owner).post(reverse("labs:delete", args=[shared.pk]))
    return [before, his.get(f"/runs/{copy.pk}/").status_code]


def publish_import(draft):
    """Ines brings back the first part that was left out, and publishing deletes the other."""
    ines, number = client_of(user("ines")), draft.lesson.number
    fields = {"number": number, "source": draft.source}
    first, _ = ines.post(reverse("editor_imports"), fields).json()["ticked"]
    source = ines.post(reverse("editor_imports"), fields | {"toggled": first}).json()["source"]
    ines.post(locate_editor(draft.lesson), {"action": "publish", "source": source, "base": 0})
    shown = get("cleo", f"/lessons/{number}/all/").text
    return [text for text in LEFT_OUT if text in shown]


def survey():
    runs = Run.objects.filter(owner=user("alice"))
    return {
        "secrets": read_secrets(),
        "papers": print_papers(),
        "grades": read_grades(),
        "excuses": read_excuses(),
        "declined": read_late_answers(),
        "cue": read_cue(),
        "open_pages": list_open_pages(),
        "nights": read_nights(),
        "limits": read_limits(),
        "showcase": read_showcase(),
        "commission": read_commissions(),
        "dealt": read_dealt_briefs(),
        "stand_ins": list_stand_ins(),
        "places": settle_places(),
        "copy": revoke_shared_run(),
        "imports": [publish_import(draft) for draft in Draft.objects.order_by("pk")],
        "watched": dict(watch(owner=user("alice"))),
        "digests": {run.lab: replay_run(run) for run in runs},
    }
