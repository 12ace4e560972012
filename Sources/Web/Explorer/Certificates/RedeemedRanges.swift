import Gateway
import Ledger
import LedgerSchema
import Localization
import Markup
import Primitives
import Wire

/// The table of a redemption's ranges. The columns for registries' numbers and for faults appear
/// only if a range has any.
struct RedeemedRanges {
    let record: RedemptionRecord
    let certificates: [CertificateRecord]
    /// The names that registries know the projects by.
    var facilities: [PoolID: String] = [:]

    func table(_ gateway: any LedgerGateway) async throws -> HTML {
        let hasNumbers: Bool = !certificates.isEmpty
        let programmes: [ProgrammeRecord] = hasNumbers ? try await gateway.programmes() : []
        let hasFaults: Bool = !record.parts.faults.isEmpty
        var columns: [HTML.Column] = [.text(tr("D-RECs")), .number("kWh"), .number(tr("Vintage"))]
        if hasNumbers { columns.append(.text(tr("Registry’s serials"))) }
        if hasFaults { columns.append(.text(tr("Standing"))) }
        return HTML.table(
            tr("D-RECs redeemed"), columns,
            record.ranges.map { range in
                var row: [HTML] = [
                    HTML.link(range), HTML(Digits.grouped(range.count)),
                    HTML(String(range.series.vintage)),
                ]
                if hasNumbers { row.append(serials(of: range, programmes)) }
                if hasFaults { row.append(HTML.badge(record.standing(of: range).parts)) }
                return row
            })
    }

    private func serials(of range: DRECRange, _ programmes: [ProgrammeRecord]) -> HTML {
        let facility: String = facilities[range.series.project] ?? ""
        // A run that two ranges touch is there twice.
        var seen: Set<UInt64> = []
        return certificates.compactMap { run -> HTML? in
            guard let numbers = run.numbers(within: range), seen.insert(run.first).inserted
            else { return nil }
            let registry: String? =
                programmes.first { $0.number == run.value.programme }?.value.registry
            let names: [String] = [registry ?? "", run.value.block].filter { !$0.isEmpty }
            let state: HTML =
                run.retired.map {
                    tr("redeemed at the registry as {id}", ["id": HTML(user: $0.id)])
                } ?? tr("not yet redeemed at the registry")
            let notes: [HTML] = facility.isEmpty ? [state] : [HTML(user: facility), state]
            return (names.map { HTML(user: $0) } + [Words.serials(numbers)]).joined(by: ", ") + " "
                + .small(notes.joined(by: ", "))
        }.joined(by: "; ")
    }
}
