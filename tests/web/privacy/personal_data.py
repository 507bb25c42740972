"""Gives one person every kind of data that the site stores."""

from decimal import Decimal

from allauth.socialaccount.models import SocialAccount
from django.contrib.admin.models import CHANGE, LogEntry
from django.contrib.contenttypes.models import ContentType
from django.utils import timezone

from academy.accounts.models import User
from academy.audit.models import Entry
from academy.calendars.models import Feed
from academy.classes import members
from academy.classes.models import Invitation, JoinMethod, Membership, Role, SchoolClass
from academy.exercises import modules, tokens
from academy.exercises.models import Achievement, ProgramQuestion, Submission, Version
from academy.form_drafts.models import FormDraft
from academy.gradebook import cell_values, columns
from academy.gradebook.models import Column
from academy.help_requests.models import HelpRequest
from academy.jobs.models import Job
from academy.learning.models import RouteChoice, SharedReport
from academy.lectures.models import Lecture
from academy.lti.models import Identity, Platform
from academy.mail.models import Announcement, Message, Preferences
from academy.oncall.models import Night, Shift
from academy.quizzes.attempts import answer_log, challenges, lifecycle
from academy.quizzes.attempts.lifecycle import Sent
from academy.quizzes.marking import marks
from academy.quizzes.models import (
    AnswerFile,
    Attempt,
    ChallengeAttempt,
    GradeEvent,
    Help,
    LateFile,
    PolicyOverride,
    QuizSchedule,
    RegradeDelta,
    RegradeRun,
    State,
)
from academy.quizzes.schedules import policy
from academy.studio.models import Commission, Decision, Design, Exhibit, FirstPass, Judgement
from labs import runs
from labs.models import ChallengePassed, LabFault, LabTried, Run
from labs.runs import copies, recordings
from labs.sandbox.student.programs import Module
from lessons.models import (
    Draft,
    GuideDone,
    Lesson,
    LessonPlace,
    OpenEditor,
    Prediction,
    Question,
    SectionRead,
)
from lessons.questions.programs import name_module

DATA, EXPORT, DELETE = "/accounts/data/", "/accounts/data/export/", "/accounts/data/delete/"
NAME, ADDRESS = "zebrafish", "zebrafish@stripes.example"
KEY = "KEYS-ARE-SECRET"
QUIZ = f"""
::::{{quiz}} check-9-1
:title: Check

:::{{question}} q-votes
:type: single
:points: 1
:concepts: majority
How many votes make a leader of five?

- [ ] {{a}} 2 | Two candidates could both have two.
- [x] {{b}} 3 | Two majorities share a server.
:::
:::{{question}} q-word
:type: short
:points: 3
:concepts: majority
More than half is called?

- [x] {KEY} | It is: SAID-TO-THE-ANSWER.
:::
::::
"""


def take(user, schedule, answers, grade=True):
    """An attempt in class, handed in and marked."""
    attempt = lifecycle.begin(user, schedule.quiz, schedule.school_class)
    lifecycle.submit(attempt.pk, user, attempt.submit_key, sent(attempt, answers))
    assert not grade or marks.grade(attempt.pk)
    attempt.refresh_from_db()
    return attempt


def sent(attempt, answers):
    """An answer may be a function of its item."""
    found = {}
    for one in attempt.items.select_related("question_version__question"):
        answer = answers.get(one.question_version.question.uid)
        found[one.slot] = Sent(
            answer=answer(one) if callable(answer) else answer, base_rev=one.draft_rev
        )
    return found


def item_of(attempt, uid):
    return attempt.items.get(question_version__question__uid=uid)


