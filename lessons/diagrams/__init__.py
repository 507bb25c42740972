"""Draws Mermaid diagrams and stores them. `lessons.content.diagrams` puts them on the page."""
