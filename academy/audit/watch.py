"""What the audit trail watches: lessons, classes with their quizzes' rules, rights, the
connections to the school's systems, and runs that somebody else than their owner deletes.

The app of classes is watched whole, so that a table added to it later is not forgotten here; of the
lessons only what readers are shown, since who read what is nobody's trail. Never written down: long
texts (revisions keep those themselves) and anything that opens something, which is named in
`SECRETS` and shown as changed, without its value.
"""

from typing import Any

from auditlog.context import auditlog_disabled
from auditlog.registry import auditlog
from auditlog.signals import pre_log
from django.apps import apps
from django.contrib.auth import get_user_model
from django.contrib.auth.models import Group
from django.db.models import BinaryField, Field, Model, TextField
from django.db.models.signals import post_delete

from academy.audit import actor
from academy.audit.models import Entry
from labs.models import Run

User = get_user_model()
LESSONS = ("Lesson", "LessonRevision", "Draft", "Module", "MediaFile")
RULES = (
    "quizzes.QuizSchedule",
    "quizzes.Notice",
    "quizzes.PolicyOverride",
    "quizzes.SectionDates",
    "planning.Plan",
    "planning.Week",
    "planning.Item",
    "planning.ItemDates",
    "gradebook.Column",
    "gradebook.Category",
    "gradebook.LetterGrade",
    "gradebook.MissingWorkPolicy",
)
CONNECTIONS = (
    "calendars.Feed",
    "lti.Course",
    "lti.Identity",
    "lti.LineItem",
    "lti.Platform",
    "lti.RegistrationLink",
    "lti.SigningKey",
    "mail.Announcement",
    "mail.Preferences",
    "socialaccount.SocialAccount",
)
# a draft that is saved every few seconds is told when it is begun and when it goes
COUNTERS = {"saves", "used_at", "needs_lookup", "compare_at", "lms_key"}
SECRETS = {"password", "join_code", "code", "token", "token_hash", "key", "secret"}
# they would outlive their account here
PERSONAL = {"email", "student_number", "subject", "uid", "extra_data"}
HIDDEN = "academy.audit.watch.hidden"
USER_FIELDS = ["username", "password", "is_active", "is_staff", "is_superuser"]


def begin() -> None:
    told = [
        *(apps.get_model("lessons", name) for name in LESSONS),
        *(apps.get_model(name) for name in (*RULES, *CONNECTIONS, "academy.Brand")),
    ]
    for model in (*told, *apps.get_app_config("classes").get_models()):
        watch(model)
    auditlog.register(
        User,
        include_fields=USER_FIELDS,
        mask_fields=["password"],
        mask_callable=HIDDEN,
        m2m_fields={"groups", "user_permissions"},
    )
    auditlog.register(Group, m2m_fields={"permissions"})
    pre_log.connect(is_worth_it, sender=User, dispatch_uid="audit-guests")
    post_delete.connect(run_deleted, sender=Run, dispatch_uid="audit-runs")


def watch(model: type[Model]) -> None:
    names = {field.name for field in model._meta.concrete_fields if is_told(field)}
    auditlog.register(
        model,
        include_fields=sorted(names) or ["id"],  # an empty list would mean all fields
        mask_fields=sorted(names & (SECRETS | PERSONAL)),
        mask_callable=HIDDEN,
    )


def is_told(field: Field) -> bool:
    clock = getattr(field, "auto_now", False) or getattr(field, "auto_now_add", False)
    return not (
        isinstance(field, TextField | BinaryField)
        or clock
        or field.primary_key
        or field.name in COUNTERS
        or field.name in ("import_report", "recent_imports")  # they quote a draft
        or field.name in ("progress_notice_at", "plan_exceptions")  # they would outlive the account
        or field.name == "earlier_stays"  # it repeats the times of joining and leaving
    )


def hidden(value: str) -> str:
    """In place of a value that is no reader's business: only whether there was one."""
    return "none" if value in ("", "None") else "not shown"


def is_worth_it(sender: Any, instance: Any, action: int, **kwargs: Any) -> bool:
    """Guests come by the click and go by the clock; only what happens to them in between is
    told.
    """
    return not (instance.is_guest and action in (Entry.Action.CREATE, Entry.Action.DELETE))


def run_deleted(sender: Any, instance: Run, **kwargs: Any) -> None:
    who = actor.current()
    if who is None or who.pk == instance.owner_id or auditlog_disabled.get():
        return
    owner = (
        User.objects.filter(pk=instance.owner_id).values_list("username", flat=True).first()
        or f"account {instance.owner_id}"
    )
    Entry.objects.log_create(
        instance,
        action=Entry.Action.DELETE,
        did="deleted a run of somebody else",
        changes={"owner": [owner, "None"]},
    )
