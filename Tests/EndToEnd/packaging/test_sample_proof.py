"""The README's sample proof can be checked without a build or a network, and is as today's program would make it."""

import base64
import json
import sys

import pytest
from playwright.sync_api import sync_playwright

import verify_proofs
from harness import processes
from harness.forged_proofs import sealed
from harness.settings import CHROMIUM, DREC, SAMPLE_PROOF
from harness.single_node import Network

PAGE = SAMPLE_PROOF / "verify.html"
PROOF = SAMPLE_PROOF / "proof.json"
GENESIS = SAMPLE_PROOF / "genesis.json"
STALE = "The sample is stale: run Tests/run --pictures."


@pytest.fixture
def forged(folder):
    """The sample with another beneficiary, and a checksum that fits it."""
    text = PROOF.read_text()
    for entry in json.loads(text)["entries"]:
        changed = base64.b64decode(entry["body"]).replace(b"Blue Lake", b"Pink Lake")
        text = text.replace(entry["body"], base64.b64encode(changed).decode())
    assert text != PROOF.read_text()
    (folder / "forged.json").write_bytes(sealed(json.loads(text)))
    return folder / "forged.json"


@pytest.mark.smoke
def test_the_page_and_the_rules_are_those_of_a_new_network(folder):
    network = Network(str(folder / "net"), trial_because="readings with fixed dates")
    network.start()
    is_current = network.get("/verify") == (200, PAGE.read_bytes())
    assert is_current, STALE
    rules = json.loads(network.text("genesis.json"))["parameters"]["rules"]
    assert json.loads(GENESIS.read_text())["parameters"]["rules"] == rules, STALE


@pytest.mark.smoke
@pytest.mark.parametrize("verifier", [[DREC, "verify"], [sys.executable, "-B", verify_proofs.__file__]],
                         ids=["drec", "python"])
def test_a_verifier_ends_with_its_verdict(verifier, forged):
    for proof, code, verdict in (PROOF, 0, "The proof holds."), (forged, 1, "The proof does not hold."):
        result = processes.run([*verifier, proof, "--genesis", GENESIS])
        assert (result.returncode, result.stdout.splitlines()[-1]) == (code, verdict)


def test_a_browser_without_a_network_accepts_the_sample_and_refuses_a_forgery(forged):
    with sync_playwright() as playwright:
        page = playwright.chromium.launch(executable_path=CHROMIUM, args=["--no-sandbox"]).new_page(offline=True)
        page.set_default_timeout(1_000 * processes.PATIENCE)
        requested = set()
        page.on("request", lambda request: requested.add(request.url))
        for proof, genesis, outcome, advises in (
            (PROOF, GENESIS, "holds", False), (forged, GENESIS, "fails", False),
            (GENESIS, PROOF, "fails", True), (PROOF, PROOF, "fails", True),
        ):
            page.goto(PAGE.as_uri())
            page.set_input_files("#proof", proof)
            page.set_input_files("#genesis", genesis)
            assert page.get_attribute("#result[data-outcome]", "data-outcome") == outcome
            assert page.is_visible("#advice") == advises
        assert requested == {page.url}
