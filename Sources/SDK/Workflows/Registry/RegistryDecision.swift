import Client
import Foundation
package import LedgerSchema
package import Localization
package import Primitives
import SwiftProtobuf
import Wire

/// A registrar's record of what the registry did with some certificates.
package struct RegistryDecision: Equatable, Sendable {
    /// The decision, with the hash of the registry's document.
    package enum Outcome: Equatable, Sendable {
        case issued(firstNumber: UInt64, block: String, day: Timestamp, document: Digest)
        case refused
        case cancelled(document: Digest)
        case retired(id: String, day: Timestamp, document: Digest)
    }

    /// An outcome without its details.
    package enum Kind: String, Sendable {
        case issued, refused, cancelled, retired
    }

    package let range: DRECRange
    package let outcome: Outcome

    package init(_ range: DRECRange, _ outcome: Outcome) {
        self.range = range
        self.outcome = outcome
    }

    package init(
        _ kind: Kind, block: String, document: Digest?, parsing text: @escaping RequestText
    ) throws(InvalidRequest) {
        var reader = RequestReader(text)
        let range = reader.wholeCertificates()
        let day = [.refused, .cancelled].contains(kind) ? nil : reader.day(.day)
        if kind != .refused, document == nil {
            reader.invalid.problems[.document] = Phrase(
                "Choose the file that the registry gave you.")
        }
        var outcome: Outcome?
        switch kind {
        case .refused: outcome = .refused
        case .cancelled: outcome = document.map { .cancelled(document: $0) }
        case .issued:
            let number = reader.required(.serialNumber, Phrase("Enter a number, such as 501.")) {
                UInt64(decimal: $0.filter { !$0.isWhitespace }).flatMap { $0 > 0 ? $0 : nil }
            }
            guard let number, let day, let document else { break }
            outcome = .issued(firstNumber: number, block: block, day: day, document: document)
        case .retired:
            let id = reader.required(.retirementID, Phrase("Please fill this in.")) { $0 }
            guard let id, let day, let document else { break }
            outcome = .retired(id: id, day: day, document: document)
        }
        guard let range, let outcome else { throw reader.invalid }
        self.init(range, outcome)
    }

    fileprivate var day: Timestamp? {
        switch outcome {
        case .issued(_, _, let day, _), .retired(_, let day, _): day
        case .refused, .cancelled: nil
        }
    }

    /// A warning about a date before the vintage, which the registrar should confirm.
    package var doubt: Phrase? {
        guard let day, CivilDay(day).year < Int(range.series.vintage) else { return nil }
        return Phrase(
            "Check the date: it lies before {year}, the year of this energy.",
            ["year": String(range.series.vintage)])
    }
}

extension Trading {
    package func action(for decision: RegistryDecision) throws(InvalidRequest) -> AnyAction {
        // A day more, because the registry may be east of UTC.
        if let day = decision.day, day.rawValue > now.rawValue + Timestamp.secondsPerDay {
            throw InvalidRequest([.day: Phrase("{day} is in the future.", ["day": CivilDay(day)])])
        }
        let (series, eacs) = (decision.range.series, try decision.range.wholeCertificates())
        var anchor = ProtoAnchorCertificates()
        (anchor.project, anchor.vintage) = (series.project.rawValue, series.vintage)
        (anchor.first, anchor.last) = (eacs.lowerBound, eacs.upperBound)
        switch decision.outcome {
        case .refused: anchor.refused = true
        case .cancelled(let document):
            anchor.refused = true
            anchor.document = Data(document.bytes)
        case .issued(let number, let block, let day, let document):
            (anchor.number, anchor.block) = (number, block)
            (anchor.issued, anchor.document) = (day.rawValue, Data(document.bytes))
        case .retired(let id, let day, let document):
            return .anchorRetirement(
                .with {
                    ($0.project, $0.vintage) = (anchor.project, anchor.vintage)
                    ($0.first, $0.last) = (anchor.first, anchor.last)
                    ($0.id, $0.retired, $0.document) = (id, day.rawValue, Data(document.bytes))
                })
        }
        return .anchorCertificates(anchor)
    }

    /// The ledger would take the cancellation of a mere request as its refusal.
    package func requireIssuedIfCancelled(_ decision: RegistryDecision) async throws {
        guard case .cancelled = decision.outcome, let eacs = decision.range.eacs else { return }
        let first: String = decision.range.series.name(of: eacs.lowerBound...eacs.lowerBound)
        guard let range = DRECRange(first), let eac = try await client.find(.eac(range))
        else { return }
        let run: V1.Certificate? = eac.verified?.certificates.first
        guard run?.number == nil else { return }
        var sentences: [Phrase] = [
            run == nil
                ? Phrase("{range} has no registry number to cancel.", ["range": first])
                : Phrase("{range} is only requested. Record a refusal instead.", ["range": first])
        ]
        if let earlier = eac.verified?.cancellations?.first {
            sentences.append(
                Phrase(
                    "Its number {number} was already cancelled by entry {entry}.",
                    ["number": String(earlier.number), "entry": "\(earlier.entry)"]))
        }
        throw ClientFailure.refused(
            Phrase(sentences: sentences), advice: run == nil ? nil : "Use drec registry refuse.")
    }
}
