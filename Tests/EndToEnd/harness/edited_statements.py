"""Edits of a saved statement that no verifier may pass, and ways of saving it that all must."""

import re

from proof_pieces import Refused
from statement_page import Page

PROOF = r'<script type="application/vnd.*?</script>'


def edited(page, pattern, replacement):
    """The page with the first match outside its proof replaced."""
    text = page.decode()
    proof = re.search(PROOF, text)[0]
    changed = re.sub(pattern, replacement, text.replace(proof, "\0"), count=1, flags=re.S).replace("\0", proof)
    assert changed != text, pattern
    return changed.encode()


def without_checksum(page):
    return re.sub(rb'<meta name="drec-checksum"[^>]*>', b"", page)


def resealed(page):
    """With its checksum computed again, as a forger would, if the page has one and can still be read."""
    try:
        return re.sub(rb'(?<="drec-checksum" content=")\w+', Page(page).checksum.encode(), page)
    except Refused:
        return page


def forged(page, pattern, replacement):
    return resealed(edited(page, pattern, replacement))


def forgeries(page):
    """Each edit's name and result. They fit the statements of every release and language."""
    for name, pattern, replacement in [
        ("more energy", r'(class="lead">.*?\d)(\s+kWh)', r"\g<1>000\2"),
        ("less energy", r'(class="lead">.*?)[\d\s]*\d(\s+kWh)', r"\1 1\2"),
        ("another unit", r'(class="lead">.*?\d\s+)kWh', r"\1MWh"),
        ("another beneficiary", r"(<article.*?<bdi>)(?![^<]*</bdi>, )[^<]*", r"\1Other Ltd"),
        ("another purpose", r"((?:Purpose|Finalidad|Objet)</dt><dd>)", r"\1Not "),
        ("another country", r"((?:of consumption|de consumo|de consommation|Used in|of use)</dt><dd>)[A-Z][^<\d]*<",
         r"\1Norway<"),
        ("another year", r'(class="lead">.*?)20\d\d(\.</p>)', r"\g<1>2019\2"),
        ("another number", r"(<h1>[^<]*#)", r"\g<1>1"),
        ("another range", r"(>DREC\d+-\d+-)", r"\g<1>9"),
        ("another count", r'(<td class="n"[^>]*>)', r"\g<1>9"),
        ("a row twice", r"<tr><th scope=\"row\".*?</tr>", r"\g<0>\g<0>"),
        ("another count in the CSV file", r"(%0D%0ADREC[^,]*,)", r"\g<1>9"),
        ("more energy in a history", "</main>", '<div class="screen"><p>Issued 237 000 kWh</p></div></main>'),
        ("more energy in the footer", "</footer>", "<p>In all 237 000 kWh</p></footer>"),
        ("an added paragraph", "</article>", "<p>Also for Other Ltd</p></article>"),
        ("a second claim", "<footer>", '<footer><p class="lead">Other Ltd has redeemed it.</p>'),
        ("a hidden claim", '<p class="lead">', '<p class="lead" hidden>'),
        ("a claim hidden by its class", '<p class="lead">', '<p class="lead unseen">'),
        ("a claim in a comment", r'<p class="lead">.*?</p>', r"<!--\g<0>-->"),
        ("a style", "</head>", "<style>.lead::after{content:'000'}</style></head>"),
        ("a foreign stylesheet", 'href="/style', 'href="//other.example/style'),
        ("a script", "</body>", "<script>document.body.append(1)</script></body>"),
        ("a changed script", '"use strict";', '"use strict"; document.body.append(1);'),
        ("a handler", "<body", '<body onload="alert(1)"'),
        ("a picture", "</article>", '<img src="data:,"></article>'),
    ]:
        yield name, forged(page, pattern, replacement)
    if b"drec-checksum" in page:
        yield from forged_details(page)
    if b"<ol class" in page:
        yield "more energy in the history", edited(page, r"(<ol class.*?\d)(\s+kWh)", r"\g<1>000\2")
    if b'<ol class="life' in page:
        yield "another beneficiary in the history", edited(page, r"(</strong> (?:for|by) <bdi>)", r"\1Not ")


def forged_details(page):
    """Edits of what only today's statements prove. The page must describe a device."""
    fact = "<div><dt>{}</dt><dd>{}</dd></div></dl>"
    for name, pattern, replacement in [
        ("another capacity", r"\d(\s+k?W\b)", r"99\1"),
        ("another year of commissioning", r"\d{4}( \(<a [^>]*>D\d)", r"1999\1"),
        ("another device", r"(\(<a [^>]*>D)", r"\g<1>9"),
        ("no proof of the devices", r'(.*)<script type="text/plain">.*?</script>', r"\1"),
        ("an id of a report", "</dl>", fact.format("Id of the report", "a" * 64)),
        ("an id of a reading", "</dl>", fact.format("claimId", "a" * 64)),
    ]:
        yield name, forged(page, pattern, replacement)


def saved_copies(page):
    """As editors and mail programs store a page."""
    return [page.replace(b"\n", b"\r\n"), b"\xef\xbb\xbf" + page, b"\n" + page + b"\n\n"]
