import Catalogue
package import Ledger
package import Primitives
import Wire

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

    /// - Parameter rows: ascending, from 0; nil for all.
    package func submit(rows: [Int]?, _ signer: Signer) async throws -> FinalReceipt {
        var action = ProtoWithdrawReads()
        action.entry = entry.rawValue
        action.rows = rows?.map { UInt32($0) } ?? []
        return try await signer.submit(.withdrawReads(action), reads: recorded)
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
