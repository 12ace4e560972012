import Gateway
import Ledger
import LedgerSchema
import Localization
import Markup
import Primitives
import Wire

/// The grade of some D-RECs, and the signed records behind it.
struct EvidenceCards {
    /// A range can have the energy of a whole fleet.
    private static let devicesLoaded: Int = 50
    private static let grades: [ProtoGrade] = [.declared, .reviewed, .signed, .attested]

    private let record: ProvenanceRecord
    private let grade: ProtoGrade
    private let gateway: any LedgerGateway
    private var devices: [DeviceRecord] = []

    init(_ record: ProvenanceRecord, grade: ProtoGrade, _ gateway: any LedgerGateway) async throws {
        self.record = record
        self.grade = grade
        self.gateway = gateway
        for id in record.devices.prefix(Self.devicesLoaded) {
            if let device = try await gateway.device(id) { devices.append(device) }
        }
    }

    /// A link to the project, if all the devices are on one project page.
    func project() async throws -> HTML {
        let pages: [DeviceID: MarketListing.Page] =
            try await gateway.market?.pages(of: devices) ?? [:]
        guard record.isOriginComplete, pages.count == record.devices.count,
            Set(pages.values.map(\.path)).count == 1, let page = pages.values.first
        else { return .empty }
        return .link(page.path, HTML(user: page.presentation.name))
    }

    // MARK: The grade

    var ladder: HTML {
        let rungs: [HTML] = Self.grades.enumerated().map { index, one in
            let mark: HTML = one == grade ? tr("This energy") : one > grade ? tr("Not reached") : ""
            let current: HTML = one == grade ? " aria-current=\"step\"" : .empty
            return """
                <li\(current)><span class="rung"><span>\(index + 1)</span> \
                <span>\(mark)</span></span>
                <h3>\(HTML(one.phrase))</h3><p>\(Self.meaning(of: one))</p></li>

                """
        }
        let isFault: Bool = record.standing.parts.worst.isFault
        let note: HTML =
            isFault
            ? tr("This is the grade at issue. It does not make these certificates valid.")
            : tr("A grade shows who vouched for the energy. It cannot prove that the sun shone.")
        let style: HTML = isFault ? "ladder past" : "ladder"
        return .card(
            tr("How strong is the evidence?"), note: note, "<ol class=\"\(style)\">\(rungs)</ol>")
    }

    private static func meaning(of grade: ProtoGrade) -> HTML {
        switch grade {
        case .reviewed:
            tr("An independent reviewer approved the device. The readings are the owner’s word.")
        case .signed: tr("The device was approved, and its checked meter signed the readings.")
        case .attested: tr("Independent attestors compared the readings with their own.")
        case .declared, .unspecified, .UNRECOGNIZED:
            tr("The owner says so. No approval of the device covered the readings.")
        }
    }

    // MARK: Who vouched

    func vouchers(_ names: inout AccountNames) async throws -> HTML {
        var lines: [(name: HTML, value: HTML)] = []
        for (owner, own) in Dictionary(grouping: devices, by: \.value.owner).sorted(by: {
            $0.key < $1.key
        }) {
            lines += try await statements(of: AccountID(owner), about: own, &names)
        }
        if grade == .reviewed || grade == .signed { lines += try await approvals(&names) }
        let attested: HTML = try await DRECPage.evidence(record, &names)
        if !attested.isEmpty { lines.append((tr("Attestors"), attested)) }
        lines.append(
            (
                tr("Nobody checked"),
                tr(
                    "A project’s story and photos, or whether the energy is certified elsewhere."
                )
            ))
        let note: HTML =
            record.devices.count > Self.devicesLoaded
            ? tr(
                "For the first {shown} of {total} devices.",
                ["shown": Self.devicesLoaded, "total": record.devices.count]) : .empty
        return .card(tr("Who vouched, and for what"), note: note, .facts(lines))
    }

    private func statements(
        of owner: AccountID, about own: [DeviceRecord], _ names: inout AccountNames
    ) async throws -> [(name: HTML, value: HTML)] {
        let watts: UInt64 = own.reduce(0) { $0 + $1.value.details.capacityWatts }
        let declared: HTML = tr(
            "Declared {count} device with {capacity}, and its readings.",
            plural: "Declared {count} devices with {capacity}, and their readings.",
            count: own.count, ["capacity": Words.power(watts)])
        var lines: [(name: HTML, value: HTML)] = [
            (try await names.link(owner) + .small(tr("Owner")), declared)
        ]
        if let review = try await gateway.account(owner)?.oversight.review {
            lines.append(
                (
                    try await signer(of: review, &names),
                    tr("Checked the owner’s company papers.")
                        + .small(tr("That says nothing about its devices."))
                ))
        }
        return lines
    }

    /// The ledger keeps each device's latest approval only, which may be younger than the energy.
    private func approvals(_ names: inout AccountNames) async throws -> [(name: HTML, value: HTML)]
    {
        let reviews: [ProtoReviewValue] = devices.compactMap(\.oversight.review)
        var lines: [(name: HTML, value: HTML)] = []
        for (_, group) in Dictionary(grouping: reviews, by: \.reviewer).sorted(by: {
            $0.key < $1.key
        }) {
            guard let latest = group.max(by: { $0.time < $1.time }) else { continue }
            let approved: HTML = tr(
                "Gave the current approval of {count} device, on its papers.",
                plural: "Gave the current approval of {count} devices, on their papers.",
                count: group.count)
            let limit: HTML = .small(tr("An approval does not check single readings."))
            lines.append((try await signer(of: latest, &names), approved + limit))
        }
        guard reviews.count < devices.count else { return lines }
        let ended: HTML = tr(
            "{count} device was approved when its energy was issued, but is no longer.",
            plural:
                "{count} devices were approved when their energy was issued, but are no longer.",
            count: devices.count - reviews.count)
        return lines + [(tr("Approval"), ended)]
    }

    private func signer(of review: ProtoReviewValue, _ names: inout AccountNames) async throws
        -> HTML
    {
        try await names.link(AccountID(review.reviewer)) + .small(.date(Timestamp(review.time)))
    }
}
