"""Follows the portal's links for each role of the demo: no dead link, no English left, few requests to the node."""

import html
import itertools
import re
import subprocess
import urllib.parse

import pytest

from harness import processes
from harness.demo import DEMO, demo_environment
from harness.portal_client import Client

pytestmark = pytest.mark.heavy

UNITS = {"Wh", "kWh", "MWh", "GWh", "kW", "kWp", "kB", "drec"}
#: Bytes that take a second at 400 kbit/s.
SECOND = 50_000


def pages(client):
    """Yields one page of each kind that links lead to from the overview."""
    pending, kinds = ["/my"], {"/my"}
    while pending:
        url = pending.pop(0)
        status, target, page = client.ask("GET", url)
        assert status in (200, 303), url
        if client.headers.get_content_type() == "text/html":
            yield url, page
        for link in [target.partition("#")[0], *map(html.unescape, re.findall(r'href="([^"#]*)', page))]:
            kind = re.sub(r"=[^&]*|\d+", "", link)
            if link.startswith("/my") and not link.endswith(".xlsx") and kind not in kinds:
                kinds.add(kind)
                pending.append(link)


def words(markup):
    labels = re.findall(r'\b(?:aria-label|title|placeholder|data-label)="([^"]*)"', markup)
    text = html.unescape(" ".join([re.sub(r"<[^>]*>", " ", markup), *labels]))
    return {word for word in re.findall(r"[\w{}]+", text) if re.fullmatch(r"[A-Za-z{}]{2,}", word)}


def english(page):
    """The words of a page in the pseudo-language that are neither translated nor a user's own."""
    names = words(" ".join(re.findall(r"(?s)<bdi>(.*?)</bdi>", page)))
    own = re.sub(r'(?s)<(script|code|pre)\b.*?</\1>|<a [^>]*hreflang=.*?</a>|<[^>]*translate="no"[^<]*', " ", page)
    return sorted(word for word in words(own) - names - UNITS if not word.isupper())


def faults(client):
    client.cookies["lang"] = "en-XA"
    found, count = [], 0
    for url, page in pages(client):
        count += 1
        requests = int(client.headers["Server-Timing"].removeprefix("node-requests;desc="))
        if english(page) or not 1 <= requests <= 10 or len(page.encode()) > 2 * SECOND:
            found.append((url, english(page), f"{requests} requests", f"{len(page.encode())} bytes"))
    assert count >= 6
    return found


def test_every_role_reaches_translated_pages_in_few_requests(folder):
    demo = processes.start([DEMO], env=demo_environment(folder), stdout=subprocess.PIPE, text=True)
    output = "".join(itertools.takewhile(lambda line: "Serving until" not in line, demo.stdout))
    links = re.findall(r"http\S+/my/join\S+", output)
    assert len(links) == 7, output
    try:
        found = []
        for number, link in enumerate(links):
            client = Client(urllib.parse.urlsplit(link).port)
            assert client.join(link, f"user{number}")[:2] == (303, "/my")
            for language, heading in (("fr-SN", "Vue d’ensemble"), ("es-MX", "Resumen"), ("sw", "Overview")):
                assert f"<h1>{heading}</h1>" in client.ask("GET", "/my", headers={"Accept-Language": language})[2]
            found += faults(client)
        assert not found, str(found)
    finally:
        demo.terminate()
        demo.wait(timeout=processes.PATIENCE)
