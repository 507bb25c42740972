from django.urls import include, path
from django.views.generic import RedirectView

from academy.oncall import views
from academy.oncall.nights import views as nights
from labs.studio.incidents.files import OWN_SHOP

app_name = "oncall"

of_a_shift = [
    path("", views.show_shift, name="shift"),
    path("act/", views.act, name="act"),
    path("post-mortem/", views.write_post_mortem, name="post_mortem"),
    path("leave/", views.leave_judging, name="leave"),
    path("watch/", views.watch, name="watch"),
]

urlpatterns = [
    path("on-call/", RedirectView.as_view(url="/practice/incidents/"), name="incidents"),
    path("on-call/start/", views.start, name="start"),
    path(f"on-call/incidents/{OWN_SHOP}/", nights.show_nights, name="nights"),
    path(f"on-call/incidents/{OWN_SHOP}/search/", nights.search, name="search"),
    path("on-call/incidents/<slug:slug>/", views.show_incident, name="incident"),
    path("on-call/<uuid:id>/", include(of_a_shift)),
    path("on-call/<uuid:id>/end/", nights.end_shift, name="end"),
    path("on-call/<uuid:id>/repair/", nights.show_repair, name="repair"),
    path("on-call/<uuid:id>/accept/", nights.accept_risk, name="accept"),
    path("attempts/<uuid:pk>/on-call/<uuid:id>/", include(of_a_shift)),
    path("attempts/<uuid:pk>/<int:slot>/on-call/", views.open_answer, name="answer"),
]
