"""Reads the text that a saved statement shows, as Saved-statements.md describes it."""

import hashlib
import json
import pathlib
import re

from proof_pieces import Refused, need

RULES = json.loads((pathlib.Path(__file__).resolve().parents[2]
                    / "Sources/Web/Explorer/BrowserVerifier/statement-rules.json").read_text(encoding="utf-8"))
ENTITIES = {"amp": "&", "lt": "<", "gt": ">", "quot": '"', "nbsp": "\xa0"}


def trimmed(raw):
    """A page without a byte order mark and blank lines before it; other files as they are."""
    rest = raw.removeprefix(b"\xef\xbb\xbf").lstrip(b" \r\n")
    return rest if rest.startswith(b"<") else raw


def fits(alternatives, text):
    return re.fullmatch("|".join(alternatives), text, re.S) is not None


def collapsed(text):
    return " ".join(filter(None, re.split("[ \t\n\xa0\u202f]", text)))


def unescaped(text):
    def character(match):
        if match[3]:
            return ENTITIES.get(match[3], match[0])
        code = int(match[1]) if match[1] else int(match[2], 16)
        return chr(code) if code < 0xD800 or 0xE000 <= code <= 0x10FFFF else match[0]

    return re.sub("&(?:#([0-9]{1,7})|#x([0-9a-fA-F]{1,6})|([a-z]+));", character, text)


def sha256(text):
    return hashlib.sha256(text.encode()).hexdigest()


class Page:
    def __init__(self, raw):
        self.lines, self.markup, self.scripts, self.further_proofs = [], [], [], []
        self.language = self.stated_checksum = None
        self.open, self.cells = [], [""]
        try:
            page = raw.decode().replace("\r", "")
        except UnicodeError:
            raise Refused("it is not in UTF-8") from None
        for token in re.finditer("|".join(RULES["tokens"]), page, re.S):
            self.read(*token.groups())
        need(not self.open, "it is incomplete")
        self.end_line()
        self.checksum = sha256("\n".join(text for _, text in self.lines))
        self.warning = next((text for path, text in self.lines if path.endswith("/p.notice.bad")), None)

    def read(self, kind, script, slash, name, attributes, closing, text, stray):
        need(not stray, f"it has the markup {stray}")
        if text:
            self.cells[-1] += unescaped(text)
        if kind == "":
            self.scripts.append(sha256(script))
        if kind == ' type="text/plain"':
            self.further_proofs.append(script)
        if name and not slash:
            self.start(name, attributes)
        if slash or name in ("meta", "link", "input", "br") or closing and name in ("path", "circle", "rect"):
            need(self.open and self.open[-1][0] == name, f"it has the markup </{name}>")
            if self.open[-1][1] == self.open[-1][2]:
                self.end_line()
            self.open.pop()

    def start(self, name, text):
        attributes = [(key, collapsed(unescaped(value)))
                      for key, value in re.findall('([a-zA-Z-]+)(?:="([^"]*)")?', text)]
        first = dict(reversed(attributes))
        classes = [one for key, value in attributes if key in ("class", "rel") for one in value.split(" ") if one]
        need(len(self.open) < 40 and all(fits(["[a-z0-9-]+"], one) for one in classes), f"it has the markup {text}")
        label = ".".join([name, *classes])
        path, block = (f"{self.open[-1][1]}/{label}", self.open[-1][2]) if self.open else (label, "")
        self.markup += [name, *(f"{label} {key}={value}" for key, value in attributes)]
        if name == "html" and self.language is None:
            self.language = first.get("lang")
        if name == "meta" and first.get("name") == "drec-checksum":
            self.stated_checksum = first.get("content")
        for key, value in attributes:
            if key in ("data-label", "d"):
                self.lines.append((f"{path}@{key}", value))
            if key == "href" and value.startswith("data:text/csv"):
                self.lines += [(f"{path}@href", row) for row in value.split("%0D%0A")[1:] if row]
        if fits(RULES["cells"], path):
            self.cells.append("")
        elif name == "br":
            self.cells[-1] += " "
        elif not fits(RULES["inline"], path):
            self.end_line()
            block = path
        self.open.append((name, path, block))

    def end_line(self):
        if text := "\t".join(filter(None, map(collapsed, self.cells))):
            self.lines.append((self.open[-1][2] if self.open else "", text))
        self.cells = [""]
