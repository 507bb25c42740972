from django.urls import path

from academy.classes import (
    door_views,
    invitation_views,
    roster_views,
    section_views,
    staff_views,
    views,
)

app_name = "classes"

urlpatterns = [
    path("", views.class_list, name="classes"),
    path("join/", views.join, name="join"),
    path("invited/<str:token>/", views.invited, name="invited"),
    path("new/", staff_views.open_class, name="new"),
    path("<int:pk>/", views.school_class, name="class"),
    path("<int:pk>/people/", staff_views.people, name="people"),
    path("<int:pk>/answer/", views.answer, name="answer"),
    path("<int:pk>/leave/", views.leave, name="leave"),
    path("<int:pk>/settings/", staff_views.settings, name="settings"),
    path("<int:pk>/code/", staff_views.code, name="code"),
    path("<int:pk>/door/", door_views.set_door, name="door"),
    path("<int:pk>/waiting/let-in/", door_views.let_in, name="let_in"),
    path("<int:pk>/waiting/<int:join_request>/decline/", door_views.decline, name="decline"),
    path("<int:pk>/waiting/withdraw/", door_views.withdraw, name="stop_waiting"),
    path("<int:pk>/deleted/dismiss/", door_views.note_deletions, name="note_deletions"),
    path("<int:pk>/archive/", staff_views.archive, name="archive"),
    path("<int:pk>/members/", staff_views.add_member, name="add_member"),
    path("<int:pk>/members/<int:enrolment>/", staff_views.change_member, name="change_member"),
    path("<int:pk>/members/<int:enrolment>/name/", staff_views.rename_member, name="rename_member"),
    path("<int:pk>/members/<int:enrolment>/runs/", staff_views.student_runs, name="student_runs"),
    path("<int:pk>/members/<int:enrolment>/details/", staff_views.details, name="details"),
    path("<int:pk>/sections/", section_views.section_list, name="sections"),
    path("<int:pk>/sections/<int:section>/", section_views.section, name="section"),
    path("<int:pk>/sections/<int:section>/students/", section_views.move, name="move"),
    path("<int:pk>/sections/<int:section>/delete/", section_views.delete, name="delete_section"),
    path("<int:pk>/roster/", roster_views.upload, name="roster"),
    path("<int:pk>/roster.csv", roster_views.export, name="export"),
    path("<int:pk>/invitations.csv", invitation_views.export, name="export_links"),
    path("<int:pk>/invitations/links/", invitation_views.links, name="links"),
    path("<int:pk>/invitations/match/", invitation_views.match, name="match"),
    path("<int:pk>/invitations/<int:invitation>/", invitation_views.who, name="who"),
    path(
        "<int:pk>/invitations/<int:invitation>/withdraw/",
        invitation_views.withdraw,
        name="withdraw",
    ),
]
