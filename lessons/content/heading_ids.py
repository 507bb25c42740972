"""Derives a heading's id from its words. The page editor does the same in `heading_ids.js`."""

import re


def slug(words: str) -> str:
    return "-".join(re.findall(r"[a-z0-9]+", words.lower()))[:60].strip("-") or "section"
