from django.apps import AppConfig


class FormDraftsConfig(AppConfig):
    name = "academy.form_drafts"
