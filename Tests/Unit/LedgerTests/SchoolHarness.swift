import Foundation
import Ledger
import Primitives
import SampleNetworks
import SwiftProtobuf
import Wire

/// A school's roof in New Jersey, D3 of the developer's: its project is P104, its programme 3. A7
/// is an auditor, A8 a metering operator, A9 the registrar; A5 has 200 units of account.
enum School {
    static let auditor: UInt64 = 7
    static let metering: UInt64 = 8
    static let registrar: UInt64 = 9
    static let secondAuditor: UInt64 = 10
    static let device: UInt64 = 3
    static let project: UInt64 = 104
    static let programme: UInt64 = 3
    static let unit: UInt64 = 1_000_000

    /// Units of account that exist from the beginning, by account.
    static let units: [UInt64: UInt64] = [1: 499_999_800 * unit, Inhabited.buyer: 200 * unit]

    static func network(
        _ policy: ProtoRoutePolicy = .initial, rules: UInt64 = ParameterBounds.rules.upperBound
    ) throws -> LedgerHarness {
        var ledger = try Inhabited.network(rules: rules)
        for (name, kind) in [
            ("auditor", ProtoAccountKind.auditor), ("metering", .meteringOperator),
            ("registrar", .registry), ("second auditor", .auditor),
        ] {
            try ledger.apply(
                SampleNetwork.registration(name, kind), as: 1, by: "initiative", name)
        }
        for account in [auditor, metering, secondAuditor] { try ledger.list(account) }
        try ledger.apply(
            .setProgramme(
                .with {
                    $0.number = programme
                    $0.programme = adi
                }), as: 1, by: "initiative")
        try ledger.apply(
            .setRoutePolicy(
                .with {
                    $0.policy = policy
                    $0.units = units.sorted { $0.key < $1.key }.map { account, amount in
                        .with { ($0.account, $0.micro) = (account, amount) }
                    }
                }), as: 1, by: "initiative")
        try ledger.seal(at: Timestamp(ledger.now.rawValue + 3_600))
        try ledger.apply(
            SampleNetwork.devices([
                SampleNetwork.device("school") {
                    $0.country = "USA"
                    $0.capacityWatts = 150_000
                }
            ]), as: Inhabited.developer, by: "developer")
        try ledger.apply(open("NJ-1"), as: Inhabited.developer, by: "developer")
        try ledger.apply(assign([device], from: "2023-01-01"), as: 3, by: "developer")
        try ledger.seal()
        return ledger
    }

    static let adi = SampleNetwork.programme(in: "USA", region: "US-NJ", registrar: registrar)

    static func open(_ facility: String, region: String = "US-NJ") -> Action {
        .openProject(
            .with {
                $0.programme = programme
                $0.region = region
                $0.facility = facility
            })
    }

    static func assign(_ devices: [UInt64], to project: UInt64 = project, from: String) -> Action {
        .assignDevices(
            .with {
                $0.project = project
                $0.from = time(from).rawValue
                $0.devices = devices
            })
    }

    static func month(_ month: Int, _ wattHours: UInt64) -> [ReadRow] {
        let names = (month...month + 1).map { "2023-\($0 < 10 ? "0" : "")\($0)-01" }
        return [SampleNetwork.history(device, names[0], names[1], wattHours)]
    }

    static func eacs(_ first: UInt64, _ last: UInt64) -> ProtoRange {
        SampleNetwork.range(
            (first - 1) * 1_000 + 1, last * 1_000, project: project, vintage: 2023)
    }

    static func request(_ first: UInt64, _ last: UInt64) -> Action {
        .requestCertificates(
            .with {
                ($0.project, $0.vintage, $0.first, $0.last) = (project, 2023, first, last)
                $0.programme = programme
            })
    }

    static func anchor(
        _ first: UInt64, _ last: UInt64, number: UInt64,
        _ change: (inout ProtoAnchorCertificates) -> Void = { _ in }
    ) -> Action {
        .anchorCertificates(
            .with {
                ($0.project, $0.vintage, $0.first, $0.last) = (project, 2023, first, last)
                ($0.block, $0.number) = ("NJ 2023", number)
                $0.issued = time("2023-06-14").rawValue
                $0.document = hash("document")
                change(&$0)
            })
    }

    static func offer(_ range: ProtoRange, price: UInt64, least: UInt64 = 1) -> Action {
        .offer(
            .with {
                $0.range = range
                $0.price = price * unit
                $0.least = least
                $0.until = time("2023-12-31").rawValue
            })
    }

    static func buy(_ offer: AppliedTransaction, _ units: UInt64, atMost: UInt64 = 1_000) -> Action
    {
        .buy(
            .with {
                $0.offer = offer.index.rawValue
                $0.units = units
                $0.atMost = atMost * unit
            })
    }
}

extension LedgerHarness {
    mutating func list(_ account: UInt64, banned: Bool = false) throws {
        try apply(
            .setAttestor(
                .with {
                    $0.account = account
                    $0.until = banned ? 0 : now.rawValue + 300 * 86_400
                    $0.banned = banned
                }), as: 1, by: "initiative")
    }

    /// Evidence that an auditor and an operator have attested.
    @discardableResult
    mutating func attested(
        _ rows: [ReadRow], correcting: AppliedTransaction? = nil, _ old: [ReadRow] = []
    ) throws -> AppliedTransaction {
        let evidence = try apply(
            .submitEvidence(
                .with {
                    guard let correcting else { return }
                    $0.corrects = correcting.index.rawValue
                    $0.corrected = ProtoReadColumns(old)
                }), as: 3, by: "developer", reads: rows)
        try attest(evidence, as: School.auditor, by: "auditor")
        try attest(evidence, as: School.metering, by: "metering")
        return evidence
    }

    mutating func attest(
        _ evidence: AppliedTransaction, as account: UInt64, by name: String
    ) throws {
        try apply(
            .attest(
                .with {
                    $0.items = [
                        .with {
                            $0.verification = evidence.index.rawValue
                            $0.readsRoot = evidence.transaction.body.readsRoot
                        }
                    ]
                }), as: account, by: name)
    }

    /// By the buyer, who need not wait for the school.
    @discardableResult
    mutating func issue(
        _ evidence: AppliedTransaction, _ rows: [ReadRow]
    ) throws -> AppliedTransaction {
        try apply(
            .issue(.with { $0.verification = evidence.index.rawValue }), as: Inhabited.buyer,
            by: "buyer", reads: rows)
    }

    mutating func revoke(
        _ evidence: AppliedTransaction, _ attestor: UInt64 = School.auditor, as account: UInt64,
        by name: String
    ) throws {
        try apply(
            .revokeAttestation(
                .with {
                    $0.attestor = attestor
                    $0.verifications = [evidence.index.rawValue]
                    $0.reason = .dataMismatch
                }), as: account, by: name)
    }

    func balance(_ account: UInt64) throws -> UInt64 {
        try state.message(ProtoBalanceValue.self, for: .balance(AccountID(account)))?.micro ?? 0
    }

    var school: ProtoSeriesValue {
        get throws {
            try state.series(SeriesID(project: PoolID(School.project), vintage: 2023)) ?? .init()
        }
    }
}
