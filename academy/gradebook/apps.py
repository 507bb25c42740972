from django.apps import AppConfig
from django.db.models.signals import post_delete, post_save

from academy.classes.signals import created, enrolled, rules_changed
from academy.gradebook.signals import announce_weights
from academy.quizzes.signals import marked, overrides_wanted


class GradebookConfig(AppConfig):
    name = "academy.gradebook"
    verbose_name = "gradebook"

    def ready(self) -> None:
        from academy.gradebook import categories, cell_values  # these need the models

        marked.connect(cell_values.handle_marked)
        overrides_wanted.connect(cell_values.find_overrides)
        created.connect(categories.add_defaults)
        enrolled.connect(cell_values.handle_enrolled)
        rules_changed.connect(cell_values.handle_rules_changed)
        for model in ("Column", "Category", "MissingWorkPolicy"):
            post_save.connect(announce_weights, sender=self.get_model(model))
            post_delete.connect(announce_weights, sender=self.get_model(model))
