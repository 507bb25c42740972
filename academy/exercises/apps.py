from django.apps import AppConfig


class ExercisesConfig(AppConfig):
    name = "academy.exercises"

    def ready(self) -> None:
        # These need the models. Importing `jobs` registers its kind of job.
        from academy.exercises import homework, jobs, submissions, tokens, uploads, workspaces  # noqa: F401
        from academy.exercises.program_questions import order_questions, put_on_paper
        from academy.exercises.progress import record_answers
        from academy.quizzes.attempts.endings import SENDERS
        from academy.quizzes.homework.results import SOURCES, Source
        from academy.quizzes.marking.judges import JUDGES
        from academy.quizzes.pages.uploaders import UPLOADERS
        from academy.quizzes.signals import exams_coming, paper_taken, reopened, result_out

        exams_coming.connect(order_questions)
        paper_taken.connect(put_on_paper)
        reopened.connect(workspaces.move_to_reopened)
        result_out.connect(record_answers)
        JUDGES["program"] = submissions.verdict_for_mark
        SOURCES["exercise"] = Source(
            lambda quiz: homework.select_submissions(quiz).values("user"), homework.list_programs
        )
        SENDERS.append(tokens.list_digests)
        UPLOADERS["exercises:hand_in"] = uploads.has_token
        UPLOADERS["exercises:upload"] = uploads.has_account
