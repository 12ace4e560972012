import Foundation
import Verifier

extension Decoder {
    private static func released(_ name: String) -> [UInt8] {
        let path = URL(filePath: #filePath).appending(path: "../../../../Released/\(name)")
        return Array((try? Data(contentsOf: path.standardized)) ?? Data())
    }

    private static let savedPage = released("statement-0.12.0.html")
    private static let savedGenesis = released("statement-0.12.0.genesis.json")
    private static let savedProof = ProofCheck.report(on: savedPage, genesis: savedGenesis)
        .statement

    /// A saved statement's page, compared with the proof of 120 kWh that a released one has.
    static let statement = Decoder(name: "statement") { bytes in
        guard let proof = savedProof else { preconditionFailure("the released proof holds") }
        do {
            let finding = try SavedStatement.check(bytes, against: proof, genesis: savedGenesis)
            if case .difference = finding { return }
            let leads = try PageText(bytes).lines.filter { $0.path.hasSuffix("/p.lead") }
            precondition(leads.count == 1 && leads[0].text.contains("120 kWh"))
        } catch {
            preconditionFailure("a page has a verdict, and no error: \(error)")
        }
    } corpus: {
        let text = String(decoding: savedPage, as: UTF8.self)
        // The proof has its own decoder.
        let page = Array(text.replacing(/<script type=[^<]*<\/script>/, with: "").utf8)
        return [page, SavedStatement.addingChecksum(to: page)]
    }
}
