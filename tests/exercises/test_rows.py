"""The limits of a service that stores a student's values."""

import pytest

from labs.exercises.track.rows import READ_BYTES_MAX, STORED_BYTES_MAX, Rows
from labs.sandbox.student.library.messages import Error

pytestmark = pytest.mark.quick


def test_a_write_that_does_not_fit_changes_nothing():
    rows = Rows()
    with pytest.raises(Error, match="room for only"):
        rows.put({"small": 1, "large": "x" * STORED_BYTES_MAX})
    assert rows.get("small") is None


def test_a_run_cannot_read_without_end():
    rows = Rows()
    rows.put({"large": "x" * 30_000})
    with pytest.raises(Error, match="may read only"):
        for _ in range(READ_BYTES_MAX // 30_000 + 1):
            rows.get("large")
