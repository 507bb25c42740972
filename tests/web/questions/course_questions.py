"""Finds the source of a question in the shipped course."""

import re

from lessons.content.course_files import read_built_in_text


def find_block(uid, without="no-option"):
    block = re.search(rf":::{{question}} {uid}\n.*?\n:::\n", read_built_in_text(), re.DOTALL)[0]
    return re.sub(f":{without}:.*\n", "", block)
