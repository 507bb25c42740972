"""The final of a route, its report, and the link that shares it."""

import random
from datetime import timedelta

import msgspec
import pytest
from django.db.models import F
from django.test import Client
from django.utils import timezone

from academy.learning.finals import evidence, papers
from academy.learning.finals.evidence import Answer
from academy.learning.models import SharedReport
from academy.learning.paths import Path
from academy.learning.sharing import views
from academy.quizzes.attempts import lifecycle
from academy.quizzes.marking import marks
from academy.quizzes.models import Attempt, QuizSchedule
from academy.studio.models import Judgement
from lessons.content.route_lines import Line
from lessons.item_bank import dealing, skills
from lessons.item_bank.task_quizzes import publish_quiz
from lessons.models import Question, Quiz
from lessons.publishing import revisions
from lessons.routes import files
from tests.course import put_course
from tests.quiz_source import RIGHT
from tests.web.learning.final_steps import VARIED, begin, list_uids, write_quiz
from tests.web.learning.small_course import END, make_route, next_on, submit_blank, write_lesson
from tests.web.planning.plan_steps import make_plan

FIXED = {"VARIABLE\n": "", "FAULTS": "2", "VOTES": "3"}


@pytest.fixture
def course(db, monkeypatch):
    routes = {
        "essentials": make_route("essentials", "page 9.1/a", "page 9.2/a"),
        "own": make_route("own", "page 9.1/b"),
        "code": make_route("code", "exercise echo"),
    }
    monkeypatch.setattr(files, "read_folders", lambda: (routes, ()))
    revisions.take_file(
        write_lesson("9.1", a=write_quiz("one", VARIED), b=write_quiz("fixed", FIXED))
    )
    revisions.take_file(write_lesson("9.2", a=write_quiz("two", VARIED)))


@pytest.fixture
def hers(course, as_user, alice):
    return as_user(alice)


def take_final(client, knows="q-", route=""):
    """Answers the questions whose ids contain `knows`, and returns the report."""
    attempt, sent = begin(client, route), {}
    for item in attempt.items.all():
        if knows in item.question_version.question.uid:
            sent[item.slot] = lifecycle.Sent(answer=RIGHT["q-votes"], base_rev=0)
    lifecycle.submit(attempt.pk, attempt.user, attempt.submit_key, sent)
    marks.grade_answers(attempt.pk, one_replay=False)
    return client.get(next_on(client, f"/attempts/{attempt.pk}/")).context["report"]


def share(client):
    client.post(f"{END}share/", {"part": "subjects"})
    return f"/path/shared/{SharedReport.objects.get().key}/"


def accept_design(user, **fields):
    return Judgement.objects.create(
        user=user,
        drawing={"boxes": [{"id": "db", "part": "database", "name": "<i>Orders"}]},
        brief={"slug": "shop", "title": "A shop", "days": "hidden-scenario"},
        verdict={"met": True},
        **{"kind": "design"} | fields,
    )


@pytest.mark.quick
def test_a_visitor_takes_a_final_of_practice_variants_from_the_routes_pages(course, client):
    Question.objects.filter(uid="q-one-0").update(is_private=True)
    assert "It asks 9 questions" in client.get(END).text
    attempt = begin(client)
    assert attempt.user.is_guest and begin(client) == attempt
    assert [uid[:-2] for uid in list_uids(attempt)] == ["q-one"] * 4 + ["q-two"] * 5
    for item in attempt.items.all():
        variant = dealing.get_variant_id(item.dealt)
        assert dealing.find_purpose(item.question_version.question, variant) == "practice"
    assert begin(client, "code") is None


def test_next_and_the_home_page_lead_to_the_final_and_then_to_the_results(hers):
    assert f'href="{END}"' in hers.get("/path/").text
    assert "Next: The self-test, 20 min" in hers.get("/quizzes/two/").text
    take_final(hers)
    assert "Next: Your results" in hers.get("/quizzes/two/").text


def test_an_early_final_warns_of_unread_pages_and_leaves_a_lesson_done(hers, alice):
    hers.post("/lessons/9.1/read/")
    submit_blank(alice, "one")
    assert "the 1 page that you have not read yet" in hers.get(END).text
    take_final(hers, knows="nothing")
    page = hers.get("/path/").text
    assert page.count('"path-chip done">done') == 1
    assert page.count("Self-test: not passed yet") == 2


@pytest.mark.quick
def test_a_final_cannot_be_checked_redealt_or_discarded(hers):
    attempt = begin(hers)
    address, dealt = f"/attempts/{attempt.pk}/", attempt.items.first().dealt
    assert "/check/" not in hers.get(address).text
    checked = hers.post(f"{address}1/check/", headers={"HX-Request": "true"})
    assert "after you have submitted" in checked.text
    hers.post(f"{address}1/again/")
    hers.post(f"{address}abandon/")
    assert begin(hers) == attempt and attempt.items.first().dealt == dealt
    assert hers.get("/path/").context["review"].running is None


def test_a_retake_is_offered_only_once_the_final_is_marked(hers):
    attempt = begin(hers)
    lifecycle.submit(attempt.pk, attempt.user, attempt.submit_key, {})
    page = hers.get(END).text
    assert "being marked" in page and "Retake" not in page and "self-test again" not in page
    marks.grade_answers(attempt.pk, one_replay=False)
    assert "Retake the self-test" in hers.get(END).text


def test_ones_own_exam_hides_its_questions_and_their_marks(hers, alice, taught):
    take_final(hers, route="own")
    exam = QuizSchedule.objects.create(
        quiz=Quiz.objects.get(name="fixed"), school_class=taught(alice)
    )
    assert hers.get(f"{END}?route=own").context["report"]
    lifecycle.begin(alice, exam.quiz, exam.school_class)
    assert begin(hers, "own") is None
    assert hers.get(f"{END}?route=own").context["report"] is None


