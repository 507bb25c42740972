"""Word's equations (OMML) as MathML, which `formulas` then translates like any other.

A Word file has them as XML. Word's clipboard has the same elements inside a comment of its HTML,
mixed with spans and followed by a picture of the equation.

We convert them ourselves, because `officemath2latex` silently drops brackets that it does not know,
and `dwml` has had no release since 2020.
"""

import re
from collections.abc import Callable, Iterator
from html import escape
from xml.etree.ElementTree import Element

from bs4 import BeautifulSoup, Tag

from lessons.pasting.word.package import child, is_on, value

IN_CLIPBOARD = re.compile(
    r"<!--\[if gte msEquation 12\]>((?:(?!<!--).)*?)<!\[endif\]-->"
    r"\s*<!(?:--)?\[if !msEquation\](?:--)?>(?:(?!msEquation).)*?"
    r"(?:<!\[endif\]>|<!--\[endif\]-->)",  # as Word writes it, or as a browser writes it again
    re.DOTALL,
)
TOKEN = re.compile(r"([0-9]+(?:\.[0-9]+)?)|([^\W\d_])|(\S)")
SCRIPTS = {"double-struck", "script", "fraktur", "monospace", "sans-serif"}
# Structures that MathML has too: its element, and the arguments in its order.
ALIKE = {
    "ssup": ("msup", "e", "sup"),
    "ssub": ("msub", "e", "sub"),
    "ssubsup": ("msubsup", "e", "sub", "sup"),
    "limlow": ("munder", "e", "lim"),
    "limupp": ("mover", "e", "lim"),
    "func": ("mrow", "fname", "e"),
    "box": ("mrow", "e"),
    "borderbox": ("mrow", "e"),
}


class Unknown(ValueError):
    """An element that has no translation."""


def to_mathml(equation: Element, *, is_displayed: bool) -> str:
    """Of an `m:oMath`. One that cannot be translated is empty, and `formulas` marks its place."""
    for element in equation.iter():
        element.tag = element.tag.lower()  # as the clipboard's parser leaves it
    try:
        content = translate_children(equation)
    except Unknown, RecursionError:
        content = ""
    return f'<math display="{"block" if is_displayed else "inline"}">{content}</math>'


def replace_in_clipboard(html: str) -> str:
    def replace(found: re.Match[str]) -> str:
        soup = BeautifulSoup(found[1], "html.parser")
        is_displayed = soup.find("m:omathpara") is not None
        equations = [next(read_tag(one)) for one in soup.find_all("m:omath")]
        return "".join(to_mathml(one, is_displayed=is_displayed) for one in equations) or found[0]

    return IN_CLIPBOARD.sub(replace, html)


def read_tag(tag: Tag) -> Iterator[Element]:
    """The elements of OMML among the clipboard's spans. Its runs have no `m:t`."""
    inner = [one for below in tag.find_all(True, recursive=False) for one in read_tag(below)]
    if not tag.name.startswith("m:"):
        yield from inner
        return
    element = Element(tag.name, {name: str(text) for name, text in tag.attrs.items()})
    element.extend(inner)
    element.text = tag.get_text() if tag.name == "m:r" else None
    yield element


def translate_children(element: Element | None) -> str:
    return "" if element is None else "".join(map(translate, element))


def translate(element: Element) -> str:
    name = element.tag.removeprefix("m:")
    if name.endswith("pr") or name in ("w:del", "w:movefrom"):
        return ""
    if name in ALIKE:
        tag, *arguments = ALIKE[name]
        return wrap(tag, *(argument(element, one) for one in arguments))
    if name in OTHERS:
        return OTHERS[name](element)
    if name.startswith("w:"):  # a tracked insertion or a bookmark
        return translate_children(element)
    raise Unknown(name)


def wrap(tag: str, *content: str, **attributes: str) -> str:
    written = "".join(f' {name}="{escape(text)}"' for name, text in attributes.items())
    return f"<{tag}{written}>{''.join(content)}</{tag}>"


def argument(element: Element, name: str) -> str:
    return row(child(element, f"m:{name}"))


