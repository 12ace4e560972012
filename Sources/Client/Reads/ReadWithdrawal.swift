import Catalogue
package import Ledger
package import Primitives
package import Wire

/// Takes rows of an entry back: all of its rows travel again, as the ledger recorded them.
package struct ReadWithdrawal {
    let entry: LogIndex
    package let recorded: [ReadRow]

    package init(_ entry: LogIndex, _ client: NodeClient) async throws {
        self.entry = entry
        recorded = try await client.all("/v1/entries/\(entry.rawValue)/reads")
            .compactMap { ReadRow($0, of: DeviceID(argument: $0.text("device"))) }
        guard !recorded.isEmpty else {
            throw ClientFailure.refused("entry \(entry) recorded no reads")
        }
    }

    /// The rows of a submission under the entry that placed their energy: its mint, if it was
    /// deferred.
    package init(placedFor entry: LogIndex, _ client: NodeClient) async throws {
        let path = "/v1/evidence/\(entry.rawValue)"
        let evidence = try await client.find(path).map { try NodeClient.json($0, path) }
        let mint = evidence?.number("mintedByEntry").map { LogIndex($0) }
        try await self.init(mint ?? entry, client)
    }

    /// - Parameter rows: ascending, from 0; nil for all.
    package func submit(
        rows: [Int]?, _ signer: Signer, channel: ProtoChannel
    ) async throws -> FinalReceipt {
        let chosen = rows?.map { recorded[$0] } ?? recorded
        if chosen.contains(where: { $0.kind == .aggregate }),
            try await signer.client.rulesInForce() < 7
        {
            try await ReadWithdrawal.requireNoHandOver(after: chosen, signer.client)
        }
        var action = ProtoWithdrawReads()
        action.entry = entry.rawValue
        action.rows = rows?.map { UInt32($0) } ?? []
        return try await signer.submit(.withdrawReads(action), reads: recorded, channel: channel)
    }

    /// Rules before 7 would set the new meter's counter back to a value of the old meter.
    static func requireNoHandOver(after rows: [ReadRow], _ client: NodeClient) async throws {
        let counters = Dictionary(grouping: rows.filter { $0.kind == .aggregate }, by: \.device)
        for (device, rows) in counters.sorted(by: { $0.key < $1.key }) {
            let start = rows.map(\.start).min() ?? .maximum
            // The latest first.
            let revisions = try await client.all("/v1/devices/\(device)/revisions")
            for (later, earlier) in zip(revisions, revisions.dropFirst())
            where later["meterHash"] != earlier["meterHash"]
                || later["meterKey"] != earlier["meterKey"]
            {
                guard let time = later.time("effective"), time > start else { continue }
                throw ClientFailure.refused(
                    "\(device) got another meter at \(time). The old meter's counters can be "
                        + "corrected once the network has switched to rules 7")
            }
        }
    }
}

extension ReadRow {
    /// A read as the public endpoint tells it.
    init?(_ json: CanonicalJSON, of device: DeviceID?) {
        guard let device, let start = json.time("start"), let end = json.time("end"),
            let energy = json.number("wattHours"),
            let kind: ProtoReadKind = .init(word: json.text("kind"))
        else { return nil }
        self.init(device: device, start: start, end: end, energy: WattHours(energy), kind: kind)
    }
}
