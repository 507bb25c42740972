"""Numbers as people write them."""

from decimal import Decimal

import pytest

from academy.tables import numbers

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("text", "value"),
    [
        ("37.5", "37.5"),
        ("37,5", "37.5"),
        ("1.234,5", "1234.5"),
        ("1,234.5", "1234.5"),
        ("1 234,5", "1234.5"),
        ("1\u202f234,5", "1234.5"),
        ("1'234.5", "1234.5"),
        ("1’234.5", "1234.5"),
        ("1.234.567", "1234567"),
        ("12,34,567", "1234567"),
        ("1.234,567", "1234.567"),
        ("0.125", "0.125"),
        ("0,125", "0.125"),
        ("1234.567", "1234.567"),
        (".5", "0.5"),
        (" 5, ", "5"),
        ("-3", "-3"),
        ("−3,5", "-3.5"),
        ("0", "0"),
    ],
)
def test_a_number_with_one_meaning_is_read(text, value):
    assert numbers.read(text) == Decimal(value)


@pytest.mark.parametrize(
    "text",
    [
        "",
        ".",
        "x",
        "1.2.3",
        "1,2,3",
        "1e3",
        "1_000",
        "NaN",
        "٣",
        "12 34",
        "1.234.56",
        "1.234,",
        "9" * 19,
        "--1",
    ],
)
def test_what_is_no_number_is_refused(text):
    with pytest.raises(numbers.Unreadable, match="is not a number"):
        numbers.read(text)


@pytest.mark.parametrize("text", ["1.234", "1,234"])
def test_a_number_with_two_meanings_is_refused_with_both(text):
    with pytest.raises(numbers.Unreadable, match=r"can mean 1\.234 or 1234\.") as found:
        numbers.read(text)
    assert found.value.readings == (Decimal("1.234"), Decimal(1234))


def test_the_decimal_mark_of_the_table_or_the_range_settles_it():
    assert numbers.read("1,234", mark=",") == Decimal("1.234")
    assert numbers.read("1.234", most=Decimal(50)) == Decimal("1.234")
    assert numbers.read("1.234", least=Decimal(50)) == Decimal(1234)
    with pytest.raises(numbers.Unreadable):
        numbers.read("1.234", mark=",")


@pytest.mark.parametrize(
    ("cells", "separator", "mark"),
    [
        (["mia", "37,5", "1.234"], ";", ","),
        (["37.5", "1.234"], ";", "."),
        (["1.234,5"], "\t", ","),
        (["−3,5"], "\t", ","),
        (["37.5", "37,5"], ";", ""),
        (["12", "1.234", "a,b"], ";", ","),
        (["12"], ",", "."),
        (["12"], "\t", ""),
        ([], "", "."),
    ],
)
def test_a_table_shows_its_decimal_mark(cells, separator, mark):
    assert numbers.mark(cells, separator) == mark
