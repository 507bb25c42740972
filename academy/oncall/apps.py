from django.apps import AppConfig


class OnCallConfig(AppConfig):
    name = "academy.oncall"

    def ready(self) -> None:
        # These need the models. Importing `shifts` registers the kinds of job.
        from academy.oncall import shifts
        from academy.quizzes.marking.judges import JUDGES
        from academy.quizzes.signals import reopened

        reopened.connect(shifts.move_to_reopened)
        JUDGES["incident"] = shifts.verdict_for_mark
