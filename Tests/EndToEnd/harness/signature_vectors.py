"""Reads the signature vectors from the sources of the program's self-test."""

import pathlib
import re

from harness.settings import ROOT

SOURCES = pathlib.Path(ROOT, "Sources", "Core", "Primitives")
ENTRY = re.compile(
    r'Vector\(\s*name: "(.*?)",\s*publicKey: (.*?),\s*message: (.*?),\s*signature: (.*?),'
    r"\s*isValid: (\w+)\)", re.S)


def vectors():
    """The vectors of the program's self-test: name, key, message, signature, verdict."""
    for path in sorted(SOURCES.glob("SignatureSelfTest+*.swift")):
        for name, *parts, valid in ENTRY.findall(path.read_text(encoding="utf-8")):
            texts = ["".join(re.findall(r'"(\w*)"', part)) for part in parts]
            yield (name, *map(bytes.fromhex, texts), valid == "true")
