"""Searches a class's lists of people, and divides them into pages.

A view searches and sorts the whole list, and only then takes a page of it. The search and the page
are in the query string, which a row's actions carry along, so that they lead back to the same rows.
"""

from collections.abc import Sequence

from django.core.paginator import Page, Paginator
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse

from academy.classes.access import Access
from academy.classes.models import Invitation, Membership

PEOPLE_PER_PAGE = 100
SEARCH_MAX = 100  # characters


def select_page[Row](
    request: HttpRequest, rows: Sequence[Row], parameter: str = "page"
) -> Page[Row]:
    return Paginator(rows, PEOPLE_PER_PAGE).get_page(request.GET.get(parameter))


def read_search(request: HttpRequest) -> str:
    return request.GET.get("q", "").strip()[:SEARCH_MAX]


def is_found(person: Membership | Invitation, search: str, may: Access) -> bool:
    """Only instructors see addresses, so only they can search them."""
    if not search:
        return True
    if isinstance(person, Membership):
        username, email = person.user.username, person.contact_email
    else:
        username, email = person.username, person.email
    details = (person.name, username, person.student_number, email if may.manage else "")
    return search.casefold() in " ".join([*details, *person.first_and_last]).casefold()


def return_to_list(request: HttpRequest, view: str, pk: int) -> HttpResponse:
    return redirect(reverse(view, args=[pk], query=request.GET))
