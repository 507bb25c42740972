from django.apps import AppConfig


class StudioConfig(AppConfig):
    name = "academy.studio"

    def ready(self) -> None:
        from academy.quizzes.signals import reopened
        from academy.studio import judgements, tasks, workspaces  # these need the models

        reopened.connect(workspaces.move_to_reopened)
        judgements.queue.worker_wanted.connect(tasks.wake)
