"""Stores the first pass of each brief, which earlier releases derived from the last verdicts."""

import uuid

import django.db.models.deletion
import django.utils.timezone
from django.conf import settings
from django.db import migrations, models


def fill_in(apps, schema_editor):
    """Meeting the objectives finished a step, even above the budget, so those designs count too.
    The earliest of them gives the time, and the newest with the best mark gives the drawing.
    """
    FirstPass = apps.get_model("studio", "FirstPass")
    met = apps.get_model("studio", "Judgement").objects.filter(kind="design", verdict__met=True)
    groups = met.order_by().values_list("user", "brief__slug").annotate(models.Min("created_at"))
    times = {(user, slug): at for user, slug, at in groups}
    best_first = met.order_by("-verdict__mark_percent", "-created_at")
    for judgement in best_first.iterator(200):
        slug = judgement.brief.get("slug")
        if slug and (at := times.pop((judgement.user_id, slug), None)):
            FirstPass.objects.create(
                user_id=judgement.user_id,
                slug=slug,
                passed_at=at,
                drawing=judgement.drawing,
                brief=judgement.brief,
                verdict=judgement.verdict,
            )


class Migration(migrations.Migration):

    dependencies = [
        ("studio", "0001_squashed_0003_conditions_without_words"),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.CreateModel(
            name="FirstPass",
            fields=[
                ("id", models.UUIDField(default=uuid.uuid4, editable=False, primary_key=True, serialize=False)),
                ("drawing", models.JSONField(default=dict)),
                ("slug", models.CharField(max_length=40)),
                ("passed_at", models.DateTimeField(default=django.utils.timezone.now)),
                ("brief", models.JSONField(default=dict)),
                ("verdict", models.JSONField(default=dict)),
                ("user", models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name="+", to=settings.AUTH_USER_MODEL)),
            ],
            options={
                "ordering": ["-passed_at"],
                "default_permissions": (),
                "constraints": [models.UniqueConstraint(fields=("user", "slug"), name="first_pass_once")],
            },
        ),
        migrations.RunPython(fill_in, migrations.RunPython.noop),
    ]
