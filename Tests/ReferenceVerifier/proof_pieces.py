"""What proof files are made of, for the verifier in Python: JSON, messages, signatures and trees.
It was written from the format's page and the .proto files alone, like `verify_proofs.py`.
"""

import base64
import hashlib
import json
import re

import nacl.bindings
import nacl.exceptions

import proof_fields

LARGEST = 2**53 - 1
DEEPEST = 32


class Refused(Exception):
    """A check that a file does not pass."""


def need(condition, reason):
    if not condition:
        raise Refused(reason)


def H(*parts):
    return hashlib.sha256(b"".join(parts)).digest()


def tagged(tag, *payload):
    return H(b"\0", tag.encode(), b"\0", *payload)


def u64(number):
    return number.to_bytes(8, "big")


# ---- JSON

def unique(pairs):
    names = {name for name, _ in pairs}
    need(len(names) == len(pairs) and all(map(str.isascii, names)), "a key twice, or not of ASCII")
    return dict(pairs)


def no_number(text):
    raise Refused("a number that is not whole")


def whole(text):
    number = int(text)
    need(abs(number) <= LARGEST and text != "-0", "a number too large, or no number")
    return number


def parse(data):
    try:
        value = json.loads(data.decode("utf-8"), object_pairs_hook=unique, parse_float=no_number,
                           parse_constant=no_number, parse_int=whole)
        need(depth(value) <= DEEPEST, "nested too deeply")
        return value
    except (ValueError, RecursionError) as error:
        raise Refused(f"no JSON: {error}") from error


def depth(value):
    inner = value.values() if isinstance(value, dict) else value if isinstance(value, list) else ()
    return 1 + max(map(depth, inner), default=0)


def canonical(value):
    text = json.dumps(value, separators=(",", ":"), ensure_ascii=False, sort_keys=True)
    try:
        return text.encode("utf-8")
    except UnicodeEncodeError as error:
        raise Refused("half a character") from error


def members(value, *names):
    need(isinstance(value, dict) and sorted(value) == sorted(names), f"not exactly {names}")
    return [value[name] for name in names]


def items(value):
    need(isinstance(value, list), "no list")
    return value


def number(value):
    if isinstance(value, int) and not isinstance(value, bool):
        need(value >= 0, "below 0")
        return value
    need(isinstance(value, str) and re.fullmatch("[1-9][0-9]{0,19}", value), "no number")
    need(LARGEST < int(value) < 2**64, "a number in another spelling, or too large")
    return int(value)


def data(value):
    need(isinstance(value, str), "no string")
    try:
        result = base64.b64decode(value, validate=True)
    except ValueError as error:
        raise Refused("no base64") from error
    need(base64.b64encode(result).decode() == value, "base64 of another spelling")
    return result


def pieces(value, size):
    whole_data = data(value)
    need(len(whole_data) % size == 0, f"not of {size} bytes each")
    return [whole_data[at:at + size] for at in range(0, len(whole_data), size)]


def hashes(value):
    return pieces(value, 32)


# ---- Protobuf: field number to (name, kind); a kind in a list is repeated

# What each version of proof files knows besides what those before it do, by number; all has been known of other
# messages. The second one tells what was withdrawn, the third one what was reserved, the fourth one who verified,
# the fifth one what was taken back of an offer. The sixth one adds fields to other messages, and the seventh one
# sales in escrow. The eighth has new subjects, and the ninth a subject and fields.
VERSIONS = [
    {"TransactionBody": [*range(1, 9), *range(16, 26), *range(40, 49), 70, *range(90, 94)],
     "Parameters": range(1, 15), "Event": range(1, 16)},
    {"TransactionBody": [75], "Parameters": [15], "Event": [32]},
    {"TransactionBody": [49, 50, 94, 95], "Parameters": [16], "Event": [16, 17]},
    {"TransactionBody": [*range(26, 29), *range(52, 55), *range(71, 75), *range(96, 99), *range(110, 114)],
     "Event": range(24, 32)},
    {"TransactionBody": [115]},
    {},
    {"TransactionBody": [116, 117], "Event": range(33, 38)},
    {},
    {"TransactionBody": [99], "Event": [38, 40]},
    {},
    {"TransactionBody": range(9, 13)}]
SIXTH = {"DeviceRegistration": [3, 4], "CloseDevice": [3], "SubmitReads": [2, 3], "SubmitEvidence": [3, 4],
         "Reserve": [9], "RoutePolicy": [8], "OpenProject": [4], "ReadsWithdrawn": [6], "EnergyPlaced": [5],
         "EnergyIssued": [6, 7, 8, 9], "DeviceValue": [8, 9, 10, 11], "FrozenValue": [3],
         "VerificationValue": [12, 13, 14]}
