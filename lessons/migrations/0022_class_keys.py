from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("lessons", "0021_page_history")]

    operations = [
        migrations.AddField(
            model_name="questionversion",
            name="corrects",
            field=models.ForeignKey(null=True, on_delete=models.CASCADE, related_name="+", to="lessons.questionversion"),
        ),
    ]