def row(element: Element | None) -> str:
    content = translate_children(element)
    return content if re.fullmatch(r"<m[in]\b[^<]*</m[in]>", content) else wrap("mrow", content)


def option(element: Element, name: str, default: str = "") -> str:
    return value(element, f"{element.tag}pr", f"m:{name}", default=default)


def operator(sign: str) -> str:
    return wrap("mo", escape(sign))


def translate_run(run: Element) -> str:
    text = "".join(one.text or "" for one in run if one.tag in ("m:t", "w:t")) or run.text or ""
    if run.tag == "w:r" or is_on(child(run, "m:rpr", "m:nor")):
        return wrap("mtext", escape(text))
    script, style = value(run, "m:rpr", "m:scr"), value(run, "m:rpr", "m:sty")
    if style == "p" and len(text.strip()) > 1 and text.strip().isalpha():  # a name, such as log
        return wrap("mi", text.strip())
    variant = script if script in SCRIPTS else "bold" if style in ("b", "bi") else ""
    look = {"mathvariant": variant} if variant else {}
    return "".join(
        wrap("mn", number) if number else wrap("mi", letter, **look) if letter else operator(sign)
        for number, letter, sign in TOKEN.findall(text)
    )


def translate_fraction(element: Element) -> str:
    look = {"linethickness": "0"} if option(element, "type") == "noBar" else {}
    return wrap("mfrac", argument(element, "num"), argument(element, "den"), **look)


def translate_root(element: Element) -> str:
    degree, base = argument(element, "deg"), argument(element, "e")
    return wrap("msqrt", base) if degree == wrap("mrow") else wrap("mroot", base, degree)


def translate_brackets(element: Element) -> str:
    return wrap(
        "mfenced",
        *(row(one) for one in element if one.tag == "m:e"),
        open=option(element, "begchr", "("),
        close=option(element, "endchr", ")"),
        separators=option(element, "sepchr", "|"),
    )


def translate_sum(element: Element) -> str:
    """Also an integral, a product or a union."""
    sign = operator(option(element, "chr", "∫"))
    bounds = {name: argument(element, name) for name in ("sub", "sup")}
    given = {name: bound for name, bound in bounds.items() if bound != wrap("mrow")}
    head = wrap(f"m{''.join(given)}", sign, *given.values()) if given else sign
    return head + argument(element, "e")


def translate_accent(element: Element) -> str:
    return wrap("mover", argument(element, "e"), operator(option(element, "chr", "^")))


def translate_bar(element: Element) -> str:
    """Also a brace above or below a term."""
    tag = "mover" if option(element, "pos") == "top" else "munder"
    plain = "⏟" if element.tag == "m:groupchr" else "¯" if tag == "mover" else "_"
    return wrap(tag, argument(element, "e"), operator(option(element, "chr", plain)))


def translate_prescripts(element: Element) -> str:
    scripts = wrap("msubsup", wrap("mrow"), argument(element, "sub"), argument(element, "sup"))
    return scripts + argument(element, "e")


def translate_matrix(element: Element) -> str:
    lines = [[row(cell) for cell in line] for line in element if line.tag == "m:mr"]
    return write_table(lines)


def translate_array(element: Element) -> str:
    """An ampersand marks where its lines are aligned."""
    lines = [row(line) for line in element if line.tag == "m:e"]
    return write_table([[line.replace(operator("&"), "")] for line in lines])


def write_table(lines: list[list[str]]) -> str:
    return wrap("mtable", *(wrap("mtr", *(wrap("mtd", cell) for cell in line)) for line in lines))


def translate_phantom(element: Element) -> str:
    return "" if option(element, "show") in ("0", "off", "false") else argument(element, "e")


OTHERS: dict[str, Callable[[Element], str]] = {
    "r": translate_run,
    "w:r": translate_run,
    "f": translate_fraction,
    "rad": translate_root,
    "d": translate_brackets,
    "nary": translate_sum,
    "acc": translate_accent,
    "bar": translate_bar,
    "groupchr": translate_bar,
    "spre": translate_prescripts,
    "m": translate_matrix,
    "eqarr": translate_array,
    "phant": translate_phantom,
}
