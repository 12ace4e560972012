#!/usr/bin/env python3
"""Writes the tables of fields by which the verifiers in JavaScript and in Python read messages, from the
.proto files beside this script. They share nothing else with one another or with drec.

    make-fields.py
"""

import pathlib
import re

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parent.parent
SOURCES = ["vote.proto", "transaction.proto", "receipt.proto", "state.proto", "block.proto"]
# What a proof file has in it. Messages that these have in them follow.
READ = ["TransactionBody", "Receipt", "Header", "Finalization", "AuthoritySetValue", "KeyValue", "DelegationValue",
        "AccountValue", "DeviceValue", "LotValue", "ProjectValue", "FrozenValue", "AttestorValue", "VerificationValue",
        "CertificateValue", "RegistryRetirementValue", "SeriesValue", "ClaimValue", "RecallValue"]
# Of signed numbers only equality is asked, so they are read as they are written.
PLAIN = {"uint64": "u64", "uint32": "u32", "sint32": "u32", "bool": "bool", "bytes": "bytes", "string": "text"}
NOTE = "Made by Sources/Wire/make-fields.py from the .proto files."


def definitions():
    """Each message's fields as (label, type, name, number, oneof), and the names of all enumerations."""
    text = "\n".join(re.sub("//.*", "", (HERE / name).read_text(encoding="utf-8")) for name in SOURCES)
    enums = set(re.findall(r"\benum (\w+)", text))
    messages = {}
    for start in re.finditer(r"\bmessage (\w+) \{", text):
        depth, end = 1, start.end()
        while depth:
            depth += {"{": 1, "}": -1}.get(text[end], 0)
            end += 1
        body, fields, choice = text[start.end():end - 1], [], None
        if re.search(r"\b(message|enum|map|optional)\b", body):
            raise SystemExit(f"{start[1]} has something in it that this script does not know")
        for part in re.finditer(r"oneof (\w+) \{|(\})|(repeated )?(\w+) (\w+) = (\d+);", body):
            if part[1] or part[2]:
                choice = part[1]
            else:
                fields.append((part[3], part[4], part[5], int(part[6]), choice))
        messages[start[1]] = fields
    return messages, enums


def tables():
    """Message to its fields, by number, as (name, kind, whether repeated, whether an action)."""
    messages, enums = definitions()
    found, waiting = {}, list(READ)
    while waiting:
        message = waiting.pop(0)
        if message in found:
            continue
        found[message] = {}
        for label, kind, name, number, choice in sorted(messages[message], key=lambda field: field[3]):
            plain = "enum" if kind in enums else PLAIN.get(kind)
            if plain is None:
                waiting.append(kind)
            is_packed = label and plain not in (None, "bytes", "text")
            packed = {"u32": "packed32", "enum": "packedEnum"}.get(plain, "packed")
            found[message][number] = (
                name, packed if is_packed else plain or kind, bool(label) and not is_packed, choice == "action")
    return found


def camel(name):
    first, *others = name.split("_")
    return first + "".join("ID" if other == "id" else other.capitalize() for other in others)


def table(found, opening, field, closing, width):
    """Each message's fields on as few lines as they need."""
    lines = []
    for message, fields in found.items():
        lines.append(opening.format(message))
        inner = " " * (len(lines[-1]) - len(lines[-1].lstrip())) * 2
        lines.append("")
        for number, (name, kind, is_list, is_action) in fields.items():
            shown = f'["{kind}"]' if is_list else f'"{kind}"'
            item = field(number, name, shown, is_action)
            if len(lines[-1]) + len(item) > width - 2:
                lines.append("")
            lines[-1] += f" {item}," if lines[-1] else f"{inner}{item},"
        lines.append(closing)
    return lines


def javascript(found):
    # An action is called as JSON calls it.
    def field(number, name, kind, is_action):
        return f'{number}: ["{name if is_action else camel(name)}", {kind}]'

    return "\n".join([
        f"// {NOTE}", "", "/** Message to its fields: number to name and kind. A kind in a list is repeated. */",
        "export const MESSAGES = {", *table(found, "  {}: {{", field, "  },", 100), "};", ""])


def python(found):
    def field(number, name, kind, _):
        return f'{number}: ("{name}", {kind})'

    return "\n".join([
        f'"""{NOTE}"""', "", "# Message to its fields: number to name and kind. A kind in a list is repeated.",
        "MESSAGES = {", *table(found, '    "{}": {{', field, "    },", 118), "}", ""])


def files():
    found = tables()
    return {ROOT / "Sources/Web/Explorer/BrowserVerifier/fields.js": javascript(found),
            ROOT / "Tests/ReferenceVerifier/proof_fields.py": python(found)}


if __name__ == "__main__":
    for path, text in files().items():
        path.write_text(text, encoding="utf-8")