def test_the_last_three_finals_count_together(hers):
    reports = [take_final(hers, knows) for knows in ("nothing", "q-", "q-", "q-", "q-one")]
    assert [report.percent for report in reports] == [0, 50, 67, 100, 83]
    assert [len(report.abilities) for report in reports] == [0, 0, 0, 2, 1]
    assert "5 times" in hers.get(END).text


def test_results_and_plans_keep_a_page_that_leaves_the_route(hers, bob, taught):
    make_plan(taught(bob), [["page 9.1/a"]], began_days_ago=1)
    before, link = take_final(hers), share(hers)
    files.list_routes()["essentials"] = make_route("essentials", "page 9.1/c", "page 9.2/a")
    assert hers.get(END).context["report"].subjects == before.subjects
    assert hers.get(link).context["showcase"].subjects == before.abilities
    assert [step.name for step in Path(bob).steps] == ["9.1/a"]


def test_keys_from_an_earlier_final_earn_nothing_for_a_week(hers):
    take_final(hers, "nothing", "own")
    assert take_final(hers, route="own").percent == 0
    Attempt.objects.update(submitted_at=F("submitted_at") - timedelta(days=8))
    assert take_final(hers, route="own").percent == 50


@pytest.mark.full
@pytest.mark.parametrize(("lessons", "chance"), [(11, 0.25), (11, 0.5), (2, 0.25)])
def test_guessing_until_lucky_shows_no_ability(lessons, chance):
    dice, numbers = random.Random(1), list(map(str, range(lessons)))

    def gets_lucky():
        answers = []
        for finals in range(1, 21):
            answers = answers[-4 * lessons :] + [
                Answer(lesson=number, share=dice.random() < chance, chance=chance)
                for number in numbers * 2
            ]
            if any(evidence.shows_ability(number, answers, finals) for number in numbers):
                return True
        return False

    assert sum(gets_lucky() for _ in range(100)) <= 2


def test_a_plan_has_its_own_final_which_outlasts_the_term(hers, alice, bob, taught, as_user):
    school = make_plan(taught(alice), [["page 9.2/a", "page 9.1/a optional"]], began_days_ago=1)
    assert "does not count for your grade" in hers.get(END).text
    assert [subject.title for subject in take_final(hers).abilities] == ["Lesson 9.2"]
    assert Attempt.objects.get().practice
    school.plan.first_day -= timedelta(days=100)
    school.plan.save()
    query = f"?route=class/{school.pk}"
    assert query in hers.get(END).text and hers.get(END + query).context["report"]
    assert as_user(bob).get(END + query).status_code == 404


def test_a_link_shows_the_passed_subjects_and_no_others(hers):
    report = take_final(hers)
    link = share(hers)
    assert len(report.abilities) == 2 and "Lesson 9.2" in Client().get(link).text
    take_final(hers, "nothing")
    assert "Lesson 9.2" in Client().get(link).text
    assert hers.get("/path/share/").context["showcase"].subjects == []


def test_a_link_of_an_earlier_release_stays_as_it_is(hers, alice, monkeypatch):
    accept_design(alice)
    content = msgspec.to_builtins(take_final(hers))
    old = SharedReport.objects.create(user=alice, route="essentials", name="<b>A.", content=content)
    stranger, link = Client(), f"/path/shared/{old.key}/"
    hers.post(f"{END}share/", {"part": "subjects"})
    assert SharedReport.objects.count() == 2
    page = stranger.get(link).text
    assert all(
        text in page for text in ("not supervised", "&lt;b&gt;A.", "&lt;i&gt;Orders", "100 %")
    )
    assert alice.username not in page and "hidden-scenario" not in page
    assert stranger.post(f"{link}run/").status_code == 404
    monkeypatch.setattr(views, "why_limited", lambda user, slug: "A class takes it.")
    assert "Orders" not in stranger.get(link).text
    assert link in hers.get("/path/share/").text
    hers.post(f"{END}revoke/", {"key": old.key})
    assert stranger.get(link).status_code == 404


def test_the_design_of_an_exam_appears_with_its_mark(hers, alice, taught):
    quiz, school = publish_quiz(Line("brief", "shop")), taught(alice)
    QuizSchedule.objects.create(quiz=quiz, school_class=school)
    attempt = lifecycle.begin(alice, quiz, school)
    lifecycle.submit(attempt.pk, alice, attempt.submit_key, {})
    accept_design(alice, kind="mark", item=attempt.items.get())
    assert take_final(hers).design is None
    QuizSchedule.objects.update(released_at=timezone.now())
    assert "Your design: A shop" in hers.get(END).text


@pytest.mark.full
def test_each_built_in_final_asks_about_every_lesson_of_its_route(alice):
    put_course(searchable=False)
    for slug in files.list_routes():
        final = papers.find_final(Path(alice), slug)
        paper = papers.draw_paper(final.candidates, {}, "seed")
        mix = skills.sum_up((candidate.version, candidate.points) for candidate in paper)
        assert paper[0].is_easy, slug
        concepts = [concept for candidate in paper for concept in candidate.version.concepts]
        assert max(map(concepts.count, concepts)) < 3, slug
        assert not (mix.lacks_reasoning or mix.has_excess_calculation), slug
        lessons = [candidate.part for candidate in paper]
        assert all(lessons.count(number) >= 2 for number in final.lessons), slug
    final = papers.find_final(Path(alice), "essentials")
    varied = [one for one in final.candidates if not one.can_be_memorised]
    reasoned = [one.part for one in varied if one.skill == skills.REASONING]
    assert [number for number in final.lessons if reasoned.count(number) < 3] == []
