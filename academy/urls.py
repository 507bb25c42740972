from django.contrib import admin
from django.urls import include, path

from academy.brand.views import edit_brand
from academy.learning import practice, topic_views
from academy.learning import views as learning
from academy.site.dashboard import show_administration

admin.autodiscover()

urlpatterns = [
    path("", include("academy.quizzes.urls")),  # first, because most requests of an exam are saves
    path("admin/site/", admin.site.admin_view(show_administration), name="administration"),
    path("admin/site/brand/upload/", admin.site.admin_view(edit_brand), name="brand"),
    path("admin/", admin.site.urls),
    path("accounts/", include("academy.accounts.urls")),
    path("accounts/data/", include("academy.privacy.urls")),
    path("classes/", include("academy.classes.urls")),
    path("classes/", include("academy.quizzes.regrades.urls")),
    path("classes/", include("academy.quiz_management.urls")),
    path("classes/", include("academy.exams.invigilation.urls")),
    path("classes/", include("academy.insight.urls")),
    path("classes/", include("academy.planning.urls")),
    path("classes/", include("academy.grants.urls")),
    path("classes/", include("academy.exams.urls")),
    path("classes/", include("academy.lectures.urls")),
    path("classes/", include("academy.privacy.class_deletion.urls")),
    path("classes/", include("academy.student_view.urls")),
    path("classes/", include("academy.class_progress.urls")),
    path("classes/", include("academy.sample_class.urls")),
    path("bank/", include("academy.question_bank.urls")),
    path("calendar/", include("academy.calendars.urls")),
    path("", include("academy.lti.urls")),
    path("", include("academy.mail.urls")),
    path("", include("academy.help_requests.urls")),
    path("form-drafts/", include("academy.form_drafts.urls")),
    path("manual/", include("academy.manual.urls")),
    path("", include("academy.monitoring.urls")),
    path("", learning.home, name="home"),
    path("start/", learning.start, name="start"),
    path("progress/", learning.show_progress, name="progress"),
    path("practice/", practice.show_practice, name="practice"),
    path("practice/<slug:kind>/", practice.show_practice, name="practice"),
    path("topics/<slug:slug>/", topic_views.show_topic, name="topic"),
    path("topics/<slug:slug>/review/", topic_views.begin_topic_review, name="topic_review"),
    path("path/", include("academy.learning.urls")),
    path("", include("academy.site.urls")),
    path("", include("academy.exercises.urls")),
    path("", include("academy.studio.urls")),
    path("", include("academy.oncall.urls")),
    path("", include("academy.gradebook.urls")),
    path("", include("academy.handouts.urls")),
    path("", include("lessons.urls")),
    path("", include("labs.urls")),
]

handler400 = "academy.site.views.bad_request"
handler403 = "academy.site.views.forbidden"
handler404 = "academy.site.views.not_found"
handler500 = "academy.site.views.server_error"
