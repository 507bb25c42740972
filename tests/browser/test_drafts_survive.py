"""What the staff type saves itself, and survives a closed tab, a lost session and no network."""

from decimal import Decimal

import pytest
from django.conf import settings
from django.contrib.auth.models import Group
from django.contrib.sessions.models import Session
from django.db.models.functions import Now
from django.test import Client
from playwright.sync_api import expect

from academy.accounts.models import User
from academy.classes import members
from academy.classes.models import JoinMethod, SchoolClass
from academy.form_drafts.models import FormDraft
from academy.mail.models import Announcement
from academy.quiz_management import scheduling
from academy.quizzes.attempts import lifecycle
from academy.quizzes.marking import marks
from academy.quizzes.models import GradeEvent, Notice, QuizSchedule
from lessons.models import Draft, Lesson, Quiz
from lessons.publishing import revisions
from tests.editor_page import confirm, edit, go_to_end, insert, press, ready, select, show, text_of
from tests.lab_page import log_in
from tests.question_forms import fill
from tests.quiz_source import ESSAY, quiz_of
from tests.tiers import sample

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
LESSON = '---\nid: "9.1"\ntitle: Votes\n---\n# Votes\n\n## One\n\nText.\n' + quiz_of(ESSAY)
PASSWORD = "correct-horse-9"
WAIT_MS = 30_000


def make_instructor(name):
    user = User.objects.create_user(name, password=PASSWORD, is_staff=True, is_superuser=True)
    user.groups.add(Group.objects.get_or_create(name="Instructors")[0])
    return user


@pytest.fixture
def ines(page, served):
    """An instructor who is logged in. No script may fail on any of her pages."""
    revisions.take_file(LESSON)
    user, errors = make_instructor("ines"), []
    log_in(page, served, user)
    listeners = {"weberror": lambda one: errors.append(str(one.error))}
    listeners["dialog"] = lambda dialog: dialog.accept()
    for event, listener in listeners.items():
        page.context.on(event, listener)
    yield user
    page.context.set_offline(False)
    for event, listener in listeners.items():
        page.context.remove_listener(event, listener)
    assert errors == []


class LessonText:
    def __init__(self, site, user):
        self.address = f"{site}/admin/lessons/lesson/{Lesson.objects.get().pk}/change/"

    def open(self, page, query=""):
        page.goto(self.address + query)
        ready(page)
        return page

    def begin(self, page):
        go_to_end(self.open(page))

    def resume(self, page):
        ready(page)

    def type(self, page, words):
        go_to_end(page)
        page.keyboard.insert_text(words)

    def shown(self, page):
        return text_of(page)

    def status(self, page):
        return page.locator(".academy-editor .draft-status")

    def stored(self):
        return "".join(Draft.objects.values_list("source", flat=True))


class QuestionForm(LessonText):
    def begin(self, page):
        insert(self.open(page), "Question…").get_by_label("Choice 1", exact=True).wait_for()

    def resume(self, page):
        page.get_by_role("button", name="Continue").click()

    def field(self, page):
        return page.get_by_role("dialog").get_by_label("Question", exact=True)

    def type(self, page, words):
        self.field(page).fill(self.shown(page) + words)

    def shown(self, page):
        return self.field(page).evaluate("(field) => field.value")

    def status(self, page):
        return page.get_by_role("dialog").locator(".draft-status")

    def stored(self):
        return "".join(FormDraft.objects.values_list("content", flat=True))


class EssayComment(QuestionForm):
    def __init__(self, site, user):
        school = members.open_class(user, SchoolClass(name="Systems"))
        self.student = User.objects.create_user("alice")
        members.enrol(school, self.student, JoinMethod.CODE)
        quiz, one = Quiz.objects.get(), Decimal(1)
        schedule = scheduling.set_quiz(school, quiz, rules={}, points=one, weight=one)
        self.attempt, client = lifecycle.begin(self.student, quiz, school), Client()
        client.force_login(self.student)
        answer = {"q1-text": "A split vote.", "q1-rev": 0, "do": "submit", "sure": "1"}
        answer["submit_key"] = self.attempt.submit_key
        client.post(f"/attempts/{self.attempt.pk}/submit/", answer)
        marks.grade_together([self.attempt.pk])
        self.quiz = f"{site}/classes/{school.pk}/quizzes/{schedule.pk}"
        self.address = f"{self.quiz}/questions/q-essay/{self.attempt.items.get().pk}/"

    def begin(self, page):
        page.goto(self.address)
        self.resume(page)

    def resume(self, page):
        expect(self.status(page)).to_be_attached(timeout=WAIT_MS)

    def field(self, page):
        return page.get_by_label("Comment for the student")

    def status(self, page):
        return page.locator(".draft-status")


