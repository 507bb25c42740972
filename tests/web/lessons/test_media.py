"""Pictures and attachments: stored, cleaned, served, kept by revisions, and carried by files."""

import io

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.core.management import CommandError, call_command
from PIL import Image

from academy.audit.models import Entry
from lessons.authoring import checklist
from lessons.media import pictures, store
from lessons.models import Lesson, MediaFile
from lessons.publishing import revisions
from tests.documents import picture

pytestmark = pytest.mark.django_db
UPLOAD = "/lessons/media/upload/"
SVG = '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 9 9"{}><rect width="5"/>{}</svg>'


@pytest.fixture
def author(as_user, instructor):
    return as_user(instructor)


@pytest.fixture
def upload(author):
    def upload(data, name="Board.PNG", kind="picture"):
        return author.post(UPLOAD, {"file": SimpleUploadedFile(name, data), "kind": kind}).json()

    return upload


def test_a_photo_is_turned_upright_scaled_down_and_loses_what_is_not_pixels(upload, author):
    exif = Image.Exif()
    exif[0x0112], exif[0x010F] = 6, "Secret camera"  # orientation, maker
    name = upload(picture("JPEG", (2400, 900), exif=exif) + b"<?php hidden", "My Bóard.png")["name"]
    assert name.startswith("my-board-") and name.endswith(".jpg")
    answer = author.get(f"/media/{name}")
    assert Image.open(io.BytesIO(answer.content)).size == (900, 2400)
    assert b"Secret" not in answer.content and b"hidden" not in answer.content
    assert (answer["Content-Type"], answer["X-Content-Type-Options"]) == ("image/jpeg", "nosniff")
    assert pictures.encoded(picture(size=(4000, 10))).width == 2000
    entry = Entry.objects.get(object_repr=name)
    assert entry.actor.username == "ines" and "data" not in entry.changes_dict


@pytest.mark.parametrize(
    ("kind", "mode", "colour", "pixel"),
    [
        ("PNG", "RGBA", (0, 0, 0, 0), (0, 0, 0, 0)),
        ("PNG", "I;16", 128 * 257, (128, 128, 128)),
        ("JPEG", "CMYK", (0, 0, 0, 0), (255, 255, 255)),
        ("TIFF", "1", 1, (255, 255, 255)),
        *((kind, "RGB", "white", (255, 255, 255)) for kind in ("GIF", "BMP", "WEBP", "AVIF")),
    ],
)
def test_pictures_of_every_kind_keep_their_colours(kind, mode, colour, pixel):
    made = pictures.encoded(picture(kind, mode=mode, colour=colour))
    assert Image.open(io.BytesIO(made.data)).getpixel((1, 1)) == pixel


def test_an_animation_keeps_moving():
    more = [Image.new("RGB", (60, 40), "red")]
    made = pictures.encoded(picture("GIF", save_all=True, append_images=more, loop=0))
    assert Image.open(io.BytesIO(made.data)).n_frames == 2


def test_a_drawing_loses_its_scripts_and_could_not_run_any(upload, author):
    name = upload(SVG.format(' onload="alert(1)"', "<script>alert(2)</script>").encode())["name"]
    answer = author.get(f"/media/{name}")
    assert b"rect" in answer.content and b"alert" not in answer.content
    assert answer["Content-Security-Policy"].startswith("default-src 'none'")
    assert answer["Content-Security-Policy"].endswith("sandbox")


def test_an_attachment_is_downloaded_and_never_shown(upload, author):
    name = upload(b"<script>alert(1)</script>", "Week 1.TXT", "file")["name"]
    assert upload(b"<script>alert(1)</script>", "Week 1.TXT", "file")["name"] == name
    answer = author.get(f"/media/{name}")
    assert answer["Content-Disposition"] == 'attachment; filename="week-1.txt"'
    assert answer["Content-Type"] == "application/octet-stream"
    assert author.get("/media/week-1.txt").status_code == 404


