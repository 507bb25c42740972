"""`python -m labs.engine.check` on histories in the forms of Jepsen, Knossos and Elle."""

import json
from contextlib import suppress

import pytest
from hypothesis import given
from hypothesis import strategies as st

from labs.engine.check import main
from labs.engine.histories import HistoryError, edn

pytestmark = pytest.mark.quick

SKEW = """\
{:process 0, :type :invoke, :f :txn, :value [[:r :x nil] [:append :y 1]]}
{:process 1, :type :invoke, :f :txn, :value [[:r :y nil] [:append :x 1]]}
{:process 0, :type :ok, :f :txn, :value [[:r :x nil] [:append :y 1]]}
{:process 1, :type :ok, :f :txn, :value [[:r :y nil] [:append :x 1]]}
"""
STALE = """\
{:process 0, :type :invoke, :value [[:append 7 1]]}
{:process 0, :type :ok, :value [[:append 7 1]]}
{:process 1, :type :invoke, :value [[:r 7 nil]]}
{:process 1, :type :ok, :value [[:r 7 []]]}
"""
LOST_UPDATE = """\
[{:process 0, :type :ok, :value [[:r :x nil] [:w :x 1]]}
 {:process 1, :type :ok, :value [[:r :x nil] [:w :x 2]]}]
"""
NEMESIS = """\
{:type :info, :process :nemesis, :f :start-partition, :value [:isolated {"n1" #{"n2" "n3"}}]}
{:type :info, :process :nemesis, :time 12N, :value {[1 2] ##Inf, \\] 1/2, :at #inst "2020"}
 :exception #error {:cause "a \\"}\\" ; b", :via [#object[java.io.File 0x1f "/"] a.b$c #"\\d"]}}
"""


@pytest.fixture
def run(tmp_path, capsys):
    def run(text, level="serializable", *options):
        path = tmp_path / "history"
        path.write_bytes(text.encode() if isinstance(text, str) else text)
        code = main([str(path), "--consistency", level, *options])
        out, err = capsys.readouterr()
        return code, out or err.replace(f"{path}, ", "")

    return run


FORMS = {
    "a vector": f"[{SKEW}]",
    "a list": f"({SKEW})",
    "records": SKEW.replace("{", "#jepsen.history.Op{"),
    "one line": "[" + SKEW.replace("\n", " ") + "]",
    "no commas": SKEW.replace(",", ""),
    "no f": SKEW.replace(":f :txn,", ""),
    "another f": SKEW.replace(":txn", ":transfer"),
    "comments": SKEW.replace("\n", " #_ {:a [1]} ; }\n"),
    "a nemesis": SKEW + NEMESIS,
    "Windows": SKEW.replace("\n", "\r\n").encode("utf-16"),
    "old Mac line ends": SKEW.replace("\n", "\r").encode("utf-8-sig"),
    "JSON": json.dumps([entry for _, entry in edn.operations(SKEW + NEMESIS)], indent=1),
}


@pytest.mark.parametrize("text", FORMS.values(), ids=FORMS)
def test_a_write_skew_is_found_in_every_form(run, text):
    code, out = run(text)
    assert code == 1
    assert out.startswith("not serializable\nWrite skew (G2-item)")
    assert "T2 -> T1 -> T2" in out


def test_transactions_are_named_by_their_lines_in_the_file(run):
    assert "T7 -> T6 -> T7" in run(f"; a comment\n[\n{NEMESIS}{SKEW}]")[1]


@pytest.mark.parametrize(
    ("text", "strongest", "too_strong", "pattern"),
    [
        (LOST_UPDATE, "read-committed", "snapshot-isolation", "G-single"),
        (SKEW, "snapshot-isolation", "serializable", "G2-item"),
        (STALE, "strong-session-serializable", "strict-serializable", "G-single-realtime"),
    ],
)
def test_the_isolation_levels_differ(run, text, strongest, too_strong, pattern):
    assert run(text, strongest) == (0, f"{strongest}\n")
    code, out = run(text, too_strong)
    assert (code, out.splitlines()[0]) == (1, f"not {too_strong}")
    assert f"({pattern})" in out


def test_real_time_cannot_be_judged_without_invokes(run):
    completions = "\n".join(STALE.splitlines()[1::2])
    assert run(completions) == (0, "serializable\n")
    assert run(completions, "strict-serializable") == (
        3,
        "line 1: this level needs the invoke of every transaction\n",
    )


@pytest.mark.parametrize("model", ["kv", "register"])
def test_the_keys_of_independent_registers_are_in_their_values(run, model):
    history = """
    {:process 0, :type :invoke, :f :write, :value [5 1]}
    {:process 0, :type :ok, :f :write, :value [5 1]}
    {:process 0, :type :invoke, :f :cas, :value [5 [1 2]]}
    {:process 0, :type :info, :f :cas, :value :timed-out}
    {:process 1, :type :invoke, :f :read, :value [5 nil]}
    {:process 1, :type :ok, :f :read, :value [5 2]}
    """
    assert run(NEMESIS + history, "linearizable", "--model", model) == (0, "linearizable\n")
    code, out = run(history.replace("[5 2]", "[5 3]"), "linearizable", "--model", model)
    assert (code, out.splitlines()[1][:6]) == (1, "key 5:")


@pytest.mark.parametrize(
    ("rest", "reason"),
    [
        ("{:a [1", "not EDN: the file ends in the middle"),
        ("{:a [1}}", "not EDN: } closes nothing"),
        ("{:a}", "not EDN: a map has a key without a value"),
        ('{:a "b}', "not EDN: a string has no end"),
        ('{:a "\\q"}', 'not EDN: the string "\\q" has an unknown escape'),
        ("#tag", "not EDN: nothing follows #tag"),
        ("[" * 9999, "not EDN: it is nested more than 100 levels"),
        ("#_ " * 9999, "not EDN: it is nested more than 100 levels"),
        ("{:process 0}", "type is missing"),
    ],
    ids=lambda text: text[:20],
)
def test_a_broken_file_is_refused_with_its_line(run, rest, reason):
    code, err = run(f"{SKEW}{rest}\n")
    assert code == 3
    assert err.startswith(f"line 5: {reason}")


@given(st.text('{}[]()#_:;"\\ \n,a1.e-NM', max_size=30))
def test_any_text_gives_json_or_a_refusal(text):
    with suppress(HistoryError):
        found = [entry for _, entry in edn.operations(text)]
        assert json.loads(json.dumps(found, allow_nan=False)) == found
