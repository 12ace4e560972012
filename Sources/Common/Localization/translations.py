#!/usr/bin/env python3
"""Keeps the PO files in Sources/System/CTranslations in step with the sentences in the sources.

    translations.py check     lists missing, unused and damaged translations; exits with 1 if there are any
    translations.py update    adds an empty entry for each new sentence, and removes unused entries
"""

import argparse
import pathlib
import re
import sys
from collections.abc import Iterator
from typing import NamedTuple

from babel.messages.catalog import Catalog
from babel.messages.pofile import read_po, write_po

SOURCES = pathlib.Path(__file__).resolve().parents[2]
LITERAL = r'"""\n(?:[^"\\]|\\.|"(?!""))*"""|"(?:[^"\\\n]|\\.)*"'
CALL = re.compile(
    rf"\b(?:Phrase|tr)\(\s*(?P<text>{LITERAL})"
    rf"(?:,\s*plural:\s*(?P<plural>{LITERAL}))?(?:,\s*context:\s*(?P<context>{LITERAL}))?",
    re.DOTALL,
)
# The catalogue declares the labels of fields and filters as plain literals, after their names.
LABEL = re.compile(rf'\b(?:Field\(|Filter\(\s*\.\w+,)\s*"\w+",\s*(?P<text>{LITERAL})')
# Scripts join the parts of a long pattern with a plus. Explorer's ScriptCatalogue finds the same patterns.
JOINED = r'"[^"]*"(?:\s*\+\s*"[^"]*")*'
SCRIPT_CALL = re.compile(rf"\b(?:Phrase|tr)\(\s*(?P<text>{JOINED})(?:,\s*\{{\s*plural:\s*(?P<plural>{JOINED}))?")
# A pattern that is chosen at run time would escape translation unnoticed.
INDIRECT_CALL = re.compile(
    r'(?<!func )\b(?:Phrase|tr)\((?!\s*(?:"|verbatim:|english:|value:|sentences:|label:|described:|from:))'
)
# These files define `tr`, and pass their callers' literals on.
FORWARDING = ("Web/Markup/HTML+Translation.swift", "Portal/PortalKit/Layout/HTML+PortalURL.swift")
# A vendor's labels may stay in English, so that adding one takes only its description.
DESCRIPTIONS = "Energy/Connectors/connectors.json"
DESCRIBED = re.compile(rf'"(?:label|help)":\s*(?P<text>{LITERAL})')
MARKER = re.compile(r"\{[A-Za-z0-9]+\}|</?[ab]>")


class Sentence(NamedTuple):
    text: str
    plural: str | None
    context: str | None
    path: str


def unquote(literal: str) -> str:
    """Returns the value of a Swift string literal."""
    body = literal[1:-1]
    if literal.startswith('"""'):
        *lines, indent = literal[4:-3].split("\n")
        body = "\n".join(line.removeprefix(indent) for line in lines)
    escapes = {"\n": "", "n": "\n", "t": "\t"}
    return re.sub(
        r"\\(?:u\{(\w+)\}|(.))",
        lambda match: chr(int(match[1], 16)) if match[1] else escapes.get(match[2], match[2]),
        body,
        flags=re.DOTALL,
    )


def swift_files(sources: pathlib.Path) -> Iterator[tuple[str, str]]:
    """Yields each file's path and its code without comment lines."""
    for path in sorted(sources.rglob("*.swift")):
        yield str(path.relative_to(sources)), re.sub(r"(?m)^ *//.*$", "", path.read_text(encoding="utf-8"))


