import Foundation
import Mutations
import Testing
import Verifier

@testable import Explorer

@Suite("A statement that 0.12.0 saved is compared with its proof")
struct SavedStatementTests {
    private let genesis: [UInt8]
    private let proof: ProofStatement
    /// Without its proof.
    private let page: String

    init() throws {
        func released(_ name: String) throws -> [UInt8] {
            let path = URL(filePath: #filePath).appending(path: "../../../Released/\(name)")
            return Array(try Data(contentsOf: path.standardized))
        }
        let bytes = try released("statement-0.12.0.html")
        genesis = try released("statement-0.12.0.genesis.json")
        proof = try #require(ProofCheck.report(on: bytes, genesis: genesis).statement)
        page = String(decoding: bytes, as: UTF8.self)
            .replacing(/<script type=[^<]*<\/script>/, with: "")
    }

    private func holds(_ bytes: [UInt8]) throws -> Bool {
        if case .difference = try SavedStatement.check(bytes, against: proof, genesis: genesis) {
            return false
        }
        return true
    }

    @Test("An account's name may read as energy")
    func names() throws {
        try #require(page.contains("Kisumu Solar"))
        #expect(try holds(Array(page.replacing("Kisumu Solar", with: "2400 kWh Ltd").utf8)))
    }

    @Test("A page without a checksum cannot have a proof that no such release wrote")
    func newerProof() throws {
        for (format, isPossible) in [(10, true), (11, false)] {
            let script = "<script type=\"application/vnd.drec.proof.v\(format)+json\"></script>"
            #expect(try holds(Array((page + script).utf8)) == isPossible)
        }
    }

    @Test("No amount in the page can be raised")
    func amounts() throws {
        let shown = page.replacing(/<desc.*<\/desc>/, with: "")
        let places = shown.ranges(of: /120(?=\u{A0}kWh|,000<)/)
        #expect(places.count > 10)
        #expect(try holds(Array(shown.utf8)))
        for place in places {
            var raised = shown
            raised.replaceSubrange(place, with: "121")
            #expect(try !holds(Array(raised.utf8)), "\(shown[place.lowerBound...].prefix(80))")
        }
    }

    @Test("A damaged page has a verdict, and holds only with its claim")
    func damage() throws {
        var mutator = Mutator(seed: 1, corpus: [Array(page.utf8)])
        for _ in 0..<150 {
            let bytes = mutator.next()
            guard try holds(bytes) else { continue }
            let leads = try PageText(bytes).lines.filter { $0.path.hasSuffix("/p.lead") }
            #expect(leads.map { $0.text.contains("has redeemed 120 kWh") } == [true])
        }
    }
}
