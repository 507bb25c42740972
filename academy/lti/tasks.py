from celery import shared_task

from academy.lti import grades, rosters
from academy.lti.protocol import launches


@shared_task
def sweep_grades() -> None:
    grades.sweep()


@shared_task
def sync_rosters() -> None:
    courses = grades.select_running()
    for course in courses:
        rosters.ask_for(course)
    grades.ask_for_links(courses)


@shared_task
def expire_nonces() -> None:
    launches.forget_old_nonces()