def plant_connections(user):
    SocialAccount.objects.create(user=user, provider="planted-issuer", uid=f"sso-{NAME}")
    user.socialaccount_set.get().socialtoken_set.create(token="kept-link")
    Feed.objects.create(user=user, token="kept-link")
    user.authenticator_set.create(type="totp", data={"secret": "kept-link"})
    Preferences.objects.create(user=user)
    RouteChoice.objects.create(user=user, route="planted-route")
    SharedReport.objects.create(user=user, key="kept-link", name=NAME, content=["planted-final"])
    Message.objects.create(user=user, kind="reset", answer="planted-mail")
    column = Column.objects.get(title="Essay")
    SchoolClass.objects.create(name="planted-removal").removals.create(user=user)
    Announcement.objects.create(school_class=column.school_class, author=user, text="planted-news")
    reminder = Announcement.objects.create(
        school_class=column.school_class, text="planted-reminder", is_to_everybody=False
    )
    reminder.recipients.create(user=user)
    QuizSchedule.objects.first().notices.create(
        author=user, source="planted-notice", sent_at=timezone.now()
    )
    course = Platform.objects.create().courses.create(title="planted-course")
    identity = Identity.objects.create(user=user, subject=f"lms-{NAME}")
    item = course.line_items.create(column=column)
    item.scores.create(member=course.members.create(identity=identity), answer=f"No {NAME} here")


def plant_help_requests(user, alice):
    attempt = user.attempts.filter(state="graded").exclude(school_class=None).first()
    attached = {"item": attempt.items.first(), "run": Run.objects.filter(owner=user).first()}
    for fields in (
        {"user": user, "text": f"planted-request of {NAME}", **attached},
        {"user": alice, "text": "about alice", "closed_by": user, "reply": "planted-reply"},
    ):
        HelpRequest.objects.create(school_class=attempt.school_class, **fields)


def plant_progress(user, lesson):
    SectionRead.objects.create(user=user, lesson=lesson, section="planted-section")
    GuideDone.objects.create(user=user, lesson=lesson, guide="planted-guide")
    Prediction.objects.create(user=user, lesson=lesson, key="k", choice="planted-prediction")
    LessonPlace.objects.create(
        user=user, lesson=lesson, section="planted-place", seen_at=timezone.now()
    )
    LabFault.objects.create(owner=user, lab="gossip", key=user.pk)
    LabTried.objects.create(user=user, lab="raft", place="planted-tried")
    Achievement.objects.create(user=user, slug="echo", kind="holds", tier="planted-tier")


def plant_runs(user):
    run = runs.create(user, "raft", seed=4242, place="planted-run-place")
    Run.objects.filter(pk=run.pk).update(name=f"planted-run of {NAME}")
    run.refresh_from_db()
    run.commands.create(seq=run.revision + 1, at_us=9_000_000, action="planted-action")
    copies.share(user, run)
    runs.copy_of(run, user, Run.Origin.BRANCH, 9_000_000)
    recorded = recordings.create(user, runs.lab_of(run), parameters={}, seed=1)
    recordings.record(recorded, [runs.RunSpec.of(run).begin().next_chunk(())])
    ChallengePassed.objects.create(
        user=user, lab="raft", challenge="planted-passed", run=run, t_us=1
    )


