"""The results of an assessment's questions, for its Marking part and the class's overview."""

from django import template

from academy.insight.overview import list_doubtful
from academy.insight.question_reviews import Review, review_questions

register = template.Library()
register.simple_tag(review_questions)
register.simple_tag(list_doubtful)


@register.filter
def count_doubtful(reviews: list[Review]) -> int:
    return sum(bool(review.doubts) for review in reviews)
