import pytest


@pytest.fixture
def school(taught, alice, bob):
    return taught(alice, bob, time_zone="Europe/Berlin")


@pytest.fixture
def hers(as_user, alice):
    return as_user(alice)
