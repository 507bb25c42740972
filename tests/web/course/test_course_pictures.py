"""The course's predictions that ask "which?" can be solved from what they show."""

from collections import Counter

import pytest

from lessons.questions.pictures.axes import read_number
from lessons.questions.types.predict import TYPE
from tests.tiers import repeats
from tests.web.course.course_text import LESSONS

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def predictions():
    questions = (question for file in LESSONS for question in file.text.questions)
    return {question.uid: question for question in questions if question.type == "predict"}


def find_electable(parameters, logs):
    terms = {id: list(filter(None, cells)) for id, state, *cells in logs if state != "stopped"}
    ends = {id: (int(log[-1]), len(log)) for id, log in terms.items()}
    return [id for id in ends if sum(ends[id] >= end for end in ends.values()) > len(logs) / 2]


def find_keys_of_changed_shard(parameters, ring):
    for position, (name, _, kind) in enumerate(ring):
        shard, _, role = next(row for row in ring[position:] + ring if row[2] != "key")
        if kind == "key" and (role == "spare" if parameters["spares"] else shard == "s3"):
            yield name


def find_changed_remainders(parameters, keys):
    shards = parameters["shards"]
    return [key for key, number in keys if int(number) % shards != int(number) % (shards + 1)]


def find_hits(parameters, *tables):
    cached = [key for table in tables[:-1] for key, _ in table]
    for number, key in tables[-1]:
        if key in cached:
            yield number
        if key not in cached or parameters["policy"] == "lru":
            cached = [*(other for other in cached if other != key), key]
            del cached[: -parameters["capacity_kb"]]


def find_misses(parameters, requests):
    is_cached = False
    for number, _, request in requests:
        if request == "read" and not is_cached:
            yield number
        is_cached = request == "read" or parameters["writes"] == "write-through"


def find_sent(parameters, arrivals):
    failures, open_until_s = 0, 0
    for number, at in arrivals:
        if read_number(at) >= open_until_s:
            yield number
            failures += 1
            if failures >= parameters["breaker_failures"]:
                open_until_s = read_number(at) + parameters["breaker_open_ms"] / 1000


SOLVERS = {
    "q-8-1-predict-told": find_misses,
    "q-8-3-predict-leaver": find_keys_of_changed_shard,
    "q-8-3-predict-modulo": find_changed_remainders,
    "q-8-3-predict-ring": find_keys_of_changed_shard,
    "q-8-5-predict-electable": find_electable,
    "q-8-6-predict-breaker": find_sent,
    "q-8-9-predict-hits": find_hits,
    "q-8-9-predict-six": find_hits,
}


@pytest.mark.parametrize("uid", SOLVERS)
def test_the_key_follows_from_the_picture(predictions, uid):
    question = predictions[uid]
    for seed in range(repeats(4, 100)):
        dealt = TYPE.deal(question, str(seed))
        solved = SOLVERS[uid](dealt["parameters"], *(table["rows"] for table in dealt["tables"]))
        assert sorted(solved) == sorted(dealt["facts"]["rows"]), dealt
        assert TYPE.view(question, dealt, None)["options"] == []  # all are in the picture


@pytest.mark.full
def test_many_pictures_have_twenty_variants_and_no_dominant_key(predictions):
    varied = 0
    for question in predictions.values():
        if TYPE.view(question, TYPE.deal(question, "0"), None)["pictures"]:
            deals = [TYPE.deal(question, str(seed)) for seed in range(30)]
            prompts = {TYPE.describe_prompt(question, dealt) for dealt in deals}
            keys = Counter(TYPE.describe_key(question, dealt) for dealt in deals)
            varied += len(prompts) >= 20 and max(keys.values()) <= len(deals) / 2
    assert varied >= 40
