"""A Mermaid block becomes a picture that is drawn once, with its equivalent in words."""

import re
from base64 import b64decode
from datetime import timedelta
from time import monotonic

import pytest
from defusedxml.ElementTree import fromstring
from django.utils import timezone

from lessons.content import diagrams, expiry
from lessons.content.text import Text, inner, parse
from lessons.conversion import limits
from lessons.diagrams import mermaid, store
from lessons.item_bank import question_store, standalone
from lessons.models import Diagram, sha256_of
from lessons.publishing import revisions
from tests.clock import travel
from tests.quiz_source import quiz_of
from tests.rule_cases import set_exam
from tests.web.rooms.room_steps import enter

SEQUENCE = """sequenceDiagram
  %% the key is ready
  participant S as Shop
  S->>Bank: <prepare, 3>
  alt funds
    Bank-->>S: ready<br>now
  else none
    Bank--xS: abort
  end
  Note over S: decides #3
"""
TEMPLATE = """:type: numeric
:points: 1
:concepts: majority
:let-n: 3..90
What is twice {{ n }}?

```mermaid
flowchart LR
  a{{n}} --> b{{Load balancer}}
```

- [x] {{ 2 * n }}
"""


@pytest.fixture(autouse=True)
def new_process():
    store.retries.paused_until = 0
    forget_caches()


def forget_caches():
    diagrams.find_drawing.cache_clear()
    question_store.parse_question.cache_clear()
    question_store.render_words.cache_clear()


def fence(source):
    return f"\n```mermaid\n{source.strip()}\n```\n"


@pytest.mark.parametrize(
    ("source", "description"),
    [
        (
            SEQUENCE,
            "Participants: Shop, Bank|From Shop to Bank: <prepare, 3>|Start of alt|[funds]|"
            "From Bank to Shop: ready now|[none]|From Bank to Shop: abort (ends in a cross)|"
            "End of alt|Note: decides #3",
        ),
        (
            "graph LR\n accDescr: A vote\n a_1[<b>List</b><T>] -->|<vote, 3>| b --- c[R & D]\n d",
            "A vote|From List<T> to b: <vote, 3>|Between b and R & D|Other labels: d",
        ),
        (
            'stateDiagram-v2\n state "Half open" as h\n [*] --> h\n h --> Open: a < b',
            "From the start to Half open|From Half open to Open: a < b",
        ),
        ('pie\n "Reads": 3\n "Writes": 1', "Labels: 75%; 25%; Reads; Writes"),
    ],
)
def test_a_diagram_is_described_in_words(source, description):
    assert "|".join(store.draw_within_limits(source).description) == description


@pytest.mark.parametrize(
    ("source", "line"),
    [
        ("sequenceDiagram\n%% remark\n\n loop\n A=>B y\n end\n A->>B: z", 5),
        ("sequenceDiagram\n loop\n A->>B: z", 3),
        ("flowchart LR\n A-->B\n B-->C[x\n C-->D", 3),
        ("stateDiagram-v2\n A -> -->\n C --> D", 2),
        ("A --> B\nB --> C", 1),
    ],
)
def test_an_error_names_its_line(source, line):
    assert store.draw_within_limits(source).line == line


def test_the_page_contains_the_picture_and_not_its_source(db, client, lesson_source):
    revisions.take_file(lesson_source(extra=fence(SEQUENCE)))
    html = client.get("/lessons/9.1/", follow=True).text
    svg = b64decode(re.search('svg\\+xml;base64,(.*?)"', html)[1]).decode()
    assert ">&lt;prepare, 3&gt;</text>" in svg
    assert "<li>From Shop to Bank: &lt;prepare, 3&gt;</li>" in html
    assert "the key is" not in html + svg


def test_a_faulty_diagram_and_one_too_many_stay_code_with_a_warning(db):
    text = Text(diagrams_left=1)
    html = inner(fence("graph LR\na-->b\nb-->[") + fence("graph LR\na"), 1, text)
    assert (html.count("<pre>"), text.problems) == (2, [])
    assert [warning.line for warning in text.warnings] == [5, 8]


def test_a_diagram_is_drawn_within_limits(monkeypatch):
    assert "5,000 characters" in store.draw_within_limits("graph LR\n" + "a-->b\n" * 900).fault
    monkeypatch.setattr(limits, "ELAPSED_S_MAX", 0)
    assert "too much time" in store.draw_within_limits(SEQUENCE).fault


def test_readers_get_a_diagram_that_once_ran_out_of_time(db, client, lesson_source, monkeypatch):
    def is_drawn():
        return "svg+xml;base64" in client.get("/lessons/9.1/", follow=True).text

    with monkeypatch.context() as busy:
        busy.setattr(limits, "ELAPSED_S_MAX", 0)
        revisions.take_file(lesson_source(extra=fence("graph LR\nbusy-->idle")))
    assert not is_drawn()
    travel(timedelta(seconds=61))
    monkeypatch.setattr(expiry, "monotonic", lambda: monotonic() + 61)
    assert is_drawn()


def test_retries_become_rare_and_a_mistake_is_never_tried_again(db, monkeypatch):
    start, tried = timezone.now().replace(microsecond=0), []

    def fail(source):
        tried.append((source, (timezone.now() - start).seconds))
        return diagrams.Drawing(fault="No.", is_provisional=source == "costly")

    monkeypatch.setattr(store, "draw_within_limits", fail)
    for seconds in range(0, 1200, 30):
        travel(start + timedelta(seconds=seconds), tick=False)
        store.load_drawing("wrong"), store.load_drawing("costly")
    assert tried == [("wrong", 0), *(("costly", at) for at in (0, 30, 90, 690))]


