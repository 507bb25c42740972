import pytest

from academy.monitoring import snapshots, workers
from academy.monitoring.alerts import state
from labs.live import stream
from tests.web.operations.mail_server import serve_inbox


@pytest.fixture
def inbox(settings):
    yield from serve_inbox(settings)


@pytest.fixture
def alert_keys(settings, tmp_path, monkeypatch):
    """Keeps a test's alerts and workers apart from those of other tests."""
    settings.LOCAL_DIR, keys = tmp_path, []
    names = {"KEY": state, "HEARTBEATS": workers, "DEATHS": workers, "JOBS": snapshots}
    for name, module in names.items():
        keys.append(f"{tmp_path}:{name}")
        monkeypatch.setattr(module, name, keys[-1])
    redis = stream.connection()
    yield keys
    redis.delete(*keys)
