from django.db import migrations, models

COPY = """
UPDATE classes_invitation SET roster_name = name;
UPDATE classes_membership AS member SET roster_name = line.name
FROM classes_invitation AS line WHERE line.used_by_id = member.id AND member.listed_as <> '';
SET CONSTRAINTS ALL IMMEDIATE;
"""


class Migration(migrations.Migration):
    dependencies = [("classes", "0016_history")]

    operations = [
        *(
            migrations.AddField(
                model_name=model,
                name="roster_name",
                field=models.CharField(db_default="", default="", editable=False, max_length=150),
            )
            for model in ("invitation", "membership")
        ),
        migrations.RunSQL(COPY, migrations.RunSQL.noop),
    ]
