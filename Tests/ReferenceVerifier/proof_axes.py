"""What entries did with energy and with D-RECs, for the verifier in Python: ranges, issues, lots that
moved, and the readings that energy came from.
"""

import bisect
import datetime
import typing

from proof_pieces import BODY, RECEIPT, SINCE, Refused, has_field_of, need, numbers


def check_range(project, vintage, first, last):
    need(101 <= project < 2**64 and vintage < 2**32 and 1 <= first <= last <= (2**64 - 1) // 1000,
         "no range")
    return project, vintage, first, last


def ranges(messages):
    """Ascending ranges that do not overlap, one at least."""
    result = []
    for message in messages:
        found = check_range(
            message["project"], message["vintage"], message["first"], message["last"])
        need(not result or result[-1][:2] < found[:2]
             or result[-1][:2] == found[:2] and result[-1][3] < found[2], "ranges overlap")
        result.append(found)
    need(result, "no ranges")
    return result


def common(one, other):
    first, last = max(one[2], other[2]), min(one[3], other[3])
    return (one[0], one[1], first, last) if one[:2] == other[:2] and first <= last else None


def joined(parts):
    result = []
    for part in parts:
        if result and result[-1][:2] == part[:2] and result[-1][3] + 1 == part[2]:
            part = result.pop()[:3] + (part[3],)
        result.append(part)
    return result


def missing(place, others):
    """What of a place none of the others holds."""
    left, first = [], place[2]
    for part in sorted(filter(None, (common(place, other) for other in others))):
        if first < part[2]:
            left.append((*place[:2], first, part[2] - 1))
        first = max(first, part[3] + 1)
    return left + [(*place[:2], first, place[3])] * (first <= place[3])


def meeting(place, places):
    """Those of ascending ranges that meet a place, by their numbers."""
    return range(bisect.bisect_left(places, place[:3], key=lambda one: (*one[:2], one[3])),
                 bisect.bisect_right(places, (*place[:2], place[3]), key=lambda one: one[:3]))


