"""Fields of a profile that its owner shows beside a proof, for the verifier in Python. It was written from the format's
page alone.
"""

from proof_pieces import ACCOUNT, DETAILS, DEVICE, H, canonical, data, decode, hashes, items, log_root, members, need
from proof_pieces import number, parse
from proof_verified import shown

MEDIA_TYPE = "application/vnd.drec.disclosure.v1+json"


class Disclosure:
    """Of a file that has such fields, and its proof."""

    def __init__(self, raw):
        root = parse(raw)
        count, fields, kind, proof = members(root, "count", "fields", "mediaType", "proof")
        need(canonical(root) == raw and kind == MEDIA_TYPE, "not in canonical form, or another media type")
        self.count, self.proof, self.fields = number(count), data(proof), []
        for field in items(fields):
            path, name, position, *texts = members(field, "inclusion", "name", "position", "salt", "value")
            need(all(isinstance(text, str) for text in (name, *texts)), "no text")
            self.fields.append((hashes(path), name, number(position), *texts))
        need(self.fields, "no field")

    def is_of(self, root):
        """Whether a profile's root stands for all of them."""
        return all(log_root(H(b"\0", canonical([salt, name, value])), position, self.count, path) == root
                   for path, name, position, salt, value in self.fields)

    @property
    def told(self):
        return [{"name": name, "value": value} for _, name, _, _, value in self.fields]

    def findings(self):
        """The fields, a line each."""
        for field in self.told:
            yield f"Registered in its profile: {shown(field['name'])}: {shown(field['value'])}"


def profile_root(kind, value):
    """What an account's or a device's leaf has of its profile."""
    if kind == "account":
        return decode(ACCOUNT, value)["profile_root"]
    return (decode(DEVICE, value)["details"] or decode(DETAILS, b""))["profile_root"]
