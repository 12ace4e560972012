"""An SMTP server on loopback that demands TLS and a login, and msmtp set up for it as the manual says."""

import email
import email.policy
import pathlib
import re
import ssl
import textwrap

from aiosmtpd.controller import Controller
from aiosmtpd.smtp import AuthResult

from harness import processes
from harness.settings import ROOT


def authenticate(server, session, envelope, mechanism, login):
    return AuthResult(success=tuple(login) == (b"portal@member.example", b"YOUR_PASSWORD"), handled=False)


class MailServer:
    def __init__(self):
        self.port, self.received = processes.free_port(), []
        #: Recipients that get a temporary failure, and the attempts that were turned away.
        self.unavailable, self.deferred = set(), []
        #: With this as HOME, msmtp sends here.
        self.home = pathlib.Path(processes.folder("drec-mail-"))
        certificate, key = self.home / "certificate", self.home / "key"
        processes.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes",
                       "-subj", "/CN=test", "-addext", "subjectAltName=IP:127.0.0.1", "-out", certificate,
                       "-keyout", key, "-days", "3650"], check=True)
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(certificate, key)
        self.write_settings(host="127.0.0.1", port=self.port, tls_trust_file=certificate)
        self.controller = Controller(self, hostname="127.0.0.1", port=self.port, server_hostname="localhost",
                                     ready_timeout=processes.PATIENCE, tls_context=tls, require_starttls=True,
                                     authenticator=authenticate, auth_required=True)
        self.controller.start()

    def write_settings(self, **own):
        """Writes the manual's msmtprc with this server's values, and adds no line."""
        page = pathlib.Path(ROOT, "Sources/Manual/Configure.md").read_text()
        settings = textwrap.dedent(re.search(r"    account default\n.*?\n\n", page, re.S)[0])
        for name, value in own.items():
            settings, count = re.subn(rf"(?m)^{name} .*", f"{name} {value}", settings)
            assert count == 1, name
        path = self.home / ".msmtprc"
        path.touch(0o600)
        path.write_text(settings)

    async def handle_RCPT(self, server, session, envelope, address, options):
        if address.startswith("nobody@"):
            return "550 5.1.1 No such user"
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def handle_DATA(self, server, session, envelope):
        message = email.message_from_bytes(envelope.content, policy=email.policy.strict)
        (recipient,) = envelope.rcpt_tos
        if envelope.mail_from != message["From"]:
            return "550 The sender differs from that of the envelope"
        if recipient in self.unavailable:
            self.deferred.append(message)
            return "451 Try again later"
        self.received.append((recipient, message))
        return "250 OK"

    def messages(self, address):
        return [message for recipient, message in self.received if recipient == address]

    def subjects(self, address):
        return [message["Subject"] for message in self.messages(address)]

    def wait(self, address, subject=""):
        """The latest message whose subject contains the text."""
        return processes.poll(
            lambda: f"{address} gets “{subject}”, and has {self.subjects(address)}",
            lambda: [message for message in self.messages(address) if subject in message["Subject"]],
        )[-1]
