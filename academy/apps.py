from django.apps import AppConfig
from django_structlog.signals import bind_extra_request_metadata

import academy.celery  # noqa: F401  the application that every `shared_task` belongs to
from academy.site.database import migration_state


class AcademyConfig(AppConfig):
    name = "academy"

    def ready(self) -> None:
        # These need the models.
        from academy.hooks import fill_hooks
        from academy.site.request_log import bind_address

        bind_extra_request_metadata.connect(bind_address)
        fill_hooks()
        migration_state.install()
