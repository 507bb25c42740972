"""The steps of docs/teaching/first-term.md, for its test and for the manual's screenshots."""

import re
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

from django.core.management import call_command
from django.db import transaction
from django.utils import timezone
from playwright.sync_api import expect

from academy.accounts import one_time_links
from academy.accounts.models import User
from academy.classes import matching, members
from academy.classes.models import Invitation, JoinMethod, Membership, SchoolClass
from academy.insight.simulation.students import Sitting, Student
from academy.quizzes.models import QuizSchedule
from academy.sample_class.students import PastSitting
from lessons.models import Quiz
from tests.browser.people import QUIZ_TITLE
from tests.lab_page import until

PASSWORD = "a-long-enough-password-9"
CHAPTER = "Shop chapter: The newsletter"
ZONE = "Europe/Berlin"
QUIZ = "part-8-1-path"
STUDENTS = range(1, 14)  # the first two use browsers, and the last hands nothing in
FIRST_DAY = -7  # so that the first week is over


def day(days):
    return f"{datetime.now(ZoneInfo(ZONE)) + timedelta(days=days):%Y-%m-%d}"


def walk(site, instructor, student, laggard, photograph):
    log_in_and_open_a_class(site, instructor, photograph)
    plan_the_term(instructor, photograph)
    set_homework(instructor)
    skip_a_holiday(instructor)
    enrol_students(site, instructor, student, laggard, photograph)
    see_who_is_behind(site, instructor, student, laggard)
    give_a_lecture(instructor, student, photograph)
    give_an_extension(instructor)
    do_the_homework(student)
    review_the_results(instructor, photograph)
    keep_the_gradebook(instructor, student, photograph)
    end_the_term(instructor)


def log_in_and_open_a_class(site, instructor, photograph):
    instructor.page.goto(site + one_time_links.first_login_path())
    instructor.choose("Log in as instructor")
    instructor.fill({"Password": PASSWORD, "Password again": PASSWORD})
    instructor.choose("Set password")
    instructor.page.goto(site)
    instructor.page.locator(".bar summary .who").click()
    instructor.choose("Classes", "Create a class")
    instructor.fill({"Name": "Distributed Systems", "Time zone": ZONE})
    instructor.choose("Create the class")
    instructor.sees("Next steps")
    photograph(instructor.page, "class", 385)


def plan_the_term(instructor, photograph):
    page = instructor.page
    instructor.choose("Make a plan")
    instructor.labels.add("Essentials")
    page.get_by_role("radio", name="Essentials").check()
    instructor.fill({"First day": day(FIRST_DAY), "Number of weeks": "12"})
    instructor.choose("Create the plan")
    expect(page.locator(".plan-week")).to_have_count(12)

    # Near the window's edge, a drag scrolls the page away from under the pointer.
    instructor.week(3).evaluate("one => one.scrollIntoView({block: 'center', behavior: 'instant'})")
    instructor.item(CHAPTER).drag_to(instructor.week(3).get_by_role("heading"))
    instructor.is_told(f"Moved “{CHAPTER}” to week 3.")
    instructor.item("Single points of failure").get_by_role("button").focus()
    for key in ("Space", "ArrowRight", "Space"):
        page.keyboard.press(key)
    instructor.is_told("Moved 2 items to week 2.")
    expect(page.get_by_role("button", name="Move Single points of failure")).to_be_focused()
    instructor.sees("comes in week 2")
    instructor.choose("Move it before")
    instructor.is_told("Moved 2 items to week 1.")
    expect(page.locator(".plan-warnings")).to_have_count(0)

    instructor.labels.add("Add to this week")
    instructor.week(3).get_by_text("Add to this week").click()
    page.get_by_role("dialog").get_by_role("searchbox").fill("ticket office")
    page.get_by_role("dialog").get_by_label("Lab: The ticket office").check()
    instructor.labels.add("Add")
    page.get_by_role("button", name="Add", exact=True).click()
    instructor.is_told("Added 1 item.")
    expect(instructor.week(3)).to_contain_text("Lab: The ticket office")
    for box in page.locator(".plan-week").get_by_role("checkbox", name="and distance").all():
        box.check()
    for key in ("brief:shop-0", "incident:five-minutes", "exercise:echo"):
        page.locator(f'[data-key="{key}"]').get_by_role("checkbox").check()
    instructor.choose("Optional")
    instructor.is_told("Made 5 items optional.")
    photograph(page, "plan", 640)


