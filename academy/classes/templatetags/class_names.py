"""The names of people on pages of a class."""

from django import template

from academy.classes.models import SchoolClass
from labs.users import User

register = template.Library()


@register.filter
def in_class(user: User, school_class: SchoolClass) -> str:
    return school_class.name_of(user)
