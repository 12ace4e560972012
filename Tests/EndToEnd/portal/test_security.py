"""The portal's headers, cookies, logins and log, as the manual's pages on security describe them."""

import socket
import time

from harness.login_codes import code
from harness.portal_client import PASSWORD, Client
from harness.processes import PATIENCE, free_port, poll
from test_guards import GuardCase


class SecurityTests(GuardCase):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.network.kill()
        cls.metrics_port = free_port()
        cls.network.variables = {"DREC_NODE_METRICS_PORT": str(cls.metrics_port)}
        # With an operator's default level of logging.
        cls.network.start("node", "run", "--config", cls.config)

    def setUp(self):
        poll("the portal answers", self.portal_answers)

    def logged(self, *texts):
        """Counts the portal's lines that have all the texts."""
        lines = self.network.text("log").splitlines()
        return sum(all(text in line for text in ("[Portal]", *texts)) for line in lines)

    def test_pages_data_and_errors_have_a_content_security_policy(self):
        paths = "/", "/verify", "/v1/status", "/v1/blocks/x", "/metrics", "/my/login", "/api/device", "/ping"
        for port in self.network.public, self.network.member, self.port:
            for path in paths:
                with self.subTest(port=port, path=path):
                    client = Client(port)
                    client.ask("GET", path)
                    [policy] = client.headers.get_all("Content-Security-Policy", [""])
                    for directive in "default-src", "base-uri", "frame-ancestors":
                        self.assertIn(f"{directive} 'none'", policy)
                    self.assertEqual(client.headers["X-Content-Type-Options"], "nosniff")

    def test_no_request_that_a_proxy_forwards_gets_the_metrics(self):
        def has_metrics(port, request):
            with socket.create_connection(("127.0.0.1", port), PATIENCE) as connection:
                connection.sendall(f"{request}\r\nConnection: close\r\n\r\n".encode())
                return b"drec_ready" in connection.makefile("rb").read()

        ports = self.network.public, self.network.member, self.port, self.metrics_port
        for path in "/metrics", "/metrics/":
            direct = f"GET {path} HTTP/1.1\r\nHost: 127.0.0.1"
            self.assertEqual([has_metrics(port, direct) for port in ports], [True, True, False, True])
            for request in (direct.replace("HTTP/1.1", "HTTP/1.0"), direct.replace("127.0.0.1", "drec.example"),
                            direct + "\r\nX-Forwarded-For: 192.0.2.1"):
                self.assertEqual([has_metrics(port, request) for port in ports], [False, False, False, True], request)
        self.assertEqual(Client(self.metrics_port).ask("GET", "/v1/status")[0], 404)

    def test_pages_say_that_the_network_is_a_trial(self):
        user = self.member("tom", self.developer)
        for client, path in ((user, "/my"), (user, "/my/devices"), (Client(self.port), "/my/login"), (user, "/"),
                             (user, "/manual"), (Client(self.network.public), "/no-such-page")):
            self.assertEqual(client.ask("GET", path)[2].count("This is a trial network"), 1, path)

    def test_a_new_login_ends_the_browsers_previous_session(self):
        ann, copy = self.member("ann", self.developer), Client(self.port)
        copy.cookies = dict(ann.cookies)
        ann.ask("POST", "/my/login", {"login": "ann", "password": "wrong"})
        self.assertEqual(copy.ask("GET", "/my/you")[0], 200)
        ann.ask("POST", "/my/login", {"login": "ann", "password": PASSWORD})
        self.assertEqual([client.ask("GET", "/my/you")[0] for client in (ann, copy)], [200, 303])

    def test_turning_on_login_codes_needs_the_password(self):
        bea, secret = self.member("bea", self.developer), "ab" * 20
        self.assertIn('name="password"', bea.ask("GET", "/my/you")[2])

        def turn_on(**values):
            values.update(do="on", secret=secret, code=code(secret, int(time.time()) // 30))
            return bea.ask("POST", "/my/you", values)

        for status, _, page in turn_on(), turn_on(password="wrong"):
            self.assertEqual(status, 422)
            self.assertIn("not your password", page)
            self.assertIn(secret, page, "the app need not scan again")
        self.assertIn("Turn on login codes", bea.ask("GET", "/my/you")[2])
        turn_on(password=PASSWORD)
        self.assertIn("Turn off login codes", bea.ask("GET", "/my/you")[2])

    def test_the_products_words_make_no_password(self):
        change = {"do": "password", "old": PASSWORD, "new": "d-rec solar portal"}
        self.assertIn("easy to guess", self.member("cyd", self.developer).ask("POST", "/my/you", change)[2])

    def test_logins_and_denials_are_logged_without_secrets(self):
        dee, stranger = self.member("dee", self.developer), Client(self.port)
        token, cookie, guess = dee.token(), dee.cookies["drec"], "5e" * 32
        self.assertEqual(self.send(token, "/v1/acting/A3/transfers", "{}")[0], 403)
        self.assertEqual(stranger.ask("POST", f"/write?p={guess}", body="a x=1")[0], 401)
        stranger.ask("POST", "/my/login", {"login": "dee", "password": guess})
        stranger.ask("POST", "/my/recover",
                     {"account": "A4", "code": guess, "login": "eve", "name": "Eve", "password": PASSWORD})
        dee.ask("POST", "/my/leave", {})
        for texts in (("access denied", "account=A4", "route=/v1/acting/{account}/transfers", "status=403"),
                      ("access denied", "account=none", "route=/write", "status=401"),
                      ("login failed", "login=dee"), ("recovery of A4 failed",), ("logout", "login=dee")):
            self.assertEqual(self.logged(*texts), 1, texts)
        for secret in token, cookie, guess, PASSWORD:
            self.assertNotIn(secret, self.network.text("log"))

    def test_one_accounts_denials_neither_fill_the_log_nor_hide_anothers(self):
        noisy, other = self.member("fay", self.buyer), self.member("gus", self.aggregator)
        start = time.monotonic()
        for person in [noisy] * 100 + [other]:
            self.assertEqual(person.ask("POST", "/my/leave", {}, {"Sec-Fetch-Site": "cross-site"})[0], 403)
        minutes_touched = int(time.monotonic() - start) // 60 + 2
        self.assertIn(self.logged("access denied", "account=A3"), range(20, 20 * minutes_touched + 1))
        self.assertEqual(self.logged("access denied", "account=A2"), 1)


class BehindHTTPSTests(GuardCase):
    portal_settings = {"address": "https://portal.invalid"}

    def test_behind_https_cookies_are_bound_to_the_host_and_pages_are_not_stored(self):
        poll("the portal answers", self.portal_answers)
        ann = Client(self.port)
        ann.join(self.drec("portal", "invite", "Ann", "--config", self.config, *self.developer).stdout.strip(), "ann")
        self.assertEqual(set(ann.cookies), {"__Host-drec", "__Host-seen"})
        for cookie in ann.headers.get_all("Set-Cookie"):
            self.assertLessEqual({"Secure", "HttpOnly", "SameSite=Lax", "Path=/"}, set(cookie.split("; ")))
        self.assertEqual(ann.ask("GET", "/my/you")[0], 200)
        self.assertEqual(ann.headers["Cache-Control"], "no-store")
        self.assertEqual(ann.headers["Strict-Transport-Security"], "max-age=31536000")
