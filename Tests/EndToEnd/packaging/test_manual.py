"""The manual: links lead somewhere, the README leads to every page, and verbs are those of the program."""

import glob
import json
import os
import re
import unittest

import pytest

from harness import processes
from harness.settings import DREC, ROOT

MANUAL = os.path.join(ROOT, "Sources", "drec", "Manual")

pytestmark = pytest.mark.smoke


def read(path):
    with open(path, encoding="utf-8") as file:
        return file.read()


def anchors(text):
    """The headings of a page as links name them."""
    found = re.findall(r"^#+ (.*)$", text, re.M)
    return {re.sub(r"[^\w\- ]", "", title.lower()).strip().replace(" ", "-") for title in found}


def links(text):
    return re.findall(r"\]\(([^)\s]+)\)", text)


class ManualTests(unittest.TestCase):
    def setUp(self):
        self.pages = [os.path.join(ROOT, "README.md")] + sorted(
            glob.glob(os.path.join(ROOT, "Sources", "**", "*.md"), recursive=True))

    def test_every_link_leads_somewhere(self):
        count = 0
        for page in self.pages:
            for link in links(read(page)):
                if re.match(r"[a-z]+:", link):
                    continue
                path, _, anchor = link.partition("#")
                target = os.path.normpath(os.path.join(os.path.dirname(page), path)) if path else page
                with self.subTest(page=os.path.relpath(page, ROOT), link=link):
                    self.assertTrue(os.path.exists(target))
                    if anchor:
                        self.assertIn(anchor, anchors(read(target)))
                count += 1
        self.assertGreater(count, 20)

    def test_the_readme_leads_to_every_page_of_the_manual(self):
        told = {os.path.basename(link) for link in links(read(self.pages[0]))}
        self.assertLessEqual(set(os.listdir(MANUAL)) - {"Pictures"}, told)

    def test_every_picture_is_shown(self):
        shown = {os.path.basename(link) for page in self.pages for link in links(read(page))}
        self.assertLessEqual(set(os.listdir(os.path.join(MANUAL, "Pictures"))), shown)

    def test_only_pages_for_contributors_link_into_the_sources(self):
        linking = {os.path.basename(page) for page in glob.glob(os.path.join(MANUAL, "*.md"))
                   if any(".docc/" in link for link in links(read(page)))}
        self.assertLessEqual(linking, {"Architecture.md", "Contributing.md"})

    def test_files_that_pages_name_are_there(self):
        for page in self.pages:
            for path in re.findall(r"`((?:Sources|Network|Tests|Docker|Genesis)/[\w./+-]+)`", read(page)):
                with self.subTest(page=os.path.relpath(page, ROOT), path=path):
                    self.assertTrue(os.path.exists(os.path.join(ROOT, path.rstrip("."))))

    def test_verbs_are_those_of_the_program(self):
        """Verbs in examples, and their long options."""
        asked = {}
        for page in self.pages[:1] + glob.glob(os.path.join(MANUAL, "*.md")):
            text = re.sub(r"\\\n\s*", "", read(page))
            for line in re.findall(r"(?:^ {4,}|`)(?:sudo )?drec ([a-z][^`\n]*)", text, re.M):
                words = re.match(r"[a-z-]+(?: [a-z-]+)*", line)
                if words:
                    options = re.findall(r"(?<!\S)--[a-z][a-z-]+", re.split(r"#| -- ", line)[0])
                    asked.setdefault(words.group(), set()).update(options)
        self.assertGreater(len(asked), 40)
        done = processes.run([DREC, "--experimental-dump-help"], check=True)
        root = json.loads(done.stdout)["command"]
        for verb, options in sorted(asked.items()):
            with self.subTest(verb=verb):
                self.assertLessEqual(options, self.options(root, verb.split()))

    def options(self, command, words):
        """Those of the verb that the words begin with: what follows it may be its argument."""
        for one in command.get("subcommands", []):
            if words and words[0] in [one["commandName"], *one.get("aliases", [])]:
                return self.options(one, words[1:])
        if "subcommands" in command:
            self.assertEqual(words, [], "there is no such verb")
        return {"--" + name["name"] for argument in command.get("arguments", [])
                for name in argument.get("names", [])}
