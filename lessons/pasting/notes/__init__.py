"""Notes in other programs' Markdown: GitHub, MkDocs, Jekyll, Obsidian, Marp, Quarto and Jupyter.

People mix these dialects, so one reader takes them all. Each construct keeps its meaning, or gets
a remark. Nothing is executed or fetched. `assembly` leads through the steps:

1. `contents` chooses and orders the files of a `folder`, and `notebooks` reads their cells.
2. `comments`, `templating` and `latex` rewrite what can span several of Markdown's blocks.
3. `rendering` makes HTML, with the parser's extra `block_rules` and `inline_rules`.
4. `structure` reduces the HTML to a lesson's blocks, and `links` and `references` connect them.
5. `writer` writes the lesson's Markdown, and `division` refuses more than a lesson holds.
"""

SUFFIXES = (".md", ".markdown", ".mdown", ".qmd", ".rmd", ".ipynb")
