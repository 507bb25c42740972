"""The results of an assessment's questions, for its Marking part."""

from django import template

from academy.insight.question_reviews import Review, review_questions

register = template.Library()
register.simple_tag(review_questions)


@register.filter
def count_doubtful(reviews: list[Review]) -> int:
    return sum(bool(review.doubts) for review in reviews)
