"""A topic's page and its review. Both are open to whoever may read one of the topic's concepts."""

from typing import Any

from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.gzip import gzip_page
from django.views.decorators.http import require_POST, require_safe

from academy.accounts.guests import ensure_user
from academy.learning import reviews, topic_reviews
from academy.learning.paths import find_path
from academy.learning.results import Results
from academy.learning.topic_puzzles import list_puzzles
from academy.site.refusals import Refused
from lessons.access.snapshots import use_snapshot
from lessons.concepts.topic_contents import TopicContents
from lessons.content.topics import list_topics
from lessons.course import addresses, embeds


def require_readable_topic(request: HttpRequest, slug: str) -> TopicContents:
    topic = next((topic for topic in list_topics() if topic.slug == slug), None)
    if topic is None or not (contents := TopicContents(topic, request.user)).concepts:
        raise Http404(f"There is no topic {slug}.")
    return contents


@gzip_page  # the figure brings its lab's description and its first chunk
@require_safe
@never_cache
@use_snapshot()
def show_topic(request: HttpRequest, slug: str) -> HttpResponse:
    contents, path = require_readable_topic(request, slug), find_path(request)
    mastery = path.results.mastery
    page = {
        "topic": contents.topic,
        "contents": contents,
        "concepts": [(taught, mastery.get(taught.concept.slug)) for taught in contents.concepts],
        "readings": [(reading, path.is_done(reading.step)) for reading in contents.readings],
        "minutes": sum(reading.step.minutes for reading in contents.readings),
        "puzzles": list_puzzles(contents, path.user),
        "running": topic_reviews.find_running(request.user, contents.topic),
        "review_size": len(topic_reviews.draw_questions(contents, path.results)),
    }
    return render(request, "learning/topic.html", page | embed_figure(request, contents))


def embed_figure(request: HttpRequest, contents: TopicContents) -> dict[str, Any]:
    """It is the figure of the lesson, so the reader finds the same run in both places."""
    if contents.figure is None:
        return {}
    number = contents.figure.step.lesson
    return {
        "parts": embeds.embed_parts(contents.figure.blocks, request, place=number),
        "elsewhere": addresses.map_other_anchors(number, contents.shapes[number], []),
    }


@require_POST
def begin_topic_review(request: HttpRequest, slug: str) -> HttpResponse:
    """A visitor becomes a guest, as with any other practice."""
    contents = require_readable_topic(request, slug)
    if running := topic_reviews.find_running(request.user, contents.topic):
        return redirect("quizzes:attempt", running.pk)
    uids = topic_reviews.draw_questions(contents, Results(request.user))
    if not uids:
        messages.info(request, topic_reviews.NOTHING_TO_ASK)
        return redirect("topic", slug)
    user = ensure_user(request)
    try:
        attempt = reviews.replace_running(user, uids)
    except Refused as refused:
        messages.info(request, str(refused))
        is_blocked = reviews.find_running(user) is not None
        return redirect("learning:review") if is_blocked else redirect("topic", slug)
    return redirect("quizzes:attempt", attempt.pk)
