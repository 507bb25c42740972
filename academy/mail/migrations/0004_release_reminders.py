from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('mail', '0003_replies'),
    ]

    operations = [
        migrations.AlterField(
            model_name='message',
            name='kind',
            field=models.CharField(choices=[('invitation', 'Invitation'), ('reset', 'Password reset'), ('receipt', 'Receipt'), ('announcement', 'Announcement'), ('reply', 'Reply'), ("release", "Reminder to release")], max_length=12),
        ),
    ]
