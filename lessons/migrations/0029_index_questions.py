"""Fills in the words, pages and fingerprints that earlier releases lacked, or rendered otherwise."""

from django.db import migrations
from django.db.models import Q

INDEXED = ("fingerprint", "words", "pages", "difficulty")


def index_questions(apps, rows):
    # Loading the migrations must not load the parser.
    from lessons.content.text import parse
    from lessons.item_bank import borrowing, question_store
    from lessons.questions import registry

    rows = rows.filter(type__in=registry.types()).exclude(current=None)
    lessons = apps.get_model("lessons", "Lesson").objects.filter(pk__in=rows.values("lesson"))
    sources = lessons.exclude(published=None).values_list("published__source", flat=True)
    located = {one.uid: one for source in sources for one in borrowing.locate_questions(parse(source))}
    indexed = [
        question_store.index_question(row, located.get(row.uid) or question_store.load_question(row.current))
        for row in rows.select_related("current__question")
    ]
    rows.model.objects.bulk_update(indexed, INDEXED, batch_size=500)


def index_outdated(apps, schema_editor):
    outdated = Q(fingerprint="") | Q(words="") | Q(index_form=0)
    if (rows := apps.get_model("lessons", "Question").objects.filter(outdated)).exists():
        index_questions(apps, rows)
        schema_editor.connection.check_constraints()  # or the table could not be altered


class Migration(migrations.Migration):
    # The conversion of assessments reads the pages as the earlier release stored them.
    dependencies = [("lessons", "0028_public_display"), ("quizzes", "0040_convert_assessments")]

    operations = [
        migrations.RunPython(index_outdated, migrations.RunPython.noop),
        migrations.RemoveField(model_name="question", name="index_form"),
    ]
