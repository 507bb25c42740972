from django.urls import include, path
from django.views.generic import RedirectView

from academy.studio import actions, board, gallery_views, previews, views, watching, workspaces
from academy.studio.chapters import views as chapters
from academy.studio.clients import views as clients
from academy.studio.limits import views as limits
from labs.studio.dealt.pools import PRACTICE_SLUG

app_name = "studio"

to_chapter = RedirectView.as_view(pattern_name="studio:brief")  # for links that people hold

reading = [
    path("run/", board.run),
    path("player/", board.player),
    path("copy/", actions.copy),
    path("export/", actions.export),
]
changing = [
    path("save/", board.save),
    path("estimate/", actions.estimate),
    path("judge/", actions.judge),
    path("moves/", actions.show_moves, name="moves"),
    path("judgement/", views.judgement),
    path("limits/", limits.limits),
    path("watch/", watching.of_design),
    path("change/", clients.change),
    path("decision/", clients.decision),
    path("name/", actions.rename),
    path("share/", actions.share),
    path("exhibit/", actions.exhibit),
    path("delete/", actions.delete),
]

urlpatterns = [
    path("studio/", RedirectView.as_view(url="/practice/briefs/"), name="studio"),
    path(f"studio/briefs/{PRACTICE_SLUG}/", clients.opening, name="client"),
    path("studio/briefs/<slug:slug>/", views.brief, name="brief"),
    path("studio/dealt/", previews.dealt, name="dealt"),
    path("studio/shop/", chapters.overview, name="shop"),
    path("studio/shop/document/", chapters.document, name="document"),
    path("studio/shop/<slug:slug>/compare/", chapters.compare, name="compare"),
    path("studio/shop/<slug:slug>/limits/", to_chapter, name="limits"),
    path("studio/import/", actions.import_file, name="import"),
    path("studio/designs/", actions.create, name="create"),
    path(
        "studio/designs/<uuid:id>/",
        include([path("", views.design, name="design"), *reading, *changing]),
        {"opened": workspaces.own},
    ),
    path(
        "studio/shared/<str:key>/",
        include([path("", views.design, name="shared"), *reading]),
        {"opened": workspaces.shared},
    ),
    path(
        "studio/answers/<uuid:attempt>/<int:slot>/",
        include([path("", views.design, name="handed_in"), *reading]),
        {"opened": workspaces.handed_in},
    ),
    path("attempts/<uuid:pk>/<int:slot>/design/", views.answer, name="answer"),
    path(
        "attempts/<uuid:pk>/<int:slot>/design/save/",
        board.save,
        {"opened": workspaces.own_answer},
        name="save_answer",
    ),
    path("attempts/<uuid:pk>/<int:slot>/design/watch/", watching.of_answer, name="watch_answer"),
    path("classes/<int:pk>/gallery/", gallery_views.galleries, name="galleries"),
    path("classes/<int:pk>/gallery/<slug:slug>/", gallery_views.gallery, name="gallery"),
    path("classes/<int:pk>/gallery/<slug:slug>/pair/", gallery_views.pair, name="pair"),
    path("classes/<int:pk>/exhibits/<uuid:id>/", gallery_views.change_exhibit, name="exhibit"),
]
