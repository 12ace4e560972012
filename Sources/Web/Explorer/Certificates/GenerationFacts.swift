import Gateway
import Ledger
import LedgerSchema
import Localization
import Markup
import Primitives
import Verifier
import Wire

/// The devices and the days that a statement's energy is from.
struct GenerationFacts {
    let devices: [HTML]
    let period: HTML

    /// All that the node knows.
    init(
        of record: RedemptionRecord, _ generation: GenerationSummary, in countries: [String],
        _ gateway: any LedgerGateway
    ) async throws {
        var described: [HTML] = []
        for id in generation.devices.prefix(RedemptionPage.shownDevices) {
            guard let details = try await gateway.device(id)?.value.details else { continue }
            described.append(Self.description(of: id, details))
        }
        described = Self.counting(described, of: generation.devices.count)
        guard generation.isComplete else {
            devices = described + [tr("Devices of older readings are not known here")]
            period = tr("Before the history that this node holds")
            return
        }
        devices = described
        let days: HTML = generation.period.map { Self.days($0, in: countries) } ?? .empty
        let isFrozen: Bool = record.parts.worst == .frozen && !record.parts.areRecalled
        period =
            isFrozen && !days.isEmpty ? tr("{days}, without frozen energy", ["days": days]) : days
    }

    /// Only what a statement's proofs show.
    init(of statement: ProofStatement, _ further: FurtherProofs, in countries: [String]) {
        guard let seconds = statement.generationPeriod else {
            devices = []
            period = .empty
            return
        }
        let window: Range<Timestamp> = Timestamp(seconds.lowerBound)..<Timestamp(seconds.upperBound)
        let described: [HTML] = further.devices.compactMap { revisions in
            let last: DeviceRevision? = revisions.last { $0.effective < window.upperBound }
            return (last ?? revisions.first).map { Self.description(of: $0.device, $0.details) }
        }
        devices = Self.counting(described, of: statement.sourceDevices.count)
        period = Self.days(window, in: countries)
    }

    private static func days(_ window: Range<Timestamp>, in countries: [String]) -> HTML {
        HTML(Words.localDays(from: window.lowerBound, to: window.upperBound, in: countries))
    }

    /// A device in the words of an auditor's form.
    private static func description(of id: DeviceID, _ details: ProtoDeviceDetails) -> HTML {
        let offTaker: String = details.offTaker == .notStated ? "" : details.offTaker.label
        let device: HTML = offTaker.isEmpty ? details.summary : "\(details.summary) (\(offTaker))"
        let day: String = Language.current.longDay(CivilDay(Timestamp(details.commissioned)))
        return tr(
            "{device}, commissioned {day} ({id})",
            ["device": device, "day": day, "id": HTML.link(id)])
    }

    private static func counting(_ described: [HTML], of total: Int) -> [HTML] {
        let more: Int = total - described.count
        guard more > 0, !described.isEmpty else { return described }
        return described + [tr("and {more} more, {total} in all", ["more": more, "total": total])]
    }
}
