"""Pages as people read them."""

import html
import re


def words(page):
    """The text of a page's main part, with plain digits and blanks."""
    page = re.sub(r"(?s)<(script|style)\b.*?</\1>", "", page[page.find("<main"):])
    text = html.unescape(re.sub(r"<[^>]*>", " ", page))
    return " ".join(re.sub(r"(?<=\d)[,\u202f](?=\d{3}\b)", "", text).split())
