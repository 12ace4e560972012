"""Writes drec.cdx.json, a build's bill of materials in CycloneDX 1.6, and the folder of licence texts."""

import argparse
import hashlib
import json
import os
import sys
import time
import tomllib
import uuid
from pathlib import Path

import swift_packages
from component import ROOT, TABLE, Component, Incomplete, Table, from_table
from system_libraries import Toolchain, debian_components, needed_libraries, operating_system, output, static_archives


def find_components(program: Path, scratch: Path, toolchain: Toolchain) -> list[Component]:
    table = tomllib.loads((ROOT / TABLE).read_text(encoding="utf-8"))
    found = swift_packages.components(scratch, swift_packages.BuildPlan(program, scratch), table)
    needed = needed_libraries(program)
    found += toolchain.components(table["runtime"], "shared" if "libswiftCore.so" in needed else "static")
    found += debian_components([name for name in needed if not toolchain.has(name)], "shared")
    found += debian_components(static_archives(ROOT / "Sources"), "static")
    found.append(operating_system())
    for entry in table["data"]:
        data = from_table(entry, ROOT, "static")
        data.kind = "data"
        found.append(data)
    return sorted(found, key=lambda component: component.reference)


def dependency_graph(components: list[Component]) -> list[Table]:
    edges = {"drec": {one.reference for one in components if not one.within and one.linking != "none"}}
    for component in components:
        contained = {one.reference for one in components if one.within == component.reference}
        # An empty list would claim that there are none, which we know only of Swift packages.
        if contained or component.purl.startswith("pkg:swift/"):
            edges[component.reference] = component.depends_on | contained
    return [{"ref": reference, "dependsOn": sorted(targets)} for reference, targets in edges.items()]


def metadata(program: Path, installed: Path, toolchain: Toolchain) -> Table:
    about = output(program, "--version")
    return {
        "timestamp": time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(int(os.environ["SOURCE_DATE_EPOCH"]))),
        "authors": [{"name": "The developers of drec"}],
        "lifecycles": [{"phase": "build"}],
        "tools": {"components": [toolchain.as_cyclonedx()]},
        "component": {
            "type": "application",
            "bom-ref": "drec",
            "name": "drec",
            "version": about.split()[1],
            "description": "; ".join(" ".join(line.split()) for line in about.splitlines()),
            "hashes": [{"alg": "SHA-256", "content": hashlib.sha256(installed.read_bytes()).hexdigest()}],
        },
    }


def write_bill(content: Table, path: Path) -> None:
    # A random serial number would make every package different.
    serial = uuid.uuid5(uuid.NAMESPACE_OID, json.dumps(content))
    bill = {"bomFormat": "CycloneDX", "specVersion": "1.6", "serialNumber": serial.urn, "version": 1, **content}
    path.write_text(json.dumps(bill, indent=2) + "\n", encoding="utf-8")


def write_licences(components: list[Component], folder: Path) -> None:
    for component in components:
        if component.ships_texts:
            (folder / component.reference).mkdir(parents=True, exist_ok=True)
            for name, text in component.texts.items():
                (folder / component.reference / name).write_text(text, encoding="utf-8")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=Path, help="the program that SwiftPM built")
    parser.add_argument("scratch", type=Path, help="SwiftPM's build folder")
    parser.add_argument("into", type=Path, help="the folder to write to")
    parser.add_argument("--installed", type=Path, help="the program without debug symbols, whose hash is listed")
    arguments = parser.parse_args()
    if not os.environ.get("SOURCE_DATE_EPOCH", "").isdecimal():
        parser.error("set SOURCE_DATE_EPOCH to the commit's time, in seconds since 1970")
    program = arguments.program.resolve()
    toolchain = Toolchain()
    components = find_components(program, arguments.scratch, toolchain)
    content = {
        "metadata": metadata(program, arguments.installed or program, toolchain),
        "components": [component.as_cyclonedx() for component in components],
        "dependencies": dependency_graph(components),
    }
    write_licences(components, arguments.into / "licences")
    write_bill(content, arguments.into / "drec.cdx.json")


if __name__ == "__main__":
    try:
        main()
    except (Incomplete, OSError) as error:
        sys.exit(f"The bill of materials cannot be written. {error}")
