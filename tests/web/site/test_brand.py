"""A school's own name and logo."""

import io

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.core.mail import EmailMultiAlternatives
from django.urls import reverse
from PIL import Image

from academy.brand import memory
from academy.brand.logos import make_logo
from academy.brand.memory import brand_memory
from academy.mail.letters import add_brand
from academy.models import Brand
from academy.operations.archive import backup
from academy.site.views import static_page
from lessons.conversion import process
from lessons.conversion.refusal import Refused

NAME, ESCAPED = "Zürich <b>A&M</b>", "Zürich &lt;b&gt;A&amp;M&lt;/b&gt;"
FORM = "/admin/site/brand/upload/"
SVG = (
    '<svg xmlns="http://www.w3.org/2000/svg" xmlns:xlink="http://www.w3.org/1999/xlink" '
    'viewBox="0 0 9 9">%s</svg>'
)


def draw_png(size, mode="RGB"):
    out = io.BytesIO()
    Image.new(mode, size, "red").save(out, "PNG")
    return out.getvalue()


def test_an_administrator_sets_the_name_and_logo_and_takes_them_back(
    as_user, administrator, client
):
    admin = as_user(administrator)
    assert "| Academy</title>" in client.get("/accounts/login/").text
    assert FORM in admin.get(reverse("administration")).text
    file = SimpleUploadedFile("logo.jpg", draw_png((2000, 1000)) + b"<script>")
    saved = admin.post(FORM, {"name": f" {NAME}\n", "logo": file}, follow=True)
    url = Brand.objects.get().logo_url
    for page in saved.text, client.get("/accounts/login/").text, static_page("500.html"):
        assert f"| {ESCAPED}</title>" in page
        assert f"<span>{ESCAPED}</span>" in page
        assert url in page
    logo = client.get(url)
    assert Image.open(io.BytesIO(logo.content)).size == (288, 144)
    assert b"<script>" not in logo.content
    assert Brand._meta.db_table in backup.tables()

    refused = admin.post(FORM, {"name": "Other", "logo": SimpleUploadedFile("a.png", b"<html>")})
    assert "not a picture" in refused.text
    assert Brand.objects.get().name == NAME
    admin.post(FORM, {"name": "Other"})
    assert Brand.objects.get().logo_url == url
    assert "| Academy<" in admin.post(FORM, {"name": "", "removes_logo": "on"}, follow=True).text
    assert client.get(url).status_code == 404


def test_nobody_else_changes_them(as_user, instructor, alice, client):
    for stranger, status in (as_user(instructor), 403), (as_user(alice), 302), (client, 302):
        assert stranger.post(FORM, {"name": NAME}).status_code == status
    assert not Brand.objects.exists()


def test_a_process_asks_the_database_only_every_few_seconds(
    db, django_assert_num_queries, monkeypatch
):
    monkeypatch.setattr(memory, "KEPT_S", 600)
    brand_memory.reload()
    Brand.objects.create(name=NAME)
    with django_assert_num_queries(0):
        assert brand_memory.get().name == "Academy"
    brand_memory.loaded_s -= 601
    assert brand_memory.get().name == NAME


@pytest.mark.parametrize(("colour", "background"), [("navy", (255,) * 3), ("white", (36, 40, 44))])
def test_a_transparent_logo_gets_a_background_that_shows_it(colour, background):
    svg = SVG % f'<script>alert(1)</script><circle cx="4" cy="4" r="3" fill="{colour}"/>'
    logo = Image.open(io.BytesIO(process.run(make_logo, svg.encode())))
    assert logo.getpixel((0, 0)) == background != logo.getpixel((80, 80))


def test_a_drawing_cannot_show_a_file_of_the_server(tmp_path):
    (secret := tmp_path / "secret.png").write_bytes(draw_png((9, 9)))
    with pytest.raises(Refused, match="blank"):
        process.run(
            make_logo, (SVG % f'<image width="9" height="9" xlink:href="{secret}"/>').encode()
        )


def test_a_huge_picture_is_refused():
    with pytest.raises(Refused, match="million pixels"):
        make_logo(draw_png((9000, 9000), "1"))


def test_mail_has_the_name_and_logo(settings):
    settings.SITE_URL = "https://learn.example.org"
    plain = add_brand(EmailMultiAlternatives("Hi", "<i>Hello", "site@example.org"))
    assert (plain.body, plain.from_email, plain.alternatives) == (
        "<i>Hello",
        "site@example.org",
        [],
    )
    brand_memory.last = Brand(name="A&M, Texas", logo_digest="abc")
    mail = add_brand(plain)
    assert mail.message()["From"] == '"A&M, Texas" <site@example.org>'
    assert mail.body.endswith("-- \nA&M, Texas\n")
    [(html, _)] = mail.alternatives
    assert 'src="https://learn.example.org/logo.png?v=abc"' in html
    assert "&lt;i&gt;Hello" in html


def test_no_title_has_the_default_name_written_into_it(root):
    templates = (root / "templates").rglob("*.html")
    assert [file.name for file in templates if "| Academy" in file.read_text()] == []
