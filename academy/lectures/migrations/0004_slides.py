import django.db.models.deletion
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('lectures', '0003_lecture_shift'),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.AddField(
            model_name='lecture',
            name='presenter',
            field=models.ForeignKey(null=True, on_delete=django.db.models.deletion.CASCADE, related_name='+', to=settings.AUTH_USER_MODEL),
        ),
        migrations.AddField(
            model_name='lecture',
            name='presentation',
            field=models.UUIDField(null=True),
        ),
        migrations.AddField(
            model_name='lecture',
            name='page',
            field=models.TextField(db_default='', default=''),
        ),
        migrations.AddField(
            model_name='lecture',
            name='slide',
            field=models.TextField(db_default='', default=''),
        ),
    ]
