"""Webhooks of a running node: messages of Standard Webhooks to targets that behave in all ways."""

import base64
import json
import os
import signal
import threading
import time

from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PublicKey
import pytest
from standardwebhooks import Webhook, WebhookVerificationError

from harness.event_listener import Listener
from harness.processes import PATIENCE
from harness.running_network import FAILED, USAGE, RunningNetwork
from harness.webhook_receiver import Receiver


class WebhookTests(RunningNetwork):
    def webhook(self, *arguments, code=0, says=()):
        return self.drec(
            "node", "webhook", *arguments, "--config", self.path("net/node-0/node.json"),
            code=code, says=says)

    def listed(self):
        lines = self.webhook("list", "--json").stdout.splitlines()
        return {line["webhook"]["id"]: line for line in map(json.loads, lines)}

    def await_state(self, identifier, wanted):
        deadline = time.monotonic() + PATIENCE
        while not wanted(self.listed()[identifier]["state"]):
            self.assertLess(time.monotonic(), deadline, self.listed())
            time.sleep(0.2)  # between questions, never instead of one

    def test_bad_targets_are_refused(self):
        for url in ("ftp://example.org", "example.org", "https://user@example.org", "https://"):
            self.webhook("add", url, code=USAGE)
        for options in (("--kind", "burn"), ("--account", "17"), ("--device", "A1"),
                        ("--after", "12")):
            self.webhook("add", "https://example.org", *options, code=USAGE)
        self.webhook("remove", "0011", code=FAILED, says="there is no webhook 0011")
        self.webhook("resume", "0011", code=FAILED, says="there is no webhook 0011")
        self.drec("node", "webhook", "list", "--config", self.path("nothing.json"), code=FAILED)

    def test_private_addresses_are_refused_with_the_reason(self):
        before = self.listed()
        for host in ("127.0.0.1", "localhost", "2130706433", "[::1]"):
            self.webhook(
                "add", f"http://{host}:9/", code=FAILED,
                says=["private network", "--allow-private"])
        self.assertEqual(self.listed(), before)

    def rewritten(self, identifier, change):
        """Changes what the file of webhooks says of one, as an earlier version may have left it."""
        path = self.path("net/node-0/webhooks.json")
        with open(path, encoding="utf-8") as file:
            webhooks = json.load(file)
        change(next(one for one in webhooks["webhooks"] if one["id"] == identifier))
        with open(path + ".new", "w", encoding="utf-8") as file:
            json.dump(webhooks, file, separators=(",", ":"), sort_keys=True)
        os.replace(path + ".new", path)

    def test_nothing_is_sent_to_private_addresses(self):
        receiver = Receiver()
        for host in ("127.0.0.1", "localhost", "2130706433"):
            # Earlier versions took them, and a name may stand for another address later.
            added = json.loads(self.webhook(
                "add", f"http://{host}:{receiver.port}/", "--after", "B0", "--kind", "retirement",
                "--allow-private", "--json").stdout)
            identifier = added["webhook"]["id"]
            self.rewritten(identifier, lambda one: (
                one.update(allowPrivate=False), one.pop("kinds")))
            self.await_state(identifier, lambda state: state["failures"] > 0)
            state = self.listed()[identifier]["state"]
            self.assertIn("private network", state["lastFailure"])
            self.webhook("remove", identifier)
        self.assertEqual(receiver.posts, [])
        receiver.close()

    @pytest.mark.slow
    def test_a_target_whose_answer_has_no_end_is_told_of_the_next_event(self):
        stop = threading.Event()

        def drip(handler):
            handler.send_response(200)
            handler.send_header("content-length", "1000")
            handler.end_headers()
            try:
                while not stop.wait(1):
                    handler.wfile.write(b"a")
            except OSError:
                stop.set()  # so the node ended it

        def flood(handler):
            handler.send_response(200)
            handler.end_headers()
            try:
                while True:
                    handler.wfile.write(b"a" * 65_536)
            except OSError:
                flooded.set()

        flooded = threading.Event()
        receiver = Receiver([flood, drip])
        identifier = json.loads(self.webhook(
            "add", f"http://127.0.0.1:{receiver.port}/", "--after", "B0", "--kind",
            "registration", "--allow-private", "--json").stdout)["webhook"]["id"]
        posts = receiver.await_posts(lambda posts: len(posts) > 2)
        ids = [headers["webhook-id"] for headers, _ in posts]
        self.assertEqual(len(set(ids)), len(ids), "what was taken did not come again")
        for ended in (flooded, stop):
            self.assertTrue(ended.wait(PATIENCE))
        self.webhook("remove", identifier)
        receiver.close()

    def test_verbs_at_once_lose_nothing(self):
        receiver = Receiver()
        self.addCleanup(receiver.close)
        place = f"http://127.0.0.1:{receiver.port}/at-once/"
        threads = [threading.Thread(target=self.webhook, args=(
            "add", f"{place}{number}", "--kind", "retirement", "--allow-private"))
            for number in range(8)]
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join()
        added = [identifier for identifier, line in self.listed().items()
                 if line["webhook"]["url"].startswith(place)]
        self.assertEqual(len(added), 8)
        threads = [threading.Thread(target=self.webhook, args=("remove", identifier))
                   for identifier in added]
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join()
        self.assertEqual(set(self.listed()) & set(added), set())

    def test_all_events_arrive_signed_in_order_and_go_on_after_a_restart(self):
        # Taken, then refused, then sent elsewhere: both are tried again.
        receiver = Receiver([204, 500])
        added = json.loads(self.webhook(
            "add", f"http://127.0.0.1:{receiver.port}/hook?x=1", "--after", "B0",
            "--kind", "registration", "--allow-private", "--json").stdout)
        key = Ed25519PublicKey.from_public_bytes(
            base64.b64decode(added["publicKey"].removeprefix("whpk_")))
        identifier = added["webhook"]["id"]
        receiver.await_posts(lambda posts: len(posts) >= 3)
        self.assertEqual(self.network.kill(signal.SIGTERM), 0)
        self.network.start()
        self.register("buyer")
        head = json.loads(self.network.get("/v1/status")[1])["height"]
        listener = Listener(self.network.public, "?after=B0&kind=registration,block")
        wanted = [event for event in listener.until(lambda event: event[1] == f"B{head}")
                  if event[0] == "registration"]
        listener.close()
        posts = receiver.await_posts(
            lambda posts: posts[-1][0]["webhook-id"].endswith(wanted[-1][1]))
        ids = []
        for headers, body in posts:
            signed = (f"{headers['webhook-id']}.{headers['webhook-timestamp']}.".encode() + body)
            signatures = dict(one.split(",") for one in headers["webhook-signature"].split(" "))
            self.assertEqual(list(signatures), ["v1", "v1a"])
            signature = signatures["v1a"]
            key.verify(base64.b64decode(signature), signed)
            with self.assertRaises(InvalidSignature):
                key.verify(base64.b64decode(signature), signed + b" ")
            message = json.loads(body)
            self.assertEqual(message["type"], "drec.registration")
            ids.append(headers["webhook-id"])
        once = list(dict.fromkeys(ids))
        self.assertEqual([one.rsplit("_", 1)[1] for one in once], [place for _, place, _ in wanted])
        self.assertEqual([json.loads(body)["data"] for headers, body in posts
                          if headers["webhook-id"] == once[-1]][0], wanted[-1][2])
        self.assertGreater(len(ids), len(once), "one was refused and came again")
        operation = json.loads(self.network.get("/v1/operation", self.network.member)[1])
        self.assertEqual(
            [(one["id"], one["givenUpBecause"]) for one in operation["webhooks"]],
            [(identifier, None)])
        self.webhook("remove", identifier)
        receiver.close()

    def test_the_library_of_standard_webhooks_takes_messages_and_no_others(self):
        receiver = Receiver()
        added = json.loads(self.webhook(
            "add", f"http://127.0.0.1:{receiver.port}/", "--after", "B0", "--kind",
            "registration", "--allow-private", "--json").stdout)
        identifier, first = added["webhook"]["id"], added["secret"]
        self.assertGreaterEqual(len(base64.b64decode(first.removeprefix("whsec_"))), 24)
        for headers, body in receiver.await_posts(lambda posts: len(posts) >= 3):
            message = Webhook(first).verify(body, headers)
            self.assertEqual(message["type"], "drec.registration")
            self.assertEqual(message["timestamp"], message["data"]["time"])
            other = "whsec_" + base64.b64encode(bytes(32)).decode()
            late = str(int(headers["webhook-timestamp"]) + 1)
            for secret, altered, text in [
                    (other, headers, body), (first, headers, body.replace(b"A", b"B", 1)),
                    (first, {**headers, "webhook-id": headers["webhook-id"] + "0"}, body),
                    (first, {**headers, "webhook-timestamp": late}, body)]:
                with self.assertRaises(WebhookVerificationError):
                    Webhook(secret).verify(text, altered)
        # The operator can read it again, and change it while the receiver still has the old one.
        self.assertEqual(self.webhook("secret", identifier).stdout, first + "\n")
        second = json.loads(self.webhook("secret", identifier, "--new", "--json").stdout)["secret"]
        self.assertNotEqual(first, second)
        count = len(receiver.posts)
        self.register("buyer")
        headers, body = receiver.await_posts(lambda posts: len(posts) > count)[-1]
        for secret in (first, second):
            Webhook(secret).verify(body, headers)
        self.webhook("remove", identifier)
        self.webhook("secret", identifier, code=FAILED, says="there is no webhook")
        receiver.close()

    def test_a_webhook_of_an_earlier_version_goes_on_and_can_get_a_secret(self):
        receiver = Receiver()
        head = json.loads(self.network.get("/v1/status")[1])["height"]
        identifier = json.loads(self.webhook(
            "add", f"http://127.0.0.1:{receiver.port}/", "--kind", "retirement", "--after",
            f"B{head}", "--allow-private", "--json").stdout)["webhook"]["id"]
        # As earlier versions left it.
        os.remove(self.path(f"net/node-0/webhooks/{identifier}.secret"))
        self.rewritten(identifier, lambda one: one.update(kinds=["registration"]))

        def versions():
            count = len(receiver.posts)
            self.register("buyer")
            headers, _ = receiver.await_posts(lambda posts: len(posts) > count)[-1]
            return [one.split(",")[0] for one in headers["webhook-signature"].split(" ")]

        self.assertEqual(versions(), ["v1a"])
        secret = self.webhook("secret", identifier).stdout
        self.assertEqual(self.webhook("secret", identifier).stdout, secret)
        self.assertEqual(versions(), ["v1", "v1a"])
        self.webhook("remove", identifier)
        receiver.close()

    def test_a_target_that_is_gone_is_given_up_and_can_be_resumed(self):
        receiver = Receiver([410])
        identifier = json.loads(self.webhook(
            "add", f"http://127.0.0.1:{receiver.port}/", "--after", "B0", "--allow-private",
            "--json").stdout)["webhook"]["id"]
        self.await_state(identifier, lambda state: state["givenUpBecause"])
        self.assertEqual(len(receiver.posts), 1)
        self.webhook("resume", identifier)
        receiver.await_posts(lambda posts: len(posts) > 3)
        self.await_state(identifier, lambda state: state["givenUpBecause"] is None)
        self.webhook("remove", identifier)
        receiver.close()
