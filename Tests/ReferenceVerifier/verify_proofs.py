#!/usr/bin/env python3
"""A verifier of proof files that shares nothing with drec: it was written from the page
Sources/Manual/Internals/Proof-format.md and the .proto files alone. The steps are here; proof_pieces.py has what
files are made of, proof_axes.py what entries did with energy and D-RECs, proof_verified.py what verified energy needs
besides, proof_standing.py the D-RECs' standing, proof_disclosed.py fields of profiles, proof_fields.py the
messages' fields, proof_sales.py escrow and consents, proof_parts.py the parts of reports, statement_check.py the
text of saved statements.

    verify_proofs.py FILE --genesis genesis.json [--require-witness K] [--min-checkpoint FILE]

Prints a line for each step, and where all that is mandatory holds who verified the energy, what is frozen, what
official registries issued and retired, the standing, and the fields shown of a profile. The last line is the verdict,
and the exit code is that of `drec verify`. Needs PyNaCl.
"""

import argparse
import base64
import collections
import re
import sys
import urllib.parse

import proof_disclosed
import proof_parts
import proof_recalls
import proof_sales
import proof_standing
import proof_verified
import statement_check
import statement_page
from proof_axes import (
    check_placed, check_range, check_runs, common, event, meeting, missing, owner_named_by, placed_by, ranges, read_of,
    span_of, touched, version_of, withdrawal, withdraws)
from proof_pieces import (
    ACCOUNT, AUTHORITY_SET, BODY, DELEGATION, DETAILS, DEVICE, FINALIZATION, H, HEADER, KEY, LOT, MESSAGES, RECEIPT,
    VERSIONS, Refused, canonical, data, decode, encode_authorities, has_field_of, hashes, is_consistent,
    is_in_state, is_signed, is_signed_as, items, log_root, members, need, number, parse, pieces, tagged, u64)
from proof_verified import energy_issued, energy_of, is_within, watt_hours

STEPS = ["format", "genesis", "authorities", "head", "log", "signatures", "state", "keys",
         "lineage", "energy", "witnesses"]
EXIT_CODES = {"good": 0, "invalid": 1, "damaged": 2, "faulty": 3}
MEDIA_TYPES = [f"application/vnd.drec.proof.v{place + 1}+json" for place in range(len(VERSIONS))]
# What an action needs a signer for: admin 1, devices 2, metering 4, trading 8.
ROLES = {"submit_reads": 4, "withdraw_reads": 4, "mint": 4, "trade": 8, "redeem": 8, "retire": 8, "reserve": 8,
         "register_account": 1, "change_delegation": 1, "register_devices": 2, "update_device": 2, "close_device": 2,
         "hand_over_meter": 2, "commit_profile": 2, "open_sale": 8}
ACTIONS = [name for number, (name, _) in BODY.items() if number >= 16]


def unwrapped(raw):
    """The proof file in a page, whose only element of its type it is; other bytes as they are."""
    if not raw.startswith(b"<"):
        return raw
    need(raw.lower().count(b"application/vnd.drec.proof.v") == 2, "a page without exactly one proof in it")
    found = [(name, parts[1]) for name in map(str.encode, MEDIA_TYPES)
             for parts in [raw.split(b'<script type="' + name + b'">')] if len(parts) == 2]
    need(len(found) == 1 and b"</script>" in found[0][1], "a page without exactly one proof in it")
    name, rest = found[0]
    content = rest.split(b"</script>")[0]
    need(b"<" not in content and name in content, "a proof that is not written as it must be")
    return content.replace(b"\\u003c", b"<")


def single_read(item):
    entry, position, placement, placement_path, record, record_path = members(
        item, "entry", "position", "placement", "placementInclusion", "record", "recordInclusion")
    need(number(position) < 2**32, "a position too large")
    return number(entry), number(position), data(placement), hashes(placement_path), data(record), hashes(record_path)


