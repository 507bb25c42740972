"""Runs the checks in a web process, and begins and ends their alerts."""

import asyncio
import logging
from collections.abc import Callable
from contextlib import suppress
from datetime import datetime, timedelta

from django.db import close_old_connections
from django.utils import timezone
from redis.exceptions import RedisError

from academy.monitoring import stalls
from academy.monitoring.alerts import mail
from academy.monitoring.alerts.checks import CHECKS
from academy.monitoring.alerts.state import Alert, State, load_state, save_state, try_to_lock

logger = logging.getLogger(__name__)
INTERVAL_S = 20
STALE_AFTER = timedelta(minutes=3)
ENDED_MAX = 10  # that wait for a mail server


async def keep_watching(is_stuck: Callable[[], bool]) -> None:
    """`is_stuck` asks the slots of this process."""
    while True:
        await asyncio.to_thread(try_to_check, is_stuck())
        await asyncio.sleep(INTERVAL_S)


def try_to_check(is_stuck: bool = False) -> None:
    """The web processes take turns, so one skips its round if another has just checked."""
    try:
        with suppress(RedisError):
            stalls.record_slots(is_stuck)
        checked_at = load_state().checked_at
        if not checked_at or not 0 <= (timezone.now() - checked_at).total_seconds() < INTERVAL_S:
            check_site()
    except Exception:  # the next round must still run
        logger.exception("The site's checks failed.")
    finally:
        close_old_connections()


def check_site() -> None:
    with try_to_lock() as is_locked:
        if not is_locked:
            return
        state, now = load_state(), timezone.now()
        if is_stale(state):  # the site was off, and that time does not count towards a delay
            state.changing_since.clear()
        for name in CHECKS:
            run_check(state, name, now)
        state.checked_at = now
        mail.refresh_recipients(state)
        save_state(state)
        mail.send_due_mail(state)


def is_stale(state: State) -> bool:
    return state.checked_at is None or abs(timezone.now() - state.checked_at) > STALE_AFTER


def run_check(state: State, name: str, now: datetime) -> None:
    check, alert, text = CHECKS[name], state.active.get(name), None
    with suppress(RedisError):
        text = check.run(alert)
    since = state.changing_since.pop(name, now)
    if alert and text:
        alert.text = text
    if text is None or bool(text) == bool(alert):
        return
    if (now - since).total_seconds() < (check.end_after_s if alert else check.begin_after_s):
        state.changing_since[name] = since
    elif alert:
        logger.info("Resolved: %s", alert.title)
        alert.ended_at, alert.mailed_to, alert.refused_at = since, [], {}
        state.ended = [*state.ended, state.active.pop(name)][-ENDED_MAX:]
    else:
        logger.warning("%s", text)
        state.active[name] = Alert(title=check.title, text=text, first_text=text, began_at=since)
