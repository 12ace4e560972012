"""A TLS client of a node's peer port that is not a member."""

import os
import socket
import ssl
import struct
import subprocess

from harness.processes import PATIENCE


class Stranger:
    """A peer with a key that nobody knows."""

    PROTOCOL = "drec-peer/1"

    def __init__(self, folder, network):
        self.network = bytes.fromhex(network)
        self.key, self.certificate = (
            os.path.join(folder, name) for name in ("stranger.key", "stranger.crt"))
        subprocess.run(
            ["openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-keyout", self.key,
             "-out", self.certificate, "-subj", "/CN=stranger", "-days", "1"],
            check=True, capture_output=True)

    def connect(self, port, greets=True):
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname = False
        context.verify_mode = ssl.CERT_NONE
        context.minimum_version = ssl.TLSVersion.TLSv1_3
        context.load_cert_chain(self.certificate, self.key)
        context.set_alpn_protocols([self.PROTOCOL])
        raw = socket.create_connection(("127.0.0.1", port), timeout=PATIENCE)
        peer = context.wrap_socket(raw)
        if greets:
            peer.sendall(self.frame(1, self.network + os.urandom(16)))
        return peer

    @staticmethod
    def frame(kind, body, length=None):
        return struct.pack(">IB", len(body) if length is None else length, kind) + body
