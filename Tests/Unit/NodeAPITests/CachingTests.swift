import HTTPTypes
import Hummingbird
import NodeAPI
import Primitives
import Testing
import Verifier

/// How long each answer of the public port may be kept, by route; no route may be missing.
@Suite struct CachingTests {
    private static let forEver = "public, max-age=31536000, immutable"
    private static let askAgain = "public, no-cache"
    private static let forAMoment = "public, max-age=2"
    private static let never = "no-store"

    /// An example of each route, by the route.
    private static let table: [String: (path: String, expected: String)] = {
        let hash = { SampleRecords.digest($0) }
        var table = [
            // What a hash names.
            "/v1/transactions/{id}": ("/v1/transactions/\(hash(0x10))", forEver),
            "/v1/transactions/{id}/bytes": ("/v1/transactions/\(hash(0x10))/bytes", forEver),
            // Final in this network; another one may be founded at the same address.
            "/log/tile/**": ("/log/tile/0/000.p/3", askAgain),
            "/log/entry/**": ("/log/entry/000.transaction", askAgain),
            "/v1/genesis": ("/v1/genesis", askAgain),
            "/v1/blocks/{id}": ("/v1/blocks/1", askAgain),
            "/v1/entries/{id}": ("/v1/entries/0", askAgain),
            "/v1/redemptions/{id}": ("/v1/redemptions/2", askAgain),
            // It can be erased.
            "/v1/pages/{id}/photo": ("/v1/pages/12/photo", askAgain),
            // Of the moment.
            "/v1/events": ("/v1/events", never), "/livez": ("/livez", never),
            "/readyz": ("/readyz", never), "/metrics": ("/metrics", never),
        ]
        for path in [
            "/openapi.json", "/v1/status", "/v1/totals", "/v1/blocks", "/v1/transactions",
            "/v1/accounts", "/v1/devices", "/v1/projects", "/v1/lots", "/v1/redemptions",
            "/v1/retirements", "/v1/reservations", "/v1/reviews", "/v1/statistics",
            "/v1/statistics/months",
            "/v1/statistics/countries",
            "/v1/parameters", "/v1/yields", "/v1/evidence", "/v1/authorities",
            "/v1/authority-changes", "/v1/double-votes", "/v1/authority-joins", "/log/checkpoint",
        ] {
            table[path] = (path, forAMoment)
        }
        table["/v1/search"] = ("/v1/search?q=A1", forAMoment)
        table["/v1/names"] = ("/v1/names?q=A", forAMoment)
        table["/v1/reservations/{id}"] = ("/v1/reservations/7", forAMoment)
        table["/v1/selection"] = ("/v1/selection?country=KEN", forAMoment)
        table["/v1/accounts/{id}/matching"] = ("/v1/accounts/A2/matching", forAMoment)
        for part in ["totals", "clients", "fleet", "supply"] {
            table["/v1/accounts/{id}/\(part)"] = ("/v1/accounts/A2/\(part)", forAMoment)
        }
        table["/v1/verifications/{id}"] = ("/v1/verifications/9", forAMoment)
        table["/v1/offers/{id}"] = ("/v1/offers/11", forAMoment)
        table["/v1/offers/{id}/quote"] = ("/v1/offers/11/quote?units=2", forAMoment)
        table["/v1/eacs/{id}"] = ("/v1/eacs/EAC101-2021-1", forAMoment)
        table["/v1/accounts/{id}/balance"] = ("/v1/accounts/A2/balance", forAMoment)
        for list in [
            "verifications", "attestors", "offers", "eacs", "programmes", "policies", "doubles",
            "market", "sales", "documents", "threads", "recalls", "inspections", "proposals",
        ] {
            table["/v1/\(list)"] = ("/v1/\(list)", forAMoment)
        }
        table["/v1/recalls/{id}"] = ("/v1/recalls/14", forAMoment)
        table["/v1/recalls/{id}/holders"] = ("/v1/recalls/14/holders", forAMoment)
        table["/v1/inspections/{id}"] = ("/v1/inspections/15", forAMoment)
        table["/v1/inspections/{id}/visits"] = ("/v1/inspections/15/visits", forAMoment)
        table["/v1/proposals/{id}"] = ("/v1/proposals/3", forAMoment)
        table["/v1/inspected-energy"] = ("/v1/inspected-energy?ranges=DREC101-2021-1", forAMoment)
        table["/v1/suspended-devices"] = ("/v1/suspended-devices?devices=D1", forAMoment)
        table["/v1/replacements"] = ("/v1/replacements?producer=A2", forAMoment)
        table["/v1/recall-plan"] = ("/v1/recall-plan?devices=D1", forAMoment)
        table["/v1/registry-tasks"] = ("/v1/registry-tasks", forAMoment)
        table["/v1/reviews/{id}"] = ("/v1/reviews/8", forAMoment)
        for (kind, id) in [
            ("accounts", "A2"), ("devices", "D1"), ("projects", "P101"),
            ("drecs", "DREC101-2021-4"), ("documents", "12"), ("pages", "12"), ("sales", "13"),
        ] {
            table["/v1/\(kind)/{id}"] = ("/v1/\(kind)/\(id)", forAMoment)
        }
        for (kind, id, parts) in [
            ("accounts", "A2", ["devices", "lots", "delegations", "transactions", "proof"]),
            ("devices", "D1", ["months", "revisions", "reads", "reservations", "proof"]),
            ("drecs", "DREC101-2021-4", ["provenance", "periods", "proof"]),
            ("redemptions", "2", ["proof"]),
            ("reservations", "7", ["months", "devices", "deliveries", "waiting"]),
        ] {
            for part in parts {
                table["/v1/\(kind)/{id}/\(part)"] = ("/v1/\(kind)/\(id)/\(part)", forAMoment)
            }
        }
        table["/v1/entries/{id}/reads"] = ("/v1/entries/0/reads", forAMoment)
        table["/v1/proofs/{id}"] = ("/v1/proofs/D1", forAMoment)
        table["/v1/read-summaries"] = ("/v1/read-summaries?ids=0", forAMoment)
        table["/v1/keys"] = ("/v1/keys?ids=\(hash(0x44))", forAMoment)
        table["/v1/keys/{id}"] = ("/v1/keys/\(hash(0x44))", forAMoment)
        table["/v1/keys/{id}/operations/{operation}"] = (
            "/v1/keys/\(hash(0x44))/operations/\(String(repeating: "a", count: 32))", "no-store"
        )
        table["/v1/evidence/{id}"] = ("/v1/evidence/0", forAMoment)
        table["/v1/authority-changes/{id}"] = ("/v1/authority-changes/9", forAMoment)
        return table
    }()

