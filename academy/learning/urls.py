from django.urls import path

from academy.learning import views
from academy.learning.finals import views as finals
from academy.learning.sharing import views as sharing
from academy.studio import board

app_name = "learning"

urlpatterns = [
    path("", views.show_progress, name="path"),
    path("next/", views.next_step, name="next"),
    path("routes/", views.routes, name="routes"),
    path("class/", views.choose_class, name="choose_class"),
    path("end/", finals.show_end, name="end"),
    path("end/final/", finals.begin_final, name="final"),
    path("share/", sharing.show_choices, name="showcase"),
    path("end/share/", sharing.share_work, name="share"),
    path("end/revoke/", sharing.revoke_link, name="revoke"),
    path("shared/<slug:key>/", sharing.show_shared, name="shared"),
    path("shared/<slug:key>/run/", board.run, {"opened": sharing.open_shop}),
    path("shared/<slug:key>/player/", board.player, {"opened": sharing.open_shop}),
    path("review/", views.review, name="review"),
    path("review/<uuid:pk>/", views.retry, name="retry"),
]
