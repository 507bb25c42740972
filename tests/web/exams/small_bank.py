"""Three lessons whose first pages have questions with and without variants."""

from lessons.publishing import revisions
from tests.quiz_source import quiz_of
from tests.web.learning.small_course import write_lesson


def write_sum(uid, concepts="majority", *, varies=True, points=1):
    n, key = ("{{ n }}", "{{ n + 7 }}") if varies else (3, 10)
    return "\n".join(
        [
            f":::{{question}} {uid}\n:type: numeric\n:points: {points}\n:concepts: {concepts}",
            *[":let-n: 100..140"] * varies,
            f":why: Count on by seven.\nIn {uid}, what is {n} plus seven?\n\n- [x] {key}\n:::\n",
        ]
    )


def publish(n, *questions):
    quiz = quiz_of(*questions).replace("check-9-1", f"check-9-{n}")
    return revisions.take_file(write_lesson(f"9.{n}", a=quiz))[0]


def publish_small_bank():
    for n, concept in enumerate(("majority", "replication-quorum", "cache-layers"), 1):
        varied = [write_sum(f"q-{n}-{letter}", concept, points=n) for letter in "abc"]
        publish(n, *varied, write_sum(f"q-{n}-fixed", concept, varies=False))
