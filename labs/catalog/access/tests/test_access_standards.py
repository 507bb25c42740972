"""The lab's protocols, held to their standards' examples and to a real SQL engine."""

import sqlite3
from base64 import urlsafe_b64decode
from contextlib import closing

import msgspec
import pytest

from labs.catalog.access import LAB, cors, markup, signing, sql
from labs.catalog.access import messages as m
from labs.catalog.access.identity import IdentityProvider
from labs.catalog.access.shop import ORDER_TABLE
from labs.engine.testing import RecordingContext, receive

pytestmark = pytest.mark.quick

RABBIT = "https://rabbit.invalid"
VERIFIER = "dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk"
CHALLENGE = "E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM"


@pytest.mark.parametrize(
    ("credentials", "origin", "allow_credentials", "shared"),
    [
        (False, "*", None, True),
        (False, "*", "true", True),
        (False, RABBIT + "/", None, False),
        (False, RABBIT, None, True),
        (True, "*", "true", False),
        (True, RABBIT, "true", True),
        (True, RABBIT, "True", False),
    ],
)
def test_the_cors_check_follows_the_fetch_standards_table(
    credentials, origin, allow_credentials, shared
):
    """From the section "CORS protocol and credentials"."""
    headers = {cors.ALLOW_ORIGIN: origin, cors.ALLOW_CREDENTIALS: allow_credentials}
    assert cors.cors_check(RABBIT, credentials, headers) is shared


@pytest.mark.parametrize(
    ("method", "headers", "needed"),
    [
        ("GET", {"accept": "application/json"}, False),
        ("POST", {"content-type": "Text/Plain; charset=utf-8"}, False),
        ("POST", {"content-type": "application/json"}, True),
        ("GET", {"authorization": "Bearer x"}, True),
        ("PUT", {}, True),
    ],
)
def test_only_safelisted_requests_need_no_preflight(method, headers, needed):
    assert cors.needs_preflight(method, headers) is needed


def test_wildcards_in_a_preflight_cover_neither_credentials_nor_authorization():
    anything = {cors.ALLOW_METHODS: "*", cors.ALLOW_HEADERS: "*"}
    assert cors.preflight_allows("PUT", {"x-a": "1"}, False, anything)
    assert not cors.preflight_allows("PUT", {}, True, anything)
    assert not cors.preflight_allows("GET", {"x-a": "1"}, True, anything)
    assert not cors.preflight_allows("GET", {"authorization": "x"}, False, anything)


def test_a_site_is_a_scheme_and_a_registrable_domain():
    assert cors.same_site("https://blog.shop.example", "https://api.shop.example:8443")
    assert not cors.same_site("http://shop.example", "https://shop.example")
    assert not cors.same_site("https://fans.example", "https://shop.example")


@pytest.mark.parametrize("review", ["<SCRIPT>x()</SCRIPT>", "<b onclick='x()'>a</b>", "1 <3 &amp;"])
def test_an_html_parser_reads_an_escaped_review_as_the_text_that_was_typed(review):
    document = markup.Document(markup.written(review, "escaped"))
    assert (document.text, document.has_script) == (review, False)
    assert markup.Document(review).has_script == ("x()" in review)


def test_the_code_challenge_is_that_of_rfc_7636_appendix_b():
    assert signing.code_challenge(VERIFIER, "S256") == CHALLENGE


def redeemed(*verifiers):
    """Whether each attempt to redeem one code gets a token."""
    server, ctx = IdentityProvider(LAB.fill_parameters({})), RecordingContext("identity", ())
    server.on_start(ctx)
    flow = m.Flow(1, credit=6)
    asked = m.Authorise(flow, CHALLENGE, "S256", signing.first_session("Alice"))
    ((_, granted),) = receive(server, ctx, "Alice", asked)
    answers = [receive(server, ctx, "Prints", m.Redeem(flow, granted.code, v)) for v in verifiers]
    return [bool(tokens.access_token) for ((_, tokens),) in answers]


def test_a_code_needs_its_verifier_and_works_once():
    """RFC 7636, section 4.6, and RFC 6749, section 4.1.2."""
    assert redeemed(VERIFIER, VERIFIER) == [True, False]
    assert redeemed(CHALLENGE) == redeemed("") == [False]


def test_the_token_of_rfc_7519_section_3_1_is_valid_until_its_expiry():
    key = urlsafe_b64decode(
        "AyM1SysPpbyDfgZld3umj1qzKObwVMkoqQ-EstJQLr_T-1qS0gZH75aKtMN3Yj0iPS4hcgUuTwjAzZr1Z9CAow=="
    )
    token = (
        "eyJ0eXAiOiJKV1QiLA0KICJhbGciOiJIUzI1NiJ9.eyJpc3MiOiJqb2UiLA0KICJleHAiOjEzMDA4MTkzODAsDQog"
        "Imh0dHA6Ly9leGFtcGxlLmNvbS9pc19yb290Ijp0cnVlfQ.dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk"
    )
    assert signing.verify(token, 1300819379, key)["iss"] == "joe"
    assert signing.verify(token, 1300819380, key) == {}
    assert signing.verify(token.rpartition(".")[0] + ".", 0, key) == {}


def test_an_id_token_is_no_access_token():
    assert signing.subject(signing.issue("Alice", 9), 0) == "Alice"
    assert signing.subject(signing.issue("Alice", 9, "Prints"), 0) == ""


@pytest.mark.parametrize(
    "text",
    [
        "Muse",
        "Adele",
        "' OR '1'='1",
        "' or 1=1 --",
        "' OR '1'='2",
        "' OR customer = 'Bob",
        "' OR id = 1041 AND concert = 'Guns N'' Roses",
        "Muse' AND 1=2 --",
        "Guns N' Roses",
        "'",
        "' OR",
        "' OR secret = '",
    ],
)
def test_the_toy_sql_selects_what_sqlite_selects(text):
    where = f"customer = 'Mallory' AND concert = '{text}'"
    with closing(sqlite3.connect(":memory:")) as database:
        database.execute("CREATE TABLE orders (id, customer, concert)")
        rows = map(msgspec.structs.astuple, ORDER_TABLE)
        database.executemany("INSERT INTO orders VALUES (?, ?, ?)", rows)
        try:
            expected = [id for (id,) in database.execute(f"SELECT id FROM orders WHERE {where}")]
        except sqlite3.OperationalError:
            with pytest.raises(sql.SqlError):
                sql.select(ORDER_TABLE, where)
        else:
            assert [row.id for row in sql.select(ORDER_TABLE, where)] == expected
