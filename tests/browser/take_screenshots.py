"""Makes every screenshot of the manual and the README, including the animation, on a real site:

    python3 manage.py test -- tests/browser/take_screenshots.py -n0

It needs `cwebp` and `img2webp`, which Debian and Homebrew have in the package `webp`.
"""

import subprocess
from pathlib import Path

import pytest
from django.utils import timezone
from PIL import Image, ImageOps

from academy.accounts.models import User
from academy.classes import members
from academy.classes.models import SchoolClass
from academy.quizzes.attempts import lifecycle
from lessons.models import Quiz
from lessons.publishing import revisions
from lessons.questions.types.lab_puzzle import list_solution
from tests import editor_page
from tests.browser.board_steps import button
from tests.browser.first_term import ZONE, walk
from tests.browser.people import Person, press
from tests.browser.puzzle_page import make_move
from tests.browser.quiz_page import LESSON
from tests.lab_page import log_in, player, until
from tests.player.figure_page import advance, settle
from tests.quiz_source import quiz_of

pytestmark = pytest.mark.django_db(transaction=True)
DOCS = Path(__file__).parents[2] / "docs"
WIDTH = 780
FRAME_MS, FRAMES_PER_MOVE, READING_MS = 100, 6, 3000
STEPS = (("server n5", "server n4", "server n3"), ("pay Ana", "pay Ben"), ("islands",))


def save(png, file):
    subprocess.run(["cwebp", "-quiet", "-z", "9", "-o", file, "--", "-"], input=png, check=True)


def photograph(page, name, height):
    """The header of the class, and `height` pixels of the page below it."""
    page.mouse.move(0, 0)
    page.evaluate("scrollTo({ top: 0, behavior: 'instant' })")
    header = page.locator(".class-header").bounding_box()
    top, height = header["y"], header["height"] + height
    png = page.screenshot(clip={"x": 0, "y": top, "width": WIDTH, "height": height}, full_page=True)
    save(png, DOCS / "teaching" / "images" / f"{name}.webp")


def test_photograph_the_first_term(live_site, new_context):
    options = {"viewport": {"width": WIDTH, "height": 900}, "timezone_id": ZONE}
    people = [Person(new_context(**options).new_page(), set()) for _ in range(3)]
    walk(live_site, *people, photograph)


def test_photograph_the_shop(live_site, page):
    page.set_viewport_size({"width": 1366, "height": 768})
    page.goto(f"{live_site}/studio/briefs/shop-6/")
    button(page, "See what happens").click()
    page.get_by_role("heading", name="misses an objective").wait_for(timeout=240_000)
    button(page, "Why did it fail?").click()
    button(page, "Watch the failed run of “A machine stops”").click()
    page.mouse.move(0, 0)
    page.locator(".board-scene:has(.machine.down) .customer.failed").first.wait_for(timeout=120_000)
    save(page.get_by_role("main").screenshot(), DOCS / "images" / "shop.webp")


def test_photograph_a_puzzle(live_site, page):
    text = (DOCS.parent / "lessons/text/8.5.md").read_text(encoding="utf-8")
    body = text.partition(":::{question} q-8-5-puzzle-lost-entry\n")[2].partition("\n:::\n")[0]
    revisions.take_file(LESSON + quiz_of(f":::{{question}} q-puzzle\n{body}\n:::\n"))
    student = User.objects.create_user("student")
    attempt = lifecycle.begin(student, Quiz.objects.get(name="check-9-1"))
    log_in(page, live_site, student)
    page.set_viewport_size({"width": 860, "height": 1800})
    page.goto(f"{live_site}/attempts/{attempt.pk}/")
    for move in list_solution(attempt.items.get().dealt)[:-1]:
        make_move(page, move)
    page.mouse.move(0, 0)
    page.wait_for_load_state("networkidle")
    question = page.locator(".question")
    question.evaluate("(one) => Object.assign(one.style, { padding: '20px', margin: '9px -20px' })")
    save(question.screenshot(), DOCS / "images" / "puzzle.webp")


def test_photograph_an_exam(live_site, page):
    instructor = User.objects.create_superuser("instructor")
    school = members.open_class(instructor, SchoolClass(name="Distributed systems"))
    log_in(page, live_site, instructor)
    page.set_viewport_size({"width": 1000, "height": 750})
    page.goto(f"{live_site}/classes/{school.pk}/")
    person = Person(page, set())
    person.choose("Make a plan")
    person.fill({"First day": f"{timezone.now():%Y-%m-%d}", "Number of weeks": "12"})
    person.choose("Create the plan", "Assessments", "New exam")
    for week in range(2, 7):
        page.get_by_label(f"Week {week}").check()
    press(page, "Draft the exam")
    save(page.screenshot(), DOCS / "images" / "exam.webp")


def test_photograph_the_editor(live_site, page):
    log_in(page, live_site, User.objects.create_superuser("instructor"))
    page.set_viewport_size({"width": 1280, "height": 1100})
    page.goto(f"{live_site}/lessons/8.5/page/partition/")
    page.get_by_text("Teach", exact=True).click()
    page.get_by_role("link", name="Edit", exact=True).click()
    editor_page.ready(page)
    editor_page.select(page, "keeps accepting payments")
    until(page, "p.view?.isDrawn")
    page.locator(".sheet lab-run").first.hover(position={"x": 5, "y": 5})
    page.evaluate("scrollTo({ top: 0, behavior: 'instant' })")
    save(page.screenshot(), DOCS / "images" / "editor.webp")


def equalise_heights(files):
    """The guide's strip varies in height, so lower frames get more of its colour at the top."""
    images = [Image.open(file).convert("RGB") for file in files]
    size = max(image.size for image in images)
    for file, image in zip(files, images, strict=True):
        inner = image.crop((0, 8, *image.size))  # without the card's border and corners
        ImageOps.pad(inner, size, color=image.getpixel((20, 4)), centering=(0, 1)).save(file)


def test_film_the_islands(live_site, page, tmp_path):
    page.set_viewport_size({"width": 860, "height": 900})
    page.goto(f"{live_site}/lessons/8.5/page/partition/")
    lab, frames = page.locator("lab-run").first, []
    lab.scroll_into_view_if_needed()
    until(page, "p.view.isDrawn")
    player(page, "void (p.clock.tick = () => false)")  # only `advance` moves the time

    def film(shown_ms=FRAME_MS):
        advance(page, FRAME_MS * 1000)
        frames.extend(["-d", str(shown_ms), tmp_path / f"{len(frames)}.png"])
        lab.screenshot(path=frames[-1])

    for targets, prediction in zip(STEPS, ("", "new leader", "overwritten"), strict=True):
        if prediction:
            lab.get_by_role("button", name="Next", exact=True).dispatch_event("click")
        film(READING_MS)
        if prediction:
            lab.locator(".guide-strip button", has_text=prediction).dispatch_event("click")
        for target in targets:
            lab.locator(f'[data-target="{target}"]').click()
            settle(page)
            for _ in range(FRAMES_PER_MOVE):
                film()
        while not lab.locator('[data-phase="result"]').count():
            film()
        film(READING_MS)
    equalise_heights(list(tmp_path.glob("*.png")))
    file = DOCS / "images" / "islands.webp"
    subprocess.run(["img2webp", "-kmax", "0", *frames, "-o", file], check=True)
