"""The server's half of editing on the page. `static/js/editor/page/` is the other half.

`nodes` reads Markdown into the editor's nodes, and `fields` does so for the fields of its forms.
`pieces` renders the blocks that it cannot edit in place, `versions` renders both sides of a merge
conflict, and `views` answers its requests.
"""
