"""One entry of the bill of materials, and how it is read from components.toml."""

import re
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Literal

ROOT = Path(__file__).resolve().parents[3]
TABLE = "Network/Debian/Materials/components.toml"

Table = dict[str, Any]
Linking = Literal["static", "shared", "none"]


class Incomplete(Exception):
    """The bill would leave something out, or state something that is no longer true."""


@dataclass
class Component:
    #: Unique in the bill, and the name of the folder with its licence texts.
    reference: str
    name: str
    linking: Linking
    #: An SPDX expression. Debian's libraries have none, but a copyright file.
    licence: str = ""
    copyright_file: str = ""
    kind: str = "library"
    version: str = ""
    description: str = ""
    website: str = ""
    purl: str = ""
    #: The name in the NVD, by which scanners find code that has no package.
    cpe: str = ""
    #: The reference of the component that contains this one.
    within: str = ""
    depends_on: set[str] = field(default_factory=set)
    modules: set[str] = field(default_factory=set)
    #: Licences and notices, by file name.
    texts: dict[str, str] = field(default_factory=dict)

    def as_cyclonedx(self) -> Table:
        properties = [("linking", self.linking), *(("module", name) for name in sorted(self.modules))]
        if self.ships_texts:
            properties.append(("licence-texts", f"licences/{self.reference}"))
        fields = {
            "type": self.kind,
            "bom-ref": self.reference,
            "name": self.name,
            "version": self.version,
            "description": self.description,
            "scope": "excluded" if self.linking == "none" else "required",
            "licenses": [self.licence_choice()],
            "purl": self.purl,
            "cpe": self.cpe,
            "externalReferences": [{"type": "website", "url": self.website}] if self.website else [],
            "properties": [{"name": f"drec:{name}", "value": value} for name, value in properties],
        }
        return {key: value for key, value in fields.items() if value}

    @property
    def ships_texts(self) -> bool:
        return bool(self.texts) and self.linking != "none"

    def licence_choice(self) -> Table:
        if self.copyright_file:
            return {"license": {"name": f"See {self.copyright_file}"}}
        if " " in self.licence or self.licence.startswith("LicenseRef-"):
            return {"expression": self.licence}
        return {"license": {"id": self.licence}}


def excerpts(source: Table, folder: Path) -> list[str]:
    """The matches of the source's pattern in its file, or the complete file."""
    path = folder / source["file"].format(root=ROOT)
    found = re.findall(source.get("pattern", ".+"), path.read_text(encoding="utf-8"), re.DOTALL)
    if not found:
        raise Incomplete(f"{path} no longer has the expected licence or version: read it, and correct {TABLE}.")
    return found


def from_table(entry: Table, folder: Path, linking: Linking, within: str = "") -> Component:
    """Reads the entry's version and licence texts from the files in the folder."""
    component = Component(
        reference=f"{within}/{entry['name']}" if within else entry["name"],
        name=entry["name"],
        linking=linking,
        licence=entry["licence"],
        description=entry["description"],
        website=entry["website"],
        within=within,
    )
    if "version" in entry:
        component.version = ".".join(excerpts(entry["version"], folder))
        component.purl = f"pkg:generic/{component.name}@{component.version}"
    if "cpe" in entry:
        component.cpe = f"cpe:2.3:a:{entry['cpe']}:{component.version}:*:*:*:*:*:*:*"
    if "texts" in entry:
        parts = [excerpts(source, folder)[0].rstrip() for source in entry["texts"]]
        component.texts["LICENSE"] = "\n\n".join(parts) + "\n"
    return component
