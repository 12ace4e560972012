package import Client
import Foundation
package import LedgerSchema
import Primitives
package import Wire
package import Workflows

/// A request in a form that can be stored, and carried out without its sender.
package struct StoredWork: Codable, Sendable {
    /// The requests that are no ``LedgerSchema/Procedure``. Their names are stored.
    package enum Kind: String, Sendable {
        case transfer, redemption, writeOff, reservation
    }

    private struct File: Codable {
        let name: String
        let bytes: Data
        let slot: String?
        let device: UInt64?

        var document: DocumentFile {
            var file: DocumentFile = .init(
                name: name, bytes: Array(bytes), slot: slot.flatMap(FileSlot.init))
            file.device = device.map { DeviceID($0) }
            return file
        }
    }

    package let name: String
    private var fields: [String: String] = [:]
    private let files: [File]
    /// The fingerprint of the consequences that the user has confirmed.
    private let seen: String?

    package init(
        _ procedure: Procedure, _ text: RequestText, files: [DocumentFile], seen: String? = nil
    ) {
        self.init(name: procedure.rawValue, text, files, seen)
    }

    package init(_ kind: Kind, _ text: RequestText, seen: String? = nil) {
        self.init(name: kind.rawValue, text, [], seen)
    }

    private init(name: String, _ text: RequestText, _ files: [DocumentFile], _ seen: String?) {
        self.name = name
        self.seen = seen
        self.files = files.map {
            File(
                name: $0.name, bytes: Data($0.bytes), slot: $0.slot?.rawValue,
                device: $0.device?.rawValue)
        }
        for field in RequestField.allCases { fields[field.rawValue] = text(field) }
    }

    /// A confirmation does not make it another request.
    var input: [UInt8] {
        let terms: [String: String] = fields.filter { $0.key != RequestField.confirmed.rawValue }
        let hashes: [CanonicalJSON] = files.map { .string(Digest.sha256(Array($0.bytes)).hex) }
        return CanonicalJSON.array([.object(terms.mapValues { .string($0) })] + hashes)
            .canonicalBytes
    }

    package var isMove: Bool { ![nil, .reservation].contains(Kind(rawValue: name)) }

    private func text(of field: RequestField) -> String? { fields[field.rawValue] }

    /// Carries out a procedure.
    package func perform(as request: OperationRequest, by business: Business) async throws
        -> Business.Outcome
    {
        guard let procedure = Procedure(rawValue: name) else { throw unknown }
        return try await business.perform(
            procedure, text, files: files.map(\.document), as: request
        ) { try $0.requireConfirmed(seen) }
    }

    /// Carries out a request of a ``Kind``.
    package func trade(as request: OperationRequest, by signer: Signer, channel: ProtoChannel)
        async throws -> FinishedOperation<Void>
    {
        // The D-RECs that a review has shown for an amount may be replaced by equal ones.
        let terms: RequestText = { $0 == .ranges && seen != nil ? nil : text(of: $0) }
        let shown: [DRECRange] = (text(of: .ranges) ?? "").split(separator: " ").compactMap {
            DRECRange($0)
        }
        func move(_ move: some MoveRequest) async throws -> FinishedOperation<Void> {
            try await move.run(as: request, by: signer, channel: channel, preferring: shown) {
                try $0.certificates.consequences.requireConfirmed(seen)
            }
        }
        switch Kind(rawValue: name) {
        case .transfer: return try await move(TransferRequest(parsing: terms))
        case .redemption: return try await move(RedemptionRequest(parsing: terms))
        case .writeOff: return try await move(WriteOffRequest(parsing: terms))
        case .reservation:
            let trading: Trading = .init(signer.account, signer.client)
            return try await signer.run(request, channel: channel) { plan in
                plan.add(try await trading.preview(ReservationRequest(parsing: text)).action)
            }
        case nil: throw unknown
        }
    }

    private var unknown: ClientFailure { .refused("this version has no request named \(name)") }
}
