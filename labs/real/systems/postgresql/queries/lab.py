"""The lab on indexes and query plans."""

from pathlib import Path

from labs.engine.definition import Scenario
from labs.engine.figures import Figure, Number, readout
from labs.engine.settings import Setting
from labs.real.actions import action
from labs.real.console import Console
from labs.real.definition import RealLab
from labs.real.systems.postgresql import server
from labs.real.systems.postgresql.psql import list_completions
from labs.real.systems.postgresql.queries import challenges, scripts, system
from labs.real.systems.postgresql.queries.measuring import ShownQuery
from labs.real.systems.postgresql.queries.pages import PAGES
from labs.sandbox.server.jail import ServerLimits

BUFFERS, ROWS = readout("buffers", "Buffers"), readout("rows", "Rows read")
OF_FIRST = readout("buffers", "Buffers (1st query)"), readout("rows", "Rows it read")
QUERIES = readout("queries", "Queries")
PROBLEMS = readout("problems", "Queries to fix", most=0)


def figure(name: str, title: str, task: str, strips: list[int], second: Number = ROWS) -> Figure:
    """`strips` says how many relations are drawn for each query."""
    page, lines = scripts.LINES[name]
    return Figure(
        name=name,
        title=title,
        task=task,
        picture="blocks-read",
        alt="Each query of the page, with the blocks that it touched in each table and index.",
        scenario=page,
        status="none",
        numbers=(*(OF_FIRST if len(strips) > 1 else (BUFFERS, second)), PROBLEMS),
        show={
            "strips": strips,
            "page": [{"title": one.title, "sql": one.sql} for one in PAGES[page]],
            "sample": PAGES[page][0].sample_title,
            "source": "orders" if page == "bestsellers" else "",
            "trips": second is QUERIES,
            "examples": [one for one in dict.fromkeys(lines) if one != scripts.PLAN],
            "hint": "The page is loaded after each change.",
        },
    )


FIGURES = (
    figure(
        "indexes",
        "Indexes and their price",
        "This page shows a customer's ten latest orders. Which index makes it fast?",
        [2, 4],
    ),
    figure(
        "joins",
        "N+1, joins and denormalisation",
        "This page shows 20 reviews with their authors. How few queries can do that?",
        [4],
        QUERIES,
    ),
    figure(
        "materialised-view",
        "A materialised view",
        "This page adds up all orders for every visitor. Compute the result only once.",
        [2],
    ),
    figure(
        "index-kinds",
        "Full-text and hash indexes",
        "This page searches for a word and for an email address. Which kinds of index help?",
        [2, 2],
    ),
    figure(
        "pagination",
        "Pagination",
        "This page shows 20 orders from deep in a list. Get them without reading the rest.",
        [2],
    ),
)

SCENARIOS = tuple(
    Scenario(name=name, title=one.title, why=why, seed=0, parameters={"page": one.scenario})
    for one in FIGURES
    for name, why in ((one.scenario, one.task), (one.name, "A script follows the lesson's guide."))
)

NAMES = ("customer", "orders", "review", "customer_id", "product_id", "total", "placed_at", "words")
EXAMPLES = (r"\d", scripts.PLAN, "help")
HERE = Path(__file__).parent
LAB = RealLab(
    slug="queries",
    title="Indexes and query plans",
    summary="Make a shop's slow pages fast on real PostgreSQL, and see each block that they read.",
    lessons=("8.3",),
    programs=(server.POSTGRESQL,),
    template=server.template(HERE / "schema.sql"),
    limits=ServerLimits(disk_mb=128),
    system=system.Queries,
    setup=system.setup,
    settings=(Setting("page", "Page", "account", choices=tuple(PAGES)),),
    actions=(action("load", "Load the page again", system.Queries.load, "The page was requested"),),
    consoles=(
        Console(
            name="psql",
            shell=system.PagePsql,
            prompt="shop =>",
            examples=EXAMPLES,
            terminator=";",
            completions=list_completions(system.PagePsql, *NAMES),
        ),
    ),
    rows={"queries": list[ShownQuery]},
    notes={
        "page_loaded": {"text": "The page's first query used {buffers} buffers: {verdict}"},
        "explained": {"quiet": True},
    },
    scenarios=SCENARIOS,
    scripts=scripts.SCRIPTS,
    challenges=challenges.CHALLENGES,
    figures=FIGURES,
    demonstrations={one.name: one.name for one in FIGURES},
)