NINTH = {"Mint": [2], "ProjectCreated": [4], "ReadsAccepted": [5], "EnergyPlaced": [6, 7], "ProjectValue": [9],
         "LotValue": [5, 6], "DeviceDetails": [15], "WithdrawReads": [3]}
ELEVENTH = {"Receipt": [5], "SubmitReads": [4], "Mint": [3]}
# By message and name of a field, the version that knows it first.
SINCE = {message: {proof_fields.MESSAGES[message][number][0]: place + 1
                   for place, known in enumerate(VERSIONS) for number in known.get(message, ())}
         for message in VERSIONS[0]}


def linked(messages):
    """The messages as the versions of proof files have them; a message's name is its fields."""
    found = {name: {} for name in messages}
    for name, fields in messages.items():
        for number, (field, kind) in fields.items():
            if name in SINCE and field not in SINCE[name]:
                continue
            one = kind[0] if isinstance(kind, list) else kind
            one = found.get(one, one)
            found[name][number] = (field, [one] if isinstance(kind, list) else one)
    return found


MESSAGES = linked(proof_fields.MESSAGES)
AUTHORITY_SET, HEADER, FINALIZATION = (MESSAGES[name] for name in ("AuthoritySetValue", "Header", "Finalization"))
BODY, RECEIPT, KEY, DELEGATION = (
    MESSAGES[name] for name in ("TransactionBody", "Receipt", "KeyValue", "DelegationValue"))
ACCOUNT, DEVICE, LOT, DETAILS = (
    MESSAGES[name] for name in ("AccountValue", "DeviceValue", "LotValue", "DeviceDetails"))

PACKED = ("packed", "packed32", "packedEnum")
DEFAULTS = {"u64": 0, "u32": 0, "enum": 0, "bool": False, "bytes": b"", "text": "", **dict.fromkeys(PACKED, b"")}
ADDED = {(version, id(MESSAGES[name])): numbers
         for version, fields in ((6, SIXTH), (9, NINTH), (11, ELEVENTH)) for name, numbers in fields.items()}


def has_field_of(version, schema, message):
    """Whether a decoded message, or one within it, has a field that this version added."""
    for field, (name, kind) in schema.items():
        value = message[name]
        if not value:
            continue
        if field in ADDED.get((version, id(schema)), ()):
            return True
        inner, values = (kind[0], value) if isinstance(kind, list) else (kind, [value])
        if isinstance(inner, dict) and any(has_field_of(version, inner, one) for one in values):
            return True
    return False


def varint(raw, at):
    value = shift = 0
    while True:
        need(at < len(raw) and shift < 70, "a varint without an end")
        byte = raw[at]
        at += 1
        value |= (byte & 127) << shift
        shift += 7
        if byte < 128:
            need(byte or shift == 7, "a long varint")
            need(value < 2**64, "a varint too large")
            return value, at


def numbers(content):
    """The numbers of a packed field."""
    result, place = [], 0
    while place < len(content):
        found, place = varint(content, place)
        result.append(found)
    return result


def is_enumeration(value):
    return value < 2**31 or value >= 2**64 - 2**31


def decode(schema, raw):
    """Decodes the canonical encoding of a message, and nothing else."""
    result = {}
    for name, kind in schema.values():
        result[name] = [] if isinstance(kind, list) else (
            None if isinstance(kind, dict) else DEFAULTS[kind])
    at = last = 0
    while at < len(raw):
        tag, at = varint(raw, at)
        field, wire = tag >> 3, tag & 7
        need(field in schema, f"a field {field} that is not known")
        name, kind = schema[field]
        is_list = isinstance(kind, list)
        kind = kind[0] if is_list else kind
        need(field > last or is_list and field == last, "fields that do not ascend")
        last = field
        value, at = varint(raw, at)
        if kind in ("u64", "u32", "enum", "bool"):
            need(wire == 0 and value > 0, "a default value, or another type")
            need(kind != "u32" or value < 2**32, "a number too large")
            need(kind != "enum" or is_enumeration(value), "a number too large")
            need(kind != "bool" or value == 1, "no truth value")
            value = True if kind == "bool" else value
        else:
            need(wire == 2 and at + value <= len(raw), "a length beyond the end")
            content, at = raw[at:at + value], at + value
            if isinstance(kind, dict):
                value = decode(kind, content)
            else:
                need(content or is_list, "a default value")
                try:
                    value = content.decode("utf-8") if kind == "text" else content
                except UnicodeDecodeError as error:
                    raise Refused("no UTF-8") from error
                if kind in PACKED:
                    found = numbers(content)
                    need(kind != "packed32" or max(found) < 2**32, "a number too large")
                    need(kind != "packedEnum" or all(map(is_enumeration, found)), "a number too large")
        if is_list:
            result[name].append(value)
        else:
            result[name] = value
    return result


