import Foundation
import Ledger
import Primitives
import SwiftProtobuf
import Wire

typealias Action = ProtoTransactionBody.OneOf_Action

/// What the school and its partners ask for, and what must be there before.
extension School {
    static let preparationCount = 4

    private static let people: [(name: String, kind: ProtoAccountKind)] = [
        ("school", .developer), ("customer", .buyer), ("auditor", .auditor),
        ("careless auditor", .auditor), ("meters", .meteringOperator), ("registry", .registry),
    ]
    private static let vintage: UInt32 = 2022
    private static let registry = "PJM-GATS"
    private static let facility = "NJ-4711"

    /// Burning comes to its floor in the second month.
    private static let founded: UInt64 = 1_000_000 * unit
    private static let policy = ProtoRoutePolicy.with {
        $0 = .initial
        $0.floor = founded - 5 * unit
    }

    mutating func prepare(_ step: Int, _ view: Governor.View) throws {
        switch step {
        case 1:
            for (name, kind) in School.people {
                try expect(
                    .registerAccount(School.registration(name, kind)), by: World.keeper,
                    and: [name], view)
            }
        case 2: try prepareMarket(view)
        case 3:
            let action = ProtoOpenProject.with {
                $0.programme = School.programme
                $0.region = "US-NJ"
                $0.facility = School.facility
            }
            try expect(.openProject(action), by: "school", view)
        case 4:
            let (project, device) = (try project(view), try device(view))
            let action = ProtoAssignDevices.with {
                $0.project = project
                $0.from = 1_640_995_200
                $0.devices = [device]
            }
            try expect(.assignDevices(action), by: "school", view)
        default: return
        }
    }

    private mutating func prepareMarket(_ view: Governor.View) throws {
        for name in ["auditor", "careless auditor", "meters"] {
            let attestor = try account(name, view)
            let until = World.beginning / 1_000 + 300 * 86_400
            try expect(
                .setAttestor(.with { ($0.account, $0.until) = (attestor, until) }),
                by: World.keeper, view)
        }
        let (registrar, customer) = (try account("registry", view), try account("customer", view))
        let programme = ProtoProgramme.with {
            ($0.code, $0.title, $0.registry) = ("NJ-ADI", "New Jersey SREC-II", School.registry)
            ($0.country, $0.region) = ("USA", "US-NJ")
            $0.attested = true
            $0.priceMode = .fixed
            $0.cadence = .monthly
            $0.registrars = [registrar]
        }
        try expect(
            .setProgramme(.with { ($0.number, $0.programme) = (School.programme, programme) }),
            by: World.keeper, view)
        let share = ProtoUnitShare.with { ($0.account, $0.micro) = (customer, School.founded) }
        try expect(
            .setRoutePolicy(.with { ($0.policy, $0.units) = (School.policy, [share]) }),
            by: World.keeper, view)
        var roof = Workload.device("roof", "USA")
        roof.details.capacityWatts = 150_000
        try expect(.registerDevices(.with { $0.devices = [roof] }), by: "school", view)
    }

    static func registration(
        _ name: String, _ kind: ProtoAccountKind
    ) -> ProtoRegisterAccount {
        .with {
            $0.kind = kind
            $0.legalName = name
            $0.country = "USA"
            $0.keys = [
                .with {
                    $0.publicKey = Data(World.key(name).publicKey.bytes)
                    $0.roles = KeyRoles.all.rawValue
                }
            ]
        }
    }

    // MARK: What a node knows

    private func reference(_ key: StateKey, _ view: Governor.View) throws -> UInt64 {
        try view.state.message(ProtoReferenceValue.self, for: key)?.number ?? 0
    }

    func device(_ view: Governor.View) throws -> UInt64 {
        try reference(.externalID(Digest.sha256(Array("roof".utf8))), view)
    }

    private func project(_ view: Governor.View) throws -> UInt64 {
        let names = [School.registry, School.facility].map { RegistryName.normalized($0) + "\0" }
        let texts = Array(names.joined().utf8)
        return try reference(.facility(Digest.tagged(.facility, texts)), view)
    }

    /// Watt-hours.
    func issued(_ view: Governor.View) throws -> UInt64 {
        let id = SeriesID(project: PoolID(try project(view)), vintage: School.vintage)
        return try view.state.series(id)?.issuedWattHours ?? 0
    }

    func drecs(_ first: UInt64, _ last: UInt64, _ view: Governor.View) throws -> ProtoRange {
        var range = ProtoRange()
        (range.project, range.vintage) = (try project(view), School.vintage)
        (range.first, range.last) = (first, last)
        return range
    }

    // MARK: Actions

    func listing(_ range: ProtoRange, price: UInt64) -> Action {
        .offer(
            .with {
                $0.range = range
                $0.price = price * School.unit
                $0.least = 1
                $0.until = World.beginning / 1_000 + 30 * 86_400
            })
    }

    func purchase(_ offer: UInt64, _ units: UInt64) -> Action {
        .buy(.with { ($0.offer, $0.units, $0.atMost) = (offer, units, 1_000 * School.unit) })
    }

    func redemption(_ ranges: [ProtoRange]) -> Action {
        .redeem(
            .with {
                $0.ranges = ranges
                $0.beneficiary = "A customer"
                $0.location = "USA"
                $0.purpose = "Its electricity of a year"
                ($0.periodStart, $0.periodEnd) = (1_640_995_200, 1_672_531_200)
            })
    }

    func request(_ eac: UInt64, _ view: Governor.View) throws -> Action {
        let project = try project(view)
        return .requestCertificates(
            .with {
                ($0.project, $0.vintage, $0.first, $0.last) = (project, School.vintage, eac, eac)
                $0.programme = School.programme
            })
    }

    func answer(_ eac: UInt64, _ view: Governor.View) throws -> Action {
        let project = try project(view)
        return .anchorCertificates(
            .with {
                ($0.project, $0.vintage, $0.first, $0.last) = (project, School.vintage, eac, eac)
                ($0.block, $0.number, $0.issued) = ("NJ", 500 + eac, 1_672_531_200)
                $0.document = Data(Digest.sha256([1]).bytes)
            })
    }

    func retirement(_ eac: UInt64, _ view: Governor.View) throws -> Action {
        let project = try project(view)
        return .anchorRetirement(
            .with {
                ($0.project, $0.vintage, $0.first, $0.last) = (project, School.vintage, eac, eac)
                ($0.id, $0.retired) = ("R-\(eac)", 1_672_531_200)
                $0.document = Data(Digest.sha256([2]).bytes)
            })
    }
}
