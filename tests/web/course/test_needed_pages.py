"""Exams and review choose questions by the pages that they need, so those must be right."""

from lessons.content import concepts
from lessons.content.pages import divide
from lessons.item_bank.borrowing import locate_questions
from lessons.item_bank.question_store import has_fixed_key
from lessons.questions.registry import is_quick
from lessons.routes.files import list_routes
from tests.web.course.course_text import LESSONS

PAGE_OF_ANCHOR = {
    f"{lesson.number}/{anchor}": f"{lesson.number}/{page.id}"
    for lesson in LESSONS
    for page in divide(lesson.text)
    for anchor in page.anchors
}
QUESTIONS_PER_CONCEPT_MIN = 3


def test_a_question_needs_only_pages_of_its_own_lesson_or_earlier_ones():
    pages = set()
    for lesson in LESSONS:
        pages |= {f"{lesson.number}/{page.id}" for page in divide(lesson.text)}
        for question in lesson.text.questions:
            assert set(question.pages) <= pages, question.uid


def test_the_questions_of_a_review_quiz_name_their_pages():
    assert [
        question.uid
        for lesson in LESSONS
        for quiz in lesson.text.quizzes
        for question in quiz.questions
        if quiz.name.startswith("check-") and not question.pages
    ] == []


def test_each_concept_of_essentials_has_three_quick_questions_that_are_not_all_easy():
    pages = {name for kind, name in list_routes()["essentials"].lines if kind == "page"}
    questions = [
        question
        for lesson in LESSONS
        for question in locate_questions(lesson.text)
        if question.type not in ("challenge", "design")
        and {PAGE_OF_ANCHOR[anchor] for anchor in question.pages} <= pages
    ]
    difficulties = {
        concept.slug: [
            question.difficulty for question in questions if concept.slug in question.concepts
        ]
        for concept in concepts.every()
        if PAGE_OF_ANCHOR[f"{concept.lesson}/{concept.section}"] in pages
    }
    assert difficulties
    assert {
        slug: levels
        for slug, levels in difficulties.items()
        if len(levels) < QUESTIONS_PER_CONCEPT_MIN or set(levels) == {"easy"}
    } == {}


def test_a_draft_finds_an_easy_and_a_harder_question_on_each_page_of_essentials():
    """They need no other page, so they fit any weeks in which the page is read."""
    pages = {name for kind, name in list_routes()["essentials"].lines if kind == "page"}
    missing = {(page, level) for page in pages for level in ("easy", "harder")}
    for lesson in LESSONS:
        for question in locate_questions(lesson.text):
            page, *others = {PAGE_OF_ANCHOR[anchor] for anchor in question.pages}
            gap = (page, "easy" if question.difficulty == "easy" else "harder")
            is_wanted = gap in missing and not others and is_quick(question.type)
            if is_wanted and not has_fixed_key(question):
                missing.remove(gap)
    assert sorted(missing) == []