def plant_classes(user, scheduled, alice):
    first, column = scheduled(user, alice, name="First")
    second, _ = scheduled(user, alice, name="Second", late=[[24, 50]])
    empty, _ = scheduled(user, name="Empty")
    details = ("student_number", "first_name", "last_name")
    Membership.objects.filter(user=user).update(
        listed_as=f"planted-listed {NAME}",
        email=f"roster-{ADDRESS}",
        **{name: f"planted-{name} {NAME}" for name in details},
    )
    enrolment = Membership.objects.get(user=user, school_class=first.school_class)
    enrolment.assists.create(section=first.school_class.sections.create(name="planted-assisted"))
    used = Invitation.objects.create(
        school_class=first.school_class,
        name=f"planted-invited {NAME}",
        used_by=enrolment,
        used_at=timezone.now(),
    )
    used.ruled_out.add(enrolment)
    first.school_class.invitations.create(name="Somebody Else", claimed_by=enrolment)
    drawn = {"user": user, "drawing": {"name": f"planted-drawing of {NAME}"}}
    judged = Judgement.objects.create(
        design=Design.objects.create(**drawn, name=NAME, estimate={"scope": NAME}),
        exhibit=Exhibit.objects.create(**drawn, seat=enrolment),
        brief={},
        **drawn,
    )
    FirstPass.objects.create(**drawn, slug="planted-brief")
    Commission.objects.create(
        user=user,
        design=Design.objects.create(user=user, slug="client"),
        is_easy=False,
        changed_brief={},
        first_drawing={"name": NAME},
        **dict.fromkeys(("choice", "rejected", "cost"), NAME),
    )
    Decision.objects.create(user=user, slug="shop-0", choice=NAME, rejected=NAME, cost=NAME)
    shift = Shift.objects.create(user=user, slug="planted-incident", night={})
    Night.objects.create(
        **drawn, origin={}, request={}, shift=shift, search=judged, board=judged.design, risk=NAME
    )
    Lecture.objects.create(
        school_class=first.school_class, run=user.runs.first(), shift=shift, presenter=user
    )
    waited_for = SchoolClass.objects.create(name="planted-waiting")
    request = waited_for.join_requests.create(user=user, how=JoinMethod.LINK, invitation=used)
    request.vacancies.add(waited_for.vacancies.create(taken_by=user))
    for schedule, answers in (
        (first, {"q-votes": "b", "q-word": "planted free text"}),
        (first, {}),
        (second, {"q-votes": "b"}),
    ):
        take(user, schedule, answers)
    take(alice, first, {"q-votes": "b"})
    done = Attempt.objects.filter(user=user, school_class=first.school_class).last()
    module = Module(b"planted-module")
    modules.store(user, module)
    answer_log.log(done.items.first(), "late", {"source": name_module(module)}, timezone.now())
    tokens.create(user, f"planted-token of {NAME}")
    note(user, done)
    Shift.objects.create(user=user, attempt=done, slug="graded-incident", night={})
    override(user, second, reason="planted-arrangement")
    Help.objects.create(schedule=first, user=user, subject="planted-help", at=policy.now())
    empty.disclosures.create(user=user, at="2020-02-20T12:00Z")
    second.room_events.create(user=user, kind="began", at=policy.now(), address="192.0.2.1")
    override(user, empty, reason="nothing was taken there")
    cell_values.record_decision(
        columns.add_column(
            first.school_class, title="Essay", points=Decimal(10), weight=Decimal(1)
        ),
        user,
        "override",
        actor=User.objects.get(username="ines"),
        reason="planted-essay",
        points=Decimal(7),
    )
    running = lifecycle.begin(user, first.quiz, first.school_class)
    Attempt.objects.filter(pk=running.pk).update(continues=done)
    practice = lifecycle.begin(alice, first.quiz)
    lifecycle.abandon(practice.pk, alice)
    # two are practice, and one may not be begun beside an attempt in class
    Attempt.objects.filter(pk=practice.pk).update(user=user)
    assert column.events.filter(user=user).exists()


