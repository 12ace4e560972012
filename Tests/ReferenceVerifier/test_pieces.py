"""The reference verifier's parsers and trees."""

import pathlib
import runpy
import unittest

from proof_pieces import (
    LARGEST,
    LOT,
    LOW_ORDER,
    H,
    P,
    Refused,
    canonical,
    data,
    decode,
    is_consistent,
    is_point,
    log_root,
    number,
    parse,
)


class PieceTests(unittest.TestCase):
    def test_json_is_strict(self):
        for text in (b"", b"{", b'{"a":1,"a":1}', b"1.0", b"1e3", b"NaN", b"9007199254740992",
                     b"\xff", b"\xef\xbb\xbf{}", b"{} {}", b"[" * 100000, b"-0",
                     b"[" * 33 + b"]" * 33, '{"\u00e9":1}'.encode()):
            with self.assertRaises(Refused, msg=text[:20]):
                parse(text)
        self.assertEqual(canonical(parse('{"b":[1, "\u00e9"],"a":null}'.encode())),
                         '{"a":null,"b":[1,"\u00e9"]}'.encode())

    def test_base64_has_one_spelling(self):
        self.assertEqual(data("AAE="), b"\0\1")
        for text in ("A", "AA", "AAE", "AAF=", "AAE=\n", "A A=", "AA-_", "====", None, 7):
            with self.assertRaises(Refused, msg=text):
                data(text)

    def test_numbers_have_one_spelling(self):
        self.assertEqual([number(0), number(LARGEST), number(str(LARGEST + 1))],
                         [0, LARGEST, LARGEST + 1])
        for value in ("0", "7", "01", str(2**64), -1, True, None, 1.0, "1e9", " 1"):
            with self.assertRaises(Refused, msg=value):
                number(value)

    def test_messages_have_one_spelling(self):
        self.assertEqual(decode(LOT, bytes.fromhex("0807100518012009")),
                         {"last": 7, "owner": 5, "status": 1, "entry": 9, "recall": 0, "replaced_by": 0})
        for text in ("0800", "080700", "08870010051801", "10050807", "08070807", "0a0107", "3801",
                     "08", "0807ff", "08ffffffffffffffffffff01", "0807188080808010"):
            with self.assertRaises(Refused, msg=text):
                decode(LOT, bytes.fromhex(text))

    def test_fields_are_those_of_the_proto_files(self):
        script = runpy.run_path(str(pathlib.Path(__file__).parents[2] / "Sources/Wire/make-fields.py"))
        for path, text in script["files"]().items():
            self.assertEqual(path.read_text(encoding="utf-8"), text, f"{path}: run Sources/Wire/make-fields.py")

    def test_trees(self):
        leaves = [H(b"\0", bytes([place])) for place in range(5)]
        pair, four = H(b"\1", leaves[0], leaves[1]), H(b"\1", leaves[2], leaves[3])
        left = H(b"\1", pair, four)
        root = H(b"\1", left, leaves[4])
        self.assertEqual(log_root(leaves[4], 4, 5, [left]), root)
        self.assertEqual(log_root(leaves[2], 2, 5, [leaves[3], pair, leaves[4]]), root)
        for index, size, path in ((4, 5, []), (5, 5, [left]), (4, 5, [left, left]), (4, 9, [left])):
            self.assertNotEqual(log_root(leaves[4], index, size, path), root)
        self.assertTrue(is_consistent(2, pair, 5, root, [four, leaves[4]]))
        self.assertTrue(is_consistent(0, H(), 5, root, []) and is_consistent(5, root, 5, root, []))
        for older, older_root, path in ((2, pair, [leaves[4], four]), (3, pair, [four, leaves[4]]),
                                        (2, pair, []), (0, pair, []), (5, pair, []),
                                        (5, root, [pair]), (6, root, [])):
            self.assertFalse(is_consistent(older, older_root, 5, root, path))

    def test_points_of_low_order_are_refused(self):
        for y in LOW_ORDER | {2**255 - 1, P + 2}:
            for sign in (0, 1):
                raw = (y | sign << 255).to_bytes(32, "little") if y < 2**255 else b""
                self.assertFalse(is_point(raw))
        self.assertTrue(is_point((9).to_bytes(32, "little")))