class Proof(proof_verified.VerifiedEnergy, proof_standing.Standing):
    def __init__(self, raw, genesis, witnesses=0, minimum=None):
        self.raw, self.genesis = statement_page.trimmed(raw), genesis
        self.demanded, self.minimum = witnesses, minimum
        self.verdicts, self.reasons, self.witnesses = {}, {}, 0
        # What is judged once: entries that moved lots, and verifications.
        self.moved, self.verified = {}, {}
        self.disclosure = self.page_difference = self.page_warning = None

    def run(self):
        needs = {"genesis": ["format"], "authorities": ["genesis"], "head": ["authorities"],
                 "log": ["head"], "signatures": ["log"], "state": ["head"],
                 "keys": ["signatures", "state"], "lineage": ["keys"], "energy": ["lineage"],
                 "witnesses": ["head"]}
        for step in STEPS:
            if any(self.verdicts[other] != "holds" for other in needs.get(step, [])):
                self.verdicts[step] = "unchecked"
                continue
            try:
                self.verdicts[step] = getattr(self, "check_" + step)() or "holds"
            except Refused as refused:
                self.verdicts[step], self.reasons[step] = "fails", str(refused)
        if self.is_proved and self.raw.startswith(b"<"):
            self.page_difference, self.page_warning = statement_check.findings(self.raw, self)
        return self

    @property
    def is_proved(self):
        return all(verdict in ("holds", "not asked") for verdict in self.verdicts.values())

    @property
    def holds(self):
        return self.is_proved and not self.page_difference and (self.disclosure is None or self.is_registered)

    @property
    def verdict(self):
        if not self.holds:
            return "damaged" if self.verdicts["format"] == "fails" else "invalid"
        return "faulty" if self.fault() or self.page_warning else "good"

    @property
    def is_registered(self):
        """Whether the fields shown are those of the subject's profile."""
        return self.kind in ("account", "device") and self.disclosure.is_of(
            proof_disclosed.profile_root(self.kind, self.state[self.leaf_key]))

    @property
    def disclosed(self):
        return self.disclosure.told if self.disclosure and self.holds else []

    def check_format(self):
        need(len(self.raw) <= 16 * 1024 * 1024, "too large")
        if self.raw.startswith(b'{"count":'):
            self.disclosure = proof_disclosed.Disclosure(self.raw)
        raw = self.disclosure.proof if self.disclosure else unwrapped(self.raw)
        root = parse(raw)
        need(isinstance(root, dict) and canonical(root) == raw, "not in canonical form")
        kind, network, subject, transitions, head, log, entries, reads, state, seal = members(
            root, "mediaType", "network", "subject", "transitions", "head", "log", "entries",
            "reads", "state", "sha256")
        need(kind in MEDIA_TYPES, "another media type")
        self.version = MEDIA_TYPES.index(kind) + 1
        need(isinstance(network, str) and re.fullmatch("[0-9a-f]{64}", network), "no network")
        self.network = bytes.fromhex(network)
        self.depth = "readings"
        if self.version in (6, 7, 9, 10, 11) and isinstance(subject, dict) and "depth" in subject:
            self.depth, *named = members(subject, "depth", "kind", "id")
            need(self.depth in ("issuance", "holdings", "totals") and named[0] in ("drecs", "redemption"), "no depth")
        else:
            named = members(subject, "kind", "id")
        self.read_subject(*named)
        self.transitions = [
            [data(part) for part in members(item, "header", "certificate", "nextAuthorities")]
            for item in items(transitions)]
        self.head_parts = [data(part) for part in members(head, "header", "certificate")]
        self.checkpoint, self.earlier = members(log, "checkpoint", "earlier")
        need(self.checkpoint is None or isinstance(self.checkpoint, str), "no checkpoint")
        if self.earlier is not None:
            size, earlier_root, path = members(self.earlier, "size", "root", "consistency")
            self.earlier = number(size), data(earlier_root), hashes(path)
            need(len(self.earlier[1]) == 32, "no root")
        self.entries = []
        for item in items(entries):
            index, body, signatures, receipt, path = members(
                item, "index", "body", "signatures", "receipt", "inclusion")
            self.entries.append({
                "index": number(index), "raw": data(body), "signatures": pieces(signatures, 64),
                "raw_receipt": data(receipt), "path": hashes(path)})
        self.reads = list(map(proof_parts.SharedReads.of if self.is_part else single_read, items(reads)))
        self.leaves = []
        for item in items(state):
            key, value, bitmap, siblings = members(item, "key", "value", "bitmap", "siblings")
            self.leaves.append((data(key), data(value), data(bitmap), hashes(siblings)))
        seal = data(seal)
        del root["sha256"]
        need(seal == H(canonical(root)), "changed since it was sealed")

    def read_subject(self, kind, text):
        need(isinstance(kind, str) and isinstance(text, str), "no subject")
        self.kind = kind
        digits = "(0|[1-9][0-9]{0,19})"
        self.is_part = kind in ("energy", "devices")
        known = {8: ("energy", "devices"), 9: ("claims", "energy", "devices", "drecs", "redemption", "device"),
                 10: ("energy", "drecs", "redemption"),
                 11: ("claims", "energy", "devices", "drecs", "redemption", "device", "account")}
        need(kind in known.get(self.version, ("drecs", "redemption", "account", "device")),
             "a subject of another version")
        if kind == "claims":
            self.ranges = []
            self.account, self.claim_ids = proof_parts.claims_subject(text)
        elif kind == "energy":
            self.ranges, self.depth = proof_parts.energy_subject(text), "origins"
        elif kind == "devices":
            self.ranges, self.revisions = [], {device: [] for device in proof_parts.devices_subject(text)}
        elif kind == "drecs":
            match = re.fullmatch(f"DREC{digits}-{digits}-{digits}(?:\\.\\.{digits})?", text)
            need(match, "no D-RECs")
            project, vintage, first = (int(match[part]) for part in (1, 2, 3))
            last = first if match[4] is None else int(match[4])
            need(match[4] is None or last > first, "a range in another spelling")
            self.ranges = [check_range(project, vintage, first, last)]
        elif kind == "redemption":
            match = re.fullmatch(f"#{digits}", text)
            need(match and int(match[1]) < 2**64, "no entry")
            self.redemption = int(match[1])
        elif kind == "account":
            match = re.fullmatch("A([1-9][0-9]{0,19})", text)
            need(match and int(match[1]) < 2**64, "no account")
            self.leaf_key = b"\2" + u64(int(match[1]))
        else:
            match = re.fullmatch(f"D([1-9][0-9]{{0,19}})@{digits}", text)
            need(kind == "device" and match and int(match[1]) < 2**64 > int(match[2]), "no device")
            self.leaf_key = b"\5" + u64(int(match[1])) + u64(int(match[2]))

    def check_genesis(self):
        need(len(self.genesis) <= 1024 * 1024, "too large")
        root = parse(self.genesis)
        need(isinstance(root, dict) and root.get("format") == "drec-genesis-1", "no genesis")
        need(H(canonical(root)) == self.network, "a proof of another network")
        self.name, account, self.authorities = root.get("name"), 1, []
        need(isinstance(self.name, str), "no name")
        for item in items(root.get("authorities")):
            need(isinstance(item, dict) and isinstance(item.get("name"), str)
                 and "operatedBy" in item, "no authority")
            authority = {"account": 1, "name": item["name"]}
            if item["operatedBy"] is not None:
                account += 1
                authority["account"] = account
            for name, member in (("vote_key", "voteKey"), ("tls_key", "tlsKey"),
                                 ("log_key", "logKey")):
                key = item.get(member)
                need(isinstance(key, str) and re.fullmatch("[0-9a-fA-F]{64}", key), "no key")
                authority[name] = bytes.fromhex(key)
            self.authorities.append(authority)
        need(1 <= len(self.authorities) <= 50, "no authorities")
        self.epoch, self.last = 0, None
        self.set_hash = tagged("drec/authorities/v1", encode_authorities(self.authorities))

    def final_header(self, raw, certificate):
        need(len(raw) <= 2**10 and len(certificate) <= 2**13, "too large")
        header, votes = decode(HEADER, raw), decode(FINALIZATION, certificate)
        need(header["version"] == 1 and header["network"] == self.network
             and header["epoch"] == self.epoch, "a header of another network or epoch")
        need(header["authorities_hash"] == self.set_hash, "a header of other authorities")
        need(len(header["log_root"]) == len(header["state_root"]) == 32, "no roots")
        if self.last:
            need(header["height"] > self.last["height"]
                 and header["time_milliseconds"] > self.last["time_milliseconds"]
                 and header["log_size"] >= self.last["log_size"], "not after the last one")
        block_hash = tagged("drec/header/v1", raw)
        need(votes["epoch"] == self.epoch and votes["block_hash"] == block_hash, "other votes")
        count, bits = len(self.authorities), votes["signers"]
        signers = [bit for bit in range(len(bits) * 8) if bits[bit // 8] & 1 << bit % 8]
        need(bits and bits[-1] and signers[-1] < count, "signers that there are not")
        need(len(signers) == len(votes["signatures"]), "another number of signatures")
        need(len(signers) >= count - (count - 1) // 3, "no quorum")
        payload = (self.network + u64(votes["epoch"]) + u64(votes["view"])
                   + u64(votes["parent_view"]) + block_hash)
        for signer, signature in zip(signers, votes["signatures"]):
            key = self.authorities[signer]["vote_key"]
            need(is_signed_as("drec/vote/finalize/v1", signature, key, payload), "no vote")
        return header

    def check_authorities(self):
        for raw, certificate, following in self.transitions:
            header = self.final_header(raw, certificate)
            need(len(following) <= 2**16, "too large")
            authorities = decode(AUTHORITY_SET, following)["authorities"]
            need(header["next_authorities_hash"] != header["authorities_hash"], "no change")
            self.set_hash = tagged("drec/authorities/v1", following)
            need(header["next_authorities_hash"] == self.set_hash, "another set")
            need(1 <= len(authorities) <= 50, "a set too large or empty")
            self.authorities, self.last = authorities, header
            self.epoch += 1

    def check_head(self):
        self.head = self.final_header(*self.head_parts)

    def check_log(self):
        last_index, last_height = -1, 0
        seconds = self.head["time_milliseconds"] // 1000
        for entry in self.entries:
            need(len(entry["raw"]) <= 2**20 and len(entry["raw_receipt"]) <= 2**20, "too large")
            entry["body"] = decode(BODY, entry["raw"])
            entry["actions"] = [name for name in ACTIONS if entry["body"][name] is not None]
            entry["receipt"] = receipt = decode(RECEIPT, entry["raw_receipt"])
            for told in receipt["events"]:
                need(sum(value is not None for value in told.values()) <= 1, "two in one event")
            need(len(entry["actions"]) <= 1, "two actions")
            entry["version"] = version_of(entry)
            leaf = H(b"\0", H(entry["raw"], *entry["signatures"]), H(entry["raw_receipt"]))
            root = log_root(leaf, entry["index"], self.head["log_size"], entry["path"])
            need(root == self.head["log_root"], "an entry that is not in the log")
            need(receipt["log_index"] == entry["index"] > last_index, "entries do not ascend")
            need(max(1, last_height) <= receipt["height"] <= self.head["height"]
                 and receipt["time"] <= seconds, "a receipt of another moment")
            last_index, last_height = entry["index"], receipt["height"]
        # The sixth version may be needed for leaves instead, which the lineage step checks.
        needed = max([1, *(entry["version"] for entry in self.entries)])
        need(self.version >= needed and self.version in (needed, 6, 8, 9), "not the first version that knows all of it")

    def check_signatures(self):
        for entry in self.entries:
            body = entry["body"]
            need(body["version"] == 1 and body["network"] == self.network, "another network")
            keys = [signer["public_key"] for signer in body["signers"]]
            need(1 <= len(keys) <= 64 and len(set(keys)) == len(keys)
                 and len(keys) == len(entry["signatures"]), "other signers")
            for key, signature in zip(keys, entry["signatures"]):
                need(is_signed_as("drec/transaction/v1", signature, key, entry["raw"]),
                     "a signature that is none")
            proof_sales.check_consent(entry)

    def check_state(self):
        kinds = {2: ("account", 8), 3: ("key", 32), 4: ("delegation", 16), 5: ("device", 16),
                 15: ("lot", 24)}
        if self.version >= 4:
            kinds.update({kind: (name, size) for kind, (name, size, _) in proof_verified.LEAVES.items()
                          if kind != proof_verified.SERIES or self.version >= 6})
        if self.version >= 9:
            kinds[proof_recalls.RECALL] = ("recall", 8)
            kinds[53] = ("claim", 32)
        last, self.state, self.lots = b"", {}, []
        for key, value, bitmap, siblings in self.leaves:
            need(key > last and value, "leaves that do not ascend")
            name, size = kinds.get(key[0], ("", -1))
            need(len(key) == 1 + size, "a leaf of another kind")
            path = H(b"drec/state/v1\0", name.encode(), b"\0", key[1:])
            need(is_in_state(path, value, bitmap, siblings, self.head["state_root"]),
                 "a leaf that is not in the state")
            last, self.state[key] = key, value
            if name == "lot":
                project, vintage, first = (
                    int.from_bytes(key[at:at + 8], "big") for at in (1, 9, 17))
                lot = decode(LOT, value)
                need(self.version >= 9 or not lot["recall"], "a leaf with fields of a later version")
                lot["range"] = check_range(project, vintage, first, lot["last"])
                lot["key"] = key
                self.lots.append(lot)
        self.unused = set(self.state)

    def leaf(self, key, schema):
        if key not in self.state:
            return None
        self.unused.discard(key)
        need(len(self.state[key]) <= 2**16, "too large")
        value = decode(schema, self.state[key])
        need(all(self.version >= since or not has_field_of(since, schema, value) for since in (6, 9)),
             "a leaf with fields of a later version")
        return value

    def check_keys(self):
        self.explaining = set()
        for entry in self.entries:
            need(entry["actions"], "no action")
            action, index = entry["actions"][0], entry["index"]
            role, is_own = (ROLES[action], action == "change_delegation") if action in ROLES \
                else proof_verified.role_for(entry)
            need(role != 0, "an action of no use")
            if owner_named_by(entry):
                role = None
                is_own = True
            if action == "commit_profile" and not entry["body"][action]["device"]:
                role = 1

            def in_force(leaf):
                removed = leaf["removed_at"]
                return leaf["added_at"] <= index and (removed == 0 or index < removed)

            permitted = False
            for signer in entry["body"]["signers"]:
                self.granting = None
                key = self.leaf(b"\3" + signer["public_key"], KEY)
                # Who is registered signs the registration too.
                new = key and action == "register_account" and key["added_at"] == index + 1
                need(key and (new or in_force(key)), "a key that was not in force")
                may = not new and (role is None or key["roles"] & role)
                if key["account"] != entry["body"]["account"]:
                    delegation = self.leaf(
                        b"\4" + u64(entry["body"]["account"]) + u64(key["account"]), DELEGATION)
                    may = may and delegation and not is_own \
                        and self.delegated(entry, key["account"], delegation, in_force) & role
                if may and self.granting is not None:
                    self.explaining.add(self.granting)
                permitted = permitted or bool(may)
            need(permitted, "nobody who may")

    def delegated(self, entry, delegate, leaf, in_force):
        """The roles that a delegation gave at an entry."""
        if leaf["added_at"] <= entry["index"]:
            return leaf["roles"] if in_force(leaf) else 0
        account = entry["body"]["account"]
        for other in reversed(self.entries):
            change = event(other, "delegation_changed")
            if other["index"] >= entry["index"] or not change or not other["actions"] \
                    or (change["account"], change["delegate"]) != (account, delegate):
                continue
            action = other["body"][other["actions"][0]]
            agrees = {
                "change_delegation": lambda: other["body"]["account"] == account
                and (action["delegate"], action["roles"]) == (delegate, change["roles"]),
                "register_account": lambda: (action["delegate"], action["delegate_roles"])
                == (delegate, change["roles"]),
            }.get(other["actions"][0], lambda: False)()
            if agrees:
                # Of use only where it is what lets the delegate act.
                self.granting = other["index"]
                return change["roles"]
        return 0

    def check_lineage(self):
        self.by_index = {entry["index"]: entry for entry in self.entries}
        if self.kind == "redemption":
            entry = self.by_index.get(self.redemption)
            need(entry and entry["actions"] == ["redeem"], "no redemption")
            self.ranges = ranges(entry["body"]["redeem"]["ranges"])
        if self.kind in ("account", "device"):
            self.ranges = []
            self.check_origin()
            need(self.version not in (6, 9) or any(entry["version"] == self.version for entry in self.entries)
                 or self.kind == "device" and has_field_of(self.version, DEVICE, self.leaf(self.leaf_key, DEVICE)),
                 "not the first version that knows all of it")
        if self.kind == "devices":
            self.check_revisions()
        if self.kind == "claims":
            self.recorded = {one: self.leaf(bytes([53]) + H(u64(self.account), bytes.fromhex(one)),
                                            MESSAGES["ClaimValue"]) for one in self.claim_ids}
            need(all(self.recorded.values()), "a claim without a leaf")
        pending, self.retired, self.held = [], [], []
        for wanted, lots in zip(self.ranges, self.by_range(self.lots, lambda lot: lot["range"])):
            place = wanted[2]
            for lot in lots:
                part = common(lot["range"], wanted)
                self.held.append((part, lot))
                need(part[2] == place, "no lot")
                place = part[3] + 1
                self.unused.discard(lot["key"])
                if self.kind == "redemption":
                    need(lot["status"] == 4 and lot["entry"] == self.redemption, "not redeemed")
                if self.has_history or lot["status"] in (4, 5):
                    pending.append((lot["entry"], part, lot["owner"], lot["status"]))
            need(place == wanted[3] + 1, "no lot")
        while pending:
            if self.has_history:
                pending.sort(key=lambda part: part[0])
            index, part, owner, status = pending.pop()
            entry = self.by_index.get(index)
            need(entry, f"entry {index} is missing")
            self.explaining.add(index)
            # A replacement mints, but also retires D-RECs and may join the lots between them.
            created = (event(entry, "lots_moved") or {}).get("created", []) if withdraws(entry) else []
            is_moved = any(common(*ranges([lot["range"]]), part) for lot in created if lot["range"])
            if not is_moved and (event(entry, "energy_placed") or event(entry, "energy_issued")):
                issue = self.issues(entry).get(part[:2])
                need(issue and issue["first"] and issue["first"] <= part[2]
                     and part[3] <= issue["last"], "not minted there")
                need(owner == issue["owner"] and status == 1, "minted for another")
                self.use_reservation(issue, entry)
            else:
                before = self.origins(entry, part, owner, status)
                if withdraws(entry) and status == 5:
                    self.retired += [(index, place) for _, place, _, _ in before]
                # What an entry completed itself has no earlier one.
                pending += [one for one in before if one[0] < index and self.has_history]
        for lot in self.lots:
            if lot["status"] == 4:
                entry = self.by_index.get(lot["entry"])
                need(entry and entry["actions"] == ["redeem"], "no redemption")
        self.check_projects()
        self.use_submissions()
        self.check_marks()
        self.check_certificates()
        # From the fourth version on the energy asks for leaves, too.
        need(self.version >= 4 or not self.unused, "a leaf of no use")

    def by_range(self, things, place_of):
        """For each of the subject's ranges, the things whose D-RECs meet it."""
        found = [[] for _ in self.ranges]
        for thing in things:
            for at in meeting(place_of(thing), self.ranges):
                found[at].append(thing)
        return found

    def check_revisions(self):
        """Each device of the subject has a leaf."""
        for key in self.state:
            device = int.from_bytes(key[1:9], "big")
            if key[0] == 5 and device in self.revisions:
                details = self.leaf(key, DEVICE)["details"] or decode(DETAILS, b"")
                self.revisions[device].append((int.from_bytes(key[9:], "big"), details))
        need(all(self.revisions.values()), "a device without a leaf")
        states_panels = any(details["panel_watts"] for found in self.revisions.values() for _, details in found)
        need(self.version < 9 or states_panels, "not the first version that knows all of it")

    def check_projects(self):
        """Attested projects have a leaf; from the sixth version on all have, for their countries."""
        self.projects = {}
        for project, *_ in self.ranges:
            leaf = self.verified_leaf(proof_verified.PROJECT, project) if self.version >= 6 else self.attested(project)
            need(leaf or self.version < 6, "a project that is missing")
            if leaf:
                need(leaf["grade"] in proof_standing.STATED_GRADES, "an unknown grade")
                self.projects[project] = leaf
        need(self.version != 9 or not self.ranges or any(entry["version"] == 9 for entry in self.entries)
             or any(lot["recall"] for lot in self.lots)
             or any(leaf["grade"] and leaf["kind"] != 3 for leaf in self.projects.values()),
             "not the first version that knows all of it")

    def check_marks(self):
        """Each mark needs its recall's leaf, whose times say whether it counts."""
        self.marks = []
        now = self.head["time_milliseconds"] // 1000
        for lot in (lot for lot in self.lots if lot["recall"]):
            recall = self.leaf(bytes([proof_recalls.RECALL]) + u64(lot["recall"]), MESSAGES["RecallValue"])
            need(recall, "a mark without its recall")
            self.marks += [(word, lot["range"]) for word in proof_recalls.words_for(lot, recall, now)]

    def use_submissions(self):
        """The owner has not signed another account's mint, so the file shows its submission of the same rows."""
        for entry in filter(owner_named_by, self.entries):
            body = entry["body"]
            source = self.by_index.get(body["mint"]["evidence"])
            need(source and source["actions"] == ["submit_reads"] and source["index"] < entry["index"],
                 "a mint without its submission")
            accepted = event(source, "reads_accepted") or {}
            need(source["body"]["account"] == owner_named_by(entry)
                 and source["body"]["reads_count"] == body["reads_count"]
                 and body["reads_root"] in (source["body"]["reads_root"], accepted.get("windows_root")),
                 "minted what the owner had not submitted")
            self.explaining.add(source["index"])

    def check_origin(self):
        """An account or a device: its leaf, and the entry that made it so."""
        number = int.from_bytes(self.leaf_key[1:9], "big")
        leaf = self.leaf(self.leaf_key, ACCOUNT if self.kind == "account" else DEVICE)
        need(leaf, "no leaf")
        if self.kind == "account" and leaf["registered_at"] == 0:
            return
        index = leaf["registered_at"] - 1 if self.kind == "account" else leaf["entry"]
        entry = self.by_index.get(index)
        need(entry, f"entry {index} is missing")
        self.explaining.add(index)
        name = entry["actions"][0]
        action = entry["body"][name]
        if self.kind == "account":
            registered = event(entry, "account_registered")
            need(name == "register_account" and registered and registered["account"] == number
                 and all(action[same] == leaf[same] for same in ("kind", "legal_name", "country"))
                 and entry["body"]["account"] == leaf["sponsor"], "not registered there")
            return
        need(entry["body"]["account"] == leaf["owner"], "not by its owner")
        details = leaf["details"] or decode(DETAILS, b"")
        if name == "register_devices":
            registered = event(entry, "devices_registered")
            need(registered and registered["count"] == len(action["devices"])
                 and 0 <= number - registered["first"] < registered["count"], "not there")
            made = action["devices"][number - registered["first"]]
            same = (made["details"] or decode(DETAILS, b"")) == details \
                and made["external_id_hash"] == leaf["external_id_hash"] \
                and made["counts_from"] <= leaf["counts_from"] and made["succeeds"] == leaf["predecessor"]
        else:
            same = action.get("device") == number and {
                "update_device": lambda: (action["details"] or decode(DETAILS, b"")) == details,
                "close_device": lambda: leaf["status"] == 2 and action["buyer"] == leaf["buyer"],
                **dict.fromkeys(("hand_over_meter", "replace_meter"), lambda: all(
                    action[part] == details[part] for part in ("meter_hash", "meter_key"))),
                "commit_profile": lambda: action["root"] == details["profile_root"],
            }.get(name, lambda: False)()
        need(same, "not made so there")

    def issues(self, entry):
        """What a mint appended, by series."""
        if event(entry, "energy_issued"):
            return self.issued(entry)
        placed = event(entry, "energy_placed")
        need(placed, "nothing placed")
        action = entry["actions"][0]
        need(action == "mint" or action == "submit_reads"
             and not entry["body"]["submit_reads"]["defer_mint"], "another action")
        if action == "mint":
            need(placed["evidence"] == entry["body"]["mint"]["evidence"] + 1, "other evidence")
        else:
            accepted, body = event(entry, "reads_accepted"), entry["body"]
            need(accepted and not accepted["deferred"] and not placed["evidence"], "not accepted")
            need((accepted["reads_root"], accepted["count"])
                 == (body["reads_root"], body["reads_count"]), "other reads accepted")
        check_runs(placed["vintages"], entry)
        return placed_by(placed["issues"], entry)

    def use_reservation(self, issue, entry):
        """Who gets what others' devices generated had asked for it."""
        if not issue["reservation"]:
            return
        asked = self.by_index.get(issue["reservation"] - 1)
        told = event(asked, "reservation_changed") if asked else None
        need(told and asked["actions"] == ["reserve"] and asked["index"] < entry["index"]
             and asked["body"]["account"] == issue["owner"] == told["buyer"]
             and told["reservation"] == asked["index"], "minted for who had not reserved it")
        self.explaining.add(asked["index"])

    def check_energy(self):
        need(self.depth in ("readings", "origins") or not self.reads, "reads in a file of less depth")
        withdrawals = {entry["index"]: withdrawal(entry) for entry in self.entries if withdraws(entry)}
        placed = self.shared_reads() if self.is_part else [self.proven_read(*parts) for parts in self.reads]
        self.placed = placed
        # Energy, and the entry that it is valid by.
        self.backed = [(energy_of(read), self.by_index[read["entry"]]) for read in placed]
        if self.depth == "issuance":
            self.backed = sorted([*self.issued_energy(), *self.standing_energy()], key=lambda one: one[0])
        spans = [span for span, _ in self.backed]
        need(all(one[:3] < other[:3] for one, other in zip(spans, spans[1:])), "placements that do not ascend")
        need(all(map(self.meets_ranges, spans)), "a placement of no use")
        holes = self.check_holes(spans)
        fillings = [span_of(issue) for _, issues in withdrawals.values() for issue in issues.values()]
        for wanted, near in zip(self.ranges, self.by_range(spans, touched)) if self.has_energy else ():
            energy = watt_hours(wanted)
            found, unread = (near, holes) if self.attested(wanted[0]) else (sorted(near + fillings), [])
            found = [span for span in found if common(span, energy)]
            need(all(one[3] < other[2] for one, other in zip(found, found[1:])), "energy twice")
            need(not missing(energy, found + unread), "energy without a read")
        self.withdrawn = self.check_withdrawn(placed, withdrawals)
        self.check_claims(placed, self.withdrawn)
        self.check_order(withdrawals)
        need(self.explaining == set(self.by_index), "an entry of no use")
        need(not self.unused, "a leaf of no use")

    def proven_read(self, index, position, placement, placement_path, record, record_path):
        """A placement is one of its entry's, and its read one that the entry was signed for."""
        entry, told = self.mint_of(index)
        [read] = self.placed_reads(entry, told, [(placement, record)])
        root = log_root(H(b"\0", placement), position, told["placements_count"], placement_path)
        need(root is not None and root == told["placements_root"], "no such placement")
        root = log_root(H(b"\0", record), read["row"], entry["body"]["reads_count"], record_path)
        need(root is not None and root == entry["body"]["reads_root"], "no such read")
        return read

    def shared_reads(self):
        """The reads of the eighth version, in the order of their axes."""
        need(all(one.entry < other.entry for one, other in zip(self.reads, self.reads[1:])), "reads that do not ascend")
        placed = []
        for item in self.reads:
            entry, told = self.mint_of(item.entry)
            placed += self.placed_reads(entry, told, item.proven(entry["body"], told))
        return sorted(placed, key=energy_of)

    def mint_of(self, index):
        """The entry that a read names, and its event."""
        entry = self.by_index.get(index)
        need(entry, "a read of an entry that is missing")
        told = event(entry, "energy_issued") or event(entry, "energy_placed")
        need(told, "nothing placed")
        self.explaining.add(index)
        return entry, told

    def placed_reads(self, entry, told, pairs):
        """The reads of pairs of a placement and its record, if they agree with each other and with their mint."""
        issues = self.issues(entry)
        places = energy_issued(told) if told.get("places") else [*map(span_of, told["issues"] + told.get("filled", []))]
        is_shared = any(issue["reservation"] for issue in issues.values())
        for placement, record in pairs:
            read = {**read_of(placement, record, told), "entry": entry["index"]}
            need(is_within(energy_of(read), places), "not issued")
            if entry["actions"] == ["issue"]:
                self.check_issued(entry, read)
            else:
                check_placed(read, is_shared)
                self.use_reservation(issues[read["series"]], entry)
            yield read

    def issued_energy(self):
        """For a file without readings: the ranges' energy that needs no evidence, with its mints."""
        for entry in self.entries:
            for issue in self.issues(entry).values() if event(entry, "energy_placed") else ():
                if self.meets_ranges(span_of(issue)):
                    self.explaining.add(entry["index"])
                    self.use_reservation(issue, entry)
                    yield span_of(issue), entry

    def check_withdrawn(self, placed, withdrawals):
        """The reads that were taken back, which are the reason for what the withdrawals retired."""
        by_entry = collections.defaultdict(list)
        for read in placed:
            by_entry[read["entry"]].append(read)
        taken = {index: [read for source, named in rows.items() for read in by_entry[source]
                         if not named or read["row"] in named]
                 for index, (rows, _) in withdrawals.items()}
        for index, part in self.retired if self.depth == "readings" else ():
            need(not missing(part, [touched(energy_of(read)) for read in taken[index]]),
                 "nothing was taken back")
        gone = [read for reads in taken.values() for read in reads]
        if self.version >= 6:
            # A withdrawal retires nothing of the ranges if a correction had done so before.
            self.explaining.update(index for index, reads in taken.items() if reads)
            valid = [watt_hours(part) for part, lot in self.held if not self.is_withdrawn(lot)]
            need(not any(meeting(energy_of(read), valid) for read in gone), "a valid D-REC of a withdrawn read")
        return set(map(energy_of, gone))

    def check_claims(self, placed, gone):
        claims = sorted((read for read in self.claims(placed) if energy_of(read) not in gone),
                        key=lambda read: (read["device"], read["start"]))
        for read, following in zip(claims, claims[1:]):
            need(read["device"] != following["device"] or read["end"] <= following["start"],
                 "counted twice")
        measured = {}
        for read in placed:
            key = (read["entry"], read["row"])
            measured[key] = measured.get(key, 0) + read["end_offset"] - read["offset"]
            need(measured[key] <= read["watt_hours"], "placed with more than was measured")

    def check_order(self, withdrawals):
        """What is issued later lies behind on its axis."""
        ends = {}
        for entry in self.entries:
            found = list(withdrawals[entry["index"]][1].items()) if entry["index"] in withdrawals else []
            if event(entry, "energy_placed") or event(entry, "energy_issued"):
                found += self.issues(entry).items()
            for series, issue in found:
                need(event(entry, "energy_issued") or not self.attested(series[0]), "energy that nobody verified")
                need(ends.get(series, 0) <= issue["offset"], "issued over another entry's")
                ends[series] = issue["offset"] + issue["length"]

    def check_witnesses(self):
        if not (self.demanded or self.minimum or self.checkpoint is not None or self.earlier):
            return "not asked"
        size, root = self.head["log_size"], self.head["log_root"]
        count = 0
        if self.checkpoint is not None:
            need(len(self.checkpoint.encode()) <= 2**16, "too large")
            origin = f"drec/{self.name}/{self.network.hex()[:16]}"
            logs = [(size, root)] + ([self.earlier[:2]] if self.earlier else [])
            texts = {f"{origin}\n{log[0]}\n{base64.b64encode(log[1]).decode()}\n": log[0]
                     for log in logs}
            text = "".join(line + "\n" for line in self.checkpoint.split("\n")[:3])
            need(text in texts, "a checkpoint of another log")
            rest = self.checkpoint[len(text):]
            need(not rest or rest.startswith("\n") and rest.endswith("\n") and len(rest) > 2,
                 "no note")
            lines = rest[1:-1].split("\n") if rest else []
            need(len(lines) <= 128, "too many lines")
            self.signed = set()
            count = len({signer for signer, kind in map(
                lambda line: self.signer(line, text), lines) if kind == 4})
            if any(entry["index"] >= texts[text] for entry in self.entries):
                count = 0
        need(count >= self.demanded, "too few witnesses")
        if self.earlier:
            need(is_consistent(self.earlier[0], self.earlier[1], size, root, self.earlier[2]),
                 "the log does not go on from the earlier one")
        if self.minimum:
            need(self.minimum in ((size, root), self.earlier and self.earlier[:2]),
                 "the log does not go on from the demanded one")
        self.witnesses = count
        return None

    def signer(self, line, text):
        parts = line.split(" ")
        need(len(parts) == 3 and parts[0] == "—" and parts[1], "no signature line")
        raw = data(parts[2])
        need((parts[1], raw[:4]) not in self.signed, "a line that comes twice")
        self.signed.add((parts[1], raw[:4]))
        for kind in (4, 1):
            for place, authority in enumerate(self.authorities):
                key, name = authority["log_key"], text.split("\n")[0]
                if kind == 4:
                    name += "/" + urllib.parse.quote(authority["name"], safe="-._")\
                        .replace("~", "%7E")
                if parts[1] != name \
                        or H(name.encode(), b"\n", bytes([kind]), key)[:4] != raw[:4]:
                    continue
                signature, message = raw[4:], text
                if kind == 4:
                    time, signature = int.from_bytes(raw[4:12], "big"), raw[12:]
                    message = f"cosignature/v1\ntime {time}\n{text}"
                need(is_signed(signature, key, message.encode()), "a line that is not signed")
                return place, kind
        raise Refused("a line of a stranger")


def checkpoint_of(text):
    """Size and root of a signed note's first three lines."""
    lines = text.split("\n")
    need(len(lines) > 3 and re.fullmatch("0|[1-9][0-9]*", lines[1]), "no checkpoint")
    return int(lines[1]), data(lines[2])


def main():
    parser = argparse.ArgumentParser(description="Checks a proof file offline, without any of drec's code.")
    parser.add_argument("file", help="a proof or a saved statement")
    parser.add_argument("--genesis", required=True, help="the network's genesis file")
    parser.add_argument("--require-witness", type=int, default=0, help="the least number of cosignatures")
    parser.add_argument("--min-checkpoint", help="a checkpoint seen earlier, which the log must continue")
    asked = parser.parse_args()
    minimum = None
    try:
        if asked.min_checkpoint:
            with open(asked.min_checkpoint, encoding="utf-8") as note:
                minimum = checkpoint_of(note.read())
        with open(asked.file, "rb") as file, open(asked.genesis, "rb") as genesis:
            proof = Proof(file.read(), genesis.read(), asked.require_witness, minimum).run()
    except (OSError, Refused, UnicodeError) as error:
        print(f"Nothing was checked: {error}", file=sys.stderr)
        return EXIT_CODES["damaged"]
    for step in STEPS:
        print(f"{step:12}{proof.verdicts[step]:11}{proof.reasons.get(step, '')}".rstrip())
    if proof.holds:
        found = [*proof.findings(), *proof.standing_lines(), *(proof.disclosure.findings() if proof.disclosure else ())]
        print("".join(line + "\n" for line in found), end="")
    elif proof.page_difference:
        print(f"The page differs from its proof: {proof_verified.shown(proof.page_difference)}.")
    elif proof.is_proved:
        print("The fields that it shows of a profile are not the registered ones.")
    warning = f" But the statement warns: {proof_verified.shown(proof.page_warning)}" if proof.page_warning else ""
    print(f"The proof holds.{proof.fault() or warning}" if proof.holds else "The proof does not hold.")
    return EXIT_CODES[proof.verdict]


if __name__ == "__main__":
    sys.exit(main())
