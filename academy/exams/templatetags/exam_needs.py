from django import template

from academy.exams.needs import list_needs

register = template.Library()
register.simple_tag(list_needs, name="list_exam_needs")
