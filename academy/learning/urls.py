from django.urls import path

from academy.learning import views
from academy.learning.finals import views as finals

app_name = "learning"

urlpatterns = [
    path("", views.show_progress, name="path"),
    path("next/", views.next_step, name="next"),
    path("routes/", views.routes, name="routes"),
    path("class/", views.choose_class, name="choose_class"),
    path("end/", finals.show_end, name="end"),
    path("end/final/", finals.begin_final, name="final"),
    path("end/share/", finals.share_report, name="share"),
    path("end/revoke/", finals.revoke_link, name="revoke"),
    path("shared/<slug:key>/", finals.show_shared, name="shared"),
    path("review/", views.review, name="review"),
    path("review/<uuid:pk>/", views.retry, name="retry"),
]
