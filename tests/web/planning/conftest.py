import pytest

from tests.web.learning.small_course import publish_small_course


@pytest.fixture
def lessons(db, monkeypatch):
    return publish_small_course(monkeypatch)
