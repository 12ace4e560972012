"""An SMTP server on loopback, and msmtp set up to send to it."""

import email
import email.policy
import os

from aiosmtpd.controller import Controller

from harness import processes


class MailServer:
    def __init__(self):
        self.port, self.received = processes.free_port(), []
        #: Recipients that get a temporary failure, and the attempts that were turned away.
        self.unavailable, self.deferred = set(), []
        self.controller = Controller(self, hostname="127.0.0.1", port=self.port, server_hostname="localhost",
                                     ready_timeout=processes.PATIENCE)
        self.controller.start()

    def program(self, path):
        with open(path, "w", encoding="utf-8") as file:
            file.write(f'#!/bin/sh\nexec msmtp --host=127.0.0.1 --port={self.port} --read-envelope-from "$@"\n')
        os.chmod(path, 0o700)
        return path

    async def handle_DATA(self, server, session, envelope):
        message = email.message_from_bytes(envelope.content, policy=email.policy.strict)
        (recipient,) = envelope.rcpt_tos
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
