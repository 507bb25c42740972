from django.apps import AppConfig

import academy.celery  # noqa: F401  the application that every `shared_task` belongs to
from academy.site.database import migration_state


class AcademyConfig(AppConfig):
    name = "academy"

    def ready(self) -> None:
        from academy.hooks import fill_hooks  # needs the models

        fill_hooks()
        migration_state.install()
