import Foundation
import Ledger
import Primitives
import SampleNetworks
import SwiftProtobuf
import Testing
import Wire

/// L31.
struct SerialTests {
    private static func cancel(_ first: UInt64, _ last: UInt64, document: Data = hash("cancelled"))
        -> Action
    {
        .anchorCertificates(
            .with {
                ($0.project, $0.vintage, $0.first, $0.last) = (School.project, 2023, first, last)
                ($0.refused, $0.document) = (true, document)
            })
    }

    /// May is issued; EAC 1 to 4 are certificates 501 to 504, and 5 and 6 are requested.
    private func network(rules: UInt64 = 7) throws -> LedgerHarness {
        var ledger = try School.network(rules: rules)
        try ledger.issued(School.month(5, 12_000_000))
        try ledger.apply(School.request(1, 6), as: 3, by: "developer")
        try ledger.apply(School.anchor(1, 4, number: 501), as: 9, by: "registrar")
        return ledger
    }

    @Test("Certificates are not retired as a correction", arguments: [6, 7] as [UInt64])
    func retirement(rules: UInt64) throws {
        var ledger = try network(rules: rules)
        let codes = try [School.eacs(4, 4), School.eacs(7, 7)].map {
            try ledger.refusal(SampleNetwork.retire([$0], .correction), as: 3, by: ["developer"])?
                .code
        }
        #expect(codes == [rules < 7 ? nil : .underSerial, nil])
    }

    @Test(
        "A reading is withdrawn only after its certificates are cancelled, whose numbers stay used")
    func withdrawal() throws {
        var ledger = try School.network()
        var programme = SampleNetwork.programme(in: "ZAF", registrar: School.registrar)
        programme.attested = false
        try ledger.apply(
            .setProgramme(.with { ($0.number, $0.programme) = (4, programme) }), as: 1,
            by: "initiative")
        try ledger.seal(at: Timestamp(ledger.now.rawValue + 3_600))
        let rows = Reviewed.days("2023-05", 1...3, 400_000)
        let entry = try ledger.submit(rows)
        let request = ProtoRequestCertificates.with {
            ($0.project, $0.vintage, $0.first, $0.last, $0.programme) = (101, 2023, 1, 1, 4)
        }
        let anchor = School.anchor(1, 1, number: 7) { $0.project = 101 }
        try ledger.apply(.requestCertificates(request), as: 3, by: "developer")
        // The third day has only 200 kWh in the certificate.
        expectRefused(.underSerial) { try ledger.replace([(entry, [2])], by: [rows[2]]) }
        try ledger.apply(anchor, as: 9, by: "registrar")
        expectRefused(.underSerial) { try ledger.replace([(entry, [0])], by: [rows[0]]) }
        try ledger.apply(
            School.anchor(1, 1, number: 0) { ($0.project, $0.refused) = (101, true) }, as: 9,
            by: "registrar")
        try ledger.apply(.requestCertificates(request), as: 3, by: "developer")
        expectRefused(.numberInUse) { try ledger.apply(anchor, as: 9, by: "registrar") }
        try ledger.apply(
            School.anchor(1, 1, number: 0) { ($0.project, $0.refused) = (101, true) }, as: 9,
            by: "registrar")
        try ledger.replace([(entry, [])], by: rows)
        try ledger.seal()
    }

    @Test("A registrar cancels a whole run that one account holds unspent, with a document")
    func cancellation() throws {
        var ledger = try network()
        expectRefused(.certificateUnknown) {
            try ledger.apply(Self.cancel(1, 3), as: 9, by: "registrar")
        }
        expectRefused(.certificateUnknown) {
            try ledger.apply(Self.cancel(2, 4), as: 9, by: "registrar")
        }
        expectRefused(.commitmentInvalid) {
            try ledger.apply(Self.cancel(1, 4, document: Data()), as: 9, by: "registrar")
        }
        expectRefused(.notRegistrar) { try ledger.apply(Self.cancel(1, 4), as: 7, by: "auditor") }
        var (sold, redeemed) = (ledger, ledger)
        try sold.apply(SampleNetwork.trade([School.eacs(4, 4)], to: 5), as: 3, by: "developer")
        expectRefused(.notOwner) { try sold.apply(Self.cancel(1, 4), as: 9, by: "registrar") }
        try redeemed.apply(SampleNetwork.redeem([School.eacs(1, 4)]), as: 3, by: "developer")
        expectRefused(.spent) { try redeemed.apply(Self.cancel(1, 4), as: 9, by: "registrar") }
        let done = try ledger.apply(Self.cancel(1, 4), as: 9, by: "registrar")
        try ledger.seal()
        #expect(done.receipt.events.last?.certificatesMoved.status == .cancelled)
        #expect(try ledger.school.registryLocked == 2_000)
    }

    @Test("A run that older rules let be retired as a correction can be cancelled after the switch")
    func withdrawnRun() throws {
        var ledger = try network(rules: 6)
        try ledger.apply(
            SampleNetwork.retire([School.eacs(1, 4)], .correction), as: 3, by: "developer")
        expectRefused(.certificateUnknown) {
            try ledger.apply(Self.cancel(1, 4), as: 9, by: "registrar")
        }
        try ledger.switchRules()
        try ledger.apply(Self.cancel(1, 4), as: 9, by: "registrar")
        try ledger.seal()
        #expect(try ledger.school.retired == 4_000)
        // The number was stored under its exact spelling.
        expectRefused(.numberInUse) {
            try ledger.apply(School.anchor(5, 5, number: 501), as: 9, by: "registrar")
        }
    }

    @Test(
        "Another spelling is the same block, and the same facility",
        arguments: [
            ("nj 2023", "nj-1", RefusalCode.numberInUse, RefusalCode.facilityInUse),
            ("N.J./2023 ", " N J_1", .numberInUse, .facilityInUse),
            ("NJ\u{2011}2023", "ＮJ-1", .textInvalid, .textInvalid),
            ("-", "--", .textInvalid, .textInvalid),
        ])
    func spellings(block: String, facility: String, first: RefusalCode, second: RefusalCode) throws
    {
        var ledger = try network()
        expectRefused(first) {
            try ledger.apply(
                School.anchor(5, 5, number: 504) { $0.block = block }, as: 9, by: "registrar")
        }
        expectRefused(second) { try ledger.apply(School.open(facility), as: 3, by: "developer") }
        try ledger.apply(
            School.anchor(5, 5, number: 504) { $0.block = "NJ 2024" }, as: 9, by: "registrar")
    }
}
