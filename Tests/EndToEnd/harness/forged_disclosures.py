"""Fields that somebody shows of a profile, true ones and forged ones, made as in `forged_proofs.py`. All verifiers give
each the same verdict, and name the same fields.
"""


from harness import forged_proofs
from harness.forged_proofs import b64, both, edit, leaf, tree_path, tree_root
from proof_disclosed import MEDIA_TYPE
from proof_pieces import H, canonical

#: With markup, what founding documents are known by, and a name in two forms that Unicode calls the same.
VALUES = {"address": "1 <b>Sun</b> Street", "contact": "drec-genesis-1", "e\u0301tage": "2", "story": "",
          "\u00e9tage": "3"}


def profile(values, salt="00"):
    """The fields of a profile as a file shows them, and its root."""
    texts = [(16 * salt, name, value) for name, value in values.items()]
    hashes = [H(b"\0", canonical(list(text))) for text in texts]
    return [{"inclusion": b64(b"".join(tree_path(hashes, place))), "name": name, "position": place, "salt": text,
             "value": value} for place, (text, name, value) in enumerate(texts)], tree_root(hashes)


FIELDS, ROOT = profile(VALUES)


def registered(root):
    """The device's entry and its leaf have another profile."""
    def apply(model):
        model["entries"][0]["body"]["register_devices"]["devices"][1]["details"]["profile_root"] = root
        leaf(model, 5)["details"]["profile_root"] = root
    return apply


def showing(*fields, **more):
    def apply(model):
        model["shown"] = {
            "count": len(VALUES), "fields": [dict(one) for one in fields], "mediaType": MEDIA_TYPE, **more}
    return apply


def of_fields():
    """A device whose owner shows two fields."""
    model = forged_proofs.of_device()
    both(registered(ROOT), showing(FIELDS[1], FIELDS[0]))(model)
    return model


def field(place=0, /, **values):
    return lambda model: model["shown"]["fields"][place].update(values)


def whole(**values):
    return lambda model: model["shown"].update(values)


OTHERS, OTHER_ROOT = profile(VALUES, "11")
ALONE, ALONE_ROOT = profile({"address": "here"})
TWICE, TWICE_ROOT = profile({"address": "here", "Address": "there"})

NAMED = [
    (None, "two fields", of_fields),
    (None, "all fields", edit(of_fields, showing(*FIELDS))),
    (None, "the only field", edit(of_fields, both(registered(ALONE_ROOT), showing(*ALONE, count=1)))),
    (None, "two names that differ in a letter's case", edit(of_fields, both(
        registered(TWICE_ROOT), showing(*TWICE, count=2)))),
    (None, "a field twice", edit(of_fields, showing(FIELDS[0], FIELDS[0]))),
    ("profile", "another text", edit(of_fields, field(value="2 Sun Street"))),
    ("profile", "another salt", edit(of_fields, field(salt=16 * "01"))),
    ("profile", "another name", edit(of_fields, field(name="owner"))),
    ("profile", "a name in another form", edit(of_fields, both(showing(FIELDS[2]), field(name="\u00e9tage")))),
    ("profile", "another place", edit(of_fields, field(position=2))),
    ("profile", "a place beyond the last", edit(of_fields, field(position=5))),
    ("profile", "no path", edit(of_fields, field(inclusion=""))),
    ("profile", "a longer path", edit(of_fields, field(inclusion=b64(bytes(32 * 4))))),
    ("profile", "a field of another device", edit(of_fields, showing(FIELDS[0], OTHERS[1]))),
    ("profile", "a field more than there are", edit(of_fields, showing(*FIELDS, {**FIELDS[0], "name": "owner"}))),
    ("profile", "fields of a device without a profile", edit(of_fields, registered(b""))),
    ("profile", "fields beside D-RECs", edit(forged_proofs.of_drecs, showing(FIELDS[0]))),
    ("profile", "fields beside another account", edit(forged_proofs.of_account, showing(FIELDS[0]))),
    ("format", "no field", edit(of_fields, showing())),
    ("format", "a field with something besides", edit(of_fields, field(note=""))),
    ("format", "a field without a path", edit(of_fields, lambda model: model["shown"]["fields"][0].pop("inclusion"))),
    ("format", "a path of half a hash", edit(of_fields, field(inclusion=b64(bytes(16))))),
    ("format", "a number for a text", edit(of_fields, field(value=1))),
    ("format", "something besides the fields", edit(of_fields, whole(note=""))),
    ("format", "another media type", edit(of_fields, whole(mediaType="application/json"))),
    ("lineage", "fields beside a proof that does not hold", edit(
        of_fields, lambda model: leaf(model, 5).update(owner=6))),
]
