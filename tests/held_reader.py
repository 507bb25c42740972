"""A document's reader that waits in the conversion's child until a test lets it go on."""

import os
import signal
from pathlib import Path

import psutil

from lessons.conversion import progress
from lessons.pasting.documents import convert


def convert_when_told(data, *options):
    """`data` is the path of a FIFO, through which the test then sends the document."""
    progress.report("Converting picture 7")
    return convert(Path(data.decode()).read_bytes(), *options)


def wait_for_ever(data, *options):
    signal.pause()


def hold_documents(monkeypatch, folder):
    """Returns the FIFO."""
    monkeypatch.setattr("lessons.pasting.documents.convert", convert_when_told)
    os.mkfifo(folder / "document")
    return folder / "document"


def converting_children():
    found = psutil.Process().children()
    return [one for one in found if "lessons.conversion.child" in command_of(one)]


def command_of(process):
    try:
        return process.cmdline()
    except psutil.Error:
        return []
