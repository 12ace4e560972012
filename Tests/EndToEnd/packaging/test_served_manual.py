"""The manual inside the program: at /manual, in `drec help`, and its generated reference."""

import contextlib
import functools
import html
import json
import os
import pathlib
import re
import urllib.parse
import urllib.request

import pytest
from harness import manual, reference
from harness.manual import MANUAL
from harness.portal_browser import PortalWalk
from harness.portal_client import Client
from harness.running_network import REFUSED, USAGE

#: Each question's answer must be among the first three hits.
QUESTIONS = {
    "How do I upload my meter readings?": "meter-readings",
    "I sent the wrong readings, how do I fix them?": "corrections",
    "how do I add a new solar plant": "devices",
    "why are my readings held": "meter-readings#if-your-readings-are-held",
    "how do I invite a colleague": "people-and-keys#add-and-remove-people",
    "what is a D-REC": "concepts",
    "scope 2 report": "claims",
    "is this certificate genuine?": "verifying",
    "can I buy next year's energy in advance": "reservations",
    "how do I recall fake certificates": "recalls",
    "the disk is full": "troubleshooting#when-the-disk-is-full",
    "the network is stuck": "troubleshooting#when-the-network-stalls",
    "how do I make a backup": "back-up-and-restore#back-up",
    "drec redeem": "drec-redeem",
    "run in docker": "containers",
    "create an api token": "api-tokens#create-a-token",
    "trasnfer certficates": "transfer-and-redeem#in-the-browser",
    "difference between D-REC and I-REC": "concepts#how-a-d-rec-differs-from-an-i-rec",
    "what price should I ask": "sales#what-price-to-ask",
    "VAT": "sales#vat-and-other-tax",
    "where do I get emission factors": "claims#where-to-get-emission-factors",
    "reimbursement after a scam": "recalls#money-back-after-fraud",
    "what should a reviewer check": "reviews#what-a-reviewer-checks",
    "am I liable": "reviews#your-liability",
    "reverse an approval": "reviews#undo-an-approval",
    "how many sites must I visit": "inspections#how-many-sites-to-visit",
    "right to be forgotten": "personal-data",
    "allow self registration": "configure#enable-sign-up",
    "getting the first reviewer": "install#admit-the-first-reviewers-and-a-registrar",
    "white label the portal": "configure#your-own-logo-and-terms",
    "turn on MFA": "people-and-keys#protect-your-login",
}


def letters(text: str) -> str:
    return re.sub(r"[^A-Za-z]", "", text)


def hits(page: str) -> list[str]:
    return re.findall(r'<h2><a href="/manual/([^"]*)"', page)


@functools.cache
def command_pages() -> dict[str, reference.Json]:
    """The parser's description of each command, by the name of its page."""
    commands = reference.descendants(reference.dumped(reference.DUMP_HELP)["command"])
    return {"-".join([*one["superCommands"], one["commandName"]]): one for one in commands}


def option_names(command: reference.Json) -> set[str]:
    shown = [argument for argument in command.get("arguments", []) if argument["shouldDisplay"]]
    names = {name["name"] for argument in shown for name in argument.get("names", []) if name["kind"] == "long"}
    return names - {"help", "version"}


