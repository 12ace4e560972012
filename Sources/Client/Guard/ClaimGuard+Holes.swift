import Ledger
import Primitives
import Wire

/// Energy must not fill a hole that waits for other readings, or those would be issued a second
/// time elsewhere (L34). Holes from before rules 7 have no owner on the ledger, but the log has it.
extension ClaimGuard {
    /// The places that an entry's readings held, and when they were frozen.
    private struct Freeze {
        /// The readings that were issued; several corrections may each inherit some of their rows.
        let entry: UInt64?
        let parts: [AxisPart]
        let time: Timestamp
    }

    func checkIssue(_ action: ProtoIssue, _ reads: [ReadRow]) async throws {
        guard let own = try await client.jsonIfPresent("/v1/verifications/\(action.verification)"),
            ["open", "frozen"].contains(own.text("status"))
        else { return }
        let switched = try await client.start(ofRules: 7)
        if switched == nil { try await checkQuorum(own) }
        guard !signer.isConfirmed else { return }
        // A node of 0.6.0 does not report holes, so any series may have one.
        let series = try await client.json("/v1/projects/\(own.text("project"))")["series"]?.array
        let withHoles = (series ?? []).filter { $0.number("holeWattHours") != 0 }.map {
            $0.text("id")
        }
        guard !withHoles.isEmpty else { return }
        let ownFreeze = try await freeze(awaiting: own)
        for other in try await FrozenSeries.waiting(of: own.text("account"), client)
        where other["project"] == own["project"] && other["entry"] != own["entry"] {
            guard let freeze = try await freeze(awaiting: other),
                freeze.time < switched ?? .maximum, freeze.entry != ownFreeze?.entry,
                let hole = freeze.parts.first(where: {
                    withHoles.contains("\($0.series)")
                        && ClaimGuard.reaches($0, reads, after: ownFreeze, switched: switched)
                })
            else { continue }
            // The other entry would fill this one's places first, so it is refused in turn.
            let isFirst = ownFreeze.map {
                $0.time < switched ?? .maximum && $0.parts.contains { $0.precedes(hole) }
            }
            let remedy =
                isFirst ?? false
                ? "That entry cannot be issued first, because this one's places come before its "
                    + "own. If none of those D-RECs was exported or redeemed,"
                : "Have that entry attested and issued first. If it will never be,"
            throw ClientFailure.refused(
                "this energy would take the place of \(hole.drecs?.description ?? ""), which wait "
                    + "for entry #\(other.text("entry")), and those readings could then be claimed "
                    + "twice. \(remedy) issue this one with drec verification issue --fill-frozen")
        }
    }

    /// Whether energy is left for a hole after the readings' own places before it are filled.
    private static func reaches(
        _ hole: AxisPart, _ reads: [ReadRow], after own: Freeze?, switched: Timestamp?
    ) -> Bool {
        let vintage = hole.series.vintage
        let start = CivilMonth(ordinal: 12 * vintage).start
        // Rules 7 fill the holes of earlier years too, and restore awaited places before any other.
        let end = switched == nil ? CivilMonth(ordinal: 12 * vintage + 12).start : .maximum
        let isAwaited = own.map { $0.time >= switched ?? .maximum } ?? false
        let ahead = (own?.parts ?? []).filter {
            isAwaited || $0.precedes(hole) && (switched != nil || $0.series == hole.series)
        }
        let energy = reads.reduce(0) { $0 + $1.energy(before: end) - $1.energy(before: start) }
        return energy > ahead.reduce(0) { $0 + $1.length }
    }

    /// The freeze of the readings, or of those that they correct; nil if none was ever issued.
    private func freeze(awaiting verification: CanonicalJSON) async throws -> Freeze? {
        var issued = verification
        while issued.number("issuedByEntry") == nil {
            guard let earlier = issued.number("corrects") else { return nil }
            issued = try await client.json("/v1/verifications/\(earlier)")
        }
        let revocations = (issued["attestations"]?.array ?? []).map { $0.number("revokedByEntry") }
        for index in (revocations + [issued.number("correctedBy")]).compactMap(\.self).sorted(by: >)
        {
            guard let entry = try await client.jsonIfPresent("/v1/entries/\(index)"),
                let time = entry.time("time"),
                let event = entry.events("energyFrozen").first(where: {
                    $0.number("verification") == issued.number("entry")
                })
            else { continue }
            return Freeze(
                entry: issued.number("entry"),
                parts: (event["intervals"]?.array ?? []).compactMap(AxisPart.init), time: time)
        }
        return nil
    }
}

extension ReadRow {
    /// The share of its energy before a moment, by seconds and rounded down.
    fileprivate func energy(before moment: Timestamp) -> UInt64 {
        guard moment < end else { return energy.rawValue }
        guard start < moment else { return 0 }
        let product = UInt128(energy.rawValue) * UInt128(moment.rawValue - start.rawValue)
        return UInt64(product / UInt128(end.rawValue - start.rawValue))
    }
}
