"""A lesson with many kinds of blocks, and an administrator who opens it in the editor."""

from pathlib import Path

import pytest

from academy.accounts.models import User
from lessons.publishing import revisions
from tests.editor_page import ready, set_text
from tests.lab_page import log_in

COURSE = sorted((Path(__file__).parents[2] / "lessons/text").glob("*.md"))
EMPTY = '---\nid: "9.1"\ntitle: Votes\n---\n# Votes\n\n'
LESSON = """---
id: "9.1"
title: Votes
# a comment, which no form may lose
pages:
  one: Counting
  two: Electing
---
# Votes

## One {#one}

See [the second part](#two).

:::{note}
A majority is more than half.
:::

::::{quiz} check-votes
:title: Check

:::{question} q-votes-five
:type: single
:points: 1
How many of five?

- [ ] {047a1a} Two
- [x] {9c01be} Three
:::

:::{question} q-votes-seven
:type: numeric
:points: 1
How many of seven?

- [x] 4
:::
::::

## Two {#two}

:::{lab} raft
:name: first
:figure: election
:caption: Five servers.
They elect a leader.
:::

:::{guide} first
:title: Replace the leader
1. [Stop the leader](lab:first#crash-leader). {see: crash then became_leader}
:::

:::{exercise} eccho
:::
"""


@pytest.fixture
def lesson(live_site):
    return revisions.take_file(LESSON.replace("eccho", "echo"))[0]


@pytest.fixture
def ines(page, live_site):
    errors = []
    page.on("pageerror", lambda error: errors.append(error.stack))
    page.set_viewport_size({"width": 1440, "height": 1000})
    log_in(page, live_site, User.objects.create_user("ines", is_staff=True, is_superuser=True))
    yield page
    assert errors == []


def open_editor(page, live_site, lesson, text=None):
    page.goto(f"{live_site}/admin/lessons/lesson/{lesson.pk}/change/")
    ready(page)
    if text:
        set_text(page, text)
    return page.get_by_role("dialog")
