from django.urls import re_path

from academy.handouts import views
from lessons.content.front_matter import NUMBER

urlpatterns = [
    re_path(
        rf"^lessons/(?P<number>{NUMBER.pattern})/handout/$", views.show_handout, name="handout"
    ),
]
