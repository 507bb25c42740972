"""Who may do what with a run. One table, asked by every view, socket and command; who is in none of
its rows may do nothing.

| who                       | view | act | manage (name, share, export, delete) |
|---------------------------|------|-----|--------------------------------------|
| owner                     | yes  | yes | yes                                  |
| owner, of a shared copy   | yes  | no  | yes                                  |
| holder of the share link  | yes  | no  | no                                   |
| staff of the owner's class| yes  | no  | no                                   |
| a class, in its lecture   | yes  | no  | no                                   |
| anybody else              | no   | no  | no                                   |

Who is staff of which class is the site's to know; the labs, which may not import it, ask the
hook `is_spectator`. It reads the database, so `rights` does too, except where `held` answers
already.

Who may view a run may take a copy, which is then their own. A shared copy never changes: a link
shows tomorrow what it showed today.
"""

import secrets
from dataclasses import dataclass

from labs.hooks import Hook
from labs.models import Run
from labs.users import AnyUser, User


@dataclass(frozen=True, slots=True, kw_only=True)
class Rights:
    view: bool = False
    act: bool = False
    manage: bool = False


def rights(user: AnyUser, run: Run, key: str = "") -> Rights:
    """What `user` may do with `run`, holding the share key `key` ("" for none)."""
    return held(user, run, key) or (Rights(view=True) if may_watch(user, run) else Rights())


def held(user: AnyUser, run: Run, key: str = "") -> Rights | None:
    """What an owner or the holder of a link may do; None for everybody else. Asks no database."""
    if user.is_authenticated and user.is_active and run.owner_id == user.pk:
        return Rights(view=True, act=not run.shared, manage=True)
    if run.share_key and key and secrets.compare_digest(run.share_key.encode(), key.encode()):
        return Rights(view=True)
    return None


@Hook
def why_no_sharing(run: Run) -> str:
    """Why nobody may pass a run on now, as the site says; nothing where its owner may."""
    raise NotImplementedError


@Hook
def is_spectator(user: User, run: Run) -> bool:
    """Whether a class lets the user watch the run, as its staff or in its lecture."""
    raise NotImplementedError


def may_watch(user: AnyUser, run: Run) -> bool:
    """Whether the site says that `user` may look on."""
    return user.is_authenticated and is_spectator(user, run)
