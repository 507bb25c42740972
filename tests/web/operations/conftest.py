import pytest

from tests.web.operations.mail_server import serve_inbox


@pytest.fixture
def inbox(settings):
    yield from serve_inbox(settings)
