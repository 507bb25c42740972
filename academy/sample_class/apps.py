from django.apps import AppConfig


class SampleClassConfig(AppConfig):
    name = "academy.sample_class"

    def ready(self) -> None:
        from academy.sample_class import building  # noqa: F401 - registers its job
