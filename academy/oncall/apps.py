from django.apps import AppConfig


class OnCallConfig(AppConfig):
    name = "academy.oncall"

    def ready(self) -> None:
        # These need the models. Importing `shifts` registers the kinds of job.
        from academy.oncall import homework, shifts
        from academy.oncall.nights import repairs, searches
        from academy.quizzes.homework.results import SOURCES, Source
        from academy.quizzes.marking.judges import JUDGES
        from academy.quizzes.signals import reopened, work_copied
        from academy.studio.jobs import OTHER_WORK, judged
        from academy.studio.models import Judgement

        OTHER_WORK[Judgement.Kind.NIGHT] = searches.continue_search
        judged.connect(searches.page_student)
        judged.connect(repairs.record_repair)
        reopened.connect(shifts.move_to_reopened)
        work_copied.connect(homework.copy_night)
        SOURCES["incident"] = Source(
            lambda quiz: homework.select_judged(quiz).values("user"), homework.list_nights
        )
        JUDGES["incident"] = shifts.verdict_for_mark
