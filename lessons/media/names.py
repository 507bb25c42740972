"""An upload is named after its content, so the same file is stored once."""

import hashlib
from pathlib import PurePath

from django.utils.text import slugify

DIGEST_LENGTH = 16


def name_for(filename: str, data: bytes, extension: str) -> str:
    stem = slugify(PurePath(filename).stem)[:40].strip("-_") or "file"
    return f"{stem}-{hashlib.sha256(data).hexdigest()[:DIGEST_LENGTH]}.{extension}"
