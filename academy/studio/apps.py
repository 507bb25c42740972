from django.apps import AppConfig


class StudioConfig(AppConfig):
    name = "academy.studio"

    def ready(self) -> None:
        # These need the models. Importing `jobs` registers its kind of job.
        from academy.accounts.guests import adopted
        from academy.classes.signals import dropped
        from academy.quizzes.homework.results import SOURCES, Source
        from academy.quizzes.marking.judges import JUDGES
        from academy.quizzes.signals import reopened, result_out
        from academy.studio import gallery_entries, homework, jobs, judgements, passes, workspaces
        from academy.studio.chapters import designs

        adopted.connect(designs.demote_duplicates)
        dropped.connect(gallery_entries.leave_with_maker)
        reopened.connect(workspaces.move_to_reopened)
        result_out.connect(passes.record_answers)
        JUDGES["studio_brief"] = judgements.verdict_for_mark
        jobs.judged.connect(homework.record_verdict)
        SOURCES["brief"] = Source(homework.select_users, homework.list_designs)
