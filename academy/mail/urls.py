from django.urls import path

from academy.mail import views

app_name = "mail"

urlpatterns = [
    path("accounts/mail/", views.preferences, name="preferences"),
    path("accounts/password/mail/", views.reset, name="reset"),
    path("classes/<int:pk>/announcements/", views.announcements, name="announcements"),
    path("classes/<int:pk>/invitations/mail/", views.invitations, name="invitations"),
    path("classes/<int:pk>/own-link/", views.mail_own_link, name="own_link"),
]
