from typing import Any

from django.db import migrations, models

from lessons.content.course_files import built_in_questions


def keep_set_quizzes(apps: Any, schema_editor: Any) -> None:
    """This release rewrites the built-in questions, which must not change a quiz that is set."""
    schedules = apps.get_model("quizzes", "QuizSchedule").objects
    schedules.update(hides_variants=True)
    questions = apps.get_model("lessons", "Question").objects.exclude(current=None)
    versions = dict(questions.filter(uid__in=built_in_questions()).values_list("uid", "current"))
    for schedule in schedules.select_related("quiz"):
        slots = schedule.quiz.slots
        uids = {uid for slot in slots for uid in slot.get("of", [slot.get("ask")])}
        if kept := {uid: versions[uid] for uid in uids & versions.keys()}:
            schedules.filter(pk=schedule.pk).update(kept_versions=kept, kept_slots=slots)


class Migration(migrations.Migration):
    dependencies = [
        ("lessons", "0018_variants"),
        ("quizzes", "0019_typed_and_accepted_answers"),
    ]

    operations = [
        migrations.AddField(
            model_name="quizschedule",
            name="hides_variants",
            field=models.BooleanField(db_default=False, default=False, editable=False),
        ),
        migrations.AddField(
            model_name="quizschedule",
            name="kept_slots",
            field=models.JSONField(blank=True, editable=False, null=True),
        ),
        migrations.AddField(
            model_name="quizschedule",
            name="kept_versions",
            field=models.JSONField(
                blank=True,
                db_default=models.Value({}, models.JSONField()),
                default=dict,
                editable=False,
            ),
        ),
        migrations.RunPython(keep_set_quizzes, migrations.RunPython.noop),
    ]
