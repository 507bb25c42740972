"""Answers the login policy's questions about classes."""

from dataclasses import dataclass

from allauth.core.exceptions import ImmediateHttpResponse
from django.db.models import QuerySet
from django.http import HttpRequest
from django.shortcuts import render
from django.urls import Resolver404, resolve

from academy.accounts.models import User
from academy.classes import members
from academy.classes.models import Membership, Role, SchoolClass
from academy.site.refusals import Refused


@dataclass(frozen=True, slots=True, kw_only=True)
class OpenInvitation:
    school_class: SchoolClass
    token: str

    def accept(self, request: HttpRequest, user: User) -> None:
        """A refusal is raised, so that it rolls back the new account."""
        try:
            members.join_by_link(user, self.token)
        except Refused as refused:
            page = render(request, "classes/invited.html", {"refused": refused}, status=410)
            raise ImmediateHttpResponse(page) from refused


def find_invitation(path: str) -> OpenInvitation | None:
    try:
        match = resolve(path)
    except Resolver404:
        return None
    if match.view_name != "classes:invited":
        return None
    token = match.kwargs["token"]
    invitation = members.invitation(token)
    return OpenInvitation(school_class=invitation.school_class, token=token) if invitation else None


def select_staff() -> QuerySet[Membership]:
    return Membership.objects.agreed().exclude(role=Role.STUDENT)
