from functools import partial
from typing import Any, cast

from django.contrib import admin
from django.core.exceptions import PermissionDenied
from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse
from django.urls import URLPattern, path, reverse
from django.utils.html import format_html
from unfold.admin import ModelAdmin
from unfold.decorators import display

from labs.users import LoggedInRequest
from lessons.access import rights
from lessons.authoring import (
    admin_pages,
    audience,
    course,
    creation,
    downloads,
    editor,
    history,
    presence,
    withdrawal,
)
from lessons.authoring import conflicts as file_conflicts
from lessons.course.outlines import list_cut_short
from lessons.media.access import list_private_files
from lessons.models import FileFault, Lesson, LessonRevision, MediaFile, Question


class NeverMade(ModelAdmin):
    """Revisions come from files and edits; they are neither added nor deleted by hand, and lessons
    are withdrawn.
    """

    def has_add_permission(self, request: HttpRequest) -> bool:
        return False

    def has_delete_permission(self, request: HttpRequest, obj: Any = None) -> bool:
        return False


@admin.register(Lesson)
class LessonAdmin(NeverMade):
    list_display = ["number", "title", "shown", "audience", "origin", "waiting"]
    list_display_links = ["number", "title"]
    list_select_related = ["published", "pending"]
    search_fields = ["number", "title"]
    list_before_template = "admin/lessons/conflicts.html"  # type: ignore[assignment]

    @admin.display(description="revision")
    def shown(self, lesson: Lesson) -> str:
        return (
            f"r{lesson.published.n}"
            if lesson.published
            else "withdrawn"
            if lesson.withdrawn_id
            else "not published"
        )

    @admin.display(description="origin")
    def origin(self, lesson: Lesson) -> str:
        return lesson.published.get_origin_display() if lesson.published else ""

    @display(
        description="course file", label={"waits for a choice": "warning", "no conflict": "success"}
    )
    def waiting(self, lesson: Lesson) -> str:
        return "waits for a choice" if lesson.pending_id else "no conflict"

    def has_add_permission(self, request: HttpRequest) -> bool:
        return rights.may_write(request.user)

    def add_view(
        self, request: HttpRequest, form_url: str = "", extra_context: Any = None
    ) -> HttpResponse:
        return creation.start_lesson(self, cast(LoggedInRequest, request))

    def changelist_view(self, request: HttpRequest, extra_context: Any = None) -> HttpResponse:
        return super().changelist_view(request, (extra_context or {}) | conflicts(request))

    def change_view(
        self, request: HttpRequest, object_id: str, form_url: str = "", extra_context: Any = None
    ) -> HttpResponse:
        return self.of_lesson(request, object_id, editor.edit_lesson)

    def of_lesson(self, request: HttpRequest, pk: Any, view: Any) -> HttpResponse:
        lesson = admin_pages.get_lesson_or_404(pk if str(pk).isdigit() else 0)
        if not self.has_view_permission(request, lesson):
            raise PermissionDenied
        return view(self, request, lesson)

    def get_urls(self) -> list[URLPattern]:
        def page(name: str, view: Any) -> URLPattern:
            def answer(request: HttpRequest, pk: int) -> HttpResponse:
                return self.of_lesson(request, pk, view)

            return path(
                f"<int:pk>/{name}/",
                self.admin_site.admin_view(answer),
                name=f"lessons_lesson_{name}",
            )

        def beat(admin: Any, request: HttpRequest, lesson: Lesson) -> HttpResponse:
            return presence.receive_heartbeat(request, lesson)

        own = [
            page("choose", file_conflicts.show_conflict),
            page("revisions", history.show_history),
            page("beat", beat),
            page("audience", audience.choose_audience),
        ]
        own += [
            page("withdraw", withdrawal.show_withdrawal),
            page("text", downloads.download_lesson),
        ]
        own += [
            path(
                f"{name}/",
                self.admin_site.admin_view(partial(view, self)),
                name=f"lessons_lesson_{name}",
            )
            for name, view in (("course", course.manage_course), ("upload", creation.start_lesson))
        ]
        return [*own, *super().get_urls()]


@admin.register(LessonRevision)
class LessonRevisionAdmin(NeverMade):
    list_display = ["__str__", "origin", "author", "note", "created_at"]
    list_filter = ["origin", "lesson"]
    list_select_related = ["lesson", "author"]
    readonly_fields = ["lesson", "n", "origin", "author", "note", "created_at", "sha256", "source"]

    def has_change_permission(self, request: HttpRequest, obj: Any = None) -> bool:
        return False


@admin.register(MediaFile)
class MediaFileAdmin(NeverMade):
    """Files come from the editor. An administrator can delete one that should not be there."""

    list_display = ["name", "size_bytes", "created_at", "address"]
    readonly_fields = fields = ("name", "address", "size_bytes", "created_at", "used_in")
    search_fields = ["name"]

    def changelist_view(self, request: HttpRequest, extra_context: Any = None) -> HttpResponse:
        return super().changelist_view(request, {"title": "Pictures and files"})

    def get_queryset(self, request: HttpRequest) -> QuerySet[MediaFile]:
        return MediaFile.objects.defer("data").exclude(name__in=list_private_files(request.user))

    @admin.display(description="file")
    def address(self, file: MediaFile) -> str:
        return format_html('<a href="{}">Open</a>', reverse("media", args=[file.name]))

    @admin.display(description="used in")
    def used_in(self, file: MediaFile) -> str:
        using = LessonRevision.objects.filter(source__contains=f"media:{file.name}")
        places = [str(revision) for revision in using.select_related("lesson").defer("source")]
        alone = Question.objects.filter(stands_alone=True)
        if alone.filter(versions__source__contains=f"media:{file.name}").exists():
            places.append("the question bank")
        return ", ".join(places) or "no revision"

    def has_view_permission(self, request: HttpRequest, obj: Any = None) -> bool:
        return rights.may_write(request.user)

    def has_change_permission(self, request: HttpRequest, obj: Any = None) -> bool:
        return False

    def has_delete_permission(self, request: HttpRequest, obj: Any = None) -> bool:
        return bool(request.user.is_superuser)


def conflicts(request: HttpRequest) -> dict[str, Any]:
    """For the banner: course files that cannot be read, lessons that readers see only in part,
    and lessons whose file changed after an instructor had edited them.
    """
    if not request.user.has_perm("lessons.view_lesson"):
        return {"lessons_in_conflict": [], "file_faults": []}
    waiting = (
        Lesson.objects.exclude(pending=None)
        .exclude(published=None)
        .select_related("pending", "published")
    )
    faults = {
        "file_faults": list(FileFault.objects.all()),
        "may_write_lessons": rights.may_write(request.user),
    }
    return faults | {"lessons_in_conflict": list(waiting), "lessons_cut_short": list_cut_short()}
