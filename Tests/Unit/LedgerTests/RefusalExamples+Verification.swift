import Foundation
import Ledger
import Primitives
import SampleNetworks
import SwiftProtobuf
import Wire

extension RefusalExamples {
    private static let may = School.month(5, 12_000_000)

    /// Something that the school's network refuses.
    private static func school(
        _ body: @escaping @Sendable (inout LedgerHarness) throws -> Void
    ) -> Example {
        {
            $0 = try School.network()
            try body(&$0)
        }
    }

    /// The same where May's energy is issued; EAC 1 to 4 are certificates 501 to 504.
    private static func issued(
        _ body: @escaping @Sendable (inout LedgerHarness, AppliedTransaction) throws -> Void
    ) -> Example {
        school {
            let evidence = try $0.attested(may)
            try $0.issue(evidence, may)
            try $0.apply(School.request(1, 4), as: 3, by: "developer")
            try $0.apply(School.anchor(1, 4, number: 501), as: 9, by: "registrar")
            try body(&$0, evidence)
        }
    }

    private static func programme(_ change: (inout ProtoProgramme) -> Void) -> Action {
        .setProgramme(
            .with {
                $0.number = 9
                $0.programme = School.adi
                change(&$0.programme)
            })
    }

    private static func device(_ watts: UInt64) -> Action {
        SampleNetwork.devices([
            SampleNetwork.device("another \(watts)") {
                $0.country = "USA"
                $0.capacityWatts = watts
            }
        ])
    }

    static let verification: [RefusalCode: Example] = [
        .policyInvalid: school {
            try $0.apply(
                .setRoutePolicy(.with { $0.policy.auditors = 1 }), as: 1, by: "initiative")
        },
        .programmeInvalid: school {
            try $0.apply(programme { $0.region = "Jersey" }, as: 1, by: "initiative")
        },
        .programmeUnknown: school {
            try $0.apply(
                .openProject(.with { ($0.programme, $0.facility) = (77, "F") }), as: 3,
                by: "developer")
        },
        .programmeTakesNone: school {
            try $0.apply(programme { $0.priceMode = .deemed }, as: 1, by: "initiative")
            try $0.seal(at: Timestamp($0.now.rawValue + 60))
            try $0.apply(
                .openProject(
                    .with { ($0.programme, $0.region, $0.facility) = (9, "US-NJ", "F") }), as: 3,
                by: "developer")
        },
        .notEligible: school {
            try $0.apply(School.open("NJ-2", region: "US-PA"), as: 3, by: "developer")
        },
        .facilityInUse: school { try $0.apply(School.open("NJ-1"), as: 3, by: "developer") },
        .deviceAssigned: school { try $0.submit(may) },
        .windowOutsideAssignment: school {
            try $0.attested([SampleNetwork.history(1, "2023-05-01", "2023-05-02", 1_000)])
        },
        .windowStraddlesHandover: school {
            try $0.apply(
                .replaceMeter(
                    .with {
                        ($0.device, $0.at) = (School.device, time("2023-05-15").rawValue)
                        $0.meterHash = hash("new meter")
                    }), as: 3, by: "developer", "metering")
            try $0.attested(may)
        },
        .handoverInvalid: school {
            try $0.apply(
                .replaceMeter(
                    .with {
                        ($0.device, $0.at) = (School.device, time("2023-05-15").rawValue)
                        $0.meterHash = hash("new meter")
                    }), as: 3, by: "developer")
        },
        .holesOpen: issued {
            try $0.revoke($1, as: School.auditor, by: "auditor")
            try $0.apply(
                School.assign([School.device], to: 0, from: "2023-06-10"), as: 3, by: "developer")
        },
        .notAttestor: school {
            let evidence = try $0.attested(may)
            try $0.attest(evidence, as: School.registrar, by: "registrar")
        },
        .notIndependent: school {
            // The auditor may act for the developer.
            try $0.apply(
                .changeDelegation(
                    .with {
                        $0.delegate = School.auditor
                        $0.roles = KeyRoles.devices.rawValue
                    }), as: 3, by: "developer")
            try $0.attested(may)
        },
        .alreadyAttested: school {
            let evidence = try $0.attested(may)
            try $0.attest(evidence, as: School.auditor, by: "auditor")
        },
        .evidenceDiffers: school {
            let evidence = try $0.attested(may)
            try $0.apply(
                .attest(
                    .with {
                        $0.items = [
                            .with {
                                $0.verification = evidence.index.rawValue
                                $0.readsRoot = hash("other")
                            }
                        ]
                    }), as: School.secondAuditor, by: "second auditor")
        },
        .verificationUnknown: school {
            try $0.apply(
                .attest(.with { $0.items = [.with { $0.verification = 3 }] }), as: School.auditor,
                by: "auditor")
        },
        .quorumMissing: school {
            // Two auditors, no operator.
            let evidence = try $0.apply(
                .submitEvidence(.init()), as: 3, by: "developer", reads: may)
            try $0.attest(evidence, as: School.auditor, by: "auditor")
            try $0.attest(evidence, as: School.secondAuditor, by: "second auditor")
            try $0.issue(evidence, may)
        },
        .stands: issued { try $0.issue($1, may) },
        .corrected: issued {
            try $0.attested(may, correcting: $1, may)
            try $0.issue($1, may)
        },
        .tooLargeToCorrect: school {
            let start = time("2023-05-01").rawValue
            let rows = (0..<1_500).map { number in
                ReadRow(
                    device: DeviceID(School.device), start: Timestamp(start + UInt64(number) * 300),
                    end: Timestamp(start + UInt64(number + 1) * 300),
                    energy: WattHours(1_000_000_000_000 + UInt64(number)), kind: .history,
                    meterSignature: key("meter").sign(.read, []))
            }
            try $0.apply(.submitEvidence(.init()), as: 3, by: "developer", reads: rows)
        },
        .frozen: issued {
            try $0.revoke($1, as: School.auditor, by: "auditor")
            try $0.apply(
                SampleNetwork.trade([School.eacs(5, 5)], to: Inhabited.buyer), as: 3,
                by: "developer")
        },
    ]