@pytest.mark.parametrize(
    ("data", "name", "said"),
    [
        (b"<html>", "a.png", "not a picture"),
        (b"\0\0\0\x18ftypheic" + bytes(40), "a.jpg", "HEIC"),
        (picture()[:60], "a.png", "damaged"),
        (picture(size=(9000, 9000), mode="1", colour=0), "a.png", "million pixels"),
        (b'<!DOCTYPE svg [<!ENTITY a "b">]>' + SVG.format("", "&a;").encode(), "a.svg", "entities"),
        (b"<html>", "a.html", "cannot be attached"),
        (b"MZ", "a.pdf", "something else"),
        (b"", "a.txt", "empty"),
    ],
    ids=lambda one: one if isinstance(one, str) else "",
)
def test_a_file_that_cannot_be_used_is_refused_with_the_cause(upload, data, name, said):
    assert said in upload(data, name, "file")["text"]
    assert not MediaFile.objects.exists()


def test_a_file_has_a_limit(upload, monkeypatch):
    monkeypatch.setattr(store, "BYTES_MAX", 10)
    assert "up to 20 MB" in upload(picture())["text"]


@pytest.mark.quick
def test_only_those_who_write_lessons_upload_or_see_the_names(client, as_user, alice, person):
    for visitor in (client, as_user(alice), as_user(person("sam", is_staff=True))):
        for address in (UPLOAD, "/lessons/document/upload/"):
            file = SimpleUploadedFile("a.png", picture())
            assert visitor.post(address, {"file": file}).status_code == 403
        assert visitor.get("/lessons/9.1/names/").status_code == 403
    assert not MediaFile.objects.exists()


@pytest.mark.quick
def test_a_lesson_shows_pictures_attachments_and_videos(client, lesson_source):
    board, slides = store.picture(picture()), store.attachment(b"%PDF-1.7", "slides.pdf")
    extra = (
        f'\n![A \\[red\\] "board"](media:{board} "The *first* design")\n\n'
        f"See ![a dot](media:{board}), [the slides](media:{slides}) and "
        "[the talk](video:https://videos.example/watch?v=1).\n"
    )
    revisions.take_file(lesson_source(extra=extra))
    page = client.get("/lessons/9.1/").content.decode()
    assert f'<img src="/media/{board}" alt="A [red] &quot;board&quot;" width="60"' in page
    assert "<b>Figure 1.</b> <div>The <em>first</em> design</div>" in page
    assert f'<img src="/media/{board}" alt="a dot">' in page
    assert f'href="/media/{slides}" class="attachment"' in page
    assert 'href="https://videos.example/watch?v=1" class="video"' in page


def test_a_missing_file_is_an_error_and_a_missing_description_a_warning(lesson, lesson_source):
    extra = f"\n![](media:{store.picture(picture())})\n\nSee\n[this](media:gone.pdf).\n"
    checked = checklist.check_lesson(lesson, lesson_source(extra=extra))
    assert [(one.line, one.what) for one in checked.errors] == [
        (20, "There is no file 'gone.pdf'.")
    ]
    assert [one.line for one in checked.warnings if "alternative text" in one.what] == [17]


def content(*arguments, folder):
    call_command("content", *arguments, folder=folder, stdout=io.StringIO(), stderr=io.StringIO())


def test_files_travel_with_the_lessons_source_and_a_name_never_changes_its_content(
    tmp_path, lesson_source
):
    there, back = tmp_path / "there", tmp_path / "back"
    (there / "media").mkdir(parents=True)
    back.mkdir()
    (there / "9.1.md").write_text(lesson_source(extra="\n![A board](media:board.jpg)\n"))
    with pytest.raises(CommandError, match="1 problem"):
        content("validate", folder=there)
    (there / "media/board.jpg").write_bytes(picture("JPEG"))
    content("validate", folder=there)
    assert not MediaFile.objects.exists()
    content("import", "--no-posters", folder=there)
    content("export", folder=back)
    assert (back / "media/board.jpg").read_bytes() == picture("JPEG")
    (there / "media/board.jpg").write_bytes(picture("JPEG", colour="red"))
    with pytest.raises(CommandError, match="1 problem"):
        content("import", "--no-posters", folder=there)
    assert store.read("board.jpg") == picture("JPEG") and Lesson.objects.get().published
