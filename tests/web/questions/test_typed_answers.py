"""Numbers and short texts, as students type them."""

from contextlib import suppress
from decimal import Decimal
from fractions import Fraction
from random import Random

import pytest
from hypothesis import given
from hypothesis import strategies as st

from lessons.item_bank import question_store
from lessons.questions import body_lines, numbers, quantities
from lessons.questions.model import Unreadable
from tests.tiers import repeats


def ask(kind, *answers, prompt="What is it?", **options):
    head = "".join(f":{name}: {value}\n" for name, value in options.items() if value)
    source = f":type: {kind}\n:points: 1\n{head}{prompt}\n\n" + "\n".join(answers)
    return question_store.parse_question("q-typed", source)


def mark(question, typed):
    assert question.problems == ()
    kind = question_store.get_question_type(question)
    return kind.grade(question, {}, kind.read(question, {}, {"value": [typed]})).fraction


RIGHT = {
    ("86400", ""): "86,400|86 400|86400.|8.64e4|8.64 x 10^4|8.64*10**4|86.4k|86.4 thousand|~86,400",
    ("1.5", ""): "3/2|3 / 2|1 1/2|1½|1.500|1,5|one and a half|1 and a half|= 1.5",
    ("0.125", ""): "0,125|1/8|⅛|125e-3",
    ("-0.5", ""): "-1/2|\u2212 1/2|minus half",
    ("21", ""): "twenty-one|Twenty one",
    ("150", "per second"): "one hundred fifty|a hundred and fifty per second",
    ("2500000", ""): "2.5 million|2,5 Mio.|2.5M|2,500 thousand|5,000,000/2|two and a half million",
    ("500000", ""): "half a million|five hundred thousand|10^6/2",
    ("1500", "ms"): "1.5 s|1.5s|1,5 Seconds|1,500|1,500 ms|3/2 s|1.5e6 µs|1 s 500 ms|1500 MS|1.5k",
    ("90", "minutes"): "1.5 h|1h30m|1 hour and 30 minutes|5,400 s|90 min|90m|1 1/2 hours",
    ("8", "weeks"): "56 days|eight weeks",
    ("18", "months"): "1.5 years",
    ("38.9", "TB"): "38,900 GB|38.9 terabytes|311.2 Tbit|38.9 tb",
    ("1024", "MiB"): "1 GiB|1,073,741,824 bytes",
    ("125", "MB/s"): "1 Gbit/s|1 Gbps|125 MBps|125 mb/s|125 MB/S|1000 Mb/s|7.5 GB per minute",
    (
        "500",
        "requests/s",
    ): "500 rps|500 requests|500/s|500 req/sec|30,000 per minute|1.8 million requests an hour",
    ("200", "per second"): "200 Hz|12k/min",
    (
        "20",
        "thousand per second",
    ): "20 thousand per second|20|20k|20,000/s|20000 per second",
    ("98.015", "%"): "98,015|98.015 %|98,015 percent|about 98,015%",
    ("77", "dollars a month"): "$77|$77/month|77 dollars|77$|77 USD per month|$924 a year",
    ("2000", "€"): "€2,000|2k euros",
    ("1", "replicas"): "1 replica|one",
    ("3", "round trips"): "3 round-trips|three round trips",
}


@pytest.mark.parametrize(("key", "unit"), RIGHT)
def test_a_right_number_gets_full_marks_however_it_is_written(key, unit):
    question = ask("numeric", f"- [x] {key}", unit=unit)
    assert [typed for typed in RIGHT[key, unit].split("|") if mark(question, typed) != 1] == []


@pytest.mark.parametrize(
    ("key", "unit", "typed"),
    [
        ("1500", "ms", "1500 s"),
        ("1500", "", "1.500"),
        ("1.5", "", "1,500"),
        ("100", "MB/s", "100 Mb/s"),
        ("100", "MB/s", "100 Mbps"),
        ("100", "Mbit", "100 MB"),
        ("100", "Mbps", "100 MBps"),
        ("100", "MB", "100 Mb"),
        ("1", "GB", "1 GiB"),
        ("20", "thousand per second", "20 per second"),
        ("5.5", "", "1½"),
    ],
)
def test_a_wrong_unit_or_separator_stays_wrong(key, unit, typed):
    assert mark(ask("numeric", f"- [x] {key}", unit=unit), typed) == 0


