"""A member's server: a root of Debian with drec's package, nginx and msmtp, each set up as the manual says."""

import http.client
import pathlib
import re
import shutil
import socket
import ssl
import textwrap

from harness import processes
from harness.debian_root import ENTER, DebianRoot
from harness.portal_client import Client
from harness.processes import PATIENCE, poll
from harness.settings import ROOT

#: The name in the manual's examples. It is never looked up, since every connection goes to 127.0.0.1.
PORTAL_HOST = "portal.member.example"
#: Shows the test's folder, the second argument, at the same path in the root.
SHARE = 'mkdir -p "$0$2" && mount --bind "$2" "$0$2" && user=$1 && shift 2 && set -- "$user" "$@" && '


def server_root(package):
    """The root that each machine copies."""
    root = DebianRoot("bookworm")
    # The tests start the services themselves, on ports of their own.
    policy = root.path / "usr/sbin/policy-rc.d"
    policy.write_text("#!/bin/sh\nexit 101\n")
    policy.chmod(0o755)
    root.apt("update")
    root.apt("install", "nginx", "msmtp")
    root.install(package)
    root.lend_swift_runtime(root.path / "usr/bin/drec")
    return root


class ProxiedBrowser(Client):
    def __init__(self, port, certificate):
        super().__init__(port)
        self.tls = ssl.create_default_context(cafile=certificate)

    def connect(self):
        connection = http.client.HTTPSConnection(PORTAL_HOST, context=self.tls)
        plain = socket.create_connection(("127.0.0.1", self.port), PATIENCE)
        connection.sock = self.tls.wrap_socket(plain, server_hostname=PORTAL_HOST)
        return connection


class InstalledMachine:
    genesis_tables = "/usr/share/drec/genesis"

    def __init__(self, root, folder):
        self.root = root
        self.prefix = [*ENTER[:-1], SHARE + ENTER[-1], root.path, "root", folder]
        self.certificate = root.path / "etc/ssl/portal/fullchain.pem"
        self.proxy_port = None

    def install(self, package):
        self.root.install(package)
        self.root.lend_swift_runtime(self.root.path / "usr/bin/drec")

    def command(self, home):
        return [*self.prefix, "/usr/bin/env", f"--chdir={home}", "/usr/bin/drec"]

    def unit(self):
        return (self.root.path / "usr/lib/systemd/system/drec-node.service").read_text()

    def browser(self, port):
        return ProxiedBrowser(self.proxy_port, self.certificate)

    def send_mail_to(self, server):
        settings = (server.home / ".msmtprc").read_text()
        shutil.copy(server.home / "certificate", self.root.path / "etc/ssl/mail.pem")
        (self.root.path / "etc/msmtprc").write_text(settings.replace(f"{server.home}/certificate", "/etc/ssl/mail.pem"))

    def start_proxy(self, portal_port):
        self.proxy_port = processes.free_port()
        self.certificate.parent.mkdir()
        request = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -out fullchain.pem -keyout key.pem"
        names = f"-subj /CN={PORTAL_HOST} -addext subjectAltName=DNS:{PORTAL_HOST}"
        processes.run(["openssl", *request.split(), *names.split()], cwd=self.certificate.parent, check=True)
        page = pathlib.Path(ROOT, "Sources/Manual/Configure.md").read_text()
        site = textwrap.dedent(re.search(r"    log_format .*?\n\n", page, re.S)[0])
        site = site.replace("listen 443", f"listen 127.0.0.1:{self.proxy_port}").replace(":8082", f":{portal_port}")
        # Debian's own site would listen on port 80 of every address.
        (self.root.path / "etc/nginx/sites-enabled/default").unlink()
        (self.root.path / "etc/nginx/sites-enabled/portal").write_text(site)
        proxy = processes.start([*self.prefix, "/usr/sbin/nginx", "-g", "daemon off;"], stdin=processes.DEVNULL)

        def is_listening():
            assert proxy.poll() is None, (self.root.path / "var/log/nginx/error.log").read_text()
            with socket.socket() as probe:
                return probe.connect_ex(("127.0.0.1", self.proxy_port)) == 0

        poll("nginx listens", is_listening)
