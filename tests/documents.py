"""Pictures, Word files and clipboards for the tests of the editor."""

import base64
import io
import zipfile

from PIL import Image

MAIN = "http://schemas.openxmlformats.org"
OFFICE = f"{MAIN}/officeDocument/2006"
NAMESPACES = (
    f'xmlns:w="{MAIN}/wordprocessingml/2006/main" xmlns:r="{OFFICE}/relationships" '
    f'xmlns:wp="{MAIN}/drawingml/2006/wordprocessingDrawing" xmlns:m="{OFFICE}/math" '
    f'xmlns:a="{MAIN}/drawingml/2006/main" xmlns:pic="{MAIN}/drawingml/2006/picture" '
    f'xmlns:mc="{MAIN}/markup-compatibility/2006" xmlns:v="urn:schemas-microsoft-com:vml"'
)


def picture(kind="PNG", size=(60, 40), mode="RGB", colour="teal", **options):
    out = io.BytesIO()
    Image.new(mode, size, colour).save(out, kind, **options)
    return out.getvalue()


def zipped(members):
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, content in members.items():
            archive.writestr(name, content)
    return out.getvalue()


def run(words, *formats):
    marks = "".join(f"<w:{one}/>" for one in formats)
    return f'<w:r><w:rPr>{marks}</w:rPr><w:t xml:space="preserve">{words}</w:t></w:r>'


def paragraph(content, style="", level=None, list_id=1):
    looks = f'<w:pStyle w:val="{style}"/>' if style else ""
    if level is not None:
        looks += f'<w:numPr><w:ilvl w:val="{level}"/><w:numId w:val="{list_id}"/></w:numPr>'
    return f"<w:p><w:pPr>{looks}</w:pPr>{content if '<' in content else run(content)}</w:p>"


def table(*rows):
    cells = ("".join(f"<w:tc>{paragraph(cell)}</w:tc>" for cell in row) for row in rows)
    return f"<w:tbl>{''.join(f'<w:tr>{row}</w:tr>' for row in cells)}</w:tbl>"


DRAWING = (
    '<w:r><w:drawing><wp:inline><wp:docPr id="1" name="1" descr="Three servers"/><a:graphic>'
    '<a:graphicData><pic:pic><pic:blipFill><a:blip r:embed="picture"/></pic:blipFill></pic:pic>'
    "</a:graphicData></a:graphic></wp:inline></w:drawing></w:r>"
)
BODY = "".join(
    [
        paragraph("Why leaders fail", "Titel"),
        paragraph("Causes", "berschrift1"),
        paragraph(
            run("A leader can ")
            + run("st", "b")
            + run("op", "b")
            + run(" for $5, says ")
            + f'<w:hyperlink r:id="link">{run("the paper", "i")}</w:hyperlink>'
            + '<w:r><w:footnoteReference w:id="2"/></w:r>'
        ),
        paragraph("Power", level=0),
        paragraph("A fuse", level=1),
        paragraph("Disks", level=0),
        table(("Servers", "Majority"), ("3", "2")),
        paragraph(DRAWING),
        paragraph("Figure 1: The first design", "Beschriftung"),
    ]
)


