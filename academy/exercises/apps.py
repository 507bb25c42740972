from django.apps import AppConfig


class ExercisesConfig(AppConfig):
    name = "academy.exercises"

    def ready(self) -> None:
        from academy.exercises import tasks  # these need the models
        from academy.exercises.queue import queue
        from academy.exercises.workspaces import move_to_reopened
        from academy.quizzes.signals import reopened

        reopened.connect(move_to_reopened)
        queue.worker_wanted.connect(tasks.wake)
