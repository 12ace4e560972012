import Foundation
import HTTPTypes
import Ledger
import LedgerSchema
import PageText
import Testing
import Wire

@Suite("Pages are in the visitor's language")
struct PageLanguageTests {
    private static let refused = MemoryGateway.digest(0xED)
    private static let paths =
        samplePaths + wrongPaths.map(\.path) + [
            "/numbers", "/verify", "/search?q=ind", "/find?after=1",
            "/find?leastKilowatts=x&since=y", "/redemptions/6,6", "/transactions/\(refused)",
        ]

    @Test("No English is left in the pseudo-language", arguments: paths)
    func translated(path: String) async throws {
        var gateway = try MemoryGateway.governed()
        gateway.refusals[Self.refused] = Refusal(.spent, "ranges[0]", "It is spent.")
        gateway.accounts = gateway.accounts.map { account in
            var value = account.value
            value.legalName = value.legalName.isEmpty ? "" : "Солнце"
            return AccountRecord(id: account.id, value: value)
        }
        // A text that the first request left in a static property would show in the second.
        _ = try await fetch(path, from: gateway)
        let page = try await fetch(path, from: gateway, headers: [.acceptLanguage: "en-XA"])
        let english = PageText(Array(page.body.utf8)).untranslated(except: [
            "http://localhost" + path
        ])
        #expect(english.isEmpty, "\(english)")
    }

    @Test(
        "The query wins over the cookie, and the cookie over the browser",
        arguments: ["/lots", "/find", "/blocks/7", "/verify", "/nowhere"])
    func choice(path: String) async throws {
        let requests: [(query: String, headers: HTTPFields, language: String)] = [
            ("", [.acceptLanguage: "de, fr-SN;q=0.8, en;q=0.5"], "fr"), ("", [:], "en"),
            ("", [.acceptLanguage: "fr", .cookie: "a=b; lang=es"], "es"),
            ("?lang=fr", [.cookie: "lang=es"], "fr"), ("?lang=%22xx", [.cookie: "lang=yy"], "en"),
        ]
        for (query, headers, language) in requests {
            let page = try await fetch(path + query, from: .sample(), headers: headers)
            #expect(page.status == (path == "/nowhere" ? .notFound : .ok))
            #expect(page.body.contains("<html lang=\"\(language)\""))
            #expect(page.headers[.vary] == "Accept-Language, Cookie")
            let isSwitch = query == "?lang=fr"
            #expect(page.headers[.setCookie]?.prefix(8) == (isSwitch ? "lang=fr;" : nil))
            #expect((page.headers[.cacheControl] == "no-store") == isSwitch)
        }
    }

    @Test("An entity tag validates only its own language", arguments: ["/blocks/7", "/verify"])
    func tags(path: String) async throws {
        let french = try await fetch(path, from: .sample(), headers: [.acceptLanguage: "fr"])
        let tag = try #require(french.headers[.eTag])
        for (language, status) in [("fr", HTTPResponse.Status.notModified), ("es", .ok)] {
            let page = try await fetch(
                path, from: .sample(), headers: [.acceptLanguage: language, .ifNoneMatch: tag])
            #expect(page.status == status && page.headers[.vary] == french.headers[.vary])
        }
    }

    @Test("A switch keeps the filters, and survives a redirect")
    func switching() async throws {
        let list = try await fetch("/lots?lang=fr&status=active", from: .sample())
        #expect(list.body.contains("href=\"?status=active&amp;lang=es\""))
        let search = try await fetch("/search?q=D1&lang=es", from: .sample())
        #expect(search.status == .seeOther && search.headers[.setCookie]?.prefix(7) == "lang=es")
    }

    @Test("Numbers, months and countries are local, and downloads are not")
    func formats() async throws {
        let french = try await fetch("/devices/D1?lang=fr", from: .sample()).body
        for text in ["27,6\u{A0}kW", "227\u{202F}000", "décembre 2021", "Inde", "12,97°"] {
            #expect(french.contains(text), "\(text)")
        }
        let english = try await fetch("/devices/D1", from: .sample()).body
        let files = try [french, english].map { try matches("data:text/csv[^\"]+", in: $0) }
        #expect(!files[0].isEmpty && files[0] == files[1])
        let found = try await fetch("/search?q=inde&lang=fr", from: .sample()).body
        #expect(found.contains("/devices?country=IND"))
    }

    @Test(
        "A size with two meanings is asked about",
        arguments: [
            ("1,500&lang=en", true), ("1.500&lang=fr", true), ("1,500&lang=fr", false),
            ("1.234,5&lang=en", false), ("1,234.5&lang=es", false),
        ])
    func typedNumbers(query: String, isAmbiguous: Bool) async throws {
        let page = try await fetch("/find?leastKilowatts=" + query, from: .sample())
        #expect(page.status == .ok && page.body.contains("class=\"problem\"") == isAmbiguous)
    }
}