def docx(body=BODY, image=None, more_styles="", more_lists=""):
    """As a German Word saves it, whose styles have translated ids."""

    def part(root, content):
        return f'<?xml version="1.0"?><w:{root} {NAMESPACES}>{content}</w:{root}>'

    styles = {"Titel": "Title", "berschrift1": "heading 1", "Beschriftung": "caption"}
    related = f"{OFFICE}/relationships"
    return zipped(
        {
            "word/document.xml": part("document", f"<w:body>{body}</w:body>"),
            "word/styles.xml": part(
                "styles",
                "".join(
                    f'<w:style w:type="paragraph" w:styleId="{id}"><w:name w:val="{name}"/>'
                    "</w:style>"
                    for id, name in styles.items()
                )
                + more_styles,
            ),
            "word/numbering.xml": part(
                "numbering",
                '<w:abstractNum w:abstractNumId="0"><w:lvl w:ilvl="0"><w:numFmt w:val="decimal"/>'
                '</w:lvl><w:lvl w:ilvl="1"><w:numFmt w:val="bullet"/></w:lvl></w:abstractNum>'
                '<w:num w:numId="1"><w:abstractNumId w:val="0"/></w:num>' + more_lists,
            ),
            "word/footnotes.xml": part(
                "footnotes", f'<w:footnote w:id="2">{paragraph("Ongaro, 2014.")}</w:footnote>'
            ),
            "word/_rels/document.xml.rels": (
                f'<Relationships xmlns="{MAIN}/package/2006/relationships">'
                f'<Relationship Id="picture" Type="{related}/image" Target="media/image1.png"/>'
                f'<Relationship Id="link" Type="{related}/hyperlink" TargetMode="External" '
                'Target="https://raft.github.io/"/></Relationships>'
            ),
            "word/media/image1.png": image or picture(),
        }
    )


def word_item(level, marker, words):
    return (
        f"<p class=MsoListParagraph style='text-indent:-.25in;mso-list:l0 level{level} lfo1'>"
        "<![if !supportLists]><span style='font-family:Symbol'><span style='mso-list:\nIgnore'>"
        f"{marker}<span style='font:7.0pt \"Times New Roman\"'>&nbsp;&nbsp; </span></span></span>"
        f"<![endif]>{words}<o:p></o:p></p>\n"
    )


WORD_CLIPBOARD = (
    '<html xmlns:o="urn:schemas-microsoft-com:office:office"><head><meta charset=utf-8>'
    "<!--[if gte mso 9]><xml><w:View>Normal</w:View></xml><![endif]-->"
    "<style>p.MsoNormal {margin:0in}</style></head><body lang=EN-US><!--StartFragment-->\n"
    "<h1>Why leaders fail<o:p></o:p></h1>\n"
    "<p class=MsoNormal>A leader can stop for <b style='mso-bidi-font-weight:normal'>many </b>"
    "reasons,\nand a server costs $5 or $40.<o:p></o:p></p>\n"
    "<p class=MsoNormal><o:p>&nbsp;</o:p></p>\n"
    + word_item(1, "·", "Power is lost")
    + word_item(1, "·", "The disk is full")
    + word_item(2, "o", "Logs were <i>never</i> rotated")
    + word_item(1, "1)", "Notice the failure")
    + word_item(1, "2)", "Elect a new leader")
    + "<table class=MsoTableGrid><tr><td><p class=MsoNormal><b>Servers</b></p></td>"
    "<td><p class=MsoNormal><b>Majority</b></p></td></tr>"
    "<tr><td><p class=MsoNormal>3</p></td><td><p class=MsoNormal>2</p></td></tr></table>\n"
    "<!--EndFragment--></body></html>"
)


def google_span(words, weight=400, slant="normal"):
    return f'<span style="font-family:Arial;font-weight:{weight};font-style:{slant}">{words}</span>'


GOOGLE_CLIPBOARD = (
    '<meta charset="utf-8"><b style="font-weight:normal;" id="docs-internal-guid-1">'
    f'<h2 dir="ltr">{google_span("Quorums")}</h2>'
    f'<p dir="ltr">{google_span("Ask a ")}{google_span("majority", 700)}{google_span(" of ")}'
    '<a href="https://www.google.com/url?q=https://raft.github.io/&amp;sa=D">'
    f"{google_span('them', slant='italic')}</a></p><br>"
    f'<ul><li aria-level="1"><p role="presentation">{google_span("Reads")}</p></li>'
    f'<ul><li aria-level="2"><p role="presentation">{google_span("Stale ones")}</p></li></ul></ul>'
    '<p><span style="border:none"><img alt="A ring" '
    f'src="data:image/png;base64,{base64.b64encode(picture()).decode()}"></span></p>'
    '<p><img src="https://lh7-us.example/abc"></p></b>'
)
