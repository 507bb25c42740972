"""A class in a lecture: ines presents, alice and bob are her students."""

from academy.accounts.models import User
from academy.classes import members
from academy.classes.models import JoinMethod, SchoolClass
from academy.lectures import presenting

LESSON = """---
id: "9.1"
title: Leaders
pages:
  elections: Elections
  logs: Logs
  real: Real servers
---
# Leaders

## Elections {#elections}

:::{figure} majorities
Majorities overlap.
:::

:::{lab} raft
:name: first
:figure: election
:::

:::{guide} first
1. Who leads after a crash?
   - [ ] Nobody
   - [x] Another server

   Stop the leader. {see: crash}
:::

::::{quiz} asked
:display: inline
:::{question} q-trip
:type: numeric
:points: 1
:let-ms: 10..900
One way takes {{ ms }} ms. How many does a round trip take?

- [x] {{ 2 * ms }}
- [ ] {{ ms }} | And back.
:::
::::

::::{quiz} midterm
:exam: true
:::{question} q-secret
:type: numeric
:points: 1
How many of five servers are a majority?

- [x] 3
:::
::::

```mermaid
flowchart LR
  Follower --> Candidate --> Leader
```

## Logs {#logs}

Only words.

## Real servers {#real}

:::{lab} etcd
:name: cluster
:::
"""


def lecture_with_people():
    ines = User.objects.create_superuser("ines")
    school = members.open_class(ines, SchoolClass(name="Systems"))
    students = [User.objects.create_user(name) for name in ("alice", "bob")]
    for student in students:
        members.enrol(school, student, JoinMethod.CODE)
    return presenting.begin(ines, school, ("raft", "steady")), ines, *students
