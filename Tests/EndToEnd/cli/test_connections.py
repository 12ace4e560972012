"""How verbs reach a node: certificates, redirections, proxies, and answers that stop in their middle.

All that is met here are servers of this test on this machine, with certificates that it makes with
openssl.
"""

import http.server
import os
import shutil
import signal
import socket
import socketserver
import ssl
import subprocess
import threading
import time
import unittest

import pytest

from harness import processes
from harness.first_process import FIRST, may_be_first
from harness.running_network import FAILED, RunningNetwork
from harness.settings import DREC

#: The name of a node that only a proxy finds.
AWAY = "node.invalid"


class Answering(http.server.BaseHTTPRequestHandler):
    """Answers each path as the server's `answers` say, with an empty list where they say nothing."""

    protocol_version = "HTTP/1.1"

    def answer(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.server.seen.append((self.command, self.path, len(body)))
        status, fields, body, length = self.server.answers.get(
            self.path.partition("?")[0], (200, {}, b'{"items":[]}', None))
        self.send_response(status)
        for name, value in fields.items():
            self.send_header(name, value)
        self.send_header("Content-Length", str(length or len(body)))
        self.end_headers()
        self.wfile.write(body)
        self.wfile.flush()
        if length:
            self.server.ended.wait(processes.PATIENCE)
            self.close_connection = True

    do_GET = do_POST = answer

    def log_message(self, *_):
        pass


class Server(http.server.ThreadingHTTPServer):
    """On a free port of this machine, until the test ends."""

    daemon_threads = True

    def __init__(self, test, certificate=None, answers=None):
        super().__init__(("127.0.0.1", 0), Answering)
        self.answers, self.seen, self.ended = answers or {}, [], threading.Event()
        if certificate:
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            context.load_cert_chain(*certificate)
            self.socket = context.wrap_socket(self.socket, server_side=True)
        threading.Thread(target=self.serve_forever, daemon=True).start()
        test.addCleanup(self.end)

    def end(self):
        self.ended.set()
        self.shutdown()
        self.server_close()

    def handle_error(self, *_):
        """Whoever does not believe a certificate leaves."""

    @property
    def port(self):
        return self.server_address[1]


class Proxy(socketserver.ThreadingTCPServer):
    """Takes CONNECT for the one name that it knows, and leads to a port of this machine."""

    daemon_threads = True

    class Handler(socketserver.StreamRequestHandler):
        def handle(self):
            line = self.rfile.readline().decode()
            while self.rfile.readline().strip():
                pass
            self.server.seen.append(line.split()[:2])
            if line.split()[1] != f"{AWAY}:443":
                self.wfile.write(b"HTTP/1.1 403 Forbidden\r\nContent-Length: 0\r\n\r\n")
                return
            self.wfile.write(b"HTTP/1.1 200 OK\r\n\r\n")
            with socket.create_connection(("127.0.0.1", self.server.target)) as other:
                threading.Thread(target=self.carry, args=(other, self.connection), daemon=True).start()
                self.carry(self.connection, other)

        @staticmethod
        def carry(source, target):
            try:
                while data := source.recv(65_536):
                    target.sendall(data)
                target.shutdown(socket.SHUT_WR)
            except OSError:
                pass

    def __init__(self, test, target):
        super().__init__(("127.0.0.1", 0), self.Handler)
        self.target, self.seen = target, []
        threading.Thread(target=self.serve_forever, daemon=True).start()
        test.addCleanup(self.server_close)
        test.addCleanup(self.shutdown)


class Authority:
    """A certificate authority of openssl, with a certificate for each name and time wanted."""

    CONFIGURATION = """
[ca]
default_ca = all
[all]
database = index
new_certs_dir = .
rand_serial = yes
default_md = sha256
policy = any
copy_extensions = copy
unique_subject = no
[any]
commonName = supplied
"""

    def __init__(self, folder):
        self.folder = folder
        os.mkdir(folder)
        with open(os.path.join(folder, "conf"), "w", encoding="utf-8") as file:
            file.write(self.CONFIGURATION)
        open(os.path.join(folder, "index"), "w", encoding="utf-8").close()
        self.openssl("req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes",
                     "-keyout", "ca.key", "-out", "ca.pem", "-subj", "/CN=Test", "-days", "3650")
        self.file = os.path.join(folder, "ca.pem")

    def openssl(self, *arguments):
        processes.run(["openssl", *arguments], cwd=self.folder, check=True)

    def certificate(self, name, names, start="200101000000Z", end="491231000000Z"):
        self.openssl("req", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-keyout",
                     f"{name}.key", "-out", f"{name}.csr", "-subj", "/CN=node", "-addext",
                     f"subjectAltName={names}")
        self.openssl("ca", "-batch", "-notext", "-config", "conf", "-cert", "ca.pem", "-keyfile", "ca.key",
                     "-in", f"{name}.csr", "-out", f"{name}.pem", "-startdate", start, "-enddate", end)
        return [os.path.join(self.folder, f"{name}.{kind}") for kind in ("pem", "key")]


@unittest.skipUnless(shutil.which("openssl"), "there is no openssl")
class CertificateTests(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = processes.folder("drec certificates ")
        cls.authority = Authority(os.path.join(cls.folder, "ca"))
        cls.here = cls.authority.certificate("here", "IP:127.0.0.1,DNS:localhost")

    def ask(self, url, *before, **environment):
        kept = {name: value for name, value in os.environ.items()
                if name.lower() not in ("https_proxy", "no_proxy", "ssl_cert_file")}
        return processes.run([*before, DREC, "account", "list", "--json", "--public", url],
                             env={**kept, **environment})

    def assert_told(self, done, *texts):
        told = f"{done.returncode}\n{done.stdout}{done.stderr}"
        self.assertEqual(done.returncode, FAILED, told)
        self.assertEqual(len(done.stderr.splitlines()), 1, told)
        for text in texts:
            self.assertIn(text, done.stderr, told)
        self.assertNotIn("Is it running", told)

    def test_a_certificate_that_is_right_is_believed(self):
        server = Server(self, self.here)
        for host in ("127.0.0.1", "localhost"):
            done = self.ask(f"https://{host}:{server.port}", SSL_CERT_FILE=self.authority.file)
            self.assertEqual((done.returncode, done.stdout), (0, '{"items":[]}\n'), done.stderr)

    def test_what_is_wrong_with_a_certificate_is_told(self):
        for name, names, times, text in (
                ("old", "IP:127.0.0.1", ("200101000000Z", "210101000000Z"),
                 "was valid until 2021-01-01T00:00:00Z"),
                ("young", "IP:127.0.0.1", ("480101000000Z", "491231000000Z"),
                 "is valid from 2048-01-01T00:00:00Z on"),
                ("other", "DNS:other.example,IP:127.0.0.2", (), "is not valid for 127.0.0.1")):
            server = Server(self, self.authority.certificate(name, names, *times))
            with self.subTest(name):
                url = f"https://127.0.0.1:{server.port}"
                self.assert_told(
                    self.ask(url, SSL_CERT_FILE=self.authority.file), url, text, "--public")
                self.assertEqual(server.seen, [], "nothing is asked of who is not believed")

    def test_a_certificate_of_an_authority_that_is_not_trusted_is_told(self):
        server = Server(self, self.here)
        other = Authority(os.path.join(self.folder, "other ca"))
        self.assert_told(
            self.ask(f"https://127.0.0.1:{server.port}", SSL_CERT_FILE=other.file),
            "not from an issuer this machine trusts")

    @pytest.mark.root
    def test_a_machine_without_roots_of_trust_is_told(self):
        server = Server(self, self.here)
        url = f"https://127.0.0.1:{server.port}"
        empty = os.path.join(self.folder, "empty.pem")
        open(empty, "w", encoding="utf-8").close()
        self.assert_told(self.ask(url, SSL_CERT_FILE=empty), empty, "no certificate in it")
        self.assert_told(self.ask(url, SSL_CERT_FILE=empty + "s"), "No such file")
        # What a slim image is without the package: nothing where the certificates would be.
        hide = ["unshare", "--mount", "sh", "-c", """
            for folder in /etc/ssl /etc/pki; do
                [ ! -d $folder ] || mount -t tmpfs none $folder || exit 99
            done
            exec "$@" """, "sh"]
        if processes.run([*hide, "true"]).returncode != 0:
            self.skipTest("this user may hide no folder")
        self.assert_told(self.ask(url, *hide), "install ca-certificates")

    def test_addresses_elsewhere_go_through_the_proxy_of_the_environment(self):
        server = Server(self, self.authority.certificate("away", f"DNS:{AWAY}"))
        proxy = Proxy(self, server.port)
        settings = {"https_proxy": f"http://127.0.0.1:{proxy.server_address[1]}",
                    "SSL_CERT_FILE": self.authority.file}
        done = self.ask(f"https://{AWAY}", **settings)
        self.assertEqual((done.returncode, done.stdout), (0, '{"items":[]}\n'), done.stderr)
        self.assertEqual(proxy.seen, [["CONNECT", f"{AWAY}:443"]])
        # One that does not let it through is named; this machine is never asked through one.
        done = self.ask(f"https://other.{AWAY}", **settings)
        self.assertEqual(done.returncode, FAILED)
        self.assertIn(f"through the proxy 127.0.0.1:{proxy.server_address[1]}", done.stderr)
        self.assertIn("does not let it through", done.stderr)
        seen = len(proxy.seen)
        here = Server(self, self.here)
        self.assertEqual(self.ask(f"https://localhost:{here.port}", **settings).returncode, 0)
        self.assertEqual(len(proxy.seen), seen)


class AnswerTests(RunningNetwork):
    def redirect(self, status, target):
        return Server(self, answers={
            path: (status, {"Location": target + path}, b"", None)
            for path in ("/v1/transactions", "/v1/status", "/v1/totals", "/v1/parameters")})

    def test_a_submission_is_not_sent_on_and_the_new_address_is_told(self):
        real = self.network.environment()["DREC_MEMBER"]
        for status in (301, 302, 303, 307, 308):
            server = self.redirect(status, real)
            address = f"http://127.0.0.1:{server.port}"
            told = self.drec(
                "account", "suspend", "A3", "--member", address, *self.initiative, code=FAILED,
                says=(f"{address} redirects to {real}, ", "nothing was submitted", "--member"))
            self.assertNotIn("is not a transaction", told.stderr)
            self.assertEqual([method for method, *_ in server.seen], ["POST"])
        self.assertEqual(self.json("account", "show", "A3")["status"], "active")

    def test_a_question_is_asked_where_the_answer_sends_it(self):
        server = self.redirect(308, self.network.environment()["DREC_PUBLIC"])
        self.drec("network", "status", "--public", f"http://127.0.0.1:{server.port}")

    def test_a_node_of_another_network_is_not_taken_for_one_of_this(self):
        path, address = self.path("other"), self.network.environment()["DREC_PUBLIC"]
        self.drec("network", "new", path, "--public-port", address.rpartition(":")[2],
                  "--member-port", str(processes.free_port()))
        told = self.drec("network", "status", path, code=FAILED, says="not ready: node-0")
        self.assertIn(f"a node of another network answers at {address}", told.stdout)

    def test_an_answer_that_stops_in_its_middle_is_given_up(self):
        stopped = (200, {}, b'{"ready":true,"height":', 10_000)
        server = Server(self, answers={"/v1/status": stopped})
        # A survey of a network's nodes waits for 5 seconds, other verbs for a minute.
        path = self.path("stopped")
        self.drec("network", "new", path, "--public-port", str(server.port), "--member-port",
                  str(processes.free_port()))
        start = time.monotonic()
        self.drec("network", "status", path, code=FAILED)
        self.assertLess(time.monotonic() - start, 60)


@pytest.mark.root
@unittest.skipUnless(may_be_first(), "this user may start no process as the first one")
class FirstProcessTests(unittest.TestCase):
    def test_a_container_that_is_told_to_stop_ends_whatever_it_does(self):
        server = Server(self, answers={"/v1/status": (200, {}, b"{", 10_000)})
        for number in (signal.SIGTERM, signal.SIGINT):
            asked = len(server.seen)
            verb = processes.start(
                [*FIRST, DREC, "network", "status", "--public", f"http://127.0.0.1:{server.port}"],
                stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True)
            processes.poll("the verb asks", lambda: len(server.seen) > asked)
            [first] = processes.children(verb.pid)
            os.kill(first, number)
            self.assertEqual(verb.wait(timeout=10), 128 + number)
            verb.stderr.close()
