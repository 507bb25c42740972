"""Experiments in which a defence must stop every attack and still serve every customer."""
