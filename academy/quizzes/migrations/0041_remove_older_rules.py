from django.db import migrations

FIELDS = (
    *("score_when", "feedback_when", "key_when", "holds_results"),
    *("stand_ins", "hides_variants", "extends_dates", "counts_gain"),
)


class Migration(migrations.Migration):
    dependencies = [("quizzes", "0040_convert_assessments")]

    operations = [migrations.RemoveField(model_name="quizschedule", name=name) for name in FIELDS]
