"""The Swift packages that SwiftPM resolved, and the code of others within them."""

import json
import os
import re
from collections.abc import Iterator
from pathlib import Path

from component import ROOT, TABLE, Component, Incomplete, Table, from_table

C_SUFFIXES = (".c", ".cc", ".cpp", ".cxx", ".h", ".hpp", ".m", ".mm", ".s", ".S")
#: A phrase by which each licence is recognised. The first that occurs counts.
LICENCE_PHRASES = {
    "Apache-2.0 WITH Swift-exception": "Runtime Library Exception",
    "Apache-2.0": "Version 2.0, January 2004",
    "MIT": "Permission is hereby granted, free of charge",
}


class BuildPlan:
    """SwiftPM's description of the build."""

    def __init__(self, program: Path, scratch: Path) -> None:
        # A program that was copied elsewhere is taken to come from the folder's build.
        paths = [folder / "description.json" for folder in (program.parent, scratch / "release", scratch / "debug")]
        path = next(filter(Path.is_file, paths), None)
        if path is None:
            raise Incomplete(f"SwiftPM has built nothing in {scratch}: build drec there first.")
        plan = json.loads(path.read_bytes())
        #: The modules that go to the linker.
        self.linked: set[str] = set(plan["targetDependencyMap"]["drec"])
        self.first_sources: dict[str, str] = {
            command["moduleName"]: min(command["sources"]) for command in plan["swiftCommands"].values()}

    def swift_modules(self, checkout: Path) -> set[str]:
        return {name for name, source in self.first_sources.items() if f"/checkouts/{checkout.name}/" in source}


def declared_packages(folder: Path) -> dict[str, str]:
    """The URLs in the folder's manifest, without their scheme, by SwiftPM's identity."""
    manifest = (folder / "Package.swift").read_text(encoding="utf-8")
    urls = re.findall(r'^[^/\n]*url:\s*"https://([^"]+?)(?:\.git)?"', manifest, re.MULTILINE)
    return {url.rsplit("/", 1)[1].lower(): url for url in urls}


def folder_of(entry: Table) -> str:
    return str(entry.get("folder", f"Sources/{entry['target']}"))


def check_c_targets(checkout: Path, known_folders: set[str]) -> None:
    for target in sorted(checkout.glob("Sources/*")):
        if f"Sources/{target.name}" in known_folders:
            continue
        if any(name.endswith(C_SUFFIXES) for _, _, names in os.walk(target) for name in names):
            raise Incomplete(f"The C target {target.name} of {checkout.name} has no known licence: add it to {TABLE}.")


def licence_texts(checkout: Path, expected: str) -> dict[str, str]:
    texts = {path.name: path.read_text(encoding="utf-8") for path in checkout.iterdir()
             if path.is_file() and path.name.upper().startswith(("LICENSE", "NOTICE"))}
    text = "".join(text for name, text in texts.items() if name.upper().startswith("LICENSE"))
    found = next((licence for licence, phrase in LICENCE_PHRASES.items() if phrase in text), None)
    if found != expected:
        raise Incomplete(f"The licence of {checkout.name} is not {expected}: read it, and correct {TABLE}.")
    return texts


def package_components(state: Table, scratch: Path, plan: BuildPlan, table: Table) -> Iterator[Component]:
    """One package, followed by the code embedded in it."""
    identity = state["packageRef"]["identity"]
    entry = table["packages"].get(identity)
    if entry is None:
        raise Incomplete(f"The package {identity} has no known licence: add it to {TABLE}.")
    # SwiftPM's own record of the URL and the commit may be a mirror's.
    pinned = declared_packages(ROOT)
    version = state["state"].get("checkoutState", {}).get("version")
    if identity not in pinned or not version:
        raise Incomplete(f"The package {identity} is not at a pinned version: name one in Package.swift.")
    checkout = scratch / "checkouts" / state["subpath"]
    embedded = [part for part in table["embedded"] if part["package"] == identity]
    own_c = set(entry.get("own_c", []))
    check_c_targets(checkout, {f"Sources/{name}" for name in own_c} | set(map(folder_of, embedded)))
    modules = plan.swift_modules(checkout) | own_c | {part["target"] for part in embedded}
    url = pinned[identity]
    name = Path(url).name
    yield Component(
        reference=name,
        name=name,
        linking="static" if modules & plan.linked else "none",
        licence=entry["licence"],
        version=version,
        website=f"https://{url}",
        purl=f"pkg:swift/{url}@{version}",
        depends_on={Path(pinned[other]).name for other in declared_packages(checkout) if other in pinned},
        modules=modules & plan.linked,
        texts=licence_texts(checkout, entry["licence"]),
    )
    for part in embedded:
        is_linked = part["target"] in plan.linked
        yield from_table(part, checkout / folder_of(part), "static" if is_linked else "none", within=name)


def components(scratch: Path, plan: BuildPlan, table: Table) -> list[Component]:
    states = json.loads((scratch / "workspace-state.json").read_bytes())["object"]["dependencies"]
    found = [component for state in states for component in package_components(state, scratch, plan, table)]
    # This catches binary targets, and C targets outside a package's Sources.
    own: list[str] = [target.name for target in ROOT.glob("Sources/*/*/")]
    unknown = plan.linked.difference(own, *(component.modules for component in found))
    if unknown:
        raise Incomplete(f"The linked target {min(unknown)} has no known licence: add it to {TABLE}.")
    return found
