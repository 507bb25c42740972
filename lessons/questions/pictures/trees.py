"""Boxes and arrows: a system in which each component has one caller."""

from lessons.questions.pictures.rows import Layout, StoredTable, label_rows


def lay_out_tree(table: StoredTable) -> Layout:
    diagram, rows = table["diagram"], label_rows(table)

    def follow(row: Layout) -> Layout:
        """The boxes in a line from this one on, and the branches at its end."""
        box = row | {"edge": diagram["edge"].format(*row["cells"])}
        children = (one for one in rows[1:] if one["cells"][diagram["parent"]] == row["name"])
        match [follow(child) for child in children]:
            case [only]:
                return only | {"boxes": [box, *only["boxes"]]}
            case branches:
                return {"boxes": [box], "fork": box["label"], "branches": branches}

    return {"rows": [], "tree": follow(rows[0])}  # boxes cannot be selected
