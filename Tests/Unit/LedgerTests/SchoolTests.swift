import Foundation
import Ledger
import Primitives
import SampleNetworks
import SwiftProtobuf
import Testing
import Wire

/// L20 to L29, by a school's months.
struct SchoolTests {
    private static let may = School.month(5, 12_000_000)

    @Test("12 000 kWh become twelve EACs, four certificates and a sale, to the unit")
    func month() throws {
        var ledger = try School.network()
        let evidence = try ledger.attested(Self.may)
        #expect(try ledger.school.issuedWattHours == 0)
        let issued = try ledger.issue(evidence, Self.may)
        #expect(issued.receipt.events.last?.energyIssued.issues.first?.last == 12_000)
        try ledger.seal()
        try ledger.apply(School.request(1, 4), as: 3, by: "developer")
        try ledger.apply(School.anchor(1, 4, number: 501), as: 9, by: "registrar")
        let offer = try ledger.apply(
            School.offer(School.eacs(1, 2), price: 85), as: 3, by: "developer")
        try ledger.seal()
        try ledger.apply(School.buy(offer, 2), as: Inhabited.buyer, by: "buyer")
        try ledger.seal()
        #expect(try ledger.balance(Inhabited.buyer) == 26_600_000)
        #expect(try ledger.balance(3) == 166_600_000)
        #expect(try ledger.balance(1) == 499_999_803_400_000)
        let supply = try ledger.state.message(ProtoSupplyValue.self, for: .supply)
        #expect(supply?.burnt == 3_400_000)
        try ledger.apply(
            SampleNetwork.redeem([School.eacs(1, 2)]), as: Inhabited.buyer, by: "buyer")
        try ledger.apply(
            .anchorRetirement(
                .with {
                    ($0.project, $0.vintage, $0.first, $0.last) = (School.project, 2023, 1, 2)
                    $0.id = "R-1"
                    $0.retired = time("2023-06-15").rawValue
                    $0.document = hash("retirement")
                }), as: 9, by: "registrar")
        try ledger.seal()
        let series = try ledger.school
        #expect((series.redeemed, series.registryLocked, series.active) == (2_000, 2_000, 8_000))
    }

    @Test(
        "From rules 4 on a registry's retirement does not reach into another programme",
        arguments: [3, 4] as [UInt64])
    func twoProgrammes(rules: UInt64) throws {
        var ledger = try School.network(rules: rules)
        var programme = SampleNetwork.programme(in: "ZAF", registrar: School.registrar)
        programme.attested = false
        for number: UInt64 in 4...5 {
            programme.code = "ZA-\(number)"
            let action = ProtoSetProgramme.with { ($0.number, $0.programme) = (number, programme) }
            try ledger.apply(.setProgramme(action), as: 1, by: "initiative")
        }
        try ledger.seal(at: Timestamp(ledger.now.rawValue + 3_600))
        try ledger.submit(Reviewed.days("2023-05", 1...6, 500_000))
        for eac: UInt64 in 1...3 {
            let request = ProtoRequestCertificates.with {
                ($0.project, $0.vintage, $0.first, $0.last) = (101, 2023, eac, eac)
                $0.programme = eac < 3 ? 4 : 5
            }
            try ledger.apply(.requestCertificates(request), as: 3, by: "developer")
            try ledger.apply(
                School.anchor(eac, eac, number: eac) { $0.project = 101 }, as: 9, by: "registrar")
        }
        let refusals = try [3, 2].map { (last: UInt64) in
            let retirement = ProtoAnchorRetirement.with {
                ($0.project, $0.vintage, $0.first, $0.last) = (101, 2023, 1, last)
                ($0.id, $0.retired, $0.document) = ("R", time("2023-06-15").rawValue, hash("R"))
            }
            return try ledger.refusal(.anchorRetirement(retirement), as: 9, by: ["registrar"])?.code
        }
        let expected: [RefusalCode?] = rules < 4 ? [nil, .alreadySo] : [.certificateUnknown, nil]
        #expect(refusals == expected)
    }

    @Test("From rules 4 on a device leaves only its latest project", arguments: [3, 4] as [UInt64])
    func leaving(rules: UInt64) throws {
        var ledger = try School.network(rules: rules)
        try ledger.apply(School.open("NJ-2"), as: 3, by: "developer")
        let next = School.assign([School.device], to: School.project + 1, from: "2023-03-01")
        try ledger.apply(next, as: 3, by: "developer")
        let none = School.assign([School.device], to: 0, from: "2023-02-01")
        let expected: RefusalCode? = rules < 4 ? nil : .effectiveDateInvalid
        #expect(try ledger.refusal(none, as: 3, by: ["developer"])?.code == expected)
    }

