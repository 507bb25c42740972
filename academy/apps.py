from django.apps import AppConfig, apps
from django.db.models.signals import pre_migrate

import academy.celery  # noqa: F401  the application that every `shared_task` belongs to
from academy.site.database.first_migration import speed_up_plan


class AcademyConfig(AppConfig):
    name = "academy"

    def ready(self) -> None:
        # The signal is sent once for each app that has models, which this one has not.
        pre_migrate.connect(speed_up_plan, sender=apps.get_app_config("accounts"))
