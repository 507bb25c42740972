from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('quizzes', '0018_outages'),
    ]

    operations = [
        migrations.AddField(
            model_name='attemptitem',
            name='typed',
            field=models.JSONField(blank=True, null=True),
        ),
        migrations.AddField(
            model_name='regraderun',
            name='accepted',
            field=models.CharField(blank=True, db_default='', default='', max_length=64),
        ),
        migrations.AddField(
            model_name='responseevent',
            name='typed',
            field=models.JSONField(blank=True, null=True),
        ),
        migrations.AlterField(
            model_name='regraderun',
            name='mode',
            field=models.CharField(choices=[('new_key', 'mark by the new version'), ('best_of', 'the better of old and new'), ('accept_both', 'accept the old and the new key'), ('full_credit', 'full marks for everybody'), ('drop_item', 'leave the question out'), ('accept_one', 'accept an answer')], max_length=12),
        ),
    ]