    @Test(
        "From rules 4 on a device leaves no project with holes in a later year",
        arguments: [3, 4] as [UInt64])
    func leavingHoles(rules: UInt64) throws {
        var ledger = try School.network(rules: rules)
        // The holes are those of the project's other device, so this one may leave in any year.
        let other = SampleNetwork.device("gym") { $0.country = "USA" }
        try ledger.apply(SampleNetwork.devices([other]), as: 3, by: "developer")
        try ledger.apply(School.assign([4], from: "2022-01-01"), as: 3, by: "developer")
        let evidence = try ledger.attested(Self.may)
        try ledger.issue(evidence, Self.may)
        try ledger.revoke(evidence, as: School.auditor, by: "auditor")
        let none = School.assign([4], to: 0, from: "2022-06-01")
        let expected: RefusalCode? = rules < 4 ? nil : .holesOpen
        #expect(try ledger.refusal(none, as: 3, by: ["developer"])?.code == expected)
    }

    @Test("A revocation freezes what it stood for, and a correction thaws all but what was wrong")
    func revocation() throws {
        var ledger = try School.network()
        let evidence = try ledger.attested(Self.may)
        try ledger.issue(evidence, Self.may)
        try ledger.apply(School.request(1, 4), as: 3, by: "developer")
        try ledger.apply(School.anchor(1, 4, number: 501), as: 9, by: "registrar")
        try ledger.apply(
            SampleNetwork.trade([School.eacs(1, 2)], to: Inhabited.buyer), as: 3, by: "developer")
        try ledger.apply(
            SampleNetwork.redeem([School.eacs(1, 1)]), as: Inhabited.buyer, by: "buyer")
        try ledger.revoke(evidence, as: School.auditor, by: "auditor")
        try ledger.seal()
        #expect(try ledger.school.frozenWattHours == 12_000_000)
        func trade(_ first: UInt64, _ last: UInt64, as account: UInt64, by name: String) throws
            -> RefusalCode?
        {
            let range = SampleNetwork.range(first, last, project: School.project, vintage: 2023)
            return try ledger.refusal(
                SampleNetwork.trade([range], to: 4), as: account, by: [name])?.code
        }
        #expect(try trade(1_001, 2_000, as: Inhabited.buyer, by: "buyer") == .frozen)
        #expect(try trade(2_001, 3_000, as: 3, by: "developer") == .frozen)
        #expect(try trade(5_001, 5_001, as: 3, by: "developer") == .frozen)
        // The meter had counted 600 kWh too much.
        let right = School.month(5, 11_400_000)
        let corrected = try ledger.attested(right, correcting: evidence, Self.may)
        try ledger.issue(corrected, right)
        try ledger.seal()
        #expect(try ledger.school.frozenWattHours == 600_000)
        #expect(try trade(1_001, 2_000, as: Inhabited.buyer, by: "buyer") == nil)
        #expect(try trade(5_001, 11_400, as: 3, by: "developer") == nil)
        #expect(try trade(11_401, 11_401, as: 3, by: "developer") == .frozen)
        // April's energy fills the hole first.
        let april = School.month(4, 10_000_000)
        try ledger.issue(try ledger.attested(april), april)
        try ledger.seal()
        let series = try ledger.school
        #expect((series.issuedWattHours, series.frozenWattHours) == (21_400_000, 0))
    }

    @Test("Another auditor's word restores what one took back")
    func restored() throws {
        var ledger = try School.network()
        let evidence = try ledger.attested(Self.may)
        try ledger.issue(evidence, Self.may)
        try ledger.revoke(evidence, as: School.auditor, by: "auditor")
        try ledger.attest(evidence, as: School.secondAuditor, by: "second auditor")
        try ledger.issue(evidence, Self.may)
        try ledger.seal()
        #expect(try ledger.school.frozenWattHours == 0)
        #expect(try ledger.school.issuedWattHours == 12_000_000)
    }

    @Test("A banned attestor's word goes by the initiative")
    func ban() throws {
        var ledger = try School.network()
        let evidence = try ledger.attested(Self.may)
        try ledger.issue(evidence, Self.may)
        try ledger.list(School.auditor, banned: true)
        try ledger.revoke(evidence, as: 1, by: "initiative")
        try ledger.seal()
        #expect(try ledger.school.frozenWattHours == 12_000_000)
    }

