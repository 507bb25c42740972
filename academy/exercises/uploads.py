"""Code that arrives as files, from the exercise's page or from `exercise submit`."""

from contextlib import suppress

from allauth.core import ratelimit
from django.http import HttpRequest
from redis.exceptions import RedisError

from academy.accounts.models import User
from academy.exercises import modules, tokens, versions
from academy.exercises.models import Version
from academy.exercises.workspaces import Workspace
from academy.site.refusals import Refused
from labs.exercises import program_files
from labs.exercises.stdin_programs import explain_stdin_program, find_stdin_line
from labs.sandbox.student.protocol import sanitized
from labs.users import AnyUser, require_user
from lessons.questions.programs import name_module

NEEDS_AN_ACCOUNT = "Log in or sign up to upload a module."
TOO_OFTEN = "You have sent files too often. Wait a while."


def has_account(request: HttpRequest, user: AnyUser) -> bool:
    """For `uploaders.UPLOADERS`, as is `has_token`. One person can be many guests."""
    return bool(user.is_authenticated and not user.is_guest)


def has_token(request: HttpRequest, user: User) -> bool:
    return tokens.find(request) is not None


def read_code(request: HttpRequest, workspace: Workspace) -> str:
    """The code in the request's `files`. A module among them is stored. Raises Refused."""
    with suppress(RedisError):  # an answer is stored without Redis too
        if not ratelimit.consume(request, action="upload_code", user=workspace.user):
            raise Refused(TOO_OFTEN)
    sent, paths = request.FILES.getlist("files"), request.POST.getlist("paths")
    # Django drops the folders from a file's name, so the client repeats it, the main file first.
    names = paths if len(paths) == len(sent) else [str(file.name) for file in sent]
    files = [
        (sanitized(name, 255), file.read(program_files.FILE_BYTES_MAX + 1))
        for name, file in zip(names, sent, strict=True)
    ]
    try:
        source, module = program_files.read_all(files, main=paths[0] if paths else "")
    except program_files.UnreadableFile as error:
        raise Refused(str(error)) from error
    if module is None:
        if find_stdin_line(source):
            main = files[0][0] if paths or len(files) == 1 else "node.py"
            raise Refused(explain_stdin_program(workspace.exercise.slug, main))
        return source
    if not modules.is_accepted(workspace.exercise):
        raise Refused("This exercise takes only Python.")
    if not has_account(request, workspace.user):
        raise Refused(NEEDS_AN_ACCOUNT)
    modules.store(require_user(workspace.user), module)
    return name_module(module) + source


def save(workspace: Workspace, source: str) -> Version:
    return versions.save(workspace, source, Version.Kind.UPLOADED)
