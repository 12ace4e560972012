import Foundation
import Ledger
import Primitives
import SampleNetworks
import SwiftProtobuf
import Testing
import Wire

struct GenesisTests {
    private func text(_ document: GenesisDocument) -> String { document.json.canonicalText }

    @Test("a document survives writing and reading, and its hash is that of its canonical form")
    func roundTrip() throws {
        let document = LedgerHarness.document(yields: [
            GenesisDocument.CountryYield(
                country: try #require(CountryCode("IND")), kwhPerKwp: 1_500,
                monthFactorsPpm: Array(repeating: 1_000_000, count: 12), source: "a table")
        ])
        #expect(document.violation == nil)
        let bytes = document.json.canonicalBytes
        let read = try GenesisDocument(parsing: bytes)
        #expect(read == document && read.hash == document.hash)
        #expect(document.hash == Digest.sha256(bytes))
        #expect(try GenesisDocument(parsing: Array("\n ".utf8) + bytes + [0x0a]) == document)
    }

    @Test("the state after genesis is the document's")
    func state() throws {
        let state = LedgerHarness.document().state
        let kinds = state.changes.map(\.key.kind.name)
        #expect(
            kinds == ["counters", "account", "account", "key", "key", "parameters", "authorities"])
        let initiative = try #require(try state.account(.initiative))
        #expect(initiative.kind == .initiative && initiative.status == .active)
        #expect(try state.account(AccountID(2))?.kind == .authority)
        #expect(try state.parameters(at: Timestamp(0)) == GenesisDocument.localParameters)
        let set = try state.message(ProtoAuthoritySetValue.self, for: .authorities(Epoch(0)))
        #expect(set?.authorities.map(\.account) == [1, 2])
    }

    private func routes(
        _ change: (inout GenesisDocument.Routes) -> Void = { _ in }
    ) -> GenesisDocument {
        var routes = GenesisDocument.Routes()
        var programme = ProtoSetProgramme()
        programme.number = 3
        programme.programme.code = "NJ-ADI"
        programme.programme.title = "New Jersey"
        programme.programme.registry = "PJM-GATS"
        programme.programme.country = "USA"
        programme.programme.region = "US-NJ"
        programme.programme.attested = true
        programme.programme.priceMode = .fixed
        programme.programme.cadence = .monthly
        programme.programme.registrars = [2]
        routes.programmes = [programme]
        var share = ProtoUnitShare()
        (share.account, share.micro) = (1, 500_000_000_000_000)
        routes.units = [share]
        change(&routes)
        var document = LedgerHarness.document()
        document.parameters.rules = 3
        document.routes = routes
        return document
    }

    @Test("what a document says of verified energy holds from the first block on")
    func founded() throws {
        let document = routes()
        #expect(document.violation == nil)
        #expect(try GenesisDocument(parsing: document.json.canonicalBytes) == document)
        let state = document.state
        #expect(
            try state.programme(3, at: Timestamp(0)) == document.routes?.programmes[0].programme)
        #expect(try state.routePolicy(at: Timestamp(0)) == .initial)
        #expect(
            try state.message(ProtoBalanceValue.self, for: .balance(.initiative))?.micro
                == 500_000_000_000_000)
        #expect(try state.message(ProtoSupplyValue.self, for: .supply)?.burnt == 0)
        // Nothing else changes, and without routes the member is not there.
        var plain = document
        plain.routes = nil
        #expect(state.changes.count == plain.state.changes.count + 4)
        #expect(!text(plain).contains("routes") && plain.hash != document.hash)
    }

    @Test("routes are judged as the initiative's transactions are")
    func badRoutes() throws {
        let cases: [(String, (inout GenesisDocument.Routes) -> Void)] = [
            ("routes.policy", { $0.policy.auditors = 0 }),
            ("routes.policy", { $0.policy.treasury = 9 }),
            ("routes.programmes[0].number", { $0.programmes[0].number = 0 }),
            ("routes.programmes[0].region", { $0.programmes[0].programme.region = "NJ" }),
            ("routes.programmes[0].registrars", { $0.programmes[0].programme.registrars = [9] }),
            ("routes.programmes[1].number", { $0.programmes.append($0.programmes[0]) }),
            ("routes.units[0].account", { $0.units[0].account = 9 }),
            ("routes.units[0].micro", { $0.units[0].micro += 1 }),
        ]
        for (field, change) in cases {
            #expect(routes(change).violation?.field == field)
        }
        var early = routes()
        early.parameters.rules = 2
        #expect(early.violation?.field == "routes")
        let good = text(routes())
        for (old, new, field) in [
            (#""cadence":"monthly""#, #""cadence":"daily""#, "routes.programmes[0].cadence"),
            (#""floor":"#, #""roof":"#, "routes.policy.roof"),
            (#""registrars":[2]"#, #""registrars":["A2"]"#, "routes.programmes[0].registrars"),
            (#""routes":{"#, #""routes":{"more":1,"#, "routes.more"),
        ] {
            let changed = good[...].replacingFirst(old, with: new)
            #expect(changed != good)
            do {
                _ = try GenesisDocument(parsing: Array(changed.utf8))
                Issue.record("accepted: \(new)")
            } catch {
                #expect(error.field == field, "\(error)")
            }
        }
    }

    @Test("a document that is not strict is refused with the place")
    func bad() throws {
        let good = text(LedgerHarness.document())
        let cases: [(String, String, String)] = [
            (#""format":"drec-genesis-1""#, #""format":"drec-genesis-2""#, "format"),
            (#""name":"test""#, #""name":"Test""#, "name"),
            (#""name":"test""#, #""name":"""#, "name"),
            (#""name":"test""#, #""name":"test","extra":1"#, "extra"),
            (#","name":"test""#, "", "name"),
            (#""founded":1514764800"#, #""founded":-1"#, "founded"),
            (#""founded":1514764800"#, #""founded":"x""#, "founded"),
            (#""founded":1514764800"#, #""founded":253402300800"#, "founded"),
            (#""founded":1514764800"#, #""founded":1.5"#, ""),
            (#""scalerPpm":1200000"#, #""scalerPpm":0"#, "parameters.scaler_ppm"),
            (#""scalerPpm":1200000,"#, "", "parameters.scalerPpm"),
            (#""scalerPpm":1200000"#, #""scalerPpm":1200000,"x":1"#, "parameters.x"),
            (#""country":"CHE""#, #""country":"che""#, "initiative.country"),
            (#""roles":31"#, #""roles":0"#, "initiative.keys[0].roles"),
            (#""roles":31"#, #""roles":32"#, "initiative.keys[0].roles"),
            (#""roles":31"#, #""roles":30"#, "initiative.keys"),
            (#""legalName":"initiative""#, #""legalName":"""#, "initiative.legalName"),
            (#""name":"south""#, #""name":"north""#, "authorities"),
            (
                #""name":"south","operatedBy":{"#, #""name":"south","operated":{"#,
                "authorities[1].operated"
            ),
            (
                key("south vote").publicKey.hex, key("north vote").publicKey.hex,
                "authorities[1].voteKey"
            ),
            (key("north tls").publicKey.hex, "00", "authorities[0].tlsKey"),
            (
                key("north log").publicKey.hex, String(repeating: "0", count: 64),
                "authorities[0].logKey"
            ),
            (#""yields":[]"#, #""yields":{}"#, "yields"),
            (
                #""yields":[]"#,
                #""yields":[{"country":"IND","kwhPerKwp":0,"monthFactorsPpm":[],"source":"x"}]"#,
                "yields[0].kwh_per_kwp"
            ),
            (
                #""yields":[]"#,
                #""yields":[{"country":"IND","kwhPerKwp":9,"monthFactorsPpm":[1],"source":"x"}]"#,
                "yields[0].month_factors_ppm"
            ),
        ]
        for (old, new, field) in cases {
            var order = good
            if field.hasPrefix("initiative"), let start = good.range(of: #""initiative""#) {
                // Only the initiative's own member.
                order.replaceSubrange(
                    start.lowerBound...,
                    with: good[start.lowerBound...].replacingFirst(old, with: new))
            } else {
                order = good[...].replacingFirst(old, with: new)
            }
            #expect(order != good, "\(old)")
            do {
                _ = try GenesisDocument(parsing: Array(order.utf8))
                Issue.record("accepted: \(new)")
            } catch {
                #expect(error.field == field, "\(error)")
            }
        }
        #expect(throws: GenesisError.self) {
            try GenesisDocument(parsing: [UInt8](repeating: 0x20, count: 1_024 * 1_024 + 1))
        }
    }
}

extension Substring {
    fileprivate func replacingFirst(_ text: String, with other: String) -> String {
        guard let range = range(of: text) else { return String(self) }
        return String(self[..<range.lowerBound]) + other + String(self[range.upperBound...])
    }
}
