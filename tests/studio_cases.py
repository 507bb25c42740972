"""A brief that is judged quickly, designs for it, and requests as the studio's pages make them."""

from django.apps import apps

from labs.catalog.studio.design import Change, Component, Design, Wire, changed, plain
from labs.catalog.studio.free_play import FIRST_DESIGN
from labs.studio import edits
from labs.studio.brief_text import parse_brief
from labs.studio.library import reference
from tests.job_cases import work_off

SLUG, SECRET = "q-kiosk", "The parade passes"
QUESTION = f"""\
:::{{question}} {SLUG}
:type: design
:points: 4
:concepts: majority
A kiosk sells *lemonade*.

```brief
title: The kiosk
users: [{{region: washington, peak_per_s: 3}}]
requests: [{{name: page, work_ms: 400, data_ms: 1}}]
objectives: {{p99_ms: 4000, availability_percent: 80}}
budget_dollars: 5000
days:
  - name: parade
    title: {SECRET}
    seconds: 4
    incidents: [{{what: spike, times: 20, at_s: 0}}]
```
:::
"""
EARLIER_VERDICT = {  # with the fields that version 1 of the lab stored
    "mark_percent": 25,
    "met": False,
    "text": "The design meets the objectives on 1 of 2 days.",
    "cost_dollars": 140,
    "budget_dollars": 5000,
    "seeds": [1, 2, 3],
    "problems": [],
    "days": [
        {
            "name": "parade",
            "title": SECRET,
            "met": False,
            "text": "Only 11 % of the “page” requests were served, and 80 % must be.",
            "seed": 2,
            "p99_ms": 2990,
            "p99_ms_max": 4000,
            "availability_percent": 11.0,
            "availability_percent_min": 80.0,
            "lost_writes": 0,
            "late_jobs": 0,
        }
    ],
    "boxes": [{"id": "shop", "name": "Shop", "part": "service", "cost_dollars": 60, "why": ""}],
    "measured": {},
}

# One service and one database meet this brief, so its bill can be worked out on paper.
SIMPLE_BRIEF = parse_brief("""
title: The tea stall
users: [{region: washington, peak_per_s: 20}]
requests:
  - {name: page, share: 4, work_ms: 60, data_ms: 8, keys: 200, stale_s: 10, answer_bytes: 8000}
  - {name: order, writes: true, work_ms: 60, data_ms: 20, stored_bytes: 500}
objectives: {p99_ms: 500, availability_percent: 99}
budget_dollars: 370
days:
  - {name: newsletter, title: The newsletter goes out, incidents: [{what: spike, times: 4}]}
  - {name: backup, incidents: [{what: slow, of: database, times: 3}]}
""")
SIMPLE_DESIGN = Design(
    boxes=(
        Component(id="people", part="people"),
        Component(id="shop", part="service", x=240, settings={"size": "large"}),
        Component(id="database", part="database", x=480),
    ),
    wires=(
        Wire(id="w1", source="people", target="shop"),
        Wire(id="w2", source="shop", target="database"),
    ),
)


def with_machines(machines):
    shop = FIRST_DESIGN.boxes[2].having(machines=machines)
    return plain(changed(FIRST_DESIGN, Change(boxes=(shop,))))


STRONG, WEAK = with_machines(10), with_machines(1)  # the second fails on the hidden day


def lacking(slug, id, values):
    """The reference design with other settings of a box or wire, or without the box."""
    design = reference(slug)
    found = next(one for one in (*design.boxes, *design.wires) if one.id == id)
    if found in design.wires:
        return changed(design, edits.rewired(found, **values))
    less = Change(boxes=(found.having(**values),)) if values else edits.bypass(design, found)
    return changed(design, less)


def drawing(components, wires, region="washington", **settings):
    """Boxes as "id:part" or "part", and wires as "source-target", which is their id too."""

    def component(id, _, part):
        return Component(id=id, part=part or id, region=region, settings=settings.get(id, {}))

    return Design(
        boxes=tuple(component(*one.partition(":")) for one in components.split()),
        wires=tuple(
            Wire(id=id, source=id.split("-")[0], target=id.split("-")[1]) for id in wires.split()
        ),
    )


def send(client, url, **fields):
    return client.post(url, fields, content_type="application/json")


def drawn(client, drawing=STRONG, brief=SLUG):
    """The address of a new design with this drawing."""
    url = client.post("/studio/designs/", {"brief": brief}).url.partition("#")[0]
    assert send(client, f"{url}save/", design=drawing, revision=0).status_code == 200
    return url


def judge_all():
    work_off("default")


def pass_brief(user, slug, **fields):
    """Stores a first pass without asking the judge."""
    passed = {"drawing": STRONG, "verdict": {"mark_percent": 100, "met": True}} | fields
    return apps.get_model("studio.FirstPass").objects.create(user=user, slug=slug, **passed)
