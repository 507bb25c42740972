"""A class in a lecture: ines presents, alice and bob are her students."""

from io import BytesIO

from PIL import Image

from academy.accounts.models import User
from academy.classes import members
from academy.classes.models import JoinMethod, SchoolClass
from academy.lectures import presenting
from lessons.media import store
from lessons.publishing import revisions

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

QUALITIES = "Consistency Replication Partitioning Membership Transactions Durability Compaction"
COLUMNS = ["Product", *QUALITIES.split(), "Encryption", "Licence"]
BOXES = "     ".join(["+----------+"] * 6)
RENEWALS = "".join(f"  H->>S: renew {n}\n  S-->>H: granted {n}\n" for n in range(9))
POINTS = "".join(f"1. Point {n} is a sentence that fills most of a line.\n" for n in range(1, 21))
SLIDES = [f"slide-{n}123456789abcdef.webp" for n in range(4)]
TALK = f"""---
id: "9.2"
title: Stores
pages:
  stores: Stores
  talk: Talk
  more: More
---
# Stores

## Stores {{#stores}}

Say this first.

| {" | ".join(COLUMNS)} |
|{"---|" * len(COLUMNS)}
|{" configurable |" * (len(COLUMNS) - 1)} THE-END |

```text
{BOXES}
```

```mermaid
sequenceDiagram
{RENEWALS}```

- The timeline

  ![Timeline](media:{SLIDES[3]})

$$t + d$$

### Points

Whisper this:

{POINTS}
### Words

Nothing but a paragraph.

## Talk {{#talk}}

![Elect](media:{SLIDES[0]})
![Elect and commit](media:{SLIDES[1]})

Pause here.

## More {{#more}}

![Thanks](media:{SLIDES[2]})
"""


def publish_talk():
    """A page that is too wide and too tall for a screen, and two pages of imported slides."""
    for name, colour in zip(SLIDES, ("navy", "teal", "olive", "maroon"), strict=True):
        Image.new("RGB", (160, 90), colour).save(data := BytesIO(), "WEBP")
        store.put(name, data.getvalue(), 160, 90)
    revisions.take_file(TALK)


def lecture_with_people():
    ines = User.objects.create_superuser("ines")
    school = members.open_class(ines, SchoolClass(name="Systems"))
    students = [User.objects.create_user(name) for name in ("alice", "bob")]
    for student in students:
        members.enrol(school, student, JoinMethod.CODE)
    return presenting.begin(ines, school, ("raft", "steady")), ines, *students
