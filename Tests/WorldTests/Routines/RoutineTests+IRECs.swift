import Foundation
import Intake
import PortalCore
import Primitives
import Testing

extension TokenCaller {
    /// Posts to a route of an account, and expects a status.
    @discardableResult
    func act(_ route: String, _ body: [String: Any] = [:], status: UInt = 200) async throws
        -> [String: Any]
    {
        let reply = try await post("/v1/acting/\(route)", json: body)
        try #require(reply.status == status, "\(route): \(reply.body)")
        return try reply.json()
    }
}

/// Programs take a facility's energy to a sold I-REC.
extension RoutineTests {
    @Test func `tokens sell an I-REC, after a silent registrar was reminded`() async throws {
        try await TestMember.run { member in
            let programmes = URL(filePath: #filePath).appending(
                path: "../../../../Genesis/programmes.csv"
            ).standardized.path
            try await member.drec(
                "account register --kind registry --name registry --country KEN --new-key @A7.key",
                as: .initiative)
            try await member.drec(
                "programme set --only 1 --registrar A7", [programmes], as: .initiative)
            let owner = try await member.token(.owner)
            let buyer = try await member.token(.buyer)
            try await owner.act(
                "A2/pool-open",
                [
                    "facility": "ROOF", "devices": "roof", "ownAttributes": true, "notTraded": true,
                    "tradeAccount": "T-2",
                ])
            let papers = try await owner.act(
                "A2/document-send",
                ["to": "A6", "subject": "Roof", "note": "Deed", "devices": "roof"])
            try await member.drec(
                "review approve \(papers["number"] ?? 0) --from 2027-01-01", as: .auditor)
            try member.write(
                "device,start,end,wh\nroof,2027-09-01,2027-10-01,600000\n"
                    + "roof,2027-10-01,2027-11-01,1500000\n", to: "month.csv")
            try await member.drec("readings submit @month.csv --defer", as: .owner)
            try await owner.act("A2/readings-issue")
            let page = try await owner.act(
                "A2/page-publish",
                ["name": "Roof", "devices": "D1", "price": 20, "currency": "EUR", "consent": true])
            let order: [String: Any] = [
                "page": page["number"] ?? 0, "kilowattHours": 1_000, "irec": true,
                "billing": "Acme",
            ]
            let sale = try #require(try await buyer.act("A4/sale-request", order)["sale"] as? Int)
            #expect(try await buyer.act("A4/sale-request", order)["sale"] as? Int == sale)
            let series = try #require(
                try await member.items("/v1/lots?owner=A2").first?["range"] as? String
            ).split(separator: "-")[0]
            let unit = "EAC\(series.dropFirst(4))-2027-1"
            // The second MWh is of the same month, so the sale's page requests it too.
            let form = try await member.user(.owner).get("/my/sales/\(sale)").body
            #expect(form.contains("value=\"\(unit)..2\""))
            try await owner.act("A2/registry-request", status: 422)
            try await owner.act("A2/registry-request", ["certificates": unit])
            #expect(
                try await owner.get("/v1/acting/A2/registry-files/\(unit)").body.hasPrefix("PK"))
            try member.write("%PDF-1.7 answer", to: "answer.pdf")
            try await member.drec("registry done \(unit) --file @answer.pdf", as: .owner)
            _ = try await member.invite("initiative", by: member.signer(.initiative))
            for (days, notices) in [(15, 0), (16, 1)] {
                try await member.run(at: member.ago(-days).noon)
                #expect(
                    try await member.notices(.registrarSilent, of: .initiative).count == notices)
            }
            let record =
                """
                registry record \(unit) --number 501 --issued \(member.today) --document \
                @answer.pdf
                """
            try await member.clock.run(
                member.words(record, as: .auditor, port: member.running.port).map {
                    $0.replacing(/A6(\.key)?$/) { "A7\($0.1 ?? "")" }
                })
            let renewed = try #require(
                try await buyer.act("A4/sale-request", order)["sale"] as? Int)
            try await owner.act(
                "A2/sale-accept",
                ["sale": renewed, "invoiceNumber": "1", "address": "Kisumu", "bank": "KCB"])
            try await owner.act("A2/sale-deliver", ["sale": renewed])
            #expect(
                try await member.numbers(
                    "kilowattHours", in: "/v1/lots?owner=A4&status=registryLocked") == [1_000])
        }
    }
}
