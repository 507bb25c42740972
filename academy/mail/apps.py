from django.apps import AppConfig

from academy.classes.signals import place_requested
from academy.quizzes.signals import marks_wanted


class MailConfig(AppConfig):
    name = "academy.mail"

    def ready(self) -> None:
        from academy.mail import mailings  # needs the models, and registers the job

        marks_wanted.connect(mailings.send_receipts)
        place_requested.connect(mailings.announce_applicants)
