"""Feedback for the likely wrong predictions about sessions and IAM policies."""

from collections.abc import Sequence

from labs.catalog.identity import iam, sso
from labs.catalog.identity.names import S
from labs.engine.measures import Mistakes


def explain_lockout(sessions: Sequence[tuple[int, int]], disabled_us: int) -> Mistakes:
    """`sessions` are pairs of a start and an end."""
    yield 0, "The applications are not told, and do not ask the provider again during a session."
    from_us, until_us = max(sessions, key=lambda session: session[1])
    yield (
        until_us / S,
        "That is a time in the run. Count from the moment when the account is disabled.",
    )
    yield (
        (until_us - from_us) / S,
        "That is a whole session, but part of it has passed when the account is disabled.",
    )
    for _, end_us in sessions:
        yield (
            (end_us - disabled_us) / S,
            "One session ends then, but another application still lets him in.",
        )
    yield (
        (from_us + sso.TOKEN_US - disabled_us) / S,
        "That is when an ID token expires, but it is checked only at the login.",
    )


def count_allowed(policy: Sequence[iam.Statement]) -> int:
    return sum(iam.evaluate(policy, *call)[0] == iam.ALLOWED for call in iam.CALLS)


def explain_allowed(policy: Sequence[iam.Statement]) -> Mistakes:
    allows = [statement for statement in policy if statement.effect == "Allow"]
    denials = [statement for statement in policy if statement.effect == "Deny"]
    yield count_allowed(allows), "That many calls match an Allow, but a matching Deny overrides it."
    with_buckets = [
        iam.Statement("Allow", allow.action, allow.resource.replace("/*", "*")) for allow in allows
    ]
    yield (
        count_allowed(with_buckets + denials),
        "A pattern that ends in /* matches the objects in a bucket, but not the bucket itself.",
    )
    yield (
        count_allowed([iam.Statement("Allow", "*", "*"), *denials]),
        "That allows whatever is not denied, but a call that no statement allows is denied too.",
    )
    any_resource = [iam.Statement("Allow", allow.action, "*") for allow in allows]
    yield (
        count_allowed(any_resource + denials),
        "That checks only the actions, but the resource must match too.",
    )
    any_action = [iam.Statement("Allow", "*", allow.resource) for allow in allows]
    yield (
        count_allowed(any_action + denials),
        "That checks only the resources, but the action must match too.",
    )
    yield (
        count_allowed(allows[:1] + denials),
        "That uses only the first Allow, but any Allow statement can admit a call.",
    )
    yield (
        len(allows),
        "That is the number of Allow statements, but one statement can match several calls.",
    )
