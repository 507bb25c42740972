from django.apps import AppConfig
from django.db.models.signals import post_delete


class ExamsConfig(AppConfig):
    name = "academy.exams"

    def ready(self) -> None:
        from academy.exams import setting
        from academy.planning.copies import class_copied

        class_copied.connect(setting.copy_exams)
        post_delete.connect(setting.remove_from_plan, sender="quizzes.QuizSchedule")
