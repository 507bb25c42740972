from django.urls import path

from academy.help_requests import author_views, staff_views, views

app_name = "help_requests"

urlpatterns = [
    path("ask/", views.show_thread, name="thread"),
    path("ask/replies/<uuid:pk>/", views.list_replies, name="replies"),
    path("mistakes/", author_views.list_reports, name="reports"),
    path("mistakes/<int:request_id>/", author_views.answer_report, name="report"),
    path("classes/<int:pk>/asked/", views.list_own, name="own"),
    path("classes/<int:pk>/inbox/", staff_views.show_inbox, name="inbox"),
    path("classes/<int:pk>/inbox/<int:request_id>/", staff_views.answer_request, name="reply"),
]