def set_homework(instructor):
    instructor.choose(QUIZ_TITLE)
    instructor.labels.add("Homework")
    instructor.page.get_by_role("radio", name="Homework").check()
    instructor.labels.add("Week")
    instructor.page.get_by_role("dialog").get_by_label("Week", exact=True).select_option(index=2)
    instructor.choose("Save")
    instructor.is_told("Saved")
    expect(instructor.item(QUIZ_TITLE)).to_contain_text("homework")
    instructor.choose(QUIZ_TITLE, "Points and late work")
    instructor.choose("More settings")
    instructor.fill({"Closes": f"{day(FIRST_DAY + 22)}T23:59"})
    instructor.sees("Points for late work")
    instructor.fill(
        {
            "Row 1: most days or hours after the due date": "2",
            "Row 1: percent of the mark that is kept": "80",
        }
    )
    instructor.choose("Save the settings")


def skip_a_holiday(instructor):
    instructor.choose("Plan")
    instructor.week(3).locator(".menu summary").click()
    instructor.choose("Skip this week for a holiday")
    instructor.is_told("1 graded deadline moved too.")
    expect(instructor.page.locator(".plan-week h2").nth(2)).to_have_text("Holiday")
    due_at = QuizSchedule.objects.get().due_at.astimezone(ZoneInfo(ZONE))
    assert f"{due_at:%Y-%m-%d %H:%M}" == f"{day(FIRST_DAY + 27)} 23:59"


def enrol_students(site, instructor, student, laggard, photograph):
    instructor.choose("People")
    instructor.sees("Join code")
    code = instructor.page.locator(".join-code").inner_text()
    instructor.choose("Invite students")
    instructor.upload(["username,name", *(f"student{n:02},Student {n:02}" for n in STUDENTS)])
    instructor.choose("Preview the changes")
    photograph(instructor.page, "roster", 444)
    instructor.choose("Apply the changes")
    expect(instructor.page.locator(".link-list code")).to_have_count(len(STUDENTS))
    instructor.choose("Done")
    instructor.sees("Invited")

    for n, one in (("01", student), ("02", laggard)):
        one.page.goto(site)
        one.choose("Sign up")
        one.fill({"User name": f"student{n}", "Password": PASSWORD, "Password again": PASSWORD})
        one.page.get_by_role("button", name="Sign up").click()
        one.page.locator(".bar summary .who").click()
        one.choose("Classes", "Join a class")
        one.fill({"Code": code})
        one.choose("Join")
        one.sees("You are waiting for a place")
    instructor.page.reload()
    photograph(instructor.page, "waiting", 420)
    instructor.choose("Let in all")
    expect(instructor.page.locator(".messages")).to_contain_text("Let in 2 students.")
    student.page.reload()
    student.choose("Distributed Systems")
    student.sees("The staff have matched your account")


def see_who_is_behind(site, instructor, student, laggard):
    student.page.goto(site)
    for heading in ("Overdue", "This week", "Coming up"):
        student.sees(heading)
    student.labels.add("Next")
    for title in (
        "Single points of failure",
        "One server or many?",
        "Keeping replicas in sync",
        "How services",
        "Content delivery networks",
    ):
        student.page.locator("main a[rel=next]", has_text=title).click()
        student.page.wait_for_load_state()
        expect(student.page.get_by_role("heading", level=1)).to_contain_text(title, timeout=30_000)
    student.page.goto(site)
    expect(student.page.get_by_role("heading", name="Overdue")).to_have_count(0)

    instructor.choose("Overview")
    instructor.sees("Needs you")
    instructor.sees("1 student is behind")
    instructor.choose("Progress")
    rows = instructor.page.get_by_role("row")
    expect(rows.filter(has_text="Student 01")).to_contain_text("on track")
    expect(rows.filter(has_text="Student 02")).to_contain_text("4 unread")
    instructor.choose("Student 02", "Write a message")
    instructor.fill({"Subject": "Week 1", "Text": "Can I help?"})
    instructor.choose("Send")
    instructor.page.wait_for_url(lambda url: "/write/" not in url)
    laggard.page.goto(site)
    laggard.sees("Overdue")
    expect(laggard.page.get_by_role("link", name="Week 1", exact=True)).to_be_visible()

    instructor.choose("View as a student")
    instructor.sees("Overdue")
    instructor.choose("Leave the student view")


def give_a_lecture(instructor, student, photograph):
    instructor.open_the_class()
    instructor.choose("Start a lecture")
    instructor.choose("Choose a figure")
    instructor.page.get_by_role("button", name="Present The race to lead").click()
    until(instructor.page, "p.playback.here")
    student.open_the_class()
    student.choose("Join the lecture")
    until(student.page, "p.playback.here")
    instructor.sees("Where the class is")
    instructor.choose("End the lecture")
    student.sees("Nobody is presenting")


