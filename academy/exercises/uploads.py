"""Code that arrives as files, from the exercise's page or from `exercise submit`."""

from __future__ import annotations

from contextlib import suppress
from typing import Any

from allauth.core import ratelimit
from django.http import HttpRequest
from redis.exceptions import RedisError

from academy.exercises import modules, tokens, versions
from academy.exercises.models import Version
from academy.exercises.workspaces import Workspace
from academy.site.refusals import Refused
from labs.exercises import program_files
from lessons.questions.programs import name_module

NEEDS_AN_ACCOUNT = "Log in or sign up to upload a module."
TOO_OFTEN = "You have sent files too often. Wait a while."


def has_account(request: HttpRequest, user: Any) -> bool:
    """For `uploaders.UPLOADERS`, as is `has_token`. One person can be many guests."""
    return bool(user.is_authenticated and not user.is_guest)


def has_token(request: HttpRequest, user: Any) -> bool:
    return tokens.find(request) is not None


def read_code(request: HttpRequest, workspace: Workspace) -> str:
    """The code in the request's `files`. A module among them is stored. Raises Refused."""
    with suppress(RedisError):  # an answer is stored without Redis too
        if not ratelimit.consume(request, action="upload_code", user=workspace.user):
            raise Refused(TOO_OFTEN)
    size_max = program_files.FILE_BYTES_MAX
    files = [(str(one.name), one.read(size_max + 1)) for one in request.FILES.getlist("files")]
    try:
        source, module = program_files.read_all(files)
    except program_files.UnreadableFile as error:
        raise Refused(str(error)) from error
    if module is None:
        return source
    if not modules.is_accepted(workspace.exercise):
        raise Refused("This exercise takes only Python.")
    if not has_account(request, workspace.user):
        raise Refused(NEEDS_AN_ACCOUNT)
    modules.store(workspace.user, module)
    return name_module(module) + source


def save(workspace: Workspace, source: str) -> Version:
    return versions.save(workspace, source, Version.Kind.UPLOADED)
