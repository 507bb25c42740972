from django.apps import AppConfig
from django.db.models.signals import post_save, pre_save

from academy.classes.signals import enrolled, rules_changed, sections_changing
from academy.quizzes import signals


class QuizzesConfig(AppConfig):
    name = "academy.quizzes"
    verbose_name = "quizzes"

    def ready(self) -> None:
        # These need the models. Importing `requests` registers the job of a regrade.
        from academy.accounts.guests import adopted
        from academy.quizzes import tasks
        from academy.quizzes.attempts import changes
        from academy.quizzes.homework import jobs as homework
        from academy.quizzes.marking import jobs, own_work
        from academy.quizzes.preparation import demand
        from academy.quizzes.regrades import enforcement, requests  # noqa: F401
        from academy.quizzes.schedules import (
            disclosures,
            kept_dates,
            kept_questions,
        )
        from labs.runs.progress import challenge_passed
        from lessons.item_bank.question_store import (
            questions_changed,
            slots_changing,
            versions_changing,
        )

        pre_save.connect(disclosures.record_before_unarchiving, sender="classes.SchoolClass")
        versions_changing.connect(kept_questions.keep_versions)
        slots_changing.connect(kept_questions.keep_slots)
        questions_changed.connect(kept_questions.refresh_fixed_keys)
        post_save.connect(demand.prepare_schedule, sender="quizzes.QuizSchedule")
        post_save.connect(changes.announce_notice, sender="quizzes.Notice")
        sections_changing.connect(kept_dates.keep_dates)
        signals.marks_wanted.connect(jobs.enqueue)
        signals.marked.connect(own_work.handle_marked)
        signals.marked.connect(homework.follow_marks)
        challenge_passed.connect(homework.follow_pass)
        enrolled.connect(homework.follow_enrolment)
        adopted.connect(homework.follow_adoption)
        rules_changed.connect(homework.follow_placement)
        signals.answers_marked.connect(enforcement.prepare_marks)
        signals.settling.connect(enforcement.enforce_rules)
        signals.verdict_wanted.connect(tasks.ask_to_verify)