def in_each_place(in_ci):
    others = [one for one in (LessonText, QuestionForm, EssayComment) if one is not in_ci]
    return pytest.mark.parametrize("place", sample([in_ci, *others]), indirect=True)


@pytest.fixture
def place(request, ines, served):
    return request.param(served, ines)


@pytest.fixture
def lesson(ines, served):
    return LessonText(served, ines)


@pytest.fixture
def essay(ines, served):
    return EssayComment(served, ines)


def expect_status(place, page, words):
    expect(place.status(page)).to_contain_text(words, timeout=WAIT_MS)


def expect_saved(place, page, words):
    expect_status(place, page, "Draft saved")
    assert words in place.shown(page)
    assert words in place.stored()


def come_back(place, page):
    """Closes the tab, and opens the same page in a new one."""
    again = page.context.new_page()
    page.close()
    page.context.set_offline(False)
    again.goto(place.address)
    place.resume(again)
    return again


def log_in_by_form(page, name="ines"):
    page.locator("[name=login]").fill(name)
    page.locator("[name=password]").fill(PASSWORD)
    with page.expect_event("load"):
        page.get_by_role("button", name="Log in").click()


@in_each_place(QuestionForm)
def test_text_survives_a_closed_tab(place, page, eventually):
    place.begin(page)
    place.type(page, "Typed just before closing.")
    page.goto("about:blank")
    eventually("the last save", lambda: "just before closing" in place.stored())
    other = page.context.new_page()
    other.goto(place.address)
    place.resume(other)
    expect_saved(place, other, "Typed just before closing.")


@in_each_place(LessonText)
def test_text_survives_a_lost_connection(place, page):
    place.begin(page)
    page.context.set_offline(True)
    place.type(page, "In a tunnel.")
    expect_status(place, page, "Not saved")
    expect(page.get_by_text("The site is not responding. This browser keeps")).to_be_visible()
    page.context.set_offline(False)
    expect_saved(place, page, "In a tunnel.")

    page.context.set_offline(True)
    place.type(page, " And in another.")
    expect_status(place, page, "Not saved")
    expect_saved(place, come_back(place, page), "In a tunnel. And in another.")


@in_each_place(EssayComment)
def test_text_survives_an_expired_session(place, page):
    place.begin(page)
    Session.objects.all().delete()
    place.type(page, "After a long lunch.")
    page.get_by_role("link", name="Log in again").click()
    log_in_by_form(page)
    place.resume(page)
    expect_saved(place, page, "After a long lunch.")


@in_each_place(LessonText)
def test_two_tabs_never_overwrite_each_other_unasked(place, page):
    other = page.context.new_page()
    place.begin(page)
    place.begin(other)
    place.type(other, "From the second tab.")
    expect_saved(place, other, "From the second tab.")
    place.type(page, "From the first tab.")
    expect(page.locator(".draft-versions:visible")).to_contain_text(
        "From the second tab.", timeout=WAIT_MS
    )
    assert "first tab" not in place.stored()
    page.get_by_role("button", name="Keep this version").click()
    expect_saved(place, page, "From the first tab.")

    place.type(other, " More.")
    other.get_by_role("button", name="Use the saved draft").click()
    expect_saved(place, other, "From the first tab.")
    assert "second tab" not in place.shown(other)


@pytest.mark.full
def test_two_tabs_that_change_different_paragraphs_are_merged(lesson, page):
    other = page.context.new_page()
    lesson.begin(page)
    select(lesson.open(other), "Text.")
    other.keyboard.insert_text("From the second tab.")
    expect_saved(lesson, other, "From the second tab.")
    lesson.type(page, "From the first tab.")
    page.get_by_role("button", name="Merge both versions").click()
    expect_saved(lesson, page, "From the first tab.")
    assert "From the second tab." in lesson.stored()
    expect(page.locator(".sheet")).to_contain_text("From the second tab.")


