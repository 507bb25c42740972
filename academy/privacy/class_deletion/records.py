"""Finds the rows that belong to a class, including those that no foreign key ties to it."""

from typing import Any

from django.apps import apps
from django.db.models import F, Func, Q, QuerySet, TextField, Value
from django.db.models.functions import Cast
from django.db.models.lookups import In

from academy.accounts.models import User
from academy.classes.models import SchoolClass
from academy.exercises.models import Submission
from academy.form_drafts.models import FormDraft
from academy.jobs.models import Job
from academy.mail.models import Message
from academy.privacy import erasure
from labs.models import Run
from labs.places import Kind
from lessons.models import Question

ATTEMPTS = "Attempts, with their answers and marks"
VIA_ITEM = "item__attempt__school_class"
# The path to the class, for the models that have no `school_class` of their own.
PATHS = {
    "classes.SchoolClass": "pk",
    "exercises.ProgramQuestion": "schedule__school_class",
    "exercises.Submission": VIA_ITEM,
    "quizzes.AnswerFile": VIA_ITEM,
    "quizzes.AttemptItem": "attempt__school_class",
    "quizzes.LateFile": VIA_ITEM,
    "quizzes.PolicyOverride": "schedule__school_class",
    "studio.Design": VIA_ITEM,
    "studio.Judgement": "exhibit__seat__school_class",
}
# Texts such as "mark:17" name a row. These tables give the model for each prefix.
RUN_PLACES: dict[str, str] = {
    Kind.ATTEMPT: "quizzes.Attempt",
    Kind.CHECKED: "quizzes.AttemptItem",
    Kind.DESIGN: "studio.Design",
    Kind.REVIEW: "quizzes.AttemptItem",
}
DRAFT_KEYS = {
    "announcement": "classes.SchoolClass",
    "mark": "quizzes.AttemptItem",
    "notice": "quizzes.QuizSchedule",
    "reminder": "classes.SchoolClass",
    "wording": "quizzes.QuizSchedule",
}
JOB_SENDERS = {"class": "classes.SchoolClass", "course": "lti.Course"}
MAIL_SUBJECTS = {
    Message.Kind.ANNOUNCEMENT: "mail.Announcement",
    Message.Kind.INVITATION: "classes.Invitation",
    Message.Kind.RECEIPT: "quizzes.Attempt",
    Message.Kind.RELEASE: "quizzes.QuizSchedule",
    Message.Kind.REPLY: "classes.SchoolClass",
    Message.Kind.APPLICANTS: "classes.SchoolClass",
}


def select_rows(school_class: SchoolClass, model: str) -> QuerySet[Any]:
    """Includes the rows that a default manager hides, such as dropped students."""
    rows: QuerySet[Any] = apps.get_model(model)._base_manager.order_by()
    return rows.filter(**{PATHS.get(model, "school_class"): school_class.pk})


def select_keys(school_class: SchoolClass, model: str) -> QuerySet[Any]:
    return select_rows(school_class, model).values(as_text=Cast("pk", TextField()))


def select_unlinked(school_class: SchoolClass) -> list[QuerySet[Any]]:
    """Selects the runs, drafts, jobs and mails that no cascade from the class would reach."""
    submissions = select_rows(school_class, "exercises.Submission")
    judged = submissions.exclude(kind=Submission.Kind.SCHEDULE)  # that run is the student's own
    return [
        Run.objects.filter(match_names(school_class, "place", RUN_PLACES)),
        Run.objects.filter(for_attempt__item__attempt__school_class=school_class),
        Run.objects.filter(pk__in=judged.values("run")),
        FormDraft.objects.filter(match_names(school_class, "key", DRAFT_KEYS)),
        select_jobs(school_class),
        *(
            Message.objects.filter(kind=kind, about__in=select_keys(school_class, model))
            for kind, model in MAIL_SUBJECTS.items()
        ),
    ]


def select_jobs(school_class: SchoolClass) -> QuerySet[Job]:
    return Job.objects.filter(match_names(school_class, "sender", JOB_SENDERS))


def match_names(school_class: SchoolClass, column: str, models: dict[str, str]) -> Q:
    """Matches "PREFIX:KEY" and "PREFIX:KEY:..." where the key is that of a row of the class."""
    key = Func(F(column), Value(":"), Value(2), function="split_part", output_field=TextField())
    condition = Q()
    for prefix, model in models.items():
        has_prefix = Q(**{f"{column}__startswith": f"{prefix}:"})
        condition |= has_prefix & Q(In(key, select_keys(school_class, model)))
    return condition


def select_former_students(school_class: SchoolClass) -> QuerySet[User]:
    """Selects the deleted accounts that this class keeps under a pseudonym."""
    has_marks = Q()
    for model in ("gradebook.GradebookEvent", "quizzes.Attempt"):
        has_marks |= Q(pk__in=select_rows(school_class, model).values("user"))
    return select_pseudonyms().filter(has_marks)


def select_pseudonyms() -> QuerySet[User]:
    return User.objects.filter(is_active=False, username__regex=f"^{erasure.PSEUDONYM.pattern}$")


def select_simulated_students(sample: SchoolClass) -> QuerySet[User]:
    """Includes those whom the instructor has removed from the class."""
    return User.objects.filter(is_simulated=True, username__startswith=sample.sample_prefix)


def select_sample_questions(sample: SchoolClass) -> QuerySet[Question]:
    return Question.objects.filter(stands_alone=True, uid__startswith=sample.sample_prefix)


def count_records(school_class: SchoolClass) -> dict[str, int]:
    """Returns the numbers for the preview and the audit trail, by their labels."""

    def count(*models: str) -> int:
        return sum(select_rows(school_class, model).count() for model in models)

    return {
        "Enrolments of students and staff": count("classes.Membership"),
        "Entries in the gradebook's log": count("gradebook.GradebookEvent"),
        ATTEMPTS: count("quizzes.Attempt"),
        "Uploaded answers": count("quizzes.AnswerFile", "quizzes.LateFile"),
        "Exams, with their printed versions": count("exams.Exam"),
        "Announcements": count("mail.Announcement"),
        "Connections to LMS courses": count("lti.Course"),
    }
