"""Version 9, for the verifier in Python: the marks of recalls, and replacements."""

from proof_axes import Movement, ranges
from proof_pieces import need

RECALL = 52
OPEN, REPLACE = 1, 6
MARKS, REPLACES = 12, 13
ACTIVE = 1
DAY = 86400


def words_for(lot, recall, now):
    """The verdict and the notes that a lot's mark adds at a time."""
    if lot["replaced_by"]:
        return ["frozen", "recalled", "recallReplaced"]
    if recall["dismissed"]:
        return []
    if recall["upheld"]:
        return ["frozen", "recalled"]
    if recall["appealed"]:
        return ["frozen", "recallOpen"] if now <= recall["appealed"] + 60 * DAY else []
    if not recall["confirmer"]:
        return []
    return ["frozen", "recallOpen" if now <= recall["marked"] + 30 * DAY else "recalled"]


def replacement(entry, by_index):
    """The movement that a step of a recall permits."""
    action = entry["body"]["recall"]
    opening = by_index.get(action["recall"])
    need(action["step"] == REPLACE and opening and opening["index"] < entry["index"]
         and opening["actions"] == ["recall"] and opening["body"]["recall"]["step"] == OPEN, "no recall")
    producer = (opening["body"]["recall"]["terms"] or {}).get("producer", 0)
    need(entry["body"]["account"] in (producer, action["holder"]), "replaced by a stranger")
    return Movement(REPLACES, ranges(action["replacements"]), producer, {ACTIVE}, ACTIVE, action["holder"])
