"""“Which change caused this failure?”: what a program gives, and that its key cannot be guessed."""

import re
from collections import Counter
from statistics import mean

import pytest

from labs.exercises import registry
from labs.exercises.changes import guest, pools, search
from labs.exercises.changes.evidence import collect_steps
from labs.exercises.story.text import list_lines
from labs.sandbox.student.library.source_files import join_files
from lessons.item_bank.dealing import deal_question
from lessons.item_bank.homework_questions import parse_change_question
from lessons.questions.changes import read_change

COUNTER = registry.find("counter")
OWN = pools.find_alternative(COUNTER).text
SLUGS = pools.list_slugs()


def list_questions(for_marks):
    return [asked for slug in SLUGS for asked in pools.load_pool(slug, for_marks=for_marks)]


def check_key(asked):
    exercise = registry.find(asked.slug)
    runs = search.Search(exercise, search.Proposal(asked.listing, "", ()))
    runs.time_limit, runs.runs_left = search.TimeLimit(600), 100
    assert runs.play(None, asked.case) is None
    assert list(list_lines(runs.tell(asked.key, asked.case))) == list(list_lines(asked.story))
    for other in set(asked.changes) - {asked.key}:
        story = runs.tell(other, asked.case)
        is_same = story and story.parts[-1].row.title == asked.story.parts[-1].row.title
        assert not (is_same and collect_steps(asked.story) <= collect_steps(story))


@pytest.mark.full
def test_a_program_of_two_files_gives_a_question_without_its_cribs():
    helper = (
        '"""CRIB"""\ndef total(lists):  # CRIB\n    print("CRIB")\n    return sum(map(sum, lists))'
    )
    main = OWN.replace("sum(totals.values())", "total([totals.values()])")
    main = main.replace("import node\n", "import node\nfrom sums import total\n")
    asked = search.ask_about(COUNTER, join_files(main, {"sums.py": helper}), "1")
    assert len({change.line for change in asked.changes}) == 4
    assert "def total(lists):" in asked.listing and "CRIB" not in repr(asked)
    check_key(asked)


@pytest.mark.parametrize(
    "source",
    [
        "# Mine!\n" + COUNTER.reference.text.replace("sums", "totals").replace("700", "650"),
        "def broken(:",
        OWN + "".join(f"unused_{n} = 0\n" for n in range(search.LISTING_LINES_MAX)),
        "x = " + "(" * 5000,
    ],
    ids=["our reference under other names", "no Python", "too long", "too deep"],
)
def test_some_programs_give_no_question(source, monkeypatch):
    monkeypatch.setattr(search, "Search", None)
    assert search.ask_about(COUNTER, source, "1") is None


def test_a_search_ends_with_its_budget(monkeypatch):
    monkeypatch.setattr(search, "RUNS_MAX", 3)
    assert search.ask_about(COUNTER, OWN, "1") is None


@pytest.mark.quick
def test_a_listing_has_no_cribs():
    source = '"""CRIB"""\ndef f():  # CRIB\n    print("CRIB")\n    node.show(a="CRIB")\n'
    assert guest.make_listing(source) == "def f():\n    pass"


def test_a_stored_story_is_that_of_its_key_alone():
    check_key(pools.load_pool("counter", for_marks=True)[0])


@pytest.mark.quick
def test_a_change_keeps_the_form_of_its_line():
    listing = "def f(a):\n    if a:\n        return 1\n    elif a > 2 or not a:\n        g(a)"
    assert {(4, "elif a >= 2 or not a:"), (4, "elif a > 2:"), (3, "return 2"), (5, "pass")} <= set(
        guest.draw_changes(listing, "1")
    )


@pytest.mark.quick
@pytest.mark.parametrize("slug", SLUGS)
def test_the_pools_are_about_todays_programs_and_practice_never_shows_that_for_marks(slug):
    exercise = registry.find(slug)
    programs = {False: exercise.reference, True: pools.find_alternative(exercise)}
    listings = {for_marks: guest.make_listing(one.text) for for_marks, one in programs.items()}
    for for_marks, listing in listings.items():
        assert {asked.listing for asked in pools.load_pool(slug, for_marks=for_marks)} == {listing}
    stories = (repr(asked.story) for asked in pools.load_pool(slug, for_marks=True))
    assert not any(re.search(r"[Ll]ine \d", story) for story in stories)
    assert len(set(map(guest.digest_shape, listings.values()))) == 2


@pytest.mark.quick
def test_a_deal_outside_an_exam_shows_the_reference():
    dealt = deal_question(parse_change_question("counter"), "1")
    assert read_change(dealt).listing == guest.make_listing(COUNTER.reference.text)


@pytest.mark.full
@pytest.mark.parametrize("slug", SLUGS)
@pytest.mark.parametrize("for_marks", [False, True])
def test_the_stored_stories_are_those_of_todays_runs(slug, for_marks):
    for asked in pools.load_pool(slug, for_marks=for_marks):
        check_key(asked)


def get_code(asked, change):
    return asked.listing.split("\n")[change.line - 1].strip()


def name_kind(asked, change):
    word = re.search(r"save|reply|raise|call|send|spawn|if |return", get_code(asked, change))
    return asked.slug, asked.guarantee, change.is_deletion, word and word[0]


def count_shared_words(asked, change, lines):
    words = [set(re.findall("[a-z]+", text)) for text in (get_code(asked, change), " ".join(lines))]
    return len(words[0] & words[1])


REMEMBERED = Counter(name_kind(asked, asked.key) for asked in list_questions(for_marks=False))
STRATEGIES = {
    **{f"place {n}": lambda asked, change, n=n: asked.changes.index(change) == n for n in range(4)},
    "deleted": lambda asked, change: change.is_deletion,
    "longest": lambda asked, change: len(get_code(asked, change)),
    "words of the story": lambda asked, change: count_shared_words(
        asked, change, list_lines(asked.story)
    ),
    "words of the violation": lambda asked, change: count_shared_words(
        asked, change, [asked.story.parts[-1].row.title]
    ),
    "the answers about our reference": lambda asked, change: REMEMBERED[name_kind(asked, change)],
}


@pytest.mark.quick
@pytest.mark.parametrize("strategy", STRATEGIES)
def test_no_blind_strategy_gains_much(strategy):
    def score(asked):
        scores = {change: STRATEGIES[strategy](asked, change) for change in asked.changes}
        best = [change for change in scores if scores[change] == max(scores.values())]
        return (asked.key in best) / len(best)

    share = mean(map(score, list_questions(for_marks=True)))
    print(f"{strategy}: {share:.0%}")
    assert round(share, 2) <= 0.35