def sentences(sources: pathlib.Path) -> Iterator[Sentence]:
    for path, code in swift_files(sources):
        for call in CALL.finditer(code):
            plural, context = (call[name] and unquote(call[name]) for name in ("plural", "context"))
            yield Sentence(unquote(call["text"]), plural, context, path)
        if path.startswith("Common/LedgerSchema/"):
            yield from (Sentence(unquote(label["text"]), None, None, path) for label in LABEL.finditer(code))
    for script in sorted(sources.rglob("*.js")):
        for call in SCRIPT_CALL.finditer(script.read_text(encoding="utf-8")):
            text, plural = ("".join((call[name] or "").split('"')[1::2]) for name in ("text", "plural"))
            yield Sentence(text, plural or None, None, str(script.relative_to(sources)))
    for descriptions in sources.glob(DESCRIPTIONS):
        for label in DESCRIBED.finditer(descriptions.read_text(encoding="utf-8")):
            yield Sentence(unquote(label["text"]), None, None, DESCRIPTIONS)


def read(path: pathlib.Path) -> Catalog:
    with path.open("rb") as file:
        return read_po(file, locale=path.stem.replace("-", "_"), abort_invalid=True)


def forms(value: str | tuple[str, ...] | list[str] | None) -> list[str]:
    return [value] if isinstance(value, str) else list(value or [""])


def merged(old: Catalog, found: list[Sentence]) -> Catalog:
    """Returns a catalogue of the sentences found, with the translations that exist."""
    new = Catalog(header_comment=old.header_comment, fuzzy=False)
    new.mime_headers = old.mime_headers
    for sentence in found:
        key = (sentence.text, sentence.plural) if sentence.plural else sentence.text
        if (message := new.get(key, sentence.context)) is None:
            message = new.add(key, locations=[(sentence.path, 0)], context=sentence.context)
        elif sentence.plural:
            message.id = key
    for message in list(new)[1:]:
        message.flags.clear()
        known = old.get(message.id, message.context)
        if known is not None and forms(known.id) == forms(message.id) and not known.fuzzy:
            message.string, message.user_comments = known.string, known.user_comments
        elif message.pluralizable:
            message.string = ("",) * new.num_plurals
    return new


def is_damaged(english: list[str], translation: str) -> bool:
    """Whether placeholders or tags differ from those of every English form."""

    def markers(text: str) -> tuple[set[str], list[str], list[str]]:
        found = MARKER.findall(text)
        return set(found), [tag for tag in found if "a>" in tag], [tag for tag in found if "b>" in tag]

    return markers(translation) not in [markers(form) for form in english]


def problems(sources: pathlib.Path) -> Iterator[str]:
    for name, code in swift_files(sources):
        if name not in FORWARDING:
            for call in INDIRECT_CALL.finditer(code):
                yield f"{name}:{len(code[: call.end()].splitlines())}: the pattern is not a literal"
    found = list(sentences(sources))
    for path in sorted(sources.glob("System/CTranslations/*.po")):
        old = read(path)
        new = merged(old, found)
        for message in list(new)[1:]:
            if "" in forms(message.string):
                if message.locations[0][0] != DESCRIPTIONS:
                    yield f"{path.name}: missing: {forms(message.id)[0]}"
            elif any(is_damaged(forms(message.id), form) for form in forms(message.string)):
                yield f"{path.name}: other placeholders or tags: {forms(message.id)[0]}"
        for message in list(old)[1:]:
            if new.get(message.id, message.context) is None:
                yield f"{path.name}: unused: {forms(message.id)[0]}"


def write(path: pathlib.Path, catalog: Catalog) -> None:
    with path.open("wb") as file:
        write_po(file, catalog, width=0, include_lineno=False)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("command", choices=["check", "update"])
    parser.add_argument("--sources", type=pathlib.Path, default=SOURCES, help="default: this repository's")
    arguments = parser.parse_args()
    if arguments.command == "update":
        found = list(sentences(arguments.sources))
        for path in arguments.sources.glob("System/CTranslations/*.po"):
            write(path, merged(read(path), found))
        return 0
    lines = list(problems(arguments.sources))
    sys.stdout.writelines(line + "\n" for line in lines)
    return 1 if lines else 0


if __name__ == "__main__":
    sys.exit(main())
