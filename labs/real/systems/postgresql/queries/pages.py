"""The pages of the shop. A student may rewrite the first query of each, and change the schema."""

from dataclasses import dataclass

SIZES = {"customer": 10_000, "orders": 100_000, "review": 10_000}


@dataclass(frozen=True, slots=True, kw_only=True)
class Query:
    name: str
    title: str
    sql: str
    budget: int  # in buffers
    for_each_row: str = ""  # is sent for the last column of each row, and its answer replaces that
    reference: str = ""  # gives the right rows; `sql` if empty
    # Changes the right rows, and is rolled back. A query that does not follow it reads a copy.
    change: str = ""
    writes: bool = False  # and is rolled back
    sample_title: str = ""  # of the first row's last value, if the picture is to show it


JOIN = (
    "SELECT r.body, c.name FROM review r JOIN customer c ON c.id = r.customer_id "
    "ORDER BY r.id DESC LIMIT 20"
)
BESTSELLERS = (
    "SELECT product_id, sum(total) FROM orders GROUP BY product_id ORDER BY 2 DESC, 1 LIMIT 5"
)

PAGES = {
    "account": (
        Query(
            name="latest",
            title="Latest orders",
            sql="SELECT id, total FROM orders WHERE customer_id = 42 "
            "ORDER BY placed_at DESC LIMIT 10",
            budget=20,
            change="UPDATE orders SET total = total + 1 WHERE id = 99863",
        ),
        Query(
            name="checkout",
            title="Insert 100 orders",
            sql="INSERT INTO orders SELECT 1000000 + n, 100 + 9 * n, 1, 20, '2024-12-31' "
            "FROM generate_series(1, 100) AS n",
            budget=850,
            writes=True,
        ),
    ),
    "reviews": (
        Query(
            name="authors",
            title="Reviews with authors",
            sql="SELECT body, customer_id FROM review ORDER BY id DESC LIMIT 20",
            for_each_row="SELECT name FROM customer WHERE id = $1",
            reference=JOIN,
            budget=80,
            sample_title="first author",
            change="UPDATE review SET body = body || '!' WHERE id = 10000",
        ),
    ),
    "history": (
        Query(
            name="paging",
            title="Page 4,001 of the orders",
            sql="SELECT id, total FROM orders ORDER BY id LIMIT 20 OFFSET 80000",
            budget=10,
            change="UPDATE orders SET total = total + 1 WHERE id = 80010",
        ),
    ),
    "support": (
        Query(
            name="search",
            title="Search the reviews",
            sql="SELECT id FROM review WHERE words @@ to_tsquery('english', 'leaking') ORDER BY id",
            budget=25,
            change="UPDATE review SET body = 'It leaked.' WHERE id = 1",
        ),
        Query(
            name="lookup",
            title="Find a customer",
            sql="SELECT name FROM customer WHERE email = 'customer7000@example.com'",
            budget=5,
        ),
    ),
    "bestsellers": (
        Query(
            name="ranking",
            title="Bestsellers",
            sql=BESTSELLERS,
            budget=5,
            sample_title="highest sales",
        ),
    ),
}
