package import LedgerSchema
import SwiftProtobuf
import Synchronization
package import Wire

/// An enumeration of the ledger that JSON has by the names of its cases. A case of a later version
/// is decoded as `UNRECOGNIZED`.
package protocol NamedCase: Labelled, Codable, URLValue {}

/// Case numbers by type and name, cached because names come from reflection.
private let caseNumbers = Mutex<[ObjectIdentifier: [String: Int]]>([:])

extension NamedCase {
    package init(from decoder: any Swift.Decoder) throws {
        // A node sends the number of a case that it does not know itself.
        let number = try (try? String(from: decoder)).map(Self.number) ?? Int(from: decoder)
        self = Self(rawValue: number) ?? Self()
    }

    package func encode(to encoder: any Encoder) throws { try urlText.encode(to: encoder) }

    package var isKnown: Bool { Self.allCases.contains(self) }

    private static func number(of name: String) -> Int {
        caseNumbers.withLock { known in
            let type = ObjectIdentifier(Self.self)
            if known[type] == nil {
                known[type] = .init(uniqueKeysWithValues: allCases.map { ("\($0)", $0.rawValue) })
            }
            return known[type]?[name] ?? -1
        }
    }
}

extension ProtoAccountKind: NamedCase {}
extension ProtoAccountStatus: NamedCase {}
extension ProtoAuthorityChangeStatus: NamedCase {}
extension ProtoCadence: NamedCase {}
extension ProtoCertificateStatus: NamedCase {}
extension ProtoChannel: NamedCase {}
extension ProtoDataSource: NamedCase {}
extension ProtoDeviceKind: NamedCase {}
extension ProtoDeviceStatus: NamedCase {}
extension ProtoDocumentKind: NamedCase {}
extension ProtoInspectionStatus: NamedCase {}
extension ProtoInspectionStep: NamedCase {}
extension ProtoProposalStatus: NamedCase {}
extension ProtoVisitOutcome: NamedCase {}
extension ProtoEvidenceStep: NamedCase {}
extension ProtoFrequency: NamedCase {}
extension ProtoGrade: NamedCase {}
extension ProtoGridConnection: NamedCase {}
extension ProtoLotStatus: NamedCase {}
extension ProtoLotsAction: NamedCase {}
extension ProtoOffTaker: NamedCase {}
extension ProtoPriceMode: NamedCase {}
extension ProtoProjectKind: NamedCase {}
extension ProtoReadKind: NamedCase {}
extension ProtoRecallStatus: NamedCase {}
extension ProtoRecallStep: NamedCase {}
extension ProtoRetirementReason: NamedCase {}
extension ProtoReviewStatus: NamedCase {}
extension ProtoRevocationReason: NamedCase {}
extension ProtoSaleStatus: NamedCase {}
extension ProtoSaleStep: NamedCase {}
extension ProtoSuspensionReason: NamedCase {}
extension ProtoVerdict: NamedCase {}
extension ProtoVoteKind: NamedCase {}

/// One of a set of words that later versions may extend. Responses declare it as optional: the
/// member is required, and nil is a word that this version does not know.
package protocol ExtensibleWord: RawRepresentable<String>, Codable, Sendable, URLValue {}

extension VerificationStatus: ExtensibleWord {}
extension GovernanceStatus: ExtensibleWord {}
extension FreezeRecord.Cause: ExtensibleWord {}
extension DoubleClaimRecord.Cause: ExtensibleWord {}

extension KeyedDecodingContainer {
    func decodeIfPresent<Word: ExtensibleWord>(_ type: Word.Type, forKey key: Key) throws -> Word? {
        Word(rawValue: try decode(String.self, forKey: key))
    }
}
extension ProtoRegistryStep: NamedCase {}