@pytest.mark.full
def test_tabs_that_were_closed_offline_are_merged(lesson, page):
    first, second = (lesson.open(page.context.new_page()) for _ in "12")
    page.context.set_offline(True)
    select(first, "Text.")
    first.keyboard.insert_text("From the first tab.")
    lesson.type(second, "From the second tab.")
    for tab in (first, second):
        expect_status(lesson, tab, "Not saved")
        tab.close()
    page.context.set_offline(False)
    lesson.open(page).get_by_role("button", name="Merge both versions").click()
    expect(page.locator(".draft-notice:visible")).to_have_count(0, timeout=WAIT_MS)
    expect_saved(lesson, page, "From the first tab.")
    expect_saved(lesson, page, "From the second tab.")
    expect(lesson.open(page).locator(".draft-notice:visible")).to_have_count(0)


@pytest.mark.full
def test_a_conflict_can_still_be_merged_after_a_reload(lesson, page):
    other = page.context.new_page()
    lesson.begin(page)
    select(lesson.open(other), "Text.")
    other.keyboard.insert_text("From the second tab.")
    expect_saved(lesson, other, "From the second tab.")
    lesson.type(page, "From the first tab.")
    expect_status(lesson, page, "Not saved")
    page.close()
    lesson.open(other).get_by_role("button", name="Merge both versions").click()
    expect(other.locator(".draft-notice:visible")).to_have_count(0, timeout=WAIT_MS)
    expect_saved(lesson, other, "From the first tab.")
    assert "From the second tab." in lesson.stored()


@pytest.mark.full
def test_text_survives_check_and_a_refused_publish(lesson, page):
    lesson.begin(page)
    for action, words in (("Check", "A paragraph."), ("Publish", "[No](lesson:9.8)")):
        go_to_end(page)
        page.keyboard.type(words)
        press(page, action)
        expect(page.locator("#checked")).to_be_visible(timeout=WAIT_MS)
        page.get_by_role("link", name="Lessons").click()
        assert text_of(lesson.open(page)).endswith(f"{words}\n")
    press(page, "Discard the draft")
    assert text_of(lesson.open(page)) == LESSON
    assert not Draft.objects.exists()


@pytest.mark.full
def test_a_button_waits_for_the_site_and_for_a_login_in_another_tab(lesson, page, served):
    lesson.begin(page)
    page.context.set_offline(True)
    lesson.type(page, "Ready.")
    page.get_by_role("button", name="Publish").click()
    expect(page.get_by_text("Nothing was submitted, because the site")).to_be_visible()
    Session.objects.all().delete()
    page.context.set_offline(False)
    page.get_by_role("button", name="Publish").click()
    expect(page.get_by_text("because your session has ended")).to_be_visible(timeout=WAIT_MS)
    other = page.context.new_page()
    other.goto(f"{served}/accounts/login/")
    log_in_by_form(other)
    press(page, "Publish")
    assert Lesson.objects.get().published.source.endswith("Ready.\n")
    assert not Draft.objects.exists()


@pytest.mark.full
def test_a_save_whose_reply_is_lost_is_no_conflict(lesson, page):
    lesson.begin(page)
    page.route("**/autosave/", lambda route: (route.fetch(), route.abort()))
    lesson.type(page, "It arrived.")
    expect_status(lesson, page, "Not saved")
    assert "It arrived." in lesson.stored()
    lesson.type(page, " So did this.")
    page.unroute_all(behavior="wait")
    expect_saved(lesson, page, "It arrived. So did this.")


