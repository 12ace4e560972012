import Foundation
import Gateway
import Ledger
import LedgerSchema
import Primitives
import SwiftProtobuf
import Wire

extension MemberRoutes {
    /// The body of a dry run of steps, in bytes. Their JSON is several times as long as the group.
    static let stepsLimit: Int = 8 * LedgerLimits.groupBytes

    /// The events that unsigned steps would have, applied in a row.
    func dryRun(steps members: JSONMembers) async throws -> CanonicalJSON {
        let items: [CanonicalJSON] = try members.value("steps", "a list of steps", \.array)
        // One more than a group may have is enough for the ledger to refuse them.
        let steps: [UnsignedStep] = try items.prefix(LedgerLimits.groupSteps + 1).enumerated().map {
            try Self.step(JSONMembers($1, at: "#/steps/\($0)", names: ["body", "reads"]))
        }
        let results: [CanonicalJSON] = try await gateway.dryRun(steps: steps).map { receipt in
            ["events": .array(receipt.events.compactMap(\.event).map { CanonicalJSON($0) })]
        }
        return ["steps": .array(results)]
    }

    private static func step(_ members: JSONMembers) throws -> UnsignedStep {
        let body: ProtoTransactionBody = try members.value(
            "body", "a TransactionBody in Protobuf's JSON", message)
        guard members.has("reads") else { return UnsignedStep(body: body, reads: []) }
        let rows: [ReadRow] = try members.value("reads", "columns of reads, of one length") {
            (message($0) as ProtoReadColumns?)?.rows()
        }
        return UnsignedStep(body: body, reads: rows)
    }

    /// Nil unless the result can be encoded.
    private static func message<Value: Message>(_ json: CanonicalJSON) -> Value? {
        var options: JSONDecodingOptions = JSONDecodingOptions()
        options.messageDepthLimit = messageDepthLimit
        let value: Value? = try? Value(jsonUTF8Bytes: json.canonicalBytes, options: options)
        return value?.hasEnumsOf32Bits == true ? value : nil
    }
}
