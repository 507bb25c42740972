from django.apps import AppConfig


class LecturesConfig(AppConfig):
    name = "academy.lectures"

    def ready(self) -> None:
        # These need the models.
        from academy.lectures import presenting
        from academy.oncall.jobs import moved

        moved.connect(presenting.cue_followers)