    @Test func `every route is in the table`() {
        let routes = routeNames(for: .everyone, gateway: SampleGateway())
            .map { String($0.dropFirst("GET ".count)) }
        #expect(Set(routes) == Set(CachingTests.table.keys))
    }

    private static let withProof = {
        var gateway = SampleGateway()
        gateway.proofFile = .sample
        return makeRouter(
            for: .everyone, gateway: gateway, metrics: { "drec_height 2\n" }, report: { _ in }
        ).buildResponder()
    }()

    @Test(arguments: CachingTests.table.keys.sorted())
    func `an answer says how long it may be kept`(route: String) async throws {
        let (path, expected) = try #require(CachingTests.table[route])
        let seen = try await ask(path, of: Self.withProof)
        #expect(seen.status == 200, "\(path): \(seen.text)")
        #expect(seen.headers[.cacheControl] == expected)
        guard route != "/v1/events" else { return }
        let tag = try #require(seen.headers[.eTag])
        #expect(tag.hasPrefix("\"") && tag.hasSuffix("\"") && tag.utf8.count > 20)
        let again = try await ask(path, of: Self.withProof, headers: [.ifNoneMatch: tag])
        #expect(again.status == 304 && again.bytes.isEmpty)
        #expect(again.headers[.eTag] == tag && again.headers[.cacheControl] == expected)
        for known in ["W/\(tag)", "*", " * ", "\"0\", \(tag)", "\"a,b\",,\tW/\(tag) , \"0\""] {
            let other = try await ask(path, of: Self.withProof, headers: [.ifNoneMatch: known])
            #expect(other.status == 304, "\(known)")
        }
        for stale in [
            "\"0\"", String(tag.dropLast()), "W/\"0\"", "", ",", "\"*\"", "\"a,*,b\"", "\"a\", *",
            "**",
            "\"a\"\(tag)", "\"a,\(tag),b\"", "w/\(tag)", "W/", "\"",
            String(tag.dropFirst().dropLast()),
        ] {
            let other = try await ask(path, of: Self.withProof, headers: [.ifNoneMatch: stale])
            #expect(other.status == 200, "\(stale)")
        }
    }

    @Test(arguments: [
        "/v1/transactions/\(SampleRecords.digest(0xff))", "/v1/transactions/x",
        "/log/tile/0/999", "/log/tile/x", "/v1/blocks/99", "/v1/accounts/A999",
        "/v1/transactions/\(SampleRecords.pending)", "/nothing",
    ])
    func `what is not there or not final is never kept`(path: String) async throws {
        let seen = try await ask(path)
        #expect(seen.headers[.cacheControl] == "no-store")
    }
}
