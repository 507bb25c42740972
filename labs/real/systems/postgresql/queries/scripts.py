"""The scripted scenarios follow the guides in lesson 8.3. The figures offer the same lines."""

from functools import partial

from labs.real.scripts import Operator, Script
from labs.real.systems.postgresql.queries.pages import BESTSELLERS, JOIN
from labs.real.systems.postgresql.queries.system import SERVER

PLAN = r"\page"
GOOD_INDEX = "CREATE INDEX by_customer ON orders (customer_id, placed_at)"
USE_JOIN = rf"\use {JOIN}"
DENORMALISE = (
    "ALTER TABLE review ADD author text; "
    "UPDATE review r SET author = c.name FROM customer c WHERE c.id = r.customer_id"
)
USE_COPY = r"\use SELECT body, author FROM review ORDER BY id DESC LIMIT 20"
RENAME = (
    "UPDATE customer SET name = 'Ana' WHERE id = (SELECT customer_id FROM review WHERE id = 10000)"
)
USE_KEYSET = r"\use SELECT id, total FROM orders WHERE id > 80000 ORDER BY id LIMIT 20"
MATERIALISE = f"CREATE MATERIALIZED VIEW top5 AS {BESTSELLERS}"
USE_VIEW = r"\use SELECT * FROM top5 ORDER BY 2 DESC, 1"
BIG_ORDER = "INSERT INTO orders VALUES (100001, 7, 200, 900000, now())"
REFRESH = "REFRESH MATERIALIZED VIEW top5"

# for each figure, its page and what the student types
LINES = {
    "indexes": (
        "account",
        (
            PLAN,
            "CREATE INDEX by_date ON orders (placed_at, customer_id)",
            GOOD_INDEX,
            "DROP INDEX by_date",
        ),
    ),
    "joins": ("reviews", (USE_JOIN, DENORMALISE, USE_COPY, RENAME, USE_JOIN)),
    "materialised-view": ("bestsellers", (MATERIALISE, USE_VIEW, BIG_ORDER, REFRESH)),
    "index-kinds": (
        "support",
        (
            "CREATE INDEX words_btree ON review (words)",
            "CREATE INDEX words_gin ON review USING gin (words)",
            PLAN,
            "CREATE INDEX email_hash ON customer USING hash (email)",
        ),
    ),
    "pagination": ("history", (PLAN, USE_KEYSET)),
}


async def enter(user: Operator, lines: tuple[str, ...]) -> None:
    await user.until(lambda: user.cluster.state(SERVER)["queries"], "the page")
    user.pause_s *= 2  # there is more to read than in other labs
    for line in lines:
        await user.type(SERVER, line)
        if line != PLAN:
            await user.see("page_loaded")


SCRIPTS: dict[str, Script] = {
    name: partial(enter, lines=lines) for name, (_, lines) in LINES.items()
}