    @Test("Before rules 7 frozen energy that its owner retires as wrong needs no evidence any more")
    func givenUp() throws {
        var ledger = try School.network(rules: 6)
        let evidence = try ledger.attested(Self.may)
        try ledger.issue(evidence, Self.may)
        try ledger.revoke(evidence, as: School.auditor, by: "auditor")
        let range = SampleNetwork.range(5_001, 6_000, project: School.project, vintage: 2023)
        try ledger.apply(SampleNetwork.retire([range], .correction), as: 3, by: "developer")
        try ledger.seal()
        let series = try ledger.school
        #expect((series.frozenWattHours, series.voidWattHours) == (11_000_000, 1_000_000))
        #expect(series.retired == 1_000)
    }

    @Test("What the registry retired first is retired here, and an offer of it ends")
    func retiredThere() throws {
        var ledger = try School.network()
        let evidence = try ledger.attested(Self.may)
        try ledger.issue(evidence, Self.may)
        try ledger.apply(School.request(1, 4), as: 3, by: "developer")
        try ledger.apply(School.anchor(1, 4, number: 501), as: 9, by: "registrar")
        let offer = try ledger.apply(
            School.offer(School.eacs(2, 4), price: 85), as: 3, by: "developer")
        try ledger.apply(
            .anchorRetirement(
                .with {
                    ($0.project, $0.vintage, $0.first, $0.last) = (School.project, 2023, 1, 2)
                    $0.id = "R-1"
                    $0.retired = time("2023-06-15").rawValue
                    $0.document = hash("retirement")
                }), as: 9, by: "registrar")
        try ledger.seal()
        #expect(try ledger.school.retired == 2_000)
        expectRefused(.offerUnknown) {
            try ledger.apply(School.buy(offer, 1), as: Inhabited.buyer, by: "buyer")
        }
    }

    @Test("A registry can refuse what lost its evidence after it was requested")
    func refusedFrozen() throws {
        var ledger = try School.network()
        let evidence = try ledger.attested(Self.may)
        try ledger.issue(evidence, Self.may)
        try ledger.apply(School.request(1, 4), as: 3, by: "developer")
        try ledger.revoke(evidence, as: School.auditor, by: "auditor")
        try ledger.apply(
            School.anchor(1, 4, number: 1) { $0.refused = true }, as: 9, by: "registrar")
        try ledger.seal()
        let series = try ledger.school
        #expect((series.active, series.registryLocked) == (12_000, 0))
    }

    @Test("A device does not outgrow its programme")
    func growth() throws {
        var ledger = try School.network()
        try ledger.apply(
            .setProgramme(
                .with {
                    $0.number = School.programme
                    $0.programme = School.adi
                    $0.programme.maxWatts = 160_000
                }), as: 1, by: "initiative")
        try ledger.seal(at: Timestamp(ledger.now.rawValue + 3_600))
        func grown(_ watts: UInt64) -> Action {
            .updateDevice(
                .with {
                    $0.device = School.device
                    $0.details = SampleNetwork.details {
                        ($0.country, $0.capacityWatts) = ("USA", watts)
                    }
                })
        }
        expectRefused(.notEligible) { try ledger.apply(grown(170_000), as: 3, by: "developer") }
        try ledger.apply(grown(160_000), as: 3, by: "developer")
    }

    @Test("A meter is replaced with an operator's signature, and no window goes across")
    func meter() throws {
        var ledger = try School.network()
        let first = [SampleNetwork.history(3, "2023-05-01", "2023-05-10", 3_000_000)]
        try ledger.attested(first)
        let replace = Action.replaceMeter(
            .with {
                $0.device = School.device
                $0.at = time("2023-05-15").rawValue
                $0.meterHash = hash("new meter")
                $0.firstCounter = 40
            })
        expectRefused(.handoverInvalid) { try ledger.apply(replace, as: 3, by: "developer") }
        try ledger.apply(replace, as: 3, by: "developer", "metering")
        expectRefused(.windowStraddlesHandover) {
            try ledger.attested([SampleNetwork.history(3, "2023-05-10", "2023-05-20", 3_000_000)])
        }
        try ledger.attested([
            SampleNetwork.history(3, "2023-05-10", "2023-05-15", 1_500_000),
            SampleNetwork.history(3, "2023-05-15", "2023-05-20", 1_500_000),
        ])
        try ledger.seal()
    }
}
