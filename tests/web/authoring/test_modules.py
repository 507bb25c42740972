"""Modules of one's own, the order of lessons, and lessons from a document or an archive."""

import io
import re
import zipfile

import pytest
from django.contrib.auth.models import Permission
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from lessons.authoring import checklist, drafts
from lessons.media import store
from lessons.models import Draft, Lesson, MediaFile, Module
from lessons.publishing import revisions
from tests import documents
from tests.quiz_source import TRUTH, quiz_of

pytestmark = pytest.mark.django_db
COURSE, ADD, UPLOAD = (
    reverse(f"admin:lessons_lesson_{one}") for one in ("course", "add", "upload")
)


@pytest.fixture
def ines(as_user, instructor):
    return as_user(instructor)


@pytest.fixture
def course(db, lesson_source):
    numbers = ("8.3", "8.5", "8.6", "9.1")
    return {number: revisions.take_file(lesson_source(number))[0] for number in numbers}


def order():
    return list(Lesson.objects.values_list("number", flat=True))


def test_a_lesson_moves_within_its_module_and_stays_there(ines, client, course, lesson_source):
    said = ines.post(COURSE, {"up": course["8.5"].pk}, follow=True).content.decode()
    assert "Lesson 8.5 builds on concepts of lesson 8.3, which now comes after it." in said
    for way, pk in (("down", course["8.6"].pk), ("up", course["8.5"].pk), ("up", "x"), ("up", 0)):
        assert ines.post(COURSE, {way: pk}).status_code == 302
    revisions.take_file(lesson_source("8.5", title="From an upgrade"))
    assert order() == ["8.5", "8.3", "8.6", "9.1"]
    assert re.findall(r'course-number">(.*?)<', client.get("/").content.decode()) == order()
    chapter = "/studio/briefs/shop-5/"  # it ends lesson 8.5
    assert f'href="{chapter}" rel="next"' in client.get("/lessons/8.5/").text
    assert 'href="/lessons/8.3/" rel="next"' in client.get(chapter).text


def test_a_number_is_free_again_although_another_lesson_has_its_place(ines, course):
    ines.post(ADD, {"number": "8.7", "title": "Draft"})
    draft = Lesson.objects.get(number="8.7")
    ines.post(COURSE, {"up": draft.pk})
    draft.delete()
    assert b"already exists" in ines.post(ADD, {"number": "8.06", "title": "Again"}).content
    ines.post(ADD, {"number": "8.7", "title": "Again"})
    assert order() == ["8.3", "8.5", "8.6", "8.7", "9.1"]


def test_a_module_of_ones_own_stands_beside_module_8(ines, client, course):
    ines.post(COURSE, {"number": 9, "title": "Data <bases>"})
    assert b"already" in ines.post(COURSE, {"number": 8, "title": "Mine", "add": 1}).content
    ines.post(COURSE, {"number": 10, "title": "Later", "add": 1})
    assert b'value="10.1"' in ines.get(f"{ADD}?module=10").content
    for page in (client.get("/"), ines.get("/path/")):
        assert re.findall(r">(Module \d+: [^<]*)</(?:h2|p)>", page.content.decode()) == [
            "Module 8: Distributed systems",
            "Module 9: Data &lt;bases&gt;",
        ]
    for number in (9, 10):
        ines.post(COURSE, {"number": number, "title": "Any", "remove": 1})
    assert [module.number for module in Module.objects.all()] == [9]


def test_the_footer_names_the_module_of_the_page(as_user, alice, course, lesson_source):
    Module.objects.create(number=9, title="Data <bases>")
    revisions.take_file(lesson_source(extra=quiz_of(TRUTH)))
    hers = as_user(alice)
    attempt = hers.post("/quizzes/check-9-1/begin/").url
    for address in ("/lessons/9.1/", "/quizzes/check-9-1/", attempt):
        page = hers.get(address).text
        assert page.count("Module 9: Data &lt;bases&gt;") == 1 and "Module 8" not in page, address
    for address in ("/lessons/8.5/", "/practice/"):
        assert hers.get(address).text.count("Module 8: Distributed systems") == 1, address


def test_the_concept_map_follows_the_order(ines, client, course):
    ines.post(COURSE, {"up": course["8.5"].pk})
    page = client.get("/concepts/map/").context
    assert [lesson.number for lesson in page["lessons"]] == ["8.5", "8.3", "8.6"]
    assert page["lesson"].number == "8.5"


def test_only_those_who_publish_change_modules_or_the_order(client, as_user, alice, person, course):
    writer = person("wanda", is_staff=True)
    writer.user_permissions.add(Permission.objects.get(codename="change_lesson"))
    for visitor in (client, as_user(alice), as_user(writer)):
        visitor.post(COURSE, {"up": course["8.5"].pk})
        visitor.post(COURSE, {"number": 7, "title": "Mine", "add": 1})
        assert visitor.get(COURSE).status_code in (302, 403)
    assert order() == list(course) and not Module.objects.exists()


def test_a_word_document_becomes_a_new_lesson(ines, course):
    ines.post(
        f"{UPLOAD}?module=8", {"upload": 1, "file": SimpleUploadedFile("a.docx", documents.docx())}
    )
    draft = Draft.objects.get()
    assert str(draft.lesson) == "8.7 Why leaders fail"
    assert "# Why leaders fail\n\n## Causes\n" in draft.source
    assert checklist.check_lesson(draft.lesson, draft.source) == checklist.Checklist(
        errors=(), warnings=()
    )


def test_a_lesson_with_files_is_downloaded_and_uploaded_as_an_archive(
    ines, instructor, lesson, lesson_source
):
    name = store.picture(documents.picture("JPEG"))
    source, content = lesson_source(extra=f"\n![A board](media:{name})\n"), store.read(name)
    draft = drafts.save_draft(lesson, instructor, source, base=1, saves=None)
    answer = ines.get(reverse("admin:lessons_lesson_text", args=[lesson.pk]), {"draft": draft.pk})
    archive = zipfile.ZipFile(io.BytesIO(answer.content))
    assert archive.namelist() == ["9.1.md", f"media/{name}"]
    draft.delete()
    MediaFile.objects.all().delete()
    from_a_mac = {f"9.1/{one}": archive.read(one) for one in archive.namelist()}
    packed = documents.zipped(from_a_mac | {"__MACOSX/9.1/._9.1.md": b"\0"})
    ines.post(UPLOAD, {"upload": 1, "file": SimpleUploadedFile("Archive.zip", packed)})
    assert (Draft.objects.get().source, store.read(name)) == (source, content)


def test_only_an_administrator_deletes_a_file(ines, as_user, administrator, person):
    store.picture(documents.picture())
    listed = reverse("admin:lessons_mediafile_changelist")
    one = f"{listed}{MediaFile.objects.get().pk}/"
    assert (
        b"no revision" in ines.get(f"{one}change/").content and ines.get(listed).status_code == 200
    )
    assert as_user(person("sam", is_staff=True)).get(listed).status_code == 403
    assert ines.post(f"{one}delete/", {"post": "yes"}).status_code == 403
    as_user(administrator).post(f"{one}delete/", {"post": "yes"})
    assert not MediaFile.objects.exists()
