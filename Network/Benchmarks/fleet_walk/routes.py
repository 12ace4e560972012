"""The portal's routes, from its sources and its OpenAPI document."""

import pathlib
import re
from collections.abc import Iterator
from typing import Any

SOURCES = pathlib.Path(__file__).resolve().parents[3] / "Sources"

#: These are walked only when another request is slow.
PROGRESS_ROUTES: set[str] = {"GET /my/progress/*", "GET /v1/acting/*/requests/*"}

#: The pages that a loop registers, by the expression in its body.
LOOPS = {
    ".documents(kind)": ["cases", "papers"],
    "thread": ["cases/*", "papers/*"],
    ".jobRows(list.rawValue).route": ["jobs/*/refused.csv", "jobs/*/devices.csv", "jobs/*/changes.csv"],
    ".anyRoute": [],
}


def pages() -> Iterator[str]:
    urls = (SOURCES / "Portal/PortalCore/Links/PortalURL+Pages.swift").read_text()
    paths = dict(LOOPS)
    for name, path in re.findall(r'let (\w+): PortalURL = (?:PortalURL|\.init)\(page: "(.*?)"', urls):
        paths[f".{name}"] = [path]
        paths[f".{name}.csv"] = [f"{path}.csv"]
    pattern = r'let (\w+): Pattern<.*> = (?:Pattern|\.init)\("(.*?)"(?:, suffix: "(.*?)")?'
    for name, path, suffix in re.findall(pattern, urls):
        paths[f".{name}.route"] = [f"{path}/*{suffix}"]
    for file in SOURCES.rglob("*.swift"):
        text = file.read_text()
        if "router: PageRouter" not in text:
            continue
        for call, arguments in re.findall(r"(?s)\brouter\.(\w+)\((.*?)\) \{", text):
            method, _, url = arguments.rpartition(", ")
            if url not in paths:
                raise SystemExit(f"{file.name} has a route that {__file__} cannot read: {arguments}")
            plain: str = call.removesuffix("Files").removesuffix("Secret")
            methods = ["get", "post"] if method == "method" else [method.lstrip(".") or plain]
            yield from (f"{one.upper()} /my/{path}".rstrip("/") for one in methods for path in paths[url])


def public_pages() -> Iterator[str]:
    """Without the lists, which the walk reaches by their links."""
    text = (SOURCES / "Web/Explorer/Site/PageRoutes.swift").read_text()
    for path in re.findall(r'\bpage\("(/[^"]*)", router', text):
        yield "GET " + path.replace("{id}", "*")


def token_routes(openapi: Any) -> Iterator[str]:
    for path, operations in openapi["paths"].items():
        for method, operation in operations.items():
            if operation.get("security") == [{"token": []}]:
                yield method.upper() + " " + re.sub(r"\{\w+\}", "*", path)


def platform_routes() -> Iterator[str]:
    text = (SOURCES / "Portal/PortalAPI/Platform/PlatformRoute.swift").read_text()
    for method, path in re.findall(r'Self\(\s*\.(\w+), "(.*?)"', text):
        yield f"{method.upper()} /api/{path}"


def problems(openapi: Any, requests: set[str]) -> list[str]:
    # A request counts for the most specific route that matches it.
    known = {*pages(), *public_pages(), *token_routes(openapi), *platform_routes()}
    routes = sorted(known, key=lambda route: route.count("*"))
    patterns = {route: re.compile(re.escape(route).replace(r"\*", "[^/]+")) for route in routes}
    walked = {next((route for route in routes if patterns[route].fullmatch(one)), "") for one in requests} - {""}
    print(f"{len(walked)} of {len(routes)} routes were walked.")
    return [f"{route} is not walked" for route in sorted(known - walked - PROGRESS_ROUTES)]