@pytest.mark.parametrize(
    ("unit", "typed", "advice"),
    [
        ("ms", "1500 MB", "Give your answer in ms"),
        ("MB/s", "500 MB", "Give your answer in MB/s"),
        ("per second", "200 or more per second", "cannot be read as a number"),
        ("per second", "200 kilo per second", "Give your answer in per second"),
        ("%", "3/4", "a share or a percentage"),
        ("ms", "750 ms 750 ms", "cannot be read as a number"),
        ("ms", "1.5 s, 1500 ms", "cannot be read as a number"),
        ("requests/s", "500 MB/s", "Give your answer in requests/s"),
        ("servers", "3 clients", "Give your answer in servers"),
        ("euros", "$3", "Give your answer in euros"),
        ("days", "1 month", "Give your answer in days"),
        ("GB", "5 M", "Give your answer in GB"),
        ("per second", "two thousand five per second", "cannot be read as a number"),
        ("", "50 %", "a number alone"),
        ("", "5 ms", "a number alone"),
        *(("ms", typed, "cannot be read as a number") for typed in ("1/0", "3 or 4", "3-4", "a")),
        *(("s", typed, "cannot be read as a number") for typed in ("1 h 30", "1,2,3", "9e99 h")),
    ],
)
def test_an_unreadable_number_is_told_what_to_change(unit, typed, advice):
    with pytest.raises(Unreadable, match=advice):
        quantities.read_quantity(typed, unit)


@pytest.mark.parametrize(
    ("prompt", "unit", "key", "right", "refused"),
    [
        ("How many seconds has a day?", "", "86400", "86,400 secs", "1 day"),
        ("How many million users are there?", "", "5", "5 million users", "5 million clicks"),
        ("How many log entries remain?", "entries", "7", "7 log entries", "7 terms"),
        ("How many uploads per second fit?", "per second", "200", "200 uploads/s", "200 seconds"),
    ],
)
def test_an_answer_can_name_what_the_prompt_counts(prompt, unit, key, right, refused):
    question = ask("numeric", f"- [x] {key}", prompt=prompt, unit=unit)
    assert mark(question, right) == 1
    with pytest.raises(Unreadable, match="Give your answer"):
        mark(question, refused)


def test_an_author_can_make_the_conversion_the_task():
    question = ask("numeric", "- [x] 86400", unit="s", convert="no")
    assert mark(question, "86.4 thousand seconds") == 1
    with pytest.raises(Unreadable, match="Give your answer in s"):
        mark(question, "1 day")
    assert "`convert` is" in ask("numeric", "- [x] 1", convert="never").problems[0].what


@pytest.mark.parametrize("key", ["1,500", "3/2", "1.5 million"])
def test_an_authors_key_must_still_be_a_clear_number(key):
    assert ask("numeric", f"- [x] {key}").problems


@pytest.mark.parametrize(
    ("typed", "unit", "sentence"),
    [
        ("1.5 s", "ms", "Read as 1500 ms."),
        ("1.500", "", "Read as 1.5. Did you mean 1,500?"),
        ("-99.000 ms", "ms", "Read as -99 ms. Did you mean -99,000?"),
        ("99.000", "%", "Read as 99 %."),
        ("0.125", "", "Read as 0.125."),
        ("1234 ms", "s", "Read as 1.234 s."),
        ("0.999999999999", "", "Read as 0.999999999999."),
        ("3.4 x 10^38", "", "Read as 3.4e38."),
        ("1/3", "", "Read as about 0.3333333333."),
        ("12345678901234", "", "Read as 12345678901234."),
    ],
)
def test_the_reading_is_described(typed, unit, sentence):
    assert quantities.describe_reading(quantities.read_quantity(typed, unit), unit) == sentence


