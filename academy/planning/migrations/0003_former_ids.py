"""A section's date remembers the id that it had in the class's list of dates.

The previous migration hands that id over as a negative key. In release 0.3.0 it did not, so a site
that ran it then knows only the ids of the dates that gave theirs to an item.
"""

from django.db import migrations, models

KEEP_IDS = """
UPDATE planning_itemdates SET former_id = -id, id = DEFAULT WHERE id < 0;
UPDATE planning_itemdates SET former_id = item_id WHERE id IN (
    SELECT min(own.id) FROM planning_itemdates own JOIN planning_item item ON item.id = own.item_id
    WHERE item.has_own_dates AND item.opens_at IS NULL AND item.due_at IS NULL
    GROUP BY item.id HAVING count(own.former_id) = 0
);
"""


class Migration(migrations.Migration):
    dependencies = [("planning", "0002_class_dates")]

    operations = [
        migrations.AddField(
            model_name="itemdates",
            name="former_id",
            field=models.BigIntegerField(editable=False, null=True),
        ),
        migrations.RunSQL(KEEP_IDS, migrations.RunSQL.noop),
    ]