def touched(energy):
    """The D-RECs that have some of this energy."""
    return (*energy[:2], energy[2] // 1000 + 1, energy[3] // 1000 + 1)


def event(entry, name):
    found = [one[name] for one in entry["receipt"]["events"] if one[name] is not None]
    return found[0] if len(found) == 1 else None


def has_seventh_field(body, events):
    """Whether an older action or event has a field or a value of the seventh version."""
    fields = [("register_account", "allows_recovery"), ("register_account", "consent"), ("change_keys", "consent"),
              ("suspend_account", "reason")]
    return any(body[action] and body[action][name] for action, name in fields) \
        or any(told["lots_moved"] and 9 <= told["lots_moved"]["action"] <= 11 for told in events)


def version_of(entry):
    """The first version of proof files that knows all of an entry."""
    body, events = entry["body"], entry["receipt"]["events"]
    is_cancelled = any((told["certificates_moved"] or {}).get("status") == 5 for told in events)
    found = [7 if has_seventh_field(body, events) else 1]
    if is_cancelled or has_field_of(6, BODY, body) or has_field_of(6, RECEIPT, entry["receipt"]):
        found.append(6)
    if has_field_of(9, BODY, body) or has_field_of(9, RECEIPT, entry["receipt"]):
        found.append(9)
    if has_field_of(11, BODY, body) or has_field_of(11, RECEIPT, entry["receipt"]):
        found.append(11)
    changed = (body["set_parameters"] or {}).get("parameters") or {}
    for message, values in (("TransactionBody", body), ("Parameters", changed), *(("Event", told) for told in events)):
        found += [version for name, version in SINCE[message].items() if values.get(name)]
    if any(issue["reservation"] for told in events if told["energy_placed"]
           for issue in told["energy_placed"]["issues"]):
        found.append(3)
    for change in (told["lots_moved"] for told in events if told["lots_moved"]):
        # Lots on offer, and those that are locked for a registry.
        if 4 <= change["action"] <= 8 or any(lot["status"] in (2, 3) for lot in change["consumed"] + change["created"]):
            found.append(4)
        if 9 <= change["action"] <= 11 and any(lot["status"] == 3 for lot in change["consumed"] + change["created"]):
            found.append(10)
        if change["action"] in (12, 13):
            found.append(9)
    return max(found)


def appended(issues, is_owned):
    """Energy that an entry appended to series, by series. Whose it is must be right."""
    result = {}
    for issue in issues:
        series = issue["project"], issue["vintage"]
        end = issue["offset"] + issue["length"]
        need(not result or series > max(result), "series that do not ascend")
        need(issue["length"] and end < 2**64, "no energy")
        first, last = issue["offset"] // 1000 + 1, end // 1000
        first, last = (first, last) if first <= last else (0, 0)
        need((issue["first"], issue["last"]) == (first, last), "other D-RECs")
        need(is_owned(issue), "another owner")
        result[series] = issue
    return result


def placed_by(issues, entry):
    """What a mint appended: energy of the readings' owner, or of who had reserved it."""
    owner = owner_named_by(entry) or entry["body"]["account"]
    return appended(issues, lambda issue: issue["reservation"] or issue["owner"] == owner)


def owner_named_by(entry):
    """The owner of the readings of a mint that another account sent; otherwise 0."""
    return (entry["body"]["mint"] or {}).get("owner", 0)


def withdraws(entry):
    """Whether an entry withdraws readings, alone or in order to replace them."""
    return entry["actions"] == ["withdraw_reads"] or bool((entry["body"]["submit_reads"] or {}).get("replaces"))


def withdrawal(entry):
    """The rows that were taken back (none: all) by the entry that had placed them, and what completed D-RECs."""
    body = entry["body"]
    if body["withdraw_reads"]:
        signed = [(one, body["reads_count"]) for one in [body["withdraw_reads"], *body["withdraw_reads"]["later"]]]
    else:
        signed = [(one, len(numbers((one["recorded"] or {}).get("device", b""))))
                  for one in body["submit_reads"]["replaces"]]
    events = [told["reads_withdrawn"] for told in entry["receipt"]["events"] if told["reads_withdrawn"]]
    sources = [one["entry"] for one, _ in signed]
    need([told["entry"] for told in events] == sources == sorted(set(sources)) and sources[-1] < entry["index"],
         "other reads")
    taken = {}
    for (one, count), told in zip(signed, events):
        rows = numbers(one["rows"])
        need(rows == sorted(set(rows)) and max(rows, default=0) < count and told["count"] == (len(rows) or count),
             "other rows")
        taken[one["entry"]] = set(rows)
    filled = placed_by(events[0]["filled"], entry)
    need(not any(told["filled"] for told in events[1:]) and all(
        not issue["reservation"] and issue["length"] < 1000 and (issue["offset"] + issue["length"]) % 1000 == 0
        for issue in filled.values()), "more than the rest of a D-REC")
    return taken, filled


def check_runs(runs, entry):
    """Runs of an entry's rows ascend."""
    end = 0
    for run in runs:
        need(run["count"] and run["first"] >= end, "runs of rows that do not ascend")
        end = run["first"] + run["count"]
    need(end <= entry["body"]["reads_count"], "rows that do not exist")


def run_with(row, runs):
    at = bisect.bisect_right(runs, row, key=lambda run: run["first"]) - 1
    return runs[at] if at >= 0 and row < runs[at]["first"] + runs[at]["count"] else None


def span_of(place, project=None):
    """The energy of a message with an offset and a length, from its first Wh to its last."""
    return place.get("project", project), place["vintage"], place["offset"], place["offset"] + place["length"] - 1


class Movement(typing.NamedTuple):
    """What an entry may do to lots."""

    action: int  # of its event
    ranges: list
    holder: int | None  # whose the lots are; None for anybody's
    before: set  # what status they may have
    after: int | None  # what they get; None for the one that they have
    to: int | None = None  # who gets them; None for who has them
    completed: tuple = ()  # lots that the entry made itself


def movement(entry, before):
    """That of the actions which every version knows, of lots that may have one of these statuses."""
    index, account, name = entry["index"], entry["body"]["account"], entry["actions"][0]
    if withdraws(entry):
        # Which D-RECs have the energy is the rules' finding; the reads are held against it.
        filled = withdrawal(entry)[1].items()
        return Movement(3, created_as(event(entry, "lots_moved"), 5, index), account, before, 5,
                        completed=tuple(series + (issue["first"], issue["last"]) for series, issue in filled))
    action, after = {"trade": (1, None), "redeem": (2, 4), "retire": (3, 5)}.get(name, (0, 0))
    need(action, "nothing that moves D-RECs")
    body = entry["body"][name]
    return Movement(action, ranges(body["ranges"]), account, before, after, body.get("to", account))


def created_as(change, status, index):
    """The ranges of the lots that got a status by an entry."""
    return ranges([lot["range"] for lot in change["created"]
                   if lot["range"] and (lot["status"], lot["entry"]) == (status, index)])


def sides_of(change):
    """The lots that an event consumed and created, as (range, lot)."""
    sides = []
    for lots in (change["consumed"], change["created"]):
        need(all(lot["range"] for lot in lots), "no range")
        sides.append(list(zip(ranges([lot["range"] for lot in lots]), lots)))
    need(joined([place for place, _ in sides[0]]) == joined([place for place, _ in sides[1]]),
         "more or less than there was")
    return sides


def check_moved(index, consumed, created, allowed):
    """An entry's event does what is allowed."""
    sources = [place for place, _ in consumed]
    whole_lots = joined(sources)
    need(not any(missing(one, [whole_lots[at] for at in meeting(one, whole_lots)]) for one in allowed.ranges),
         "moved what was not consumed")
    holder = consumed[0][1]["owner"] if allowed.holder is None else allowed.holder
    for _, lot in consumed:
        need(lot["owner"] == holder and lot["status"] in allowed.before and lot["entry"] <= index,
             "not the owner's to spend")
    to = holder if allowed.to is None else allowed.to
    for place, lot in created:
        for source, old in (consumed[at] for at in meeting(place, sources)):
            part = common(place, source)
            rest = missing(part, [allowed.ranges[at] for at in meeting(part, allowed.ranges)])
            if rest != [part]:
                status = old["status"] if allowed.after is None else allowed.after
                need((lot["owner"], lot["status"], lot["entry"]) == (to, status, index), "moved to another")
            if rest:
                need((lot["owner"], lot["status"]) == (holder, old["status"]) and lot["entry"] <= index,
                     "moved what was not named")


EPOCH = datetime.datetime(1970, 1, 1)
HOUR = 3600
LAST_SECOND = 253_402_300_799  # 9999-12-31T23:59:59Z


def year(seconds):
    return (EPOCH + datetime.timedelta(seconds=min(max(seconds, 0), LAST_SECOND))).year


def new_year(seconds):
    following = year(seconds) + 1
    if following > 9999:
        return 2**64 - 1
    return int((datetime.datetime(following, 1, 1) - EPOCH).total_seconds())


def shares(start, end, energy):
    """The parts of a window that lie in a year each, as (start, end, Wh): by seconds, the last one has the rest."""
    left, moment = energy, start
    while moment < end:
        part_end = min(new_year(moment), end)
        share = left if part_end == end else energy * (part_end - moment) // (end - start)
        yield moment, part_end, share
        left, moment = left - share, part_end


def read_of(placement, record, told):
    """A placement of an event and its record, as far as they are judged alike for all entries."""
    need(len(placement) == 48 and len(record) in (33, 97), "no placement or record")

    def at(raw, place, size=8):
        return int.from_bytes(raw[place:place + size], "big")

    read = {"series": (at(placement, 0), at(placement, 8, 4)), "offset": at(placement, 12), "length": at(placement, 20),
            "row": at(placement, 28, 4), "start": at(placement, 32), "end": at(placement, 40),
            "device": at(record, 0), "window": (at(record, 8), at(record, 16)), "watt_hours": at(record, 24),
            "kind": record[32]}
    read["end_offset"] = read["offset"] + read["length"]
    start, end = read["start"], read["end"]
    need(read["length"] and read["end_offset"] < 2**64 and start < end <= LAST_SECOND and 1 <= read["kind"] <= 3
         and read["window"][1] <= LAST_SECOND, "no placement or record")
    whole = run_with(read["row"], told["vintages"])
    read["whole"] = whole["vintage"] if whole else None
    own, vintage = whole["vintage"] if whole else year(start), read["series"][1]
    need((vintage <= own if told.get("places") else vintage == own) and (whole or end <= new_year(start)),
         "of another year")
    return read


def check_whole(start, end, vintage):
    """A window that goes whole to a year is short of two years, and its midpoint is in that year somewhere."""
    middle = (start + end) // 2
    need(end - 14 * HOUR <= new_year(start + 14 * HOUR)
         and year(middle - 12 * HOUR) <= vintage <= year(middle + 24 * HOUR), "not of that year anywhere")


def parts_of(read):
    """What lies in each year of a read with a window."""
    start, end = read["window"]
    need(start < end <= start + 366 * 86400, "no window")
    if read["whole"] is None:
        return shares(start, end, read["watt_hours"])
    check_whole(start, end, read["whole"])
    return [(start, end, read["watt_hours"])]


def check_open(read, is_shared):
    """A counter's window began where the one before ended, which its record does not say."""
    start, end, to_time = read["start"], read["end"], read["window"][1]
    need(end <= to_time and read["length"] <= read["watt_hours"], "not what was measured")
    if read["whole"] is None:
        need(is_shared or end in (to_time, new_year(start)), "not what was measured")
    elif is_shared:
        need(year(to_time - 48 * HOUR) <= read["whole"] <= year(to_time + 24 * HOUR), "not of that year anywhere")
    else:
        need(end == to_time, "not what was measured")
        check_whole(start, end, read["whole"])


def check_placed(read, is_shared):
    """Where the entry's energy was shared with who had reserved some, it may be a part of the read's."""
    start, end, length = read["start"], read["end"], read["length"]
    if read["kind"] == 3 or read["kind"] == 2 and read["window"][0] == 0:
        check_open(read, is_shared)
        return
    for part_start, part_end, share in parts_of(read):
        if is_shared and part_start <= start < part_end:
            # By seconds, rounded down from the year's beginning on.
            parts = [share * (time - part_start) // (part_end - part_start) for time in (start, end)]
            need(end <= part_end and parts[1] - parts[0] == length, "not what was measured")
            return
        if not is_shared and part_start == start:
            need((part_end, share) == (end, length), "not what was measured")
            return
    raise Refused("not what was measured")
