import Foundation
import Ledger
import LedgerSchema
import Primitives
import SampleNetworks
import Store
import Testing
import Verifier
import Wire

extension ProofChain {
    /// Checks a range's proof at every depth, and that all give the node's verdicts.
    ///
    /// - Parameter folder: a name under which the files are kept for the other verifiers.
    /// - Returns: the file with readings, and its statement.
    @discardableResult
    func prove(
        _ range: DRECRange, keepingIn folder: String? = nil
    ) throws -> (file: ProofFile, statement: ProofStatement) {
        var found: [(file: ProofFile, statement: ProofStatement)] = []
        for depth in ProofDepth.allCases {
            let file = try #require(try proof(of: .drecs(range), form: ProofForm(depth: depth)))
            let bytes = file.bytes
            let report = report(bytes)
            let statement = try #require(report.statement, "\(range) \(depth): \(report.lines)")
            #expect(statement.depth == depth && bytes.count <= file.byteBound)
            // Without holes, totals differ from holdings only in name.
            if let folder, depth != .totals || statement.worst?.verdict == .doubted {
                try keep(bytes, as: "\(range) \(depth)", in: folder)
            }
            found.append((file, statement))
        }
        let verdicts = found.map { ProofChain.verdicts(of: $0.statement.standing) }
        let lots = try #require(try store.readNow { try $0.provenance(of: range) }).lots
        let known = ProofChain.verdicts(of: [Standing(of: range, in: lots)])
        #expect(verdicts[0] == known && verdicts[1] == known, "\(range)")
        // Without attestors, a file cannot show that one was banned.
        #expect(verdicts[2] == verdicts[0] || verdicts[0].contains(.doubted), "\(range)")
        let hasHoles = try store.readNow { try $0.series(range.series)?.frozenWattHours ?? 0 } > 0
        #expect(verdicts[3] == verdicts[2].map { hasHoles && $0 != .withdrawn ? .doubted : $0 })
        let part = try proof(of: .energy([range]))
        #expect((part == nil) == lots.contains { $0.status == .retired })
        if let bytes = part?.bytes {
            let statement = try #require(
                report(bytes).statement, "\(range): \(report(bytes).lines)")
            #expect(ProofChain.verdicts(of: statement.standing) == known)
            #expect(statement.sources == found[0].statement.sources)
        }
        return found[0]
    }

    /// One for each D-REC.
    static func verdicts(of standing: [Standing]) -> [Standing.Verdict] {
        standing.flatMap(\.parts).flatMap { repeatElement($0.verdict, count: Int($0.range.count)) }
    }

    /// Keeps an honest file for verifiers in other languages, if the environment names a folder.
    func keep(_ bytes: [UInt8], as name: String, in folder: String) throws {
        guard let root = ProcessInfo.processInfo.environment["DREC_PROOFS"] else { return }
        let path = "\(root)/honest/\(folder) \(network.genesis.hash.hex.prefix(8))"
        try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: true)
        for (file, content) in [(name, bytes), ("genesis", genesis)] {
            try Data(content).write(
                to: URL(fileURLWithPath: "\(path)/\(file).json"), options: .atomic)
        }
    }

    /// All D-RECs of a series; nil if it has none.
    func minted(_ project: UInt64, _ vintage: UInt32) throws -> DRECRange? {
        let series = SeriesID(project: PoolID(project), vintage: vintage)
        let energy = try store.readNow { try $0.series(series)?.issuedWattHours ?? 0 }
        return DRECRange(series: series, first: DRECSerial(1), last: DRECSerial(energy / 1_000))
    }
}