def give_an_extension(instructor):
    instructor.open_the_quiz("Settings")
    instructor.choose("Exceptions")
    instructor.select("Student", "Student 01")
    instructor.choose("Choose")
    instructor.fill({"New date": f"{day(FIRST_DAY + 28)}T12:00", "Reason": "Agreed extension"})
    instructor.sees("If you grant this: Student 01 can earn full marks until")
    instructor.choose("Grant")


class RecentSitting(PastSitting):
    begins = Sitting.begins


def do_the_homework(student):
    student.page.locator(".bar a").first.click()
    student.choose(QUIZ_TITLE)
    student.sees("Agreed extension")
    student.choose("Start the homework")
    student.page.get_by_role("main").get_by_role("textbox").fill("-1")
    visitors = student.page.get_by_text("Six visitors load it").inner_text()
    cities = set(re.findall(r"[A-Z]\w+", visitors.partition("apart, in")[2].partition(".")[0]))
    count = ("Two", "Three", "Four", "Five")[len(cities) - 2]
    for choice in (count, "A copy of it near the visitors"):
        student.page.get_by_role("radio", name=choice).check()
    student.choose("Submit")
    expect(student.page.locator(".mark")).to_contain_text(re.compile("6[67]"), timeout=30_000)
    for n in STUDENTS[2:]:
        line = Invitation.objects.get(username=f"student{n:02}")
        user = User.objects.create_user(line.username)
        with transaction.atomic():
            matching.close(line, members.enrol(line.school_class, user, JoinMethod.LINK)[0])
    for n in STUDENTS[1:-1]:
        RecentSitting(
            student=Student(seed="1", number=n),
            user=User.objects.get(username=f"student{n:02}"),
            quiz=Quiz.objects.get(name=QUIZ),
            school_class=SchoolClass.objects.get(),
            truths={},
        ).take()


def review_the_results(instructor, photograph):
    instructor.choose("Assessments")
    photograph(instructor.page, "quizzes", 330)
    instructor.open_the_quiz("Marking")
    instructor.choose("Attempts", "Student 01")
    instructor.sees("Log and mark by hand")
    instructor.choose("Progress", "Statistics", QUIZ_TITLE)
    instructor.sees("Facility")

    # The quiz closes at the last midnight, and only those who had joined by then get a 0.
    earlier = timezone.now() - timedelta(days=2)
    Membership.objects.update(joined_at=earlier, agreed_at=earlier)
    instructor.open_the_quiz("Settings")
    instructor.choose("More settings")
    instructor.fill({"Due": f"{day(0)}T00:00", "Closes": f"{day(0)}T00:00"})
    instructor.choose("Save the settings")
    instructor.field("Close it now").check()
    instructor.choose("Save the settings")


def keep_the_gradebook(instructor, student, photograph):
    instructor.choose("Grades", "Columns")
    instructor.fill({"Title": "Project", "Points": "50", "Weight": "2"})
    instructor.choose("Add the column")
    instructor.choose("Grades", "Import grades")
    instructor.upload(["username,Project", *(f"student{n:02},{50 - n * 7 % 20}" for n in STUDENTS)])
    instructor.choose("Preview the changes")
    instructor.fill({"Why": "Project marks"})
    instructor.choose("Set 13 numbers")
    instructor.choose("Grades")
    expect(instructor.page.locator("td.zero")).to_have_count(1)
    photograph(instructor.page, "gradebook", 672)
    instructor.choose("Student 01", f"8.1 {QUIZ_TITLE}")
    instructor.sees("Why this number?")
    photograph(instructor.page, "why-this-number", 488)
    student.open_the_class()
    student.choose("Grades")
    student.sees("43 of 50")


def end_the_term(instructor):
    instructor.choose("Grades", "Finalise grades")
    instructor.sees("Open work")
    instructor.choose("Finalise these grades", "Finalise and release", "Export final grades")
    with instructor.page.expect_download() as download:
        instructor.choose("Workbook")
    assert download.value.suggested_filename.endswith(".xlsx")
    instructor.choose("Settings", "Copy for next term")
    instructor.fill({"Name": "Next term", "First day": day(FIRST_DAY + 26 * 7)})
    instructor.field("Archive the old class now").check()
    instructor.choose("Preview the dates", "Create the copy", "Plan")
    expect(instructor.week(3)).to_contain_text(CHAPTER)
    expect(instructor.item(QUIZ_TITLE)).to_contain_text("homework")
    instructor.page.locator(".plan-holiday .menu summary").click()
    instructor.choose("Remove this holiday")
    instructor.is_told("the term ends a week earlier")
    instructor.open_the_class()
    instructor.sees("This class is archived")
    call_command("gradebook", "--check")
