"""A new lesson, from a template, a Word document, notes or its own file; and a file as one's draft
of an existing lesson. Readers see nothing of either.
"""

from collections.abc import Sequence
from pathlib import PurePath
from typing import Any

from django import forms
from django.contrib import messages
from django.db import IntegrityError, transaction
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.template.response import TemplateResponse
from django.urls import reverse
from django.utils import timezone
from django.utils.formats import date_format

from labs.users import LoggedInRequest, User
from lessons.access import rights
from lessons.authoring import drafts, first_texts, import_reports, import_review
from lessons.authoring.admin_pages import build_site_context
from lessons.content import encoding
from lessons.content.front_matter import NOTHING, NUMBER
from lessons.content.text import parse
from lessons.course import modules
from lessons.media import bundles, store
from lessons.models import Audience, Lesson
from lessons.pasting import formats, notes
from lessons.pasting.report import Remark, list_without_places
from lessons.pasting.result import Document

PICTURE_STARTS = (b"\x89PNG", b"\xff\xd8\xff", b"GIF8")
DOCUMENT_SUFFIXES = (".docx", ".doc", ".odt", ".rtf", ".pdf", ".zip", ".ipynb", ".qmd", ".rmd")
# With the formats that are refused, because the refusal tells the way in.
ACCEPTED = (".pdf", ".docx", ".txt", ".html", ".zip", *notes.SUFFIXES, *formats.BY_SUFFIX)
IS_A_PICTURE = "This is a picture. Open its lesson in the editor, and drop it on the text."


def make_audience_field(**more: Any) -> forms.ChoiceField:
    """A lesson is limited unless its author chooses otherwise."""
    return forms.TypedChoiceField(
        label="Who can read it",
        choices=Audience.choices,
        initial=Audience.DATED,
        required=False,
        empty_value=Audience.DATED,
        **more,
    )


def needs_converting(data: bytes, path: PurePath) -> bool:
    """A lesson's own file is never converted, so that its mistakes get their errors."""
    if path.suffix.lower() in (*DOCUMENT_SUFFIXES, ".html", ".htm", *formats.BY_SUFFIX):
        return True
    is_own = NUMBER.fullmatch(path.stem) or bundles.is_lesson(data)
    return path.suffix.lower() in (".txt", *notes.SUFFIXES) and not is_own


class NewForm(forms.Form):
    number = forms.CharField(max_length=5, help_text="As readers see it, such as 8.11.")
    title = forms.CharField(max_length=200)
    audience = make_audience_field(help_text="You can change this later in the editor.")

    def clean_number(self) -> str:
        number: str = self.cleaned_data["number"]
        if not NUMBER.fullmatch(number):
            raise forms.ValidationError(
                f"{number!r} is not the number of a lesson. Expected: two numbers with a "
                "point. Example: 8.11"
            )
        existing = modules.find_lesson(number)
        if existing is not None:
            raise forms.ValidationError(
                f"Lesson {existing} already exists. Expected: a number that is free. Example: "
                f"{modules.find_free_number()}"
            )
        return number

    def write_source(self) -> str:
        number, title = self.cleaned_data["number"], self.cleaned_data["title"]
        is_empty = forms.BooleanField().to_python(self.data.get("empty"))  # the first button
        body = "" if is_empty else first_texts.write_examples(number)
        return first_texts.write_source(number, title, body)


