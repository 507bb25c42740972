"""Writes a solution of the echo exercise in the page's editor."""

HEAD = 'from cluster import node\n@node.on("echo")\ndef echo(msg):\n    print("<b>heard</b>")\n'


def write(page, last_line):
    page.locator(".ace_content").click()
    page.keyboard.press("Control+a")
    page.keyboard.insert_text(f"{HEAD}    {last_line}\n")
