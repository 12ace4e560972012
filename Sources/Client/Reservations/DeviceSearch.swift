package import Catalogue
package import Ledger
package import Primitives
import Wire

/// Devices that a buyer can ask for, as the node finds them.
package struct FoundDevices: Sendable {
    package let devices: DeviceRanges
    package let count: UInt64
    package let owners: UInt64
    /// What they can generate in a year.
    package let yearKilowattHours: UInt64
    /// The energy expected in time of the period that has readings already.
    package let recordedKilowattHours: UInt64
    /// Those that would fit and are promised to others.
    package let promised: UInt64

    /// Answers that one search follows: each gets on by some 4 000 devices or more.
    private static let answers = 300

    /// - Throws: where there are none, with the wish that keeps them away; or more than one
    ///   reservation can ask for.
    package init(_ criteria: DeviceCriteria, _ client: NodeClient) async throws {
        try await self.init { after in
            try await client.json(FoundDevices.address(criteria, after: after))
        }
    }

    /// Follows a search from answer to answer.
    package init(asking answer: (_ after: UInt64?) async throws -> CanonicalJSON) async throws {
        var all = DeviceRanges(kept: [])
        var answers: [CanonicalJSON] = []
        while answers.isEmpty || answers.last?["isCut"] == true {
            let after = answers.last?.number("next")
            guard answers.isEmpty || after != nil, answers.count < FoundDevices.answers else {
                throw ClientFailure.refused(
                    "there are too many devices to look at: narrow the search")
            }
            let found = try await answer(after)
            answers.append(found)
            guard let more = DeviceRanges(found.text("devices")) else { continue }
            all = DeviceRanges(Array(all.devices) + Array(more.devices))
            let (most, runs) = (LedgerLimits.devicesPerReservation, LedgerLimits.deviceRuns)
            guard all.count <= most, all.runs.count <= runs else {
                throw ClientFailure.refused(
                    "there are more such devices than one reservation can ask for (\(most), in "
                        + "\(runs) ranges of numbers): narrow the search")
            }
        }
        guard all.count > 0 else { throw FoundDevices.none(answers.first?["nearest"]?.array ?? []) }
        func sum(_ name: String) -> UInt64 { answers.reduce(0) { $0 &+ ($1.number(name) ?? 0) } }
        let accounts = answers.flatMap { $0["ownerAccounts"]?.array ?? [] }.compactMap(\.string)
        devices = all
        count = all.count
        owners = UInt64(Set(accounts).count)
        yearKilowattHours = sum("expectedWattHours") / WattHours.perDREC
        recordedKilowattHours = sum("expectedRecordedWattHours") / WattHours.perDREC
        promised = sum("promised")
    }

    private static func address(_ criteria: DeviceCriteria, after: UInt64?) -> String {
        NodeClient.address(
            "/v1/selection",
            [
                ("country", criteria.country.map(\.description)),
                ("kind", criteria.kind.map { "\($0)" }),
                ("offTaker", criteria.offTaker.map { "\($0)" }),
                ("owner", criteria.owner.map(\.description)),
                ("leastWatts", criteria.leastWatts.map(String.init)),
                ("mostWatts", criteria.mostWatts.map(String.init)),
                ("commissionedFrom", criteria.commissionedFrom.map { String($0.rawValue) }),
                ("freeFrom", criteria.freeFrom.map { String($0.rawValue) }),
                ("freeUntil", criteria.freeUntil.map { String($0.rawValue) }),
                ("buyer", criteria.buyer.map(\.description)),
                ("after", after.map { String($0) }),
            ])
    }

    private static func none(_ nearest: [CanonicalJSON]) -> ClientFailure {
        let words = nearest.map { item in
            DeviceSelection.Nearest(
                without: item.text("without"), count: item.number("count") ?? 0,
                isCut: item["isCut"] == true
            ).words
        }
        return .refused(
            "there are no such devices"
                + (words.isEmpty ? "" : ", but " + words.joined(separator: ", ")))
    }
}

extension DeviceRanges {
    /// Those of devices as the node tells them.
    package init(_ devices: [CanonicalJSON], named name: String = "id") {
        self.init(devices.compactMap { DeviceID(argument: $0.text(name)) })
    }

    /// `D5..9, D12`; nil for what is none.
    package init?(_ text: String) {
        let parts = text.split(separator: ",")
        let written = DeviceRanges(kept: parts.compactMap { ProtoDeviceRange($0) })
        // Each device is listed to sort them, so a short text must not name millions.
        guard !parts.isEmpty, written.runs.count == parts.count,
            written.count <= 10 * LedgerLimits.devicesPerReservation
        else { return nil }
        self.init(written.devices)
    }
}

extension ProtoDeviceRange {
    /// `D5..9`, `D12`
    init?(_ text: Substring) {
        let ends = text.filter { $0 != " " }.uppercased().replacing("D", with: "")
            .split(separator: "..", omittingEmptySubsequences: false).map { UInt64(decimal: $0) }
        guard let first = ends.first ?? nil, let last = ends.last ?? nil, ends.count <= 2,
            first > 0, first <= last, last - first < LedgerLimits.devicesPerReservation
        else { return nil }
        self.init()
        (self.first, self.last) = (first, last)
    }
}
