import LedgerSchema
import Primitives
import SampleNetworks
import Testing
import Wire

@testable import Store

@Suite("Names")
struct NameTests {
    @Test(
        "Words of a name are the same in any case and with any accents",
        arguments: [
            ("Café Südsee AG", ["ag", "cafe", "sudsee"]),
            ("CAFÉ  (südsee) ag.", ["ag", "cafe", "sudsee"]),
            ("شركة الطاقة", ["الطاقة", "شركة"]), ("=A \"hospital\"", ["a", "hospital"]),
            ("!?", []), ("ﬁeld 7", ["7", "field"]),
        ])
    func words(name: String, words: [String]) {
        #expect(NameWords.words(of: name) == words)
    }

    @Test("Beneficiaries and accounts are found by the beginnings of their words, once each")
    func found() throws {
        let directory = try Directory()
        let chain = try VariedChain.make(directory)
        try chain.store.readNow { access throws in
            let hospital = try access.named("HOSP a", limit: 10)
            #expect(hospital.beneficiaries.map(\.value.beneficiary) == ["=A \"hospital\""])
            #expect(try access.named("ospital", limit: 10).isEmpty)
            #expect(try access.named("hospital clinic", limit: 10).isEmpty)
            #expect(try access.named("%", limit: 10).isEmpty)
            let accounts = try access.accounts(after: nil, limit: 100)
            let named = try #require(accounts.first { !$0.value.legalName.isEmpty })
            let word = try #require(NameWords.words(of: named.value.legalName).first)
            let matches = try access.named(word, limit: 10).accounts
            #expect(matches.contains { $0.id == named.id })
        }
        try chain.store.close()
    }
}