    static let market: [RefusalCode: Example] = [
        .notWholeUnits: issued { ledger, _ in
            let range = SampleNetwork.range(1, 999, project: School.project, vintage: 2023)
            try ledger.apply(
                SampleNetwork.trade([range], to: Inhabited.buyer), as: 3, by: "developer")
        },
        .notIssuedYet: issued { ledger, _ in
            try ledger.apply(School.request(5, 6), as: 3, by: "developer")
            try ledger.apply(
                SampleNetwork.trade([School.eacs(5, 5)], to: Inhabited.buyer), as: 3,
                by: "developer")
        },
        .notRegistrar: issued { ledger, _ in
            try ledger.apply(School.request(5, 6), as: 3, by: "developer")
            try ledger.apply(
                School.anchor(5, 6, number: 601), as: School.auditor, by: "auditor")
        },
        .numberInUse: issued { ledger, _ in
            try ledger.apply(School.request(5, 6), as: 3, by: "developer")
            try ledger.apply(School.anchor(5, 6, number: 503), as: 9, by: "registrar")
        },
        .certificateUnknown: issued { ledger, _ in
            try ledger.apply(School.anchor(5, 6, number: 601), as: 9, by: "registrar")
        },
        .notOfferable: school {
            try $0.submit([SampleNetwork.history(1, "2021-12-17", "2021-12-18", 100_000)])
            try $0.apply(School.offer(SampleNetwork.range(1, 10), price: 1), as: 3, by: "developer")
        },
        .priceInvalid: issued { ledger, _ in
            try ledger.apply(School.offer(School.eacs(1, 2), price: 0), as: 3, by: "developer")
        },
        .offerUnknown: issued { ledger, evidence in
            try ledger.apply(School.buy(evidence, 1), as: Inhabited.buyer, by: "buyer")
        },
        .offerOver: issued { ledger, _ in
            let offer = try ledger.apply(
                School.offer(School.eacs(1, 2), price: 1), as: 3, by: "developer")
            try ledger.seal(at: time("2024-01-01"))
            try ledger.apply(School.buy(offer, 1), as: Inhabited.buyer, by: "buyer")
        },
        .quantityInvalid: issued { ledger, _ in
            let offer = try ledger.apply(
                School.offer(School.eacs(1, 2), price: 1, least: 2), as: 3, by: "developer")
            try ledger.apply(School.buy(offer, 1), as: Inhabited.buyer, by: "buyer")
        },
        .ownOffer: issued { ledger, _ in
            let offer = try ledger.apply(
                School.offer(School.eacs(1, 2), price: 1), as: 3, by: "developer")
            try ledger.apply(School.buy(offer, 1), as: 3, by: "developer")
        },
        .aboveLimit: issued { ledger, _ in
            let offer = try ledger.apply(
                School.offer(School.eacs(1, 2), price: 85), as: 3, by: "developer")
            try ledger.apply(
                School.buy(offer, 2, atMost: 173), as: Inhabited.buyer, by: "buyer")
        },
        .unitsMissing: issued { ledger, _ in
            let offer = try ledger.apply(
                School.offer(School.eacs(1, 4), price: 85), as: 3, by: "developer")
            try ledger.apply(School.buy(offer, 4), as: Inhabited.buyer, by: "buyer")
        },
        .unitsFounded: school {
            try $0.apply(
                .setRoutePolicy(
                    .with {
                        $0.policy = .initial
                        $0.units = [.with { ($0.account, $0.micro) = (1, 1) }]
                    }), as: 1, by: "initiative")
        },
    ]
}
