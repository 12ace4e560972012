"""Accounts whose keys are on a PKCS#11 token, played by SoftHSM."""

import json
import os
import shutil
import threading
import unittest
from unittest import mock

from harness import processes
from harness.kill_steps import build_library
from harness.running_network import RunningNetwork

MODULE = "/usr/lib/softhsm/libsofthsm2.so"
PIN = "s3cret-4711"


@unittest.skipUnless(shutil.which("softhsm2-util"), "there is no softhsm2")
class HardwareKeyTests(RunningNetwork):
    trial_because = "readings with fixed dates"

    def setUp(self):
        super().setUp()
        self.tokens = processes.folder("drec tokens ")
        settings = self.write("softhsm.conf", f"directories.tokendir = {self.tokens}\n")
        self.enterContext(mock.patch.dict(os.environ, SOFTHSM2_CONF=settings, XDG_STATE_HOME=self.path("state")))
        made = processes.run(["softhsm2-util", "--init-token", "--free", "--label", "drec", "--pin", PIN,
                              "--so-pin", "12345678"])
        self.assertEqual(made.returncode, 0, made.stderr)

    def uri(self, name="admin", token="drec", module=MODULE, pin=PIN):
        source = self.write(f"pin-{len(pin)}", pin + "\r\n").replace(" ", "%20")
        return f"pkcs11:token={token};object={name}?module-path={module}&pin-source={source}"

    def account(self):
        said = self.drec("account", "register", "--kind", "developer", "--name", "Token Solar", "--country", "KEN",
                         "--new-key", self.uri(), *self.initiative).stdout
        return said.split()[0]

    def test_a_token_signs_for_an_account(self):
        account = self.account()
        key = self.drec("key", "show", self.uri(pin="not needed")).stdout.strip()
        self.assertEqual(self.json("account", "show", account)["keys"], [key])
        owner = ["--key", self.uri(), "--account", account]
        self.drec("device", "register", "--external-id", "ROOF", "--capacity-kw", "20", "--country", "KEN",
                  "--commissioned", "2021-03-01", "--latitude", "-1.28", "--longitude", "36.82", *owner)
        days = self.write("days.csv", "device,start,end,wh\nROOF,2025-03-01,2025-03-02,40000.5\n")
        self.assertIn("issued DREC", self.drec("readings", "submit", days, *owner).stdout)
        self.assertIn(f"{key}.carry", os.listdir(self.path("state/drec")))
        self.drec("document", "send", "--to", "A1", "--subject", "Hello", "--note", "From a token", *owner)
        self.assertIn("already has a key admin", self.drec("key", "new", self.uri(), code=2).stderr)

    def test_a_module_like_yubicos_makes_finds_and_uses_keys(self):
        uri = self.uri(module=build_library("strict_token"))
        by_id = uri.replace("object=admin", "id=%01")
        for key in (uri, by_id):
            self.drec("account", "register", "--kind", "buyer", "--name", "Token Foods", "--country", "KEN",
                      "--new-key", key, *self.initiative)
            self.drec("key", "new", key, code=2)
            self.drec("key", "show", key)
        for other in ("id=%77", "slot-id=99", "library-manufacturer=Other"):
            self.drec("key", "show", uri.replace("?", f";{other}?"), code=2)

    def test_a_founder_keeps_its_account_key_on_a_token(self):
        folder = self.path("member")
        self.drec("network", "join", folder, "--network", "solar", "--name", "first", "--legal-name", "First",
                  "--country", "ZAF", "--address", "127.0.0.1:7600", "--initiative", "--account-key", self.uri())
        self.assertEqual(sorted(os.listdir(f"{folder}/keys")), ["log.key", "takeover.key", "tls.key", "vote.key"])
        said = self.drec("genesis", "compose", f"{folder}/genesis.json", f"{folder}/join.json").stderr
        self.assertEqual([line for line in said.splitlines() if "unsafe" in line],
                         ["unsafe: one key governs: add members with seats"])
        with open(f"{folder}/genesis.json", encoding="utf-8") as file:
            genesis = json.load(file)
        key = self.drec("key", "show", self.uri()).stdout.strip()
        self.assertEqual(genesis["initiative"]["keys"][0]["publicKey"], key)
        self.assertGreater(len(genesis["yields"]), 200)

    def test_each_fault_gives_one_sentence_and_sends_nothing(self):
        account = self.account()
        before = self.json("node", "status")["logSize"]
        without_pin = self.uri().split("&")[0]
        for uri, sentence in [
            (self.uri(pin="wr0ng-pin"), "the PIN is wrong"), (self.uri(module="/none.so"), "no PKCS#11 module"),
            (self.uri(token="other"), "not plugged in"), (self.uri("other"), "has no key other"),
            (without_pin, "needs its PIN"), (f"{without_pin}&pin-value={PIN}", "give pin-source"),
            (f"{without_pin}&pin-source={PIN}", "cannot be read"), (f"pkcs11:{PIN}", "name a token's key as"),
        ]:
            said = self.drec("account", "recover", "--allow-recovery", "yes", "--key", uri, "--account", account,
                             code=2)
            self.assertEqual((said.stdout, said.stderr.count("\n")), ("", 1), said.stderr)
            self.assertIn(sentence, said.stderr)
            self.assertNotRegex(said.stderr, f"{PIN}|wr0ng-pin")
        self.assertEqual(self.json("node", "status")["logSize"], before)

    def test_a_token_that_is_pulled_out_before_it_signs_gives_one_sentence(self):
        account = self.account()
        before = self.json("node", "status")["logSize"]
        pipe = os.path.join(processes.folder("pin"), "pin")
        os.mkfifo(pipe)

        def pull_out():
            # Opening the pipe waits until the command has found the key, and asks for the PIN.
            with open(pipe, "w", encoding="utf-8") as file:
                shutil.rmtree(self.tokens)
                file.write(PIN)

        threading.Thread(target=pull_out, daemon=True).start()
        uri = f"{self.uri().split('&')[0]}&pin-source={pipe}"
        said = self.drec("account", "recover", "--allow-recovery", "yes", "--key", uri, "--account", account, code=2)
        self.assertFalse(os.path.exists(self.tokens))
        self.assertEqual((said.stdout, said.stderr.count("\n")), ("", 1), said.stderr)
        self.assertIn("token", said.stderr)
        self.assertNotIn(PIN, said.stderr)
        self.assertEqual(self.json("node", "status")["logSize"], before)