def test_a_new_renderer_draws_again_and_keeps_the_old_picture_until_it_can(db, monkeypatch):
    source = "graph LR\nold-->new\n"
    Diagram.objects.create(sha256=sha256_of(source), drawing={"svg": "<svg>0.6.0</svg>"})
    with monkeypatch.context() as busy:
        busy.setattr(limits, "ELAPSED_S_MAX", 0)
        assert store.load_drawing(source).svg == "<svg>0.6.0</svg>"
    store.store_drawings([fence(source)])
    assert Diagram.objects.get().drawing["description"] == ["From old to new"]
    monkeypatch.setattr(store, "identify_renderer", lambda: "next")
    monkeypatch.setattr(store, "draw_within_limits", lambda _: diagrams.Drawing(svg="<svg/>"))
    store.store_drawings([fence(source)])
    assert Diagram.objects.get().drawing["svg"] == "<svg/>"


@pytest.mark.parametrize(
    ("source", "words", "remarked"),
    [
        ("sequenceDiagram\nalt ok\nA->>B: x\nelse timeout\nB->>A: y\nend", "|[timeout]|", []),
        ("sequenceDiagram\n# hidden\nA->>B: C# client #9829;", "B: C# client ♥", []),
        ("sequenceDiagram\nA->>B: x\nA->>B: send # of votes", "B: send", [3]),
        ('graph LR\na["x<sub>1</sub> n<sup>2</sup>"]-->b[fa:fa-car Van]', "x_1 n^2 to Van", [2]),
    ],
)
def test_a_label_stays_whole_or_gets_a_remark(source, words, remarked):
    drawn = mermaid.draw_diagram(source)
    assert words in "|".join(drawn["description"])
    assert not re.search("hidden|&lt;su|fa-car|[\u1400-\u167f]", drawn["svg"])
    assert [line for line, _ in drawn["remarks"]] == remarked


def draw(source):
    return fromstring(mermaid.draw_diagram(source)["svg"])


def test_a_label_has_its_authors_colour_or_one_that_shows_on_its_fill():
    root = draw("graph LR\nA-->B-->C\nstyle A fill:#036,color:#ff0\nstyle B fill:navy")
    styles = {one.text: one.get("style") for one in root.iterfind(".//{*}tspan") if one.text}
    assert styles == {"A": "fill:#ff0 !important", "B": "fill:#fff !important", "C": None}


def test_charts_have_strong_colours():
    assert f'stroke="{mermaid.SERIES[0]}"' in mermaid.render_svg("xychart-beta\nline [1, 2]")
    assert f'fill="{mermaid.SLICES[0]}"' in mermaid.render_svg('pie\n"a": 1')


@pytest.mark.parametrize("unit", ["X", "x"])
def test_a_task_starts_at_its_timestamp(unit):
    root = draw(f"gantt\ndateFormat {unit}\none: a, 0, 4\ntwo: b, 4, 9")
    one, two = (root.find(f".//{{*}}rect[@id='merman-{id}']") for id in "ab")
    assert float(two.get("x")) == float(one.get("x")) + float(one.get("width"))


def test_the_last_frame_is_inside_the_picture():
    root = draw("sequenceDiagram\nA->>B: x\nloop a\nA->>A: y\nend\nopt b\nB->>B: z\nend")
    _, top, _, height = map(float, root.get("viewBox").split())
    borders = root.iterfind(".//{*}line[@class='loopLine']")
    assert max(float(line.get("y2")) for line in borders) < top + height


def test_an_authors_theme_is_ignored_with_a_warning(db):
    theme = '%%{init: {"themeVariables": {"signalColor": "#fffffe"}}}%%'
    source, text = f"{theme}\nsequenceDiagram\nA->>B: x\n", Text()
    inner(fence(source), 1, text)
    assert "#fffffe" not in diagrams.find_drawing(source).svg
    assert [(one.line, "theme" in one.what) for one in text.warnings] == [(3, True)]


def test_an_exam_in_a_room_shows_the_picture_and_draws_nothing(
    lesson_source, taught, alice, as_user, monkeypatch
):
    source = lesson_source(extra=quiz_of(f":::{{question}} q\n{TEMPLATE}:::\n"))
    parse(source)
    Diagram.objects.all().delete()  # as if that request had been rolled back
    revisions.take_file(source)
    end = timezone.now() + timedelta(minutes=50)
    dates = {"opens_at": end - timedelta(hours=1), "due_at": end, "closes_at": end}
    exam = set_exam(taught(alice), mode="room", time_limit_s=2700, attempts_max=1, **dates)
    forget_caches()
    monkeypatch.delattr(store, "draw_within_limits")
    html = enter(as_user(alice), exam)
    assert re.search(r"twice \d+", html)
    assert "From n to Load balancer" in html


def test_an_import_draws_older_questions_and_deletes_old_previews(instructor):
    standalone.add_questions(instructor, [question_store.parse_question("q", TEMPLATE)])
    digest = Diagram.objects.get().sha256
    Diagram.objects.update(sha256="a preview", created_at=timezone.now() - timedelta(days=8))
    store.refresh_drawings()
    assert Diagram.objects.get().sha256 == digest


def test_a_bank_is_read_without_a_database():
    assert question_store.read_block(f":::{{question}} q\n{TEMPLATE}:::\n")[1] == []


def test_only_authors_get_a_preview(as_user, instructor, alice, client):
    def preview(client):
        return client.post("/lessons/diagrams/preview/", {"source": SEQUENCE})

    assert "Note: decides" in preview(as_user(instructor)).json()["html"]
    assert [preview(other).status_code for other in (as_user(alice), client)] == [403, 403]
