"""Checks who may attend a class's lectures, and who may give them."""

from django.core.exceptions import PermissionDenied
from django.http import HttpRequest

from academy.classes.access import Access
from academy.classes.models import SchoolClass
from academy.classes.views import seen


def require_member(request: HttpRequest, pk: int) -> tuple[SchoolClass, Access]:
    school_class, may = seen(request, pk)
    if not may.role:
        raise PermissionDenied("Only the members of a class attend its lectures.")
    return school_class, may


def taught(request: HttpRequest, pk: int) -> SchoolClass:
    school_class, may = seen(request, pk)
    if not may.runs:
        raise PermissionDenied("Only the staff of a class that is not archived can present to it.")
    return school_class
