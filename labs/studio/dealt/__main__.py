"""Certifies each brief whose certificate is missing or outdated, and stores it at once, so the
command can be stopped and started again.
"""

import sys

from labs.studio.dealt import pools
from labs.studio.dealt.certification import NotCertified, certify
from labs.studio.dealt.traits import DEALT_TRAITS


def certify_outdated() -> int:
    """Returns the number of briefs that failed."""
    stored = (one for one in pools.list_instances() if one.traits in DEALT_TRAITS)
    current = {one.traits: one for one in stored if one.is_current}
    for traits in sorted(set(DEALT_TRAITS) - set(current), key=lambda one: one.number):
        try:
            current[traits] = certify(traits)
            result = f"${current[traits].budget_dollars}"
        except NotCertified as error:
            result = str(error)
        pools.write_instances(current.values())
        sys.stdout.write(f"{len(current)} of {len(DEALT_TRAITS)}: {' '.join(traits)}: {result}\n")
        sys.stdout.flush()
    return len(DEALT_TRAITS) - len(current)


if __name__ == "__main__":
    sys.exit(bool(certify_outdated()))
