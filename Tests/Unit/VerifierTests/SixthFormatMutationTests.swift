import Foundation
import Ledger
import Primitives
import SampleNetworks
import Testing
import Verifier

@Suite("Changed proof files of format 6")
struct SixthFormatMutationTests {
    @Test(
        "No part can be changed or left out, at any depth", arguments: [false, true],
        ProofDepth.allCases)
    func parts(isAttested: Bool, depth: ProofDepth) throws {
        let (chain, subject) = try ProofChain.corrected(isAttested: isAttested)
        let file = try #require(try chain.proof(of: subject, form: ProofForm(depth: depth)))
        #expect(file.version == .sixth && chain.report(file.bytes).holds)
        func refuse(_ name: String, _ change: (inout ProofFile) -> Void) {
            var other = file
            change(&other)
            #expect(other != file && !chain.report(other.bytes).holds, "\(name)")
        }
        func flip(_ data: inout Data) { data[data.endIndex - 1] ^= 1 }
        for index in file.entries.indices {
            refuse("entry \(index) left out") { $0.entries.remove(at: index) }
            refuse("body \(index)") { flip(&$0.entries[index].body) }
            refuse("receipt \(index)") { flip(&$0.entries[index].receipt) }
        }
        for index in file.reads.indices {
            refuse("read \(index) left out") { $0.reads.remove(at: index) }
            refuse("placement \(index)") { flip(&$0.reads[index].placement) }
        }
        for index in file.state.indices {
            refuse("leaf \(index) left out") { $0.state.remove(at: index) }
            refuse("value \(index)") { flip(&$0.state[index].value) }
        }
        refuse("an older format") { $0.version = .fifth }
        for other in ProofDepth.allCases where other != depth {
            var renamed = file
            renamed.depth = other
            guard chain.report(renamed.bytes).holds else { continue }
            #expect(try chain.proof(of: subject, form: ProofForm(depth: other)) == renamed)
        }
        try chain.remove()
    }
}

extension ProofChain {
    /// D-RECs of which some were redeemed, and then replaced or left frozen by a correction.
    static func corrected(isAttested: Bool) throws -> (ProofChain, ProofSubject) {
        let rows = [Sample.history(1, "2021-03-01", 2_000), Sample.history(1, "2021-03-02", 3_400)]
        let redeem = Sample.redeem([Sample.range(1, 1)])
        guard isAttested else {
            var plant = try MeteredChain()
            let first = try plant.submit(rows)
            try plant.make(redeem)
            try plant.submit([rows[1].with(1_200)], replacing: [first.replaced(1)])
            return (plant.chain, .drecs(try plant.chain.range(1, 7)))
        }
        var school = try AttestedChain()
        let first = try #require(try school.submit(rows))
        try school.attest(first)
        try school.issue(first)
        try school.attempt(redeem, as: AttestedChain.developer, by: "developer")
        let right = try #require(
            try school.submit([rows[1].with(1_200)], correcting: first, rows: [1]))
        try school.attest(right)
        try school.issue(right)
        return (school.chain, .drecs(try school.chain.range(1, 5)))
    }
}
