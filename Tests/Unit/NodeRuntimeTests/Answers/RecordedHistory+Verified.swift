import Foundation
import Ledger
import NodeRuntime
import Primitives
import SampleNetworks
import Store
import SwiftProtobuf
import Wire

/// A school's month: evidence, certificates of a registry, a sale.
extension RecordedHistory {
    private static let auditor: UInt64 = 6
    private static let metering: UInt64 = 7
    private static let registrar: UInt64 = 8
    private static let device: UInt64 = 4
    private static let owner = "developer's heir"

    mutating func verify() throws {
        var parameters = Self.parameters
        parameters.rules = 3
        try apply(
            .setParameters(.with { $0.parameters = parameters }), as: Self.initiative,
            by: "initiative")
        try listPeople()
        let project = try openProject()
        let reads = [SampleNetwork.history(Self.device, "2023-05-01", "2023-06-01", 5_000_000)]
        let evidence = try apply(
            .submitEvidence(.init()), as: Self.developer, by: Self.owner, reads: reads)
        let item = ProtoAttestedReads.with {
            $0.verification = evidence
            $0.readsRoot = Data(Transaction.readsRoot(of: reads).bytes)
        }
        for (account, name) in [(Self.auditor, "second auditor"), (Self.metering, "metering")] {
            try apply(.attest(.with { $0.items = [item] }), as: account, by: name)
        }
        try apply(
            .issue(.with { $0.verification = evidence }), as: Self.buyer, by: "buyer", reads: reads)
        try certify(project)
        let offer = try sell(project)
        try apply(
            .revokeAttestation(
                .with {
                    $0.attestor = Self.auditor
                    $0.verifications = [evidence]
                    $0.reason = .clerical
                }), as: Self.auditor, by: "second auditor")
        parameters.rules = 6
        try apply(
            .setParameters(.with { $0.parameters = parameters }), as: Self.initiative,
            by: "initiative")
        let until = now + 60 * 86_400
        try apply(
            .extendOffer(.with { ($0.offer, $0.until) = (offer, until) }), as: Self.developer,
            by: Self.owner)
        try apply(
            .reduceOffer(.with { ($0.offer, $0.units) = (offer, 5) }), as: Self.developer,
            by: Self.owner)
    }

    private mutating func listPeople() throws {
        for (name, kind) in [
            ("second auditor", ProtoAccountKind.auditor), ("metering", .meteringOperator),
            ("registrar", .registry),
        ] {
            try apply(
                SampleNetwork.registration(name, kind), as: Self.initiative, by: "initiative", name)
        }
        for account in [Self.auditor, Self.metering] {
            let until = now + 300 * 86_400
            try apply(
                .setAttestor(.with { ($0.account, $0.until) = (account, until) }),
                as: Self.initiative, by: "initiative")
        }
        try apply(
            .setRoutePolicy(
                .with {
                    $0.policy = .initial
                    $0.units = [.with { ($0.account, $0.micro) = (1, 500_000_000) }]
                }), as: Self.initiative, by: "initiative")
        try apply(
            .transferUnits(.with { ($0.to, $0.micro) = (Self.buyer, 200_000_000) }),
            as: Self.initiative, by: "initiative")
        try apply(
            .setProgramme(
                .with {
                    $0.number = 3
                    $0.programme = .with {
                        ($0.code, $0.title, $0.registry) = ("NJ-ADI", "New Jersey", "PJM-GATS")
                        ($0.country, $0.region, $0.attested) = ("USA", "US-NJ", true)
                        ($0.priceMode, $0.cadence) = (.fixed, .monthly)
                        $0.registrars = [Self.registrar]
                    }
                }), as: Self.initiative, by: "initiative")
    }

    private mutating func openProject() throws -> UInt64 {
        try apply(
            SampleNetwork.devices([SampleNetwork.device("school") { $0.country = "USA" }]),
            as: Self.developer, by: Self.owner)
        try apply(
            .openProject(
                .with { ($0.programme, $0.region, $0.facility) = (3, "US-NJ", "NJ-1") }),
            as: Self.developer, by: Self.owner)
        let counters = try chain.store.readNow {
            try $0.message(ProtoCountersValue.self, for: .counters)
        }
        let project = (counters?.nextProject ?? 1) - 1
        try apply(
            .assignDevices(
                .with {
                    ($0.project, $0.devices) = (project, [Self.device])
                    $0.from = time("2023-01-01").rawValue
                }), as: Self.developer, by: Self.owner)
        try apply(
            .replaceMeter(
                .with {
                    ($0.device, $0.at) = (Self.device, time("2023-03-01").rawValue)
                    $0.meterHash = hash("the school's meter")
                }), as: Self.developer, by: Self.owner, "metering")
        return project
    }

    private mutating func certify(_ project: UInt64) throws {
        try apply(
            .requestCertificates(
                .with {
                    ($0.project, $0.vintage, $0.first, $0.last) = (project, 2023, 1, 3)
                    $0.programme = 3
                }), as: Self.developer, by: Self.owner)
        try apply(
            .anchorCertificates(
                .with {
                    ($0.project, $0.vintage, $0.first, $0.last) = (project, 2023, 1, 2)
                    ($0.block, $0.number) = ("NJ 2023", 501)
                    $0.issued = time("2023-06-10").rawValue
                    $0.document = hash("the registry's document")
                }), as: Self.registrar, by: "registrar")
        try apply(
            .anchorRetirement(
                .with {
                    ($0.project, $0.vintage, $0.first, $0.last) = (project, 2023, 2, 2)
                    ($0.id, $0.retired) = ("R-1", time("2023-06-11").rawValue)
                    $0.document = hash("the registry's retirement")
                }), as: Self.registrar, by: "registrar")
    }

    /// The registry does not issue the last one that was asked for.
    mutating func refuseCertificate() throws {
        try apply(
            .anchorCertificates(
                .with {
                    ($0.project, $0.vintage, $0.first, $0.last) = (104, 2023, 3, 3)
                    $0.refused = true
                }), as: Self.registrar, by: "registrar")
    }

    private mutating func sell(_ project: UInt64) throws -> UInt64 {
        let until = now + 30 * 86_400
        func offer(_ first: UInt64, _ last: UInt64) -> Action {
            .offer(
                .with {
                    $0.range = SampleNetwork.range(first, last, project: project, vintage: 2023)
                    ($0.price, $0.least, $0.until) = (85_000, 1, until)
                    $0.quote = .with { ($0.currency, $0.micro) = ("USD", 85_000) }
                })
        }
        let withdrawn = try apply(offer(4_001, 4_100), as: Self.developer, by: Self.owner)
        try apply(
            .withdrawOffer(.with { $0.offer = withdrawn }), as: Self.developer, by: Self.owner)
        let open = try apply(offer(4_001, 4_100), as: Self.developer, by: Self.owner)
        try apply(
            .buy(.with { ($0.offer, $0.units, $0.atMost) = (open, 10, 1_000_000) }),
            as: Self.buyer, by: "buyer")
        return open
    }
}