class UploadForm(forms.Form):
    """Finds out which lesson the file is. What else is wrong with its text is shown in the
    editor.
    """

    file = forms.FileField(
        label="Lesson file",
        widget=forms.FileInput(attrs={"accept": ",".join(ACCEPTED)}),
        allow_empty_file=True,
    )
    audience = make_audience_field(help_text="A lesson that exists already keeps its readers.")
    replace = forms.BooleanField(
        label="Put it in the place of my draft of this lesson, if there is one", required=False
    )
    source = number = ""
    report: Sequence[Remark] = ()
    document: Document | None = None  # unless it is a lesson's own file

    def __init__(self, free_number: str, *args: Any) -> None:
        """`free_number` is for documents and notes, which do not say which lesson they are."""
        super().__init__(*args)
        self.fields["audience"].widget.attrs["id"] = "id_file_audience"
        self.number = free_number

    def clean_file(self) -> Any:
        upload = self.cleaned_data["file"]
        data, path = upload.read(store.BYTES_MAX + 1), PurePath(upload.name)
        try:
            store.require_size(data)
            if path.suffix.lower() == ".zip" and (bundle := bundles.unpacked(data)):
                lesson, files = bundle
                self.read_lesson(lesson, path)
                bundles.keep(self.source, files)
            elif needs_converting(data, path):
                self.read_document(data, path)
            else:
                self.read_lesson(data, path)
        except store.Refused as error:
            raise forms.ValidationError(f"{upload.name}: {error}") from error
        return upload

    def read_document(self, data: bytes, path: PurePath) -> None:
        from lessons.authoring import uploads  # Django's setup should not load the HTML parser

        choice, charset = self.data.get("chosen", ""), self.data.get("encoding", "")
        converted = uploads.import_document(
            data, path.name, titled=True, choice=choice, charset=charset
        )
        title = (converted.title or path.stem)[:200]
        source = first_texts.write_source(self.number, title, f"{converted.text}\n")
        if converted.pages:
            self.source = first_texts.mark_pages(source, converted.pages)
        else:
            self.source = first_texts.add_pages(source)
        self.document, self.report = converted, converted.report
        lines_above = self.source.count("\n") - converted.text.count("\n") - 1
        for place in (place for remark in self.report for place in remark["places"]):
            place["line"] += lines_above if place["line"] else 0

    def read_lesson(self, data: bytes, path: PurePath) -> None:
        try:
            self.source, remark = encoding.decode(data, self.data.get("encoding", ""))
        except encoding.Unreadable as error:
            if data.startswith(PICTURE_STARTS):
                raise store.Refused(IS_A_PICTURE) from error
            raise forms.ValidationError(f"{path.name}, {error.problem}") from error
        text, self.report = parse(self.source), list_without_places([remark] if remark else [])
        self.number = text.matter.number if text.matter is not NOTHING else path.stem
        if not NUMBER.fullmatch(self.number):
            raise forms.ValidationError([f"{path.name}, {problem}" for problem in text.problems])


def propose_number(request: HttpRequest) -> str:
    module = request.GET.get("module", "")
    return modules.find_free_number(int(module) if module.isdecimal() and len(module) < 3 else None)


def start_lesson(admin: Any, request: LoggedInRequest) -> HttpResponse:
    rights.require_writer(request)
    number = propose_number(request)
    new_form, upload_form = NewForm(initial={"number": number}), UploadForm(number)
    if request.method == "POST" and "upload" in request.POST:
        upload_form = UploadForm(number, request.POST, request.FILES)
        if upload_form.is_valid() and (lesson := save_upload_as_draft(request, upload_form)):
            return redirect(f"{reverse('admin:lessons_lesson_change', args=[lesson.pk])}?checked")
    elif request.method == "POST":
        new_form = NewForm(request.POST)
        if new_form.is_valid() and (
            lesson := create_lesson(
                *(new_form.cleaned_data[name] for name in ("number", "title", "audience")),
                author=request.user,
            )
        ):
            drafts.save_draft(lesson, request.user, new_form.write_source(), base=0, saves=None)
            return redirect("admin:lessons_lesson_change", lesson.pk)
        if new_form.is_valid():
            new_form.add_error("number", "Somebody has just begun a lesson with this number.")
    context = build_site_context(admin, request, "New lesson") | {
        "begun": new_form,
        "sent": upload_form,
    }
    return TemplateResponse(request, "admin/lessons/new.html", context)


def create_lesson(number: str, title: str, audience: str, *, author: User) -> Lesson | None:
    """Creates a lesson, or returns None if somebody has just taken its number."""
    try:
        with transaction.atomic():
            return Lesson.objects.create(
                number=number,
                order=modules.choose_order(number),
                title=title,
                audience=audience,
                held_by=author,
            )
    except IntegrityError:
        return None


def save_upload_as_draft(request: LoggedInRequest, form: UploadForm) -> Lesson | None:
    """Makes the file the user's draft and returns its lesson, or adds an error to the form and
    returns None.
    """
    lesson = modules.find_lesson(form.number)
    own_draft = drafts.find_draft(lesson, request.user) if lesson is not None else None
    if (
        own_draft is not None
        and own_draft.source != form.source
        and not form.cleaned_data["replace"]
    ):
        when = date_format(timezone.localtime(own_draft.saved_at), "DATETIME_FORMAT")
        form.add_error(
            "replace",
            f"You have a draft of lesson {form.number}, saved {when}. Tick this to put the file "
            f"in its place.",
        )
        return None
    matter = parse(form.source).matter
    title = form.number if matter is NOTHING else matter.title
    lesson = lesson or create_lesson(
        form.number, title, form.cleaned_data["audience"], author=request.user
    )
    if lesson is None:
        form.add_error(
            "file",
            "Somebody has just begun a lesson with this number. Send the file again to make "
            "it your draft.",
        )
        return None
    draft = drafts.save_draft(
        lesson,
        request.user,
        form.source,
        base=lesson.standing.n if lesson.standing else 0,
        saves=None,
    )
    effect = " Readers see no difference." if lesson.published else ""
    messages.success(request, f"The file is your draft of lesson {lesson.number}.{effect}")
    import_reports.store_report(draft, form.report)
    if form.document:
        import_review.record_import(lesson.number, request.user, form.document.omissions)
    return lesson