def test_a_copy_in_the_browser_is_for_its_author_and_replaces_no_newer_draft(
    lesson, page, served, ines
):
    lesson.begin(page)
    page.context.clear_cookies(name=settings.SESSION_COOKIE_NAME)
    lesson.type(page, "Private words.")
    expect_status(lesson, page, "Not saved")
    other = page.context.new_page()
    log_in(other, served, make_instructor("adam"))
    assert text_of(lesson.open(other)) == LESSON
    expect(other.locator(".draft-notice:visible")).to_have_count(0)
    with page.expect_response("**/session/"):
        page.keyboard.press("Control+s")
    expect(page.get_by_role("link", name="Log in again")).to_be_visible()
    page.close()
    assert not Draft.objects.exists()

    Draft.objects.create(lesson=Lesson.objects.get(), author=ines, source="From home.", base=1)
    log_in(other, served, ines)
    assert text_of(lesson.open(other)) == "From home."
    other.get_by_role("button", name="Restore that text").click()
    expect_saved(lesson, other, "Private words.")


@pytest.mark.full
def test_a_dialog_is_continued_where_it_was_begun_or_discarded(lesson, page, eventually):
    select(lesson.open(page), "Why can an election fail?")
    dialog = insert(page, "Question…")
    fill(dialog, "One answer", "How many?", {"Choice 1": "Two", "Choice 2": "Three"})
    dialog.get_by_label("Right 2").check()
    page.keyboard.press("Escape")
    edit(page, "Why can an election fail?")
    dialog.get_by_label("Criterion 1", exact=True).fill("Not this")
    dialog.get_by_role("button", name="Finish later").click()
    show(page, "Source")
    insert(page, "Side note…").get_by_label("Note").fill("A thought.")
    eventually("three drafts", lambda: page.title() and FormDraft.objects.count() == 3)

    show(lesson.open(page), "Page")
    unfinished = page.get_by_role("group", name="Unfinished forms").locator("p")
    unfinished.filter(has_text="Edit the question").get_by_role("button").click()
    expect(dialog.get_by_label("Criterion 1", exact=True)).to_have_text("Not this", timeout=WAIT_MS)
    confirm(dialog, "Discard")
    select(page, "Text.")
    unfinished.filter(has_text="How many?").get_by_role("button").click()
    expect(dialog.get_by_label("Right 2")).to_be_checked(timeout=WAIT_MS)
    confirm(dialog)
    unfinished.filter(has_text="A thought.").get_by_role("button").click()
    confirm(dialog)
    expect(unfinished).to_have_count(0)
    press(page, "Publish")
    assert Quiz.objects.get().size == 2
    assert "A thought." in text_of(page) and "Not this" not in text_of(page)
    assert not FormDraft.objects.exists()


@pytest.mark.full
def test_a_practice_quiz_is_still_one_when_its_form_is_continued(lesson, page, eventually):
    select(lesson.open(page), "Text.")
    dialog = insert(page, "Question…")
    dialog.get_by_label("Question", exact=True).fill("Half")
    eventually("the draft", lambda: page.title() and FormDraft.objects.exists())
    lesson.open(page).get_by_role("button", name="Continue").click()
    expect(dialog.get_by_label("Question", exact=True)).to_have_text("Half", timeout=WAIT_MS)
    expect(dialog.get_by_label("Use", exact=True)).to_have_value("")


@pytest.mark.full
def test_a_form_outlives_changes_to_its_question(lesson, page):
    dialog = edit(lesson.open(page), "Why can an election fail?")
    dialog.get_by_label("Question", exact=True).fill("Worth keeping?")
    page.keyboard.press("Escape")
    show(page, "Source")
    select(page, "an election")
    page.keyboard.insert_text("a vote")
    page.get_by_role("button", name="Continue").click()
    expect(dialog).to_contain_text("has changed since you began", timeout=WAIT_MS)
    page.keyboard.press("Escape")
    page.get_by_role("button", name="Delete this question").click()
    page.get_by_role("button", name="Continue").click()
    assert "Worth keeping?" in dialog.get_by_label("Your text").input_value()
    confirm(dialog, "Discard")
    expect(page.get_by_role("button", name="Continue")).to_have_count(0)

    insert(page, "Table…").get_by_label("Heading 2").fill("Votes")
    page.keyboard.press("Escape")
    expect(insert(page, "Table…").get_by_label("Heading 2")).to_have_value("Votes")


