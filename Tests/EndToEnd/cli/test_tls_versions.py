"""The oldest version of TLS that drec accepts of a server. All servers are stand-ins on loopback."""

import os
import socket
import ssl
import urllib.parse

import pytest

from harness import processes
from harness.settings import DREC
from harness.vendor_cloud import VendorCloud
from test_connectors import Account


def restricted(protocol, version):
    context = ssl.SSLContext(protocol)
    context.set_ciphers("DEFAULT:@SECLEVEL=0")
    context.minimum_version = context.maximum_version = ssl.TLSVersion[version]
    return context


@pytest.mark.filterwarnings("ignore:ssl.TLSVersion:DeprecationWarning")
@pytest.mark.parametrize("role", ["vendor", "node"])
@pytest.mark.parametrize(("version", "is_accepted"), [("TLSv1_1", False), ("TLSv1_2", True)])
def test_a_server_needs_tls_1_2(role, version, is_accepted, folder):
    certificate, key = folder / "certificate", folder / "key"
    processes.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes",
                   "-subj", "/CN=test", "-addext", "subjectAltName=IP:127.0.0.1", "-out", certificate, "-keyout", key],
                  check=True)
    server = restricted(ssl.PROTOCOL_TLS_SERVER, version)
    server.load_cert_chain(certificate, key)
    cloud = VendorCloud("victron", tls=server)

    # A willing client gets through, so a refusal below is drec's.
    client = restricted(ssl.PROTOCOL_TLS_CLIENT, version)
    client.load_verify_locations(certificate)
    with socket.create_connection(("127.0.0.1", urllib.parse.urlsplit(cloud.url).port)) as connection:
        client.wrap_socket(connection, server_hostname="127.0.0.1").close()

    if role == "vendor":
        account = Account(cloud, folder, network={"allowPrivate": True})
        account.run("try", code=0 if is_accepted else 2, SSL_CERT_FILE=str(certificate))
    else:
        processes.run([DREC, "account", "list", "--public", cloud.url],
                      env={**os.environ, "SSL_CERT_FILE": str(certificate)})
    assert bool(cloud.requests) == is_accepted
