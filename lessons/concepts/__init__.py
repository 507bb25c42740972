"""The concepts of the course, with their topics, glossary, map and the check of their coverage.

The YAML files in this folder define the built-in ones. `lessons.content.concepts` parses them,
because a lesson's text is checked against them.
"""