FAMILIES = [
    {"µs": 1, "ms": 10**3, "s": 10**6, "seconds": 10**6, "min": 6 * 10**7, "hours": 36 * 10**8},
    {"bits": 1, "bytes": 8, "kB": 8000, "Mbit": 10**6, "MB": 8 * 10**6, "KiB": 8192},
    {"requests/s": 3600, "requests per minute": 60, "per hour": 1, "thousand per second": 3600_000},
    {"Mbps": 1, "MB/s": 8, "Gbit/s": 1000},
]


def write_number(value, dice):
    """One of the ways to write a decimal with at most three places."""
    whole, part = divmod(int(value * 1000), 1000)
    decimals = f"{part:03}".rstrip("0")
    point = f".{decimals}" if part else ""
    ways = [
        f"{whole}{point}",
        f"{whole}.{part:03}",
        f"{whole:,}{point}",
        f"{whole:,}".replace(",", dice.choice(" '\u202f")) + point,
        f"{value.numerator:,}/{value.denominator}",
        f"{whole * 1000 + part}e-3",
        f"{whole * 1000 + part} \u00d7 10\u207b\u00b3",
        f"{Decimal(whole * 1000 + part).scaleb(-6):f} thousand",
        f"{Decimal(whole * 1000 + part).scaleb(-9):f} million",
    ]
    if part and (len(decimals) != 3 or whole == 0):
        ways.append(f"{whole},{decimals}")
    return dice.choice(ways)


def test_any_number_in_any_spelling_and_unit_has_its_value():
    dice = Random(75)
    for _ in range(repeats(3_000, 300_000)):
        family = dice.choice(FAMILIES)
        asked, used = dice.choices(list(family), k=2)
        value = Fraction(dice.randrange(1, 10 ** dice.randint(1, 9)), 10 ** dice.randint(0, 3))
        typed = f"{write_number(value, dice)}{dice.choice([' ', '  '])}{used}"
        read = Fraction(
            Decimal(quantities.read_quantity(typed, asked, prompt="How many requests?"))
        )
        expected = value * family[used] / family[asked]
        assert abs(read - expected) <= expected / 10**19, (typed, asked)


@given(
    st.lists(st.sampled_from([*"0123456789.,' -/e^x%$ksmMb", "10", "000", "half", "per "])),
    st.sampled_from(["", "%", "ms", "s", "MB", "thousand per second"]),
)
def test_any_text_is_read_or_refused_and_what_was_readable_keeps_its_value(pieces, unit):
    typed, before = "".join(pieces)[:60], None
    with suppress(Unreadable):
        before = numbers.read(typed, unit)
    try:
        number = quantities.read_quantity(typed, unit)
    except Unreadable:
        assert before is None
    else:
        assert before in (None, number) and body_lines.number(number) is not None
        assert quantities.describe_reading(number, unit).startswith("Read as")


@pytest.mark.parametrize(
    ("key", "typed"),
    [
        ("Little's law", "Little\u2019s Law"),
        ("Little\u2019s law", "little\u00b4s law"),
        ("quorum", "Quorum."),
        ("quorum", "\u201cquorum\u201d."),
        ("quorum", "quorum\u200b!"),
        ("two-phase commit", "two\u2013phase commit"),
        ("two-phase commit", "two phase commit"),
        ("two phase commit", "Two--phase-commit ."),
        ("C++", "c++."),
        ("2f+1", "2f + 1"),
        ("n - 1", "N\u22121"),
        ("B-tree", "b tree"),
        ("-1", "\u22121"),
    ],
)
def test_a_right_text_gets_full_marks_however_it_is_punctuated(key, typed):
    assert mark(ask("short", f"- [x] {key}"), typed) == 1


@pytest.mark.parametrize(
    ("key", "typed"),
    [
        ("-1", "1"),
        ("n-1", "n 1"),
        ("end - start", "end start"),
        ("C++", "C"),
        ("n!", "n"),
        (".5", "5"),
        ("..", "."),
        ("-rf", "rf"),
    ],
)
def test_a_symbol_with_a_meaning_still_counts(key, typed):
    assert mark(ask("short", f"- [x] {key}"), typed) == 0


def test_a_lesson_can_list_both_spellings_and_the_exact_one_decides():
    question = ask("short", "- [x] example.com.", "- [ ] example.com | The root is missing.")
    assert [mark(question, typed) for typed in ("example.com.", "Example.com")] == [1, 0]
