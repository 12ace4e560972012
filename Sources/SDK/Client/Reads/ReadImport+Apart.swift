import Foundation
import Intake
import Ledger
import Primitives
import Wire

/// Records that become many entries, without a wait for each.
extension ReadImport {
    /// The reads of one entry.
    typealias Recorded = (reads: [WholeRead], receipt: FinalReceipt)

    /// Sends each part as a transaction of its own, many in a request, and again without the rows
    /// that are refused. A part of many devices that is refused too often is sent device by device.
    ///
    /// - Parameters:
    ///   - parts: no two have the same device, so none depends on another's fractions.
    ///   - take: is told of each that became final, also where another one fails.
    mutating func submit(
        apart parts: [[Intake.ReadRecord]], as action: ProtoTransactionBody.OneOf_Action,
        _ aside: inout SetAside,
        take: (inout ReadReport, Recorded) -> Void
    ) async throws {
        var open = parts.map { (records: $0, refusals: 0) }[...]
        let signer = signer
        while !open.isEmpty {
            let next = open.prefix(transactionsAtOnce).map(\.records)
            try await settleFractions(of: next.joined())
            let wholes = next.map { whole($0) }
            var bytes: [Int: Data] = [:]
            let results = try await signer.submit(
                firstOf: try wholes.map {
                    Signer.Submission(action: action, reads: try rows($0.reads))
                }, channel: recorded.channel, itemsOf: "reads"
            ) { sent in
                for one in sent { bytes[one.place] = one.bytes }
                try carryFile?.expect(sent.map { ($0.bytes, wholes[$0.place].carries) })
            }
            var refusedBytes: [Data?] = []
            var carries: [DeviceID: FractionCarry] = [:]
            var failure: (any Error)?
            for (place, result) in results.enumerated() {
                let (whole, (records, refusals)) = (wholes[place], open.removeFirst())
                switch result {
                case .success(let receipt):
                    carries.merge(whole.carries) { $1 }
                    take(&report, (whole.reads, receipt))
                case .failure(let refused as ItemRefused) where refused.index < whole.reads.count:
                    let record = whole.reads[refused.index].record
                    let row: RefusedRow = .init(
                        line: record.line, device: record.externalID.text,
                        problem: ImportProblem(refused.reason))
                    aside.refuse(record, row, &report)
                    let others = records.filter { $0.place != record.place && !aside.stops($0) }
                    let again = refusals < Signer.resends ? [others] : ReadImport.byDevice(others)
                    open += again.filter { !$0.isEmpty }.map { ($0, refusals + 1) }
                    refusedBytes.append(bytes[place])
                case .failure(let error): failure = failure ?? error
                }
            }
            try carryFile?.save(carries, refused: refusedBytes.compactMap(\.self))
            if let failure { throw failure }
        }
    }
}
