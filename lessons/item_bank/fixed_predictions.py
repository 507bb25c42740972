"""The built-in predictions that are known to have a fixed key.

`variant_stock` would find that out too, but a new site may draft an exam before it has. They are
listed by a digest of their runs' settings, so a question that an author changes is surveyed anew.
"""

import json
from hashlib import blake2b

from lessons.questions.model import Question

DIGESTS = {
    "q-8-6-predict-lost": "9924b45f3827",
    "q-8-6-predict-chain": "aef9e007a301",
    "q-8-6-predict-write": "96283eef8772",
}


def digest_settings(question: Question) -> str:
    settings = json.dumps([question.spec, question.key], sort_keys=True)
    return blake2b(settings.encode(), digest_size=6).hexdigest()


def is_listed(question: Question) -> bool:
    return DIGESTS.get(question.uid) == digest_settings(question)
