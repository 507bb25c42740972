from django.apps import AppConfig

import academy.celery  # noqa: F401  the application that every `shared_task` belongs to


class AcademyConfig(AppConfig):
    name = "academy"
