"""Inputs with far numbers in place of their own, and the forms and names that take inputs."""

import dataclasses
import html.parser
import pathlib
import re
import urllib.parse

from harness.settings import ROOT

#: The negative one is first: a field that accepts it holds free text.
FAR = (-1, 2**64 - 1, 2**63, 2**63 - 1, 0)
FAR_DAYS = ("9999-12-31", "1970-01-01")
DAY = re.compile(r"\d{4}-\d\d-\d\d")
DIGITS = re.compile(r"(?<!/v)\d+")
DIGEST = re.compile(r"[0-9a-f]{16}")


def far_texts(text):
    """The text with each of its numbers replaced in turn, and with all of them. Other texts are replaced entirely.

    A day is replaced by the last and the first one.
    """
    runs = list(DIGITS.finditer(text))
    if DAY.match(text):
        return [day + text[10:] for day in FAR_DAYS]
    if not runs or DIGEST.search(text):
        return [str(number) for number in FAR]
    texts = []
    for number in FAR:
        texts += [f"{text[:run.start()]}{number}{text[run.end():]}" for run in runs]
        texts.append(DIGITS.sub(str(number), text))
    return list(dict.fromkeys(texts))


def far_values(value):
    """A JSON value with each of its numbers replaced in turn, also those inside strings."""
    if isinstance(value, dict):
        return [{**value, name: far} for name, member in value.items() for far in far_values(member)]
    if isinstance(value, list):
        return [[far, *value[1:]] for far in far_values(value[0])]
    if isinstance(value, str):
        return far_texts(value) if DIGITS.search(value) and not DIGEST.search(value) else []
    return [] if isinstance(value, bool) or value is None else list(FAR)


def with_query(path, values):
    return path + ("&" if "?" in path else "?") + urllib.parse.urlencode(values)


def in_sources(pattern):
    """The matches in the Swift sources, for the routes and parameters that no description lists."""
    files = pathlib.Path(ROOT, "Sources").rglob("*.swift")
    found = sorted({match for file in files for match in re.findall(pattern, file.read_text(encoding="utf-8"))})
    assert found, pattern
    return found


@dataclasses.dataclass
class Form:
    method: str
    action: str
    is_multipart: bool
    #: The value and the type of each control, by its name.
    values: dict = dataclasses.field(default_factory=dict)
    types: dict = dataclasses.field(default_factory=dict)
    required: set = dataclasses.field(default_factory=set)
    buttons: list = dataclasses.field(default_factory=list)

    @property
    def shape(self):
        return self.method, DIGITS.sub("", self.action), self.values.get("do"), DIGITS.sub("", str(sorted(self.types)))

    @property
    def numeric_names(self):
        """The controls that hold a number, then those into which one can be typed."""
        holding = [name for name, value in self.values.items() if DIGITS.search(value) and not DIGEST.search(value)]
        typed = [name for name, kind in self.types.items() if kind in ("text", "number", "date")]
        return list(dict.fromkeys(holding + typed))


class PageParser(html.parser.HTMLParser):
    """Collects a page's links and forms."""

    def __init__(self, url, page):
        super().__init__()
        self.path = url.partition("?")[0]
        self.links, self.forms, self.select = [], [], None
        self.feed(page)

    def handle_starttag(self, tag, attributes):
        given = {name: value or "" for name, value in attributes}
        if tag == "a":
            self.links.append(given.get("href", "").partition("#")[0])
        elif tag == "form":
            action = given.get("action", self.path).partition("#")[0]
            self.forms.append(Form(given.get("method", "get").upper(), action, "enctype" in given))
        elif self.forms and tag == "option":
            # A choice that is required takes its first value, unless one is selected.
            form = self.forms[-1]
            if self.select and ("selected" in given or self.select in form.required and not form.values[self.select]):
                form.values[self.select] = given.get("value", "")
        elif self.forms and "name" in given:
            self.add_control(tag, given, self.forms[-1])

    def add_control(self, tag, given, form):
        name = given["name"]
        if tag == "button":
            form.buttons.append({name: given.get("value", "")})
        elif tag in ("input", "select", "textarea"):
            self.select = name if tag == "select" else None
            form.types.setdefault(name, given.get("type", "text" if tag == "input" else tag))
            form.values.setdefault(name, given.get("value", ""))
            if "required" in given:
                form.required.add(name)