def note(user, attempt):
    """What hangs on an attempt, beside answers and marks."""
    item = item_of(attempt, "q-word")
    run = runs.create(user, "raft", place=challenges.place_of(item))
    item.runs.create(run=run)
    code = {"user": user, "slug": "echo", "item": item, "source": f"planted-code of {NAME}"}
    version = Version.objects.create(**code, number=1, kind="saved")
    submission = Submission.objects.create(
        **code,
        kind="tests",
        state="done",
        version=version,
        run=run,
        story={"lanes": [], "parts": []},
    )
    ProgramQuestion.objects.create(
        schedule=attempt.quiz.schedules.get(school_class=attempt.school_class),
        user=user,
        slug="echo",
        submission=submission,
        dealt={"listing": code["source"]},
    )
    Design.objects.create(user=user, item=item, name=NAME)
    Judgement.objects.create(user=user, item=item, kind="mark", brief={})
    Job.objects.create(user=user, kind="planted-job", key=user.pk)
    AnswerFile.objects.create(item=item, data=b"planted file")
    LateFile.objects.create(item=item, data=b"planted late file")
    ChallengeAttempt.objects.create(
        item=item,
        run=run,
        run_uuid=run.pk,
        challenge="elect-after-crash",
        lab_version=1,
        engine_version=1,
        commands_digest="d",
        outcome="not_met",
        percent=10,
        text="planted-verdict",
    )
    ines = User.objects.get(username="ines")
    marks.decide(
        item,
        GradeEvent.Kind.OVERRIDE,
        actor=ines,
        reason="planted-override",
        fraction=Decimal("0.5"),
    )
    regrade = RegradeRun.objects.create(
        question=item.question_version.question,
        to_version=item.question_version,
        mode="new_key",
        reason="r",
        actor=ines,
    )
    RegradeDelta.objects.create(
        regrade=regrade,
        item=item,
        from_version=item.question_version,
        old_points=0,
        new_points=0,
        old_max=2,
        new_max=2,
    )


def override(user, schedule, **fields):
    return PolicyOverride.objects.create(
        schedule=schedule, user=user, time_factor=Decimal("1.5"), **fields
    )


def plant_deeds(user, lesson, alice, administrator):
    opened = members.open_class(user, SchoolClass(name="planted-opened"))
    members.enrol(opened, User.objects.get(username="ines"), JoinMethod.HAND)
    Membership.objects.filter(school_class=opened).update(
        role=Role.INSTRUCTOR, agreed_at=timezone.now()
    )
    revision = lesson.published
    lesson.revisions.create(
        n=revision.n + 1,
        source=revision.source,
        origin="admin",
        author=user,
        note="planted-revision",
    )
    Draft.objects.create(lesson=lesson, author=user, source=f"planted-draft by {NAME}", base=1)
    Lesson.objects.filter(pk=lesson.pk).update(held_by=user)
    Question.objects.create(uid="q_1", type="essay", owner=user, stands_alone=True, is_shared=True)
    FormDraft.objects.create(author=user, key="mark:1", content=f"planted-form by {NAME}")
    OpenEditor.objects.create(lesson=lesson, user=user, seen_at=timezone.now())
    theirs = Attempt.objects.filter(user=alice, state=State.GRADED).get()
    marks.decide(
        item_of(theirs, "q-word"),
        GradeEvent.Kind.MANUAL,
        actor=user,
        reason="about alice",
        fraction=Decimal(1),
    )
    column = Column.objects.get(school_class=theirs.school_class, schedule=None)
    cell_values.record_decision(column, alice, "exempt", actor=user, reason="about alice")
    override(alice, policy.schedule_of(theirs), reason="about alice", actor=user)
    question = Question.objects.get(uid="q-votes")
    RegradeRun.objects.create(
        question=question,
        to_version=question.current,
        mode="best_of",
        reason="r",
        actor=user,
        reverted_by=user,
    )
    kinds = ContentType.objects.get_for_models(User, Lesson)
    LogEntry.objects.create(
        user=user,
        content_type=kinds[Lesson],
        object_id="1",
        object_repr="a lesson",
        action_flag=CHANGE,
    )
    LogEntry.objects.create(
        user=administrator,
        content_type=kinds[User],
        object_id=str(user.pk),
        object_repr=NAME,
        change_message=f'["{NAME}"]',
        action_flag=CHANGE,
    )
    kind = ContentType.objects.get_for_model(Lesson)
    Entry.objects.bulk_create(
        [
            Entry(
                content_type=kind,
                object_pk="1",
                object_repr="r",
                action=Entry.Action.UPDATE,
                did="planted-deed",
                actor=user,
                actor_name=NAME,
            )
        ]
    )
