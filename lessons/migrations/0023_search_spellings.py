import django.contrib.postgres.indexes
import django.contrib.postgres.search
from django.contrib.postgres.search import SearchVector
from django.db import migrations, models


class Migration(migrations.Migration):
    """A generated column cannot be changed, so it is made anew."""

    dependencies = [("lessons", "0022_class_keys")]

    operations = [
        migrations.RemoveIndex(model_name="searchentry", name="search_entry_vector"),
        migrations.RemoveField(model_name="searchentry", name="vector"),
        migrations.AddField(
            model_name="searchentry",
            name="spellings",
            field=models.TextField(blank=True, db_default="", default=""),
        ),
        migrations.AddField(
            model_name="searchentry",
            name="vector",
            field=models.GeneratedField(
                expression=SearchVector("title", weight="A", config="english")
                + SearchVector("title", weight="A", config="simple")
                + SearchVector("words", weight="B", config="english")
                + SearchVector("words", weight="B", config="simple")
                + SearchVector("text", weight="C", config="english")
                + SearchVector("text", weight="D", config="simple")
                + SearchVector("spellings", weight="C", config="english")
                + SearchVector("spellings", weight="D", config="simple"),
                output_field=django.contrib.postgres.search.SearchVectorField(),
                db_persist=True,
            ),
        ),
        migrations.AddIndex(
            model_name="searchentry",
            index=django.contrib.postgres.indexes.GinIndex(
                fields=["vector"], name="search_entry_vector"
            ),
        ),
    ]
