"""`manage.py exercise`: an exercise in one's own editor (docs/teaching/own-editor.md)."""
