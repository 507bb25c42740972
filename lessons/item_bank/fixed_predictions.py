"""The built-in predictions that are known to have a fixed key.

`variant_stock` would find most of them, but a new site may draft an exam before it has. They are
listed by a digest of their runs' settings, so a question that an author changes is surveyed anew.
"""

import json
from hashlib import blake2b

from lessons.questions.model import Question

DIGESTS = {
    "q-8-6-predict-lost": "9924b45f3827",
    "q-8-6-predict-chain": "aef9e007a301",
    "q-8-6-predict-write": "96283eef8772",
    "q-8-3-predict-lost-writes": "faa5e9db37f0",
    "q-8-5-predict-snapshot": "ffe8ea0db20f",
    "q-8-6-predict-layers": "e819b3f6f8d6",
    # Their runs look different, so a survey misses that one pattern answers them.
    "q-8-2-predict-token": "d964ab5896ad",  # whoever reads second
    "q-8-3-predict-stock": "8eaac8fad551",  # Ben reads before or after the commit
    "q-8-3-predict-doubt": "8036686fe416",  # Ben can or cannot pay
    "q-8-3-predict-balance": "2804d5cf1164",  # the same two cases
    "q-8-3-predict-vets": "d9df2d83fbdd",  # four cases, of which three give 1
    "q-8-4-predict-dead": "2b0bae6345c1",  # order 3, perhaps with Ana's later ones
    "q-8-6-predict-errors": "cc64e177653a",  # the orders
    "q-8-7-predict-window": "b853ff5e0454",  # the value at 8 s
    "q-8-8-predict-revoked": "d5c6072c017c",  # one answer for each of 13 expiry times
}


def digest_settings(question: Question) -> str:
    settings = json.dumps([question.spec, question.key], sort_keys=True)
    return blake2b(settings.encode(), digest_size=6).hexdigest()


def is_listed(question: Question) -> bool:
    return DIGESTS.get(question.uid) == digest_settings(question)
