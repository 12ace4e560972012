import Foundation
import Ledger
import LedgerSchema
import Localization
import Primitives
import Wire

/// Only a registrar frees a serial, and each number or facility has one claim however it is spelled
/// (L31).
extension DoubleCountingGuard {
    func checkSerials(_ action: ProtoRetire) async throws {
        guard action.reason == .correction, try await hasOldRules() else { return }
        if let part = try await partsUnderSerials(action.ranges.compactMap(DRECRange.init)).first {
            throw underSerial(part)
        }
    }

    /// - Parameter reads: all rows of the entry.
    func checkSerials(_ action: ProtoWithdrawReads, _ reads: [ReadRow]) async throws {
        guard try await hasOldRules(),
            let entry = try await client.find(.entry(LogIndex(action.entry)))
        else { return }
        let placed = entry.events.all(V1.EnergyPlaced.self).flatMap(\.issues).compactMap {
            AxisPart($0.series, offset: $0.offsetWattHours, length: $0.wattHours)?.drecs
        }
        var withdrawn: [DeviceID: [ReadRow]] = [:]
        for row in action.rows.isEmpty ? Array(reads.indices) : action.rows.map({ Int($0) })
        where reads.indices.contains(row) {
            withdrawn[reads[row].device, default: []].append(reads[row])
        }
        let starts = withdrawn.mapValues { Set($0.map(\.start)) }
        let ends = withdrawn.mapValues { Set($0.map(\.end)) }
        for part in try await partsUnderSerials(placed) {
            // A share may be the first or last piece of a reading that was cut.
            let isTouched = try await EnergyShares(of: part, client).shares.contains {
                starts[$0.device]?.contains($0.start) == true
                    || ends[$0.device]?.contains($0.end) == true
            }
            if isTouched { throw underSerial(part) }
        }
    }

    private func underSerial(_ part: DRECRange) -> ClientFailure {
        refusal(
            .underSerial,
            Phrase(
                """
                It concerns {range}. A registrar must refuse the request first; \
                cancelling issued certificates needs rules 7.
                """, ["range": "\(part)"]))
    }

    /// The parts of ranges that were requested from a registry or issued by one.
    private func partsUnderSerials(_ ranges: [DRECRange]) async throws -> [DRECRange] {
        var parts: [DRECRange] = []
        for (series, ranges) in Dictionary(grouping: ranges, by: \.series).sorted(by: {
            $0.key < $1.key
        }) {
            for run in try await client.all(.certificates(series: series)) {
                parts += ranges.compactMap { $0.intersection(run.range) }
            }
        }
        return parts
    }

    func checkNumbers(_ action: ProtoAnchorCertificates) async throws {
        let (last, overflow) = action.number.addingReportingOverflow(action.last &- action.first)
        guard !action.refused, action.number > 0, action.first <= action.last, !overflow else {
            return
        }
        try await requireASCII(
            action.block, or: Phrase("The block must be ASCII, with a letter or a digit."))
        let series = SeriesID(project: PoolID(action.project), vintage: action.vintage)
        guard let request = try await client.run(holding: action.first, of: series),
            request.numbers == nil
        else { return }
        let registry = try await registry(of: request.programme)
        let (numbers, block) = (action.number...last, RegistryName.normalized(action.block))
        let others = try await client.runs(mayShare: numbers, block: block, registry: registry.name)
            .filter {
                $0.numbers?.overlaps(numbers) == true && registry.programmes.contains($0.programme)
            }
        if let other = others.first(where: { RegistryName.normalized($0.block) == block }) {
            throw refusal(.numberInUse, other.numbersSentence)
        }
        if let other = others.first(where: {
            RegistryName.normalized($0.block).isEmpty != block.isEmpty
        }) {
            let hint = Phrase(
                "The same number with and without a block is probably one certificate.")
            try doubt(Phrase(sentences: [other.numbersSentence, hint]))
        }
    }

    func checkFacility(_ action: ProtoOpenProject) async throws {
        // The ledger lets a sold plant's successor reopen its facility.
        guard action.successor == 0 else { return }
        try await requireASCII(
            action.facility, or: Phrase("The facility must be ASCII, with a letter or a digit."))
        let hash = PoolRecord.hash(ofFacility: action.facility)
        var projects = try await client.allIfSupported(.projects(facilityHash: hash))
        if projects == nil { projects = try await client.all(.projects(kind: .attested)) }
        let same = (projects ?? []).filter {
            PoolRecord.hash(ofFacility: $0.facility ?? "") == hash && $0.kind != .reservation
        }
        guard !same.isEmpty else { return }
        let sameRegistry = try await registry(of: action.programme).programmes
        if let other = same.first(where: { sameRegistry.contains($0.programme ?? 0) }) {
            throw refusal(
                .facilityInUse,
                Phrase(
                    "{project} has “{facility}”.",
                    ["project": "\(other.id)", "facility": PhraseValue.user(other.facility ?? "")]))
        }
    }

    private func requireASCII(_ name: String, or problem: Phrase) async throws {
        let isValid =
            name.utf8.allSatisfy { $0 < 128 }
            && (name.isEmpty || !RegistryName.normalized(name).isEmpty)
        guard !isValid, try await hasOldRules() else { return }
        throw refusal(.textInvalid, problem)
    }

    /// The normalized name of a programme's registry, and all programmes of that registry.
    private func registry(of programme: UInt64) async throws -> (
        name: String, programmes: Set<UInt64>
    ) {
        let registries = try await client.all(.programmes).map {
            (number: $0.number, name: RegistryName.normalized($0.registry))
        }
        let name = registries.first { $0.number == programme }?.name
        return (name ?? "", Set(registries.filter { $0.name == name }.map(\.number)))
    }
}
