"""A release that adds a demand to a built-in brief takes no mark or verdict away."""

from decimal import Decimal

import pytest
from msgspec.structs import replace

from academy.jobs.models import Job
from academy.quiz_management import scheduling
from academy.quizzes.attempts import lifecycle
from academy.quizzes.marking import marks
from academy.quizzes.regrades import modes, requests
from academy.quizzes.schedules import kept_questions
from academy.studio import briefs
from academy.studio.models import Exhibit, Judgement
from labs.studio import library
from lessons.content.route_lines import Line
from lessons.item_bank import question_store, task_quizzes
from lessons.models import Question, Quiz
from lessons.publishing import revisions
from tests.quiz_source import quiz_of
from tests.studio_cases import EARLIER_VERDICT, QUESTION, STRONG, drawn, send

pytestmark = pytest.mark.slow

SHOP = library.briefs()["shop"]
DEMANDING = replace(SHOP, objectives=replace(SHOP.objectives, no_duplicates=True))
OWN_QUESTION = QUESTION.partition("A kiosk")[0] + ":brief: shop\nDraw it.\n:::\n"
RULES = {"results": "at_once"}


@pytest.fixture
def release(db, monkeypatch):
    """Replaces the brief of the shop, as an upgrade does."""

    def install(brief):
        monkeypatch.setitem(library.briefs(), "shop", brief)
        question_store.parse_question.cache_clear()
        task_quizzes.refresh_quizzes()

    yield install
    question_store.parse_question.cache_clear()


def set_for(school):
    scheduling.set_quiz(
        school, Quiz.objects.get(), rules=RULES, points=Decimal(4), weight=Decimal(1)
    )
    return school


def deal_brief(user, school):
    item = lifecycle.begin(user, Quiz.objects.get(), school).items.get()
    return briefs.asked_by(item.question_version).brief


def hand_in(client, user, school):
    attempt = lifecycle.begin(user, Quiz.objects.get(), school)
    url = client.get(f"/attempts/{attempt.pk}/1/design/").url
    send(client, f"{url}save/", design=STRONG, revision=0)
    lifecycle.submit(attempt.pk, user, attempt.submit_key, {})
    marks.grade(attempt.pk)
    Judgement.objects.update(state="done", verdict=EARLIER_VERDICT)
    marks.grade(attempt.pk)
    return attempt


def test_an_assignment_keeps_its_brief_and_a_later_one_gets_the_new(release, taught, alice, bob):
    task_quizzes.publish_quiz(Line("brief", "shop"))
    earlier = set_for(taught(alice))
    release(DEMANDING)
    release(replace(DEMANDING, story="A second release rewords it."))
    assert deal_brief(alice, earlier) == SHOP
    assert deal_brief(bob, set_for(taught(bob))).objectives.no_duplicates


def test_a_question_that_names_the_brief_keeps_it_even_when_its_author_edits(
    release, lesson_source, taught, alice
):
    revisions.take_file(lesson_source(extra=quiz_of(OWN_QUESTION)))
    school = set_for(taught(alice))
    release(DEMANDING)
    revisions.take_file(lesson_source(extra=quiz_of(OWN_QUESTION.replace("Draw", "Sketch"))))
    assert briefs.asked_by(Question.objects.get().current).brief == DEMANDING
    assert deal_brief(alice, school) == SHOP


def test_new_words_reach_an_exam_on_request_and_offer_no_regrade(
    release, taught, as_user, alice, bob
):
    task_quizzes.publish_quiz(Line("brief", "shop"))
    school = set_for(taught(alice, bob))
    hand_in(as_user(alice), alice, school)
    release(replace(SHOP, not_judged="Refunds are not judged."))
    kept_questions.adopt_changes(school.quiz_schedules.get())
    assert deal_brief(bob, school).not_judged == "Refunds are not judged."
    assert requests.offered(school) == []


def test_a_regrade_cannot_apply_a_new_demand(release, taught, as_user, alice):
    task_quizzes.publish_quiz(Line("brief", "shop"))
    school = set_for(taught(alice))
    attempt = hand_in(as_user(alice), alice, school)
    release(DEMANDING)
    assert requests.offered(school) == []
    [row] = marks.graded([attempt])[attempt.pk]
    proposed = modes.judge(row, "new_key", Question.objects.get().current)
    assert not proposed.differs and "before the brief demanded that each write" in proposed.note


def test_a_gallery_keeps_and_labels_its_older_verdicts(release, taught, as_user, alice, bob):
    school = taught(alice, bob)

    def show(user, cost):
        client = as_user(user)
        url = client.post(f"{drawn(client, brief='shop')}exhibit/", {"class": school.pk}).url
        verdict = EARLIER_VERDICT | {"cost_dollars": cost}
        Judgement.objects.filter(user=user).update(state="done", verdict=verdict)
        Job.objects.all().delete()
        return url

    show(alice, 111)
    release(DEMANDING)
    gallery = show(bob, 222)
    page = as_user(bob).get(gallery)
    ranked = [(one.verdict["cost_dollars"], one.new_demands) for one in page.context["entries"]]
    assert ranked == [(222, ""), (111, "that each write is stored once")]
    assert page.text.count("<small>Earlier brief") == page.text.count("data-number") == 1
    pair = as_user(bob).get(
        f"{gallery}pair/", {"design": [one.pk for one in Exhibit.objects.all()]}
    )
    assert pair.text.count("from before the brief demanded") == 1 and not Job.objects.exists()