class ServedManualTests(PortalWalk):
    def ports(self) -> dict[str, int]:
        return {"public": self.network.public, "member": self.network.member, "portal's": self.port}

    def get(self, path: str) -> tuple[int, str, str]:
        return Client(self.network.public).ask("GET", path)

    def search(self, query: str) -> tuple[int, str, str]:
        return self.get("/manual/search?" + urllib.parse.urlencode({"q": query}))

    def test_the_reference_is_current(self) -> None:
        documents = {name: json.loads(Client(port).ask("GET", "/openapi.json")[2])
                     for name, port in self.ports().items()}
        files = reference.current_files(documents)
        stale = [path for path, text in files.items() if path.read_text(encoding="utf-8") != text]
        if os.environ.get("DREC_RECORD"):
            for path in stale:
                path.write_text(files[path], encoding="utf-8")
        else:
            self.assertEqual([path.name for path in stale], [], f"Run: {reference.REGENERATE}")

    def test_every_page_is_served_with_all_its_text(self) -> None:
        for path in manual.contents():
            with self.subTest(page=path.name):
                page = self.get(f"/manual/{path.stem.lower()}")[2]
                self.assertNotIn("<script", page)
                shown = html.unescape(re.sub(r"<[^>]*>", "", page[page.index("<h1"):page.index("<footer")]))
                # Comments, pictures, the targets of links and the languages of code are not text.
                source = re.sub(r"<!--.*?-->|!\[[^]]*\]\([^)]*\)|\]\([^)\s]*\)|```\w+", "", path.read_text("utf-8"))
                self.assertTrue(letters(shown) == letters(source),
                                "differs after " + os.path.commonprefix([letters(shown), letters(source)])[-60:])

    def test_every_command_links_to_its_complete_help(self) -> None:
        linked = re.findall(r'<a href="/manual/(drec-[^"]*)"', self.get("/manual/commands")[2])
        self.assertCountEqual(linked, command_pages())
        for name, command in command_pages().items():
            with self.subTest(command=name):
                status, _, page = self.get(f"/manual/{name}")
                self.assertEqual(status, 200)
                shown = letters(html.unescape(re.sub(r"<[^>]*>", "", page[page.index("<h1"):])))
                discussion = re.sub(r"(?m)^Example:", "", command.get("discussion", ""))
                self.assertIn(letters(command["abstract"] + discussion), shown)
                self.assertEqual(set(re.findall(r'"option"><code>--([\w-]+)', page)), option_names(command))

    def test_every_link_and_picture_leads_somewhere(self) -> None:
        urls = ["/manual", *(f"/manual/{path.stem.lower()}" for path in manual.contents())]
        pages = {url: self.get(url)[2] for url in urls}
        links = {urllib.parse.urljoin(url, link) for url, page in pages.items()
                 for link in set(re.findall(r'(?:href|src)="((?:/manual|#)[^"]*)"', page))}
        table = (MANUAL.parent / "Web/Markup/ManualLink.swift").read_text(encoding="utf-8")
        targets = re.findall(r'(?:"/[^"]*"|\d+):\s+"([^"]+)"', table)
        self.assertGreater(len(targets), 50)
        links |= {f"/manual/{target}" for target in targets}
        refusals = reference.dumped("--dump-reference")["refusals"]
        links |= {f"/manual/refusals#refusal-{one['number']}" for one in refusals}
        for file in [*(MANUAL / "Pictures").iterdir(), reference.EMBEDDING.with_name("manual.css")]:
            with urllib.request.urlopen(f"{self.home}/manual/{file.name}") as response:
                self.assertEqual(response.read(), file.read_bytes())
            links.discard(f"/manual/{file.name}")
        places = {f"{url}#{anchor}" for url, page in pages.items() for anchor in re.findall(r' id="([^"]*)"', page)}
        commands = {f"/manual/{name}" for name in command_pages()}
        self.assertEqual(links - places - set(pages) - commands, set())

    def test_the_sections_that_messages_name_exist(self) -> None:
        named = {name for path in MANUAL.parent.rglob("*.swift")
                 for name in re.findall(r"'drec help ([a-z -]+)'", path.read_text(encoding="utf-8"))}
        self.assertIn("back-up-and-restore", named)
        for name in named:
            self.assertNotIn("Found in the manual", self.drec("help", *name.split()).stdout)

    def test_every_port_serves_the_manual_and_links_to_it(self) -> None:
        for port in self.ports().values():
            self.assertIn("For solar developers", Client(port).ask("GET", "/manual")[2])
            page = Client(port).ask("GET", "/devices")[2]
            self.assertIn('href="/manual"', page)
            self.assertIn('href="/manual/devices"', page)

    def test_portal_pages_and_refusals_lead_to_their_sections(self) -> None:
        person = self.member("dana", self.developer)
        self.assertIn('href="/manual/meter-readings"', person.ask("GET", "/my/readings")[2])
        refused = person.ask("POST", "/my/devices", {
            "externalId": "ROOF", "capacity": "5", "countryCode": "KEN", "commissioningDate": "2099-01-01",
            "latitude": "-1.28", "longitude": "36.82", "deviceDescription": "Rooftop Solar", "offTaker": "School"})[2]
        self.assertRegex(refused, r'<a href="/manual/refusals#refusal-(\d+)">\(refusal \1\)</a>')
        self.drec("account", "suspend", "A999", *self.initiative, code=REFUSED, says="'drec help 200'")
        self.drec("help", "200", says=("Refusal 200", "The account does not exist."))
        for query in ("200", "Refusal 200", "(refusal 200)"):
            self.assertEqual(self.search(query)[:2], (303, "/manual/refusals#refusal-200"))

    def test_ordinary_questions_find_their_answers(self) -> None:
        for question, answer in QUESTIONS.items():
            with self.subTest(question=question):
                self.assertIn(answer, hits(self.search(question)[2])[:3])
        self.assertIn("<mark>held", self.search("held")[2])

    def test_one_search_answers_28_of_32_questions_that_it_was_not_tuned_on(self) -> None:
        """A question is answered if one of its pages is among the first three hits."""
        lines = pathlib.Path(__file__).with_name("manual_questions.tsv").read_text(encoding="utf-8").splitlines()
        rows = [line.split("\t") for line in lines if not line.startswith("#")]
        self.assertEqual(len(rows), 32)
        missed = []
        for _, question, answers in rows:
            self.assertLessEqual(set(answers.split()), {path.stem for path in manual.contents()})
            found = {hit.partition("#")[0] for hit in hits(self.search(question)[2])[:3]}
            if found.isdisjoint(answers.lower().split()):
                missed.append(question)
        self.assertGreaterEqual(len(rows) - len(missed), 28, missed)

    def test_an_option_leads_to_its_commands(self) -> None:
        commands = [name for name, command in command_pages().items() if "vintage" in option_names(command)]
        self.assertIn("drec-redeem", commands)
        page = self.search("--vintage")[2]
        self.assertCountEqual(hits(page)[:len(commands)], commands)
        self.assertIn("<mark>--vintage", page)
        self.assertEqual(hits(self.search("redeem --vintage=2024")[2])[0], "drec-redeem")
        self.drec("help", "--vintage", says="--vintage VINTAGE")

    def test_a_refusal_is_found_by_its_name(self) -> None:
        self.assertEqual(hits(self.search("accountUnknown")[2])[0], "refusals#refusal-200")

    def test_operators_and_accents_are_plain_text(self) -> None:
        expected = hits(self.search("disk full")[2])
        self.assertIn("troubleshooting#when-the-disk-is-full", expected)
        for query in ('"disk full', 'disk" OR "full', "disk AND full*", "^disk -full", "{disk}: (full",
                      "dísk fu\u0308ll", "disk\0full", "disk' -- full;"):
            with self.subTest(query=query):
                self.assertEqual(hits(self.search(query)[2]), expected)
        self.assertIn("troubleshooting#when-the-disk-is-full", hits(self.search("disk NOT full")[2]))
        for query in ('"', "*", "--", "--no-such-option", "NEAR(", "9" * 150):
            self.assertEqual(self.search(query)[0], 200, query)

    def test_a_phrase_ranks_above_its_scattered_words(self) -> None:
        for phrase in ("trade account", "order number", "public key"):
            with self.subTest(phrase=phrase):
                name = hits(self.search(phrase)[2])[0].partition("#")[0]
                self.assertIn(phrase, self.get(f"/manual/{name}")[2])

    def test_a_compound_is_one_word_in_any_spelling(self) -> None:
        for query in ("sign up", "signing up", "Sign-Up", "signup"):
            with self.subTest(query=query):
                page = self.search(query)[2]
                self.assertEqual(hits(page)[0], "configure#enable-sign-up")
                self.assertIn("<mark>Sign-up", page)

    def test_bad_searches_and_addresses_are_harmless(self) -> None:
        for nothing in ("", "  \n"):
            self.assertEqual(self.search(nothing)[:2], (303, "/manual"))
        for query in ('"><script>alert(1)</script>', "\0\u202e", "the", "太陽", "a" + "\u0301" * 2000, "node " * 2000):
            status, _, page = self.search(query)
            self.assertEqual(status, 200)
            self.assertNotRegex(page, "<script|\0|\u202e")
            self.assertLess(len(page), 30_000)
        self.assertEqual(self.get("/manual/search?q=%ff%")[0], 200)
        # The node may close the connection before all of it is sent.
        with contextlib.suppress(ConnectionError):
            self.assertIn(self.search("x" * 1_000_000)[0], (400, 414, 431))
        for name in ("..%2FMain.swift", "nothing.png", "drec-nothing", "%3Cb%3E"):
            self.assertEqual(self.get(f"/manual/{name}")[0], 404)
        status, _, page = self.get("/manual/tutoral")
        self.assertEqual((status, hits(page)[0]), (404, "tutorial"))

    def test_help_prints_pages_and_sections(self) -> None:
        listed = re.findall(r"(?m)^  (\S+)  ", self.drec("help", "topics").stdout)
        self.assertEqual(listed, [path.stem.lower() for path in manual.contents()])
        text = self.drec("help", "meter-readings", says=("Submit readings\n===", "[1] drec help topic devices")).stdout
        self.assertNotRegex(text, r"\]\(|\*\*|```|\|--|(?m:^\S.{80})")
        self.assertEqual(self.drec("help", "Submit", "readings").stdout, text)
        section = self.drec("help", "topic", "meter-readings", "in-the-browser", says="1. Open Readings").stdout
        self.assertNotIn("With the command", section)

    def test_help_prefers_a_command_to_a_page(self) -> None:
        self.drec("help", "portal", says="USAGE: drec portal")
        self.drec("help", "device", "register", says="USAGE: drec device register")
        self.drec("help", "transfer", says="USAGE: drec transfer")
        self.drec("help", "topic", "portal", says="Join and use the portal\n===")

    def test_help_suggests_a_name_or_searches(self) -> None:
        self.drec("help", "tutoral", code=USAGE, says="Did you mean 'drec help tutorial'?")
        self.drec("help", "redem", code=USAGE, says="Did you mean 'drec help redeem'?")
        self.drec("help", "backup", says="drec help topic back-up-and-restore")
        self.drec("backup", code=USAGE, says="Did you mean 'drec node backup'?")
        self.drec("help", "disk", "full", says="drec help topic troubleshooting when-the-disk-is-full")
        refused = self.drec("help", "\x1b" + "z" * 100_000, code=USAGE, says="drec help topics")
        self.assertLess(len(refused.stderr), 400)
        self.assertNotIn("\x1b", refused.stderr)

    @pytest.mark.slow
    def test_a_reader_finds_a_page_on_a_phone_and_at_a_desk(self) -> None:
        for size, page in self.small_and_large():
            page.goto(f"{self.home}/manual")
            self.look(page)
            page.get_by_role("searchbox").fill("submit readings")
            page.get_by_role("button", name="Search").click()
            page.wait_for_url("**/search?*")
            self.look(page)
            page.locator(".hits").get_by_role("link", name="Submit readings", exact=True).click()
            page.wait_for_url("**/meter-readings")
            self.look(page)
            page.emulate_media(color_scheme="dark")
            if size == "s":
                page.click(".contents .fold summary")
            page.locator(".contents").get_by_text("Correct readings").click()
            page.wait_for_url("**/corrections")
            self.look(page)
            page.goto(f"{self.home}/manual/commands")
            page.get_by_role("link", name="drec redeem", exact=True).click()
            page.wait_for_url("**/drec-redeem")
            self.look(page)