def test_a_mark_in_progress_is_no_mark_until_it_is_saved(essay, page, served, ines):
    essay.begin(page)
    page.get_by_label("Names the cause").fill("9")
    essay.type(page, "Half a tho")
    page.get_by_role("button", name="Discard the draft").click()
    expect(essay.field(page)).to_have_value("")
    page.get_by_role("button", name="Restore the draft").click()
    with page.expect_event("load"):
        page.get_by_role("button", name="Save and go to the next").click()
    expect(page.locator(".errorlist").first).to_be_visible()
    expect_saved(essay, page, "Half a tho")
    student = Client()
    student.force_login(essay.student)
    QuizSchedule.objects.update(released_at=Now())
    assert "Half a tho" not in student.get(f"/attempts/{essay.attempt.pk}/").text
    assert not GradeEvent.objects.filter(actor=ines).exists()

    page.reload()
    expect(page.get_by_label("Names the cause")).to_have_value("9")
    expect(page.locator(".filters")).to_contain_text("1 (draft)")
    page.get_by_label("Names the cause").fill("3")
    page.get_by_label("Gives a remedy").fill("0")
    essay.type(page, "ught.")
    page.get_by_role("button", name="Save and go to the next").click()
    expect(page.get_by_text("Saved the mark for answer 1.")).to_be_visible(timeout=WAIT_MS)
    assert "Half a thought." in student.get(f"/attempts/{essay.attempt.pk}/").text
    assert not FormDraft.objects.exists()


@pytest.mark.full
def test_an_old_draft_does_not_replace_a_colleagues_mark_unasked(essay, page, ines):
    essay.begin(page)
    for criterion in ("Names the cause", "Gives a remedy"):
        page.get_by_label(criterion).fill("1")
    expect_status(essay, page, "Draft saved")
    adam, item = make_instructor("adam"), essay.attempt.items.get()
    marks.decide(item, GradeEvent.Kind.MANUAL, actor=adam, reason="Fine.", fraction=Decimal(1))
    essay.begin(page)
    page.get_by_role("button", name="Save and go to the next").click()
    expect(page.get_by_text("Save again to replace that mark.")).to_be_visible(timeout=WAIT_MS)
    essay.resume(page)
    page.get_by_role("button", name="Save and go to the next").click()
    expect(page.get_by_text("Saved the mark for answer 1.")).to_be_visible(timeout=WAIT_MS)
    assert not FormDraft.objects.exists()


@pytest.mark.full
def test_an_announcement_is_kept_until_it_is_sent(page, served, ines, settings):
    settings.MAIL_HOST = "127.0.0.1"  # the class has nobody to mail
    school = members.open_class(ines, SchoolClass(name="Systems"))
    page.goto(f"{served}/classes/{school.pk}/announcements/")
    page.get_by_label("Subject").fill("The exam")
    page.get_by_label("Text").fill("It is on Monday.")
    expect(page.locator(".draft-status")).to_contain_text("Draft saved", timeout=WAIT_MS)
    page.reload()
    expect(page.get_by_label("Text")).to_have_value("It is on Monday.")
    assert not Announcement.objects.exists()
    page.get_by_role("button", name="Send to the class").click()
    expect(page.get_by_role("heading", name="The exam")).to_be_visible(timeout=WAIT_MS)
    assert not FormDraft.objects.exists()


@pytest.mark.full
def test_a_notice_and_a_corrected_wording_are_kept_until_they_are_sent(essay, page):
    page.goto(f"{essay.quiz}/notices/")
    page.get_by_label("About").select_option("q-essay")
    page.get_by_label("Notice", exact=True).fill("Assume five servers.")
    expect_status(essay, page, "Draft saved")
    page.get_by_role("link", name="Correct the wording").click()
    essay.resume(page)
    page.get_by_label("Corrected wording").fill("Why can a vote fail?")
    with page.expect_event("load"):
        page.get_by_role("button", name="Preview").click()
    expect_status(essay, page, "Draft saved")
    page.get_by_role("button", name="Send the correction").click()
    expect(page.get_by_label("About")).to_have_value("q-essay", timeout=WAIT_MS)
    with page.expect_event("load"):
        page.get_by_role("button", name="Send the notice").click()
    assert {one.source for one in Notice.objects.all()} == {
        "Assume five servers.",
        "Why can a vote fail?",
    }
    assert not FormDraft.objects.exists()
