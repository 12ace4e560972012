import Client
import Foundation
import Primitives

extension ProofDownload {
    /// A proof cannot show that another range claims the same energy, so the node is asked.
    ///
    /// Warns of each such range, and saves its proof beside the subject's.
    func saveDoubleClaims(of id: String, beside file: String) async throws {
        // Nodes of 0.6.0 do not look for them.
        guard let bytes = try await client.find("/v1/doubles?limit=1"),
            try NodeClient.json(bytes, "/v1/doubles")["items"]?.array?.isEmpty == false
        else { return }
        let ranges: [DRECRange]
        switch Identifier(id) {
        case .drecs(let range): ranges = [range]
        case .logEntry(let entry):
            let redemption = try await client.json("/v1/redemptions/\(entry.rawValue)")
            ranges = (redemption["ranges"]?.array ?? []).compactMap {
                $0.string.flatMap { DRECRange($0) }
            }
        default: return
        }
        var saved: Set<DRECRange> = []
        for item in try await client.all("/v1/doubles") {
            let pair = ["earlier", "later"].compactMap { DRECRange(item.text($0)) }
            let others = pair.filter { one in ranges.allSatisfy { $0.intersection(one) == nil } }
            guard others.count < pair.count else { continue }
            Output.note("warning: " + DoublesCommand.sentence(item))
            for other in others where saved.insert(other).inserted {
                try ProofDownload.write(
                    try await client.get("/v1/drecs/\(other)/proof"), to: "\(file).\(other).json")
            }
        }
    }
}
