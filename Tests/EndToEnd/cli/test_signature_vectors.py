"""Other libraries judge the signature vectors too, wherever their rule is ours.

PyNaCl is libsodium as somebody else built it: it must agree on every vector. cryptography is OpenSSL,
whose rule is the same but for points of small order and encodings of A that are not canonical, which
it lets pass; on all others it must agree.
"""

import unittest

import cryptography.exceptions
import nacl.exceptions
import nacl.signing
from cryptography.hazmat.primitives.asymmetric import ed25519

from harness.signature_vectors import vectors


def accepted_by_nacl(key, message, signature):
    try:
        nacl.signing.VerifyKey(key).verify(message, signature)
        return True
    except nacl.exceptions.BadSignatureError:
        return False


def accepted_by_openssl(key, message, signature):
    try:
        ed25519.Ed25519PublicKey.from_public_bytes(key).verify(signature, message)
        return True
    except cryptography.exceptions.InvalidSignature:
        return False


class SignatureVectors(unittest.TestCase):
    def test_all_are_read(self):
        self.assertEqual(len(list(vectors())), 93)

    def test_libsodium_agrees(self):
        for name, *parts, valid in vectors():
            self.assertEqual(accepted_by_nacl(*parts), valid, name)

    def test_openssl_agrees_where_its_rule_is_ours(self):
        # Our profile refuses these encodings before the equation; OpenSSL asks the equation alone.
        laxer = ("A of small order", "R of small order")
        judged = 0
        for name, *parts, valid in vectors():
            if name.startswith(laxer):
                continue
            judged += 1
            self.assertEqual(accepted_by_openssl(*parts), valid, name)
        self.assertEqual(judged, 65)

    def test_openssl_shows_that_small_order_vectors_satisfy_the_equation(self):
        # Else the vectors would be refused for another reason than the one that they stand for.
        lax = [
            name for name, *parts, _ in vectors()
            if name.startswith("A of small order") and accepted_by_openssl(*parts)]
        self.assertGreaterEqual(len(lax), 8, lax)
