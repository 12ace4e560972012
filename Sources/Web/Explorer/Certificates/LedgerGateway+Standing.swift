import Gateway
import Ledger
import LedgerSchema
import Primitives
import Wire

extension LedgerGateway {
    /// The standing of the D-RECs that lie wholly in the energy of some attested readings.
    func standing(of record: AttestedSubmission) async throws -> [Standing.Part] {
        var parts: [Standing.Part] = []
        for place in record.value.standing {
            let first = DRECSerial((place.offset + WattHours.perDREC - 1) / WattHours.perDREC + 1)
            let last = DRECSerial((place.offset + place.length) / WattHours.perDREC)
            let series = SeriesID(project: PoolID(record.value.project), vintage: place.vintage)
            guard let range = DRECRange(series: series, first: first, last: last) else { continue }
            parts += try await standing(halving: range)
        }
        return parts
    }

    /// Halves a range that has too many lots for one query.
    private func standing(halving range: DRECRange) async throws -> [Standing.Part] {
        do {
            return Standing(of: range, in: try await lots(holding: range) ?? []).parts
        } catch is RangeTooWideError where range.count > 1 {
            var parts: [Standing.Part] = []
            for half in range.halves { parts += try await standing(halving: half) }
            return parts
        }
    }
}
