"""Prepares a Word file for Mammoth, which reads only part of what Word shows and skips the rest.

`package` parses the file's parts. `body` rewrites them with what `styles` and `numbering` say, and
turns equations into MathML with `omml`.
"""
