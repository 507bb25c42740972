"""A review of one topic. Unlike the daily review, it also asks about pages that are still unread.

It is an ordinary review otherwise, so its answers count for mastery and move the dates of the daily
one. Nothing stores its topic: a review is about a topic if all of its questions are.
"""

from collections.abc import Collection, Sequence

from academy.accounts.models import User
from academy.learning import review_schedule, reviews
from academy.learning.results import Results
from academy.learning.review_schedule import Candidate
from academy.quizzes.models import Attempt
from labs.users import AnyUser
from lessons.concepts.published_concepts import load_readable_concepts
from lessons.concepts.topic_contents import TopicContents
from lessons.content.topics import Topic, list_topics

QUESTIONS_MAX = 10
NOTHING_TO_ASK = "This topic has no questions that you can practise now."


def draw_questions(contents: TopicContents, results: Results) -> list[str]:
    """The ids of the questions that a new review would ask, from the weakest concept on."""
    rows = contents.own_questions
    reviewable = set(reviews.keep_reviewable(results.user, (row.uid for row in rows)))
    candidates = [
        Candidate(
            uid=row.uid, concepts=row.current__concepts, has_fixed_key=row.current__has_fixed_key
        )
        for row in rows
        if row.uid in reviewable
    ]
    percents = {slug: mastery.percent for slug, mastery in results.mastery.items()}
    slugs = [taught.concept.slug for taught in contents.concepts]
    slugs.sort(key=lambda slug: percents.get(slug, 0))
    return review_schedule.draw_in_turns(slugs, candidates, results.answers)[:QUESTIONS_MAX]


def find_running(user: AnyUser, topic: Topic) -> Attempt | None:
    """The student's review in progress, if it is about this topic and they have begun to answer."""
    running = reviews.find_running(user) if user.is_authenticated else None
    if running is None:
        return None
    items = running.items.values_list("question_version__concepts", "draft")
    is_begun = any(draft is not None for _, draft in items)
    return running if is_begun and all(topic.is_about(slugs) for slugs, _ in items) else None


def find_common_topic(user: User, asked: Sequence[Collection[str]]) -> Topic | None:
    """The first topic that the user can open and all questions are about, given their concepts."""
    common = (topic for topic in list_topics() if asked and all(map(topic.is_about, asked)))
    return next((topic for topic in common if load_readable_concepts(user, topic.concepts)), None)
