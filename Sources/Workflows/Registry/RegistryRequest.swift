package import Catalogue
import Client
import Localization
package import Primitives
import SwiftProtobuf
import Wire

/// An owner's request that a registry issue certificates for whole MWh.
package struct RegistryRequest: Equatable, Sendable {
    package let range: DRECRange
    package let programme: UInt64

    package init(_ range: DRECRange, programme: UInt64) {
        self.range = range
        self.programme = programme
    }

    package init(parsing text: @escaping RequestText) throws(InvalidRequest) {
        var reader = RequestReader(text)
        let range = reader.wholeCertificates()
        let programme = reader.required(.programme, Phrase("Choose a programme.")) {
            UInt64(decimal: $0)
        }
        guard let range, let programme else { throw reader.invalid }
        self.init(range, programme: programme)
    }
}

extension Trading {
    package func action(for request: RegistryRequest) async throws -> AnyAction {
        let (series, eacs) = (request.range.series, try request.range.wholeCertificates())
        try await client.requireUsable([request.range])
        return .requestCertificates(
            .with {
                ($0.project, $0.vintage) = (series.project.rawValue, series.vintage)
                ($0.first, $0.last) = (eacs.lowerBound, eacs.upperBound)
                $0.programme = request.programme
            })
    }
}

private let notWhole = Phrase("Enter whole certificates, such as EAC104-2026-1..4.")

extension DRECRange {
    func wholeCertificates() throws(InvalidRequest) -> ClosedRange<UInt64> {
        guard let eacs else { throw InvalidRequest([.ranges: notWhole]) }
        return eacs
    }
}

extension RequestReader {
    mutating func wholeCertificates() -> DRECRange? {
        required(.ranges, notWhole) { text in
            DRECRange(text.filter { !$0.isWhitespace }).flatMap { $0.eacs == nil ? nil : $0 }
        }
    }
}