def encode_authorities(authorities):
    def framed(field, content):
        if not content:
            return b""
        size, length = len(content), b""
        while size >= 128:
            length += bytes([size & 127 | 128])
            size >>= 7
        return bytes([field << 3 | 2]) + length + bytes([size]) + content

    result = b""
    for authority in authorities:
        content, account = b"\x08", authority["account"]
        while account >= 128:
            content += bytes([account & 127 | 128])
            account >>= 7
        content += bytes([account]) + framed(2, authority["name"].encode())
        for field, name in ((3, "vote_key"), (4, "tls_key"), (5, "log_key")):
            content += framed(field, authority[name])
        result += framed(1, content)
    return result


# ---- Signatures and trees

P = 2**255 - 19
L = 2**252 + 27742317777372353535851937790883648493
ORDER_8 = [
    int.from_bytes(bytes.fromhex(text), "little") for text in (
        "26e8958fc2b227b045c3f489f2ef98f0d5dfac05d3c63339b13802886d53fc05",
        "c7176a703d4dd84fba3c0b760d10670f2a2053fa2c39ccc64ec7fd7792ac037a")]
LOW_ORDER = {0, 1, P - 1, P, P + 1, *ORDER_8}


def is_point(raw):
    y = int.from_bytes(raw, "little") & (2**255 - 1)
    return y < P and y not in LOW_ORDER


def is_signed(signature, key, message):
    if len(signature) != 64 or len(key) != 32:
        return False
    if not (is_point(key) and is_point(signature[:32])):
        return False
    if int.from_bytes(signature[32:], "little") >= L:
        return False
    try:
        nacl.bindings.crypto_sign_open(signature + message, key)
        return True
    except nacl.exceptions.BadSignatureError:
        return False


def is_signed_as(tag, signature, key, payload):
    return is_signed(signature, key, b"\0" + tag.encode() + b"\0" + payload)


def log_root(leaf, index, size, path):
    """The root over a leaf (RFC 9162 section 2.1.3.2); None where path and place do not fit."""
    if index >= size:
        return None
    first, last, node = index, size - 1, leaf
    for sibling in path:
        if last == 0:
            return None
        if first & 1 or first == last:
            node = H(b"\1", sibling, node)
            while not first & 1 and first:
                first, last = first >> 1, last >> 1
        else:
            node = H(b"\1", node, sibling)
        first, last = first >> 1, last >> 1
    return node if last == 0 else None


def is_consistent(older, older_root, newer, newer_root, path):
    """RFC 9162 section 2.1.4.2."""
    if older > newer:
        return False
    if older in (0, newer):
        expected = H() if older == 0 else newer_root
        return not path and older_root == expected and (newer or newer_root == H())
    path = list(path)
    if older & (older - 1) == 0:
        path.insert(0, older_root)
    if not path:
        return False
    first, last = older - 1, newer - 1
    while first & 1:
        first, last = first >> 1, last >> 1
    old = new = path[0]
    for sibling in path[1:]:
        if last == 0:
            return False
        if first & 1 or first == last:
            old, new = H(b"\1", sibling, old), H(b"\1", sibling, new)
            while not first & 1 and first:
                first, last = first >> 1, last >> 1
        else:
            new = H(b"\1", new, sibling)
        first, last = first >> 1, last >> 1
    return last == 0 and old == older_root and new == newer_root


def is_in_state(path, value, bitmap, siblings, root):
    bits = [bit for bit in range(len(bitmap) * 8) if bitmap[bit // 8] & 128 >> bit % 8]
    if len(bitmap) > 32 or bitmap and bitmap[-1] == 0 or len(bits) != len(siblings):
        return False
    if bytes(32) in siblings:
        return False
    node, rest = H(b"\0", path, H(value)), list(siblings)
    for depth in reversed(range(bits[-1] + 1 if bits else 0)):
        sibling = rest.pop(0) if depth in bits else bytes(32)
        is_right = path[depth // 8] & 128 >> depth % 8
        node = H(b"\1", sibling, node) if is_right else H(b"\1", node, sibling)
    return node == root
