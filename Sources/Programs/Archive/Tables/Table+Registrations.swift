import FileFormats
import Foundation
import Ledger
import Primitives
import Wire

/// Accounts, devices and projects.
extension Table {
    private struct Account {
        let number: UInt64
        let status: ProtoAccountStatus
        var registration: ProtoRegisterAccount?
        var sponsor: UInt64?
    }

    private struct Revision {
        let number: UInt64
        let owner: UInt64
        let effective: UInt64
        let status: ProtoDeviceStatus
        var details: ProtoDeviceDetails?
        var newMeter: Data?
        var countsFrom: UInt64 = 0
        var predecessor: UInt64 = 0
    }

    private typealias Project = (
        event: ProtoProjectCreated, kind: ProtoProjectKind, opened: ProtoOpenProject?
    )

    private static let accountColumns: [Column<Account>] = [
        .number("account") { $0.number }, .word("status") { $0.status },
        .word("kind", isOptional: true) { $0.registration?.kind },
        .text("legal_name", isOptional: true) { $0.registration?.legalName },
        .text("country", isOptional: true) { $0.registration?.country },
        .number("sponsor", isOptional: true) { $0.sponsor },
    ]

    static let accounts: Table = Table("accounts", accountColumns) { entry in
        entry.events.compactMap { event in
            switch event {
            case .accountRegistered(let new):
                Account(
                    number: new.account, status: new.status,
                    registration: entry.body.registerAccount, sponsor: entry.body.account)
            case .accountStatusChanged(let change):
                Account(number: change.account, status: change.status)
            default: nil
            }
        }
    }

    /// The rows of ``accounts`` that precede the log.
    static func founders(in genesis: GenesisDocument) -> [ColumnValues] {
        let organisations: [GenesisDocument.Organisation?] =
            [genesis.initiative] + genesis.authorities.map(\.operatedBy)
        let rows: [Account] = zip([.initiative] + genesis.authorityAccounts, organisations)
            .compactMap { id, organisation in
                guard let organisation else { return nil }
                var facts: ProtoRegisterAccount = ProtoRegisterAccount()
                facts.kind = id == .initiative ? .initiative : .authority
                (facts.legalName, facts.country) = (
                    organisation.legalName, "\(organisation.country)"
                )
                return Account(number: id.rawValue, status: .active, registration: facts)
            }
        return values(of: rows, accountColumns, entry: -1)
    }

    static let devices: Table = Table(
        "devices",
        [
            Column<Revision>.number("device") { $0.number }, .number("owner") { $0.owner },
            .time("effective_time") { $0.effective }, .word("status") { $0.status },
            .text("meter_hash", isOptional: true) { row in
                (row.details?.meterHash ?? row.newMeter).map { Array($0).hex }
            },
            .word("kind", isOptional: true) { $0.details?.kind },
            .text("country", isOptional: true) { $0.details?.country },
            .number("capacity_watts", isOptional: true) { $0.details?.capacityWatts },
            .time("commissioned_time", isOptional: true) { $0.details?.commissioned },
            .word("grid", isOptional: true) { $0.details?.grid },
            .word("off_taker", isOptional: true) { $0.details?.offTaker },
            .word("source", isOptional: true) { $0.details?.source },
            .number("latitude_e2", isOptional: true) { $0.details?.latitudeE2 },
            .number("longitude_e2", isOptional: true) { $0.details?.longitudeE2 },
            .time("counts_from_time", isOptional: true) { $0.countsFrom },
            .number("predecessor", isOptional: true) { $0.predecessor > 0 ? $0.predecessor : nil },
        ], rows: { entry in entry.events.flatMap { revisions(by: $0, entry.body) } })

    private static func revisions(by event: ProtoEvent.OneOf_Event, _ body: ProtoTransactionBody)
        -> [Revision]
    {
        if case .devicesRegistered(let registered) = event {
            return body.registerDevices.devices.enumerated().map { position, new in
                Revision(
                    number: registered.first &+ UInt64(position), owner: body.account,
                    effective: new.details.commissioned, status: .active, details: new.details,
                    countsFrom: new.countsFrom, predecessor: new.succeeds)
            }
        }
        guard case .deviceChanged(let change) = event else { return [] }
        var row: Revision = Revision(
            number: change.device, owner: body.account, effective: change.effective,
            status: change.status)
        switch body.action {
        case .updateDevice(let action): row.details = action.details
        case .handOverMeter(let action): row.newMeter = action.meterHash
        case .replaceMeter(let action): row.newMeter = action.meterHash
        default: break
        }
        return [row]
    }

    static let projects: Table = Table(
        "projects",
        [
            Column<Project>.number("project") { $0.event.project },
            .number("owner") { $0.event.owner }, .text("country") { $0.event.country },
            .word("kind") { $0.kind },
            .number("programme", isOptional: true) { $0.opened?.programme },
            .text("region", isOptional: true) { $0.opened?.region },
            .text("facility", isOptional: true) { $0.opened?.facility },
        ]
    ) { entry in
        entry.events.compactMap { event -> Project? in
            guard case .projectCreated(let project) = event else { return nil }
            return switch entry.body.action {
            case .openProject(let action):
                (project, project.grade == .unspecified ? .attested : .default, action)
            case .registerDevices: (project, .default, nil)
            case .submitReads, .mint: (project, kind(ofGraded: project, entry), nil)
            default: (project, .reservation, nil)
            }
        }
    }

    /// A graded pool is created by its first energy, which says whether it is reserved.
    private static func kind(ofGraded pool: ProtoProjectCreated, _ entry: ArchiveEntry)
        -> ProtoProjectKind
    {
        for case .energyPlaced(let placed) in entry.events
        where placed.issues.contains(where: { $0.project == pool.project && $0.reservation > 0 }) {
            return .reservation
        }
        return .default
    }
}
