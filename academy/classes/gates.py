"""The gates of a class's pages. Each finds the class and says in its name what the asker must be.

To a stranger a class does not exist (404), and a member who lacks the right is refused (403). An
administrator passes as an instructor, except where a gate asks for a member. `access` has the
table of rights.
"""

from django.core.exceptions import PermissionDenied
from django.http import Http404, HttpRequest
from django.shortcuts import get_object_or_404

from academy.classes.access import Access, access
from academy.classes.models import SchoolClass


def require_member_or_admin(request: HttpRequest, pk: int) -> tuple[SchoolClass, Access]:
    school_class = get_object_or_404(SchoolClass, pk=pk)
    may = access(request.user, school_class)
    if not may.see:
        raise Http404("This class does not exist, or you are not in it.")
    return school_class, may


def require_member(request: HttpRequest, pk: int) -> tuple[SchoolClass, Access]:
    school_class, may = require_member_or_admin(request, pk)
    if not may.role:
        raise PermissionDenied("This is only for the members of the class.")
    return school_class, may


def require_staff(request: HttpRequest, pk: int) -> tuple[SchoolClass, Access]:
    school_class, may = require_member_or_admin(request, pk)
    if not may.roster:
        raise PermissionDenied("This is only for the staff of the class.")
    return school_class, may


def require_staff_of_open_class(request: HttpRequest, pk: int) -> tuple[SchoolClass, Access]:
    school_class, may = require_staff(request, pk)
    return check_open(school_class), may


def require_staff_member_of_open_class(request: HttpRequest, pk: int) -> SchoolClass:
    """For lectures and students' runs, which an administrator has no business with."""
    school_class, may = require_member_or_admin(request, pk)
    if not may.runs:
        raise PermissionDenied("This is only for the staff of a class that is not archived.")
    return school_class


def require_instructor(request: HttpRequest, pk: int) -> SchoolClass:
    school_class, may = require_member_or_admin(request, pk)
    if not may.manage:
        raise PermissionDenied("This is only for the instructors of the class.")
    return school_class


def require_instructor_of_open_class(request: HttpRequest, pk: int) -> SchoolClass:
    return check_open(require_instructor(request, pk))


def check_open(school_class: SchoolClass) -> SchoolClass:
    if school_class.archived:
        raise Http404("This class is archived. Unarchive it to change it.")
    return school_class
