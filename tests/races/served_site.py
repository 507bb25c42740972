"""Students who use a served site over HTTP, and a row that somebody else holds meanwhile."""

import http.client
import uuid
from contextlib import contextmanager
from urllib.parse import urlencode, urlsplit

from django.db import transaction
from django.test import Client

from labs.live import redis_client
from tests.races.rounds import STUCK_S

TOKEN = "t" * 32


class Student:
    def __init__(self, address, attempt, user=None):
        client = Client()
        client.force_login(user or attempt.user)
        self.cookie = f"sessionid={client.cookies['sessionid'].value}; csrftoken={TOKEN}"
        self.address = address
        self.host, self.attempt, self.event = urlsplit(address).netloc, attempt, str(uuid.uuid4())

    def connect(self):
        return http.client.HTTPConnection(self.host, timeout=STUCK_S)

    def send(self, method, path, fields=None):
        """Returns the connection without waiting for the reply."""
        line = self.connect()
        headers = {"Cookie": self.cookie, "X-CSRFToken": TOKEN, "Origin": self.address}
        headers["Content-Type"] = "application/x-www-form-urlencoded"
        line.request(method, path, urlencode(fields or {}), headers)
        return line

    def save(self, choice="b", rev=0, event=None):
        fields = {"q1-choice": choice, "q1-rev": rev, "event": event or self.event}
        return self.send("POST", f"/attempts/{self.attempt.pk}/1/draft/", fields)

    def hand_in(self):
        fields = {"q1-choice": "b", "q1-rev": 0, "q2-rev": 0, "do": "submit", "sure": 1}
        fields["submit_key"] = self.attempt.submit_key
        return self.send("POST", f"/attempts/{self.attempt.pk}/submit/", fields)


def status(line):
    try:
        return line.getresponse().status
    finally:
        line.close()


@contextmanager
def holding(*attempts):
    """Holds the attempts' rows on another connection."""
    other = transaction.get_connection().copy()
    other.set_autocommit(False)
    with other.cursor() as cursor:
        keys = [attempt.pk for attempt in attempts]
        cursor.execute("SELECT 1 FROM quizzes_attempt WHERE id = ANY(%s) FOR UPDATE", [keys])
    try:
        yield
    finally:
        other.rollback()
        other.close()


def count_waiting(attempts):
    return sum(redis_client.connection().zcard(f"waiting-answers:{one.pk}") for one in attempts)
